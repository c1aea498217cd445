// SPDX-License-Identifier: GPL-3.0-or-later
// A document as text.
#include "engine/runs/document/document.h"
#include "engine/script/language/lexer.h"
#include "engine/script/language/words.h"

#include <algorithm>
#include <set>

namespace zab {
namespace {

std::string placeWords(RunPlace place) {
    return script::secondsText(place.time) + " after " + std::to_string(place.step);
}

std::string variationWords(const Variation& variation) {
    switch (variation.kind) {
        using enum Variation::Kind;
        case FaultLater: return "fault-later " + script::timeText(usec(variation.number));
        case WithoutRule: return "without " + std::string(sealInfo(variation.rule).id);
        case AllRules: return "all-rules";
        case AsIn: return "as-in " + toString(variation.release);
        case Servers: return "servers " + std::to_string(variation.number);
        case Seed: return "seed " + std::to_string(static_cast<std::uint64_t>(variation.number));
    }
    return {};
}

std::string choiceWords(const ResultChoice& choice) {
    std::string words = "result " + placeWords(choice.at);
    const auto add = [&words](const char* key, const std::string& text) {
        if (!text.empty()) words.append(" ").append(key).append(" ").append(script::quoted(text));
    };
    add("topic", choice.topic);
    add("line", choice.line);
    add("view", choice.view);
    add("named", choice.title);
    add("answer", choice.answer);
    return words;
}

std::string linesOfStop(const LectureStop& stop) {
    const StoredQuestion& question = stop.question;
    std::string out = "stop ";
    if (stop.builtIn.empty())
        out += std::to_string(stop.run + 1) + (question.isTitle ? " result " : " bookmark ") + placeWords(question.at) +
               " ";
    out += script::quoted(stop.builtIn.empty() ? question.text : stop.builtIn) + "\n";
    for (std::size_t i = 0; i < stop.details.options.size(); ++i)
        out.append("  option ")
            .append(script::quoted(stop.details.options[i]))
            .append(i == stop.details.right ? " right\n" : "\n");
    if (!stop.details.note.empty()) out += "  note " + script::quoted(stop.details.note) + "\n";
    return out;
}

std::string headOfBranch(const SavedFuture& future) {
    const BranchInfo& info = future.info;
    std::string out = "\nfuture " + std::to_string(info.id + 1);
    if (info.parent != BranchInfo::kNone) out += " of " + std::to_string(info.parent + 1);
    if (future.fileBranch > 0) out += " branch " + std::to_string(future.fileBranch);
    out += "\n";
    const auto add = [&out](const std::string& line) { out.append("  ").append(line).append("\n"); };
    if (!info.name.empty()) add("name " + script::quoted(info.name));
    if (!info.note.empty()) add("comment " + script::quoted(info.note));
    if (info.kept) add("kept");
    if (info.wasLesson) add("lesson");
    if (future.unscripted) add("unscripted");
    if (info.variation) add("varied " + variationWords(*info.variation));
    if (info.leftAt != kNoEvent || info.variation)
        add("left " + script::secondsText(info.leftTime) + " text " + std::to_string(info.text) +
            (info.leftAt == kNoEvent ? "" : " event " + std::to_string(info.leftAt)));
    for (const BranchInfo::UserAction& deed : info.deeds)
        add("deed " + std::to_string(deed.step) + " " + script::quoted(deed.line));
    for (const TakenAction& action : future.actions)
        add("action " + placeWords(action.before) + " to " + std::to_string(action.last.step) +
            (action.startsBranch ? " branches" : ""));
    if (future.start != RunPlace()) add("ready " + placeWords(future.start));
    if (!info.path.empty()) add("follows " + script::quoted(info.path));
    add("played " + placeWords(future.played));
    add("cursor " + placeWords(future.cursor));
    if (future.resumes) add("resumes " + placeWords(*future.resumes));
    for (const Bookmark& mark : info.bookmarks)
        add("bookmark " + placeWords(mark.at) + (mark.note.empty() ? "" : " " + script::quoted(mark.note)));
    for (const ResultChoice& choice : info.choices) add(choiceWords(choice));
    for (const auto& [step, counts] : info.votes) {
        std::string line = "votes after " + std::to_string(step) + " are";
        for (const int count : counts) line.append(" ").append(std::to_string(count));
        add(line);
    }
    return out;
}

}  // namespace

std::string formatDocument(const Document& document) {
    std::string out =
        "version " + std::to_string(script::kDocumentVersion) + "\nshown " + std::to_string(document.shown + 1);
    if (document.beside != BranchInfo::kNone) out += " beside " + std::to_string(document.beside + 1);
    out += document.view.empty() ? "\n" : "\nview " + script::quoted(document.view) + "\n";
    for (const LectureStop& stop : document.outline) out += linesOfStop(stop);
    for (const SavedFuture& future : document.futures) {
        out += headOfBranch(future);
        const std::size_t first = future.text.find_first_not_of("\r\n"), last = future.text.find_last_not_of("\r\n");
        if (first != std::string::npos) out.append("\n").append(future.text, first, last + 1 - first).append("\n");
    }
    return out + "\nend\n";
}

Document documentOf(Script script, std::string text) {
    Document document;
    document.isScript = true;
    document.futures.push_back({BranchInfo(), script.portableText.empty() ? std::move(text) : script.portableText});
    document.futures.front().info.script = std::make_shared<const Script>(std::move(script));
    return document;
}

Script scriptOfAll(const Document& document) {
    const auto nameOf = [](const BranchInfo& info) {
        return info.name.empty() ? "future " + std::to_string(info.id + 1) : info.name;
    };
    Script all = *document.futures.front().info.script;
    if (document.isScript) return all;
    all.others.clear();
    for (const SavedFuture& future : document.futures) {
        if (future.info.id == BranchInfo::kLesson) continue;
        Script& other = all.others.emplace_back(*future.info.script);
        if (future.fileBranch == 0 || !future.info.name.empty()) other.branch = nameOf(future.info);
        other.others.clear();
        if (future.fileBranch == 0) other.comparisons.clear();
    }
    std::set<std::string> names{all.branch};
    for (const Script& other : all.others) names.insert(other.branch);
    const auto isLost = [&](const BranchComparison& comparison) {
        return !names.contains(comparison.other);
    };  // deleted or renamed
    std::erase_if(all.comparisons, isLost);
    for (Script& other : all.others) std::erase_if(other.comparisons, isLost);
    if (all.branch.empty() && !all.others.empty())
        all.branch = all.title.empty() ? nameOf(document.futures.front().info) : all.title;
    return all;
}

}  // namespace zab
