// SPDX-License-Identifier: GPL-3.0-or-later
// The terms that a newcomer meets, each with one plain sentence. Captions, the views' headings, the Legend, the search
// and the manual all take them from here.
#pragma once

#include <QString>

#include <span>
#include <string_view>
#include <vector>

namespace zab {

struct Term {
    const char* id;
    const char* untranslatedName;
    const char* untranslatedMeaning;
    const char* pattern;  ///< A regular expression for all its forms, in both languages.

    QString name() const;
    QString meaning() const;
    /// "znode: A small named value…"
    QString definition() const;
};

/// In the order in which the two hours introduce them. The terms of the other lessons come last.
std::span<const Term> glossary();
/// nullptr if there is none.
const Term* termNamed(std::string_view id);

struct TermUse {
    const Term* term = nullptr;
    qsizetype start = 0, length = 0;
};
/// The first use of each term in the text, in the order of the glossary.
std::vector<TermUse> termsIn(const QString& text);
/// The one or two that a caption marks, in the order of the text. They are the most advanced ones, so a caption that
/// introduces a term always marks it.
std::vector<TermUse> termsToMarkIn(const QString& caption);

}  // namespace zab
