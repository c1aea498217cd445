// SPDX-License-Identifier: GPL-3.0-or-later
// From the bytes of a file to a document, or to as much of one as there is.
#include "engine/core/base/phrases.h"
#include "engine/core/base/spelling.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/document.h"
#include "engine/runs/document/outline_reader.h"
#include "engine/runs/document/result_choices.h"
#include "engine/runs/document/sandbox.h"
#include "engine/runs/document/torn_line.h"
#include "engine/script/language/line_reader.h"
#include "engine/script/language/words.h"
#include "engine/script/language/zoo_cfg.h"

#include <algorithm>
#include <utility>

namespace zab {
namespace {

using script::LineReader;
using script::ParseFailure;

/// With its end.
std::string_view takeRawLine(std::string_view& text) {
    std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    end += text.substr(end).starts_with("\r\n") ? 2 : 1;
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(line.size());
    return line;
}

/// Nothing if the line has signs that no line may have.
std::optional<LineReader> readerOfRaw(std::string_view line) {
    static const Scenario kNoServers;
    try {
        return LineReader(script::takeLine(line), kNoServers);
    } catch (const ParseFailure&) {
        return std::nullopt;
    }
}

/// 0 if its first line says none.
std::int64_t versionAtTop(std::string_view text) {
    while (!text.empty()) {
        const std::optional<LineReader> line = readerOfRaw(takeRawLine(text));
        if (line && line->atEnd()) continue;
        return line && line->isWord("version") ? script::parseNumber(line->peek(1).text).value_or(0) : 0;
    }
    return 0;
}

/// Reading all the branches within the limit would take seconds, so they are counted first.
std::optional<int> lineOfBranchBeyondLimit(std::string_view text) {
    std::size_t branches = 0;
    for (int line = 1; !text.empty(); ++line)
        if (takeRawLine(text).starts_with("future ") && ++branches > Document::kMostSavedBranches) return line;
    return std::nullopt;
}

/// `text` begins in that line of its file, and is cut before the first line that cannot be read. Null if no script is
/// left.
std::shared_ptr<const Script> scriptUpToDamage(std::string& text, int firstLine, const std::string& file,
                                               std::optional<ScriptError>& damage) {
    constexpr int kMostCuts = 20;  // a cut may leave a question without its answer, which is cut as well
    for (int cuts = 0; cuts < kMostCuts; ++cuts) {
        auto parsed = parseScript(text, file, {}, {}, firstLine);
        if (auto* script = std::get_if<Script>(&parsed)) return std::make_shared<const Script>(std::move(*script));
        const ScriptError& error = std::get<ScriptError>(parsed);
        if (!damage) damage = error;
        std::string_view rest = text;
        for (int line = firstLine; line < error.line && !rest.empty(); ++line) takeRawLine(rest);
        if (rest.empty()) break;
        text.resize(text.size() - rest.size());
    }
    return nullptr;
}

Variation takeVariation(LineReader& line) {
    using enum Variation::Kind;
    if (line.acceptWord("fault-later")) return {FaultLater, line.time(say::aVariation).us};
    if (line.acceptWord("all-rules")) return {AllRules};
    if (line.acceptWord("servers")) return {Servers, line.number(say::howMany, 1, kMaxServers)};
    if (line.acceptWord("seed")) return {Seed, static_cast<std::int64_t>(line.seed())};
    const std::optional<Seal> rule = line.isWord("without") ? sealByName(line.peek(1).text) : std::nullopt;
    const std::optional<Release> release = line.isWord("as-in") ? releaseByName(line.peek(1).text) : std::nullopt;
    if (!rule && !release) line.failExpected(say::aVariation);
    line.take(), line.take();
    return {rule ? WithoutRule : AsIn, 0, rule.value_or(Seal()), release.value_or(Release())};
}

void takeOrigin(LineReader& line, BranchInfo& info) {
    info.leftTime = line.time(say::timeSinceBeginning);
    line.expectWord("text");
    info.text = static_cast<int>(line.number(say::howMany, 0, 1'000'000));
    if (line.acceptWord("event")) info.leftAt = line.number(say::howMany, 0, Document::kMostSteps);
}

void takeAction(LineReader& line, BranchInfo& info) {
    const std::int64_t step = line.number(say::inputsBefore, 0, Document::kMostSteps);
    info.deeds.push_back({step, line.string(say::aCommand)});
    if (info.deeds.size() > BranchInfo::kMostActions) info.deeds.erase(info.deeds.begin() + 1);
}

TakenAction takeUndoPoint(LineReader& line) {
    TakenAction action{takeRunPlace(line)};
    line.expectWord("to");
    action.last.step = line.number(say::inputsBefore, action.before.step, Document::kMostSteps);
    action.startsBranch = line.acceptWord("branches");
    return action;
}

/// Returns whether its question is short enough to be shown whole.
bool takeBookmark(LineReader& line, BranchInfo& info) {
    const RunPlace at = takeRunPlace(line);
    const Bookmark bookmark{at, line.atText() ? line.string(say::aSentence) : std::string()};
    joinBookmark(info.bookmarks, bookmark);
    const std::string question = textsOf(bookmark).question;
    return shownOwnText(question) == question;
}

/// Returns whether its title and its answer are short enough to be shown whole.
bool takeChoice(LineReader& line, BranchInfo& info) {
    ResultChoice choice{takeRunPlace(line)};
    for (;;) {
        if (line.acceptWord("topic")) choice.topic = line.string(say::aSentence);
        else if (line.acceptWord("line")) choice.line = line.string(say::aSentence);
        else if (line.acceptWord("view")) choice.view = line.string(say::aSentence);
        else if (line.acceptWord("named")) choice.title = line.string(say::aSentence);
        else if (line.acceptWord("answer")) choice.answer = line.string(say::aSentence);
        else break;
    }
    const bool isWhole = shownOwnText(choice.title) == choice.title && shownOwnText(choice.answer) == choice.answer;
    putChoice(info.choices, std::move(choice));
    return isWhole;
}

void takeVotes(LineReader& line, BranchInfo& info) {
    line.expectWord("after");
    const std::int64_t step = line.number(say::inputsBefore, 0, Document::kMostSteps);
    line.expectWord("are");
    std::vector<int> counts;
    while (!line.atEnd() && counts.size() < Option::kMost)
        counts.push_back(static_cast<int>(line.number(say::howMany, 0, 1'000'000)));
    info.votes[step] = std::move(counts);
}

/// False if it is no line of a branch's head.
bool takeHeadLine(LineReader& line, SavedFuture& future, bool& isShownWhole) {
    BranchInfo& info = future.info;
    if (line.peek().isKey) return false;  // of a zoo.cfg
    if (line.acceptWord("name")) info.name = line.string(say::aBranchName);
    else if (line.acceptWord("comment")) info.note = line.string(say::aSentence);
    else if (line.acceptWord("kept")) info.kept = true;
    else if (line.acceptWord("lesson")) info.wasLesson = true;
    else if (line.acceptWord("unscripted")) future.unscripted = true;
    else if (line.acceptWord("varied")) info.variation = takeVariation(line);
    else if (line.acceptWord("left")) takeOrigin(line, info);
    else if (line.acceptWord("deed")) takeAction(line, info);
    else if (line.acceptWord("action")) future.actions.push_back(takeUndoPoint(line));
    else if (line.acceptWord("ready")) future.start = takeRunPlace(line);
    else if (line.acceptWord("follows")) info.path = line.validPath();
    else if (line.acceptWord("played")) future.played = takeRunPlace(line);
    else if (line.acceptWord("cursor")) future.cursor = takeRunPlace(line);
    else if (line.acceptWord("resumes")) future.resumes = takeRunPlace(line);
    else if (line.acceptWord("bookmark")) isShownWhole = takeBookmark(line, info);
    else if (line.acceptWord("result")) isShownWhole = takeChoice(line, info);
    else if (line.acceptWord("votes")) takeVotes(line, info);
    else return line.atEnd();
    line.expectEnd();
    return true;
}

bool beginsWithNoWordOfScripts(std::string_view line) {
    const auto parsed = parseScript(line, {});
    const auto* error = std::get_if<ScriptError>(&parsed);
    return error && std::ranges::count(error->message.parts, Phrase(say::aCommandSuchAs)) > 0;
}

class DocumentReader {
public:
    explicit DocumentReader(const std::string& file) : m_file(file) {}

    std::variant<Document, ScriptError> read(std::string_view text) {
        bool hasEnd = false;
        for (; !text.empty(); ++m_line) {
            const std::string_view raw = takeRawLine(text);
            std::optional<LineReader> line = readerOfRaw(raw);
            const bool ends = line && line->isWord("end") && line->peek(1).kind == script::Token::Kind::End;
            if (hasEnd && !(line && line->atEnd()) && !m_document.damage)
                m_document.damage = {m_file, m_line, 1, say::documentGoesOn};
            if (!line || !line->atEnd()) hasEnd = ends;
            const bool isTorn =
                !hasEnd && !raw.ends_with('\n') && !raw.ends_with('\r');  // "crash S1" may have been "crash S12"
            if (isTorn) break;
            if (!ends) take(raw, line);
        }
        const std::optional<ScriptError> before = m_document.damage;
        finishBranch();
        // What a cut has left of the last future is no mistake of its own.
        if (!hasEnd && !before) m_document.damage = {m_file, m_line, 1, say::documentIsCutOff};
        if (m_document.futures.empty())
            return m_document.damage.value_or(
                ScriptError{m_file, m_line, 1, say::expectedFound(say::aFutureLine, say::endOfLine)});
        addWarnings();
        finishOutline();
        m_document.shown = std::max(idOf(m_shown), BranchInfo::kLesson);
        m_document.beside = idOf(m_beside) == m_document.shown ? BranchInfo::kNone : idOf(m_beside);
        return std::move(m_document);
    }

private:
    static int takeNumber(LineReader& line) {
        return static_cast<int>(line.number(say::aFutureNumber, 1, Document::kMostSavedBranches));
    }
    int idOf(int number) const { return m_ids.contains(number) ? m_ids.at(number) : BranchInfo::kNone; }

    void finishOutline() {
        std::vector<BranchInfo> all;
        all.reserve(m_document.futures.size());
        for (const SavedFuture& future : m_document.futures) all.emplace_back(future.info).end = future.played.time;
        Phrase problem;
        m_document.outline = m_outline.finish(m_ids, all, problem);
        if (!problem.empty() && !m_document.damage) m_document.damage = {m_file, 0, 0, problem};
    }

    /// The warnings of the first script are those of the whole file.
    void addWarnings() {
        if (m_warnings.empty()) return;
        std::shared_ptr<const Script>& first = m_document.futures.front().info.script;
        Script warned = *first;
        warned.warnings.insert(warned.warnings.end(), m_warnings.begin(), m_warnings.end());
        first = std::make_shared<const Script>(std::move(warned));
    }

    void take(std::string_view raw, std::optional<LineReader>& line) {
        try {
            if (line && line->acceptWord("future")) return beginBranch(*line);
            if (m_firstLine == 0 && !line) script::takeLine(raw);  // says why it cannot be read
            if (!m_savedBranch) return line ? takeTopLine(*line) : void();
            const bool isComment = raw.find('#') != std::string_view::npos && line && line->atEnd();
            bool isShownWhole = true;
            if (m_firstLine == 0 && (isComment || !takeHeadLine(*line, *m_savedBranch, isShownWhole)))
                beginScript(raw, *line);
            if (!isShownWhole) m_warnings.push_back({m_file, m_line, 1, say::ownTextIsTooLong(kLongestOwnText)});
            if (m_firstLine > 0) m_savedBranch->text += raw;
        } catch (const ParseFailure& f) {
            if (!m_savedBranch) m_outline.passDamage();
            if (!m_document.damage) m_document.damage = {m_file, m_line, f.column, f.message};
        }
    }

    /// A misspelt line of the head must not cost the whole future.
    void beginScript(std::string_view raw, LineReader& line) {
        if ((raw.starts_with(' ') || raw.starts_with('\t')) && beginsWithNoWordOfScripts(raw))
            line.failExpected(say::aHeadLine);
        m_firstLine = m_line;
    }

    void takeTopLine(LineReader& line) {
        if (line.atEnd() || line.isWord("version")) return;
        if (line.acceptWord("view")) {
            m_document.view = line.string(say::aSentence);
        } else if (line.acceptWord("shown")) {
            m_shown = takeNumber(line);
            if (line.acceptWord("beside")) m_beside = takeNumber(line);
        } else if (!m_outline.take(line)) {
            line.failExpected(say::aFutureLine);
        }
        line.expectEnd();
    }

    void beginBranch(LineReader& line) {
        finishBranch();
        SavedFuture& future = m_savedBranch.emplace();
        m_number = 0;
        m_number = takeNumber(line);
        if (line.acceptWord("of")) future.info.parent = idOf(takeNumber(line));
        if (line.acceptWord("branch"))
            future.fileBranch = static_cast<int>(line.number(say::howMany, 2, Script::kMostBranches));
        line.expectEnd();
    }

    void finishBranch() {
        const int firstLine = std::exchange(m_firstLine, 0);
        std::optional<SavedFuture> future = std::exchange(m_savedBranch, std::nullopt);
        std::vector<SavedFuture>& all = m_document.futures;
        if (!future || all.size() == Document::kMostSavedBranches) return;
        BranchInfo& info = future->info;
        const auto branch = static_cast<std::size_t>(future->fileBranch);
        if (branch > 0 && !all.empty() && branch - 2 < all.front().info.script->others.size()) {
            info.script = std::make_shared<const Script>(all.front().info.script->others[branch - 2]);
            future->text.clear();
        } else {
            future->fileBranch = 0;
            info.script = scriptUpToDamage(future->text, firstLine > 0 ? firstLine : m_line, m_file, m_document.damage);
        }
        if (!info.script) return;
        if (std::optional<Script> marked = withRewordedStart(*info.script, future->start))
            info.script = std::make_shared<const Script>(std::move(*marked));
        for (BranchInfo::UserAction& action : info.deeds)
            if (auto command = parseCommand(action.line, info.script->scenario))
                action.command = std::make_shared<const Command>(std::move(*command));
        info.id = m_ids[m_number] = static_cast<int>(all.size());
        all.push_back(std::move(*future));
    }

    const std::string& m_file;
    Document m_document;
    OutlineReader m_outline;
    std::vector<ScriptError> m_warnings;
    std::optional<SavedFuture> m_savedBranch;  ///< that is being read
    int m_number = 0, m_firstLine = 0;         ///< its own, and that of its script; 0 within its head
    int m_line = 1, m_shown = 0, m_beside = 0;
    std::map<int, int> m_ids;  ///< by the numbers of the file
};

}  // namespace

std::variant<Document, ScriptError> parseDocument(std::string_view bytes, const std::string& file,
                                                  const FileReader& readFile) {
    const std::string_view text = script::withoutPadding(bytes);
    const std::int64_t version = versionAtTop(text);
    if (version >= script::kFirstDocumentVersion && version <= script::kDocumentVersion) {
        if (const std::optional<int> line = lineOfBranchBeyondLimit(text))
            return ScriptError{file, *line, 1, say::mostBranches(Document::kMostSavedBranches)};
        auto document = DocumentReader(file).read(text);
        // A Compose file begins with a version too.
        if (std::holds_alternative<ScriptError>(document) && script::isYaml(text, file))
            return ScriptError{file, 0, 0, say::fileIsYaml};
        return document;
    }
    auto parsed = parseScript(bytes, file, {}, readFile);
    const bool isSavedRun = version > 0 && version <= script::kRunVersion;
    const std::string_view torn =
        isSavedRun ? tornLineOf(text, std::holds_alternative<Script>(parsed)) : std::string_view();
    const std::string_view lines = text.substr(0, text.size() - torn.size());
    if (!torn.empty()) parsed = parseScript(lines, file, {}, readFile);
    if (auto* script = std::get_if<Script>(&parsed)) {
        if (!torn.empty())
            script->warnings.push_back(
                {file, static_cast<int>(std::ranges::count(lines, '\n')) + 1, 1, say::lastLineIsTorn});
        return documentOf(std::move(*script), std::string(lines));
    }
    std::string whole(lines);
    std::optional<ScriptError> damage;
    const std::shared_ptr<const Script> script = isSavedRun ? scriptUpToDamage(whole, 1, file, damage) : nullptr;
    if (!script || script->statements.empty()) return std::get<ScriptError>(std::move(parsed));
    Document document = documentOf(*script, std::move(whole));
    document.damage = std::move(damage);
    return document;
}

}  // namespace zab
