// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/moment.h"

#include "engine/core/base/digest.h"
#include "engine/runs/document/fingerprint.h"
#include "engine/runs/document/run_place.h"
#include "engine/script/player/attempt_observer.h"
#include "engine/script/player/played_run.h"
#include "engine/simulator/lab/mark.h"
#include "engine/simulator/trace/aside.h"

#include <algorithm>

namespace zab {
namespace {

SimTime timeOfNewestEvent(const Lab& lab) {
    return lab.trace().size() > 0 ? lab.trace().at(lab.trace().size() - 1).time : SimTime();
}

/// The step up to which the script does by itself what the run has done; nothing if it does so up to the cursor.
std::optional<std::int64_t> stepOfParting(const PlayedRun& run, const Script& script) {
    const RunPlace cursor = placeOf(run);
    PlayedRun plain(script);
    plain.lab.keepNewest();
    const std::vector<LoggedCommand>& done = run.lab.commands();
    std::size_t same = 0;
    while (plain.lab.step() < cursor.step && !plain.player.atEnd()) {
        const std::int64_t step = plain.lab.step();
        const LoggedCommand* due = same < done.size() && done[same].step == step ? &done[same] : nullptr;
        if (const Unit unit = plain.player.next(cursor.time);
            unit == Unit::Waiting || unit == Unit::Idle || plain.lab.step() < step)
            return step;
        if (plain.lab.step() == step) continue;
        const std::vector<LoggedCommand>& its = plain.lab.commands();
        const bool commands = its.size() > same;
        if (plain.lab.step() > step + 1 || commands != (due != nullptr) ||
            (due && (due->time != its.back().time || due->line != its.back().line)))
            return step;
        same += commands ? 1 : 0;
    }
    return same < done.size() && done[same].step < cursor.step ? std::optional(done[same].step) : std::nullopt;
}

bool findShipped(ToldRun& told, const PlayedRun& run, std::span<const ShippedScript> shipped) {
    const Script& own = run.player.script();
    for (const ShippedScript& file : shipped) {
        told.file = file.script;
        if (file.script->title == own.title && !isSameChallenge(*file.script, own)) continue;
        if (std::optional<Script> winnable =
                file.script->title == own.title ? withRuleDisabled(*file.script) : std::nullopt;
            winnable && winnable->scenario == own.scenario) {
            told.file = std::make_shared<const Script>(std::move(*winnable));
            told.shipped = file.name, told.isRuleDisabled = true;
            return true;
        }
        for (told.branch = 0; file.script->title == own.title && told.branch <= file.script->others.size();
             ++told.branch) {
            if (run.player.tells() ? !isSameScript(told.script(), own) : told.script().scenario != own.scenario)
                continue;
            told.shipped = file.name, told.text = file.text;
            return true;
        }
    }
    told.branch = 0;
    return false;
}

}  // namespace

std::uint8_t fingerprintOf(const PlayedRun& run) {
    Digest digest;
    digest.add(std::uint64_t{markOf(run.lab.world())});
    const auto isDoneAside = [&run](const LoggedCommand& logged) {
        const auto* text = std::get_if<Say>(&logged.command);
        return text && text->isAside && logged.step < run.lab.step();
    };
    const Trace& trace = run.lab.trace();
    EventId end = trace.size();
    while (end > trace.firstKept() && isAside(trace.at(end - 1))) --end;
    digest.add(std::int64_t{trace.size() - std::ranges::count_if(run.lab.commands(), isDoneAside)});
    digest.add(end > trace.firstKept() ? trace.at(end - 1).time.us : 0);
    return static_cast<std::uint8_t>(digest.value() % 255 + 1);  // never kUnknownFingerprint
}

std::uint8_t fingerprintFor(const ToldRun& told, const PlayedRun& run) {
    return told.shipped.empty() ? static_cast<std::uint8_t>(run.lab.trace().digest()) : fingerprintOf(run);
}

bool isAsTold(const ToldRun& told, const PlayedRun& run) {
    return told.fingerprint == fingerprintFor(told, run) ||
           (!told.shipped.empty() && told.fingerprint == kUnknownFingerprint);
}

ToldRun toldRun(const PlayedRun& run, std::span<const ShippedScript> shipped) {
    const RunPlace cursor = placeOf(run);
    ToldRun told;
    if (findShipped(told, run, shipped)) {
        told.leftAt = stepOfParting(run, told.script());
    } else {
        told.text = withoutDefaults(run.player.document());
        told.file = std::make_shared<const Script>(std::get<Script>(parseScript(told.text, {})));
    }
    if (!told.leftAt && !run.player.tells() &&
        (run.player.isLeft() || !isSameScript(told.script(), run.player.script())))
        told.leftAt = cursor.step;
    Lab past = run.lab;
    std::int64_t step = told.leftAt.value_or(0);
    for (const LoggedCommand& command : run.lab.commands()) {
        if (!told.leftAt || command.step < *told.leftAt || command.step >= cursor.step) continue;
        past.seek(command.step);
        told.deeds.push_back({{command.step - step, command.time - timeOfNewestEvent(past)}, command.command});
        step = command.step + 1;
    }
    told.cursor = {cursor.step - step, cursor.time - timeOfNewestEvent(run.lab)};
    told.fingerprint = fingerprintFor(told, run);
    return told;
}

bool follow(PlayedRun& run, ToldRun::Way way, const std::function<bool()>& givesUp) {
    return goToStep(run, run.lab.step() + way.steps, givesUp) &&
           goTo(run, {run.lab.step(), timeOfNewestEvent(run.lab) + way.wait}, givesUp);
}

}  // namespace zab
