// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/zab_test.h"

#include "app/cli/common/zab_options.h"
#include "app/testing/sweep/diagnosis.h"
#include "app/testing/sweep/junit_xml.h"
#include "engine/core/platform/console.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/signals.h"
#include "engine/script/language/fault_lines.h"
#include "ui/features/files/whole_file.h"
#include "ui/words/text/language.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <algorithm>

namespace zab {
namespace {

class TestReport {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    TestReport(const TestOptions& options, const SweepResult& result)
        : m_options(options), m_result(result), m_out(stdout) {}

    void print() {
        printAll(m_result.failures, &SweepCase::failure);
        printAll(m_result.warnings, &SweepCase::warning);
        if (m_result.failsWithoutFault() && m_result.cases.size() > 1)
            line(
                tr("The program passed its first run, but failed a later one without a fault. It may be flaky, or "
                   "its runs may share a file or a port."));
        if (m_result.failsWithoutFault() || m_result.cases.size() <= 1) return;
        printNotPlaced();
        printTotals();
        printScope();
    }

private:
    using Index = int SweepCase::*;

    void line(QString text) { m_out << printable(text.replace(u'\t', QLatin1String("    "))) << '\n'; }

    void printAll(const std::vector<SweepFailure>& entries, Index index) {
        for (int i = 0; i < std::ssize(entries); ++i) printEntry(entries[static_cast<std::size_t>(i)], index, i);
    }

    void printEntry(const SweepFailure& failure, Index index, int number) {
        constexpr qsizetype kLinesWithoutFault = 20;
        line(failure.sentence);
        if (!failure.fault && index == &SweepCase::failure) {
            const QStringList lines = failure.output.trimmed().remove(u'\r').split(u'\n', Qt::SkipEmptyParts);
            for (const QString& one : lines.mid(std::max<qsizetype>(0, lines.size() - kLinesWithoutFault)))
                line("  | " + one.left(200));
        } else if (const QString last = lastWordsOf(failure.output); failure.reason.isEmpty() && !last.isEmpty()) {
            line("  " + tr("Output: %1 (more in %2)").arg(last, failure.outputFile));
        }
        if (!failure.advice.isEmpty()) line("  " + failure.advice);
        printOtherFaults(failure, index, number);
        if (failure.isSporadic)
            line("  " + tr("The same fault did not make it fail a second time, so timing matters too."));
        if (failure.fault) line("  " + tr("Repeat it: %1").arg(repeatCommand(*failure.fault)));
        if (!failure.record.isEmpty())
            line("  " + tr("Watch it: %1").arg(platform::commandLine({"zablab", failure.record})));
        m_out << '\n';
    }

    void printOtherFaults(const SweepFailure& failure, Index index, int number) {
        constexpr int kMostListed = 2;
        int others = 0;
        for (const SweepCase& one : m_result.cases)
            if (one.*index == number && failure.fault && one.fault && one.fault != failure.fault &&
                ++others <= kMostListed)
                line("  " + tr("Also when %1.").arg(faultClause(*one.fault)));
        if (others <= kMostListed) return;
        if (index == &SweepCase::warning)
            line("  " + tr("Other faults with the same warning: %1.").arg(others - kMostListed));
        else line("  " + tr("%n more faults lead to the same failure.", nullptr, others - kMostListed));
    }

    QString repeatCommand(const RequestFault& fault) const {
        const QStringList only{"--only", QString::fromStdString(script::faultText(fault)), "--"};
        return platform::commandLine(QStringList{"zab", "test"} + m_options.repeatWords + only +
                                     m_options.sweep.command);
    }

    void printNotPlaced() {
        constexpr int kMostListed = 10;
        const int count = countOf(SweepCase::Status::NotPlaced);
        if (count == 0) return;
        line(tr("%n faults could not be placed, because the program did not send the request again:", nullptr, count));
        int listed = 0;
        for (const SweepCase& one : m_result.cases)
            if (one.fault && one.verdict == SweepCase::Status::NotPlaced && ++listed <= kMostListed)
                line("  " + QString::fromStdString(script::faultText(*one.fault)));
        if (count > kMostListed) line("  " + tr("and %1 more (--junit lists all)").arg(count - kMostListed));
        m_out << '\n';
    }

    void printTotals() {
        const int passed = countOf(SweepCase::Status::Passed) - 1, failed = countOf(SweepCase::Status::Failed),
                  hung = countOf(SweepCase::Status::Hung);
        line(tr("Requests: %1. Faults tried: %2. Passed: %3. Failed: %4. Hung: %5.")
                 .arg(m_result.requests)
                 .arg(passed + failed + hung)
                 .arg(passed)
                 .arg(failed)
                 .arg(hung));
        if (m_result.skipped == 0 || !m_result.problem.isEmpty()) return;
        if (m_options.sweep.clientPort != 0)  // --jobs has no effect then
            line(tr("The budget ran out. Faults left: %1. Raise --budget, or try another --seed.")
                     .arg(m_result.skipped));
        else
            line(tr("The budget ran out with %n faults left. Raise --budget or --jobs, or try another --seed.", nullptr,
                    static_cast<int>(m_result.skipped)));
    }

    /// Explains what "passed" means, because many programs check nothing themselves.
    void printScope() {
        if (countOf(SweepCase::Status::Passed) <= 1) return;
        const auto hasWarning = [](const SweepCase& one) { return one.warning >= 0; };
        if (const auto runs = std::ranges::count_if(m_result.cases, hasWarning); runs > 0)
            line(tr("Runs that passed with a warning: %1. Warnings do not change the exit code, "
                    "unless you add --service.")
                     .arg(runs));
        if (m_result.hasSettled) {
            line(
                tr("Checked: whether the program keeps running, and gets back the ephemeral znodes and "
                   "watches that it has without a fault."));
            line(tr("Watches that ZabLab fired and the program set again: %1.").arg(m_result.renewedWatches));
        } else if (!m_result.inCallback.isEmpty()) {
            line(tr("Checked: whether the program exits in time, with code 0 and no FAIL: line."));
            line(tr("An exception in a callback fails no run, but kazoo logged one: %1").arg(m_result.inCallback));
        } else {
            line(tr(
                "Checked: whether the program exits in time, with code 0, no uncaught exception and no FAIL: line."));
        }
        line(tr(
            "Also looked for: common signs of orphan znodes, lost registrations and watches, skipped turns, herds and busy loops."));
        line(tr(
            "Not checked, unless the program does it: whether its results are right, whether it handles every error, and whether "
            "two clients act as lock holder or master at once."));
        if (const auto runs = std::ranges::count_if(m_result.cases, &SweepCase::endsBeforeExpiry); runs > 0)
            line(tr("Runs that ended before the client learned of its expiry, and so did not test its reaction: %1.")
                     .arg(runs));
    }

    int countOf(SweepCase::Status verdict) const {
        return static_cast<int>(std::ranges::count(m_result.cases, verdict, &SweepCase::verdict));
    }

    const TestOptions& m_options;
    const SweepResult& m_result;
    platform::ConsoleStream m_out;
};

/// Why a sweep that found no failure has tested nothing; empty if it has tested something.
QString whyNothingWasTested(const SweepResult& result, int clientPort) {
    if (!result.hasSentAnything && clientPort != 0)
        return QCoreApplication::translate(
                   "zab", "The program sent no requests. Check that its connect string is 127.0.0.1:%1.")
            .arg(clientPort);
    if (!result.hasSentAnything)
        return QCoreApplication::translate(
            "zab",
            "The program sent no requests. Make it connect to the servers in the environment "
            "variable ZK_HOSTS, or give its fixed port with --client-port.");
    const auto wasTried = [](const SweepCase& one) { return one.fault && one.verdict != SweepCase::Status::NotPlaced; };
    if (std::ranges::any_of(result.cases, wasTried)) return {};
    return QCoreApplication::translate("zab", "No fault could be tried, so the program was not tested.");
}

}  // namespace

int testProgram(const QStringList& words, Language& texts) {
    // --lang is applied first, so that errors in the other arguments appear in that language too.
    const QStringList own = words.mid(0, words.indexOf(QLatin1String("--")));
    if (const qsizetype at = own.lastIndexOf(QLatin1String("--lang")); at >= 0 && Language::exists(own.value(at + 1)))
        texts.use(own.value(at + 1));
    QString problem;
    TestOptions options = parseTestOptions(words, problem);
    if (!problem.isEmpty()) return badInput(problem);
    options.sweep.readsTrace = true;
    options.sweep.notice = [](const QString& advice) {
        platform::ConsoleStream(stderr) << printable(QCoreApplication::translate(
                                                         "zab", "Still waiting for the first run (Ctrl+C stops it). %1")
                                                         .arg(advice))
                                        << '\n';
    };
    platform::raiseDescriptorLimit();
    platform::deferSignals();
    QElapsedTimer sinceProgress;
    SweepResult result = runSweep(options.sweep, [&sinceProgress](const SweepProgress& progress) {
        if (progress.done == progress.planned || (sinceProgress.isValid() && sinceProgress.elapsed() < 3000)) return;
        sinceProgress.start();
        platform::ConsoleStream(stderr) << QCoreApplication::translate("zab", "Faults tried: %1 of %2. Failures: %3.")
                                               .arg(progress.done)
                                               .arg(progress.planned)
                                               .arg(progress.failed)
                                        << '\n';
    });
    TestReport(options, result).print();
    if (result.problem.isEmpty() && result.failures.empty())
        result.problem = whyNothingWasTested(result, options.sweep.clientPort);
    const QString suite = platform::commandLine(options.sweep.command);
    if (!options.junitFile.isEmpty() && !result.cases.empty())
        if (const QString why = writeWholeFile(options.junitFile, junitXml(result, suite)); !why.isEmpty())
            return badInput(QCoreApplication::translate("Sweep", "Cannot write '%1': %2.").arg(options.junitFile, why));
    platform::endIfInterrupted();
    if (!result.problem.isEmpty()) return badInput(result.problem);
    if (!result.failures.empty()) return result.failsWithoutFault() ? kBadInput : kExpectationFailed;
    return result.skipped > 0 ? kIncomplete : kAllGood;
}

}  // namespace zab
