// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sweep/diagnosis.h"

#include "app/sweep/fault_plan.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace zab {
namespace {

struct SweepText {
    Q_DECLARE_TR_FUNCTIONS(Sweep)
};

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

QString fromLatin1View(std::string_view text) { return QString::fromLatin1(text.data(), std::ssize(text)); }

QString requestPhrase(const RequestFault& fault) {
    const QString op = fault.op == OpCode::None ? SweepText::tr("request") : fromLatin1View(opName(fault.op));
    if (fault.path.empty()) return SweepText::tr("its %1 %2", "its second sync").arg(ordinalText(fault.nth), op);
    return SweepText::tr("its %1 %2 of %3", "its second create of /a")
        .arg(ordinalText(fault.nth), op, QString::fromStdString(fault.path));
}

/// What the program did about the fault.
struct Reaction {
    /// What else failed runs must share to have one cause.
    enum class Scope : std::uint8_t {
        Clause,
        Request,  ///< the same reaction to another request is another bug
        Nothing,  ///< the program gave up. Whether its library reconnected meanwhile is chance.
    };
    QString clause{};
    Scope scope = Scope::Clause;
};

class ReactionFinder {
public:
    ReactionFinder(const RunLog& log, const RequestFault& fault, const FaultHit& hit, const RunLog& baseline)
        : m_log(log), m_fault(fault), m_hit(hit), m_baseline(baseline) {
        for (std::size_t i = hit.next; i < log.calls().size(); ++i)
            if (const ProgramCall& call = log.calls()[i];
                call.session == hit.call.session || hit.newSessions.contains(call.session))
                m_later.push_back(&call);
    }

    Reaction find() const {
        if (m_hit.hasLearnedOfExpiry) return toExpiry();
        const bool hasTakenEffect = hitsReply(m_fault.kind) && m_hit.call.result == ErrorCode::Ok;
        const ProgramCall* retry = laterCall(m_hit.call.op, m_hit.call.path);
        if (!retry) return {SweepText::tr("the program does not retry"), Reaction::Scope::Nothing};
        return hasTakenEffect && isWrite(m_hit.call.op) ? toLostReply(*retry) : Reaction();
    }

private:
    const ProgramCall* laterCall(OpCode op, const std::string& path) const {
        const std::string pattern = withoutRandomParts(path);
        const auto at = std::ranges::find_if(m_later, [&](const ProgramCall* call) {
            return call->op == op && matchesPathPattern(pattern, call->path);
        });
        return at == m_later.end() ? nullptr : *at;
    }

    std::ptrdiff_t successesIn(const RunLog& log) const {
        return std::ranges::count_if(log.calls(), [this](const ProgramCall& call) {
            return call.result == ErrorCode::Ok && m_fault.matches(m_fault.client, call.op, call.path);
        });
    }

    Reaction toLostReply(const ProgramCall& retry) const {
        const OpCode op = m_hit.call.op;
        if (retry.result && retry.result != ErrorCode::Ok) {
            const QString clause = op == OpCode::Create ? SweepText::tr("the znode exists, so the retry gets %1")
                                   : op == OpCode::Delete
                                       ? SweepText::tr("the znode is already gone, so the retry gets %1")
                                       : SweepText::tr("the write has taken effect, so the retry gets %1");
            return {clause.arg(fromLatin1View(errorName(*retry.result))), Reaction::Scope::Request};
        }
        // A program that writes the same path several times anyway has repeated a write only if there is one more.
        const bool isNext = &retry == m_later.front() && m_hit.call.isSequential;
        if (!retry.result || (successesIn(m_log) <= successesIn(m_baseline) && !(isNext && isOnlyOneOfSession())))
            return {};
        if (m_hit.call.isSequential)
            return {SweepText::tr("the znode exists, and the program creates another"), Reaction::Scope::Request};
        return {SweepText::tr("the write has taken effect, and the program repeats it"), Reaction::Scope::Request};
    }

    /// In the run without faults, no session sends such a request twice in a row.
    bool isOnlyOneOfSession() const {
        std::map<SessionId, bool> wasLast;
        return std::ranges::none_of(m_baseline.calls(), [&](const ProgramCall& call) {
            const bool matches = m_fault.matches(m_fault.client, call.op, call.path);
            return std::exchange(wasLast[call.session], matches) && matches;
        });
    }

    Reaction toExpiry() const {
        if (m_hit.newSessions.empty())
            return {SweepText::tr("the program does not open a new session"), Reaction::Scope::Nothing};
        if (m_later.empty()) return {SweepText::tr("the program does not retry"), Reaction::Scope::Nothing};
        for (const std::string& znode : m_hit.ephemerals) {
            const std::string parent = znode.substr(0, znode.rfind('/') + 1);
            const bool isBeingDeleted = m_hit.call.op == OpCode::Delete && m_hit.call.path == znode;
            if (!isBeingDeleted && !laterCall(OpCode::Create, parent + "*") && !laterCall(OpCode::Multi, parent + "*"))
                return {SweepText::tr("its ephemeral znode %1 is gone, and the program does not create it again")
                            .arg(QString::fromStdString(withoutRandomParts(znode)))};
        }
        return {};
    }

    const RunLog& m_log;
    const RequestFault& m_fault;
    const FaultHit& m_hit;
    const RunLog& m_baseline;
    std::vector<const ProgramCall*> m_later;  ///< of the client that was hit
};

/// Without the numbers and paths by which two messages about one bug differ.
QString gistOf(QString message) {
    static const QRegularExpression detail(QStringLiteral(R"(/\S*|\b[[:xdigit:]]*[0-9][[:xdigit:]x]*|[0-9]+)"));
    return message.replace(detail, QStringLiteral("#"));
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

}  // namespace

QString faultClause(const RequestFault& fault) {
    const QString request = requestPhrase(fault);
    switch (fault.kind) {
        case FaultKind::LoseRequest: return SweepText::tr("%1 is lost").arg(request);
        case FaultKind::LoseReply: return SweepText::tr("the reply to %1 is lost").arg(request);
        case FaultKind::FailWithError:
            return SweepText::tr("%1 gets the error %2").arg(request, fromLatin1View(errorName(fault.error)));
        case FaultKind::CrashBeforeCommit: return SweepText::tr("the leader crashes just before %1").arg(request);
        case FaultKind::CrashAfterCommit:
            return SweepText::tr("the leader crashes right after %1, and the reply is lost").arg(request);
        case FaultKind::ExpireSession: return SweepText::tr("its session expires during %1").arg(request);
    }
    return {};
}

QString lastWordsOf(const QString& output) {
    constexpr qsizetype kLongest = 200;
    const QStringList lines = output.split(u'\n');
    const auto last = std::find_if(lines.rbegin(), lines.rend(),
                                   [](const QString& line) { return !line.isEmpty() && !line.front().isSpace(); });
    return last == lines.rend() ? QString() : last->trimmed().left(kLongest);
}

Diagnosis diagnose(const TrialResult& failed, const RunLog& baseline) {
    const QString reason = withoutFullStop(failed.reason);
    const std::optional<FaultHit>& hit = failed.log.hit();
    const std::optional<RequestFault>& fault = failed.log.fault();
    if (!hit || !fault) return {sentenceOf(failed.hasHung, {}, reason), {}};
    const QString when = faultClause(*fault);
    if (!reason.isEmpty()) return {sentenceOf(false, when, reason), u'!' + gistOf(reason)};
    const Reaction reaction = ReactionFinder(failed.log, *fault, *hit, baseline).find();
    QStringList cause{reaction.scope == Reaction::Scope::Nothing ? QStringLiteral("gave up") : reaction.clause,
                      failed.hasHung ? QStringLiteral("hang") : gistOf(lastWordsOf(failed.output))};
    if (reaction.scope == Reaction::Scope::Request)
        cause << QString::fromStdString(fault->path).remove(QRegularExpression("[0-9]"));
    return {sentenceOf(failed.hasHung, when, reaction.clause), cause.join(u'\n')};
}

}  // namespace zab
