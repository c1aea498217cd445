// SPDX-License-Identifier: GPL-3.0-or-later
// What stands on the command line of zab.
#pragma once

#include "engine/script/language/script.h"

#include <QString>
#include <QStringList>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace zab {

constexpr int kAllGood = 0;
constexpr int kExpectationFailed = 1;
constexpr int kBadInput = 2;
constexpr int kIncomplete = 3;   ///< Nothing has failed, but not everything was tried.

/// The words behind a command, one after the other. The first mistake becomes one sentence in `problem`; nothing is read behind it.
class WordReader {
public:
    WordReader(const QStringList& words, QString& problem) : m_words(words), m_problem(problem) {}

    bool hasMore() const { return m_at < m_words.size() && m_problem.isEmpty(); }
    bool hasValue() const;               ///< the next word is no option; "-" alone is none
    QString next() { return m_word = take(); }        ///< takes an option or an operand
    const QString& word() const { return m_word; }    ///< what next() took last
    QString take() { return m_words[m_at++]; }
    QString value();                                  ///< of the option word()
    std::uint64_t number(std::uint64_t least, std::uint64_t most);   ///< `least` if there is no such number
    int integer(int least, int most) { return static_cast<int>(number(least, most)); }   ///< neither is negative
    void unknown(const QString& option);
    void fail(const QString& sentence);  ///< only the first one counts
    void refuseOverwriting(const QString& out, const QString& played);   ///< fails if both are the same file
    void refuseLabFile(const QString& out);                              ///< fails if isLabFile(out)

private:
    const QStringList& m_words;
    QString& m_problem;
    QString m_word;
    qsizetype m_at = 0;
};

/// For a terminal: control characters are written as \xHH, so that no text of a script gives orders.
QString printable(const QString& text);
/// Do both names lead to one file that is there?
bool isSameFile(const QString& a, const QString& b);
/// Is there a .lab file of that name? After `--html *.lab` it is somebody's work, not a place for an export.
bool isLabFile(const QString& path);
/// One sentence on standard error; returns kBadInput.
int badInput(const QString& sentence);

/// False, and one sentence why, if the run could not be written as a file.
bool writeRun(const QString& name, const std::string& text, QString& problem);
QString fromStd(std::string_view text);

}  // namespace zab
