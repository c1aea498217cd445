// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/text_ids.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>

namespace zab {
namespace {

/// Finds each string and each comment. Group 1 is the word that makes a string a text, and group 2 is the string.
QRegularExpressionMatchIterator stringsOfScript(const QString& script) {
    static const QRegularExpression token(
        QStringLiteral(R"re((?:(?<!\S)(title|branch|say|aside|ask|reveal|option|believes|try|hint|note|)re"
                       R"re(goal|remember|impossible|than|as)[ \t]+)?)re"
                       R"re("((?:[^"\\\n]|\\.)*+)"|#.*)re"));
    return token.globalMatch(script);
}

/// As in: expect more packets than "Three servers".
bool namesOtherBranch(const QString& word) { return word == u"than" || word == u"as"; }

QString textOfLiteral(QString literal) {
    for (qsizetype i = 0; (i = literal.indexOf(u'\\', i)) >= 0 && i + 1 < literal.size(); ++i)
        if (literal.remove(i, 1).at(i) == u'n') literal[i] = u'\n';
    return literal;
}

/// Returns a script's lines from its title on, without their texts and comments. The choice of views is left out too,
/// because it cannot take over anything that a caption said.
QStringList statementsOf(const QString& script) {
    QStringList statements;
    for (QString line : script.split(u'\n')) {
        if (statements.isEmpty() && !line.startsWith(u"title")) continue;
        qsizetype removed = 0;
        for (const QRegularExpressionMatch& string : stringsOfScript(line)) {
            const bool isText = string.capturedLength(1) > 0, isComment = string.capturedStart(2) < 0;
            if (!isText && !isComment) continue;
            const int part = isText ? 2 : 0;
            line.remove(string.capturedStart(part) - removed, string.capturedLength(part));
            removed += string.capturedLength(part);
        }
        line = line.simplified();
        if (!line.isEmpty() && line != u"end" && !line.startsWith(u"view ")) statements << line;
    }
    return statements;
}

/// The lines of one branch of a document, or those before the first branch.
struct SavedBranch {
    std::string_view bytes;
    int number = 0, parent = 0;  ///< They are as in "future 2 of 1", and 0 if the line has none.
    QString script;              ///< This shipped script gives it the current wording. If empty, it keeps its own.
};

std::vector<SavedBranch> savedBranchesOf(std::string_view document) {
    static const QRegularExpression head(QStringLiteral(R"(^future +(\d+)(?: +of +(\d+))?)"));
    std::vector<SavedBranch> branches;
    for (std::size_t begin = 0, end = 0; begin < document.size(); begin = end) {
        end = std::min(document.find("\nfuture ", begin), document.size() - 1) + 1;
        const std::string_view bytes = document.substr(begin, end - begin);
        const auto numbers = head.match(QString::fromStdString(std::string(bytes.substr(0, bytes.find('\n')))));
        branches.push_back({bytes, numbers.captured(1).toInt(), numbers.captured(2).toInt(), {}});
    }
    return branches;
}

QString contentOfResource(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? QString::fromUtf8(file.readAll()) : QString();
}

}  // namespace

TextIds::TextIds(const QString& table, const QHash<QString, QString>& scripts) : m_scripts(scripts) {
    QHash<std::pair<QString, QString>, QString> literals;  // by script and digest
    for (auto script = scripts.begin(); script != scripts.end(); ++script)
        for (const QRegularExpressionMatch& string : stringsOfScript(*script))
            if (string.capturedLength(1) > 0 && !namesOtherBranch(string.captured(1)))
                literals.insert({script.key(), digestOf(textOfLiteral(string.captured(2)))}, string.captured(2));
    auto unlisted = literals;
    for (const QString& line : table.split(u'\n', Qt::SkipEmptyParts)) {
        if (line.startsWith(u'#')) continue;
        const QString id = line.section(u'\t', 0, 0), script = id.section(u'/', 0, -2);
        const QStringList digests = line.section(u'\t', 1).split(u' ');
        for (const QString& digest : digests) m_rowsByDigest[digest].push_back(m_rows.size());
        m_rows.push_back({id, literals.value({script, digests.last()})});
        unlisted.remove({script, digests.last()});
    }
    for (auto text = unlisted.cbegin(); text != unlisted.cend(); ++text)
        m_unlisted << text.key().first + QLatin1String(": ") + *text;
}

const TextIds& TextIds::shipped() {
    static const TextIds ids = [] {
        QHash<QString, QString> scripts;
        for (const char* folder : {":/lessons", ":/questions", ":/claims", ":/scenarios", ":/exhibits", ":/challenges"})
            for (const QFileInfo& file : QDir(QLatin1String(folder)).entryInfoList({QStringLiteral("*.lab")}))
                scripts.insert(idOfScript(file.filePath()), contentOfResource(file.filePath()));
        return TextIds(contentOfResource(QStringLiteral(":/text_ids.tsv")), scripts);
    }();
    return ids;
}

QString TextIds::idOfScript(const QString& path) {
    static const QRegularExpression numberOrSuffix(QStringLiteral(R"((?<=/)\d+-|\.lab$)"));
    return path.section(u'/', -2).remove(numberOrSuffix);
}

QString TextIds::digestOf(const QString& text) {
    return QString::fromLatin1(QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha1).left(6).toHex());
}

std::vector<const TextIds::Row*> TextIds::rowsOf(const QString& text) const {
    std::vector<const Row*> rows;
    for (const std::size_t row : m_rowsByDigest.value(digestOf(text)))
        if (!m_rows[row].literal.isEmpty()) rows.push_back(&m_rows[row]);
    return rows;
}

QStringList TextIds::idsOf(const QString& text) const {
    QStringList current, former;
    for (const Row* row : rowsOf(text)) (textOfLiteral(row->literal) == text ? current : former) << row->id;
    return current.isEmpty() ? former : current;
}

QStringList TextIds::idsOfDigest(const QString& digest) const {
    QStringList ids;
    for (const std::size_t row : m_rowsByDigest.value(digest)) ids << m_rows[row].id;
    return ids;
}

QString TextIds::currentWording(const QString& text) const {
    const std::vector<const Row*> rows = rowsOf(text);
    return rows.empty() ? QString() : textOfLiteral(rows.front()->literal);
}

QString TextIds::currentLiteral(const QString& idStart, const QString& literal, std::size_t nth) const {
    std::vector<const Row*> rows = rowsOf(textOfLiteral(literal));
    std::erase_if(rows, [&](const Row* row) { return !row->id.startsWith(idStart); });
    if (rows.empty() || std::ranges::count(rows, literal, &Row::literal) > 0) return literal;
    return rows[std::min(nth, rows.size() - 1)]->literal;
}

QString TextIds::scriptTitledIn(const QString& text) const {
    for (const QRegularExpressionMatch& string : stringsOfScript(text)) {
        if (string.captured(1) != u"title") continue;
        const QStringList ids = idsOf(textOfLiteral(string.captured(2))).filter(QStringLiteral("/title"));
        return ids.value(0).section(u'/', 0, -2);
    }
    return {};
}

std::string TextIds::reworded(std::string_view branch, const QString& script, std::string_view document) const {
    const bool translates = document.find("translate \"") != std::string_view::npos;
    std::string result;
    bool isPastTitle = false;
    QHash<QString, std::size_t> seen;
    for (std::size_t begin = 0, end = 0; begin < branch.size(); begin = end) {
        end = std::min(branch.find('\n', begin), branch.size() - 1) + 1;
        std::string line(branch.substr(begin, end - begin));
        isPastTitle = isPastTitle || line.starts_with("title");
        const bool mayChange = isPastTitle && line.find('"') != std::string::npos;
        std::size_t at = 0;
        for (const auto& string : stringsOfScript(mayChange ? QString::fromStdString(line) : QString())) {
            const QString literal = string.captured(2), word = string.captured(1);
            const std::string quoted = '"' + literal.toStdString() + '"';
            at = line.find(quoted, at);
            if (word.isEmpty() || at == std::string::npos) continue;
            const QString idStart = script + u'/' + (namesOtherBranch(word) ? QStringLiteral("branch") : word);
            const QString current = currentLiteral(idStart, literal, seen[word + literal]++);
            if (current != literal && !(translates && document.find("translate " + quoted) != std::string_view::npos))
                line.replace(at + 1, quoted.size() - 2, current.toStdString());
            ++at;
        }
        result += line;
    }
    return result;
}

std::string TextIds::withCurrentWording(const std::string& bytes) const {
    if (!bytes.starts_with("version 3") && !bytes.starts_with("version 4") && !bytes.starts_with("version 5"))
        return bytes;
    std::vector<SavedBranch> branches = savedBranchesOf(bytes);
    QHash<int, std::vector<SavedBranch*>> children;
    std::vector<SavedBranch*> updated;
    for (SavedBranch& branch : branches) {
        const QString text = QString::fromUtf8(branch.bytes.data(), static_cast<qsizetype>(branch.bytes.size()));
        const QString script = scriptTitledIn(text);
        if (!script.isEmpty() && statementsOf(text) == statementsOf(m_scripts.value(script))) {
            branch.script = script;
            updated.push_back(&branch);
        } else if (branch.parent > 0) {
            children[branch.parent].push_back(&branch);
        }
    }
    // A branch stores only the lines that it has played, so it follows the lesson that it left.
    for (std::size_t i = 0; i < updated.size(); ++i)
        for (SavedBranch* child : children.take(updated[i]->number)) {
            child->script = updated[i]->script;
            updated.push_back(child);
        }
    std::string result;
    for (const SavedBranch& branch : branches)
        result += branch.script.isEmpty() ? std::string(branch.bytes) : reworded(branch.bytes, branch.script, bytes);
    return result;
}

}  // namespace zab
