// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/faq.h"

#include "ui/features/search/search_index.h"

#include <QCoreApplication>
#include <QFile>

#include <array>

namespace zab {
namespace {

constexpr std::array<const char*, static_cast<std::size_t>(FaqTopic::Count_)> kFaqTopics{
    QT_TRANSLATE_NOOP("Faq", "Basics"),
    QT_TRANSLATE_NOOP("Faq", "Elections"),
    QT_TRANSLATE_NOOP("Faq", "Writes and zxids"),
    QT_TRANSLATE_NOOP("Faq", "Crashes and recovery"),
    QT_TRANSLATE_NOOP("Faq", "Reads and consistency"),
    QT_TRANSLATE_NOOP("Faq", "Sessions and ephemeral znodes"),
    QT_TRANSLATE_NOOP("Faq", "Watches"),
    QT_TRANSLATE_NOOP("Faq", "Locks and recipes"),
    QT_TRANSLATE_NOOP("Faq", "Running an ensemble"),
    QT_TRANSLATE_NOOP("Faq", "CAP and service discovery"),
};

/// From 1; 0 if there is no such question, or no text between it and the next one.
int faqAnswerAmong(const std::vector<Say::Kind>& texts, int question) {
    int asked = 0, first = 0;
    for (int at = 1; at <= std::ssize(texts); ++at) {
        const Say::Kind kind = texts[static_cast<std::size_t>(at - 1)];
        if (kind == Say::Kind::Question) ++asked;
        if (kind == Say::Kind::Question || asked != question) continue;
        if (kind == Say::Kind::Reveal) return at;
        if (first == 0) first = at;
    }
    return first;
}

SearchIndex faqSearchIndex() {
    std::vector<SearchDocument> documents;
    for (const FaqEntry& entry : faqEntries())
        documents.push_back({"Faq",
                             QString::fromUtf8(entry.question),
                             QString::fromUtf8(entry.keywords),
                             {QString::fromUtf8(entry.answer), QString::fromUtf8(entry.usual)}});
    return SearchIndex(documents);
}

}  // namespace

QString faqWords(const char* text) { return QCoreApplication::translate("Faq", text); }

QString faqTopicTitle(FaqTopic topic) { return faqWords(kFaqTopics.at(static_cast<std::size_t>(topic))); }

QString faqVerdictWord(UsualAnswer verdict) {
    switch (verdict) {
        case UsualAnswer::Wrong: return QCoreApplication::translate("Faq", "wrong");
        case UsualAnswer::HalfTrue: return QCoreApplication::translate("Faq", "half true");
        case UsualAnswer::SomeSay: return QCoreApplication::translate("Faq", "often missed");
        case UsualAnswer::Unremarkable: break;
    }
    return {};
}

QString faqVerdictHeading(UsualAnswer verdict) {
    switch (verdict) {
        case UsualAnswer::Wrong: return QCoreApplication::translate("Faq", "The usual answer is wrong");
        case UsualAnswer::HalfTrue: return QCoreApplication::translate("Faq", "The usual answer is half true");
        case UsualAnswer::SomeSay: return QCoreApplication::translate("Faq", "Some people get this wrong");
        case UsualAnswer::Unremarkable: break;
    }
    return {};
}

std::vector<const FaqEntry*> findFaq(const QString& typed) {
    constexpr std::size_t kMost = 8;
    std::vector<const FaqEntry*> found;
    if (typed.trimmed().isEmpty()) {
        for (const FaqEntry& entry : faqEntries()) found.push_back(&entry);
        return found;
    }
    static const SearchIndex index = faqSearchIndex();
    for (const std::size_t at : index.find(typed, kMost)) found.push_back(&faqEntries()[at]);
    return found;
}

std::optional<FaqPlace> faqPlaceIn(const Script& script, FaqMoment moment) {
    std::vector<Say::Kind> texts;
    for (const Statement& statement : script.statements)
        if (const Say* text = textOf(statement)) texts.push_back(text->kind);
    FaqPlace place{moment.number, 0};
    if (moment.kind == FaqMoment::Kind::LastText) place.answer = static_cast<int>(texts.size());
    if (moment.kind == FaqMoment::Kind::Answer) place.answer = faqAnswerAmong(texts, moment.number);
    if (place.answer < 1 || place.answer > std::ssize(texts)) return {};
    for (int at = 1; at < place.answer; ++at)
        if (texts[static_cast<std::size_t>(at - 1)] == Say::Kind::Question) place.question = at;
    return place;
}

std::optional<Script> faqScript(const FaqEntry& entry) {
    QFile file(entry.path());
    if (!file.open(QIODevice::ReadOnly)) return {};
    auto parsed = parseScript(file.readAll().toStdString(), entry.path().section(QLatin1Char('/'), -1).toStdString());
    if (auto* script = std::get_if<Script>(&parsed)) return std::move(*script);
    return {};
}

}  // namespace zab
