// SPDX-License-Identifier: GPL-3.0-or-later
// A question in a student's own words finds its entry of the study guide, and nonsense finds nothing.
#include "ui/features/course/guide.h"
#include "ui/features/search/search_terms.h"

#include <QFile>
#include <QTranslator>
#include <QtTest>

#include <algorithm>

using namespace zab;

class TestGuideSearch : public QObject {
    Q_OBJECT

private slots:
    void nineOfTenStudentQuestionsAreAnsweredInTheTopThree() {
        QFile file(ZAB_SOURCE_DIR "/tests/ui/features/course/student_questions.tsv");
        QVERIFY(file.open(QIODevice::ReadOnly | QIODevice::Text));
        int asked = 0, answered = 0;
        for (const QString& line : QString::fromUtf8(file.readAll()).split('\n', Qt::SkipEmptyParts)) {
            if (line.startsWith('#')) continue;
            const QString typed = line.section('\t', 0, 0);
            const QStringList wanted = line.section('\t', 1).split(QRegularExpression("[\\s,]+"), Qt::SkipEmptyParts);
            QVERIFY2(!wanted.isEmpty(), qUtf8Printable(line));
            QStringList acceptable;
            for (const QString& name : wanted) {
                QVERIFY2(!idsNamed(name).isEmpty(), qUtf8Printable("no such entry: " + name));
                acceptable << idsNamed(name);
            }
            const QStringList top = idsFound(typed).mid(0, 3);
            const bool isAnswered =
                std::ranges::any_of(top, [&](const QString& id) { return acceptable.contains(id); });
            ++asked;
            if (isAnswered) ++answered;
            else qInfo().noquote() << "missed:" << typed << "wanted:" << wanted.join(' ') << "found:" << top.join(' ');
        }
        qInfo("%d of %d answered", answered, asked);
        QVERIFY(asked >= 10);
        QVERIFY(answered * 10 >= asked * 9);
    }

    void everyEntryHasItsOwnIdAndIsFoundByItsQuestion() {
        QTranslator chinese;
        QVERIFY(chinese.load(":/i18n/zablab_zh_CN.qm"));
        for (const GuideEntry& entry : guideEntries()) {
            QCOMPARE(idsNamed(entry.id), QStringList{entry.id});
            for (const QString& typed : {QString(entry.question), chinese.translate("Guide", entry.question)})
                QVERIFY2(idsFound(typed).mid(0, 3).contains(entry.id), qUtf8Printable(typed));
        }
    }

    void aTermOrItsBeginningFindsItsEntryFirst_data() {
        QTest::addColumn<QString>("id");
        const std::pair<const char*, const char*> rows[] = {{"脑裂", "split-brain"},
                                                            {"Split-brain?", "split-brain"},
                                                            {"herd effect", "herd-effect"},
                                                            {"惊群", "herd-effect"},
                                                            {"２ＰＣ", "two-phase-commit"},
                                                            {"奇数", "odd-number"},
                                                            {"乐观锁", "two-writers"},
                                                            {"data centre", "data-centers"},
                                                            {"Redis", "lock-redis"},
                                                            {"pax", "zab-paxos"},
                                                            {"脑", "split-brain"},
                                                            {"节点类型", "znode-types"},
                                                            {"zk是什么", "what-is-zookeeper"},
                                                            {"ephermeral children", "ephemeral-children"},
                                                            {"eurkea", "eureka"},
                                                            {"sessionTimeout 设置", "session-timeout"},
                                                            {"Watcher 为什么是一次性的", "watch-once"},
                                                            {"session 过期后临时节点会怎样", "ephemeral-lifetime"}};
        for (const auto& [typed, id] : rows) QTest::newRow(typed) << id;
    }
    void aTermOrItsBeginningFindsItsEntryFirst() { QTEST(idsFound(QTest::currentDataTag()).value(0), "id"); }

    void theWordsOfTheNoteFindTheirClaim_data() {
        QTest::addColumn<QString>("id");
        const std::pair<const char*, const char*> rows[] = {{"ClientCnxn", "client-threads"},
                                                            {"ServerCnxn", "server-keeps-connection"},
                                                            {"ZKWatchManager", "default-watcher"},
                                                            {"已经被处理的消息不能丢", "committed-kept"},
                                                            {"leader失去过半的follower", "leader-steps-down"},
                                                            {"老leader重启后不会被选为leader", "old-leader-never"},
                                                            {"服务容错性", "cap-letters"}};
        for (const auto& [typed, id] : rows) QTest::newRow(typed) << id;
    }
    void theWordsOfTheNoteFindTheirClaim() {
        QFETCH(QString, id);
        const QStringList found = idsFound(QTest::currentDataTag());
        QVERIFY2(found.mid(0, 2).contains(id), qPrintable(found.join(' ')));
    }

    void punctuationIsNoPartOfATerm() {
        QStringList words;
        for (const SearchTerm& term : searchTermsOf("苹果。香蕉、西瓜 · plum·pear")) words << term.word;
        QCOMPARE(words, QStringList({"苹果", "香蕉", "西瓜", "plum", "pear"}));
    }

    void nonsenseFindsNothing() {
        for (const char* typed :
             {"<b>zebra", "asdf qwer", "???", "why is the", "how long do I boil an egg for breakfast",
              "zookeeper giraffe", "今天天气怎么样", "红烧肉怎么做才好吃", "😀"})
            QVERIFY2(idsFound(typed).isEmpty(), qUtf8Printable(typed + (": " + idsFound(typed).join(' '))));
    }

    void weakMatchesAreLeftOut() {
        QCOMPARE(idsFound("what is the herd effect in zookeeper"), QStringList({"herd-effect", "lock-handover"}));
        QCOMPARE(findInGuide(" ").size(), guideEntries().size());
    }

private:
    static QStringList idsFound(const QString& typed) {
        QStringList ids;
        for (const GuideEntry* entry : findInGuide(typed)) ids << entry->id;
        return ids;
    }
    static QStringList idsNamed(const QString& idOrRun) {
        QStringList ids;
        for (const GuideEntry& entry : guideEntries())
            if (idOrRun == entry.id || idOrRun == entry.scriptName()) ids << entry.id;
        return ids;
    }
};

QTEST_GUILESS_MAIN(TestGuideSearch)
#include "tst_guide_search.moc"
