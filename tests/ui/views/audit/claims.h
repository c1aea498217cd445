// SPDX-License-Identifier: GPL-3.0-or-later
// A claim is a sentence that is true of every picture. This file keeps the record of each claim.
#pragma once

#include "engine/core/base/types.h"

#include <QStringList>

#include <algorithm>
#include <concepts>
#include <map>

namespace zab::tests::pictures {

struct Record {
    int proofs = 0;  ///< The number of telling cases in the staged runs, which are the same in every sample.
    int failures = 0;
    QString firstFailure;
};

inline std::map<std::string_view, Record>& records() {
    static std::map<std::string_view, Record> all;
    return all;
}

template <std::size_t Size>
struct Claim {
    constexpr Claim(const char (&text)[Size]) { std::copy_n(text, Size, words); }
    char words[Size]{};
};

/// A claim is a template argument, so that it has a record even if no picture ever reaches its check.
template <Claim claim>
inline Record* const kRecordOf = &records()[claim.words];

/// These spell values as a picture should, without the product's functions for words.
inline QString spell(const QString& text) { return text; }
inline QString spell(const char* text) { return QString::fromUtf8(text); }
inline QString spell(std::string_view text) { return QString::fromUtf8(text.data(), std::ssize(text)); }
inline QString spell(std::integral auto number) { return QString::number(number); }
inline QString spell(Zxid zxid) { return spell(zxid.epoch()) + '.' + spell(zxid.counter()); }
inline QString spell(ActorId actor) {
    return actor.isClient() ? 'C' + spell(actor.client().value) : 'S' + spell(actor.server().value);
}
inline QString spell(const QStringList& words) { return words.join(' '); }
inline QString spell(const auto& first, const auto& second, const auto&... rest) {
    return QStringList{spell(first), spell(second), spell(rest)...}.join(' ');
}

}  // namespace zab::tests::pictures
