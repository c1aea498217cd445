// SPDX-License-Identifier: GPL-3.0-or-later
// Knows each text of the shipped scripts by an id that outlives its wording, such as "lessons/no-answer/ask2". The
// table is resources/text_ids.tsv, and translations/text_ids.py keeps it up to date.
#pragma once

#include <QHash>
#include <QStringList>

#include <string>
#include <vector>

namespace zab {

class TextIds {
public:
    /// `scripts` has the content of each script by its id.
    TextIds(const QString& table, const QHash<QString, QString>& scripts);
    /// Read at the first call, from any thread.
    static const TextIds& shipped();

    /// "lessons/no-answer" for ":/lessons/09-no-answer.lab": a lesson keeps its id when it gets another number.
    static QString idOfScript(const QString& path);
    /// What stands for a wording in the table.
    static QString digestOf(const QString& text);

    /// Of the texts that are worded so today, or else of those that once were.
    QStringList idsOf(const QString& text) const;
    /// Of the texts that have ever had a wording with this digest.
    QStringList idsOfDigest(const QString& digest) const;
    /// Empty if no shipped text was ever worded so.
    QString currentWording(const QString& text) const;
    /// A saved document, with today's wording in each copy of a shipped script, which is known by its title. What a
    /// person wrote or translated stays, and so does any file that is not a saved document.
    std::string withCurrentWording(const std::string& bytes) const;
    /// The texts whose wording the table does not have as the newest, each behind the id of its script.
    const QStringList& unlisted() const { return m_unlisted; }

private:
    struct Row {
        QString id;
        QString literal;  ///< today's wording, as it stands between the quotes; empty if the text was removed
    };
    /// Those that are still in their scripts, in the order of the table.
    std::vector<const Row*> rowsOf(const QString& text) const;
    /// For the `nth` time, from 0, that a copy of a script has this literal. `idStart` is "lessons/no-answer/ask".
    QString currentLiteral(const QString& idStart, const QString& literal, std::size_t nth) const;

    std::vector<Row> m_rows;
    QHash<QString, std::vector<std::size_t>> m_rowsByDigest;
    QStringList m_unlisted;
};

}  // namespace zab
