// SPDX-License-Identifier: GPL-3.0-or-later
// The section "Likely cause": each diagnosis in words, what it rests on, and what else would look the same.
#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>

#include <QRegularExpression>
#include <algorithm>

namespace zab::real {
namespace {

struct CauseWords {
    Cause cause;
    const char* lesson;
    const char* text;   ///< %1 the servers, %2 a duration, %3 the same with "about" or "at least"
    const char* doubt;  ///< what the logs cannot tell apart, and where to look next
};

constexpr const char* kDoubtAboutFreeze = QT_TRANSLATE_NOOP(
    "Incident",
    "A long garbage collection pause, a suspended VM, swapping, and SIGSTOP all look the same. Check the GC log and host metrics of %1.");
constexpr const char* kDoubtAboutCrash = QT_TRANSLATE_NOOP(
    "Incident", "A crash, an out-of-memory kill, and a planned stop can look the same. Check the system log of %1.");
constexpr const char* kDoubtAboutSeveralCrashes = QT_TRANSLATE_NOOP(
    "Incident",
    "A planned restart, a power failure, and killed processes can look the same. Check your deployment history and system logs.");
constexpr const char* kDoubtAboutDisk = QT_TRANSLATE_NOOP(
    "Incident",
    "A failing disk, a throttled volume, other I/O on the same disk, and a freeze during the fsync all look the same. Check disk latency on %1.");
constexpr const char* kDoubtAboutSilence = QT_TRANSLATE_NOOP(
    "Incident", "A network fault, a frozen process, and a slow disk look the same. Check the host of %1.");
constexpr const char* kDoubtAboutHealth = QT_TRANSLATE_NOOP(
    "Incident", "Slow requests and faults in clients would look the same, because servers rarely log them.");

constexpr CauseWords kCauseWords[] = {
    {Cause::LeaderFrozen, "scenarios/frozen-leader",
     QT_TRANSLATE_NOOP(
         "Incident",
         "The leader, %1, seems to have been frozen for %3. A frozen process keeps its connections open, so followers have to wait for a timeout (tickTime × syncLimit)."),
     kDoubtAboutFreeze},
    {Cause::AllDown, "questions/power-cut",
     QT_TRANSLATE_NOOP("Incident", "All voting servers (%1) were down at the same time."), kDoubtAboutSeveralCrashes},
    {Cause::FollowersFirst, "",
     QT_TRANSLATE_NOOP(
         "Incident",
         "%1 went down, and then the leader did too. In between, the leader could log writes but not commit them."),
     kDoubtAboutSeveralCrashes},
    {Cause::SeveralDown, "questions/leader-fails",
     QT_TRANSLATE_NOOP("Incident", "%1 went down, including the leader. The logs do not show which was first."),
     kDoubtAboutSeveralCrashes},
    {Cause::LeaderDown, "questions/leader-fails",
     QT_TRANSLATE_NOOP("Incident", "The leader, %1, crashed or was stopped."), kDoubtAboutCrash},
    {Cause::LeaderHostDown, "questions/leader-fails",
     QT_TRANSLATE_NOOP("Incident", "The leader, %1, went down without closing its connections, as when a host fails."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A process that froze or was cut off, and was then restarted, looks the same. Check the system log of %1.")},
    {Cause::FollowersGone, "questions/last-of-three",
     QT_TRANSLATE_NOOP("Incident", "With %1 down or frozen, too few servers were left for a quorum."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "Crashes and restarts that came too close together can look the same. Check the system logs of %1.")},
    {Cause::SlowDisks, "lessons/05-majority-of-disks",
     QT_TRANSLATE_NOOP(
         "Incident",
         "Slow disks on %1: an fsync took %2. A server cannot acknowledge a write before its fsync ends, so the leader lost its quorum."),
     kDoubtAboutDisk},
    {Cause::LeaderResigned, "", QT_TRANSLATE_NOOP("Incident", "The leader, %1, stepped down on its own."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A shutdown, a reconfiguration, and an internal error can look the same. Read the lines before that in the log of %1.")},
    {Cause::Network, "lessons/10-two-crowns",
     QT_TRANSLATE_NOOP(
         "Incident",
         "The network cut the leader, %1, off from its followers. Both sides kept running and gave up on each other."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A partition, a firewall rule, heavy packet loss, and an overloaded or briefly frozen leader all look the same. Check the network and the GC log of %1.")},
    {Cause::QuorumLost, "",
     QT_TRANSLATE_NOOP("Incident", "The leader, %1, lost contact with too many followers to keep its quorum."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "From the leader's side, followers that are down, frozen, cut off, or waiting for a slow disk look the same, and so does a freeze of the leader itself. Check the logs and hosts of the followers.")},
    {Cause::LeaderSilent, "questions/leader-fails",
     QT_TRANSLATE_NOOP("Incident", "The leader, %1, went silent without closing its connections."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "From a follower's side, a frozen process, a failed host, and a partition look the same. Look for more of the leader's log.")},
    {Cause::LeaderHungUp, "questions/leader-fails",
     QT_TRANSLATE_NOOP("Incident", "The leader, %1, closed its connections: it crashed, was stopped, or stepped down."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "From a follower's side, these look the same, and so does being dropped by the leader. Look for more of the leader's log.")},
    {Cause::NotJoined, "",
     QT_TRANSLATE_NOOP("Incident", "%1 claimed the leadership, but no line shows that a quorum joined it."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A blocked quorum port, votes that do not arrive, and missing lines all look the same. Check the log of %1.")},
    {Cause::TwoWinners, "",
     QT_TRANSLATE_NOOP("Incident",
                       "%1 both won an election at about the same time. Only one of them can keep a quorum."),
     QT_TRANSLATE_NOOP(
         "Incident", "Late votes, server lists that differ in zoo.cfg, and logs of two ensembles all look the same.")},
    {Cause::RanAlone, "scenarios/single-server",
     QT_TRANSLATE_NOOP("Incident", "%1 ran standalone, and shared no data with any other server."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "Servers that are meant to be separate look the same. If these should form an ensemble, check the server.N lines in each zoo.cfg, because a misspelled line is ignored.")},
    {Cause::ElectionOnly, "",
     QT_TRANSLATE_NOOP(
         "Incident",
         "The cause is unknown: the input shows an election, but not what led to it. Add the logs of all servers, at level INFO, from before the trouble began."),
     nullptr},
    {Cause::Unexplained, "", QT_TRANSLATE_NOOP("Incident", "The logs do not show why there was no leader."), nullptr},
    {Cause::FailedElections, "",
     QT_TRANSLATE_NOOP("Incident", "%1 won an election, but too few followers joined it in time."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A blocked quorum port and followers that are down or slow look the same. Check the quorum port of %1, and initLimit.")},
    {Cause::DataLost, "scenarios/disk-restored",
     QT_TRANSLATE_NOOP(
         "Incident",
         "The ensemble lost its data and started over from an older or empty state. Epochs never repeat otherwise."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "Wiped or unmounted data directories, a restored backup, and two ensembles mixed up all look the same. Check dataDir and its volume on each server.")},
    {Cause::NoElection, "", QT_TRANSLATE_NOOP("Incident", "%1 found no quorum to elect a leader before the logs end."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "Servers that are down, a blocked election port, wrong addresses in zoo.cfg, and logs that end too early all look the same.")},
    {Cause::ClientAhead, "scenarios/client-ahead-refused",
     QT_TRANSLATE_NOOP("Incident", "A client had seen newer data than %1 had, so it was refused."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A server that lags, lost data, and a client of another ensemble look the same. If the refusals continue, check for lost data.")},
    {Cause::ClientsSilent, "lessons/13-sessions",
     QT_TRANSLATE_NOOP(
         "Incident",
         "Sessions expired because the ensemble heard nothing from their clients for a whole session timeout."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A client that crashed, froze, or could not reach a working server looks the same. Check the clients' own logs.")},
    {Cause::SessionsCutOff, "lessons/13-sessions",
     QT_TRANSLATE_NOOP("Incident",
                       "%1 lost contact with the leader, so it could not keep its clients' sessions alive."),
     kDoubtAboutSilence},
    {Cause::SlowDisk, "lessons/05-majority-of-disks",
     QT_TRANSLATE_NOOP("Incident",
                       "A slow disk on %1: an fsync took %2. Writes wait only if a quorum needs that disk."),
     kDoubtAboutDisk},
    {Cause::LearnerFrozen, "", QT_TRANSLATE_NOOP("Incident", "%1 seems to have been frozen for %3."),
     kDoubtAboutFreeze},
    {Cause::LearnerDown, "", QT_TRANSLATE_NOOP("Incident", "%1 seems to have crashed or been stopped."),
     kDoubtAboutCrash},
    {Cause::LearnerAbsent, "",
     QT_TRANSLATE_NOOP("Incident", "Nothing listened on the election port of %1 during this time."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A server that is not running, a wrong address in zoo.cfg, and a firewall that rejects connections all look the same.")},
    {Cause::LearnerDropped, "",
     QT_TRANSLATE_NOOP("Incident", "The leader had no contact with %1 until a timeout ended the connection."),
     kDoubtAboutSilence},
    {Cause::LearnerLost, "", QT_TRANSLATE_NOOP("Incident", "The leader lost its connection to %1."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A crash or restart on either side, a reset by the network, and a leader that drops a slow follower look the same. Check the logs of both sides.")},
    {Cause::LearnerFailed, "", QT_TRANSLATE_NOOP("Incident", "An exception made %1 stop following the leader."),
     QT_TRANSLATE_NOOP(
         "Incident",
         "A wrong setting, a bug, and data from the leader that the server rejects can all cause this. Read the stack trace in the log of %1.")},
    {Cause::OnlyQuotes, "",
     QT_TRANSLATE_NOOP("Incident",
                       "The logs have errors or warnings that ZabLab cannot explain. They are quoted below."),
     nullptr},
    {Cause::ColdStart, "lessons/01-largest-id",
     QT_TRANSLATE_NOOP("Incident", "No fault shows in these logs. The servers started and elected %1."),
     kDoubtAboutHealth},
    {Cause::FirstElection, "lessons/01-largest-id",
     QT_TRANSLATE_NOOP("Incident",
                       "No fault shows in these logs. This is the first election of a new ensemble, and %1 won it."),
     QT_TRANSLATE_NOOP("Incident", "Servers whose data directories were emptied look the same.")},
    {Cause::NothingWrong, "", QT_TRANSLATE_NOOP("Incident", "No fault shows in these logs."), kDoubtAboutHealth},
    {Cause::TooLittle, "",
     QT_TRANSLATE_NOOP(
         "Incident",
         "ZabLab finds no fault in these lines, but the input shows too little to rule one out. Add the logs of all servers, at level INFO, from before the trouble began."),
     nullptr},
};

const CauseWords& tableWordsOf(Cause cause) { return *std::ranges::find(kCauseWords, cause, &CauseWords::cause); }

bool isPeerReportOfACrash(const Incident& incident, const Diagnosis& found) {
    using enum Cause;
    constexpr Cause kCrashes[] = {LeaderDown, LearnerDown, SeveralDown, FollowersGone, FollowersFirst};
    return std::ranges::count(kCrashes, found.cause) > 0 && std::ranges::any_of(incident.servers, [&](auto& server) {
               return !server.hasLog && std::ranges::binary_search(found.servers, server.id);
           });
}

bool hasExitReason(const Incident& incident, const Diagnosis& found) {
    if (found.cause != Cause::LeaderDown && found.cause != Cause::LearnerDown) return false;
    for (const ServerHistory& server : incident.servers) {
        if (!std::ranges::binary_search(found.servers, server.id)) continue;
        for (const QuotedError& quote : incident.unexplained.quotes) {
            const bool isOwn = std::ranges::count(server.files, quote.evidence.lines.front()->file) > 0;
            if (isOwn && quote.severity == QuotedError::Severity::Exit) return true;
        }
    }
    return false;
}

/// The table's words, unless more is known or they would claim too much.
CauseWords causeWordsOf(const Incident& incident, const Diagnosis& found) {
    CauseWords words = tableWordsOf(found.cause);
    const bool lacksALog = !std::ranges::all_of(incident.servers, &ServerHistory::hasLog);
    if (lacksALog && (found.cause == Cause::ColdStart || found.cause == Cause::NothingWrong)) {
        words.doubt = QT_TRANSLATE_NOOP(
            "Incident",
            "There may have been a fault anyway: only the leader logs expired sessions, and a server does not log its own crash. Add the logs of the other servers.");
    }
    if (found.cause == Cause::NothingWrong &&
        std::ranges::count(found.clues, IncidentEventKind::Started, &IncidentEvent::what) > 0)
        words.doubt = QT_TRANSLATE_NOOP(
            "Incident",
            "The server was restarted. A planned stop and a crash look the same, because it logs neither. If nobody stopped it, check the system log.");
    if (hasExitReason(incident, found)) {
        words.doubt = QT_TRANSLATE_NOOP(
            "Incident",
            "An exit reason is quoted below. If it is from another time or server, check the system log of %1.");
    }
    if (found.servers.size() > 1 && found.cause == Cause::LearnerFrozen)
        words.text = QT_TRANSLATE_NOOP("Incident", "%1 seem to have been frozen for %3.");
    if (found.servers.size() > 1 && found.cause == Cause::LearnerDown)
        words.text = QT_TRANSLATE_NOOP("Incident", "%1 seem to have crashed or been stopped.");
    if (isPeerReportOfACrash(incident, found)) {
        if (found.cause == Cause::LearnerDown)
            words.text = QT_TRANSLATE_NOOP("Incident",
                                           "Connections to %1 broke, as they do when a server crashes or is stopped.");
        words.doubt = QT_TRANSLATE_NOOP(
            "Incident",
            "To other servers, a crash, a stop, and a network fault that closes connections all look the same. Add the missing logs.");
    }
    if (found.servers == std::vector{kNoServer} && found.cause == Cause::LeaderSilent)
        words.text = QT_TRANSLATE_NOOP("Incident", "The leader went silent without closing its connections.");
    if (found.servers == std::vector{kNoServer} && found.cause == Cause::LeaderHungUp)
        words.text = QT_TRANSLATE_NOOP("Incident",
                                       "The leader closed its connections: it crashed, was stopped, or stepped down.");
    if (found.cause == Cause::LeaderResigned && found.clues.front().text.empty())
        words.text = QT_TRANSLATE_NOOP("Incident", "The leader, %1, stepped down, and its log gives no reason.");
    const bool isOneSided = found.outage && !found.outage->onlyFor.empty();
    if (found.cause == Cause::Unexplained && isOneSided)
        words.text = QT_TRANSLATE_NOOP("Incident", "The logs do not show why %1 had no leader.");
    if (found.cause == Cause::LearnerDropped && found.servers == std::vector{kNoServer}) {
        words.text = QT_TRANSLATE_NOOP("Incident", "The leader timed out waiting for a follower or observer.");
        words.doubt =
            QT_TRANSLATE_NOOP("Incident", "A network fault, a frozen process, and a slow disk look the same.");
    }
    if (found.cause == Cause::TooLittle && incident.counts.zooKeeper == 0 && !incident.stored &&
        incident.counts.hasContent()) {
        words.text = QT_TRANSLATE_NOOP(
            "Incident",
            "These lines show no problem that ZabLab knows. If something failed, add the lines around it, and the servers' logs from that time, with their dates.");
    }
    return words;
}

QString causeSentence(const Incident& incident, const Diagnosis& found, const QString& sentence) {
    QString text = sentence;
    if (const LeaderlessPeriod* outage = found.outage; outage && incident.withoutLeader.size() > 1) {
        text =
            hasVagueBeginning(*outage)
                ? QCoreApplication::translate("Incident", "Between %1 and %2: %3")
                      .arg(momentText(incident, outage->earliestFrom), momentText(incident, outage->latestFrom), text)
                : QCoreApplication::translate("Incident", "At %1: %2").arg(momentText(incident, found.from), text);
    }
    if (found.times > 0) {
        text = paragraphText({text, QCoreApplication::translate("Incident", "%n elections failed, which took about %1.",
                                                                nullptr, pluralCount(found.times))
                                        .arg(spanText(found.ms))});
    }
    constexpr std::int64_t kLongElectionMs = 10'000;
    const bool isStart = found.cause == Cause::ColdStart || found.cause == Cause::FirstElection;
    if (const ElectionWait& wait = incident.longestElection; isStart && wait.ms >= kLongElectionMs) {
        const QString waited = QCoreApplication::translate(
            "Incident", "%1 waited %2 for a leader, as a server does that starts long before a quorum is up.");
        text = paragraphText({text, waited.arg(serversText(incident, {wait.server}), spanText(wait.ms))});
    }
    if (found.cause == Cause::LearnerDown && found.ms > 0)
        text = paragraphText(
            {text, QCoreApplication::translate("Incident", "It was down for about %1.").arg(spanText(found.ms))});
    if (found.alike == 0 || found.cause == Cause::ClientsSilent || found.cause == Cause::SessionsCutOff) return text;
    return paragraphText({text, moreCasesText(found.alike)});
}

/// The leader's thread for a learner is named after that learner's address, which helps where its id is unknown.
QStringList hostsOfLearners(const Diagnosis& found) {
    if (found.cause != Cause::LearnerDropped || found.servers != std::vector{kNoServer}) return {};
    static const QRegularExpression thread(QStringLiteral(R"(LearnerHandler-[\w.-]*/([\d.]+|\[?[\da-f:]+\]?):\d+)"));
    QStringList hosts;
    for (const IncidentEvent& clue : found.clues)
        for (const LineRef& line : clue.evidence.lines)
            if (const auto match = thread.match(QString::fromStdString(line->text)); match.hasMatch())
                hosts << match.captured(1);
    hosts.removeDuplicates();
    return hosts;
}

void addCause(const Incident& incident, const Diagnosis& found, std::size_t mostClues,
              std::vector<SummaryLine>& findings) {
    const CauseWords words = causeWordsOf(incident, found);
    const QStringList values{serversText(incident, found.servers), spanText(found.ms),
                             roughSpanText(found.ms, found.isLowerBound)};
    Evidence basis{words.doubt ? Certainty::Inferred : Certainty::Unknown};
    if (found.shownBy) basis.lines.push_back(found.shownBy);
    std::vector<SummaryLine> clues;
    for (const IncidentEvent& clue : found.clues) {
        if (clues.size() == mostClues) break;
        if (!clue.evidence.lines.empty()) basis.lines.push_back(clue.evidence.lines.front());
        clues.push_back({findingOf(incident, clue).text, clue.evidence, clue.at, {}, true});
    }
    std::ranges::stable_sort(clues, {}, &SummaryLine::at);
    if (basis.lines.empty() && found.outage) basis.lines = found.outage->begin.lines;
    findings.push_back({causeSentence(incident, found, filledText(words.text, values)), basis,
                        found.clues.empty() && !found.outage ? std::nullopt : std::optional(found.from), words.lesson});
    if (words.doubt && !found.isExplained) findings.push_back(detailFinding(filledText(words.doubt, values)));
    if (const QStringList hosts = hostsOfLearners(found); !hosts.isEmpty())
        findings.push_back(detailFinding(
            QCoreApplication::translate("Incident", "The cited lines name its address: %1.").arg(listText(hosts))));
    findings.insert(findings.end(), clues.begin(), clues.end());
}

}  // namespace

SummarySection causeSection(const Incident& incident, const std::vector<Diagnosis>& causes) {
    constexpr std::size_t kMostCauses = 3;
    SummarySection section{QCoreApplication::translate("Incident", "Likely cause"), {}};
    std::int64_t rest = 0;
    for (std::size_t i = 0; i < causes.size(); ++i) {
        if (i >= kMostCauses) rest += 1 + causes[i].alike;
        else if (causes[i].problem)
            std::ranges::move(problemFindings(incident, causes[i]), std::back_inserter(section.findings));
        else addCause(incident, causes[i], i == 0 ? 3 : 2, section.findings);
    }
    const auto isHarmless = [](const Diagnosis& one) { return one.problem && one.problem->known->harm == Harm::None; };
    if (!causes.empty() && std::ranges::all_of(causes, isHarmless)) {
        QString& first = section.findings.front().text;
        first =
            paragraphText({QCoreApplication::translate("Incident", "ZabLab finds no fault in these lines."), first});
    }
    const auto isServers = [](const FoundProblem& found) { return !found.isClients; };
    if (incident.counts.client > 0 && incident.counts.zooKeeper == 0 &&
        std::ranges::none_of(incident.problems, isServers)) {
        section.findings.push_back(detailFinding(QCoreApplication::translate(
            "Incident", "This is a client's log, so it does not show what the servers did.")));
    }
    if (rest > 0) {
        section.findings.push_back(
            {QCoreApplication::translate("Incident", "There are %n smaller problems with other causes.", nullptr,
                                         pluralCount(rest)),
             {Certainty::Inferred}});
    }
    return section;
}

}  // namespace zab::real
