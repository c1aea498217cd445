// SPDX-License-Identifier: GPL-3.0-or-later
// A moment as bytes: numbers in seven bits each, and common words in one byte.
#include "engine/core/base/phrases.h"
#include "engine/runs/document/asides.h"
#include "engine/runs/document/fingerprint.h"
#include "engine/runs/document/moment.h"
#include "engine/script/language/challenge.h"
#include "engine/script/language/words.h"

#include <algorithm>
#include <utility>

namespace zab {
namespace {

/// Moments that people have sent name these by their places: words are only ever added at the end.
// clang-format off
constexpr std::string_view kMomentWords[] = {
    "S1", "S2", "S3", "S4", "S5", "S6", "S7", "C1", "C2", "C3", "C4", "C5", "C6", "S1-S2", "S1-S3", "S2-S3", "S1-S4", "S2-S4", "S3-S4", "S1-S5", "S2-S5", "S3-S5",
    "S4-S5", "|", "start", "crash", "keep", "freeze", "thaw", "force", "timeout", "cut", "heal", "all", "one-way", "partition", "link", "latency", "jitter",
    "loss", "fsync", "drop", "duplicate", "deliver", "delay", "packet", "by", "connect", "close", "create", "set", "delete", "get", "exists", "children", "sync",
    "watch", "ephemeral", "sequential", "lock", "release", "use", "load", "outstanding", "bytes", "total", "lookup", "say", "0us", "0%", "select", "server",
    "other", "client", "zxid", "event", "path", "proposal", "znode", "pings", "open", "moved", "tree", "follows", "panel", "timeline", "axis", "inspector",
    "recipe", "cap", "property"};
// clang-format on

/// What follows in place of a word of the list. The highest bit of each of these bytes ends the line.
enum MomentCode : std::uint8_t {
    NumberFollows = 125,
    EarlierWordFollows = 126,
    WordFollows = 127,
    EndsLine = 128,
};
static_assert(std::size(kMomentWords) <= NumberFollows);

/// The first number of a run; the rest of it is the branch of its file.
constexpr unsigned kIsShipped = 1, kIsLeft = 2, kIsShown = 4, kHasSecond = 8, kBranchUnit = 16;
/// Above the branch: the fingerprint of this run of a shipped script does not depend on its wording.
constexpr unsigned kIsFormat2 = 128;
static_assert(Script::kMostBranches * kBranchUnit <= kIsFormat2);

/// Above that: Asides::Position::asides, at the end of what the shipped script has played.
constexpr unsigned kAsideUnit = 256, kMostAsidesInRow = 63;

/// The step at which the script's own part of the run ends.
std::int64_t& endOfScript(ToldRun& told) { return told.leftAt ? *told.leftAt : told.cursor.steps; }

/// Three bytes of its FNV-1a.
std::string keyOfShipped(std::string_view name) {
    std::uint32_t hash = 2166136261U;
    for (const char c : name) hash = (hash ^ static_cast<std::uint8_t>(c)) * 16777619U;
    return {static_cast<char>(hash >> 16U), static_cast<char>(hash >> 8U), static_cast<char>(hash)};
}

/// A challenge without its rule has a name of its own.
std::string keyWithoutRule(const std::string& name) { return keyOfShipped(name + "/without"); }

class MomentWriter {
public:
    std::string write(const SharedMoment& moment) {
        std::string view = moment.view;
        for (std::size_t i = 0; i < moment.runs.size(); ++i) {
            ToldRun told = moment.runs[i];
            unsigned flags = (i == moment.shown ? kIsShown : 0U) | (i + 1 < moment.runs.size() ? kHasSecond : 0U);
            if (!told.shipped.empty()) {
                const Asides asides(told.script());
                if (i == moment.shown) view = asides.viewWithoutAsides(view, endOfScript(told));
                const Asides::Position end = asides.positionOf(endOfScript(told));
                endOfScript(told) = end.steps;
                flags |= static_cast<unsigned>(end.asides) * kAsideUnit;
            }
            run(told, flags);
        }
        if (!view.empty()) line(view);
        return std::move(m_out);
    }

private:
    void number(std::uint64_t value) {
        for (; value >= 128; value /= 128) m_out += static_cast<char>(value % 128 + 128);
        m_out += static_cast<char>(value);
    }
    void bytes(std::string_view text) { number(text.size()), m_out += text; }
    void way(ToldRun::Way way) {
        number(static_cast<std::uint64_t>(way.steps) * 2 + (way.wait.us > 0 ? 1 : 0));
        if (way.wait.us > 0) number(static_cast<std::uint64_t>(way.wait.us));
    }

    void word(std::string_view text, unsigned last) {
        const auto code = [&](std::ptrdiff_t value) {
            m_out += static_cast<char>(static_cast<unsigned>(value) | last);
        };
        const auto* listed = std::ranges::find(kMomentWords, text);
        const auto earlier = std::ranges::find(m_earlier, text);
        const std::optional<std::int64_t> value = script::parseNumber(text);
        if (listed != std::end(kMomentWords)) code(listed - std::begin(kMomentWords));
        else if (value && std::to_string(*value) == text)
            code(NumberFollows), number(static_cast<std::uint64_t>(*value));
        else if (earlier != m_earlier.end())
            code(EarlierWordFollows), number(static_cast<std::uint64_t>(earlier - m_earlier.begin()));
        else code(WordFollows), bytes(text), m_earlier.emplace_back(text);
    }
    void line(std::string_view text) {
        for (std::size_t blank = 0; (blank = text.find(' ')) != std::string_view::npos; text.remove_prefix(blank + 1))
            word(text.substr(0, blank), 0);
        word(text, EndsLine);
    }

    void run(const ToldRun& told, unsigned flags) {
        number(flags | (told.shipped.empty() ? 0U : kIsShipped | kIsFormat2) | (told.leftAt ? kIsLeft : 0U) |
               told.branch * kBranchUnit);
        if (told.shipped.empty()) bytes(told.text);
        else m_out += told.isRuleDisabled ? keyWithoutRule(told.shipped) : keyOfShipped(told.shipped);
        if (told.leftAt) number(static_cast<std::uint64_t>(*told.leftAt)), number(told.deeds.size());
        for (const ToldRun::UserAction& deed : told.deeds)
            way(deed.way), line(formatCommand(deed.command, told.script().scenario.ensemble.myIds));
        way(told.cursor);
        m_out += static_cast<char>(told.fingerprint);
    }

    std::string m_out;
    std::vector<std::string> m_earlier;
};

class MomentReader {
public:
    struct Failure {
        Phrase why;
    };

    MomentReader(std::string_view bytes, std::span<const ShippedScript> shipped) : m_rest(bytes), m_shipped(shipped) {}

    SharedMoment read() {
        SharedMoment moment;
        for (std::uint64_t flags = kHasSecond; (flags & kHasSecond) != 0;) {
            demand(moment.runs.size() < 2);
            flags = number((kMostAsidesInRow + 1) * kAsideUnit - 1);
            if ((flags & kIsShown) != 0) moment.shown = moment.runs.size();
            moment.runs.push_back(run(flags));
        }
        if (!m_rest.empty()) moment.view = line();
        demand(m_rest.empty());
        if (ToldRun& shown = moment.runs[moment.shown]; !shown.shipped.empty())
            moment.view = Asides(shown.script()).viewWithAsides(moment.view, endOfScript(shown));
        return moment;
    }

private:
    static constexpr std::uint64_t kMostSteps = 100'000'000;

    static void demand(bool holds) {
        if (!holds) throw Failure{say::momentIsDamaged};
    }
    std::string_view take(std::size_t count) {
        demand(count <= m_rest.size());
        return std::exchange(m_rest, m_rest.substr(count)).substr(0, count);
    }
    std::uint8_t byte() { return static_cast<std::uint8_t>(take(1)[0]); }
    std::uint64_t number(std::uint64_t most) {
        std::uint64_t value = 0;
        for (unsigned shift = 0, part = 128; part >= 128; shift += 7) {
            demand(shift < 63);
            part = byte();
            value |= static_cast<std::uint64_t>(part % 128) << shift;
        }
        demand(value <= most);
        return value;
    }
    std::string_view bytes() { return take(number(m_rest.size())); }
    ToldRun::Way way() {
        const std::uint64_t steps = number(2 * kMostSteps);
        return {static_cast<std::int64_t>(steps / 2),
                usec(steps % 2 == 0 ? 0 : static_cast<std::int64_t>(number(script::kLongestTime.us)))};
    }

    std::string word(unsigned code) {
        if (code == NumberFollows) return std::to_string(number(INT64_MAX));
        if (code == WordFollows) return m_earlier.emplace_back(bytes());
        demand(code == EarlierWordFollows ? !m_earlier.empty() : code < std::size(kMomentWords));
        return code == EarlierWordFollows ? m_earlier[number(m_earlier.size() - 1)] : std::string(kMomentWords[code]);
    }
    std::string line() {
        constexpr std::size_t kMostLetters = 64'000'000;  // an earlier word can be named again and again
        std::string text;
        for (unsigned code = 0; code < EndsLine;) {
            code = byte();
            const std::string next = word(code % EndsLine);
            demand((m_letters += next.size()) <= kMostLetters);
            text.append(next).append(code < EndsLine ? " " : "");
        }
        return text;
    }

    void shippedFile(ToldRun& told) {
        const std::string_view key = take(3);
        for (const ShippedScript& each : m_shipped) {
            if (keyOfShipped(each.name) == key) {
                told.text = each.text, told.file = each.script;
            } else if (auto winnable =
                           keyWithoutRule(each.name) == key ? withRuleDisabled(*each.script) : std::nullopt) {
                told.isRuleDisabled = true, told.file = std::make_shared<const Script>(std::move(*winnable));
            }
            told.shipped = each.name;
            if (told.file) return;
        }
        throw Failure{say::momentOfUnknownLesson};
    }

    void file(ToldRun& told, bool isShipped) {
        if (isShipped) return shippedFile(told);
        told.text = bytes();
        auto parsed = parseScript(told.text, {});
        if (const auto* error = std::get_if<ScriptError>(&parsed)) throw Failure{error->message};
        told.file = std::make_shared<const Script>(std::get<Script>(std::move(parsed)));
    }

    ToldRun run(std::uint64_t flags) {
        ToldRun told;
        file(told, (flags & kIsShipped) != 0);
        told.branch = flags % kIsFormat2 / kBranchUnit;
        demand(told.branch <= told.file->others.size());
        if ((flags & kIsLeft) != 0) told.leftAt = static_cast<std::int64_t>(number(kMostSteps));
        for (std::uint64_t deeds = told.leftAt ? number(m_rest.size()) : 0; deeds > 0; --deeds) {
            const ToldRun::Way before = way();
            const auto parsed = parseLine(line(), told.script().scenario);
            const auto* statement = std::get_if<Statement>(&parsed);
            demand(statement && std::holds_alternative<Command>(statement->what));
            told.deeds.push_back({before, std::get<Command>(statement->what)});
        }
        told.cursor = way();
        told.fingerprint = byte();
        if ((flags & (kIsShipped | kIsFormat2)) == kIsShipped) told.fingerprint = kUnknownFingerprint;
        if ((flags & kIsShipped) != 0)
            endOfScript(told) = Asides(told.script()).stepAt({endOfScript(told), static_cast<int>(flags / kAsideUnit)});
        return told;
    }

    std::string_view m_rest;
    std::span<const ShippedScript> m_shipped;
    std::vector<std::string> m_earlier;
    std::size_t m_letters = 0;
};

}  // namespace

std::string packed(const SharedMoment& moment) { return MomentWriter().write(moment); }

std::variant<SharedMoment, Phrase> unpacked(std::string_view bytes, std::span<const ShippedScript> shipped) {
    try {
        return MomentReader(bytes, shipped).read();
    } catch (const MomentReader::Failure& failure) {
        return failure.why;
    }
}

}  // namespace zab
