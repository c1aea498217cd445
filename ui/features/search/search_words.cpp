// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/search/search_words.h"

#include "engine/script/language/words.h"

#include <QFile>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <algorithm>
#include <array>

namespace zab {
namespace {

/// The pieces of a text between its placeholders: in English, in Chinese.
using BothLanguages = std::array<QStringList, 2>;

QStringList fixedPieces(QString text) {
    static const QRegularExpression mnemonic(QStringLiteral("\\(&\\w\\)|&")), placeholder(QStringLiteral("%\\w"));
    return text.remove(mnemonic).toCaseFolded().split(placeholder, Qt::SkipEmptyParts);
}

/// QTranslator neither lists its texts nor translates backward, so this reads the file that it was made from.
std::vector<BothLanguages> readBothLanguages() {
    QFile file(QStringLiteral(":/i18n/zablab_zh_CN.ts"));
    if (!file.open(QIODevice::ReadOnly)) return {};
    std::vector<BothLanguages> all;
    QString english;
    for (QXmlStreamReader xml(&file); !xml.atEnd();) {
        if (xml.readNext() != QXmlStreamReader::StartElement) continue;
        if (xml.name() == u"source") english = xml.readElementText();
        if (xml.name() != u"translation") continue;
        const QString chinese = xml.readElementText(QXmlStreamReader::IncludeChildElements).trimmed();
        all.push_back({fixedPieces(english), fixedPieces(chinese)});
    }
    return all;
}

/// "%1 of %2" would be found everywhere.
bool tellsTextsApart(const QStringList& pieces) {
    int letters = 0;
    for (const QString& piece : pieces)
        for (const QChar c : piece) letters += c.script() == QChar::Script_Han ? 2 : static_cast<int>(c.isLetter());
    return letters >= 3;
}

/// A Latin word or a number counts from its beginning only: "lock" is not in "clock".
bool hasWordStart(const QString& text, const QString& word) {
    const auto joins = [](QChar c) { return c.unicode() < 128 && c.isLetterOrNumber(); };
    for (qsizetype at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1))
        if (at == 0 || !joins(word.front()) || !joins(text[at - 1])) return true;
    return false;
}

}  // namespace

SearchWords::SearchWords(const QString& typed, const QString& language) {
    static const std::vector<BothLanguages> texts = readBothLanguages();
    const std::size_t shown = language == QLatin1String("en") ? 0 : 1;
    // A Chinese keyboard may give wide letters and blanks, and no blank in "leader选举".
    static const QRegularExpression gap(QStringLiteral(R"( |(?<=\w)(?=\p{Han})|(?<=\p{Han})(?=\w))"));
    for (const QString& word :
         typed.normalized(QString::NormalizationForm_KC).toCaseFolded().simplified().split(gap, Qt::SkipEmptyParts)) {
        m_words.push_back({word, {}});
        // Texts name a zxid by its epoch and counter, in whichever form it was typed.
        if (const std::optional<Zxid> zxid = script::parseZxid(word.toStdString()))
            m_words.back().phrases.push_back({QString::fromStdString(toString(*zxid))});
        const auto has = [&](const QStringList& pieces) {
            return std::any_of(pieces.begin(), pieces.end(), [&](const QString& p) { return hasWordStart(p, word); });
        };
        for (const BothLanguages& text : texts)
            if (has(text[1 - shown]) && !has(text[shown]) && tellsTextsApart(text[shown]))
                m_words.back().phrases.push_back(text[shown]);
    }
}

bool SearchWords::areIn(const QString& text) const {
    const QString folded = text.toCaseFolded();
    const auto has = [&](const QString& piece) { return hasWordStart(folded, piece); };
    const auto hasPhrase = [&](const QStringList& pieces) { return std::all_of(pieces.begin(), pieces.end(), has); };
    return std::all_of(m_words.begin(), m_words.end(), [&](const Word& w) {
        return has(w.typed) || std::any_of(w.phrases.begin(), w.phrases.end(), hasPhrase);
    });
}

SearchWords SearchWords::withoutNumbers() const {
    SearchWords words = *this;
    std::erase_if(words.m_words, [](const Word& w) { return w.typed.front().isDigit(); });
    return words;
}

}  // namespace zab
