// SPDX-License-Identifier: GPL-3.0-or-later
// zab bench ui measures UI latency in a long run. This file times the simulator, and starts zablab to time the window.
#include "app/bench/zab_bench.h"
#include "app/desktop/bench_figures.h"
#include "engine/script/player/played_run.h"
#include "engine/simulator/calls/history_verdict.h"
#include "engine/teaching/explain/deciding_actions.h"
#include "engine/teaching/explain/outlook.h"
#include "engine/teaching/explain/subject_explanation.h"
#include "ui/words/narration/topic_words.h"
#include "ui/words/text/verdict_words.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QProcess>
#include <QStandardPaths>

namespace zab {
namespace {

constexpr int kCopies = 21;
constexpr int kPlaces = 50;         // seek() visits this many points in the run.
constexpr EventId kBranch = 10000;  // A copy of the run continues for this many events.

/// Records the state at one point of the first pass, so that a seek can be checked against it.
struct Place {
    EventId event = 0;
    std::int64_t step = 0;
    std::uint64_t world = 0, trace = 0;
    bool isHere(const Lab& lab) const {
        return lab.step() == step && lab.world().digest() == world && lab.trace().digest() == trace;
    }
};

void goOn(Lab& lab, EventId size) {
    while (lab.trace().size() < size && lab.stepInput()) {}
}

std::vector<Place> play(Lab& lab, const Script& script, EventId events) {
    carryOutForBench(script, lab);
    std::vector<Place> places;
    const EventId first = lab.trace().size();
    for (int i = 0; i < kPlaces; ++i) {
        const EventId event = first + (events - first) * (EventId{2} * i + 1) / (EventId{2} * kPlaces);
        goOn(lab, event + 1);
        places.push_back({event, lab.step(), lab.world().digest(), lab.trace().digest()});
    }
    goOn(lab, events);
    return places;
}

QJsonObject copy(const Lab& lab) {
    std::vector<double> times;
    times.reserve(kCopies);
    std::optional<Lab> other;
    for (int i = 0; i < kCopies; ++i) times.push_back(millisecondsOf([&] { other.emplace(lab); }));
    const std::optional<double> before = platform::allocatedBytes();
    Lab branch = lab;
    const QJsonValue bytes = bytesSince(before);
    const double goesOn = millisecondsOf([&] { goOn(branch, lab.trace().size() + kBranch); });
    return {{"milliseconds", medianAndWorst(times)},
            {"bytes", bytes},
            {"branch",
             QJsonObject{
                 {"events", static_cast<double>(kBranch)}, {"milliseconds", goesOn}, {"bytes", bytesSince(before)}}}};
}

QJsonObject seek(Lab& lab, const std::vector<Place>& places) {
    std::vector<double> times;
    bool same = true;
    for (std::size_t i = 0; i < places.size(); ++i) {
        const Place& place = places[i * 23 % places.size()];  // The stride makes the seeks go both ways.
        times.push_back(millisecondsOf([&] { lab.seek(lab.stepOf(place.event)); }));
        same = same && place.isHere(lab);
    }
    return {{"milliseconds", medianAndWorst(times)}, {"places", static_cast<int>(places.size())}, {"sameState", same}};
}

/// Measures a demonstration that lasts eight hours if `events` is 1,000,000, and scales with it. Every ten minutes
/// bring a burst of writes, a crash, and a restart.
QJsonObject longRun(EventId events) {
    std::string text = "servers 5\nstart all\nC1-C5 connect\nrun until quiet\n";
    for (EventId round = 0; round < std::max<EventId>(1, events * 48 / 1'000'000); ++round) {
        const std::string server = toString(ServerId{static_cast<std::int32_t>(5 - round % 5)});
        text += "C1 load outstanding 10 total 2000\nrun 5m\ncrash " + server;
        text += "\nrun 1m\nstart " + server + "\nrun 4m\n";
    }
    const std::optional<double> before = platform::allocatedBytes();
    auto run = std::make_unique<PlayedRun>(benchScript(text));
    Lab& lab = run->lab;
    lab.keepNewest(2 * events);
    std::vector<Place> places;
    while (!run->player.atEnd() && run->player.playStatement())
        if (std::holds_alternative<Command>(run->player.script().statements[run->player.beat() - 1].what))
            places.push_back({lab.trace().size() - 1, lab.step(), lab.world().digest(), lab.trace().digest()});
    QJsonObject out{{"hours", static_cast<double>(lab.world().now().us) / 3.6e9},
                    {"events", static_cast<double>(lab.trace().size())},
                    {"bytes", bytesSince(before)}};
    out["seek"] = seek(lab, places);
    run.reset();
    out["bytesAfterClosing"] = bytesSince(before);
    return out;
}

/// Times the search for the faults that decide the main question about the ensemble, two servers, and a client.
QJsonObject decidingActions() {
    const Script script = benchScript(
        "servers 5\nstart all\nrun 1s\nC1 connect S1\nC1 create /a ephemeral\nrun 1s\n"
        "crash S5\nrun 2s\nstart S5\nrun 2s\nfreeze S2\nrun 2s\nthaw S2\nrun 2s\ncrash S1\nrun 2s\nstart S1\nrun 2s\n"
        "cut S2-S3\nrun 2s\nheal all\nrun 2s\nfsync S3 100ms\nrun 2s\ncrash S2\nrun 2s\nstart S2\nrun 2s\n"
        "partition S1 S2 S3 | S4 S5\nrun 15s\nheal all\nrun 15s\nC1 crash\nrun 15s\ncrash S1\nrun 2s\ncrash S2\nrun 2s\n"
        "crash S3\nrun 2s\n");
    Lab lab(script.scenario);
    carryOutForBench(script, lab);
    std::vector<double> times;
    for (const Subject& subject :
         {Subject(), Subject{Subject::Kind::Server, ServerId{4}}, Subject{Subject::Kind::Server, ServerId{5}},
          Subject{Subject::Kind::Client, ClientId{1}}}) {
        const Answer answer = explain(lab, subject).front();
        times.push_back(millisecondsOf([&] { finishSlices(withDecidingActions(lab, subject, answer)); }));
    }
    return medianAndWorst(times);
}

/// Times each story with its promise, and the result with the words of all its topics, after each of a hundred
/// experiments in one sandbox.
std::pair<QJsonValue, QJsonValue> storiesAndTopics() {
    constexpr int kRounds = 25;
    constexpr std::array kExperiments{"C1 lock /l%1\nC2 lock /l%1\nrun 1s\nC1 release /l%1",
                                      "C3 create /a%1\nrun 1s\ncrash all\nrun 1s\nstart all",
                                      "C4 create /e%1 ephemeral\nrun 1s\nC4 crash\nrun 15s\nC4 connect",
                                      "C3 create /b%1\nrun 1s\npartition S1 S2 S3 | S4 S5\nrun 15s\nheal all"};
    const auto scriptOf = [](const QString& text) {
        return benchScript("servers 5\n" + text.toStdString() + "\nrun 20s\n");
    };
    Lab lab(scriptOf({}).scenario);
    const auto play = [&](const QString& text) { carryOutForBench(scriptOf(text), lab); };
    play(QStringLiteral("start all"));
    std::vector<double> times, ofTopics;
    for (int round = 0; round < kRounds; ++round) {
        play(QStringLiteral("C1-C4 connect"));
        for (const char* experiment : kExperiments) {
            play(QString::fromLatin1(experiment).arg(round));
            for (const Subject& subject :
                 {Subject(), Subject{Subject::Kind::Server, ServerId{5}}, Subject{Subject::Kind::Client, ClientId{4}}})
                times.push_back(millisecondsOf([&] { explanationOf(lab, subject); }));
            ofTopics.push_back(millisecondsOf([&lab] {
                const Trace& trace = lab.trace();
                otherAnswers(ShownResult(lab, {}), verdictText({.clauses = resultOf(lab).clauses}, trace.myIds()),
                             trace.myIds());
            }));
        }
    }
    return {medianAndWorst(times), medianAndWorst(ofTopics)};
}

/// The reason and the outlook for the ensemble, each server, each client and a znode, on five servers under traffic: at
/// the end of a long run, and then during a failover and a partition.
QJsonObject explanations(EventId events) {
    const auto scriptOf = [](const std::string& text) { return benchScript("servers 5\n" + text); };
    const Script start = scriptOf("start all\nrun 1s\ntraffic on\n");
    Lab lab(start.scenario);
    carryOutForBench(start, lab);
    goOn(lab, events);
    std::vector<Subject> subjects{{}, {.kind = Subject::Kind::Znode, .path = "/zookeeper"}};
    for (int s = 1; s <= 5; ++s) subjects.push_back({Subject::Kind::Server, ServerId{s}});
    for (const auto& host : lab.world().clients()) subjects.push_back({Subject::Kind::Client, host->client.id()});
    const auto [ofStories, ofTopics] = storiesAndTopics();
    std::vector<double> reasons, outlooks, stories;
    for (const char* fault :
         {"run 1s", "crash S5\nrun 300ms", "run 5s\nstart S5\nrun 5s\npartition S1 S2 S3 | S4 S5\nrun 2s",
          "run 20s\nheal all\nrun 20s\ncrash S1\ncrash S2\ncrash S3\nrun 2s"}) {
        carryOutForBench(scriptOf(fault), lab);
        for (const Subject& subject : subjects) {
            std::vector<Answer> answers;
            reasons.push_back(millisecondsOf([&] { answers = explain(lab, subject); }));
            stories.push_back(millisecondsOf([&] { explanationOf(lab, subject); }));
            outlooks.push_back(millisecondsOf([&] { finishSlices(outlookOf(lab, answers.front())); }));
        }
    }
    return {{"reasonMilliseconds", medianAndWorst(reasons)},
            {"forecastMilliseconds", medianAndWorst(outlooks)},
            {"storyUnderTrafficMilliseconds", medianAndWorst(stories)},
            {"resultAndStoryMilliseconds", ofStories},
            {"resultAndTopicsMilliseconds", ofTopics},
            {"decidingActionsMilliseconds", decidingActions()}};
}

/// Times the history and its verdict for a hundred runs of fifty calls, and under traffic that lasts an hour if
/// `events` is 1,000,000.
QJsonObject histories(EventId events) {
    std::map<HistoryVerdict::Kind, int> verdicts;
    const auto timeVerdict = [&verdicts](const Lab& lab) {
        return millisecondsOf([&] { ++verdicts[verdictOn(callHistoryOf(lab.trace()), lab.trace(), {}).kind]; });
    };
    std::vector<double> ofFifty;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const Script script = benchCalls(seed);
        Lab lab(script.scenario);
        carryOutForBench(script, lab);
        ofFifty.push_back(timeVerdict(lab));
    }
    const Script traffic = benchScript("servers 5\nstart all\nrun 1s\ntraffic on\nrun " +
                                       std::to_string(events * 3600 / 1'000'000) + "s\n");
    Lab lab(traffic.scenario);
    carryOutForBench(traffic, lab);
    const double underTraffic = timeVerdict(lab);
    return {{"fiftyCallsMilliseconds", medianAndWorst(ofFifty)},
            {"underTrafficMilliseconds", underTraffic},
            {"notLinearizable", verdicts[HistoryVerdict::Kind::NotLinearizable]},
            {"notChecked", verdicts[HistoryVerdict::Kind::NotChecked]}};
}

/// Returns the measurements of the zablab next to this program. If that fails, `problem` says why.
QJsonObject measureWindow(EventId events, QString& problem) {
    const QString program =
        QStandardPaths::findExecutable(QStringLiteral("zablab"), {QCoreApplication::applicationDirPath()});
    QProcess window;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
    window.setProcessEnvironment(environment);
    window.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    if (!program.isEmpty()) window.start(program, {QStringLiteral("--bench"), QString::number(events)});
    const bool ended = !program.isEmpty() && window.waitForFinished(-1) &&
                       window.exitStatus() == QProcess::NormalExit && window.exitCode() == 0;
    QJsonObject out = ended ? QJsonDocument::fromJson(window.readAllStandardOutput()).object() : QJsonObject();
    if (out.isEmpty())
        problem = QCoreApplication::translate(
            "zab", "Cannot measure the UI because zablab failed to start. It must be in the same folder as zab.");
    return out;
}

}  // namespace

UiBench benchUi(EventId events) {
    QJsonObject out{{"version", ZAB_VERSION},
                    {"events", static_cast<double>(events)},
                    {"milliseconds", "processor time of one core"}};
    bool same = false;
    {
        const Script script = benchRun(5, 32);
        Lab lab(script.scenario);
        const std::vector<Place> places = play(lab, script, events);
        out["copy"] = copy(lab);
        const QJsonObject reached = seek(lab, places);
        same = reached["sameState"].toBool();
        out["seek"] = reached;
    }
    const QJsonObject hours = longRun(events);
    same = same && hours["seek"]["sameState"].toBool();
    out["longRun"] = hours;
    out["explain"] = explanations(events);
    out["history"] = histories(events);
    QString problem;
    const QJsonObject window = measureWindow(events, problem);
    for (auto part = window.begin(); part != window.end(); ++part) out[part.key()] = part.value();
    return {out, same, problem};
}

}  // namespace zab
