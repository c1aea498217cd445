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

QString contentOfResource(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? QString::fromUtf8(file.readAll()) : QString();
}

}  // namespace

TextIds::TextIds(const QString& table, const QHash<QString, QString>& scripts) {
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

std::string TextIds::withCurrentWording(const std::string& bytes) const {
    if (!bytes.starts_with("version 3") && !bytes.starts_with("version 4")) return bytes;
    const bool translates = bytes.find("translate \"") != std::string::npos;
    std::string result;
    QString script;
    QHash<QString, std::size_t> seen;
    for (std::size_t begin = 0, end = 0; begin < bytes.size(); begin = end) {
        end = std::min(bytes.find('\n', begin), bytes.size() - 1) + 1;
        std::string line = bytes.substr(begin, end - begin);
        if (line.starts_with("future ")) script.clear();
        const bool mayChange = line.find('"') != std::string::npos && (!script.isEmpty() || line.starts_with("title"));
        std::size_t at = 0;
        for (const auto& string : stringsOfScript(mayChange ? QString::fromStdString(line) : QString())) {
            const QString literal = string.captured(2), word = string.captured(1);
            const std::string quoted = '"' + literal.toStdString() + '"';
            at = line.find(quoted, at);
            if (word.isEmpty() || at == std::string::npos) continue;
            if (word == u"title") {
                script = idsOf(textOfLiteral(literal)).filter(QStringLiteral("/title")).value(0).section(u'/', 0, -2);
                seen.clear();
            }
            const QString idStart = script + u'/' + (namesOtherBranch(word) ? QStringLiteral("branch") : word);
            const QString current = currentLiteral(idStart, literal, seen[word + literal]++);
            if (current != literal && !(translates && bytes.find("translate " + quoted) != std::string::npos))
                line.replace(at + 1, quoted.size() - 2, current.toStdString());
            ++at;
        }
        result += line;
    }
    return result;
}

}  // namespace zab
