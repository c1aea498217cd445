// SPDX-License-Identifier: GPL-3.0-or-later
// One document, one trace: a script that is played in units, one that is played at once, and the saved document of the run agree.
#include "tests/engine/script_of.h"
#include "tests/sample.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QtTest>

using namespace zab;
using zab::tests::OwnPlayer;
using zab::tests::scriptOf;

namespace {

QByteArray contentOf(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) qFatal("%s is missing", qPrintable(path));
    return file.readAll();
}

void addFiles(const QString& folder) {
    const QDir dir(QString(ZAB_SOURCE_DIR "/") + folder);
    for (const QString& name : tests::sampleOf(dir.entryList({"*.lab"}, QDir::Files, QDir::Name), 3)) QTest::newRow(qPrintable(name)) << dir.filePath(name);
}

/// The lines of a script that do or say or expect something, without what says when.
QStringList deeds(const Script& script) {
    QStringList all;
    for (const Statement& s : script.statements)
        if (const auto* command = std::get_if<Command>(&s.what)) all << QString::fromStdString(formatCommand(*command));
        else if (std::holds_alternative<Expect>(s.what)) all << QString::fromStdString(s.source);
    return all;
}

/// Plays to the end of the statements; what went wrong, if anything.
std::string play(OwnPlayer& player) {
    while (!player.atEnd())
        if (player.next() == Unit::Failed) return english(player.problem());
    return {};
}

}  // namespace

class TestSavedRuns : public QObject {
    Q_OBJECT

private slots:
    void agree_data() {
        QTest::addColumn<QString>("path");
        for (const char* folder : {"resources/scenarios", "resources/lessons"}) addFiles(folder);
    }
    void agree() {
        QFETCH(QString, path);
        const Script script = scriptOf(contentOf(path).toStdString(), path.toStdString());

        OwnPlayer atOnce(script);
        QVERIFY2(atOnce.play(), english(atOnce.problem()).c_str());
        const Lab& lab = atOnce.lab();

        OwnPlayer player(script);
        QCOMPARE(play(player), std::string());
        QCOMPARE(player.lab().step(), lab.step());
        QCOMPARE(player.lab().trace().digest(), lab.trace().digest());

        const std::string saved = formatScript(script.scenario, player.lab().commands(), script.title);
        OwnPlayer again(scriptOf(saved, "saved.lab"));
        QCOMPARE(play(again), std::string());
        while (again.lab().step() < lab.step() && again.next() != Unit::Idle) {}
        QCOMPARE(again.lab().trace().digest(), lab.trace().digest());
        QVERIFY(again.takeNotes().empty());
    }

    void aScriptMayStepBack() {
        const Script script = scriptOf("servers 3\nstart all\nrun until leader\nC1 connect S1\nrun 1s\nC1 create /a\nrun 200ms\nstep back commit\nstep packet 3\ncrash S1\n"
                                       "run 2s\nstep back packet 4\nrun until quiet\nrun 1s\nexpect same trees\n");
        OwnPlayer atOnce(script), inUnits(script);
        QVERIFY2(atOnce.play(), english(atOnce.problem()).c_str());
        QCOMPARE(play(inUnits), std::string());
        QCOMPARE(inUnits.lab().trace().digest(), atOnce.lab().trace().digest());
    }

    /// Whoever saves in the middle has the whole lesson in the file: what was done, and what is still to come.
    void isSavedHalfWay_data() {
        QTest::addColumn<QString>("path");
        addFiles("resources/lessons");
    }
    void isSavedHalfWay() {
        QFETCH(QString, path);
        const Script script = scriptOf(contentOf(path).toStdString(), path.toStdString());
        OwnPlayer whole(script);
        QCOMPARE(play(whole), std::string());
        const std::int64_t steps = whole.lab().step();
        for (const int part : {0, 1, 3, 6}) {
            OwnPlayer player(script);
            while (player.lab().step() < steps * part / 7) player.next();
            const std::string saved = player.document();
            const Script read = scriptOf(saved, "saved.lab");
            QCOMPARE(deeds(read), deeds(script));
            OwnPlayer again(read);
            QCOMPARE(play(again), std::string());
            QVERIFY(again.takeNotes().empty());
            while (again.lab().step() < steps && again.next() != Unit::Idle) {}
            QCOMPARE(again.lab().trace().digest(), whole.lab().trace().digest());
        }
    }

    void oldFilesOpenWhole_data() {
        QTest::addColumn<QString>("path");
        addFiles("tests/engine/script/format-1");
    }
    void oldFilesOpenWhole() {
        QFETCH(QString, path);
        const Script script = scriptOf(contentOf(path).toStdString(), path.toStdString());
        QCOMPARE(script.version, 1);
        OwnPlayer player(script);
        while (!player.atEnd()) player.next();   // an expectation may fail: the run is not what it was
        const Script again = scriptOf(player.document(), "again.lab");
        QCOMPARE(again.version, 2);
        QVERIFY2(again.scenario == script.scenario && again.title == script.title, player.document().c_str());
        QCOMPARE(deeds(again), deeds(script));
    }

    /// Where format 1 did not speak of it, the servers had the holes of 3.8's recovery; they still have them, also when the run is saved anew.
    void oldFilesKeepTheirHoles() {
        const QByteArray text = contentOf(ZAB_SOURCE_DIR "/tests/engine/script/format-1/saved-lesson.lab");
        const Script silent = scriptOf(text.toStdString()), said = scriptOf(QByteArray(text).replace("seed 7", "set curedRecovery no\nseed 7").toStdString());
        const Script cured = scriptOf(QByteArray(text).replace("seed 7", "set curedRecovery yes\nseed 7").toStdString());
        QVERIFY(silent.scenario == said.scenario && silent.scenario != cured.scenario);
        QVERIFY(scriptOf(formatScript(silent.scenario, {}, {})).scenario == silent.scenario);
    }

    /// A later lab finds by the marks where the run parts from what it was, and gives the commands at their times.
    void aRunThatGoesAnotherWay() {
        OwnPlayer player(scriptOf("servers 3\nstart all\nrun until leader S3\ncrash S2\nrun 1s\nC1 connect S3\nrun 1s\nsay \"x\"\n"));
        QCOMPARE(play(player), std::string());
        const QString saved = QString::fromStdString(player.document());
        QStringList lines = saved.trimmed().split('\n');
        QVERIFY2(lines[lines.size() - 2].contains(" mark "), qPrintable(saved));
        const auto notesOf = [](const QStringList& changed, std::size_t commands) {
            const Script script = scriptOf(changed.join('\n').toStdString());
            OwnPlayer atOnce(script), inUnits(script);
            if (!atOnce.play() || atOnce.lab().commands().size() != commands) return std::string("it does not play");
            const std::string failure = play(inUnits);
            const std::vector<Phrase> notes = atOnce.takeNotes();
            if (!failure.empty() || inUnits.takeNotes() != notes || inUnits.lab().trace().digest() != atOnce.lab().trace().digest()) return "in units it differs: " + failure;
            return notes.empty() ? std::string() : english(notes.front());
        };
        QCOMPARE(notesOf(lines, 4), std::string());
        const qsizetype connect = lines.size() - 2;
        const QString moment = lines[connect].section(' ', 1, 1);
        const std::string otherWay = "this run diverges from the saved one at " + moment.toStdString() + "; the remaining commands run at their saved times";
        QStringList otherMark = lines;
        otherMark[connect].replace(QRegularExpression(" mark \\w+"), " mark 00000001");
        QCOMPARE(notesOf(otherMark, 4), otherWay);
        QStringList otherStep = lines;
        otherStep[connect].replace(QRegularExpression(" after \\d+"), " after 7");
        QCOMPARE(notesOf(otherStep, 4), otherWay);
        QStringList twice = lines;
        twice.insert(connect, "crash S2");
        QVERIFY(QString::fromStdString(notesOf(twice, 4)).startsWith("'crash S2' was skipped at "));
    }

    void aPersonMayGoOnOtherwise() {
        OwnPlayer first(scriptOf("servers 3\nstart all\nrun until leader S3\ncrash S2\nrun 5s\nstart S2\n"));
        QCOMPARE(play(first), std::string());
        OwnPlayer player(scriptOf(first.document()));
        while (player.lab().commands().size() < 2) player.next();
        QVERIFY(player.execute(StartServers{{ServerId{2}}}).empty());
        const Script saved = scriptOf(player.document());   // "start S2" is still to come
        QCOMPARE(deeds(saved), QStringList({"start S1 S2 S3", "crash S2", "start S2", "start S2"}));
        QCOMPARE(play(player), std::string());
        QCOMPARE(player.lab().world().now(), first.lab().world().now());
    }
};

QTEST_APPLESS_MAIN(TestSavedRuns)
#include "tst_saved_runs.moc"
