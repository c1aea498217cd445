// SPDX-License-Identifier: GPL-3.0-or-later
// Ranks short documents for a question typed as a whole sentence, in English, Chinese or both.
#pragma once

#include "ui/features/search/search_terms.h"

#include <map>
#include <set>
#include <vector>

namespace zab {

/// Title and body are English source texts. Their Chinese translations are searched too, whatever the UI language.
struct SearchDocument {
    const char* context = "";  ///< of the translations
    QString title;
    QString keywords;  ///< phrases in either language, separated by commas or semicolons
    QStringList body;
};

class SearchIndex {
public:
    explicit SearchIndex(const std::vector<SearchDocument>& documents);

    /// Positions of at most `most` documents, the best first. Matches far below the best are left out, and a question
    /// made mostly of unknown words finds nothing.
    std::vector<std::size_t> find(const QString& typed, std::size_t most) const;

private:
    using Meanings = std::set<QString>;
    struct Indexed {
        std::map<QString, double> strength;  ///< A meaning's strength depends on where in the document it occurs.
        std::vector<Meanings> phrases;       ///< the title in each language, and each keyword phrase
    };

    Meanings learn(const QString& text);
    /// An unknown word made of two known ones counts as both: "sessionTimeout".
    std::vector<SearchTerm> termsOfQuestion(const QString& typed) const;
    /// The meanings that some document has. For an unknown word, those of the words that it begins or misspells.
    QStringList knownMeanings(const SearchTerm& term, bool isLast) const;
    double rarity(const QString& meaning) const;
    double score(const Indexed& document, const std::vector<SearchTerm>& terms) const;

    std::vector<Indexed> m_documents;
    std::map<QString, double> m_spread;      ///< of each meaning: how many documents have it; a body counts less
    std::map<QString, QString> m_spellings;  ///< each word of the documents, with its meaning
};

}  // namespace zab
