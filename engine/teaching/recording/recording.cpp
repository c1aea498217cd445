// SPDX-License-Identifier: GPL-3.0-or-later
// From a run to its actions, its texts and their moments.
#include "engine/teaching/recording/recording.h"

#include "engine/core/base/digest.h"
#include "engine/core/base/phrases.h"
#include "engine/script/language/lexer.h"
#include "engine/script/language/words.h"
#include "engine/script/player/played_run.h"

#include <algorithm>
#include <utility>

namespace zab::recording {
namespace {

struct PastDigests {
    std::vector<std::uint64_t> before;  ///< each command, and last what comes next
    std::int64_t texts = 0;
};

PastDigests pastDigestsOf(const Scenario& scenario, const Trace& trace) {
    Scenario unadorned = scenario;
    unadorned.shown = {};
    Digest digest;
    digest.add(std::string_view(formatScript(unadorned, {}, {})));
    PastDigests pasts{{digest.value()}};
    const auto& moments = trace.moments();
    for (std::size_t i = moments.first(); i < moments.end() && moments[i].id < trace.size(); ++i) {
        const Event& e = moments[i];
        if (isLessonText(e.kind)) ++pasts.texts;
        if (e.kind != EventKind::Command) continue;
        digest.add(static_cast<std::int64_t>(e.id) - pasts.texts);
        digest.add(e.time.us);
        digest.add(std::string_view(trace.text(e.text)));
        pasts.before.push_back(digest.value());
    }
    return pasts;
}

Choice choiceOf(const Option& option, const std::string& source) {
    const std::string_view word = " holds ";
    const std::size_t behindTexts =
        script::quoted(option.text).size() +
        (option.belief.empty() ? 0 : script::quoted(option.belief).size() + std::string_view(" believes ").size());
    const std::size_t at = lowered(source).find(word, behindTexts + std::string_view("option ").size());
    return {option.text, at == std::string::npos ? std::string() : source.substr(at + word.size()), option.belief};
}

void takeRemark(Entry& entry, const Statement& statement) {
    if (const auto* option = cueOf<Option>(statement)) entry.choices.push_back(choiceOf(*option, statement.source));
    if (cueOf<Try>(statement) && !entry.choices.empty()) entry.choices.back().tries.push_back(statement.source);
    if (cueOf<Invitation>(statement)) entry.invites = true;
    if (const auto* hint = cueOf<Hint>(statement)) entry.hint = hint->text;
    if (const auto* note = cueOf<LecturerNote>(statement))
        entry.note.append(entry.note.empty() ? "" : " ").append(note->text);
    if (const auto* expect = std::get_if<Expect>(&statement.what); expect && expect->explains)
        entry.because = statement.source;
}

/// The log has the captions, but only the script has their notes, views, details and translations.
void takeRemarks(RecordedRun& recordedRun, const ScriptPlayer& player) {
    Entry* spoken = nullptr;
    std::optional<ViewKind> view;
    std::optional<EnumSet<Detail>> details;
    std::size_t next = 0;
    for (std::size_t i = 0; i < player.beat(); ++i) {
        const Statement& statement = player.script().statements[i];
        if (const auto* translation = cueOf<Translation>(statement)) {
            recordedRun.translations.push_back(*translation);
        } else if (const auto* choice = cueOf<ViewChoice>(statement)) {
            view = choice->kind;
            if (spoken && spoken->view && !view) spoken->releasesView = true;
        } else if (const auto* line = cueOf<DetailsLine>(statement)) {
            details = EnumSet<Detail>{details.value_or(EnumSet<Detail>()).bits | line->added.bits};
        } else if (const Say* text = textOf(statement)) {
            const bool isLogged =
                next < recordedRun.texts.size() &&
                recordedRun.texts[next].text == text->text;  // else the script has stepped back over it
            spoken = isLogged ? &recordedRun.texts[next++] : nullptr;
            if (!spoken) continue;
            spoken->view = view;
            spoken->details = std::exchange(details, std::nullopt);
            spoken->isAside = text->isAside;
        } else if (spoken) {
            takeRemark(*spoken, statement);
        }
    }
}

RecordedRun takenApart(const PlayedRun& run) {
    RecordedRun recordedRun{run.lab.scenario(), run.player.script().title, {}, {}, {}, {}};
    const PastDigests pasts = pastDigestsOf(recordedRun.scenario, run.lab.trace());
    for (const LoggedCommand& logged : run.lab.commands()) {
        if (logged.step >= run.lab.step()) break;
        const Moment at{logged.step - std::ssize(recordedRun.texts), logged.time,
                        pasts.before.at(recordedRun.deeds.size())};
        if (const auto* text = std::get_if<Say>(&logged.command))
            recordedRun.texts.push_back({text->kind, at, text->text});
        else recordedRun.deeds.push_back({at, logged.command});
    }
    recordedRun.end = {run.lab.step() - pasts.texts, run.lab.world().now(), pasts.before.back()};
    recordedRun.hiddenSteps = run.lab.trace().beginning().step - 1;
    takeRemarks(recordedRun, run.player);
    return recordedRun;
}

}  // namespace

Moment momentOf(const Scenario& scenario, const Trace& trace, std::int64_t step, SimTime now) {
    const PastDigests pasts = pastDigestsOf(scenario, trace);
    return {step - pasts.texts, now, pasts.before.back()};
}

std::size_t placeFor(const std::vector<Entry>& entries, const Entry& entry) {
    const auto [first, last] = std::equal_range(entries.begin(), entries.end(), entry,
                                                [](const Entry& a, const Entry& b) { return a.at.steps < b.at.steps; });
    const auto isQuestion = [](const Entry& e) { return e.kind == Say::Kind::Question; };
    const auto before = std::find_if(std::make_reverse_iterator(first), entries.rend(),
                                     [](const Entry& e) { return e.kind != Say::Kind::Sentence; });
    auto place = last;
    if (entry.kind == Say::Kind::Sentence) place = std::find_if(first, last, isQuestion);
    if (entry.kind == Say::Kind::Reveal && before != entries.rend() && isQuestion(*before)) place = first;
    return static_cast<std::size_t>(place - entries.begin());
}

bool RecordedRun::passes(const Moment& moment) const {
    if (opening && moment.steps < opening->at.steps) return false;
    const auto next =
        std::ranges::lower_bound(deeds, moment.steps, {}, [](const UserAction& deed) { return deed.at.steps; });
    return moment.past == (next == deeds.end() ? end : next->at).past;
}

std::int64_t RecordedRun::stepOf(const Moment& moment) const {
    return moment.steps + std::ranges::count_if(texts, [&](const Entry& text) { return text.at.steps < moment.steps; });
}

Moment RecordedRun::momentAt(std::int64_t step, SimTime time) const {
    std::int64_t captions = 0;
    for (const Entry& text : texts)
        if (text.at.steps + captions < step) ++captions;
    const auto next =
        std::ranges::lower_bound(deeds, step - captions, {}, [](const UserAction& deed) { return deed.at.steps; });
    return {step - captions, time, (next == deeds.end() ? end : next->at).past};
}

Slices<std::variant<RecordedRun, Phrase>> recordedRunInSlices(const std::string& document) {
    constexpr std::int64_t kMostSteps = 2'000'000;
    auto parsed = parseScript(document, {});
    if (const auto* error = std::get_if<ScriptError>(&parsed)) return [why = error->phrase()] { return why; };
    const auto run = std::make_shared<PlayedRun>(std::move(std::get<Script>(parsed)));
    run->lab.keepNewest();
    return [run]() -> std::optional<std::variant<RecordedRun, Phrase>> {
        if (run->player.atEnd()) return takenApart(*run);
        if (run->lab.step() > kMostSteps) return Phrase(say::draftIsTooLong);
        run->player.next();
        return std::nullopt;
    };
}

std::variant<RecordedRun, Phrase> recordedRunOf(const std::string& document) {
    return finishSlices(recordedRunInSlices(document));
}

RecordedRun excerptOf(RecordedRun whole, std::int64_t first, std::int64_t end, std::string opening) {
    const auto stepOfAction = [&whole](const RecordedRun::UserAction& action) {
        const auto isEarlier = [&action](const Entry& text) { return text.at.steps <= action.at.steps; };
        return action.at.steps + std::ranges::count_if(whole.texts, isEarlier);
    };
    const auto own = std::ranges::lower_bound(whole.deeds, first, {}, stepOfAction);
    const auto later = std::ranges::lower_bound(whole.deeds, end, {}, stepOfAction);
    if (own >= later) return whole;
    whole.opening = Entry{.at = own->at, .text = std::move(opening), .isAside = true};
    if (later != whole.deeds.end()) whole.end = later->at;
    whole.deeds.erase(later, whole.deeds.end());
    return whole;
}

}  // namespace zab::recording
