// SPDX-License-Identifier: GPL-3.0-or-later
// The stage for screen readers.
#include "ui/views/sequence/sequence_view.h"
#include "ui/widgets/controls/scene_access.h"
#include "ui/widgets/stage/stage_private.h"
#include "ui/words/text/stage_words.h"

#include <QMenu>

namespace zab {

namespace {

class ReadableStage : public ReadableScene {
public:
    explicit ReadableStage(StageView* view) : m_view(view) {}

    const StageScene& scene() const override { return m_view->scene(); }
    std::vector<const ShapeGroup*> things() const override {
        std::vector<const ShapeGroup*> all;
        for (const ShapeGroup& g : scene().things)
            if (!g.name.isEmpty() && !repeatsSequenceLabel(g.target)) all.push_back(&g);
        return all;
    }
    QPointF toWidget(QPointF p) const override { return m_view->sceneTransform().map(p); }
    QPointF toScene(QPointF p) const override { return m_view->toScene(p); }
    HitTarget selected() const override { return m_view->selection(); }
    QString summary() const override { return m_view->view() ? headlineText(*m_view->view()) : QString(); }
    void press(const ShapeGroup& thing) override { StageViewAccess::of(*m_view).press(thing); }
    void showMenu(const ShapeGroup& thing, const QPoint& globalPos) override {
        StageViewAccess::of(*m_view).choose(thing.target);
        if (QMenu* menu = m_view->menuFor(thing.target)) {
            menu->setAttribute(Qt::WA_DeleteOnClose);
            menu->popup(globalPos);
        }
    }

private:
    StageView* m_view;
};

}  // namespace

void installStageAccess() {
    installSceneAccess("zab::StageView", [](QWidget* w) -> std::unique_ptr<ReadableScene> { return std::make_unique<ReadableStage>(qobject_cast<StageView*>(w)); });
}

void tellStageFocus(StageView& view, const HitTarget& target) { tellSceneFocus(view, target); }

}  // namespace zab
