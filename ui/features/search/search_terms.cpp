// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/search/search_terms.h"

#include "ui/features/search/search_vocabulary.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <utility>

namespace zab {
namespace {

/// Makes the forms of a word equal; the result need not be a word: "expires" and "expired" become "expir".
QString englishStem(QString word) {
    const auto cut = [&](QStringView ending) {
        const bool fits = word.size() >= ending.size() + 3 && word.endsWith(ending);
        if (fits) word.chop(ending.size());
        return fits;
    };
    if (cut(u"ies") || cut(u"ied")) return word + QLatin1Char('y');
    if (!word.endsWith(u"ss") && !word.endsWith(u"us")) cut(u"s");
    if (!cut(u"ing") && !word.endsWith(u"eed") && !cut(u"ed")) cut(u"ly");
    cut(u"e");
    if (word.size() > 3 && word.back().isLetter() && word.back() == word.at(word.size() - 2)) word.chop(1);
    return word;
}

/// A Latin word, a number or one Chinese character.
struct TextUnit {
    QString word, stem;
    bool isHan = false;
};

/// Split at punctuation that no phrase spans. Spaces, hyphens and apostrophes only separate units.
std::vector<std::vector<TextUnit>> clausesOfText(const QString& text) {
    // Without "sc=", a script includes the punctuation that it uses, and that changes with the version of Unicode.
    static const QRegularExpression unit(QStringLiteral(R"((\p{sc=Han})|([\p{sc=Latin}0-9]+)|[,;:.?!\n。、])"));
    std::vector<std::vector<TextUnit>> clauses(1);
    for (auto all = unit.globalMatch(text.normalized(QString::NormalizationForm_KC).toCaseFolded()); all.hasNext();) {
        const QRegularExpressionMatch match = all.next();
        const QString word = match.captured();
        if (match.capturedLength(1) > 0) clauses.back().push_back({word, word, true});
        else if (match.capturedLength(2) > 0) clauses.back().push_back({word, englishStem(word), false});
        else clauses.emplace_back();
    }
    return clauses;
}

struct SearchVocabulary {
    SearchVocabulary() {
        const QString synonyms = QString::fromUtf8(kSearchSynonyms).replace(QLatin1String("\n "), QLatin1String(" "));
        for (const QString& line : synonyms.split(QLatin1Char('\n'), Qt::SkipEmptyParts)) {
            const QStringList words = line.split(QLatin1Char(' '), Qt::SkipEmptyParts);
            for (const QString& word : words) {
                add(word) << englishStem(words.front());
                spellings.emplace_back(word, englishStem(words.front()));
            }
        }
        for (const QString& word : QString::fromUtf8(kSearchStopWords).simplified().split(QLatin1Char(' '))) add(word);
    }

    QStringList& add(const QString& phrase) {
        QString key;
        const auto clauses = clausesOfText(phrase);
        for (const TextUnit& unit : clauses.front()) {
            beginnings.insert(key);
            key += unit.stem + QLatin1Char(' ');
        }
        return meanings[key];
    }

    /// The longest phrase that starts at `from`: its number of units (0 if there is none) and its meanings.
    std::pair<std::size_t, QStringList> phraseAt(const std::vector<TextUnit>& units, std::size_t from) const {
        std::pair<std::size_t, QStringList> longest;
        QString key;
        for (std::size_t at = from; at < units.size() && beginnings.contains(key); ++at) {
            key += units[at].stem + QLatin1Char(' ');
            if (const auto found = meanings.find(key); found != meanings.end()) longest = {at - from + 1, *found};
        }
        return longest;
    }

    QHash<QString, QStringList> meanings;                ///< by the stems of a phrase; empty for a stop word
    QSet<QString> beginnings;                            ///< keys that a longer phrase continues
    std::vector<std::pair<QString, QString>> spellings;  ///< each word as the table has it, with its meaning
};

const SearchVocabulary& searchVocabulary() {
    static const SearchVocabulary vocabulary;
    return vocabulary;
}

void addCharacterPairs(const QString& chinese, std::vector<SearchTerm>& terms) {
    constexpr double kSingle = 0.25, kPair = 0.6;
    if (chinese.size() == 1) terms.push_back({chinese, {chinese}, kSingle});
    for (qsizetype at = 0; at + 1 < chinese.size(); ++at)
        terms.push_back({chinese.mid(at, 2), {chinese.mid(at, 2)}, kPair});
}

void addTermsOfClause(const std::vector<TextUnit>& units, std::vector<SearchTerm>& terms) {
    constexpr double kProductName = 0.25;
    QString unknown;
    for (std::size_t at = 0; at < units.size();) {
        auto [length, meanings] = searchVocabulary().phraseAt(units, at);
        if (length == 0 && units[at].isHan) {
            unknown += units[at++].word;
            continue;
        }
        addCharacterPairs(std::exchange(unknown, {}), terms);
        if (length == 0) meanings << units[at].stem;
        QString word;
        for (const std::size_t end = at + std::max<std::size_t>(length, 1); at < end; ++at) word += units[at].word;
        if (!meanings.isEmpty()) terms.push_back({word, meanings, meanings.front() == u"zookeeper" ? kProductName : 1});
    }
    addCharacterPairs(unknown, terms);
}

}  // namespace

std::vector<SearchTerm> searchTermsOf(const QString& text) {
    std::vector<SearchTerm> terms;
    for (const std::vector<TextUnit>& clause : clausesOfText(text)) addTermsOfClause(clause, terms);
    return terms;
}

QStringList searchMeaningsStartingWith(const QString& start) {
    QStringList found;
    for (const auto& [word, meaning] : searchVocabulary().spellings)
        if (word.startsWith(start)) found << meaning;
    return found;
}

}  // namespace zab
