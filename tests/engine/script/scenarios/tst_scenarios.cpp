// SPDX-License-Identifier: GPL-3.0-or-later
// Every shipped scenario and lesson, and every history that once went wrong, holds, twice with the same digest, and as a saved document once more.
#include "engine/script/player/played_branches.h"
#include "tests/sample.h"

#include <QDir>
#include <QFile>
#include <QtTest>

using namespace zab;

namespace {

struct Played {
    QString problem;
    std::uint64_t digest = 0;
    std::string document;
    std::size_t violations = 0;
};

Played play(const Script& script) {
    Lab lab(script.scenario);
    ScriptPlayer player(script, lab);
    Played p;
    if (!player.play()) p.problem = QString::fromStdString(english(player.problem()));
    p.digest = lab.trace().digest();
    p.document = formatScript(script.scenario, lab.commands(), script.title);
    p.violations = lab.checker().violations().size();
    return p;
}

void holdsAndReplays(const Script& script, const QString& name) {
    const QString reproduce = "Reproduce it: zab run " + name + "\n";
    const Played first = play(script);
    QVERIFY2(first.problem.isEmpty(), qPrintable(reproduce + first.problem));
    const Variants& variants = script.scenario.ensemble.variants;
    const bool broken = !variants.broken.empty() || !variants.defects.empty();   // an exhibit says itself what it expects ...
    const bool expected = std::any_of(script.statements.begin(), script.statements.end(), [](const Statement& s) {   // ... and so does who wipes a disk
        const auto* e = std::get_if<Expect>(&s.what);
        return e && !violationsIn(*e).empty();
    });
    QVERIFY2(broken || expected || first.violations == 0, qPrintable(reproduce + "a safety property is violated"));
    const Played second = play(script);
    QVERIFY2(first.digest == second.digest, qPrintable(reproduce + "two runs have different digests"));

    // The document that was saved after the run replays exactly what was played up to its last command.
    const auto saved = parseScript(first.document, "saved.lab");
    if (const auto* error = std::get_if<ScriptError>(&saved)) QFAIL((error->text() + "\n" + first.document).c_str());
    QVERIFY(std::get<Script>(saved).scenario == script.scenario);
    Lab again(script.scenario), whole(script.scenario);
    ScriptPlayer replay(std::get<Script>(saved), again);
    QVERIFY2(replay.play(), qPrintable(reproduce + "its saved document does not replay"));
    ScriptPlayer player(script, whole);
    player.play();
    QVERIFY(again.step() <= whole.step());
    while (again.step() < whole.step() && again.stepInput()) {}
    QVERIFY2(again.trace().digest() == whole.trace().digest(), qPrintable(reproduce + "its saved document replays differently"));
}

QString problemsOfBranches(const Script& script) {
    if (script.others.empty()) return {};
    std::string problems;
    std::deque<PlayedRun> runs;
    for (const Script& branch : branchesOf(script))
        if (ScriptPlayer& player = runs.emplace_back(branch).player; !player.play()) problems += english(player.problem());
    for (const auto& [failed, branch] : failedComparisons(runs)) problems += english(failed);
    return QString::fromStdString(problems);
}

}  // namespace

class TestScenarios : public QObject {
    Q_OBJECT

private slots:
    void holds_data() {
        QTest::addColumn<QString>("path");
        for (const char* folder : {"resources/scenarios", "resources/lessons", "resources/exhibits", "resources/questions", "resources/claims", "tests/engine/script/scenarios/histories"}) {
            const QDir dir(QString(ZAB_SOURCE_DIR "/") + folder);
            for (const QString& name : dir.entryList({"*.lab"}, QDir::Files, QDir::Name))
                QTest::newRow(qPrintable(QString(folder) + "/" + name)) << dir.filePath(name);
        }
    }
    void holds() {
        QFETCH(QString, path);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        const QString name = QTest::currentDataTag();
        const auto parsed = parseScript({text.constData(), static_cast<std::size_t>(text.size())}, name.toStdString());
        if (const auto* error = std::get_if<ScriptError>(&parsed)) QFAIL(error->text().c_str());
        const Script& script = std::get<Script>(parsed);
        QVERIFY2(!script.title.empty(), "a scenario has a title");

        for (const Script& branch : branchesOf(script)) holdsAndReplays(branch, name);
        QCOMPARE(problemsOfBranches(script), QString());
    }
    // What a scenario shows must not hang on the luck of one seed. One that does says why: "# The seed matters: ...".
    void holdsUnderOtherSeeds_data() {
        QTest::addColumn<QString>("path");
        for (const QDir& dir : {QDir(ZAB_SOURCE_DIR "/resources/scenarios"), QDir(ZAB_SOURCE_DIR "/resources/questions")})
            for (const QString& name : dir.entryList({"*.lab"}, QDir::Files, QDir::Name)) QTest::newRow(qPrintable(name)) << dir.filePath(name);
    }
    void holdsUnderOtherSeeds() {
        QFETCH(QString, path);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        const auto parsed = parseScript({text.constData(), static_cast<std::size_t>(text.size())}, QTest::currentDataTag());
        QVERIFY(std::holds_alternative<Script>(parsed));
        Script script = std::get<Script>(parsed);
        const bool violates = text.contains("\nexpect violation");
        QString problems;
        const bool seedMatters = text.contains("\n# The seed matters: ");
        const std::uint64_t seeds = seedMatters ? 20 : tests::sampleSize(2, 20);
        for (std::uint64_t seed = 1001; seed <= 1000 + seeds; ++seed) {
            script.scenario.seed = seed;
            for (Script& other : script.others) other.scenario.seed = seed;
            problems += problemsOfBranches(script);
            const Played p = play(script);
            if (!p.problem.isEmpty()) problems += QString("seed %1: %2").arg(seed).arg(p.problem);
            if (p.violations > 0 && !violates) problems += QString("seed %1: a property is violated\n").arg(seed);
        }
        if (seedMatters) QVERIFY2(!problems.isEmpty(), "it holds under twenty other seeds: its seed does not matter");
        else QVERIFY2(problems.isEmpty(), qPrintable(problems));
    }
    void thereAreEnough() {
        QVERIFY(QDir(ZAB_SOURCE_DIR "/resources/scenarios").entryList({"*.lab"}, QDir::Files).size() >= 20);
    }
};

QTEST_APPLESS_MAIN(TestScenarios)
#include "tst_scenarios.moc"
