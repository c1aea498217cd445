// SPDX-License-Identifier: GPL-3.0-or-later
// Knows each text of the shipped scripts by an id that outlives its wording, such as "lessons/no-answer/ask2". The
// table is resources/text_ids.tsv, and translations/text_ids.py keeps it up to date.
#pragma once

#include <QHash>
#include <QStringList>

#include <string>
#include <string_view>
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
    /// Returns the digest by which the table identifies a wording.
    static QString digestOf(const QString& text);

    /// Returns the ids of the texts that have this wording now. If there are none, returns those that once had it.
    QStringList idsOf(const QString& text) const;
    /// Returns the ids of all texts that ever had a wording with this digest.
    QStringList idsOfDigest(const QString& digest) const;
    /// Returns the current wording of a shipped text, given any of its wordings. It is empty for an unknown text.
    QString currentWording(const QString& text) const;
    /// Updates the copies of shipped scripts in a saved document to their current wording, and recognizes each script
    /// by its title. A copy with other statements than today's script keeps its wording, because what a caption said
    /// may have moved to a line that the copy lacks. Texts that a user wrote or translated are unchanged, and so is any
    /// other kind of file.
    std::string withCurrentWording(const std::string& bytes) const;
    /// Returns the shipped texts whose current wording is missing from the table, each as "script id: text".
    const QStringList& unlisted() const { return m_unlisted; }

private:
    struct Row {
        QString id;
        /// This is the current wording as written between the quotes, or empty if the text was removed.
        QString literal;
    };
    /// Returns the rows for this wording whose texts are still in their scripts, in the order of the table.
    std::vector<const Row*> rowsOf(const QString& text) const;
    /// Returns the current wording for the `nth` occurrence (from 0) of `literal` in a copy of a script. `idStart` is
    /// the start of the id, such as "lessons/no-answer/ask".
    QString currentLiteral(const QString& idStart, const QString& literal, std::size_t nth) const;
    /// Returns the id of the shipped script that has or once had the title in `text`, or an empty string.
    QString scriptTitledIn(const QString& text) const;
    /// Returns one branch of the document with the current wording of that script.
    std::string reworded(std::string_view branch, const QString& script, std::string_view document) const;

    QHash<QString, QString> m_scripts;
    std::vector<Row> m_rows;
    QHash<QString, std::vector<std::size_t>> m_rowsByDigest;
    QStringList m_unlisted;
};

}  // namespace zab
