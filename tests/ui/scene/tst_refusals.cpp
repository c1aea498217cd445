// SPDX-License-Identifier: GPL-3.0-or-later
// Why a process refused to start or ended stands on its card, in words that fit.
#include "engine/zab/rules.h"
#include "tests/ui/scene/sample_views.h"
#include "ui/scene/stage_scene.h"
#include "ui/scene/stage_words.h"
#include "ui/text/language.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

using namespace zab;

class TestRefusals : public QObject {
    Q_OBJECT

private slots:
    void areSaidWhole_data();
    void areSaidWhole();
};

/// For every rule that can end a process, as the engine has them.
void TestRefusals::areSaidWhole_data() {
    QTest::addColumn<RuleId>("rule");
    static const QRegularExpression ends(QStringLiteral("(?:exit\\([^;{]*|refuse\\()RuleId::(\\w+)"));
    QSet<QString> names;
    for (QDirIterator it(QStringLiteral(ZAB_SOURCE_DIR "/engine/zab"), {QStringLiteral("*.cpp")}, QDir::Files);
         it.hasNext();) {
        QFile file(it.next());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString source = QString::fromUtf8(file.readAll());
        for (auto found = ends.globalMatch(source); found.hasNext();) names << found.next().captured(1);
    }
    QVERIFY(names.size() >= 10);
    for (const QString& name : std::as_const(names)) {
        const auto rule = ruleByName(name.toStdString());
        QVERIFY2(rule, qPrintable(name));
        QTest::newRow(qPrintable(name)) << *rule;
    }
}

void TestRefusals::areSaidWhole() {
    QFETCH(RuleId, rule);
    ClusterView view = sample::broadcasting(5, 3);
    view.servers[0].life = ServerLife::Refused;
    view.servers[0].refusal = rule;
    StageOptions options;
    options.reasons[1] = QStringLiteral("This is longer than any card of a laptop has room for. ").repeated(5);
    for (const char* code : {"en", "zh_CN"}) {
        Language texts;
        texts.use(QString::fromLatin1(code));
        for (const QSizeF size : {QSizeF(800, 420), QSizeF(884, 340), QSizeF(1060, 690)}) {
            const StageScene scene = buildStage(view, Theme::light(), size, view.now, options);
            const ShapeGroup* card = scene.find({HitKind::Server, {1}});
            QVERIFY(card);
            bool said = false;
            for (const Shape& shape : card->shapes) {
                said = said || shape.text == refusalWord(rule);
                QVERIFY2(!shape.elided && !shape.text.contains(QChar(0x2026)), qPrintable(shape.text));
            }
            QVERIFY2(said, qPrintable(refusalWord(rule)));
        }
    }
}

QTEST_MAIN(TestRefusals)
#include "tst_refusals.moc"
