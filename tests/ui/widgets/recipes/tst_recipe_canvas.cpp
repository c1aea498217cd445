// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of a recipe as a widget: nothing jumps while others come and go, screen readers see each thing, and what two hundred parts cost.
#include "tests/ui/scene/recipe_samples.h"
#include "ui/widgets/recipes/recipe_canvas.h"

#include <QAccessible>
#include <QAccessibleActionInterface>
#include <QPainter>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>

#include <map>
#include <memory>

using namespace zab;

namespace {

std::shared_ptr<const ClusterView> viewOf(const RecipeView& recipe) { return std::make_shared<ClusterView>(sample::playing({recipe})); }

std::map<int, QRectF> boxes(const RecipeCanvas& canvas) {
    std::map<int, QRectF> all;
    for (const ShapeGroup& g : canvas.scene().still)
        if (g.target.kind == HitKind::RecipePart) all[g.target.client.value] = QRectF(canvas.toViewport(g.bounds.topLeft()), g.bounds.size());
    return all;
}

/// How far the box has moved or grown that has done so most.
double furthest(const std::map<int, QRectF>& before, const std::map<int, QRectF>& now) {
    double most = 0;
    for (const auto& [client, box] : now) {
        const auto was = before.find(client);
        if (was == before.end()) continue;
        for (const double d : {box.left() - was->second.left(), box.top() - was->second.top(), box.width() - was->second.width(), box.height() - was->second.height()})
            most = std::max(most, std::abs(d));
    }
    return most;
}

}  // namespace

class TestRecipeCanvas : public QObject {
    Q_OBJECT

private slots:
    void init() {
        m_canvas = std::make_unique<RecipeCanvas>();
        m_canvas->resize(760, 260);
        m_canvas->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_canvas.get()));
    }
    void cleanup() { m_canvas.reset(); }

    /// Twenty in line, and one after the other gives back: whoever is left keeps its size and its column, to the last one.
    void sizesStayWhenFewAreLeft() {
        m_canvas->setAnimated(false);
        m_canvas->setView(viewOf(sample::lock(20)), "/locks/a");
        QVERIFY(!m_canvas->isFull());
        std::map<int, QRectF> before = boxes(*m_canvas);
        const double row = before[20].height() * 2;
        for (int gone = 1; gone < 20; ++gone) {
            RecipeView fewer = sample::lock(20);
            fewer.parts.erase(fewer.parts.begin(), fewer.parts.begin() + gone);
            m_canvas->setView(viewOf(fewer), "/locks/a");
            const auto now = boxes(*m_canvas);
            QCOMPARE(static_cast<int>(now.size()), 20 - gone);
            for (const auto& [client, box] : now) {
                QCOMPARE(box.size(), before[client].size());
                QCOMPARE(box.left(), before[client].left());
                QVERIFY(before[client].top() - box.top() <= row);
            }
            before = now;
        }
        // Only a person makes it larger.
        m_canvas->fit();
        QVERIFY(m_canvas->isFull());
        m_canvas->zoom(-1);
        QVERIFY(!m_canvas->isFull());
        m_canvas->setView(viewOf(sample::lock(3)), "/locks/a");
        QVERIFY(!m_canvas->isFull());
    }

    /// A row that has become empty goes, and many who come make the parts small: both are seen as a movement, frame by frame.
    void whatMovesIsSeenToMove() {
        RecipeView line = sample::lock(20);
        m_canvas->setView(viewOf(line), "/locks/a");
        const int columns = [&] {
            const auto all = boxes(*m_canvas);
            return static_cast<int>(std::count_if(all.begin(), all.end(), [&](const auto& b) { return b.second.top() == all.at(1).top(); }));
        }();
        QVERIFY(columns > 2 && columns < 20);
        auto before = boxes(*m_canvas);
        line.parts.erase(line.parts.begin(), line.parts.begin() + columns);
        m_canvas->setView(viewOf(line), "/locks/a");
        follow(before);
        QVERIFY(boxes(*m_canvas)[20].top() < before[20].top() - 20);
        // Growing in number: large parts become small.
        m_canvas->setView(viewOf(sample::lock(2, false, 0, "/locks/b")), "/locks/b");
        QVERIFY(m_canvas->isFull());
        before = boxes(*m_canvas);
        m_canvas->setView(viewOf(sample::lock(40, false, 0, "/locks/b")), "/locks/b");
        QVERIFY(!m_canvas->isFull());
        follow(before);
        QVERIFY(boxes(*m_canvas)[1].width() < before[1].width() - 20);
    }

    void nothingMovesForTheScrollBar() {
        m_canvas->setAnimated(false);
        m_canvas->setView(viewOf(sample::lock(20)), "/locks/a");
        QVERIFY(m_canvas->verticalScrollBar()->maximum() == 0);
        const auto before = boxes(*m_canvas);
        m_canvas->setView(viewOf(sample::lock(200)), "/locks/a");
        QVERIFY(m_canvas->verticalScrollBar()->maximum() > 0);
        auto now = boxes(*m_canvas);
        for (int c = 1; c <= 20; ++c) QCOMPARE(now[c], before.at(c));
    }

    void screenReadersSeeEachThing() {
        m_canvas->setAnimated(false);
        RecipeView line = sample::lock(8);
        line.accepted = 2;
        m_canvas->setView(viewOf(line), "/locks/a");
        QAccessibleInterface* root = QAccessible::queryAccessibleInterface(m_canvas.get());
        QVERIFY(root);
        QCOMPARE(root->childCount(), static_cast<int>(m_canvas->scene().still.size()));
        QVERIFY(!root->text(QAccessible::Description).isEmpty());
        QMap<QString, int> roles;
        QAccessibleInterface* third = nullptr;
        for (int i = 0; i < root->childCount(); ++i) {
            QAccessibleInterface* child = root->child(i);
            QVERIFY(child && child->isValid());
            QVERIFY2(!child->text(QAccessible::Name).isEmpty() && !child->text(QAccessible::Value).isEmpty(), qPrintable(child->text(QAccessible::Name)));
            QCOMPARE(root->indexOfChild(child), i);
            QVERIFY(child->parent() == root);
            if (child->text(QAccessible::Name).startsWith(QStringLiteral("C3 in"))) third = child;
        }
        QVERIFY(third);
        QVERIFY(third->text(QAccessible::Value).startsWith(QStringLiteral("waits for C2")));
        QVERIFY(third->role() == QAccessible::ListItem);
        QCOMPARE(root->childAt(third->rect().x() + 12, third->rect().y() + 8), third);
        // It is pressed as by a click, and has the menu of a right click.
        QSignalSpy clicks(m_canvas.get(), &RecipeCanvas::clicked), menus(m_canvas.get(), &RecipeCanvas::menuWanted);
        third->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
        QCOMPARE(clicks.size(), 1);
        QCOMPARE(clicks[0][0].value<HitTarget>().client, ClientId{3});
        third->actionInterface()->doAction(QAccessibleActionInterface::showMenuAction());
        QCOMPARE(menus.size(), 1);
        m_canvas->setFocus();
        m_canvas->setSelected({3}, false);
        QVERIFY(third->state().selected);
        QCOMPARE(root->focusChild(), third);
        // Gone is gone.
        line.parts.erase(line.parts.begin() + 2);
        m_canvas->setView(viewOf(line), "/locks/a");
        QVERIFY(!third->isValid());
    }

    void whatTwoHundredPartsCost_data() {
        QTest::addColumn<bool>("naive");
        QTest::addColumn<double>("ratio");
        QTest::newRow("chain") << false << 1.0;
        QTest::newRow("all for one") << true << 1.0;
        QTest::newRow("chain, 2x") << false << 2.0;
    }
    void whatTwoHundredPartsCost() {
        QFETCH(bool, naive);
        QFETCH(double, ratio);
        m_canvas->setAnimated(false);
        m_canvas->resize(1880, 1400);   // all of them are seen
        m_canvas->setView(viewOf(sample::lock(200, naive)), "/locks/a");
        QImage image(m_canvas->size() * ratio, QImage::Format_RGB32);
        image.setDevicePixelRatio(ratio);
        const auto paint = [&] {
            QPainter p(&image);
            m_canvas->viewport()->render(&p);
        };
        paint();
        int turn = 0;
        QBENCHMARK {
            m_canvas->setSelected({++turn % 200 + 1}, false);   // another picture
            paint();
        }
    }

private:
    /// Watches the movement until it ends: from where it was, in small steps.
    void follow(const std::map<int, QRectF>& before) {
        QVERIFY2(furthest(before, boxes(*m_canvas)) < 2, "nothing has moved yet");
        auto last = before;
        int frames = 0;
        auto* glide = m_canvas->findChild<QVariantAnimation*>();
        QCOMPARE(glide->state(), QAbstractAnimation::Running);
        while (glide->state() == QAbstractAnimation::Running) {
            glide->setCurrentTime(glide->currentTime() + 16);
            const auto now = boxes(*m_canvas);
            if (furthest(last, now) > 0) ++frames;
            last = now;
        }
        QVERIFY2(frames >= 3, "a movement, not a jump");
    }

    std::unique_ptr<RecipeCanvas> m_canvas;
};

QTEST_MAIN(TestRecipeCanvas)
#include "tst_recipe_canvas.moc"
