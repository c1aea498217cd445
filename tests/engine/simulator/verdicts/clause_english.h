// SPDX-License-Identifier: GPL-3.0-or-later
// A clause's English sentence without the UI, for the messages of failed tests.
#pragma once

#include "engine/simulator/verdicts/clauses.h"

#include <QRegularExpression>
#include <QString>

namespace zab::tests {

inline QString englishOf(const Clause& clause) {
    static const std::vector<std::vector<const char*>> sentences = {
#define ZAB_CLAUSE(id, types, ...) std::vector<const char*>(std::initializer_list<const char*>{__VA_ARGS__}),
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
    };
    struct Plain {
        std::string operator()(const std::string& text) const { return text; }
        std::string operator()(int number) const { return std::to_string(number); }
        std::string operator()(SimTime time) const { return std::to_string(time.us / 1000) + " ms"; }
        std::string operator()(ErrorCode error) const { return std::string(errorName(error)); }
        std::string operator()(MessageType type) const { return std::string(messageName(type)); }
        std::string operator()(ActorId actor) const { return zab::toString(actor); }
        std::string operator()(Zxid zxid) const { return zab::toString(zxid); }
        std::string operator()(ServerSet servers) const {
            std::string text;
            servers.forEach([&](ServerId s) { text += zab::toString(s); });
            return text.empty() ? "nobody" : text;
        }
    };
    QString text = sentences[static_cast<std::size_t>(clause.id)].front();
    for (std::size_t i = 0; i < clause.values.size(); ++i)
        text.replace('%' + QString::number(i + 1), QString::fromStdString(std::visit(Plain(), clause.values[i])));
    return text;
}

/// The same, continued by its tail.
inline QString wholeEnglishOf(const Clause& clause, const QString& quoted = {}) {
    const QString own = englishOf(clause).replace('%' + QString::number(clause.values.size() + 1), quoted);
    return clause.tail.empty() ? own : wholeEnglishOf(clause.tail.front(), own.left(own.size() - 1));
}

inline bool isInPresentTense(const Clause& clause) {
    static const QRegularExpression present(
        R"(\b(now|still (holds|has|thinks)|is|are|holds|keeps|remains|cannot|has not|have not)\b)");
    return englishOf(clause).contains(present);
}

}  // namespace zab::tests
