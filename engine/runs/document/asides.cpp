// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/asides.h"

#include "engine/script/player/played_run.h"

#include <algorithm>
#include <charconv>

namespace zab {
namespace {

template <class Convert>
std::string withConvertedEvent(std::string view, Convert convert) {
    constexpr std::string_view kWord = " event ";
    const std::size_t word = view.rfind(kWord);
    if (word == std::string::npos) return view;
    const char* digits = view.data() + word + kWord.size();
    std::int32_t event = 0;
    const auto [end, error] = std::from_chars(digits, view.data() + view.size(), event);
    if (error != std::errc()) return view;
    return view.replace(word + kWord.size(), static_cast<std::size_t>(end - digits), std::to_string(convert(event)));
}

}  // namespace

Asides::Asides(const Script& script) {
    const auto isAsideLine = [](const Statement& statement) { return textOf(statement) && textOf(statement)->isAside; };
    const auto count = static_cast<std::size_t>(std::ranges::count_if(script.statements, isAsideLine));
    if (count == 0) return;
    PlayedRun run(script);
    while (m_all.size() < count && !run.player.atEnd()) {
        if (isAsideLine(script.statements[run.player.beat()]))
            m_all.push_back({run.lab.step(), run.lab.trace().size()});
        run.player.playStatement();
    }
}

Asides::Position Asides::positionOf(std::int64_t step) const {
    Position position{step};
    for (auto aside = m_all.rbegin(); aside != m_all.rend(); ++aside) {
        if (aside->step >= step) continue;
        --position.steps;
        if (aside->step == step - 1 - position.asides) ++position.asides;
    }
    return position;
}

std::int64_t Asides::stepAt(Position position) const {
    std::int64_t step = position.steps;
    for (const Aside& aside : m_all)
        if (aside.step < step || (aside.step == step && position.asides-- > 0)) ++step;
    return step;
}

std::string Asides::viewWithoutAsides(const std::string& view, std::int64_t lastStep) const {
    return withConvertedEvent(view, [&](EventId event) {
        return event -
               std::ranges::count_if(m_all, [&](const Aside& a) { return a.step < lastStep && a.event < event; });
    });
}

std::string Asides::viewWithAsides(const std::string& view, std::int64_t lastStep) const {
    return withConvertedEvent(view, [&](EventId event) {
        for (const Aside& aside : m_all)
            if (aside.step < lastStep && aside.event <= event) ++event;
        return event;
    });
}

}  // namespace zab
