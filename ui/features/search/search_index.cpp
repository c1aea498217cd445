// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/search/search_index.h"

#include <QRegularExpression>
#include <QTranslator>

#include <algorithm>
#include <cmath>

namespace zab {
namespace {

constexpr double kSearchInTitle = 1, kSearchInKeywords = 0.8, kSearchInBody = 0.35;

/// One letter is missing, added or wrong, or two neighbors are swapped.
bool isOneTypoApart(QStringView a, QStringView b) {
    while (!a.isEmpty() && !b.isEmpty() && a.front() == b.front()) {
        a = a.mid(1);
        b = b.mid(1);
    }
    while (!a.isEmpty() && !b.isEmpty() && a.back() == b.back()) {
        a.chop(1);
        b.chop(1);
    }
    return (a.size() <= 1 && b.size() <= 1) || (a.size() == 2 && b.size() == 2 && a[0] == b[1] && a[1] == b[0]);
}

}  // namespace

SearchIndex::SearchIndex(const std::vector<SearchDocument>& documents) {
    static const QRegularExpression separator(QStringLiteral("[,;]"));
    QTranslator translator;
    const bool hasChinese = translator.load(QStringLiteral(":/i18n/zablab_zh_CN.qm"));
    for (const SearchDocument& document : documents) {
        const auto chinese = [&](const QString& text) {
            return hasChinese ? translator.translate(document.context, text.toUtf8().constData()) : QString();
        };
        Indexed indexed;
        // A word counts once per field, so a long text or a repeated keyword gains nothing.
        const auto addField = [&](const QStringList& texts, double strength, bool arePhrases) {
            Meanings all;
            for (const QString& text : texts) {
                const Meanings meanings = learn(text);
                all.insert(meanings.begin(), meanings.end());
                if (arePhrases && !meanings.empty()) indexed.phrases.push_back(meanings);
            }
            for (const QString& meaning : all) {
                double& sum = indexed.strength[meaning];
                sum += sum > 0 ? strength / 4 : strength;
            }
        };
        QStringList body = document.body;
        for (const QString& text : document.body) body << chinese(text);
        addField({document.title, chinese(document.title)}, kSearchInTitle, true);
        addField(document.keywords.split(separator), kSearchInKeywords, true);
        addField(body, kSearchInBody, false);
        for (const auto& [meaning, strength] : indexed.strength) m_spread[meaning] += std::min(strength, 1.0);
        m_documents.push_back(std::move(indexed));
    }
}

SearchIndex::Meanings SearchIndex::learn(const QString& text) {
    Meanings meanings;
    for (const SearchTerm& term : searchTermsOf(text)) {
        meanings.insert(term.meanings.front());
        m_spellings.emplace(term.word, term.meanings.front());
    }
    return meanings;
}

std::vector<SearchTerm> SearchIndex::termsOfQuestion(const QString& typed) const {
    constexpr qsizetype kShortestPart = 3;
    std::vector<SearchTerm> terms;
    for (const SearchTerm& term : searchTermsOf(typed)) {
        terms.push_back(term);
        if (m_spread.contains(term.meanings.front())) continue;
        for (qsizetype at = kShortestPart; at + kShortestPart <= term.word.size(); ++at) {
            const auto left = m_spellings.find(term.word.left(at)), right = m_spellings.find(term.word.mid(at));
            if (left == m_spellings.end() || right == m_spellings.end()) continue;
            terms.back() = {left->first, {left->second}, term.weight};
            terms.push_back({right->first, {right->second}, term.weight});
            break;
        }
    }
    return terms;
}

QStringList SearchIndex::knownMeanings(const SearchTerm& term, bool isLast) const {
    constexpr qsizetype kShortestStart = 2, kShortestTypo = 6;
    const auto known = [this](QStringList meanings) {
        meanings.removeIf([this](const QString& meaning) { return !m_spread.contains(meaning); });
        return meanings;
    };
    if (QStringList exact = known(term.meanings); !exact.isEmpty()) return exact;
    const bool mayBeStart =
        isLast && (term.word.size() >= kShortestStart || term.word[0].script() == QChar::Script_Han);
    QStringList guessed = mayBeStart ? searchMeaningsStartingWith(term.word) : QStringList();
    for (const auto& [word, meaning] : m_spellings)
        if ((mayBeStart && word.startsWith(term.word)) ||
            (term.word.size() >= kShortestTypo && isOneTypoApart(word, term.word)))
            guessed << meaning;
    return known(guessed);
}

/// The inverse document frequency of BM25.
double SearchIndex::rarity(const QString& meaning) const {
    const double spread = std::max(m_spread.at(meaning), 1.0);
    return std::log(1 + ((static_cast<double>(m_documents.size()) - spread + 0.5) / (spread + 0.5)));
}

double SearchIndex::score(const Indexed& document, const std::vector<SearchTerm>& terms) const {
    double sum = 0, matched = 0, asked = 0;
    std::map<QString, double> hits;  // with the weight of the term
    for (const SearchTerm& term : terms) {
        double best = 0;
        for (const QString& meaning : term.meanings) {
            const auto found = document.strength.find(meaning);
            if (found == document.strength.end()) continue;
            best = std::max(best, found->second * rarity(meaning));
            hits.emplace(meaning, term.weight);
        }
        sum += best * term.weight;
        matched += best > 0 ? term.weight : 0;
        asked += term.weight;
    }
    // A title or keyword phrase that the question covers whole beats the same words scattered over a document.
    double bestPhrase = 0;
    for (const Meanings& phrase : document.phrases) {
        double whole = 0, covered = 0, worth = 0;
        for (const QString& meaning : phrase) {
            whole += rarity(meaning);
            const auto hit = hits.find(meaning);
            if (hit == hits.end()) continue;
            covered += rarity(meaning);
            worth += rarity(meaning) * hit->second;
        }
        bestPhrase = std::max(bestPhrase, worth * covered / whole);
    }
    return (sum + (0.7 * bestPhrase)) * std::sqrt(matched / asked);
}

std::vector<std::size_t> SearchIndex::find(const QString& typed, std::size_t most) const {
    constexpr double kLeastKnownShare = 0.4, kLeastShareOfBest = 0.4;
    const std::vector<SearchTerm> all = termsOfQuestion(typed);
    std::vector<SearchTerm> terms;
    double known = 0, total = 0;
    for (const SearchTerm& term : all) {
        const QStringList meanings = knownMeanings(term, &term == &all.back());
        // Unknown Chinese yields a pair per character, so each pair counts for less than an unknown English word.
        total += meanings.isEmpty() ? term.weight * term.weight : term.weight;
        if (meanings.isEmpty()) continue;
        known += term.weight;
        if (std::ranges::find(terms, meanings, &SearchTerm::meanings) == terms.end())
            terms.push_back({term.word, meanings, term.weight});
    }
    if (terms.empty() || known < kLeastKnownShare * total) return {};
    std::multimap<double, std::size_t, std::greater<>> ranked;
    for (std::size_t at = 0; at < m_documents.size(); ++at) ranked.emplace(score(m_documents[at], terms), at);
    std::vector<std::size_t> found;
    for (const auto& [points, at] : ranked)
        if (found.size() < most && points >= kLeastShareOfBest * ranked.begin()->first) found.push_back(at);
    return found;
}

}  // namespace zab
