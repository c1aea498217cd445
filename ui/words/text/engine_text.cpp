// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/engine_text.h"

#include "engine/core/base/phrases.h"
#include "ui/words/text/command_words.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace zab {

QString engineSentence(const Phrase& phrase) {
    if (phrase.id == PhraseId{}) return QString::fromStdString(phrase.text);
    if (phrase.id == say::lessonText.id) return lessonText(phrase.parts[0].text);
    if (phrase.id == say::lineInWords.id) return lineWords(phrase.parts[0].text);
    QStringList parts;
    for (const Phrase& part : phrase.parts) parts << engineSentence(part);
    return filled(QCoreApplication::translate("Engine", sentenceOf(phrase.id)), parts);
}

std::string inPresentLanguage(const Phrase& phrase) { return engineSentence(phrase).toStdString(); }

QString lessonText(const std::string& text) { return QCoreApplication::translate("Lesson", text.c_str()); }

QString placedSentence(const Phrase& phrase) {
    static const QRegularExpression place(QStringLiteral("^(?:(.+):)?(\\d+):(\\d+)$"));
    const QRegularExpressionMatch at = phrase.id == say::at.id ? place.match(QString::fromStdString(phrase.parts[0].text)) : QRegularExpressionMatch();
    if (!at.hasMatch()) return engineSentence(phrase);
    const QString what = engineSentence(phrase.parts[1]);
    if (at.capturedLength(1) == 0) return filled(QCoreApplication::translate("Engine", "line %1, column %2: %3"), {at.captured(2), at.captured(3), what});
    return filled(QCoreApplication::translate("Engine", "%1, line %2, column %3: %4"), {at.captured(1), at.captured(2), at.captured(3), what});
}

}  // namespace zab
