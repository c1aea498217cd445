// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/lesson_check/claims.h"

#include "engine/core/base/split.h"

#include <algorithm>
#include <optional>

namespace zab {
namespace prose {
namespace {

using Predicate = Claim::Predicate;
using Due = Claim::Due;

/// The values rank the moods: the higher the value, the less a word claims about the run.
enum class Mood : std::uint8_t {
    Plain = 0,
    Announced = 1,  ///< After "Now S1 crashes", the present tense describes what comes next.
    Future = 2,
    Believed = 3,
    Unreal = 4,
};

struct Word {
    enum class Kind : std::uint8_t {
        Other,
        Server,
        Client,
        Zxid,
        Number,
        Path,
    } kind = Kind::Other;
    std::string text;  ///< in small letters, unless it is a path
    std::size_t at = 0, end = 0;
    std::int64_t value = 0;
    ServerId server{};
    Mood mood = Mood::Plain;
    bool negated = false, states = false;  ///< its clause has a "not"; an "is" or a "has"
    bool nearRelease = false;              ///< its sentence names a release of ZooKeeper
};
using Words = std::vector<Word>;

bool isLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

std::string_view takeUpTo(std::string_view& text, char sign) {
    const std::string_view first = text.substr(0, text.find(sign));
    text.remove_prefix(std::min(text.size(), first.size() + 1));
    return first;
}

bool isOneOf(std::string_view word, std::string_view choices) {
    while (!choices.empty())
        if (takeUpTo(choices, '|') == word) return true;
    return false;
}

std::optional<std::int64_t> numberOf(std::string_view digits) {
    if (digits.empty() || digits.size() > 10 || !std::ranges::all_of(digits, isDigit)) return std::nullopt;
    return std::stoll(std::string(digits));
}

void classify(Word& word, const MyIds& myIds) {
    std::string_view text = word.text;
    std::optional<std::int64_t> id = text.size() <= 5 ? numberOf(text.substr(1)) : std::nullopt;
    if (myIds.named(text)) id = MyIds::idIn(text);
    if (id && (text[0] == 'S' || text[0] == 'C')) {
        word.kind = text[0] == 'S' ? Word::Kind::Server : Word::Kind::Client;
        word.value = *id;
        word.server = myIds.find(*id);
    } else if (const auto number = numberOf(text)) {
        word.kind = Word::Kind::Number;
        word.value = *number;
    } else if (const auto epoch = numberOf(takeUpTo(text, '.')), counter = numberOf(text);
               epoch && counter && *epoch <= INT32_MAX && *counter <= UINT32_MAX) {
        word.kind = Word::Kind::Zxid;
        word.value = Zxid::make(*epoch, *counter).value;
    }
    word.text = lowered(word.text);
}

/// A sign is a word, and so is each character outside ASCII. A dot between letters or digits belongs to them.
Words wordsOf(std::string_view text, const MyIds& myIds = {}) {
    const auto inWord = [&](std::size_t i) { return i < text.size() && (isLetter(text[i]) || isDigit(text[i])); };
    Words words;
    for (std::size_t at = 0, end = 1; at < text.size(); at = end++) {
        if (text[at] == ' ' || text[at] == '\n' || text[at] == '\t') continue;
        const bool path = text[at] == '/' && inWord(at + 1) && (at == 0 || !inWord(at - 1));
        const std::string_view joins = path ? "./-" : ".";
        if (path || inWord(at))
            while (inWord(end) || (inWord(end + 1) && joins.find(text[end]) != std::string_view::npos)) ++end;
        while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80U) ++end;
        words.push_back({path ? Word::Kind::Path : Word::Kind::Other, std::string(text.substr(at, end - at)), at, end});
        if (!path) classify(words.back(), myIds);
    }
    for (std::size_t i = 1; i < words.size(); ++i)
        if (words[i - 1].kind == Word::Kind::Zxid &&
            isOneOf(words[i].text,
                    "s|ms|µ|second|seconds|milliseconds|minutes|hours|ticks|times|mb|gb|kb|%|秒|毫|微|倍|个|分|小"))
            words[i - 1].kind = Word::Kind::Other;
    return words;
}

std::optional<Mention> mentionAt(const Words& words, std::size_t i) {
    const Word& w = words[i];
    if (w.kind == Word::Kind::Server) return Mention{Mention::Kind::Server, w.value, w.at, w.end};
    if (w.kind == Word::Kind::Client) return Mention{Mention::Kind::Client, w.value, w.at, w.end};
    if (w.kind == Word::Kind::Zxid) return Mention{Mention::Kind::Zxid, w.value, w.at, w.end};
    if (w.kind == Word::Kind::Number && i > 0 && words[i - 1].text == "epoch")
        return Mention{Mention::Kind::Epoch, w.value, w.at, w.end};
    return std::nullopt;
}

// --- moods
// ------------------------------------------------------------------------------------------------------------

/// The words between two of these signs, around `i`.
std::pair<std::size_t, std::size_t> stretchAround(const Words& words, std::size_t i, std::string_view signs) {
    std::size_t first = i, end = i;
    while (first > 0 && !isOneOf(words[first - 1].text, signs)) --first;
    while (end < words.size() && !isOneOf(words[end].text, signs)) ++end;
    return {first, end};
}

void weaken(Words& words, std::size_t first, std::size_t end, Mood mood) {
    for (std::size_t i = first; i < end; ++i) words[i].mood = std::max(words[i].mood, mood);
}

bool opensClause(const Words& words, std::size_t i) {
    return i == 0 || isOneOf(words[i - 1].text, ".|!|?|;|:|,|and|but|so");
}

void findMoods(Words& words) {
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string& text = words[i].text;
        const auto [sentence, sentenceEnd] = stretchAround(words, i, ".|!|?");
        const auto [clause, clauseEnd] = stretchAround(words, i, ".|!|?|;|:|,");
        const bool isBound = text == "as" && i + 1 < words.size() && isOneOf(words[i + 1].text, "soon|long|far");
        if (text == "?" || isBound ||
            isOneOf(
                text,
                "if|unless|would|could|might|may|should|whether|suppose|imagine|assume|otherwise|or|whenever|when|until|perhaps|maybe"))
            weaken(words, text == "?" ? sentence : stretchAround(words, i, ".|!|?|;|:").first, sentenceEnd,
                   Mood::Unreal);
        if (opensClause(words, i) && isOneOf(text, "once|had|were|without|before|after|while|in|with") &&
            (text != "in" || (i + 2 < words.size() && words[i + 2].text == "branch")))
            weaken(words, i, sentenceEnd, isOneOf(text, "before|after|while|with") ? Mood::Future : Mood::Unreal);
        if (isOneOf(
                text,
                "believes|believe|believed|thinks|think|thought|says|say|said|tells|told|claims|hopes|expects|guess|seems|\"|“"))
            weaken(words, i + 1, sentenceEnd, Mood::Believed);
        if (isOneOf(text, "will|soon|later") || (text == "next" && opensClause(words, i)))
            weaken(words, clause, sentenceEnd, Mood::Future), weaken(words, i, words.size(), Mood::Announced);
        if (isOneOf(text, "now|then") && (opensClause(words, i) || words[i - 1].text == "from"))
            weaken(words, i, words.size(), Mood::Announced);
        const bool negates = isOneOf(text, "not|t|no|never|nobody|nothing|none|neither|nor|without|cannot|instead"),
                   states = isOneOf(text, "has|have|had|was|were");
        for (std::size_t k = clause; k < clauseEnd; ++k) words[k].negated |= negates, words[k].states |= states;
        const bool isRelease =
            isOneOf(text, "zookeeper|release|version|curator|kazoo|since|before") || std::ranges::count(text, '.') > 1;
        for (std::size_t k = sentence; isRelease && k < sentenceEnd; ++k) words[k].nearRelease = true;
    }
}

// --- forms
// ------------------------------------------------------------------------------------------------------------

/// S, C: servers or clients as the subject of a clause. W: one server that is spoken of, in any position; I: "it" or
/// "its" for the subject of the sentence. O: another server. Z, N, P: a zxid, a number, a path. $: the clause ends. A
/// "?" behind words: they may be missing. The first that fits counts.
struct Form {
    std::string_view pattern;
    Predicate fact;
    Due due = Due::Now;  ///< Ever marks an event, which is due soon unless its sentence is about the future.
};
constexpr Form kForms[] = {
    {"S leads in? epoch N", Predicate::LeadsInEpoch},
    {"S is|becomes the? new? leader of|in epoch N", Predicate::LeadsInEpoch},
    {"S leads", Predicate::Leads},
    {"S is|are leading", Predicate::Leads},
    {"S is|stays|remains the? new? leader $", Predicate::Leads},
    {"S follows|follow the? new? leader? O", Predicate::Follows},
    {"S follows|follow", Predicate::Follows},
    {"S is|are following O?", Predicate::Follows},
    {"S is|are a? follower|followers $", Predicate::Follows},
    {"S is|are looking", Predicate::IsLooking},
    {"I is looking", Predicate::IsLooking},
    {"S is|are observing", Predicate::IsObserving},
    {"S is|are|has|have in? epoch N", Predicate::HasEpoch},
    {"disk of W says epoch N", Predicate::HasEpoch},
    {"W '|’ s disk has epoch N", Predicate::HasEpoch},
    {"S ends|end at|with Z", Predicate::EndsAt},
    {"log of W ends at|with Z", Predicate::EndsAt},
    {"W '|’ s log ends at|with Z", Predicate::EndsAt},
    {"I log? ends at|with Z", Predicate::EndsAt},
    {"S has|have applied Z", Predicate::HasApplied},
    {"S has|have logged? Z", Predicate::HasTxn},
    {"S has|have P", Predicate::HasZnode},
    {"S has the largest|highest id $", Predicate::HasLargestId},
    {"S votes|vote for O", Predicate::VotesFor, Due::Soon},
    {"S is elected", Predicate::IsElected, Due::Soon},
    {"S has been elected", Predicate::IsElected},
    {"S has won the election", Predicate::IsElected},
    {"elect|elected W $", Predicate::IsElected, Due::Soon},
    {"S is|are|stays|stay down", Predicate::IsDown},
    {"S is|are back|up|running $", Predicate::IsUp},
    {"S serves|serve $", Predicate::Serves},
    {"S has|have crashed", Predicate::HasCrashed},
    {"C has|have crashed", Predicate::HasCrashed},
    {"S is|are frozen", Predicate::IsFrozen},
    {"C is|are frozen", Predicate::IsFrozen},
    {"S is|are cut off from O $", Predicate::IsCutOff},
    {"S is|are cut off", Predicate::IsCutOff},
    {"link between W and O is|has been? cut", Predicate::IsCutOff},
    {"link between W and O fails", Predicate::IsCutOff, Due::Soon},
    {"C has|holds|have|hold the lock", Predicate::Holds},
    {"C has the lowest number and leads", Predicate::Holds},
    {"C leads", Predicate::Holds},
    {"C is|are connected to O", Predicate::IsClientOf},
    {"C is|are a? client|clients of O", Predicate::IsClientOf},
    {"C has|have read N $", Predicate::HasRead},
    {"C has its answer|reply", Predicate::HasAnswer},
    {"S crashes|crash", Predicate::Crashes, Due::Ever},
    {"S loses|lose power", Predicate::Crashes, Due::Ever},
    {"S goes|go down", Predicate::Crashes, Due::Ever},
    {"C crashes|crash", Predicate::Crashes, Due::Ever},
    {"S starts|start|restarts|restart anew|empty? $", Predicate::Starts, Due::Ever},
    {"S starts|start without", Predicate::Starts, Due::Ever},
    {"S fails|fail $", Predicate::Fails, Due::Ever},
    {"S comes|come back", Predicate::Returns, Due::Ever},
    {"S returns|return|joins|join|comes $", Predicate::Returns, Due::Ever},
    {"S freezes|freeze", Predicate::Freezes, Due::Ever},
    {"C freezes|freeze", Predicate::Freezes, Due::Ever},
    {"network of W fails", Predicate::LosesNetwork, Due::Ever},
    {"W '|’ s network fails", Predicate::LosesNetwork, Due::Ever},
    {"C connects|connect", Predicate::Connects, Due::Ever},
    {"C creates|deletes|sets|changes|reads P", Predicate::Calls, Due::Ever},
    {"C writes|reads $", Predicate::Calls, Due::Ever},
    {"C releases|release the lock", Predicate::Releases, Due::Ever},
    {"the new? leader W", Predicate::IsCalledLeader},
    {"the new? leader , W ,", Predicate::IsCalledLeader},
    {"the new? leader is W $", Predicate::Leads},
};
/// "S1 ends at 2.2, S2 at 1.9".
constexpr Form kEndsToo{"S at Z $", Predicate::EndsAt};

/// One attempt to read a form at a word.
class Reading {
public:
    Reading(const Words& words, std::size_t first) : m_words(words), m_first(first), m_at(first) {}

    /// Returns a claim for each subject, or none if the form does not match here.
    std::vector<Claim> claims(const Form& form, std::string_view text) {
        for (std::string_view pattern = form.pattern; !pattern.empty();) {
            std::string_view part = takeUpTo(pattern, ' ');
            const bool optional = part.ends_with('?');
            part.remove_suffix(optional ? 1 : 0);
            const std::size_t before = m_at;
            while (m_at > m_first && is("still|now|already|also|both|all|alone|just|again|only|finally|together"))
                ++m_at;
            if (take(part)) continue;
            if (!optional) return {};
            m_at = before;
        }
        m_claim.fact = form.fact;
        m_claim.due = form.due;
        m_claim.words = text.substr(m_words[m_first].at, m_words[m_at - 1].end - m_words[m_first].at);
        std::vector<Claim> all(m_subjects.size(), m_claim);
        for (std::size_t i = 0; i < all.size(); ++i) all[i].who = m_subjects[i];
        return all;
    }

private:
    bool is(std::string_view choices) const { return m_at < m_words.size() && isOneOf(m_words[m_at].text, choices); }
    bool isKind(std::size_t i, Word::Kind kind) const { return i < m_words.size() && m_words[i].kind == kind; }
    ActorId actorAt(std::size_t i) const {
        const auto id = static_cast<std::int32_t>(m_words[i].value);
        if (!isKind(i, Word::Kind::Server)) return ClientId{id};
        return m_words[i].server ? m_words[i].server : ServerId{kMaxServers + 1};  // in no ensemble
    }

    bool take(std::string_view part) {
        if (part == "S" || part == "C") return takeSubjects(part == "S" ? Word::Kind::Server : Word::Kind::Client);
        if (part == "I") return takePronoun();
        if (part == "$") return m_at == m_words.size() || is(".|!|;|:|,|and|but|too");
        const Word::Kind kind = isOneOf(part, "W|O") ? Word::Kind::Server
                                : part == "Z"        ? Word::Kind::Zxid
                                : part == "N"        ? Word::Kind::Number
                                                     : Word::Kind::Path;
        if (isOneOf(part, "W|O|Z|N|P") ? !isKind(m_at, kind) : !is(part)) return false;
        if (part == "W") m_subjects = {actorAt(m_at)};
        if (part == "O") m_claim.other = actorAt(m_at).server();
        if (part == "Z" || part == "N") m_claim.number = m_words[m_at].value;
        if (part == "P") m_claim.path = m_words[m_at].text;
        ++m_at;
        return true;
    }

    /// "S1", "S1 and S2", "S1, S2 and S3", where a clause begins: "the disk of S1 is down" says nothing of S1.
    bool takeSubjects(Word::Kind kind) {
        if (!isKind(m_at, kind)) return false;
        std::size_t front = m_at;
        while (front > 0 &&
               isOneOf(m_words[front - 1].text, "now|then|next|only|here|still|because|the|new|leader|client"))
            --front;
        const bool continuesList =
            front == m_at && front >= 2 && isKind(front - 2, kind) && isOneOf(m_words[front - 1].text, ",|and");
        if (!opensClause(m_words, front) || continuesList) return false;
        m_subjects = {actorAt(m_at++)};
        std::vector<ActorId> list = m_subjects;
        for (std::size_t i = m_at; isKind(i + 1, kind) && isOneOf(m_words[i].text, ",|and"); i += 2) {
            list.push_back(actorAt(i + 1));
            if (m_words[i].text != "and") continue;
            m_subjects = list, m_at = i + 2;
            break;
        }
        return true;
    }

    /// Only where the sentence begins with a server and has named no other.
    bool takePronoun() {
        if (!is("it|its") || !opensClause(m_words, m_at)) return false;
        std::size_t subject = stretchAround(m_words, m_at, ".|!|?").first;
        if (m_words[subject].text == "only") ++subject;
        for (std::size_t i = subject + 1; i < m_at; ++i)
            if (isKind(i, Word::Kind::Server) || isKind(i, Word::Kind::Client) || m_words[i].text == "leader")
                return false;
        if (!isKind(subject, Word::Kind::Server)) return false;
        m_subjects = {actorAt(subject)};
        ++m_at;
        return true;
    }

    const Words& m_words;
    std::size_t m_first, m_at;
    std::vector<ActorId> m_subjects;
    Claim m_claim;
};

std::vector<Claim> formAt(const Words& words, std::size_t i, std::string_view text, bool afterEnd) {
    for (const Form& form : kForms)
        if (std::vector<Claim> claims = Reading(words, i).claims(form, text); !claims.empty()) return claims;
    return afterEnd ? Reading(words, i).claims(kEndsToo, text) : std::vector<Claim>();
}

/// A zxid that nobody has, or that would come, need not exist. Servers and clients must, whatever is said of them.
std::optional<Claim> existenceOf(const Mention& named, const Word& word) {
    const bool isActor = named.kind == Mention::Kind::Server || named.kind == Mention::Kind::Client;
    const Epoch epoch = Zxid{named.value}.epoch();
    const bool mayBeNoZxid = named.kind == Mention::Kind::Zxid && (epoch == 0 || (epoch == 3 && word.nearRelease));
    if (!isActor && (word.negated || word.mood == Mood::Unreal || mayBeNoZxid)) return std::nullopt;
    const Due due = word.negated || word.mood >= Mood::Future             ? Due::Ever
                    : word.states && word.mood == Mood::Plain && !isActor ? Due::Now
                                                                          : Due::Soon;
    return Claim{Predicate::Exists, named.kind == Mention::Kind::Client && !word.states ? Due::Ever : due, named.name(),
                 named};
}

}  // namespace
}  // namespace prose

std::string Mention::name() const {
    if (kind == Kind::Zxid) return toString(Zxid{value});
    return (kind == Kind::Server ? "S" : kind == Kind::Client ? "C" : "epoch ") + std::to_string(value);
}

std::vector<Mention> mentionsIn(std::string_view text) {
    const prose::Words words = prose::wordsOf(text);
    std::vector<Mention> all;
    for (std::size_t i = 0; i < words.size(); ++i)
        if (const std::optional<Mention> named = prose::mentionAt(words, i)) all.push_back(*named);
    return all;
}

std::vector<Mention> mentionsMissing(std::string_view text, std::string_view other) {
    const prose::Words theirs = prose::wordsOf(other);
    std::vector<Mention> missing;
    for (const Mention& named : mentionsIn(text)) {
        const std::string word = prose::wordsOf(text.substr(named.at, named.end - named.at)).front().text;
        const bool isTold = std::ranges::any_of(
            missing, [&](const Mention& m) { return m.kind == named.kind && m.value == named.value; });
        if (!isTold && std::ranges::count(theirs, word, &prose::Word::text) == 0) missing.push_back(named);
    }
    return missing;
}

std::vector<Claim> claimsIn(std::string_view text, const MyIds& myIds) {
    using prose::Mood;
    constexpr std::size_t kMostWords = 1000;  // moods cost the square of a sentence's length, and no class reads more
    prose::Words words = prose::wordsOf(text, myIds);
    words.resize(std::min(words.size(), kMostWords));
    prose::findMoods(words);
    std::vector<Claim> all;
    bool afterEnd = false;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const Mood mood = words[i].mood;
        afterEnd = afterEnd && words[i].text != ".";
        if (const std::optional<Mention> named = prose::mentionAt(words, i))
            if (std::optional<Claim> claim = prose::existenceOf(*named, words[i])) all.push_back(std::move(*claim));
        for (Claim& claim : prose::formAt(words, i, text, afterEnd)) {
            const bool happens = claim.due == Claim::Due::Ever;
            afterEnd = claim.fact == Claim::Predicate::EndsAt;
            if (happens) prose::weaken(words, i, words.size(), Mood::Announced);
            if (mood > (happens ? Mood::Future : Mood::Announced)) continue;
            if (words[i].negated && claim.fact == Claim::Predicate::IsElected) continue;
            if (mood != Mood::Future && (happens || mood == Mood::Announced)) claim.due = Claim::Due::Soon;
            all.push_back(std::move(claim));
        }
    }
    return all;
}

}  // namespace zab
