// SPDX-License-Identifier: GPL-3.0-or-later
// Recorded logs, and made-up lines, for the tests of the log reader.
#pragma once

#include "engine/real_ensemble/logs/log_reader.h"
#include "tests/engine/real_ensemble/logs/fact_text.h"

#include <QFile>
#include <QTest>
#include <QTime>

namespace zab::tests {

inline std::string incidentPath(const std::string& path) { return ZAB_SOURCE_DIR "/tests/incidents/" + path; }

inline std::string recordedLog(const std::string& incident, int server) {
    QFile file(QString::fromStdString(incidentPath(incident + "/logs/zk" + std::to_string(server) + ".log")));
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

/// With their line ends.
inline std::vector<std::string> linesOfLog(const std::string& text) {
    std::vector<std::string> lines;
    std::istringstream in(text);
    for (std::string line; std::getline(in, line);) lines.push_back(line + "\n");
    return lines;
}

/// A line as 3.8 writes it, `ms` after midnight.
inline std::string logLine(int ms, const std::string& thread, const std::string& message, const char* level = "INFO ") {
    return "2026-12-18 " + QTime::fromMSecsSinceStartOfDay(ms).toString(u"hh:mm:ss,zzz").toStdString() + " [myid:] - " +
           level + " [" + thread + ":o.a.z.s.q.QuorumPeer@1] - " + message + "\n";
}

inline std::string peerThread(int id) { return "QuorumPeer[myid=" + std::to_string(id) + "](plain=[::]:2181)"; }

inline std::vector<real::LogFact> factsOfKind(const real::ServerLog& server, real::FactKind kind) {
    std::vector<real::LogFact> facts;
    for (const real::LogFact& fact : server.facts)
        if (fact.kind == kind) facts.push_back(fact);
    return facts;
}

/// The first line in which the two readings differ, or nothing.
inline QString differenceOf(const real::LogFacts& actual, const real::LogFacts& expected) {
    std::vector<std::string> a = linesOfLog(textOfFacts(actual)), b = linesOfLog(textOfFacts(expected));
    if (b.size() < 3) return QStringLiteral("there is nothing to compare with");
    a.resize(std::max(a.size(), b.size()));
    b.resize(a.size());
    const auto [got, wanted] = std::ranges::mismatch(a, b);
    return got == a.end() ? QString() : QString::fromStdString("got " + *got + "not " + *wanted);
}

}  // namespace zab::tests

#define COMPARE_FACTS(actual, expected)                                        \
    do {                                                                       \
        const QString difference = zab::tests::differenceOf(actual, expected); \
        QVERIFY2(difference.isEmpty(), qPrintable(difference));                \
    } while (false)
