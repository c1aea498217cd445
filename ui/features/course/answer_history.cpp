// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/answer_history.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

namespace zab {

AnswerHistory::AnswerHistory(const QString& text) {
    static const QRegularExpression form(
        QStringLiteral(R"((?<!\S)(\d{1,15})/(\d{1,9})/([01])/(\d{1,4})/(\d{1,9})/(\d)(?!\S))"));
    for (const QRegularExpressionMatch& match : form.globalMatch(text)) {
        const auto field = [&match](int number) { return match.capturedView(number).toLongLong(); };
        m_all.insert(
            {field(1), field(2), field(3) == 1, static_cast<unsigned>(field(4)), field(5), static_cast<int>(field(6))});
    }
}

QString AnswerHistory::text() const {
    QStringList words;
    for (const GivenAnswer& one : m_all)
        words << QString::asprintf("%lld/%lld/%d/%u/%lld/%d", one.stamp, one.day, one.isRight ? 1 : 0, one.cases,
                                   one.seed, one.question);
    return words.join(u' ');
}

void AnswerHistory::add(GivenAnswer answer) {
    answer.stamp = std::max(answer.stamp, m_all.empty() ? 0 : m_all.rbegin()->stamp + 1);
    m_all.insert(answer);
}

void AnswerHistory::merge(const AnswerHistory& other, QDate today) {
    const unsigned solved = standing(today).casesInARow | other.standing(today).casesInARow;
    std::vector<GivenAnswer> unshared;
    std::ranges::set_symmetric_difference(m_all, other.m_all, std::back_inserter(unshared));
    m_all.insert(other.m_all.begin(), other.m_all.end());
    if ((standing(today).casesInARow & solved) == solved) return;
    // It may be tomorrow already in another time zone.
    for (const GivenAnswer& one : unshared)
        if (!one.isRight && one.day > today.toJulianDay() + 1) m_all.erase(one);
}

Standing AnswerHistory::standing(QDate today, unsigned needed) const {
    constexpr std::array kDaysToReview{1, 3, 7, 21};
    std::optional<qint64> since;
    std::size_t reviews = 0;
    // A day before the last review means that one of the two clocks was wrong.
    const auto isDueOn = [&](qint64 day) {
        return since && reviews < kDaysToReview.size() && (day >= *since + kDaysToReview.at(reviews) || day < *since);
    };
    Standing now;
    const auto isMastered = [&] { return (now.casesInARow & needed) == needed; };
    for (const GivenAnswer& one : m_all) {
        const bool beginsAnew = !one.isRight || !isMastered();
        const bool isReview = isDueOn(one.day) && (one.cases != 0 || needed == 0);
        if (beginsAnew || isReview) since = one.day;
        if (isReview) ++reviews;
        if (beginsAnew) reviews = 0;
        now.casesInARow = one.isRight ? now.casesInARow | one.cases : 0;
        if (!one.isRight) ++now.misses;
        else if (isMastered()) now.misses = 0;
    }
    now.isDue = isDueOn(today.toJulianDay());
    return now;
}

}  // namespace zab
