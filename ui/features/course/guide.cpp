// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/guide.h"

#include "ui/features/search/search_index.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/text_ids.h"

#include <QCoreApplication>
#include <QFile>

#include <QRegularExpression>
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

std::vector<GuideTopic> sectionsOfNote() {
    std::vector<GuideTopic> sections;
    for (const GuideEntry* claim : claimsOfNote({}))
        if (sections.empty() || sections.back() != claim->topic) sections.push_back(claim->topic);
    return sections;
}

std::vector<const GuideEntry*> claimsOfNote(std::optional<GuideTopic> section) {
    std::vector<const GuideEntry*> claims;
    for (const GuideEntry& entry : guideEntries())
        if (entry.grade && entry.topic == section.value_or(entry.topic)) claims.push_back(&entry);
    return claims;
}

const GuideEntry* guideEntryNamed(const QString& id) {
    const auto found =
        std::ranges::find_if(guideEntries(), [&id](const GuideEntry& e) { return id == QLatin1String(e.id); });
    return found == guideEntries().end() ? nullptr : &*found;
}

const std::vector<const GuideEntry*>& coreQuestions() {
    static const std::vector<const GuideEntry*> core = [] {
        std::vector<const GuideEntry*> entries;
        for (const char* id :
             {"what-is-zookeeper", "znode-types", "roles", "session", "watches", "zab", "zxid", "write-path",
              "election", "odd-number", "split-brain", "guarantees", "cap", "lock", "herd-effect"})
            entries.push_back(guideEntryNamed(QLatin1String(id)));
        return entries;
    }();
    return core;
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

QString judgmentText(const ClaimGrade& grade) {
    if (!grade.isExpectedInExams) return truthSentence(grade.truth);
    return paragraphText({truthSentence(grade.truth),
                          QCoreApplication::translate("Guide", "Examiners expect it, but it has an exception.")});
}

QString verdictOnClaim(const GuideEntry& claim, const ClaimGrade& grade) {
    if (grade.truth == Truth::Right) return paragraphText({truthSentence(grade.truth), guideWords(claim.answer)});
    return paragraphText({judgmentText(grade),
                          QCoreApplication::translate("Guide", "Write instead: %1").arg(guideWords(grade.correction))});
}

QString gradingRule() {
    return QCoreApplication::translate(
        "Guide",
        "A claim is right if it is true as written, even if it leaves something out. It is half right if only a part of it is true, or if it depends on the case. It is wrong if it names the wrong mechanism, or says “guarantees”, “certain” or “only” and a run shows an exception. Where a caveat makes two answers defensible, both count.");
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
        if (const GuideEntry& entry = guideEntries()[at]; entry.grade)
            found.insert(at == best.front() ? found.begin() : found.end(), &entry);
    return found;
}

// In an English sentence, only a capital letter tells a name from a word that the answers merely do not use.
QString nameMissingFromGuide(const QString& typed) {
    static const QRegularExpression word(QStringLiteral("[A-Za-z]{3,}")),
        sentence(QStringLiteral("[A-Za-z] +[A-Za-z]"));
    const auto isMentioned = [](const QString& name) {
        return std::ranges::any_of(guideEntries(), [&name](const GuideEntry& entry) {
            return std::ranges::any_of(
                std::array{entry.question, entry.answer, entry.usual},
                [&name](const char* text) { return QString::fromUtf8(text).contains(name, Qt::CaseInsensitive); });
        });
    };
    for (const QRegularExpressionMatch& found : word.globalMatch(typed)) {
        const bool isName = !typed.contains(sentence) || (found.capturedStart() > 0 && found.captured()[0].isUpper());
        if (isName && !isMentioned(found.captured())) return found.captured();
    }
    return {};
}

std::optional<GuidePlace> guidePlaceIn(const Script& script, const GuideEntry& entry) {
    const QString id = TextIds::idOfScript(entry.path()) + u'/' + QLatin1String(entry.caption);
    GuidePlace place;
    std::vector<Say::Kind> before;
    for (const Statement& statement : script.statements) {
        const Say* text = textOf(statement);
        if (!text) continue;
        if (!TextIds::shipped().idsOf(QString::fromStdString(text->text)).contains(id)) {
            before.push_back(text->kind);
            if (text->asks()) place.question = static_cast<int>(before.size());
            continue;
        }
        place.caption = text->text;
        place.start = static_cast<int>(before.size());
        place.answer = place.start + 1;
        // A run that opened on a reveal would show the answer to a question that the student has not seen.
        const bool needsQuestion =
            text->kind == Say::Kind::Reveal || (!before.empty() && before.back() == Say::Kind::Reveal);
        if (needsQuestion) place.start = place.question;
        // The sentence before a question tells what the question is about.
        const bool hasSetup = place.start == place.question && place.start > 1 &&
                              before[static_cast<std::size_t>(place.start - 2)] == Say::Kind::Sentence;
        if (hasSetup) --place.start;
        // A core question is a broad one, and a whole lesson answers it.
        const bool isLesson = entry.scriptName().startsWith(u"lessons/");
        const auto isThis = [&entry](const GuideEntry* core) { return qstrcmp(core->id, entry.id) == 0; };
        if (isLesson && place.answer > 1 && std::ranges::any_of(coreQuestions(), isThis)) place.start = 1;
        return place;
    }
    return std::nullopt;
}

std::optional<Script> guideScript(const GuideEntry& entry) {
    QFile file(entry.path());
    if (!file.open(QIODevice::ReadOnly)) return {};
    auto parsed = parseScript(file.readAll().toStdString(), entry.path().section(QLatin1Char('/'), -1).toStdString());
    if (auto* script = std::get_if<Script>(&parsed)) return std::move(*script);
    return {};
}

}  // namespace zab
