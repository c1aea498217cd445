// SPDX-License-Identifier: GPL-3.0-or-later
// Every answer that a student has given to one question, claim or skill. What is mastered and what is due follows from
// this list alone, so two lists merge by their union, and a wrong clock can only bring a review forward.
#pragma once

#include <QDate>
#include <QString>

#include <set>

namespace zab {

struct GivenAnswer {
    /// This is the time in seconds since 1970, or else the second after the answer before, so a clock cannot reorder.
    qint64 stamp = 0;
    qint64 day = 0;  ///< as a Julian day
    bool isRight = false;
    /// This has a bit for the case of the problem that the answer has solved or missed.
    unsigned cases = 0;
    /// These name the problem and its question, from 0.
    qint64 seed = 0;
    int question = 0;
    auto operator<=>(const GivenAnswer&) const = default;
};

struct Standing {
    unsigned casesInARow = 0;  ///< These were solved since the last miss.
    int misses = 0;            ///< These came since all cases were last solved.
    bool isDue = false;
};

class AnswerHistory {
public:
    /// Reads what text() has written, and leaves out anything else.
    explicit AnswerHistory(const QString& text = {});
    QString text() const;

    const std::set<GivenAnswer>& all() const { return m_all; }
    /// The answer becomes the newest one, whatever its stamp says.
    void add(GivenAnswer answer);
    /// Nobody knows when a miss with a future date really came, so it is left out if it would undo solved cases.
    void merge(const AnswerHistory& other, QDate today);
    /// A skill is mastered once it has the `needed` cases in a row, and a question needs none. A miss or an unmastered
    /// skill is due on the next day. Then right answers put the reviews 1, 3, 7 and 21 days apart.
    Standing standing(QDate today, unsigned needed = 0) const;

private:
    std::set<GivenAnswer> m_all;
};

}  // namespace zab
