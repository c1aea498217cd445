// SPDX-License-Identifier: GPL-3.0-or-later
// Whatever a lecturer does in whatever ships: its document opens as it was saved, and a copied moment is the same
// picture elsewhere.
#include "engine/core/base/phrases.h"
#include "engine/core/base/prng.h"
#include "engine/core/files/text_encoding.h"
#include "engine/runs/document/document.h"
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/sample.h"
#include "ui/bridge/replay.h"
#include "ui/bridge/share_code.h"
#include "ui/drawing/paint/svg.h"
#include "ui/views/views.h"
#include "ui/words/narration/step_caption.h"

#include <QtTest>

using namespace zab;

namespace {

/// A lecturer at work, drawn from one seed.
class Demonstration : public Replay {
public:
    explicit Demonstration(std::uint64_t seed, const ShippedScript* lesson = nullptr)
        : m_random(seed), m_ideas(3 * seed) {
        const ShippedScript& opened = lesson ? *lesson : shippedScripts()[seed % shippedScripts().size()];
        ask(OpenScript{1, *opened.script, opened.text});
        for (auto texts = m_random.below(6); texts > 0; --texts) ask(NextBeat{});
    }

    void run(const std::string& line) {
        const auto parsed = parseLine(line, now().progress.branch.script->scenario);
        if (const auto* statement = std::get_if<Statement>(&parsed)) ask(RunStatement{*statement, {}, true});
    }

    void improvise(int deeds) {
        while (deeds-- > 0) {
            const std::vector<BranchInfo> all = now().progress.branches;
            const int some = all[static_cast<std::size_t>(m_random.below(std::ssize(all)))].id;
            switch (m_random.below(16)) {
                case 0: ask(SeekTo{m_random.below(now().view->step + 1)}); break;
                case 1: ask(ShowBranch{now().run + 1, some, false}); break;
                case 2:
                    if (setsBookmarks)
                        ask(SetBookmark{{{now().view->step, now().view->now}, "a \"note\" \\ # 注\nend"}});
                    break;
                case 3: ask(KeepBranch{some, "future 2", "it's kept"}); break;
                case 4: ask(SetVotes{some, now().view->step, {3, 0, 41}}); break;
                case 5: ask(NextBeat{}); break;
                case 6: ask(StepForwardBy{StepSize::Normal}); break;
                case 7: run("run " + std::to_string(m_ideas.pause().us / 4) + "us"); break;
                case 8:
                    if (m_random.below(3) == 0) ask(Compare{some});
                    break;
                case 9: {
                    const ShippedScript& next =
                        shippedScripts()[static_cast<std::size_t>(m_random.below(std::ssize(shippedScripts())))];
                    ask(m_random.below(2) == 0 ? EngineRequest(OpenScript{now().run + 1, *next.script, next.text})
                                               : StartOver{now().run + 1});
                    break;
                }
                case 10:
                    if (m_random.below(3) == 0) ask(PruneBranch{some});
                    break;
                default: run(m_ideas.act({}));
            }
        }
    }

    bool setsBookmarks = true;

private:
    Prng m_random;
    tests::Improvisation m_ideas;
};

std::string textOfDocument(Replay& engine) {
    std::string text;
    engine.ask(FetchDocument{[&](const Document& document) { text = formatDocument(document); }});
    return text;
}

QString copiedMoment(Replay& engine) {
    QString text;
    engine.ask(FetchMoment{shippedScripts(), [&](const SharedMoment& moment) { text = momentText(moment); }});
    return text;
}

QString stageIn(const Batch& still) {
    return QString::number(qHash(svgOf(pictureOf(
        buildView(ViewKind::Overview, *still.view, still.trace, {}, Theme::light(), {1280, 720}), Theme::light()))));
}

/// The history, the sentence and the stage; of a branch beside it the stage.
QString seenIn(const Batch& still) {
    Progress progress = still.progress;
    progress.result.clear();  // it answers a click on Next, like the hint beside it, and is not saved
    const QString sentence = headlineOf(narrationOf(still.trace), still.trace, *still.view, progress);
    const QString seen = QStringLiteral("step %1 at %2 us, trace %3, stage %4: %5")
                             .arg(still.view->step)
                             .arg(still.view->now.us)
                             .arg(still.trace.digest())
                             .arg(stageIn(still), sentence);
    return still.beside ? seen + " beside " + stageIn(*still.beside) : seen;
}

void expectSame(const QString& is, const QString& wanted, std::uint64_t seed) {
    QVERIFY2(is == wanted, qPrintable(QStringLiteral("ZAB_SEED=%1 build/tests/tst_documents %2\n%3\ninstead of\n%4")
                                          .arg(seed)
                                          .arg(QTest::currentTestFunction(), is, wanted)));
}

}  // namespace

class TestDocuments : public QObject {
    Q_OBJECT

private slots:
    void aDocumentOpensAsItWasSaved() {
        std::vector<std::uint64_t> seeds = tests::seedsToTry(35, 2000);
        if (seeds.size() > 1) seeds.push_back(30018);  // The lesson has moved on during a comparison.
        for (const std::uint64_t seed : seeds) {
            if (QTest::currentTestFailed()) return;
            Demonstration here(seed);
            here.improvise(20);
            const std::string text = textOfDocument(here);
            const Document read = std::get<Document>(parseDocument(text, "saved.lab"));
            expectSame(QString::fromStdString(read.damage ? read.damage->text() : ""), {}, seed);
            Replay there;
            expectSame(seenIn(there.ask(OpenDocument{1, read})), seenIn(here.now()), seed);
            for (const Notice& notice : there.now().notices)
                if (notice.kind == Notice::Kind::OtherWay)
                    expectSame(QString::fromStdString(english(notice.text)), {}, seed);
            const QRegularExpression howFar("\n(  played .*|.* run 0s)");  // a comparison may play it further
            expectSame(QString::fromStdString(textOfDocument(there)).remove(howFar).simplified(),
                       QString::fromStdString(text).remove(howFar).simplified(), seed);
            here.ask(Compare{BranchInfo::kNone}), there.ask(Compare{BranchInfo::kNone});
            const std::vector<BranchInfo> ours = here.now().progress.branches, theirs = there.now().progress.branches;
            expectSame(QString::number(theirs.size()), QString::number(ours.size()), seed);
            for (std::size_t i = 0; i < std::min(ours.size(), theirs.size()); ++i) {
                expectSame(theirs[i].bookmarks == ours[i].bookmarks && theirs[i].votes == ours[i].votes &&
                                   theirs[i].note == ours[i].note
                               ? ""
                               : "other marks, votes or notes",
                           {}, seed);
                expectSame(seenIn(there.ask(ShowBranch{there.now().run + 1, theirs[i].id, false})),
                           seenIn(here.ask(ShowBranch{here.now().run + 1, ours[i].id, false})), seed);
            }
        }
    }

    void aFileThatIsCutOffSaysSoAndKeepsWhatIsBefore() {
        Demonstration here(4);
        here.improvise(30);
        const std::string text = textOfDocument(here);
        std::size_t futures = 0;
        for (std::size_t length = text.find("\nfuture 2"); length < text.size() - 2; length += 7) {
            const Document read = std::get<Document>(parseDocument(text.substr(0, length), "cut.lab"));
            QVERIFY2(read.damage && read.futures.size() >= futures, qPrintable(QString::number(length)));
            futures = read.futures.size();
            if (length % 10 == 0) QVERIFY(Replay().ask(OpenDocument{1, read}).view);
        }
        QCOMPARE(futures, here.now().progress.branches.size());
    }

    void aMisspeltLineOfAHeadCostsThatLineAlone() {
        const std::string script = "\nservers 3\nstart all\nrun 1s\nend\n";
        const Document read = std::get<Document>(parseDocument(
            "version 3\nfuture 1\n  cursxr 0s after 0\n  bookmark 0s after 0\n  plaied 1s" + script, "typo.lab"));
        QCOMPARE(read.damage->line, 3);
        QCOMPARE(read.futures.at(0).info.bookmarks.size(), 1U);
        QCOMPARE(read.futures.at(0).info.script->statements.size(), 2U);
        for (const std::string first : {"  seed 4", "\ttitle \"x\"", " tickTime=2000", "  # mine"}) {
            const Document saved = std::get<Document>(parseDocument(
                formatDocument(std::get<Document>(parseDocument(first + "\n  servers 3\n", "own.lab"))), "saved.lab"));
            QVERIFY2(!saved.damage && saved.futures.at(0).text.starts_with(first), first.c_str());
        }
        QVERIFY(std::get<Document>(parseDocument("version 3\nfuture 1" + script + "crash S1\n", "more.lab"))
                    .damage->text()
                    .find("can follow") != std::string::npos);
    }

    void whatIsBeyondALimitIsRefusedForThatReason() {
        std::string text = "version 3\nshown 1\n";
        for (std::size_t i = 1; i <= Document::kMostSavedBranches + 1; ++i)
            text += "future " + std::to_string(i) + "\nversion 2\nservers 3\n";
        QCOMPARE(english(std::get<ScriptError>(parseDocument(text + "end\n", "many.lab")).message),
                 "a file can have at most 10000 branches");
        QCOMPARE(english(std::get<ScriptError>(parseDocument("# nothing\n", "zoo.cfg")).message),
                 "this zoo.cfg has no settings");
        QVERIFY(std::get<Phrase>(readMoment("zab1:" + QString(kLongestMoment + 1, 'A'))) ==
                say::momentIsTooLong(kLongestMoment));
    }

    void aFileInAnOddFormIsTheSameDocument() {
        Demonstration here(5);
        here.improvise(20);
        const std::string text = textOfDocument(here);
        const QString windows = QString::fromStdString(text).replace('\n', "\r\n");
        const QByteArray wide = QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom).encode(windows);
        for (const QByteArray& bytes : {"\xEF\xBB\xBF" + windows.toUtf8(), wide, windows.trimmed().toUtf8()}) {
            const Document read =
                std::get<Document>(parseDocument(files::decodedText(bytes.toStdString(), {}), "odd.lab"));
            QVERIFY(!read.damage);
            QCOMPARE(seenIn(Replay().ask(OpenDocument{1, read})), seenIn(here.now()));
        }
    }

    void aCopiedMomentIsTheSamePictureElsewhere() {
        for (const std::uint64_t seed : tests::seedsToTry(35, 10'000)) {
            if (QTest::currentTestFailed()) return;
            Demonstration here(seed);
            here.setsBookmarks = false;  // A code has none, and one that begins an experiment changes the picture.
            here.improvise(static_cast<int>(seed % 17));
            expectSame(
                seenIn(Replay().ask(OpenMoment{1, std::get<SharedMoment>(readMoment(copiedMoment(here))), true})),
                seenIn(here.now()), seed);
        }
    }

    /// An action every half minute.
    void tenMinutesInALessonFitInto300Characters() {
        for (const ShippedScript& lesson : shippedScripts()) {
            if (!lesson.name.starts_with("lessons/")) continue;
            Demonstration here(1, &lesson);
            for (int round = 0; round < 2; ++round)
                for (const char* line : {"crash S3", "C1 connect S1", "C1 create /app \"hello\"", "start S3", "cut S1",
                                         "C1 set /app \"v2\"", "heal all", "freeze S2", "C1 get /app watch", "thaw S2"})
                    here.run(line), here.run("run 2345ms");
            QVERIFY2(copiedMoment(here).size() <= 300,
                     qPrintable(QString::fromStdString(lesson.name) + ' ' + copiedMoment(here)));
        }
    }

    void aMomentIsFoundInAMailAndRefusedWhenItIsChanged() {
        Demonstration here(2);
        here.improvise(16);
        const QString code = copiedMoment(here);
        const QString mail = "Look at this:\r\n" + code.left(20) + "\r\n" + code.mid(20) + "\r\n\r\nBest wishes";
        QCOMPARE(seenIn(Replay().ask(OpenMoment{1, std::get<SharedMoment>(readMoment(mail)), true})),
                 seenIn(here.now()));
        for (qsizetype at = 5; at < code.size() - 1; ++at) {
            QVERIFY(std::holds_alternative<Phrase>(readMoment(code.left(at))));
            QVERIFY(
                std::holds_alternative<Phrase>(readMoment(QString(code).replace(at, 1, code[at] == 'A' ? 'B' : 'A'))));
        }
    }

    void noBytesHarmTheReaderOfMoments() {
        Prng random(1);
        for (const std::uint64_t seed : tests::seedsToTry(6, 300)) {
            Demonstration here(seed);
            here.improvise(16);
            std::string whole;
            here.ask(FetchMoment{shippedScripts(), [&](const SharedMoment& moment) { whole = packed(moment); }});
            for (int round = 0; round < 300; ++round) {
                std::string bytes = whole;
                bytes[static_cast<std::size_t>(random.below(std::ssize(bytes)))] = static_cast<char>(random.below(256));
                const auto read = unpacked(bytes, shippedScripts());
                QVERIFY(std::holds_alternative<Phrase>(read) ||
                        std::get<SharedMoment>(read).shown < std::get<SharedMoment>(read).runs.size());
            }
        }
    }
};

QTEST_MAIN(TestDocuments)
#include "tst_documents.moc"
