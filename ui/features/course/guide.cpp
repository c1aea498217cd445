// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/guide.h"

#include "ui/features/search/search_index.h"

#include <QCoreApplication>
#include <QFile>

#include <array>

namespace zab {
namespace {

constexpr std::array<const char*, static_cast<std::size_t>(GuideTopic::Count_)> kGuideTopics{
    QT_TRANSLATE_NOOP("Guide", "Distributed locks"),
    QT_TRANSLATE_NOOP("Guide", "Leader election among clients"),
    QT_TRANSLATE_NOOP("Guide", "Reads and writes"),
    QT_TRANSLATE_NOOP("Guide", "Broadcast"),
    QT_TRANSLATE_NOOP("Guide", "Crash recovery"),
    QT_TRANSLATE_NOOP("Guide", "Consistency"),
    QT_TRANSLATE_NOOP("Guide", "How servers elect a leader"),
    QT_TRANSLATE_NOOP("Guide", "Watchers"),
    QT_TRANSLATE_NOOP("Guide", "CAP and service discovery"),
    QT_TRANSLATE_NOOP("Guide", "Basics"),
    QT_TRANSLATE_NOOP("Guide", "Sessions and ephemeral znodes"),
    QT_TRANSLATE_NOOP("Guide", "Running an ensemble"),
    QT_TRANSLATE_NOOP("Guide", "Inside a server"),
};

/// From 1; 0 if there is no such question, or no text between it and the next one.
int guideAnswerAmong(const std::vector<Say::Kind>& texts, int question) {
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

SearchIndex guideSearchIndex(std::span<const GuideEntry> entries) {
    std::vector<SearchDocument> documents;
    for (const GuideEntry& entry : entries)
        documents.push_back({"Guide",
                             QString::fromUtf8(entry.question),
                             QString::fromUtf8(entry.keywords),
                             {QString::fromUtf8(entry.answer), QString::fromUtf8(entry.usual)}});
    return SearchIndex(documents);
}

}  // namespace

std::span<const GuideEntry> guideEntries() {
    static const std::vector<GuideEntry> entries = [] {
        std::vector<GuideEntry> all(guideClaims().begin(), guideClaims().end());
        all.insert(all.end(), guideQuestions().begin(), guideQuestions().end());
        std::ranges::stable_sort(all, {}, &GuideEntry::topic);
        return all;
    }();
    return entries;
}

const GuideEntry* guideEntryNamed(const QString& id) {
    const auto found =
        std::ranges::find_if(guideEntries(), [&id](const GuideEntry& e) { return id == QLatin1String(e.id); });
    return found == guideEntries().end() ? nullptr : &*found;
}

QString truthWord(Truth truth) {
    if (truth == Truth::HalfRight) return QCoreApplication::translate("Guide", "Half right");
    return truth == Truth::Right ? QCoreApplication::translate("Guide", "Right")
                                 : QCoreApplication::translate("Guide", "Wrong");
}

QString truthSentence(Truth truth) {
    if (truth == Truth::HalfRight) return QCoreApplication::translate("Guide", "This claim is only half right.");
    return truth == Truth::Right ? QCoreApplication::translate("Guide", "This claim is right.")
                                 : QCoreApplication::translate("Guide", "This claim is wrong.");
}

QString guideWords(const char* text) { return QCoreApplication::translate("Guide", text); }

QString guideTopicTitle(GuideTopic topic) { return guideWords(kGuideTopics.at(static_cast<std::size_t>(topic))); }

QString usualAnswerHeading(UsualAnswer verdict) {
    switch (verdict) {
        case UsualAnswer::Wrong: return QCoreApplication::translate("Guide", "The usual answer is wrong");
        case UsualAnswer::HalfTrue: return QCoreApplication::translate("Guide", "The usual answer is half true");
        case UsualAnswer::SomeSay: return QCoreApplication::translate("Guide", "Some people get this wrong");
        case UsualAnswer::Unremarkable: break;
    }
    return {};
}

std::vector<const GuideEntry*> findInGuide(const QString& typed) {
    constexpr std::size_t kMost = 8;
    std::vector<const GuideEntry*> found;
    if (typed.trimmed().isEmpty()) {
        for (const GuideEntry& entry : guideEntries()) found.push_back(&entry);
        return found;
    }
    // Many claims share their words with a question, and would crowd it out. So only the best match may come before
    // the questions.
    static const SearchIndex all = guideSearchIndex(guideEntries()), questions = guideSearchIndex(guideQuestions());
    for (const std::size_t at : questions.find(typed, kMost))
        found.push_back(guideEntryNamed(QLatin1String(guideQuestions()[at].id)));
    const std::vector<std::size_t> best = all.find(typed, kMost / 2);
    for (const std::size_t at : best)
        if (const GuideEntry& entry = guideEntries()[at]; entry.truth)
            found.insert(at == best.front() ? found.begin() : found.end(), &entry);
    return found;
}

std::optional<GuidePlace> guidePlaceIn(const Script& script, GuideMoment moment) {
    std::vector<Say::Kind> texts;
    for (const Statement& statement : script.statements)
        if (const Say* text = textOf(statement)) texts.push_back(text->kind);
    GuidePlace place{moment.number, 0};
    if (moment.kind == GuideMoment::Kind::LastText) place.answer = static_cast<int>(texts.size());
    if (moment.kind == GuideMoment::Kind::Answer) place.answer = guideAnswerAmong(texts, moment.number);
    if (place.answer < 1 || place.answer > std::ssize(texts)) return {};
    for (int at = 1; at < place.answer; ++at)
        if (texts[static_cast<std::size_t>(at - 1)] == Say::Kind::Question) place.question = at;
    // A run that opened on a reveal would show the answer to a question that the student has not seen.
    const bool followsReveal =
        place.question > 0 && texts[static_cast<std::size_t>(place.answer - 2)] == Say::Kind::Reveal;
    place.start = moment.kind == GuideMoment::Kind::Answer || followsReveal ? place.question : place.answer - 1;
    // The sentence before a question tells what the question is about.
    const bool hasSetup = place.start == place.question && place.start > 1 &&
                          texts[static_cast<std::size_t>(place.start - 2)] == Say::Kind::Sentence;
    if (hasSetup) --place.start;
    if (moment.from > 0) place.start = moment.from;
    return place;
}

std::optional<Script> guideScript(const GuideEntry& entry) {
    QFile file(entry.path());
    if (!file.open(QIODevice::ReadOnly)) return {};
    auto parsed = parseScript(file.readAll().toStdString(), entry.path().section(QLatin1Char('/'), -1).toStdString());
    if (auto* script = std::get_if<Script>(&parsed)) return std::move(*script);
    return {};
}

}  // namespace zab
