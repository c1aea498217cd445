// SPDX-License-Identifier: GPL-3.0-or-later
// All phrases are looked for in one pass, by their first four bytes, so a longer table costs no more time.
#include "engine/real_ensemble/logs/record_signs.h"

#include "engine/core/base/check.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <iterator>
#include <map>
#include <utility>

namespace zab::real {

/// The table's signs as numbers. A context has a number too, which each of its phrases sets.
class SignIndex {
public:
    using Number = std::uint16_t;
    static constexpr std::size_t kHeadBytes = 4;

    struct Sign {
        std::string_view phrase;
        std::vector<Number> contexts = {}, rows = {};
    };
    struct Group {
        std::vector<Number> signs;
        bool isWanted = true;
    };

    static const SignIndex& shared() {
        static const SignIndex index;
        return index;
    }

    /// Calls `use` with the number of each phrase that the text begins with.
    template <class Use>
    void forEachAtStart(std::string_view text, Use use) const {
        for (Number next = m_firstOfHead[slotOf(text.data())]; next != 0; next = m_links[next].next) {
            const Link& link = m_links[next];
            if (link.size > text.size() || quadAt(text.data() + link.size - kHeadBytes) != link.tail) continue;
            if (scan::begins(text, signs[next].phrase)) use(next);
        }
    }

    std::vector<Sign> signs{1};  ///< 0 ends a chain
    struct Row {
        const KnownProblem* problem = nullptr;
        std::vector<Group> groups = {};
    };
    std::vector<Row> rows;
    Number server = 0, client = 0, bare = 0, untimed = 0, textAsLength = 0, tlsAsLength = 0;

private:
    static constexpr int kSlotBits = 13;

    /// Many phrases begin alike, and their last four bytes rule out nearly all of them without a call.
    struct Link {
        Number next = 0, size = 0;
        std::uint32_t tail = 0;
    };

    SignIndex() {
        for (const RecordContext& context : recordContexts()) {
            const Number number = numberOf(context.name);
            for (const Number phrase : numbersOf(context.phrases)) signs[phrase].contexts.push_back(number);
        }
        for (const KnownProblem* problem : knownProblems())
            for (std::string_view rest = problem->signs; !rest.empty();) addRow(problem, takeUpTo(rest, " ; "));
        server = numberOf("@server"), client = numberOf("@client"), bare = numberOf("@bare"),
        untimed = numberOf("@untimed");
        textAsLength = numberOf("@textAsLength"), tlsAsLength = numberOf("@tlsAsLength");
    }

    static std::uint32_t quadAt(const char* bytes) {
        std::uint32_t quad = 0;
        std::memcpy(&quad, bytes, kHeadBytes);
        return quad;
    }

    static std::size_t slotOf(const char* head) { return quadAt(head) * 0x9e3779b1U >> (32 - kSlotBits); }

    static std::string_view takeUpTo(std::string_view& text, std::string_view separator) {
        const std::string_view front = text.substr(0, text.find(separator));
        text.remove_prefix(std::min(front.size() + separator.size(), text.size()));
        return front;
    }

    void addRow(const KnownProblem* problem, std::string_view text) {
        std::vector<Group>& groups = rows.emplace_back(Row{problem}).groups;
        while (!text.empty()) {
            std::string_view group = takeUpTo(text, " & ");
            const bool isWanted = !scan::take(group, "!");
            groups.push_back({numbersOf(group), isWanted});
        }
        for (const Number sign : groups.front().signs) signs[sign].rows.push_back(static_cast<Number>(rows.size() - 1));
    }

    std::vector<Number> numbersOf(std::string_view phrases) {
        std::vector<Number> numbers;
        while (!phrases.empty()) numbers.push_back(numberOf(takeUpTo(phrases, "|")));
        return numbers;
    }

    Number numberOf(std::string_view phrase) {
        const auto [known, isNew] = m_numbers.try_emplace(phrase, static_cast<Number>(signs.size()));
        if (!isNew) return known->second;
        ZAB_CHECK(phrase.size() >= kHeadBytes && signs.size() < RecordSigns::kMostSigns);
        signs.push_back({phrase});
        if (phrase.starts_with('@')) ZAB_CHECK(std::ranges::count(recordContexts(), phrase, &RecordContext::name) == 1);
        else
            m_links[known->second] = {std::exchange(m_firstOfHead[slotOf(phrase.data())], known->second),
                                      static_cast<Number>(phrase.size()), quadAt(&phrase[phrase.size() - kHeadBytes])};
        return known->second;
    }

    std::map<std::string_view, Number> m_numbers;
    std::array<Number, std::size_t{1} << kSlotBits> m_firstOfHead = {};
    std::array<Link, RecordSigns::kMostSigns> m_links = {};
};

namespace {

/// ZooKeeper reads the first four bytes of any connection as a length, and logs it. Gives 0 for an ordinary one.
SignIndex::Number signOfLength(std::string_view text) {
    constexpr std::int64_t kTlsAlert = 0x1503, kTlsHandshake = 0x1603;
    for (const std::string_view words : {"length of", "length =", "Len error", "Packet len"}) {
        const std::size_t at = text.find(words);
        if (at == scan::kNowhere) continue;
        std::string_view rest = text.substr(at + words.size());
        scan::takeWhile(rest, [](char c) { return scan::isBlank(c) || c == '*'; });  // a post may make the words bold
        std::int64_t length = 0;
        if (!scan::takeNumber(rest, length) || length > INT32_MAX) continue;
        const auto isText = [length](int shift) {
            const std::int64_t byte = length >> shift & 0xff;
            return (byte >= ' ' && byte <= '~') || (shift < 24 && (byte == '\r' || byte == '\n'));
        };
        if (std::ranges::all_of(std::array{0, 8, 16, 24}, isText)) return SignIndex::shared().textAsLength;
        if (length >> 16 == kTlsAlert || length >> 16 == kTlsHandshake) return SignIndex::shared().tlsAsLength;
    }
    return 0;
}

}  // namespace

bool RecordSigns::beginsWithSign(std::string_view message) {
    const SignIndex& index = SignIndex::shared();
    bool isFound = false;
    if (message.size() >= SignIndex::kHeadBytes)
        index.forEachAtStart(message, [&](auto sign) { isFound = isFound || !index.signs[sign].rows.empty(); });
    return isFound;
}

void RecordSigns::clear() {
    m_seen.reset();
    m_rows.clear();
}

void RecordSigns::scan(std::string_view text) {
    const SignIndex& index = SignIndex::shared();
    for (const SignIndex::Number number : scanned(text).signs) {
        if (m_seen[number]) continue;
        m_seen[number] = true;
        const SignIndex::Sign& sign = index.signs[number];
        for (const SignIndex::Number context : sign.contexts) m_seen[context] = true;
        m_rows.insert(m_rows.end(), sign.rows.begin(), sign.rows.end());
    }
}

const RecordSigns::Scanned& RecordSigns::scanned(std::string_view text) {
    constexpr int kSlotBits = 9;
    constexpr std::size_t kRemembered = std::size_t{1} << kSlotBits, kLongestRemembered = 1024;
    m_recent.resize(kRemembered + 1);
    const bool isLong = text.size() > kLongestRemembered;
    Scanned& entry = m_recent[isLong ? kRemembered : scan::cacheSlotOf(text, kSlotBits)];
    if (!isLong && entry.text == text) return entry;
    if (!isLong) entry.text = text;
    entry.signs.clear();
    const SignIndex& index = SignIndex::shared();
    for (std::size_t at = 0; at + SignIndex::kHeadBytes <= text.size(); ++at)
        index.forEachAtStart({text.data() + at, text.size() - at}, [&](auto sign) { entry.signs.push_back(sign); });
    if (const SignIndex::Number sign = entry.signs.empty() ? 0 : signOfLength(text); sign != 0)
        entry.signs.push_back(sign);
    return entry;
}

RecordSigns::Reading RecordSigns::read(Source source, bool isOnlyInfo) {
    const SignIndex& index = SignIndex::shared();
    Reading reading;
    reading.isServers = source == Source::Server || m_seen[index.server];
    reading.isClients = !reading.isServers && m_seen[index.client];
    m_seen[index.server] = reading.isServers;
    m_seen[index.client] = reading.isClients;
    m_seen[index.bare] = source == Source::Bare && !reading.isClients;
    m_seen[index.untimed] = source != Source::Server;
    if (source != Source::Server) std::ranges::copy(index.signs[index.untimed].rows, std::back_inserter(m_rows));
    if (m_seen == m_lastRead.seen && isOnlyInfo == m_lastRead.isOnlyInfo) return m_lastRead.reading;
    const auto holds = [this](const SignIndex::Group& group) {
        return std::ranges::any_of(group.signs, [this](auto sign) { return m_seen.test(sign); }) == group.isWanted;
    };
    std::size_t first = index.rows.size();
    for (const std::size_t row : m_rows) {
        const auto& [problem, groups] = index.rows[row];
        if (isOnlyInfo && problem->harm <= Harm::Blocks && !problem->mayBeInfo) continue;
        if (row < first && std::ranges::all_of(groups, holds)) first = row;
    }
    if (first < index.rows.size()) reading.problem = index.rows[first].problem;
    m_lastRead = {m_seen, isOnlyInfo, reading};
    return reading;
}

}  // namespace zab::real
