// SPDX-License-Identifier: GPL-3.0-or-later
// zab explore: every order in which the inputs of a small ensemble can come.
#include "app/cli/zab_explore.h"

#include "app/cli/common/zab_files.h"
#include "engine/bug_search/coverage.h"
#include "engine/core/platform/console.h"
#include "engine/core/platform/process.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/words/text/engine_text.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QLocale>
#include <QTextStream>

#include <algorithm>

namespace zab {
namespace {

QString number(std::uint64_t n) { return QLocale(QLocale::English).toString(static_cast<qulonglong>(n)); }

void overrideBudgets(ExploreBudgets& b, const ExploreWords& words) {
    for (const auto& [name, value] : kExploreBudgets)
        if (const auto at = words.budgets.find(QLatin1String(name)); at != words.budgets.end()) b.*value = *at;
}

void printProgress(QTextStream& out, const ExploreProgress& p, double seconds) {
    out << QCoreApplication::translate("zab", "%1 states generated, %2 distinct, depth %3, queue %4, %5 distinct/s, %6 MB")
               .arg(number(p.generated), number(p.distinct), number(static_cast<std::uint64_t>(p.depth)), number(p.queue),
                    number(seconds > 0 ? static_cast<std::uint64_t>(static_cast<double>(p.distinct) / seconds) : 0), number(p.bytes >> 20))
        << '\n';
    out.flush();
}

void printCoverage(QTextStream& out, const ExploreResult& result) {
    QStringList missed;
    int all = 0;
    for (int i = 1; i < static_cast<int>(RuleId::Count_); ++i) {
        const auto rule = static_cast<RuleId>(i);
        if (ruleInfo(rule).group > RuleGroup::Disk) continue;
        ++all;
        const bool hit = std::binary_search(result.rulesHit.begin(), result.rulesHit.end(), rule);
        if (!hit) missed << fromStd(ruleInfo(rule).id);
    }
    out << QCoreApplication::translate("zab", "Server-to-server rules applied: %1 of %2. Never applied: %3")
               .arg(all - missed.size()).arg(all).arg(missed.join(QLatin1Char(' ')))
        << '\n';
}

/// "Every property holds", or the one that was asked for.
QString endText(const ExploreResult& r, const ExploreOptions& o) {
    using End = ExploreResult::End;
    const QString held = o.property ? QCoreApplication::translate("zab", "%1 holds in every state visited.").arg(fromStd(propertyInfo(*o.property).id))
                                    : QCoreApplication::translate("zab", "All ensemble and client properties hold in every state visited.");
    switch (r.end) {
    case End::Exhausted:
        if (r.totals.distinct <= 1)
            return QCoreApplication::translate("zab", "Nothing can happen after the last command, so there is nothing to search. Allow some events with an 'explore' line or an option such as --crashes 1.");
        return QCoreApplication::translate("zab", "All states were visited. %1").arg(held);
    case End::Depth:
        if (o.order == ExploreOptions::Order::Depth) return QCoreApplication::translate("zab", "Some paths were cut off at the depth limit, so not all states were visited. %1").arg(held);
        return QCoreApplication::translate("zab", "All states up to this depth were visited. %1").arg(held);
    case End::States: return QCoreApplication::translate("zab", "The search stopped at the state limit. %1").arg(held);
    case End::Memory: return QCoreApplication::translate("zab", "The search ran out of memory before visiting all states. Increase --memory or allow fewer writes and faults. %1").arg(held);
    case End::Cancelled: return QCoreApplication::translate("zab", "The search was canceled.");
    case End::Found:
    case End::BadInput: break;
    }
    return {};
}

int report(const ExploreResult& result, const ExploreWords& words, QTextStream& out) {
    if (result.end == ExploreResult::End::BadInput) return badInput(engineSentence(result.problem));
    if (result.findings.empty()) {
        out << endText(result, words.options) << '\n';
        return kAllGood;
    }
    const Finding& f = result.findings.front();
    const PropertyInfo& property = propertyInfo(f.property);
    out << QCoreApplication::translate("zab", "%1 is violated: %2").arg(fromStd(property.id), QCoreApplication::translate("Property", property.sentence)) << '\n';
    out.flush();   // known even if it cannot be written
    QString problem;
    if (!writeRun(words.out, f.script, problem)) return badInput(problem);
    out << QCoreApplication::translate("zab", "The %1-step counterexample was written to %2").arg(f.inputs).arg(printable(words.out)) << '\n';
    return kExpectationFailed;
}

}  // namespace

int exploreFile(const ExploreWords& words) {
    QString problem;
    std::optional<Script> script = readOneScript(words.file, words.branch, problem);
    if (!script) return badInput(problem);
    ExploreOptions options = words.options;
    options.budgets = script->scenario.explore.value_or(ExploreBudgets());
    overrideBudgets(options.budgets, words);
    platform::ConsoleStream out(stdout);
    QElapsedTimer clock;
    clock.start();
    qint64 told = 0;
    const double processor = platform::processorSeconds();
    const ExploreResult result = explore(*script, options, [&](const ExploreProgress& p) {
        if (words.quiet || clock.elapsed() - told < 1000) return true;
        told = clock.elapsed();
        printProgress(out, p, static_cast<double>(told) / 1000.0);
        return true;
    });
    if (result.end != ExploreResult::End::BadInput && !words.quiet) {
        printProgress(out, result.totals, static_cast<double>(clock.elapsed()) / 1000.0);
        out << QCoreApplication::translate("zab", "CPU time: %1 s").arg(platform::processorSeconds() - processor, 0, 'f', 2) << '\n';
        if (result.renamings > 1)
            out << QCoreApplication::translate("zab", "Some servers are interchangeable, so up to %1 states count as one (use --symmetry off to count them separately).").arg(result.renamings)
                << '\n';
        printCoverage(out, result);
    }
    return report(result, words, out);
}

}  // namespace zab
