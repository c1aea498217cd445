// SPDX-License-Identifier: GPL-3.0-or-later
// The lines that speak: say, aside, ask and reveal, and the cues that go with them.
#include "engine/script/language/branch_lines.h"
#include "engine/script/language/line_reader.h"
#include "engine/simulator/lab/detail.h"
#include "engine/simulator/world/click.h"

#include <algorithm>

namespace zab::script {
namespace {

Option parseOption(LineReader& line) {
    if (line.peek().text.find_first_not_of(' ') == std::string::npos) line.failExpected(say::inQuotes(say::anAnswer));
    Option option{line.string(say::anAnswer), {}, {}};
    if (line.acceptWord("believes")) option.belief = line.string(say::aSentence);
    if (!line.acceptWord("holds"))
        line.failExpected(option.belief.empty() ? say::oneOfWords("believes", "holds") : Phrase("holds"));
    option.isNeverRight = line.acceptWord("never");
    if (!option.isNeverRight && !line.acceptWord("otherwise")) option.holds = parseExpect(line);
    return option;
}

Try parseTry(LineReader& line) {
    Try change;
    if (line.peek().kind == Token::Kind::String) change.words = line.take().text;
    if (line.acceptWord("then")) change.kind = Try::Kind::Last;
    else if (line.acceptWord("not")) change.kind = Try::Kind::Omit;
    else if (isSetupLine(line)) change.kind = Try::Kind::Setup;
    change.line = line.text();
    const Token where = line.peek();
    if (change.kind == Try::Kind::Setup) {
        Scenario scratch = line.scenario();
        if (line.acceptWord("servers")) line.number(say::howMany, 1, kMaxServers);
        else changeSetup(line, scratch);
        return change;
    }
    if (line.isWord("try") || line.isWord("step")) line.fail(where, say::tryChangesTheRun);
    for (LineReader& one : line.oneForEach()) {
        const Statement tried{0, {}, parseStatement(one)};
        one.expectEnd();
        if (isRemark(tried) || textOf(tried)) line.fail(where, say::tryChangesTheRun);
    }
    while (!line.atEnd()) line.take();
    return change;
}

ViewChoice parseViewChoice(LineReader& line) {
    std::string names;
    for (const ViewKind kind : kAllViews) {
        if (line.acceptWord(viewName(kind))) return {kind};
        names += (names.empty() ? "" : ", ") + std::string(viewName(kind));
    }
    if (!line.acceptWord("auto")) line.failExpected(say::oneOfWords(names, "auto"));
    return {};
}

Detail parseDetail(LineReader& line) {
    std::string names;
    for (int i = 0; i < static_cast<int>(Detail::Count_); ++i) {
        const auto detail = static_cast<Detail>(i);
        if (line.acceptWord(detailName(detail))) return detail;
        names += (names.empty() ? "" : ", ") + std::string(detailName(detail));
    }
    line.failExpected(say::oneOfWords(names, "none"));
}

DetailsLine parseDetailsLine(LineReader& line) {
    DetailsLine details;
    if (line.acceptWord("none")) return details;
    do details.added.add(parseDetail(line));
    while (!line.atEnd());
    return details;
}

/// An `invite` line is between a caption and the command that it asks the user to click or to type.
void checkInvitations(const std::vector<Statement>& statements) {
    for (auto line = statements.begin(); line != statements.end(); ++line) {
        if (!cueOf<Invitation>(*line)) continue;
        const auto before = std::find_if_not(std::make_reverse_iterator(line), statements.rend(), isRemark);
        const auto after = std::find_if_not(line, statements.end(), isRemark);
        const auto* command = after == statements.end() ? nullptr : std::get_if<Command>(&after->what);
        const bool followsCaption = before != statements.rend() && textOf(*before) && !textOf(*before)->asks();
        if (!followsCaption) throw ParseFailure{line->column, say::followsLine("invite", "say"), line->line};
        if (!command || !canBeInvited(*command)) throw ParseFailure{line->column, say::inviteNeedsClick, line->line};
    }
}

/// Reads the statements in their order.
class QuestionShape {
public:
    void take(const Statement& s) {
        const Say* text = textOf(s);
        const auto* expect = std::get_if<Expect>(&s.what);
        if (text) takeText(s, *text);
        else if (const auto* option = cueOf<Option>(s)) takeOption(s, *option);
        else if (cueOf<Try>(s) && (m_place != Place::AtQuestion || m_options.empty()))
            fail(s, say::followsLine("try", "option"));
        else if (cueOf<GoalLine>(s)) m_place = Place::AtGoal;
        else if (cueOf<Hint>(s) && m_place != Place::AtQuestion && m_place != Place::AtGoal)
            fail(s, say::followsLine("hint", "ask"));
        else if (expect && expect->explains && m_place != Place::AtCaption)
            fail(s, say::followsLine("because", "reveal"));
        if (!text && !isRemark(s)) m_place = Place::Elsewhere;
    }
    void end() const {
        if (m_ask && !m_options.empty()) fail(*m_ask, say::questionNeedsReveal);
    }

private:
    enum class Place : std::uint8_t {
        Elsewhere,
        AtQuestion,
        AtCaption,
        AtGoal,
    };
    [[noreturn]] static void fail(const Statement& s, Phrase why) {
        throw ParseFailure{s.column, std::move(why), s.line};
    }

    void takeText(const Statement& s, const Say& text) {
        m_place = text.asks() ? Place::AtQuestion : Place::AtCaption;
        if (text.kind == Say::Kind::Sentence) return;
        if (text.asks()) end();
        else if (!m_ask) fail(s, say::revealNeedsQuestion);
        else if (!m_options.empty() && m_options.size() < Option::kLeast)
            fail(*m_ask, say::optionsFromTo(Option::kLeast, Option::kMost));
        m_ask = text.asks() ? &s : nullptr;
        m_options.clear();
    }
    void takeOption(const Statement& s, const Option& option) {
        if (m_place != Place::AtQuestion) fail(s, say::followsLine("option", "ask"));
        if (m_options.size() == Option::kMost) fail(s, say::optionsFromTo(Option::kLeast, Option::kMost));
        const auto isSame = [&option](const Option* other) {
            return other->text == option.text ||
                   (other->holds == option.holds && !other->isNeverRight && !option.isNeverRight);
        };
        if (std::ranges::any_of(m_options, isSame)) fail(s, say::optionStandsAlready);
        m_options.push_back(&option);
    }

    Place m_place = Place::Elsewhere;
    const Statement* m_ask = nullptr;  ///< that waits for its reveal
    std::vector<const Option*> m_options;
};

}  // namespace

std::optional<Statement::What> parseLessonLine(LineReader& line) {
    if (line.acceptWord("say")) return Command(Say{line.string(say::aSentence)});
    if (line.acceptWord("aside")) return Command(Say{.text = line.string(say::aSentence), .isAside = true});
    if (line.acceptWord("ask")) return Command(Say{line.string(say::aSentence), Say::Kind::Question});
    if (line.acceptWord("reveal")) return Command(Say{line.string(say::aSentence), Say::Kind::Reveal});
    if (line.acceptWord("option")) return Cue(parseOption(line));
    if (line.acceptWord("try")) return Cue(parseTry(line));
    if (line.acceptWord("view")) return Cue(parseViewChoice(line));
    if (line.acceptWord("details")) return Cue(parseDetailsLine(line));
    if (line.acceptWord("invite")) return Cue(Invitation{});
    if (line.acceptWord("hint")) return Cue(Hint{line.string(say::aSentence)});
    if (line.acceptWord("note")) return Cue(LecturerNote{line.string(say::aSentence)});
    if (line.acceptWord("translate")) return Cue(Translation{line.string(say::aSentence), line.string(say::aSentence)});
    if (!line.acceptWord("because")) return std::nullopt;
    Expect because = parseExpect(line);
    because.explains = true;
    return because;
}

void changeSetup(LineReader& line, Scenario& scenario) {
    if (LineReader ahead = line; ahead.acceptWord("disk"))
        for (const ServerId server : ahead.servers()) scenario.disks.erase(server.value);
    Setup setup;
    parseSetup(line, scenario, setup);
    finishSetup(scenario, setup);
}

void checkQuestions(const std::vector<Statement>& statements) {
    QuestionShape shape;
    for (const Statement& statement : statements) shape.take(statement);
    shape.end();
    checkInvitations(statements);
}

}  // namespace zab::script
