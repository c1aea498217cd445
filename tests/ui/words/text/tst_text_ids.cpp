// SPDX-License-Identifier: GPL-3.0-or-later
// Rewording a shipped script breaks no saved document, share code, study progress or command line.
#include "engine/runs/branches/branches.h"
#include "engine/runs/document/run_place.h"
#include "ui/bridge/share_code.h"
#include "ui/features/course/study_record.h"
#include "ui/words/text/language.h"
#include "ui/words/text/text_ids.h"

#include <QtTest>

using namespace zab;

namespace {

QString textOfFile(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QString compatSample(const char* name) { return QStringLiteral(ZAB_SOURCE_DIR "/tests/compat/format-3/") + name; }

QString lessonOfFirstRelease() { return textOfFile(ZAB_SOURCE_DIR "/tests/compat/lesson5-of-1.0.0.lab"); }

const QRegularExpression& textPattern() {
    static const QRegularExpression pattern(
        R"re((?<!\S)(title|branch|say|aside|ask|reveal|option|believes|try|hint|note|goal|remember|impossible|than|as) "((?:[^"\\\n]|\\.)*)")re");
    return pattern;
}

QStringList lessonTextsIn(const std::string& script) {
    QStringList texts;
    for (const auto& match : textPattern().globalMatch(QString::fromStdString(script))) texts << match.captured(2);
    return texts;
}

/// A later release, in which every text of every shipped script begins with another word.
struct LaterRelease {
    std::vector<ShippedScript> shipped;
    QHash<QString, QString> scripts;
    QString table;

    LaterRelease() {
        QHash<QString, QString> newDigests;
        for (const ShippedScript& script : shippedScripts()) {
            const QString text = QString::fromStdString(script.text).replace(textPattern(), "\\1 \"New: \\2\"");
            scripts.insert(TextIds::idOfScript(QString::fromStdString(script.name)), text);
            shipped.push_back({script.name, text.toStdString(),
                               std::make_shared<const Script>(std::get<Script>(parseScript(text.toStdString(), {})))});
            for (QString literal : lessonTextsIn(script.text)) {
                literal.replace("\\\"", "\"");
                newDigests.insert(TextIds::digestOf(literal), TextIds::digestOf("New: " + literal));
            }
        }
        for (const QString& row : textOfFile(":/text_ids.tsv").split('\n', Qt::SkipEmptyParts))
            table += row + ' ' + newDigests.value(row.right(12), "-") + '\n';
    }
};

bool neverGivesUp() { return false; }

/// Where the code leads; nothing if it is said to go another way.
std::optional<RunPlace> placeOfCode(const std::string& bytes, std::span<const ShippedScript> shipped) {
    const auto moment = std::get<SharedMoment>(unpacked(bytes, shipped));
    Branches branches;
    branches.open(*moment.runs.front().file, moment.runs.front().text);
    Branches::Replay replay;
    branches.continueReplay(moment, replay, neverGivesUp);
    if (!branches.finishReplay(moment, replay, neverGivesUp)) return std::nullopt;
    return placeOf(branches.shown());
}

std::string codeAtStep(const Script& script, std::int64_t step, std::span<const ShippedScript> shipped) {
    PlayedRun run(script);
    goToStep(run, step);
    return packed({{toldRun(run, shipped)}, 0, {}});
}

CourseLesson lessonWithId(const QString& id) {
    return *std::ranges::find(courseLessons(), id, [](const CourseLesson& l) { return TextIds::idOfScript(l.path); });
}

}  // namespace

class TestTextIds : public QObject {
    Q_OBJECT

    QTemporaryDir m_settings;
    LaterRelease m_later;

private slots:
    void initTestCase() {
        QCoreApplication::setOrganizationName("ZabLab");
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_settings.path());
    }

    void everyWordingIsInTheTable() {
        const QStringList& unlisted = TextIds::shipped().unlisted();
        QVERIFY2(unlisted.isEmpty(),
                 qPrintable("Run translations/text_ids.py and commit resources/text_ids.tsv. New or reworded:\n" +
                            unlisted.mid(0, 10).join('\n')));
        QVERIFY(TextIds(m_later.table, m_later.scripts).unlisted().isEmpty());
        QVERIFY(TextIds(textOfFile(":/text_ids.tsv"), m_later.scripts).unlisted().size() > 1000);
    }

    void anOldDocumentGetsTheCurrentWordingAndLosesNothing() {
        const QString old = textOfFile(compatSample("lecture.lab"));
        const std::string current = TextIds(m_later.table, m_later.scripts).withCurrentWording(old.toStdString());
        const Document document = std::get<Document>(parseDocument(current, "lecture.lab"));
        QVERIFY(!document.damage);
        QCOMPARE(lessonTextsIn(document.futures.front().text), lessonTextsIn(m_later.shipped.front().text));
        for (const QString& text : lessonTextsIn(document.futures.back().text)) QVERIFY(text.startsWith("New: "));
        QCOMPARE(QString::fromStdString(current).remove(textPattern()), QString(old).remove(textPattern()));
        Branches branches;
        branches.load(document);
        branches.playSaved(document, neverGivesUp);
        QVERIFY(branches.takeNotices().empty());
    }

    void aSavedScriptIsStillTheShippedOne() {
        const TextIds ids(m_later.table, m_later.scripts);
        for (std::size_t i = 0; i < shippedScripts().size(); ++i) {
            const ShippedScript& old = shippedScripts()[i];
            const std::string saved = "version 3\nfuture 1\n\n" + old.text + "end\n";
            const Document document = std::get<Document>(parseDocument(ids.withCurrentWording(saved), "saved.lab"));
            QVERIFY2(!document.damage, old.name.c_str());
            QVERIFY2(isSameScript(*document.futures.front().info.script, *m_later.shipped[i].script), old.name.c_str());
        }
    }

    /// Since 1.0.0, asides have taken over what these captions said about the PROPOSAL.
    void aLessonWithOtherStatementsKeepsItsCaptions() {
        const std::string saved = lessonOfFirstRelease().toStdString();
        QVERIFY(saved.find("broadcasts a PROPOSAL") != std::string::npos);
        QCOMPARE(TextIds::shipped().withCurrentWording(saved), saved);
        QCOMPARE(TextIds(m_later.table, m_later.scripts).withCurrentWording(saved), saved);
    }

    void aBranchIsRewordedOnlyWithTheLessonThatItLeft() {
        const QString old = lessonOfFirstRelease().remove(QRegularExpression("(?m)^end$"));
        const QString branch =
            "title \"Slow disks: which ones does a write wait for?\"\nservers 3\n"
            "say \"S1 now has the write on disk, too. Its late ACK made no difference.\"\n";
        const QString kept = old + "future 2 of 1\n" + branch + "future 3\n" + branch;
        const QString saved = kept + "future 4 of 5\n" + branch + "future 5 of 6\n" + branch + "future 6\n" +
                              textOfFile(":/lessons/05-majority-of-disks.lab") + "end\n";
        const QString current = QString::fromStdString(TextIds::shipped().withCurrentWording(saved.toStdString()));
        QVERIFY(current.startsWith(kept));
        QVERIFY(!current.mid(kept.size()).contains("S1 now has the write"));
    }

    void aReleasedCaptionKeepsItsOwnChinese() {
        Language language;
        language.use("zh_CN");
        QString chinese;
        for (const QString& text : lessonTextsIn(lessonOfFirstRelease().toStdString())) {
            const QString translation = QCoreApplication::translate("Lesson", qUtf8Printable(text));
            if (text.contains("PROPOSAL")) chinese += translation;
        }
        language.use("en");
        QVERIFY2(chinese.count("PROPOSAL") == 2 && chinese.contains(QRegularExpression("\\p{Han}")),
                 qPrintable(chinese));
    }

    void whatAPersonWroteOrTranslatedStays() {
        const TextIds ids(m_later.table, m_later.scripts);
        const std::string lesson = shippedScripts().front().text;
        const std::string text = '"' + lessonTextsIn(lesson).at(1).toStdString() + '"';
        QCOMPARE(ids.withCurrentWording(lesson), lesson);
        const std::string own = "version 3\nfuture 1\ntitle \"Mine\"\nask " + text + "\nend\n";
        QCOMPARE(ids.withCurrentWording(own), own);
        const std::string translated = "version 3\nfuture 1\n" + lesson + "translate " + text + " \"x\"\nend\n";
        QVERIFY(ids.withCurrentWording(translated).find("ask " + text) != std::string::npos);
    }

    /// Some options of this sample have been reworded since it was saved.
    void formerWordingsHaveChinese() {
        Language language;
        language.use("zh_CN");
        const QStringList texts = lessonTextsIn(textOfFile(compatSample("lecture.lab")).toStdString());
        QVERIFY(texts.size() > 50);
        for (const QString& text : texts)
            QVERIFY2(QCoreApplication::translate("Lesson", qUtf8Printable(text)) != text, qPrintable(text));
        language.use("en");
        for (const QString& text : texts) QCOMPARE(QCoreApplication::translate("Lesson", qUtf8Printable(text)), text);
    }

    void oldShareCodesOpenWithoutAWarning() {
        for (const auto& [name, step] :
             {std::pair("moment-lesson.txt", 143), {"moment-own-future.txt", 155}, {"moment-lesson-1.txt", 0}}) {
            const QByteArray letters = textOfFile(compatSample(name)).trimmed().section(':', 1).toLatin1();
            const std::string bytes =
                QByteArray::fromBase64(letters, QByteArray::Base64UrlEncoding).chopped(3).toStdString();
            QVERIFY2(placeOfCode(bytes, shippedScripts()), name);
            QVERIFY2(placeOfCode(bytes, m_later.shipped) == placeOfCode(bytes, shippedScripts()), name);
            QCOMPARE(placeOfCode(bytes, m_later.shipped).value_or(RunPlace()).step, step);
        }
    }

    void aNewShareCodeIgnoresTheWordingButNoticesAnotherRun() {
        const std::string code = codeAtStep(*shippedScripts().front().script, 100, shippedScripts());
        QCOMPARE(codeAtStep(*m_later.shipped.front().script, 100, m_later.shipped), code);
        QCOMPARE(placeOfCode(code, m_later.shipped).value_or(RunPlace()).step, 100);
        ShippedScript changed = shippedScripts().front();
        Script otherSeed = *changed.script;
        ++otherSeed.scenario.seed;
        changed.script = std::make_shared<const Script>(otherSeed);
        QVERIFY(!placeOfCode(code, {&changed, 1}));
    }

    void oldProgressIsCarriedOverOnce() {
        using enum StudyRecord::Result;
        const QSettings sample(compatSample("ZabLab.conf"), QSettings::IniFormat);
        for (const QString& key : sample.allKeys()) QSettings().setValue(key, sample.value(key));
        QSettings().setValue("answers/finished/9", true);
        QSettings().setValue("answers/9ba096b34d01/right", true);  // a former wording of the introduction's ask2
        QSettings().setValue("answers/" + TextIds::digestOf("My own?") + "/right", false);

        const CourseLesson first = lessonWithId("lessons/largest-id");
        QCOMPARE(StudyRecord::resultOf(first.questions.at(0).text), Right);
        QCOMPARE(StudyRecord::resultOf(first.questions.at(1).text), Wrong);
        QCOMPARE(StudyRecord::resultOf("My own?"), Wrong);
        QVERIFY(QSettings().value("answers/lessons/first-election/ask2/right").toBool());
        QVERIFY(StudyRecord::isFinished(lessonWithId("lessons/no-answer")));
        QVERIFY(!StudyRecord::isFinished(lessonWithId("lessons/zxid")));
        StudyRecord::setToday(QDate(2026, 12, 26));
        QVERIFY(StudyRecord::due().empty());
        StudyRecord::setToday(QDate(2026, 12, 27));
        QCOMPARE(StudyRecord::due().size(), 1U);
        StudyRecord::setToday({});
        const QString question = QString::fromStdString(first.questions.at(1).text);
        QCOMPARE(TextIds(m_later.table, m_later.scripts).idsOf("New: " + question), TextIds::shipped().idsOf(question));

        StudyRecord::note(first.questions.at(1).text, true);
        QVERIFY(StudyRecord::wrong().empty());
        StudyRecord::erase();
        QCOMPARE(StudyRecord::count(first, Right), 0);
        QVERIFY(StudyRecord::isEmpty());
    }

    /// These are the names of commit d7d7efe, whatever the file says today.
    void aBranchIsFoundByItsFormerName() {
        const auto outputFor = [](const QString& branch) {
            QProcess zab;
            const QString file = ZAB_SOURCE_DIR "/resources/scenarios/fourth-server-compared.lab";
            zab.start(ZAB_BINARY_DIR "/zab", {"run", file, "--quiet", "--digest", "--branch", branch});
            return zab.waitForFinished(120'000) && zab.exitCode() == 0 ? zab.readAllStandardOutput() : QByteArray();
        };
        QVERIFY(!outputFor("2").isEmpty());
        QCOMPARE(outputFor("Four servers"), outputFor("2"));
    }
};

QTEST_GUILESS_MAIN(TestTextIds)
#include "tst_text_ids.moc"
