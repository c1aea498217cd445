// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/diagnosis.h"

#include "app/testing/sweep/fault_plan.h"
#include "app/testing/sweep/obstacle.h"

#include <QRegularExpression>

#include <algorithm>

namespace zab {
namespace {

QString ordinalText(std::int64_t n) {
    static constexpr const char* kWords[] = {QT_TRANSLATE_NOOP("Sweep", "first"), QT_TRANSLATE_NOOP("Sweep", "second"),
                                             QT_TRANSLATE_NOOP("Sweep", "third"), QT_TRANSLATE_NOOP("Sweep", "fourth"),
                                             QT_TRANSLATE_NOOP("Sweep", "fifth")};
    if (n <= std::ssize(kWords)) return SweepText::tr(kWords[n - 1]);
    const std::int64_t last = n % 100 / 10 == 1 ? 0 : n % 10;
    if (last == 1) return SweepText::tr("%1st").arg(n);
    if (last == 2) return SweepText::tr("%1nd").arg(n);
    return (last == 3 ? SweepText::tr("%1rd") : SweepText::tr("%1th")).arg(n);
}

QString requestPhrase(const RequestFault& fault) {
    const QString op = fault.op == OpCode::None ? SweepText::tr("request") : shownOp(fault.op);
    if (fault.path.empty()) return SweepText::tr("its %1 %2", "its second sync").arg(ordinalText(fault.nth), op);
    return SweepText::tr("its %1 %2 of %3", "its second create of /a")
        .arg(ordinalText(fault.nth), op, QString::fromStdString(fault.path));
}

QString withoutFullStop(QString text) {
    while (text.endsWith(u'.') || text.endsWith(u'。')) text.chop(1);
    return text;
}

QString sentenceOf(bool hasHung, const QString& when, const QString& why) {
    if (when.isEmpty() && why.isEmpty())
        return hasHung ? SweepText::tr("Hangs without any fault.") : SweepText::tr("Fails without any fault.");
    if (when.isEmpty()) return SweepText::tr("Fails without any fault: %1.").arg(why);
    if (why.isEmpty()) return (hasHung ? SweepText::tr("Hangs when %1.") : SweepText::tr("Fails when %1.")).arg(when);
    return (hasHung ? SweepText::tr("Hangs when %1: %2.") : SweepText::tr("Fails when %1: %2.")).arg(when, why);
}

/// The finding that has failed the run, or that explains why it hangs.
const TraceFinding* decisiveFinding(const TrialResult& failed) {
    if (failed.findings.empty()) return nullptr;
    const TraceFinding& first = failed.findings.front();
    const bool blocks = first.kind == TraceFinding::Kind::BusyLoop || first.kind == TraceFinding::Kind::Orphan;
    return failed.failsByFinding || (failed.hasHung && blocks && failed.log.hit()) ? &first : nullptr;
}

/// The file and line at which a Python program has raised its last exception. It is empty if kazoo has raised it,
/// because one retry loop cures all requests that end in that way.
QString placeOfOwnException(const QString& output) {
    static const QRegularExpression frame(QStringLiteral(R"re((?m)^  File "([^"\n]*)", line (\d+))re"));
    const qsizetype start = output.lastIndexOf(QLatin1String("\n  File \""));
    if (start < 0) return {};
    const QRegularExpressionMatch match = frame.match(output, start);
    const QStringList path = match.captured(1).replace(u'\\', u'/').split(u'/');
    return path.contains(QLatin1String("kazoo")) ? QString() : path.last() + u':' + match.captured(2);
}

}  // namespace

QString gistOf(QString message) {
    static const QRegularExpression detail(QStringLiteral(R"(/\S*|\b[[:xdigit:]]*[0-9][[:xdigit:]x]*|[0-9]+)"));
    return message.replace(detail, QStringLiteral("#"));
}

bool namesConnectionError(const QString& message) {
    static const QRegularExpression error(QStringLiteral("connection.?(loss|closed|refused|time)|session.?expired"),
                                          QRegularExpression::CaseInsensitiveOption);
    return message.contains(error);
}

QString faultClause(const RequestFault& fault) {
    const QString request = requestPhrase(fault);
    switch (fault.kind) {
        case FaultKind::LoseRequest: return SweepText::tr("%1 is lost").arg(request);
        case FaultKind::LoseReply: return SweepText::tr("the reply to %1 is lost").arg(request);
        case FaultKind::FailWithError:
            return SweepText::tr("%1 gets the error %2").arg(request, QString::fromUtf8(errorName(fault.error)));
        case FaultKind::CrashBeforeCommit: return SweepText::tr("the leader crashes just before %1").arg(request);
        case FaultKind::CrashAfterCommit:
            return SweepText::tr("the leader crashes right after %1, and the reply is lost").arg(request);
        case FaultKind::ExpireSession: return SweepText::tr("its session expires during %1").arg(request);
        case FaultKind::DisconnectAfter: return SweepText::tr("its connection breaks right after %1").arg(request);
        case FaultKind::ExpireAfter: return SweepText::tr("its session expires right after %1").arg(request);
    }
    return {};
}

QString lastWordsOf(const QString& output) {
    constexpr qsizetype kLongest = 200;
    static const QRegularExpression banner(
        QStringLiteral(R"(^(SLF4J(\(\w\))?: |log4j:WARN |(NOTE: )?Picked up \w+_OPTIONS: ))"));
    QStringList lines = output.split(u'\n');
    lines.removeIf([](const QString& line) { return line.contains(banner); });
    static const QRegularExpression error(
        QStringLiteral(R"(^\S*(Error|Exception|exceptions\.|FAILED|panic)|^Caused by: )"));
    auto last = std::find_if(lines.rbegin(), lines.rend(), [](const QString& line) { return line.contains(error); });
    if (last == lines.rend())
        last = std::find_if(lines.rbegin(), lines.rend(),
                            [](const QString& line) { return !line.isEmpty() && !line.front().isSpace(); });
    return last == lines.rend() ? QString() : last->trimmed().left(kLongest);
}

Diagnosis diagnose(const TrialResult& failed, const TrialResult& baseline, const SweepOptions& options) {
    const QString reason = withoutFullStop(failed.reason);
    const std::optional<FaultHit>& hit = failed.log.hit();
    const std::optional<RequestFault>& fault = failed.log.fault();
    const TraceFinding* finding = reason.isEmpty() ? decisiveFinding(failed) : nullptr;
    if (!hit || !fault) {
        if (finding) return {sentenceOf(false, {}, finding->clause), {}, finding->advice};
        const bool isOwn = !options.ownFaultsFailure.isEmpty() && !reason.isEmpty();
        const std::optional<Obstacle> obstacle = options.readsTrace ? obstacleOf(failed, options, true) : std::nullopt;
        return {isOwn ? options.ownFaultsFailure.arg(reason) : sentenceOf(failed.hasHung, {}, reason),
                {},
                obstacle ? obstacle->advice : QString()};
    }
    const QString when = faultClause(*fault);
    if (finding) return {sentenceOf(failed.hasHung, when, finding->clause), finding->cause(), finding->advice};
    const std::optional<TraceFinding> explanation = explanationOf(failed, baseline);
    BugCause cause =
        explanation ? explanation->cause() : BugCause{failed.hasHung ? BugCause::Kind::Hang : BugCause::Kind::Unknown};
    if (!reason.isEmpty()) {
        // Different bugs may trip the same check.
        if (!explanation || !options.readsTrace) cause = {BugCause::Kind::Unknown};
        cause.check = gistOf(reason);
        return {sentenceOf(false, when, reason), cause};
    }
    if (cause.kind == BugCause::Kind::Unknown) cause.subject = gistOf(lastWordsOf(failed.output));
    const bool isKnownByError = cause.kind == BugCause::Kind::Unknown || cause.kind == BugCause::Kind::NoRetry;
    if (isKnownByError && options.readsTrace && !failed.hasHung) cause.subject += placeOfOwnException(failed.output);
    return {sentenceOf(failed.hasHung, when, explanation ? explanation->clause : QString()), cause};
}

Diagnosis warningOf(const TraceFinding& finding, const RunLog& log) {
    const std::optional<RequestFault>& fault = log.fault();
    return {fault && log.hit() ? SweepText::tr("Warning when %1: %2.").arg(faultClause(*fault), finding.clause)
                               : SweepText::tr("Warning without any fault: %1.").arg(finding.clause),
            finding.cause(), finding.advice};
}

}  // namespace zab
