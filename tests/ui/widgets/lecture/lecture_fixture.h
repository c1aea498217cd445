// SPDX-License-Identifier: GPL-3.0-or-later
// What a lecturer does with the mouse in the sandbox. WindowFixture has click(), clickPower() and caption().
#pragma once

#include "tests/ui/widgets/window_fixture.h"

#include <QMenu>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace zab {

class LectureFixture : public WindowFixture {
protected:
    static HitTarget serverCard(int id) { return {HitKind::Server, ServerId{id}}; }
    static HitTarget clientCard(int id) { return {.kind = HitKind::Client, .client = ClientId{id}}; }
    static HitTarget znodeCard(const std::string& path) { return {.kind = HitKind::Value, .path = path}; }

    /// Five running servers. Requests play quickly, but step by step.
    void openSandbox() {
        makeWindow();
        action("speed.16×").trigger();
        run().setReadingPauses(false);
        trigger("sandbox.open");
    }
    void showView(const std::string& name) {
        shell().show(name);
        rest();
    }
    const ServerView& server(int id) const { return view().servers.at(id - 1); }
    const ClientView& client(int id) const { return view().clients.at(id - 1); }

    /// The first thing of that kind with the server, client and path that `like` gives; nullptr if none is drawn.
    const ShapeGroup* drawn(const HitTarget& like) const {
        for (const ShapeGroup& thing : stage().scene().things) {
            const HitTarget& is = thing.target;
            if (is.kind == like.kind && (!like.server || is.server == like.server) &&
                (!like.client || is.client == like.client) && (like.path.empty() || is.path == like.path))
                return &thing;
        }
        return nullptr;
    }
    /// A point where a click hits that thing, and nothing on top of it. The test fails if there is none.
    QPoint pointOn(const HitTarget& like) const {
        if (const ShapeGroup* thing = drawn(like)) {
            if (stage().scene().at(thing->middle().toPoint()) == thing) return thing->middle().toPoint();
            const QRect box = thing->bounds.toRect();
            for (int y = box.top() + 4; y < box.bottom(); y += 4)
                for (int x = box.left() + 4; x < box.right(); x += 4)
                    if (stage().scene().at(QPointF(x, y)) == thing) return {x, y};
        }
        QTest::qFail("that thing is not drawn, or it is covered", __FILE__, __LINE__);
        return {1, 1};
    }
    void clickOn(const HitTarget& like) {
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, pointOn(like));
        rest();
    }
    void doubleClickOn(const HitTarget& like) {
        const QPoint at = pointOn(like);
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, at);
        QTest::mouseDClick(&stage(), Qt::LeftButton, {}, at);
        rest();
    }
    void clickClientPower(int id) { clickOn({.kind = HitKind::Power, .client = ClientId{id}}); }
    /// Right-clicks the thing, and clicks the first entry that starts with `text`. "A > B" is B in the submenu A.
    void chooseFromMenu(const HitTarget& like, const QString& text) {
        const QPoint at = pointOn(like);
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, stage().mapToGlobal(at));
        QApplication::sendEvent(&stage(), &event);
        chooseFromOpenMenu(text);
    }
    /// Chooses from the button that says which client acts on which znode.
    void chooseTarget(const QString& text) {
        click("client.target");
        chooseFromOpenMenu(text);
    }
    void chooseFromOpenMenu(const QString& text) {
        for (const QString& part : text.split(" > ")) {
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            if (!menu) QFAIL("no menu has opened");
            const QList<QAction*> entries = menu->actions();
            const auto entry = std::ranges::find_if(
                entries, [&](const QAction* e) { return e->isEnabled() && e->text().startsWith(part); });
            if (entry == entries.end()) {
                menu->close();
                QFAIL(qPrintable("the menu does not offer " + part));
            }
            if ((*entry)->menu()) menu->setActiveAction(*entry);
            else clickInMenu(*menu, *entry);
        }
        QVERIFY2(!qobject_cast<QMenu*>(QApplication::activePopupWidget()), qPrintable(text + " only opens a submenu"));
        rest();
    }
    void drag(QPoint from, QPoint to) { dragAlong({from, (from + to) / 2, to}); }
    void dragAlong(const std::vector<QPoint>& points) {
        QTest::mousePress(&stage(), Qt::LeftButton, {}, points.front());
        for (const QPoint at : points) {
            QMouseEvent move(QEvent::MouseMove, at, stage().mapToGlobal(at), Qt::NoButton, Qt::LeftButton, {});
            QApplication::sendEvent(&stage(), &move);
        }
        QTest::mouseRelease(&stage(), Qt::LeftButton, {}, points.back());
        rest();
    }
    /// Clicks Partition, and drags a straight line between these cards and all other servers and clients.
    void drawPartition(const std::vector<HitTarget>& side) {
        click("fault.partition");
        QLineF best;
        double widest = 0;
        for (int degrees = 0; degrees < 360; degrees += 2) {
            const double angle = degrees * std::numbers::pi / 180;
            const QPointF normal(std::cos(angle), std::sin(angle)), middle = stage().rect().center();
            double inside = 1e9, outside = -1e9;
            for (const ShapeGroup& thing : stage().scene().things) {
                if (thing.target.kind != HitKind::Server && thing.target.kind != HitKind::Client) continue;
                if (drawn(thing.target) != &thing) continue;
                const double far = QPointF::dotProduct(thing.bounds.center() - middle, normal);
                if (std::ranges::any_of(side, [&](const HitTarget& card) { return drawn(card) == &thing; }))
                    inside = std::min(inside, far);
                else outside = std::max(outside, far);
            }
            if (inside - outside <= widest) continue;
            widest = inside - outside;
            const QPointF through = middle + normal * (inside + outside) / 2, along(-normal.y(), normal.x());
            best = {through - along * 120, through + along * 120};
        }
        QVERIFY2(widest > 0, "no straight line separates these cards from the others");
        drag(best.p1().toPoint(), best.p2().toPoint());
    }
    /// Clicks that button until `isThere()`, at most `most` times.
    template <class Condition>
    [[nodiscard]] bool clickUntil(const QString& name, Condition isThere, int most = 60) {
        for (; most > 0 && !isThere(); --most) click(name);
        return isThere();
    }
    template <class Condition>
    [[nodiscard]] bool nextUntil(Condition isThere, int most = 60) {
        return clickUntil("run.next", isThere, most);
    }
};

}  // namespace zab
