// SPDX-License-Identifier: GPL-3.0-or-later
// Every line of What changed? has a topic, and lines with equal fates share a sentence.
#include "ui/words/narration/topic_words.h"

#include <QtTest>

using namespace zab;

class TestTopicWords : public QObject {
    Q_OBJECT

    static QString sourcesOfLines() {
        QFileInfoList files = QDir(ZAB_SOURCE_DIR "/engine/simulator/verdicts").entryInfoList({"*.cpp"});
        files << QFileInfo(ZAB_SOURCE_DIR "/engine/teaching/explain/what_changed.cpp");
        const QStringList ofWording{"clauses.cpp", "quorum_terms.cpp"};
        QString text;
        for (const QFileInfo& one : files)
            if (QFile file(one.filePath()); !ofWording.contains(one.fileName()) && file.open(QIODevice::ReadOnly))
                text += file.readAll();
        return text.remove(QRegularExpression(R"(//.*|\b(?!ClauseId)\w+(::\w+)+)"));
    }

    static QString answerTo(const std::vector<Clause>& clauses) {
        std::vector<ChangeLine> lines;
        lines.reserve(clauses.size());
        for (const Clause& clause : clauses) lines.push_back({clause, {}});
        return topicAnswer(lines, {});
    }

private slots:
    void everyClauseThatTheRefereeNamesHasATopic() {
        const std::vector<std::pair<QString, QStringList>> rows{
#define ZAB_CLAUSE(id, types, ...) {#id, {__VA_ARGS__}},
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
        };
        const QStringList words = sourcesOfLines().split(QRegularExpression("\\W+"));
        QVERIFY(words.contains("TookOver"));
        QStringList without;
        for (std::size_t i = 0; i < rows.size(); ++i) {
            const auto id = static_cast<ClauseId>(i);
            const auto& [name, sentences] = rows[i];
            const bool isTail = sentences.first().contains('%' + QString::number(valueTypesOf(id).size() + 1));
            const bool isButton = name.startsWith("Fix");
            if (!isTail && !isButton && words.contains(name) && !topicOfLine(id)) without << name;
        }
        QCOMPARE(without.join(' '), QString());
    }

    void onlyEqualFatesShareASentence() {
        using enum ClauseId;
        const ClientId c1{1}, c2{2}, c3{3};
        const std::string a = "/a", b = "/b";
        QCOMPARE(answerTo({clauseOf(KeptSession, c3, ServerId{1}), clauseOf(ExpiredWithZnode, c2, a),
                           clauseOf(KeptSession, c1, ServerId{2})}),
                 "C1 and C3 kept their sessions. C2's session expired, so /a was deleted.");
        QCOMPARE(
            answerTo({clauseOf(WatchSurvived, c1, a), clauseOf(WatchSurvived, c2, b), clauseOf(WatchSurvived, c3, a)}),
            "C1 and C3 still have their watches on /a. C2's watch on /b is still set.");
    }
};

QTEST_GUILESS_MAIN(TestTopicWords)
#include "tst_topic_words.moc"
