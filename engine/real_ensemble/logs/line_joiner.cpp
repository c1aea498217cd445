// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/logs/line_joiner.h"

#include "engine/real_ensemble/logs/prose.h"
#include "engine/real_ensemble/logs/text/line_stream.h"

#include <algorithm>
#include <array>
#include <set>

namespace zab::real {

namespace {

constexpr std::size_t kNarrowestWrap = 50, kWidestWrap = 300, kTabColumns = 8;
/// A terminal drops the spaces at the end of a row, and log layouts have up to two in a row.
constexpr std::size_t kMostTrimmed = 2;

struct LogRow {
    std::string_view text;
    bool beginsLine = false;
    /// Programs differ in how they count tabs and multibyte characters.
    std::size_t fewestColumns = 0, mostColumns = 0;

    explicit LogRow(std::string_view row) : text(row) {
        for (const char c : text) {
            fewestColumns += (static_cast<unsigned char>(c) & 0xc0) == 0x80 ? 0 : 1;
            mostColumns += c == '\t' ? kTabColumns - mostColumns % kTabColumns : 1;
        }
    }
    [[nodiscard]] bool isOneWord() const { return !scan::contains(scan::trimmed(text), " "); }
};

bool beginsStackFrame(std::string_view row) {
    std::string_view rest = scan::trimmed(row);
    if (rest == "at") return scan::isBlank(row.front());
    if (!scan::take(rest, "at ")) return scan::hasShape(rest, "... 0") || scan::begins(rest, "Suppressed:");
    return scan::isLetter(rest.front()) && scan::contains(scan::takeName(rest), ".");
}

/// The parser cannot tell this alone: it misses a heading that is cut short, and takes some rests for stack traces.
bool beginsLogLine(std::string_view row, LogLineParser& parser) {
    using enum LogLine::Type;
    constexpr std::size_t kLongestStamp = 24;
    const LogLine line = parser.parse(row);
    if (line.type == Record || line.type == Divider || (line.type == Blank && !line.message.empty())) return true;
    if (std::ranges::any_of(line.origin, scan::isLetter) || beginsStackFrame(row)) return true;
    const auto begins = [&line](std::string_view front) { return scan::begins(line.message, front); };
    if (scan::begins(row, "{\"") || begins("Caused by:") || begins("Traceback (")) return true;
    if (line.type == Exception)
        return std::ranges::any_of(std::array{"java", "org.", "com.", "EndOfStream", "Exception in "}, begins);
    // An exit reason has a line of its own, except that of ZooKeeper, which ends a record.
    if (ErrorTally::isBareExitReason(row) && !scan::contains(row, "exiting abnormally")) return true;
    const std::size_t colon = row.find(':', 2);
    return colon < kLongestStamp && scan::hasShape(row.substr(colon - 2), "00:00:00");
}

/// A longest line rarely has a terminal's default width by chance, whereas any text can have a ragged edge.
std::size_t breaksThatProve(LineWrap wrap, bool mayAllBeNotes) {
    constexpr std::array<std::size_t, 4> kDefaultWidths{80, 100, 120, 132};
    if (wrap.isAtSpaces) return 5;
    return std::ranges::count(kDefaultWidths, wrap.width) > 0 && !mayAllBeNotes ? 1 : 2;
}

/// A block of rows, which may be whole lines or pieces of them.
class RowBlock {
public:
    RowBlock(const std::vector<std::string>& texts, LogLineParser& parser) : m_parser(parser) {
        bool isInLog = false;
        for (std::size_t i = 0; i < texts.size(); ++i) {
            LogRow& row = m_rows.emplace_back(texts[i]);
            // An exception's name may be longer than a row.
            const bool mayBeName = row.text.starts_with("org.") && row.isOneWord() && i + 1 < texts.size();
            row.beginsLine = beginsLogLine(row.text, parser) || (mayBeName && !beginsLogLine(texts[i + 1], parser) &&
                                                                 beginsLogLine(texts[i] + texts[i + 1], parser));
            // A name of an unknown package is the rest of a longer one only if the row above is full.
            if (!row.beginsLine && (i == 0 || texts[i - 1].size() + kTabColumns < row.text.size()))
                row.beginsLine = parser.parse(row.text).type == LogLine::Type::Exception;
            if (i > 0 && scan::trimmed(texts[i - 1]).ends_with("Caused by:")) row.beginsLine = false;
            isInLog = row.beginsLine || (isInLog && !row.text.empty());
            if (!isInLog) continue;
            m_widest = std::max(m_widest, row.fewestColumns);
            if (row.isOneWord()) continue;  // a mail program lets a long word stick out
            if (row.beginsLine) m_widestStart = std::max(m_widestStart, row.fewestColumns);
            if (row.fewestColumns <= kWidestWrap) m_widestPhrase = std::max(m_widestPhrase, row.fewestColumns);
        }
    }

    /// The wrap of the block `before` holds until a wider row refutes it, or this block shows another one.
    LineWrap findWrap(LineWrap before) {
        if (m_widestStart > kWidestWrap) return {};
        const LineWrap atColumn{m_widestStart, false}, atSpaces{m_widestPhrase, true};
        const bool mayHold = m_widestStart <= before.width + (before.isAtSpaces ? kTabColumns : 0);
        if (mayHold && m_widestPhrase + kTabColumns >= before.width) return before;
        const LineWrap likely = breaksAtSpaces() ? atSpaces : atColumn;
        if (likely.width >= kNarrowestWrap && shows(likely)) return likely;
        return mayHold ? before : LineWrap{};
    }

    /// Empty lines stand in for the joined rows, so that later lines keep their numbers.
    void passOn(LineWrap wrap, LineOrder& order) const {
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            const std::size_t first = i;
            std::string line(m_rows[i].text);
            for (; m_rows[first].beginsLine && goesOn(i, wrap) && line.size() < LineStream::kLongestLine; ++i)
                line.append(spacesAfter(i, wrap), ' ').append(m_rows[i + 1].text);
            order.addLine(line, false);
            for (std::size_t joined = first; joined < i; ++joined) order.addLine({}, true);
        }
    }

    /// Whether some rows looked wrapped, even if they were too few to tell.
    [[nodiscard]] bool hasBreaks() const { return !m_breaks.empty(); }

private:
    [[nodiscard]] bool hasTextBelow(std::size_t i) const {
        return i + 1 < m_rows.size() && !m_rows[i + 1].beginsLine && !m_rows[i + 1].text.empty();
    }

    /// Whether the row had no room for what the next one begins with.
    [[nodiscard]] bool goesOn(std::size_t i, LineWrap wrap) const {
        if (wrap.width == 0 || !hasTextBelow(i)) return false;
        const std::size_t filled = m_rows[i].mostColumns + kMostTrimmed;
        if (!wrap.isAtSpaces) return filled >= wrap.width && m_rows[i + 1].fewestColumns < wrap.width + kTabColumns;
        std::string_view below = m_rows[i + 1].text;
        return filled + scan::takeWhile(below, [](char c) { return c > ' ' && c <= '~'; }).size() >= wrap.width;
    }

    [[nodiscard]] std::size_t spacesAfter(std::size_t i, LineWrap wrap) const {
        const LogRow& row = m_rows[i];
        if (!wrap.isAtSpaces) return wrap.width - std::min(wrap.width, row.mostColumns);
        const bool isInWord = row.isOneWord() && row.fewestColumns == m_widest;
        return isInWord || row.text.ends_with(' ') ? 0 : 1;
    }

    /// Returns one bit for each thing that the reader recognizes in the text.
    unsigned senseOf(std::string_view text) {
        const LogLine line = m_parser.parse(text);
        LogMatch match;
        const bool isFrame = line.type == LogLine::Type::Frame && text.ends_with(')');
        const bool isFact = line.type == LogLine::Type::Record && matchLogMessage(line.message, match);
        return (isFrame ? 1U : 0U) | (isFact ? 2U : 0U) | (line.logger.empty() ? 0U : 4U);
    }

    /// Whether the row and the next one say something together that neither says alone.
    bool gainsSense(std::size_t i, std::size_t spaces) {
        const std::string_view above = m_rows[i].text, below = m_rows[i + 1].text;
        const std::string both = std::string(above).append(spaces, ' ').append(below);
        if ((senseOf(both) & ~senseOf(above) & ~senseOf(below)) != 0) return true;
        m_signs.clear();
        m_signs.scan(above);
        m_signs.scan(below);
        const std::size_t phrasesApart = m_signs.size();
        m_signs.scan(both);
        return m_signs.size() > phrasesApart;
    }

    /// Repeats of a message have the same length anyway, so rows that differ only in numbers count once.
    [[nodiscard]] std::string kindOf(std::size_t i) const {
        std::string kind(m_rows[i].text);
        std::erase_if(kind, [](char c) { return c < 'g' || c > 'z'; });
        return kind;
    }

    /// A wrap at spaces leaves a ragged edge.
    bool breaksAtSpaces() {
        std::set<std::string> ragged, flush;
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            if (!m_rows[i].beginsLine || !goesOn(i, {m_widestPhrase, true})) continue;
            const bool lacksSpace = m_rows[i].mostColumns == m_widestStart && gainsSense(i, 1) && !gainsSense(i, 0);
            (lacksSpace || !goesOn(i, {m_widestStart, false}) ? ragged : flush).insert(kindOf(i));
        }
        return 4 * ragged.size() > flush.size();
    }

    /// A person's note has only words and their punctuation, and no phrase that the reader knows.
    bool mayBeNote(std::string_view text) {
        m_signs.clear();
        m_signs.scan(text);
        return isProse(text) || (m_signs.empty() && text.find_first_of(":@=[]()/") == std::string_view::npos);
    }

    /// Any log has a longest line, and other text may follow it. So it takes a join that makes sense, or enough
    /// different rows that end at the edge.
    bool shows(LineWrap wrap) {
        std::set<std::string> misfits;
        bool isRest = false, mayAllBeNotes = true;
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            const LogRow& row = m_rows[i];
            if (!row.beginsLine && !isRest) continue;
            isRest = goesOn(i, wrap);
            if (isRest && gainsSense(i, spacesAfter(i, wrap))) return true;
            const bool isFull = row.fewestColumns == wrap.width || row.mostColumns == wrap.width;
            const bool hasWordsBelow = hasTextBelow(i) && std::ranges::any_of(m_rows[i + 1].text, scan::isLetter);
            if (isRest && hasWordsBelow && (isFull || wrap.isAtSpaces)) {
                m_breaks.insert(kindOf(i));
                mayAllBeNotes = mayAllBeNotes && mayBeNote(m_rows[i + 1].text);
            }
            if (!isRest && (isFull || hasWordsBelow)) misfits.insert(kindOf(i));
        }
        return m_breaks.size() >= breaksThatProve(wrap, mayAllBeNotes) && m_breaks.size() > 2 * misfits.size();
    }

    LogLineParser& m_parser;
    RecordSigns m_signs;
    std::vector<LogRow> m_rows;
    std::set<std::string> m_breaks;
    /// These are the widths of all rows of the log, of those that begin a line, and of those with several words.
    std::size_t m_widest = 0, m_widestStart = 0, m_widestPhrase = 0;
};

}  // namespace

void LineJoiner::hold(std::string_view text) {
    constexpr std::size_t kBlockRows = 500;
    if (beginsAnotherLog(text)) {
        passOnBlock();
        m_wrap = {};
        m_wholeBelow = 0;
        return m_order.addLine(text, false);
    }
    if (text.size() > kWidestWrap && m_wrap.width == 0 && beginsLogLine(text, m_parser)) {
        for (const std::string& row : m_block) m_order.addLine(row, false);
        m_block.clear();
        m_wholeBelow = SIZE_MAX;
        return m_order.addLine(text, false);
    }
    if (m_block.size() >= 2 * kBlockRows || (m_block.size() >= kBlockRows && beginsLogLine(text, m_parser))) {
        passOnBlock();
        if (text.size() < m_wholeBelow) return m_order.addLine(text, false);
    }
    m_wholeBelow = 0;
    m_block.emplace_back(text);
}

void LineJoiner::passOnBlock() {
    RowBlock block(m_block, m_parser);
    m_wrap = block.findWrap(m_wrap);
    block.passOn(m_wrap, m_order);
    // An unwrapped log may leave the same doubt in every block, and must not be slowed down for long.
    constexpr int kMostDoubts = 8;
    if (m_wrap.width == 0 && (!block.hasBreaks() || ++m_doubts > kMostDoubts))
        for (const std::string& row : m_block) m_wholeBelow = std::max(m_wholeBelow, row.size() + 1);
    m_block.clear();
}

void LineJoiner::finish() {
    passOnBlock();
    m_order.finish();
}

}  // namespace zab::real
