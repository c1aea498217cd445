// SPDX-License-Identifier: GPL-3.0-or-later
// Turns English, Chinese or mixed text into search terms. Synonyms of both languages become the same term.
#pragma once

#include <QStringList>

#include <vector>

namespace zab {

struct SearchTerm {
    QString word;          ///< as written, case folded
    QStringList meanings;  ///< never empty, the likeliest first: "node" is a znode or a server
    double weight = 1;     ///< less for a guessed piece of Chinese, and for "ZooKeeper", which fits every question
};

/// Ignores case, punctuation, full-width forms, English endings and stop words. Chinese is split at the words of the
/// vocabulary, longest first; the rest becomes overlapping pairs of characters. O(length).
std::vector<SearchTerm> searchTermsOf(const QString& text);

/// The meanings of the vocabulary's words that begin with `start`.
QStringList searchMeaningsStartingWith(const QString& start);

}  // namespace zab
