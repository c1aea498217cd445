// SPDX-License-Identifier: GPL-3.0-or-later
// The runs whose pictures are audited. Staged runs reach every telling case, and random runs mix them with faults.
#pragma once

#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/ui/views/moments.h"

namespace zab::tests::pictures {

using Look = std::function<void(const Lab&)>;

struct StagedRun {
    const char* name;
    std::string setUp, lines;
};

/// Repeats the lines with 1, 2, 3, ... in the place of each %.
inline std::string times(int count, const char* lines) {
    std::string all;
    for (int i = 1; i <= count; ++i) all += QString(lines).replace('%', QString::number(i)).toStdString();
    return all;
}

/// Carries out lines that end in semicolons, and returns the first that was refused. "look" audits the pictures, and
/// "look 4 3" does so four times, each after three more inputs. "next 4" looks after each of four steps of Next, which
/// have a subject, and "votes 4" steps by vote.
inline QString play(Lab& lab, const std::string& lines, const Look& look) {
    QString refused;
    for (const QString& part : QString::fromStdString(lines).split(';', Qt::SkipEmptyParts)) {
        const QString line = part.trimmed();
        if (line.startsWith("look")) {
            for (int looks = std::max(1, line.section(' ', 1, 1).toInt()); looks > 0; --looks) {
                for (int inputs = line.section(' ', 2, 2).toInt(); inputs > 0; --inputs) lab.stepInput();
                look(lab);
            }
            continue;
        }
        if (line.startsWith("next") || line.startsWith("votes")) {
            const StepSize size = line.startsWith("next") ? StepSize::Normal : StepSize::Vote;
            for (int steps = line.section(' ', 1, 1).toInt(); steps > 0 && lab.stepForward(size); --steps) look(lab);
            continue;
        }
        const auto parsed = parseLine(line.toStdString(), lab.scenario());
        const auto* statement = std::get_if<Statement>(&parsed);
        bool hasFailed = false;
        if ((!statement || !carryOut(*statement, lab, hasFailed).empty()) && refused.isEmpty()) refused = line;
    }
    return refused;
}

inline std::vector<StagedRun> runsOfServers(const std::string& start) {
    return {
        {"election", "servers 3", "start all; look 3 4; run until S3 LEADING; look; look 7 4;"},
        {"own vote wins", "servers 3", "start all; look 3 1; look 4 1;"},
        {"child watch set again", "servers 3",
         start + "C2 children /a watch; run 1s; C1 create /a/b; run 1s; C2 children /a watch; run 1s; look;"},
        {"observer", "servers 5\nobservers S1",
         start + R"(C1 set /a "y"; look 4 5; cut S4-S5; C1 set /a "z"; run 1s;)"
                 "crash S5; heal all; look 5 7; run 1s; C1 create /b; run 2s; look; start S5; look 4 5;"},
        {"newer zxid", "servers 3",
         start + R"(crash S2; C3 set /a "y"; run 1s; crash S3; run 1s; look; start S2; look 6 1;)"
                 "run 1s; look;"},
        {"older zxid", "servers 5", start + R"(crash S4; C3 set /a "y"; run 1s; crash S5; start S4; look 16 2;)"},
        {"two leaders", "servers 3",
         start + "fill S1 dataDir; look; free S1; link S1-S2 loss 20%; cut S3; force timeout S1;"
                 "force timeout S2; run 3s; look;"},
        {"snapshot", "servers 5",
         "start S2 S3 S4 S5; run 3s; C1 connect S5; run 1s; cut S5; C1 create /lost; run 100ms;"
         "C1 crash; crash S5; heal all; run 12s; start S1; run 2s; C2 connect S2; run 1s; look;"},
        {"one-way cuts", "servers 3",
         start + R"(cut S3-S1 one-way; C1 set /a "y"; run 1s; look; cut S2-S3 one-way;)"
                 R"(C2 set /a "z"; run 3s; look; cut S1-S2 one-way; run 9s; look;)"},
        {"truncation", "servers 3",
         start + "cut S3; C2 create /lost; run 100ms; crash S3; force timeout S1; force timeout S2;"
                 "run 1s; heal all; start S3; run 1s; look;"},
        {"wide tree", "servers 3",
         start + times(30, "C1 create /n% async;") +
             "run 1100ms; look; fsync S2 1s; fsync S3 1s;"
             R"(C1 set /a "y"; run 100ms; look;)"},
        {"lost write", "servers 3",
         start +
             "cut S3; C2 create /lost; run 1s; look; crash S3; heal all; run 12s;"
             "C1 create /b; run 1s; start S3; run until S3 FOLLOWING; look 6 2; run 1s; look; crash S1; wipe S1; start S1; run 1s; look;"},
        {"reconfig", "servers 5\nset reconfigEnabled yes\nset superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"",
         start + R"(C1 auth digest "super:test"; run 1s; freeze S3; freeze S4; C1 reconfig remove S1 S2; run 1s; look;)"
                 "thaw S3; thaw S4; run 2s; look;"},
        {"backlog", "servers 3",
         start + R"(fsync S1 5s; C1 set /a "y"; run 100ms; look; link S2-S3 latency 300ms;)" +
             times(8, "C2 create /m% async;") + "run 50ms; look; run 300ms; look;" + times(80, "C2 create /n% async;") +
             "run 50ms; look; run 20s; look;"},
    };
}

inline std::vector<StagedRun> runsOfClients(const std::string& start) {
    return {
        {"watches", "servers 3",
         start +
             R"(C1 set /a "y"; C1 create /e ephemeral; run 1s; C2 get /a watch; C3 get /a watch;)"
             "C1 children /a watch; run 1s; look; C3 exists /b watch; C1 watch /e persistent; C2 watch /a recursive;"
             R"(run 1s; look; C2 watch / recursive; C2 callback 2s; run 1s; delay C2 by 300ms; C1 set /a "z";)" +
             times(3, "C1 create /n% async;") + "look; run 100ms; look; run 1s; look; cut C1; C3 crash; run 3s; look;"},
        {"crowd", "servers 3",
         "start all; run 1s; C1-C40 connect; C1 create /a; run 1s; " + times(40, "C% get /a watch;") +
             "run 1s; look;"
             "C1-C40 lock /l; run 1s; look;" +
             times(38, "C% release /l;") + "run 1s; look;"},
        {"herd", "servers 3",
         start + "C4-C5 connect;" + times(5, "C% lock /h naive; run 100ms;") + "look; C1 release /h; look 3 6;" +
             times(4, "C% lock /l; run 100ms;") + "C1 release /l; run 1s; look;"},
        {"chain-and-herd", "servers 3",
         start + "C4-C6 connect; run 1s; C1-C3 lock /l; C4 lock /h naive; run 100ms; C5-C6 lock /h naive; run 1s; look;"
                 "C1 release /l; C4 release /h; look 3 6; run 1s; look;"},
        {"fencing", "servers 3",
         start + times(3, "C% lock /l; run 100ms;") +
             R"(look; C1 use /l "x"; run 1s; cut C1; expire C1; run 1s; C2 use /l "y";)"
             R"(run 100ms; look; freeze C1; look; heal C1; C1 use /l "z"; thaw C1; run 100ms; look;)"},
        {"recipes", "servers 3",
         start +
             "C1-C2 lock /shared read; run 1s; C3 lock /shared write; run 1s; look; C1-C3 elect /master;"
             "run 1s; look; C1-C3 join /group; run 1s; look; C1-C2 enter /job count 3; run 1s; look; C1 barrier /a; run 1s; look;"
             R"(C1 offer /queue "x"; run 1s; look; C2 configure /config; C3 create /a; run 1s; look;)"},
        {"registries", "servers 5\neureka\nset eurekaFetch 2s\nset eurekaCache 2s",
         "start all; run 1s;" + times(5, "C% at S%; C% connect S%;") +
             R"(C2 provide /s "shop2:80"; C3 provide /s "shop3:80";)"
             R"(C4 provide /s "shop4:80"; C1 lookup /s every 2s; C5 lookup /s every 2s; run 8s; look; C3 crash;)"
             "partition S1 S2 | S3 S4 S5; run 4s; look; C6 at S5;"
             R"(C6 connect S5; C6 provide /s "shop6:80"; run 20s; look; run 150s; look; heal all; run 3s; look;)"},
    };
}

/// These runs have more than a picture has room for.
inline std::vector<StagedRun> crowdedRuns(const std::string& start) {
    std::string withoutRules = "\nwithout";
    for (int seal = 0; seal < static_cast<int>(Seal::Count_); ++seal)
        withoutRules.append(" ").append(sealInfo(static_cast<Seal>(seal)).id);
    return {
        {"many servers", "servers 14\neureka", "start all; run 1s; C1 connect S1; C1 lookup /s; crash S9; look;"},
        {"many consumers", "servers 15\neureka",
         "start all; run 1s;" + times(12, "C% at S3; C% connect S3;") +
             R"(C13 at S3; C13 connect S3; C13 provide /s "shop:80"; run 1s;)"
             "partition S1 | S2 S3 S4 S5 S6 S7 S8 S9 S10 S11 S12 S13 S14 S15;" +
             times(12, "C% lookup /s;") + "run 1s; look;"},
        {"repeated reads", "servers 3", start + times(7, "C1 get /a; run 20ms;") + "look;"},
        {"repeated elections", "servers 3", "start S2 S3; fill S2 dataDir; run 100s; look;"},
        {"repeated joins", "servers 3", "start all; run 1s; fill S1; force timeout S3; run 500ms; look;"},
        {"second attempt", "servers 3",
         "start all; run until S3 LEADING; crash S3; run 100ms; run until S1 LOOKING; look; run 50ms; look;"},
        {"many actions", "servers 3", times(90, "link S1-S2 latency 1%0ms; run 2s;") + "look;"},
        {"faults at once", "servers 3",
         start + times(20, "link S1-S2 latency 1%0ms;") + "look;" + times(25, "link S1-S3 latency 1%0ms;") +
             "cut S1-S2; crash S1; look;"},
        {"slow votes", "servers 7",
         times(6, "link S% latency 9s;") + times(6, "link S%-S7 latency %00ms;") +
             "start all; run 700ms; look; run 1s; look;"},
        {"one busy znode", "servers 3",
         start + "fsync all 5s;" + times(4, R"(C2 set /a "v%" async;)") + "run 100ms; look;" +
             times(80, R"(C2 set /a "w%" async;)") + "look; run 100ms; look;"},
        {"disabled rules", "servers 3" + withoutRules, "look;"},
    };
}

/// Each of these runs reaches a branch of the views that no other one takes.
inline std::vector<StagedRun> rareRuns(const std::string& start) {
    return {
        {"steps of a write", "servers 3", start + R"(C3 get /a watch; run 1s; C1 set /a "y"; next 8;)"},
        {"steps of a failover", "servers 3", start + "crash S3; next 12; start S3; next 6;"},
        {"steps of a handover", "servers 3", start + times(3, "C% lock /l; run 100ms;") + "C1 release /l; next 10;"},
        {"newer history wins", "servers 3",
         start + R"(crash S2; C3 set /a "y"; run 1s; crash S3; run 1s; start S2; run 2s; look;)"},
        {"history and id win", "servers 5",
         start + R"(crash S4; C3 set /a "y"; run 1s; crash S5; start S4; run 2s; look;)"},
        {"newer epoch", "servers 3",
         start + "crash S3; run 1s; crash S1; crash S2; start S3; start S1; votes 5; run 2s; look;"},
        {"late server", "servers 3", "start S2 S3; run 1s; start S1; votes 5;"},
        {"older round", "servers 3", start + "crash S3; crash S2; run 1s; start S2; votes 6;"},
        {"lost candidate", "servers 5", "start all; votes 6; crash S5; look; votes 3;"},
        {"frozen old leader", "servers 3", start + "freeze S3; run 12s; look; thaw S3; look 3 3;"},
        {"stale read", "servers 3", start + R"(cut S1; C2 set /a "y"; run 1s; C3 get /a; run 1s; look;)"},
        {"dropped write", "servers 3", start + "cut S3; C2 create /lost; run 100ms; crash S3; run 12s; look;"},
        {"handover", "servers 3\nset reconfigEnabled yes\nset superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"",
         start + R"(C2 auth digest "super:test"; run 1s; C2 reconfig remove S3; C2 set /a "y" async; next 14;)"},
        {"wrong version", "servers 3", start + R"(C1 set /a "y"; run 1s; C2 set /a "z" version 0; run 1s; look;)"},
        {"lost ACK", "servers 3", start + R"(link S1-S3 latency 300ms; C2 set /a "y"; run 400ms; crash S1; look;)"},
        {"far apart", "servers 5",
         start + "crash S4;" + times(9, "C1 create /m%;") + "run 1s; crash S1;" + times(9, "C1 create /n%;") +
             "run 1s; look;"},
        {"shared lasting watch", "servers 3",
         start +
             "C4 connect S2; run 1s; C4 watch /a recursive; C1 watch /a persistent; C2 children /a watch; C2 exists /b watch;"
             "run 1s; look;"},
        {"vanished znode", "servers 3", start + "C1 create /e ephemeral; run 1s; C1 crash; run 40s; look;"},
        {"standalone", "servers 1", R"(start all; run 1s; C1 connect S1; C1 create /a "x"; look 3 2; run 1s; look;)"},
    };
}

inline std::vector<StagedRun> stagedRuns() {
    const std::string start =
        R"(start all; run 1s; C1 connect S2; C2 connect S3; C3 connect S1; C1 create /a "x"; run 1s;)";
    std::vector<StagedRun> runs = runsOfServers(start);
    std::ranges::copy(runsOfClients(start), std::back_inserter(runs));
    std::ranges::copy(crowdedRuns(start), std::back_inserter(runs));
    std::ranges::copy(rareRuns(start), std::back_inserter(runs));
    return runs;
}

/// Returns lines that make something too long for its view.
inline std::string burdenOf(Prng& random) {
    const int count = 5 + static_cast<int>(random.below(25));
    const std::string crowd = "C4-C" + std::to_string(count);
    switch (random.below(6)) {
        case 0: return crowd + " connect; run 1s;" + crowd + " lock /l;";
        case 1: return crowd + " connect; run 1s;" + times(count, "C% children /a watch;");
        case 2: return times(count, "C1 create /n% async; C1 create /n%/x async;");
        case 3: return times(count, "C2 create /a/n ephemeral sequential async;");
        default: return times(count, R"(C2 set /a "v%" async;)");
    }
}

/// A lecture draws from every command, and an improvisation has other sizes, disabled rules and Eureka.
inline void playRandomRun(std::uint64_t seed, const Look& look) {
    constexpr int kActs = 6;
    Prng random(seed);
    const auto run = [&](Lab& lab, const std::function<SimTime()>& act) {
        const std::int64_t burdened = random.below(kActs);
        for (int i = 0; i < kActs; ++i) {
            act();
            if (i == burdened) play(lab, burdenOf(random), look);
            const SimTime pause = act();
            play(lab,
                 QString("look 1 %1; next 1; run %2ms; look;")
                     .arg(random.below(25))
                     .arg(1 + pause.us / 1000)
                     .toStdString(),
                 look);
        }
    };
    if (random.below(3) > 0) {
        RandomLecture lecture(seed, RandomLecture::Draws::Everything);
        return run(lecture.own, [&lecture] {
            lecture.act();
            return lecture.pause();
        });
    }
    Improvisation lecturer(seed, 3 + static_cast<int>(random.below(7)));
    OwnPlayer player(scriptOf(lecturer.opening()));
    ZAB_CHECK(player.play());
    run(player.own, [&] {
        play(player.own, lecturer.act(player.own.world().leader()), look);
        return lecturer.pause();
    });
}

}  // namespace zab::tests::pictures
