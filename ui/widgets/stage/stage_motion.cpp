// SPDX-License-Identifier: GPL-3.0-or-later
// StageView decides here what moves: a step has a motion, and while time flows, things keep gliding to their places.
#include "ui/bridge/safety_net.h"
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
    if (stills.wereShown && !scene.things.empty()) {
        stills.optionsAtStart = stills.optionsOfScene;
        stills.sizeOfMotion = sceneSize();
        stills.motion.start({stills.pointOfScene, std::exchange(scene, {})}, how);
    } else if (how.isStep) {
        stills.motion.extend(how);
    }
    stills.isBehind = stills.motion.isBehind();
    frame.start();
}

void StageView::Private::advanceMotion() {
    // With Reduce motion, Play keeps the pace that a usual motion would give it.
    constexpr double kUsualMotionMs = 800;
    if (!isAnimated && restWithoutMotion.isValid() &&
        static_cast<double>(restWithoutMotion.elapsed()) * speedOfRest < kUsualMotionMs)
        return;
    if (stills.motion.isRunning())
        shownScene();  // A covered window is not painted, and its motion must end all the same.
    const bool hasEnded = !stills.motion.isRunning();
    if (hasEnded) frame.stop();
    if (isAnimated) redraw();
    if (!stills.motion.isBehind()) catchUp();
    if (hasEnded && !timeFlows && view) emit q->motionEnded(view->step);
}

void StageView::Private::catchUp() {
    if (std::exchange(stills.isBehind, false)) emit q->caughtUp();
}

const StageScene& StageView::Private::shownScene() {
    build(Built::Picture);
    stills.wereShown = view != nullptr;
    // A layout may resize the view and put it back between two frames, so only a frame's size ends the motion.
    if (std::exchange(stills.sizeOfMotion, sceneSize()) != sceneSize()) stills.motion.stop();
    if (!flows() && !stills.motion.isRunning()) return scene;
    // The picture at rest takes the place of a motion that fails.
    if (!movingScene && !SafetyNet::run([this] { frameOfMotion(); })) {
        stills.motion.stop();
        movingScene = scene;
    }
    return *movingScene;
}

const StageScene& StageView::Private::frameOfMotion() {
    if (flows()) return movingScene.emplace(stills.motion.flowToward(scene));
    const auto buildInside = [this](const Keyframe& point) {
        const StageOptions inside = optionsInsideStep(stills.optionsAtStart, options);
        ClusterView cluster = *point.view;
        cluster.playing = view->playing || stills.motion.isOfPlay();
        return buildSplit(kinds, cluster, point.trace, inside, theme, sceneSize());
    };
    StageScene& moving = movingScene.emplace(stills.motion.frame(stills.pointOfScene, scene, buildInside));
    // The mark says whether the run plays now, unless Play has paused at a step that the picture has yet to reach.
    if (!view->playing && stills.motion.isOfPlay() && stills.motion.isBehind()) return moving;
    std::erase_if(moving.things, isTimeMark);
    std::ranges::copy_if(scene.things, std::back_inserter(moving.things), isTimeMark);
    return moving;
}

}  // namespace zab
