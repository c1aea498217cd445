// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/line_reader.h"

#include "engine/script/language/words.h"
#include "engine/zookeeper/tree/paths.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>
#include <charconv>

namespace zab::script {
namespace {

bool lettersThenDigits(const Token& t, char letter) {
    const std::size_t digits = t.text.starts_with("S-") ? 2 : 1;
    return t.kind == Token::Kind::Word && t.text.size() > digits && t.text[0] == letter &&
           t.text.find_first_not_of("0123456789", digits) == std::string::npos;
}

/// The known rule that looks most like `name`, for an error.
std::string nearestRule(std::string_view name) {
    std::string best;
    std::size_t bestCommon = 0;
    for (int i = 1; i < static_cast<int>(RuleId::Count_); ++i) {
        const std::string_view id = ruleInfo(static_cast<RuleId>(i)).id;
        const auto different = std::mismatch(id.begin(), id.end(), name.begin(), name.end());
        const auto common = static_cast<std::size_t>(different.first - id.begin());
        if (common > bestCommon) best = id, bestCommon = common;
    }
    return bestCommon >= 3 ? best : std::string();
}

auto takeParsedWord(LineReader& line, auto parse, const Phrase& what) {
    const auto value = line.peek().kind == Token::Kind::Word ? parse(line.peek().text) : std::nullopt;
    if (!value) line.failExpected(what);
    line.take();
    return *value;
}

}  // namespace

bool LineReader::isWord(std::string_view word, std::size_t ahead) const {
    return peek(ahead).kind == Token::Kind::Word && sameWord(peek(ahead).text, word);
}

namespace {

/// A comma or the like behind a path is no part of it, unless another one followed: without quotes it would be lost the next time.
bool losesItsEnd(const std::string& word) {
    if (!word.starts_with('/') || (word.back() != ',' && word.back() != ';' && static_cast<unsigned char>(word.back()) < 0x80)) return false;
    std::string_view line = word;
    return takeLine(line).front().text != word;
}

}  // namespace

std::string LineReader::text() const {
    std::string out;
    for (std::size_t i = m_at; m_tokens[i].kind != Token::Kind::End; ++i) {
        const bool needsQuotes = m_tokens[i].kind == Token::Kind::String || (m_tokens[i].kind == Token::Kind::Word && losesItsEnd(m_tokens[i].text));
        out += (out.empty() ? "" : " ") + (needsQuotes ? quoted(m_tokens[i].text) : m_tokens[i].text);
    }
    return out;
}

bool LineReader::acceptWord(std::string_view word) {
    if (!isWord(word)) return false;
    ++m_at;
    return true;
}

std::string LineReader::acceptOneOf(std::initializer_list<std::string_view> words) {
    for (const std::string_view word : words)
        if (acceptWord(word)) return std::string(word);
    return {};
}

bool LineReader::acceptSign(char sign) {
    if (peek().kind != Token::Kind::Sign || peek().text[0] != sign) return false;
    ++m_at;
    return true;
}

void LineReader::expectWord(std::string_view word) {
    if (!acceptWord(word)) failExpected("'" + std::string(word) + "'");
}

bool LineReader::atText() {
    m_textMissing = peek().kind == Token::Kind::String ? SIZE_MAX : m_at;
    return m_textMissing == SIZE_MAX;
}

void LineReader::expectEnd() const {
    if ((isServer() || isClient()) && m_at > 0 && peek().text[0] == m_tokens[m_at - 1].text[0]) fail(peek(), say::oneActorInLine(peek().text));   // "crash S1 S2"
    if (!atEnd()) failExpected(m_at == m_textMissing ? say::textOrEnd : say::endOfLine);
}

void LineReader::failExpected(const Phrase& what) const { fail(peek(), say::expectedFound(what, nameOf(peek()))); }

void LineReader::fail(const Token& where, Phrase why) const { throw ParseFailure{where.column, std::move(why)}; }

std::int64_t LineReader::number(const Phrase& what, std::int64_t min, std::int64_t max) {
    const std::string_view text = peek().kind == Token::Kind::Word ? std::string_view(peek().text) : std::string_view();
    const bool minus = min < 0 && text.starts_with('-');
    const auto digits = parseNumber(text.substr(minus ? 1 : 0));
    const std::int64_t v = minus ? -digits.value_or(0) : digits.value_or(0);
    if (!digits || v < min || v > max) failExpected(say::numberFromTo(what, min, max));
    ++m_at;
    return v;
}

std::uint64_t LineReader::seed() { return takeParsedWord(*this, parseSeed, say::aSeed); }

/// A number and its unit, which many people write apart: "2 s", "5 %".
template <class Read>
auto LineReader::measure(Read read) {
    const bool word = peek().kind == Token::Kind::Word, two = word && peek(1).kind == Token::Kind::Word;
    auto value = word ? read(peek().text) : std::nullopt;
    if (value) ++m_at;
    else if (two && (value = read(peek().text + peek(1).text))) m_at += 2;
    return value;
}

std::optional<SimTime> LineReader::acceptTime() { return measure(parseTime); }

SimTime LineReader::time(const Phrase& what, SimTime min, bool inMillis) {
    const Token where = peek();
    auto v = acceptTime();
    if (!v && inMillis && parseNumber(where.text)) v = msec(number(what, 0, kLongestTime.us / 1000));
    if (!v) failExpected(say::timeSuchAs(what));
    if (*v < min) fail(where, say::mustBeAtLeast(what, timeText(min)));
    return *v;
}

bool LineReader::ticks(SimTime& tick, int& initLimit, int& syncLimit) {
    if (acceptWord("tick")) tick = time(say::aTick, msec(10));
    else if (acceptWord("tickTime")) tick = time(say::aTick, msec(10), true);
    else if (!acceptOneOf({"init-limit", "initLimit"}).empty()) initLimit = static_cast<int>(number(say::ticks, 1, 100000));
    else if (!acceptOneOf({"sync-limit", "syncLimit"}).empty()) syncLimit = static_cast<int>(number(say::ticks, 1, 100000));
    else return false;
    return true;
}

std::int64_t LineReader::percent() {
    const auto v = measure(parsePercent);
    if (!v) failExpected(say::aPercentage);
    return *v;
}

std::uint32_t LineReader::mark() {
    const std::string& text = peek().text;
    std::uint32_t v = 0;
    const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), v, 16);
    if (peek().kind != Token::Kind::Word || text.size() != 8 || problem != std::errc() || end != text.data() + text.size()) failExpected(say::aMark);
    ++m_at;
    return v;
}

Zxid LineReader::zxid() { return takeParsedWord(*this, parseZxid, say::aZxid); }

double LineReader::factor() { return takeParsedWord(*this, parseFactor, say::aFactor); }

bool LineReader::yesNo() {
    if (acceptWord("yes") || acceptWord("true")) return true;
    if (acceptWord("no") || acceptWord("false")) return false;
    failExpected(say::yesOrNo);
}

std::string LineReader::string(const Phrase& what) {
    if (peek().kind != Token::Kind::String) failExpected(say::inQuotes(what));
    return take().text;
}

std::string LineReader::path() {
    const Token& t = peek();
    const bool quotedPath = t.kind == Token::Kind::String;
    if (!quotedPath && (t.kind != Token::Kind::Word || t.text[0] != '/')) failExpected(say::aPath);
    return take().text;
}

std::string LineReader::validPath() {
    const Token where = peek();
    std::string p = path();
    if (!isValidPath(p)) fail(where, say::pathIsRefused);
    return p;
}

std::vector<LineReader> LineReader::oneForEach() const {
    constexpr std::string_view several[] = {"crash", "freeze", "thaw", "force", "fsync", "copy", "wipe", "fill", "free", "clock", "processor"};
    const bool known = std::any_of(std::begin(several), std::end(several), [this](std::string_view word) { return isWord(word); });
    const std::size_t first = m_at + (isWord("force") ? 2 : 1);
    if (known && !isWord("fsync") && isWord("all", first - m_at)) {
        LineReader named = *this;
        const Token all = named.m_tokens[first];
        named.m_tokens.erase(named.m_tokens.begin() + static_cast<std::ptrdiff_t>(first));
        for (int i = m_scenario->ensemble.serverCount(); i > 0; --i)
            named.m_tokens.insert(named.m_tokens.begin() + static_cast<std::ptrdiff_t>(first), {Token::Kind::Word, m_scenario->ensemble.myIds.name(ServerId{i}), all.column});
        return named.oneForEach();
    }
    const char letter = isClient(first - m_at) ? 'C' : 'S';
    std::size_t end = first;
    while (known && lettersThenDigits(peek(end - m_at), letter)) ++end;
    std::vector<LineReader> each;
    for (std::size_t one = first; one < end; ++one) {
        each.push_back(*this);
        std::vector<Token>& tokens = each.back().m_tokens;
        tokens.erase(tokens.begin() + static_cast<std::ptrdiff_t>(one) + 1, tokens.begin() + static_cast<std::ptrdiff_t>(end));
        tokens.erase(tokens.begin() + static_cast<std::ptrdiff_t>(first), tokens.begin() + static_cast<std::ptrdiff_t>(one));
    }
    if (each.empty()) each.push_back(*this);
    return each;
}

bool LineReader::isServer(std::size_t ahead) const { return lettersThenDigits(peek(ahead), 'S'); }
bool LineReader::isClient(std::size_t ahead) const { return lettersThenDigits(peek(ahead), 'C'); }

Phrase LineReader::serverRange() const {
    const int n = m_scenario->ensemble.serverCount();
    if (n == 0) return say::afterServersLine;
    const MyIds& ids = m_scenario->ensemble.myIds;
    if (ids.areRanks() && n > 1) return say::fromTo("S1", ids.name(ServerId{n}));
    std::string names;
    for (int i = 1; i <= n; ++i) names.append(i > 1 ? ", " : "").append(ids.name(ServerId{i}));
    return names;
}

ServerId LineReader::serverFrom(std::string_view text, const Token& token) const {
    const ServerId server = m_scenario->ensemble.myIds.named(text);
    const bool mayBeAdded = server && server.value <= m_scenario->maxServers;
    if (!m_scenario->ensemble.has(server) && !mayBeAdded) fail(token, say::expectedFound(say::aServer(serverRange()), nameOf(token)));
    return server;
}

ServerId LineReader::server() {
    const Token& t = peek();
    const ServerId s = serverFrom(t.kind == Token::Kind::Word ? std::string_view(t.text) : std::string_view(), t);
    ++m_at;
    return s;
}

std::vector<ServerId> LineReader::servers() {
    std::vector<ServerId> list;
    if (m_scenario->ensemble.serverCount() > 0 && acceptWord("all")) {
        for (int i = 1; i <= m_scenario->ensemble.serverCount(); ++i) list.push_back(ServerId{i});
        return list;
    }
    do {
        const Token& t = peek();
        const ServerId s = server();
        if (std::find(list.begin(), list.end(), s) != list.end()) fail(t, say::standsHereTwice(nameOf(t)));
        list.push_back(s);
    } while (isServer());
    return list;
}

void LineReader::link(ServerId& a, ServerId& b) {
    const Token& t = peek();
    ActorId one, other;
    line(one, other);
    if (one.isClient() || other.isClient()) fail(t, say::expectedFound(say::aServer(serverRange()), nameOf(t)));
    a = one.server();
    b = other.server();
}

void LineReader::line(ActorId& a, ActorId& b) {
    const Token& t = peek();
    const std::string_view text = t.kind == Token::Kind::Word ? std::string_view(t.text) : std::string_view();
    const std::size_t dash = dashOfLink(text);
    const auto end = [&](std::string_view name) -> ActorId {
        if (!name.starts_with('C')) return serverFrom(name, t);
        const auto v = parseNumber(name.substr(1));
        if (!v || *v < 1 || *v > kMostClients) fail(t, say::expectedFound(say::aClient(kMostOwnClients), nameOf(t)));
        return ClientId{static_cast<std::int32_t>(*v)};
    };
    a = end(text.substr(0, dash));
    b = dash == std::string_view::npos ? ActorId() : a.isClient() ? serverFrom(text.substr(dash + 1), t) : end(text.substr(dash + 1));
    if (a == b) fail(t, say::linkJoinsTwo);
    ++m_at;
    if (b == ActorId() && (isServer() || (a.isServer() && isClient()))) fail(peek(), say::linkIsWritten(std::string(text) + "-" + peek().text));
}

bool LineReader::isClientRange() const {
    const Token& t = peek();
    const std::size_t dash = t.kind == Token::Kind::Word ? t.text.find('-') : std::string::npos;
    return dash != std::string::npos && dash > 1 && t.text[0] == 'C' && t.text.find_first_not_of("0123456789", 1) == dash;
}

ClientId LineReader::clients(ClientId& last) {
    if (!isClientRange()) return client();
    const std::string_view text = peek().text;
    const std::size_t dash = text.find('-');
    const auto from = parseNumber(text.substr(1, dash - 1));
    const auto to = text.substr(dash + 1).starts_with('C') ? parseNumber(text.substr(dash + 2)) : std::nullopt;
    if (!from || !to || *from < 1 || *to > kMostOwnClients || *from >= *to) failExpected(say::severalClients(kMostOwnClients));
    ++m_at;
    last = ClientId{static_cast<std::int32_t>(*to)};
    return ClientId{static_cast<std::int32_t>(*from)};
}

ClientId LineReader::client() {
    const auto v = isClient() ? parseNumber(std::string_view(peek().text).substr(1)) : std::nullopt;
    if (!v || *v < 1 || *v > kMostClients) failExpected(say::aClient(kMostOwnClients));
    ++m_at;
    return ClientId{static_cast<std::int32_t>(*v)};
}

RuleId LineReader::rule() {
    const auto v = peek().kind == Token::Kind::Word ? byName<RuleId>(peek().text, [](RuleId r) { return ruleInfo(r).id; }, 1) : std::nullopt;
    if (!v) {
        const std::string nearest = nearestRule(peek().text);
        failExpected(nearest.empty() ? say::aRule : say::aRuleLike(nearest));
    }
    ++m_at;
    return *v;
}

}  // namespace zab::script
