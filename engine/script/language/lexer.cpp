// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/lexer.h"

#include "engine/core/base/phrases.h"
#include "engine/core/base/split.h"
#include "engine/core/base/utf8.h"
#include "engine/core/base/spelling.h"

#include <algorithm>

namespace zab::script {
namespace {

constexpr std::size_t kLongestName = 40;   // of a token in an error

int hexDigit(char c) {
    if (c >= '0' && c <= '9') return c - '0';
    if (c >= 'a' && c <= 'f') return c - 'a' + 10;
    if (c >= 'A' && c <= 'F') return c - 'A' + 10;
    return -1;
}

bool isSign(char c) { return c == '|' || c == '(' || c == ')'; }

bool isMargin(const Token& t);

class Lexer {
public:
    explicit Lexer(std::string_view text) : m_text(text) { look(); }

    std::vector<Token> run() {
        std::vector<Token> tokens;
        while (skipGap(), !atEnd() && m_plain != '#') {
            if (tokens.size() < 3 && (tokens.empty() || isMargin(tokens.front())) && property(tokens)) break;
            tokens.push_back(next());
            if (tokens.size() > 1) continue;
            m_ofSavedRun = tokens.front().text == "at";
            tokens.front().isKey = m_plain == '=' || (m_plain == ' ' && plainBehind() == '=');
        }
        tokens.push_back({Token::Kind::End, {}, m_column});
        m_inComment = true;
        while (!atEnd()) advance();   // a comment, too, must be text, but in any encoding
        return tokens;
    }

    /// What stands behind the line and its end.
    std::string_view rest() const {
        const std::string_view all = m_text.substr(m_at);
        return all.substr(all.starts_with("\r\n") ? 2 : m_size);
    }

private:
    /// A line that only a zoo.cfg has is its key and one string, for quotes, commas and semicolons mean nothing there.
    bool property(std::vector<Token>& tokens) {
        Lexer ahead = *this;
        const auto skip = [&](std::string_view signs) {
            bool assigns = false;
            for (; !ahead.atEnd() && signs.find(ahead.m_plain) != signs.npos; ahead.advance()) assigns |= ahead.m_plain == '=';
            return assigns;
        };
        const auto upTo = [&](Token::Kind kind, std::string_view signs) {
            Token t{kind, {}, ahead.m_column};
            for (; !ahead.atEnd() && signs.find(ahead.m_plain) == signs.npos; ahead.advance())
                if (ahead.m_plain != kUnseen) t.text += ahead.m_plain ? std::string_view(&ahead.m_plain, 1) : m_text.substr(ahead.m_at, ahead.m_size);
            t.text.erase(t.text.find_last_not_of(' ') + 1);
            return t;
        };
        Token key = upTo(Token::Kind::Word, " =:");
        key.isKey = skip(" =:");
        if (!isOfZooCfg(key)) return false;
        tokens.push_back(std::move(key));
        tokens.push_back(upTo(Token::Kind::String, "#"));
        *this = ahead;
        return true;
    }

    Token next() {
        if (!closersOf(m_char).empty()) return string();
        Token t{Token::Kind::Sign, {}, m_column};
        if (isSign(m_plain)) {
            t.text = m_plain;
            advance();
            return t;
        }
        t.kind = Token::Kind::Word;
        if (m_char == '/') path(t.text);
        else word(t.text);
        return t;
    }

    /// A path keeps its letters, whatever they are, up to a blank, a double quote or a plain sign.
    void path(std::string& text) {
        for (; !atEnd() && m_plain != ' ' && !endsPath(); advance())
            if (m_plain != kUnseen || isJoiner(m_char)) text += m_text.substr(m_at, m_size);
        if (!atEnd() && (m_plain == '.' || m_plain == '!')) advance();
    }

    bool endsPath() const {
        const bool single = m_char == '\'' || (m_char >= 0x2018 && m_char <= 0x201a);
        if (!closersOf(m_char).empty() && !single) return true;
        if (m_char < 0x80 && m_plain != ',' && m_plain != ';') return isSign(m_plain);
        const bool punctuates = m_plain == ',' || m_plain == ';' || (m_char >= 0x80 && (m_plain == ':' || m_plain == '.' || m_plain == '!'));
        const char after = plainBehind();
        return punctuates && (after == '"' || after == ' ') && !(m_ofSavedRun && m_char < 0x80);   // a lab has written such names without quotes
    }

    void word(std::string& text) {
        for (; !atEnd() && m_plain != ' ' && !isSign(m_plain) && closersOf(m_char).empty() && !separates(text); advance()) {
            if (m_plain == kUnseen) continue;
            if (m_plain) text += m_plain == '~' ? '-' : m_plain;   // S1～S2
            else text += m_text.substr(m_at, m_size);
        }
    }

    /// No sign is needed between two words, and none does harm.
    bool separates(const std::string& word) const {
        if (m_plain == ';') return true;
        const char after = plainBehind();
        const bool inNumber = !word.empty() && isDigit(word.back()) && isDigit(after);
        if (m_plain == ',' && inNumber && word.find('.') == std::string::npos) throw ParseFailure{m_column, say::commaInNumber};
        if (m_plain == ',') return true;
        if (m_plain != ':' && m_plain != '=') return false;
        return after == ' ' || after == '"' || (m_plain == ':' && !isDigit(after)) || word.find_first_of("0123456789") == std::string::npos;   // not in S1=2
    }

    void skipGap() {
        int ended = 0;   // column of a semicolon
        for (; !atEnd() && (m_plain == ' ' || m_plain == kUnseen || m_plain == ',' || m_plain == ';' || m_plain == ':' || m_plain == '='); advance())
            if (m_plain == ';') ended = m_column;
        if (ended && !atEnd() && m_plain != '#') throw ParseFailure{ended, say::oneCommandInLine};
    }

    Token string() {
        Token t{Token::Kind::String, {}, m_column};
        const std::string opened(m_text.substr(m_at, m_size));
        const std::u32string_view closers = closersOf(m_char);
        advance();
        std::string last;
        while (closers.find(m_char) == closers.npos) {
            if (endsLine(m_char, true)) failOpen(t, opened, last);
            if (m_char == '\\') {
                t.text += escape();
                continue;
            }
            const std::string_view bytes = m_text.substr(m_at, m_size);
            if (m_plain != ' ') last = closersOf(m_char).empty() ? "" : bytes;
            t.text += bytes;
            advance();
        }
        advance();
        return t;
    }

    [[noreturn]] static void failOpen(const Token& t, const std::string& opened, const std::string& last) {
        if (last.empty()) throw ParseFailure{t.column, say::noClosingQuote};
        throw ParseFailure{t.column, say::quotesOfTwoKinds(opened, last)};
    }

    char escape() {
        const int column = m_column;
        advance();
        const auto digit = [&](std::size_t i) { return m_at + i < m_text.size() ? hexDigit(m_text[m_at + i]) : -1; };
        if (m_char == 'x' && digit(1) >= 0 && digit(2) >= 0) {
            const int value = digit(1) * 16 + digit(2);
            for (int i = 0; i < 3; ++i) advance();
            return static_cast<char>(value);
        }
        const char32_t c = m_char;
        if (c != 'n' && c != 't' && c != '"' && c != '\\') throw ParseFailure{column, say::badEscape};
        advance();
        return c == 'n' ? '\n' : c == 't' ? '\t' : static_cast<char>(c);
    }

    bool atEnd() const { return m_size == 0 || endsLine(m_char, false); }

    /// The plain form of the next character; ' ' at the end of the line.
    char plainBehind() const {
        const std::string_view behind = m_text.substr(m_at + m_size);
        const std::size_t n = utf8Length(behind);
        const char32_t c = n ? utf8Character(behind, n) : ' ';
        return endsLine(c, false) ? ' ' : !closersOf(c).empty() ? '"' : plainForm(c);
    }

    void advance() {
        m_at += m_size;
        ++m_column;
        look();
    }

    void look() {
        const std::string_view here = m_text.substr(m_at);
        m_size = utf8Length(here);
        if (m_size == 0 && !here.empty()) {
            if (!m_inComment) throw ParseFailure{m_column, say::isNotUtf8};
            // The rest is taken as one character, since its bytes could spell a Unicode line separator by chance.
            while (m_size < here.size() && static_cast<unsigned char>(here[m_size]) >= 0x20) ++m_size;
            m_char = U'\ufffd';
            return;
        }
        m_char = m_size ? utf8Character(here, m_size) : '\n';
        if ((m_char < 0x20 && m_char != '\t' && !endsLine(m_char, true)) || m_char == 0x7f) throw ParseFailure{m_column, say::controlCharacter};
        m_plain = plainForm(m_char);
    }

    std::string_view m_text;
    std::size_t m_at = 0, m_size = 0;   // of the present character; size 0 behind the last one
    int m_column = 1;
    char32_t m_char = 0;
    char m_plain = 0;
    bool m_inComment = false;
    bool m_ofSavedRun = false;   // "at 4.2s after 17 ..."
};

/// What was copied along from the margin: line numbers, bullets, prompts. No line of the language begins like that.
bool isMargin(const Token& t) {
    if (t.kind != Token::Kind::Word) return false;
    for (const std::string_view number : {"一", "二", "三", "四", "五", "六", "七", "八", "九", "十"})
        if (t.text == number) return true;
    const std::size_t digits = std::min(t.text.find_first_not_of("0123456789"), t.text.size());
    return digits > 0 ? digits == t.text.size() || t.text.substr(digits) == "." : t.text.find_first_not_of("*->$") == std::string::npos;
}

void dropMargin(std::vector<Token>& tokens) {
    const bool inBrackets = tokens.size() > 3 && tokens[0].text == "(" && tokens[2].text == ")";
    if (inBrackets && isMargin(tokens[1])) tokens.erase(tokens.begin(), tokens.begin() + 3);
    if (!isMargin(tokens.front())) return;
    const bool ruled = isDigit(tokens.front().text[0]) && tokens[1].kind == Token::Kind::Sign && tokens[1].text != "(";   // "12 |", "12)"
    tokens.erase(tokens.begin(), tokens.begin() + (ruled ? 2 : 1));
}

/// "c1", "s1-s2" and "s1=2" are C1, S1-S2 and S1=2.
void raiseIds(std::string& word) {
    if (word.size() < 2 || isDigit(word[0]) || !isDigit(word[1]) || word.find_first_not_of("scSC0123456789-=") != std::string::npos) return;
    for (char& c : word) c = c == 's' ? 'S' : c == 'c' ? 'C' : c;
}

}  // namespace

std::vector<Token> takeLine(std::string_view& text) {
    Lexer lexer(text);
    std::vector<Token> tokens = lexer.run();
    text = lexer.rest();
    dropMargin(tokens);
    if (tokens.size() > 1) {   // the end of a sentence
        Token& last = tokens[tokens.size() - 2];
        const bool word = last.kind == Token::Kind::Word && last.text[0] != '/' && last.text.size() > 1;
        if (word && (last.text.ends_with('!') || (last.text.ends_with('.') && !last.text.ends_with("..")))) last.text.pop_back();
        const bool behindText = tokens.size() > 2 && tokens[tokens.size() - 3].kind == Token::Kind::String;
        if (behindText && last.kind != Token::Kind::String && last.text == ".") tokens.erase(tokens.end() - 2);
    }
    for (Token& t : tokens)
        if (t.kind == Token::Kind::Word) raiseIds(t.text);
    return tokens;
}

std::string quoted(std::string_view text) {
    constexpr char digits[] = "0123456789abcdef";
    std::string out = "\"";
    while (!text.empty()) {
        const std::size_t n = utf8Length(text);
        const auto c = static_cast<unsigned char>(text[0]);
        if (c == '"' || c == '\\') {
            out += '\\';
            out += text[0];
        } else if (c == '\n' || c == '\t') {
            out += c == '\n' ? "\\n" : "\\t";
        } else if (n == 0 || c < 0x20 || c == 0x7f) {
            out += "\\x";
            out += digits[c >> 4];
            out += digits[c & 15];
        } else {
            out += text.substr(0, n);
        }
        text.remove_prefix(n ? n : 1);
    }
    return out + '"';
}

Phrase nameOf(const Token& token) {
    if (token.kind == Token::Kind::End) return say::endOfLine;
    std::string_view text = token.text;
    std::string shown;
    while (!text.empty() && shown.size() < kLongestName) {
        const std::size_t n = utf8Length(text);
        const bool plain = n > 0 && static_cast<unsigned char>(text[0]) >= 0x20;
        shown += plain ? std::string(text.substr(0, n)) : "?";
        text.remove_prefix(plain ? n : 1);
    }
    if (!text.empty()) shown += "...";
    return token.kind == Token::Kind::String ? say::theString("\"" + shown + "\"") : Phrase("'" + shown + "'");
}

}  // namespace zab::script
