// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/questions/trial.h"

#include "engine/core/base/phrases.h"
#include "engine/runs/compare/recast.h"
#include "engine/runs/compare/replay_script.h"
#include "engine/script/language/line_reader.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/questions/options.h"

#include <algorithm>

namespace zab {
namespace {

Statement sentenceLine(std::string text) {
    const Command command = Say{std::move(text)};
    return {0, formatCommand(command), command};
}

Phrase changesInWords(const std::vector<Try>& changes, const Scenario& scenario, const CommandWording& wording) {
    Phrase all;
    const bool hasWords = std::ranges::any_of(changes, [](const Try& change) { return !change.words.empty(); });
    for (const Try& change : changes) {
        if (hasWords && change.words.empty()) continue;
        const std::optional<Command> command = parseCommand(change.line, scenario);
        const std::string words = command && wording ? wording(*command) : std::string();
        const Phrase named = words.empty() ? say::lineInWords(change.line) : Phrase(words);
        const Phrase line = change.kind == Try::Kind::Omit ? say::leftOutLine(named) : named;
        const Phrase one = hasWords ? say::lessonText(change.words) : line;
        all = all.empty() ? one : say::twoChanges(all, one);
    }
    return all;
}

std::string_view goalOf(const Statement& line) {
    const auto* wait = std::get_if<RunUntil>(&line.what);
    return wait ? std::string_view(wait->goal) : std::string_view();
}

bool isSameLine(const Statement& one, const Statement& other) {
    const auto *a = std::get_if<Command>(&one.what), *b = std::get_if<Command>(&other.what);
    if (a && b) return *a == *b;
    return goalOf(one).empty() ? one.source == other.source : goalOf(one) == goalOf(other);
}

/// The question has told of its actions as done: no call may fail while another action is still to come.
bool keepsPremise(const PlayedRun& run, EventId since) {
    bool hasFailed = false;
    return run.player.leftOut() == 0 && !run.lab.anyEvent(since, [&](const Event& e) {
        hasFailed = hasFailed || (e.kind == EventKind::ClientReply && fields::Call{e}.error() != ErrorCode::Ok);
        return hasFailed && e.kind == EventKind::Command;
    });
}

bool hasActionAhead(const ScriptPlayer& player) {
    const std::vector<Statement>& all = player.script().statements;
    return std::any_of(all.begin() + static_cast<std::ptrdiff_t>(player.beat()), all.end(),
                       [](const Statement& s) { return std::holds_alternative<Command>(s.what) && !textOf(s); });
}

/// "Nobody leads" beside a server that is drawn LEADING teaches nothing.
bool hasUnfinishedLeader(const Lab& lab) {
    const ClusterView view = lab.view();
    return std::ranges::any_of(view.servers, [&](const ServerView& s) {
        return s.life == ServerLife::Up && s.state == ServerState::Leading && s.id != lab.world().leader();
    });
}

bool looksAlike(const ServerView& a, const ServerView& b) {
    return a.life == b.life && a.state == b.state && a.lastProcessed == b.lastProcessed;
}

class Trial {
public:
    Trial(const PlayedRun& run, const Lab& asked, const QuestionLines& lines, ReplayScript before, std::size_t option,
          const Wording& wording, const CommandWording& commandWording)
        : m_lines(lines),
          m_option(option),
          m_wording(wording),
          m_commandWording(commandWording),
          m_firstLeader(before.firstLeader),
          m_asked(asked.view().servers) {
        const Script& lesson = run.player.script();
        m_base.file = lesson.file;
        m_base.title = lesson.title;
        m_base.scenario = run.lab.scenario();
        m_base.lenient = true;
        m_base.statements = std::move(before.statements);
        m_base.statements.push_back(sentenceLine({}));
        for (std::size_t i = lines.askAt + 1; i < lines.revealAt; ++i)
            if (!isRemark(lesson.statements[i]) && !textOf(lesson.statements[i])) addToBase(lesson.statements[i]);
    }

    std::variant<Script, Phrase> with(const std::vector<Try>& changes) const {
        Script script = m_base;
        for (const Try& change : changes)
            if (Phrase why = change.kind == Try::Kind::Setup ? Phrase() : changeLines(script, change); !why.empty())
                return why;
        for (const Try& change : changes)
            if (Phrase why = change.kind == Try::Kind::Setup ? changeScenario(script, change.line) : Phrase();
                !why.empty())
                return why;
        if (Phrase why = missIn(script); !why.empty()) return say::triedOptionFails(script::quoted(text()), why);
        const Phrase words = changesInWords(changes, m_base.scenario, m_commandWording);
        script.branch = m_wording(say::whereItIsRight(say::lessonText(text())));
        *std::ranges::find_if(script.statements, textOf) = sentenceLine(m_wording(say::whatIsChanged(words)));
        script.statements.push_back(sentenceLine(m_wording(say::nowItIsRight(say::lessonText(text()), words))));
        return script;
    }

private:
    const std::string& text() const { return m_lines.choices[m_option].option->text; }

    bool isByAuthor() const { return !m_lines.choices[m_option].tries.empty(); }

    /// A goal that does not come any more is waited for as long as an election may take.
    void addToBase(Statement statement) {
        constexpr SimTime kPatience = sec(30);
        auto* goal = std::get_if<RunUntil>(&statement.what);
        if (goal && !goal->goal.empty()) goal->time = std::min(goal->limit, kPatience);
        if (goal && goal->what == RunUntil::What::Time) goal->count = 0;
        m_base.statements.push_back(std::move(statement));
    }

    /// Lines that come first go before the caption, so that the stage shows what the caption describes.
    static Phrase changeLines(Script& script, const Try& change) {
        auto parsed = parseTyped(change.line, script.scenario);
        if (const auto* error = std::get_if<ScriptError>(&parsed)) return error->message;
        const auto& lines = std::get<std::vector<Statement>>(parsed);
        std::vector<Statement>& all = script.statements;
        if (change.kind != Try::Kind::Omit) {
            all.insert(change.kind == Try::Kind::Last ? all.end() : std::ranges::find_if(all, textOf), lines.begin(),
                       lines.end());
            return {};
        }
        for (const Statement& line : lines) {
            const auto newest =
                std::find_if(all.rbegin(), all.rend(), [&](const Statement& s) { return isSameLine(s, line); });
            if (newest != all.rend()) all.erase(newest.base() - 1);
            else if (goalOf(line).empty())
                return say::noLineToOmit("'" + line.source +
                                         "'");  // a recorded lesson may come to that moment in other words
        }
        return {};
    }

    Phrase changeScenario(Script& script, std::string_view text) const {
        try {
            script::LineReader line(script::takeLine(text), script.scenario);
            if (line.acceptWord("servers"))
                return recast(script, line.number(say::howMany, 1, kMaxServers), m_firstLeader);
            script::changeSetup(line, script.scenario);
            return {};
        } catch (const script::ParseFailure& f) {
            return f.message;
        }
    }

    /// Empty if the option holds at its end.
    Phrase missIn(const Script& script) const {
        PlayedRun run(script);
        EventId since = 0;
        for (std::int64_t last = INT64_MAX; !run.player.atEnd();) {
            const Unit unit = run.player.next();
            if (unit == Unit::Failed) return run.player.problem();
            if (!isByAuthor() && !run.player.takeNotes().empty() && hasActionAhead(run.player))
                return say::noWayToMakeRight;  // a wait has been in vain
            // A rule whose lack has done harm before the question is not the reason of its answer.
            const bool lacksRule = unit == Unit::Say && !isByAuthor() && script.scenario != m_base.scenario;
            if (lacksRule && !std::ranges::equal(run.lab.view().servers, m_asked, looksAlike))
                return say::noWayToMakeRight;
            if (unit == Unit::Say) since = run.lab.trace().size(), last = run.lab.step() + Question::kMostSteps;
            if (run.lab.step() > last) return say::revealIsTooFar(Question::kMostSteps);
        }
        if (!isByAuthor() && hasUnfinishedLeader(run.lab)) return say::noWayToMakeRight;
        const auto holds = optionThatHolds(m_lines, run.lab, since);
        if (const auto* which = std::get_if<std::size_t>(&holds); which && *which == m_option)
            return isByAuthor() || keepsPremise(run, since) ? Phrase() : Phrase(say::noWayToMakeRight);
        if (isByAuthor() && run.player.leftOut() > 0) return run.player.takeNotes().back();
        if (const auto* why = std::get_if<Phrase>(&holds)) return *why;
        return say::otherOptionHolds(script::quoted(m_lines.choices[std::get<std::size_t>(holds)].option->text),
                                     script::quoted(text()));
    }

    const QuestionLines& m_lines;
    std::size_t m_option;
    const Wording& m_wording;
    const CommandWording& m_commandWording;
    ServerId m_firstLeader;
    std::vector<ServerView> m_asked;  ///< at the question
    Script m_base;                    ///< with an empty text where the question was
};

/// The rules first: that an answer is wrong is mostly their doing.
std::vector<Try> singleChanges(const Lab& atQuestion) {
    std::vector<Try> all;
    for (int i = 0; i < static_cast<int>(Seal::Count_); ++i)
        if (atQuestion.scenario().ensemble.variants.holds(static_cast<Seal>(i)))
            all.push_back({Try::Kind::Setup, "without " + std::string(sealInfo(static_cast<Seal>(i)).id)});
    for (const auto& [before, behind] : {std::pair("crash ", ""), std::pair("cut ", ""), std::pair("fsync ", " 5s")})
        for (int i = 1; i <= atQuestion.world().config().serverCount(); ++i)
            if (atQuestion.world().host(ServerId{i}).life == Life::Up)
                all.push_back({Try::Kind::First, std::string(before)
                                                     .append(atQuestion.scenario().ensemble.myIds.name(ServerId{i}))
                                                     .append(behind)});
    return all;
}

}  // namespace

std::variant<Script, Phrase> trialOf(const PlayedRun& run, const Question& question, std::size_t option,
                                     const Wording& wording, const CommandWording& commandWording) {
    constexpr std::int64_t kMostSearchedSteps =
        10'000;  // nobody has asked for the search, so nobody may have to wait for it
    const std::optional<QuestionLines> lines = questionLinesAt(run.player.script(), question.askAt);
    if (!lines || option >= lines->choices.size()) return Phrase(say::noWayToMakeRight);
    PlayedRun asked(run);
    asked.player.seek(question.askedStep);
    asked.player.leave();
    std::optional<ReplayScript> before = replayScript(asked);
    if (!before) return Phrase(say::tooLongToVary);
    const Trial trial(run, asked.lab, *lines, std::move(*before), option, wording, commandWording);

    const std::vector<const Statement*>& tries = lines->choices[option].tries;
    if (!tries.empty()) {
        std::vector<Try> changes;
        changes.reserve(tries.size());
        for (const Statement* line : tries) changes.push_back(*cueOf<Try>(*line));
        auto made = trial.with(changes);
        if (const auto* why = std::get_if<Phrase>(&made))
            return ScriptError{run.player.script().file, tries.front()->line, tries.front()->column, *why}.phrase();
        return made;
    }
    if (question.revealedStep > kMostSearchedSteps) return Phrase(say::tooLongToVary);
    for (const Try& change : singleChanges(asked.lab))
        if (auto made = trial.with({change}); std::holds_alternative<Script>(made)) return made;
    return Phrase(say::noWayToMakeRight);
}

}  // namespace zab
