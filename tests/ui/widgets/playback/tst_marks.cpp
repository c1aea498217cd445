// SPDX-License-Identifier: GPL-3.0-or-later
// What differs between two branches is yellow, on the stages and in the panels; what is pointed at elsewhere lights up.
#include "engine/runs/compare/difference.h"
#include "tests/engine/script_of.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/models/lens/lens.h"
#include "ui/views/views.h"

using namespace zab;

namespace {

const std::string kWritten = "start all\nrun 1s\nC1 connect S1\nC1 create /a\nrun 1s\n";

std::array<StageScene, 2> stages(const std::string& a, const std::string& b) {
    zab::tests::OwnPlayer one(zab::tests::scriptOf(a)), other(zab::tests::scriptOf(b));
    one.play();
    other.play();
    StageOptions options;
    options.differences = std::make_shared<Differences>(differencesOf(one.own, other.own));
    const auto stage = [&](const Lab& lab) {
        return buildView(ViewKind::Overview, lab.view(), lab.trace(), options, Theme::light(), {800, 520});
    };
    return {stage(one.own), stage(other.own)};
}

const ShapeGroup& card(const StageScene& scene, int id) { return *scene.find({HitKind::Server, ServerId{id}}); }

/// `why`: "differs " or "selected ".
bool hasRing(const StageScene& scene, const char* why, const ShapeGroup& thing) {
    return std::ranges::count(scene.things, why + thing.key, &ShapeGroup::key) > 0;
}

}  // namespace

class TestMarks : public WindowFixture {
    Q_OBJECT

    void compareWith(int branch) {
        m_window->client().ask(Compare{branch});
        rest();
    }
    void showView(const std::string& id) {
        makeWindow({1600, 1000});
        playAtFullSpeed();
        QVERIFY(shell().show(id));
    }
    void type(const char* line) {
        m_window->client().runStatement(std::get<Statement>(parseLine(line, m_window->client().scenario())));
        rest();
    }

private slots:
    void cleanup() { dropWindow(); }

    void whatIsEqualIsNotMarked() {
        for (const StageScene& scene : stages("servers 3\n" + kWritten, "servers 3\n" + kWritten))
            for (const ShapeGroup& thing : scene.things) QVERIFY(!thing.key.startsWith("differs"));
    }

    void aStateThatDiffersIsRingedAndTheRestIsTold() {
        for (const StageScene& scene :
             stages("servers 3\n" + kWritten + "run 1s\n", "servers 3\n" + kWritten + "crash S3\nrun 1s\n")) {
            QVERIFY(!hasRing(scene, "differs ", card(scene, 1)));
            QVERIFY(hasRing(scene, "differs ", card(scene, 3)));
            QVERIFY(card(scene, 1).state.contains("epoch differs: 1 in A, 2 in B"));
        }
    }

    void aWaiterThatDiffersSaysSo() {
        showView("locks");
        m_window->client().openScript(
            zab::tests::scriptOf("servers 3\n" + kWritten +
                                 "C2 connect S2\nC1 lock /l\nrun 1s\nC2 lock /l\nrun 1s\nsay \"Held.\"\nrun 9s\n"));
        m_window->client().nextBeat();
        type("C1 close");
        m_window->client().runAtOnce(std::get<Statement>(parseLine("run 1s", m_window->client().scenario())));
        compareWith(BranchInfo::kLesson);
        QVERIFY(std::ranges::any_of(stage().scene().things, [](const ShapeGroup& g) {
            return g.target.client == ClientId{2} && g.state.contains("differs");
        }));
    }

    void pointingGoesBothWays() {
        showView("overview");
        m_window->client().openScript(zab::tests::scriptOf("servers 3\nstart all\nrun 1ms\n"));
        m_window->client().playScript();
        rest();
        const auto found = std::ranges::find(stage().scene().things, HitKind::Packet,
                                             [](const ShapeGroup& g) { return g.target.kind; });
        QVERIFY(found != stage().scene().things.end());
        const HitTarget packet = found->target;
        m_window->lens().pointAt(Selection::ofEvent(packet.event));
        QVERIFY(hasRing(stage().scene(), "selected ", *stage().scene().find(packet)));
        const QPointF at = card(stage().scene(), 2).bounds.topLeft() + QPointF(20, 8);
        QMouseEvent move(QEvent::MouseMove, at, at, Qt::NoButton, {}, {});
        QCoreApplication::sendEvent(&stage(), &move);
        QVERIFY(m_window->lens().pointed() == Selection::ofServer(ServerId{2}));
    }
};

QTEST_MAIN(TestMarks)
#include "tst_marks.moc"
