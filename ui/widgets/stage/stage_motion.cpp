// SPDX-License-Identifier: GPL-3.0-or-later
// StageView decides here what moves: a step has a motion, and while time flows, things keep gliding to their places.
#include "ui/views/time_mark.h"
#include "ui/views/views.h"
#include "ui/widgets/stage/stage_private.h"

namespace zab {

// A step may also change the view. Both belong to one motion, which starts from the last scene that was built.
void StageView::Private::startMotion(const Movement& how) {
    if (!isAnimated && !timeFlows) {
        restWithoutMotion.start();
        speedOfRest = how.speed;
        frame.start();
    }
    if (!isAnimated || flows() || !q->isVisible()) return;
    if (!scene.things.empty()) {
        optionsAtStart = optionsOfScene;
        motion.start({pointOfScene, std::exchange(scene, {})}, how);
    } else if (how.isStep) {
        motion.extend(how);
    }
    isBehind = motion.isBehind();
    frame.start();
}

void StageView::Private::advanceMotion() {
    // With Reduce motion, Play keeps the pace that a usual motion would give it.
    constexpr double kUsualMotionMs = 800;
    if (!isAnimated && restWithoutMotion.isValid() &&
        static_cast<double>(restWithoutMotion.elapsed()) * speedOfRest < kUsualMotionMs)
        return;
    if (motion.isRunning()) shownScene();  // A covered window is not painted, and its motion must end all the same.
    const bool hasEnded = !motion.isRunning();
    if (hasEnded) frame.stop();
    if (isAnimated) redraw();
    if (!motion.isBehind()) catchUp();
    if (hasEnded && !timeFlows && view) emit q->motionEnded(view->step);
}

void StageView::Private::catchUp() {
    if (std::exchange(isBehind, false)) emit q->caughtUp();
}

const StageScene& StageView::Private::shownScene() {
    build(Built::Picture);
    if (!flows() && !motion.isRunning()) return scene;
    if (movingScene) return *movingScene;
    if (flows()) return movingScene.emplace(motion.flowToward(scene));
    const auto buildInside = [this](const Keyframe& point) {
        const StageOptions inside = optionsInsideStep(optionsAtStart, options);
        ClusterView cluster = *point.view;
        cluster.playing = view->playing || motion.isOfPlay();
        return buildSplit(kinds, cluster, point.trace, inside, theme, sceneSize());
    };
    StageScene& moving = movingScene.emplace(motion.frame(pointOfScene, scene, buildInside));
    // The mark says whether the run plays now, unless Play has paused at a step that the picture has yet to reach.
    if (!view->playing && motion.isOfPlay() && motion.isBehind()) return moving;
    std::erase_if(moving.things, isTimeMark);
    std::ranges::copy_if(scene.things, std::back_inserter(moving.things), isTimeMark);
    return moving;
}

}  // namespace zab
