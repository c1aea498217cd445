// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/host/hunt_work.h"

#include <exception>
#include <utility>

namespace zab {
namespace {

HuntReport::End endOf(ExploreResult::End end) {
    using End = ExploreResult::End;
    switch (end) {
        case End::Exhausted:
        case End::Found: break;
        case End::Depth:
        case End::States: return HuntReport::End::Bounded;
        case End::Memory: return HuntReport::End::Memory;
        case End::Cancelled: return HuntReport::End::Cancelled;
        case End::BadInput: return HuntReport::End::Failed;
    }
    return HuntReport::End::Done;
}

}  // namespace

HuntReport HuntWork::report() const {
    const std::lock_guard lock(m_mutex);
    return m_report;
}

bool HuntWork::advance(const Job::Control& control) {
    using enum HuntReport::End;
    HuntReport::End end = Running;
    try {
        if (m_searchEnd == Running) std::visit([&](const auto& hunt) { search(hunt, control); }, m_hunt);
        else if (m_shrinking || (m_report.shrinking && !control.shouldStop))
            shrinkFinding(m_report.findings[m_shrunk], control);
        else end = control.shouldStop && m_searchEnd != Failed ? Cancelled : m_searchEnd;
    } catch (const std::exception& e) {
        m_explore = {};  // frees the states
        m_shrinking = {};
        end = Failed;
        const std::lock_guard lock(m_mutex);
        m_report.problem = e.what();
    }
    const std::lock_guard lock(m_mutex);
    m_report.end = end;
    m_report.shrinking = m_searchEnd != Running && end == Running && m_shrunk < m_report.findings.size();
    return end == Running;
}

void HuntWork::search(const ChaosOptions& options, const Job::Control& control) {
    ChaosOptions one = options;
    one.firstSeed = one.lastSeed = options.firstSeed + m_seedsPlayed++;
    const ChaosResult result = runChaos(one);
    m_coverage.add(result.coverage);
    const std::lock_guard lock(m_mutex);
    m_report.seed = one.lastSeed;
    m_report.counts.add(result.counts);
    m_report.findings.insert(m_report.findings.end(), result.findings.begin(), result.findings.end());
    const bool hasEnough = options.stopAtFirst && !result.findings.empty();
    if (!hasEnough && !control.shouldStop && m_report.seed < options.lastSeed) return;
    for (std::size_t i = 1; i < m_coverage.rules.size(); ++i)
        if (m_coverage.rules[i] > 0) m_report.rulesHit.push_back(static_cast<RuleId>(i));
    m_shortRuns.emplace(options);
    m_searchEnd = HuntReport::End::Done;
}

void HuntWork::search(const Exploration& exploration, const Job::Control& control) {
    const auto progress = [this, &control](const ExploreProgress& explored) {
        const std::lock_guard lock(m_mutex);
        m_report.explored = explored;
        return !control.shouldStop;
    };
    if (!m_explore) m_explore = exploreInSlices(exploration.script, exploration.options, progress);
    const std::optional<ExploreResult> result = m_explore();
    if (!result) return;
    const std::lock_guard lock(m_mutex);
    m_report.findings = result->findings;
    m_report.explored = result->totals;
    m_report.rulesHit = result->rulesHit;
    m_report.problem = result->problem;
    m_searchEnd = endOf(result->end);
}

Slices<ShortRun> HuntWork::beginShrinking(const Finding& finding, const Job::Control& control) {
    constexpr std::int64_t kInputsInOneSlice = 200'000;  // a fifth of a second
    ShrinkOptions options;
    if (!Job::usesThreads) options.mostAtOnce = kInputsInOneSlice;
    options.progress = [this, &control](int) {
        const std::lock_guard lock(m_mutex);
        ++m_report.replays;
        return !control.shouldStop;
    };
    if (m_shortRuns) return m_shortRuns->inSlices(finding, options);
    return [finding, options] {
        ShortRun run;
        run.property = finding.property;
        // A failed internal check has no property that a shorter run could violate.
        run.script = finding.broken.empty() ? shrink(finding.script, finding.property, options) : finding.script;
        return run;
    };
}

void HuntWork::shrinkFinding(Finding& finding, const Job::Control& control) {
    if (!m_shrinking) m_shrinking = beginShrinking(finding, control);
    std::optional<ShortRun> run = m_shrinking();
    if (!run) return;
    m_shrinking = {};
    ++m_shrunk;
    const std::lock_guard lock(m_mutex);
    finding.script = std::move(run->script);
    finding.property = run->property;
    if (run->isSmall) finding.shownBy = run->seed;
}

}  // namespace zab
