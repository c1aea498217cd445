// SPDX-License-Identifier: GPL-3.0-or-later
// What the host does at a question with options, and on the way to its reveal.
#include "engine/base/phrases.h"
#include "engine/host/lab_host.h"
#include "engine/lesson/trial.h"

namespace zab {

void LabHost::carryOutRequest(const GoOn& r) {
    const std::optional<Asking> at = asking();
    if (at && at->stage != Asking::Stage::Revealed && m_playing) {
        carryOutRequest(NextBeat{});
    } else if (at && at->stage == Asking::Stage::Open) {
        startPlaying();
        m_stopAtText = true;
    } else if (r.size) {
        carryOutRequest(StepForwardBy{*r.size});
    } else {
        carryOutRequest(NextBeat{true});
    }
}

void LabHost::carryOutRequest(const TryOption& r) {
    const std::optional<Asking> at = asking();
    if (!at) return;
    stopPlaying();
    auto script = trialOf(m_branches.shown(), *at->question, r.option, r.wording);
    if (auto* why = std::get_if<Phrase>(&script)) return notice(Notice::Kind::Refused, std::move(*why));
    m_branches.addTrial(std::get<Script>(std::move(script)));
    notice(Notice::Kind::Branch, {});
}

void LabHost::carryOutRequest(const BranchOff& r) {
    stopPlaying();
    auto statements = r.make(m_branches.run(m_branches.originOfSequel()));
    if (auto* why = std::get_if<Phrase>(&statements)) return notice(Notice::Kind::Refused, std::move(*why));
    m_branches.addSequel(std::get<std::vector<Statement>>(statements));
    notice(Notice::Kind::Branch, {});
}

void LabHost::seekTrials() {
    try {
        if (m_broken || m_playing || !m_branches.seekTrial()) return;
    } catch (const std::exception& e) {
        broken(e.what());
    }
    handOver();
}

bool LabHost::backToQuestion() {
    const std::optional<Asking> at = asking();
    if (!at || at->stage != Asking::Stage::Revealed) return false;
    seek(at->question->askedStep);
    return true;
}

void LabHost::hurryToReveal() {
    constexpr double kMovingSeconds = 11;
    constexpr std::int64_t kRestingUs = 5'000'000, kLongestRestUs = 1'000'000;
    const std::optional<Asking> at = asking();
    if (m_restUs > 0 || m_stopAtGoal || !at || at->stage == Asking::Stage::Revealed || m_pacing.unlimited || m_pacing.mode != Pacing::Mode::Events) return;
    const Question& question = *at->question;
    const double work = static_cast<double>(question.inputs) + Pacer::kNoiseCost * static_cast<double>(question.pings);
    m_pacer.setPacing({Pacing::Mode::Events, std::max(1.0, work / kMovingSeconds / Pacing().rate) * m_pacing.rate});  // + and - still count
    m_restUs = std::min(kLongestRestUs, kRestingUs / std::max<std::int64_t>(1, question.milestones)) + 1;
}

}  // namespace zab
