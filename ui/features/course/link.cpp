// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/link.h"

#include "engine/script/player/caption_numbers.h"
#include "ui/bridge/share_code.h"
#include "ui/features/course/challenges.h"
#include "ui/features/course/curriculum.h"
#include "ui/words/text/engine_text.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>
#include <QUrlQuery>

#include <algorithm>

namespace zab {
namespace {

/// Chat programs and course pages escape some characters of a link.
QString withoutLinkEscapes(QString text) {
    for (const auto& [escape, sign] : {std::pair("%3A", ":"), {"%3D", "="}, {"%26", "&"}, {"&amp;", "&"}})
        text.replace(QLatin1String(escape), QLatin1String(sign), Qt::CaseInsensitive);
    return text;
}

QRegularExpressionMatch scriptLinkIn(const QString& text) {
    static const QRegularExpression link(
        QStringLiteral(R"(#((?:\w+=[\w-]*&){0,8}(?:lesson|challenge|guide|problem)=[^\s#)]*))"));
    return link.match(text);
}

class LinkReader {
    Q_DECLARE_TR_FUNCTIONS(zab::LinkReader)
public:
    explicit LinkReader(QString fragment) {
        static const QRegularExpression endOfSentence(QStringLiteral("[.,;!?\"'>\u3002\uff0c]+$"));
        m_items.setQuery(fragment.remove(endOfSentence));
    }

    [[nodiscard]] LinkTarget read() const {
        if (item("guide") == QLatin1String("note")) return readNote();
        if (m_items.hasQueryItem(QStringLiteral("guide"))) {
            if (const GuideEntry* entry = guideEntryNamed(item("guide")))
                return GuideLink{entry, m_items.hasQueryItem(QStringLiteral("run"))};
            return tr("This link is damaged or out of date: the study guide has no entry “%1”.").arg(item("guide"));
        }
        if (m_items.hasQueryItem(QStringLiteral("problem"))) return readProblem();
        const bool isLesson = m_items.hasQueryItem(QStringLiteral("lesson"));
        const QString name = item(isLesson ? "lesson" : "challenge"), step = item("step");
        const ShippedScript* shipped = find(isLesson, name);
        if (!shipped)
            return (isLesson ? tr("This link is damaged or out of date: there is no lesson “%1”.")
                             : tr("This link is damaged or out of date: there is no challenge “%1”."))
                .arg(name);
        ScriptLink link{pathOf(*shipped), placeOfCaption(*shipped->script, step.toStdString()).value_or(0),
                        item("view").toLower().toStdString()};
        if (!step.isEmpty() && link.step == 0)
            return tr("This link is damaged or out of date: there is no step “%1”.").arg(step);
        if (!link.view.empty() && !viewNamed(link.view))
            return tr("This link is damaged or out of date: there is no view “%1”.").arg(item("view"));
        return link;
    }

private:
    [[nodiscard]] LinkTarget readNote() const {
        if (item("section").isEmpty()) return NoteLink();
        const std::vector<GuideTopic> sections = sectionsOfNote();
        const uint number = item("section").toUInt();
        if (number >= 1 && number <= sections.size()) return NoteLink{sections[number - 1]};
        return tr("This link is damaged: its section must be a number from 1 to %1.").arg(sections.size());
    }

    [[nodiscard]] LinkTarget readProblem() const {
        const std::optional<Skill> skill = skillNamed(item("problem").toLower().toStdString());
        if (!skill) return tr("This link is damaged or out of date: there is no skill “%1”.").arg(item("problem"));
        const qlonglong seed = item("seed").isEmpty() ? 1 : item("seed").toLongLong();
        if (seed < 1 || seed > ProblemName::kMostSeed)
            return tr("This link is damaged: its seed must be a number from 1 to %1.").arg(ProblemName::kMostSeed);
        return ProblemName{*skill, seed};
    }

    [[nodiscard]] QString item(const char* name) const {
        constexpr int kLongestShown = 60;
        return m_items.queryItemValue(QLatin1String(name), QUrl::FullyDecoded).left(kLongestShown);
    }

    static QString pathOf(const ShippedScript& shipped) {
        return QStringLiteral(":/%1.lab").arg(QString::fromStdString(shipped.name));
    }

    /// By its number in the app, or by the name of its file without the number. The tour is lesson 0, and a
    /// story has no number.
    static const ShippedScript* find(bool isLesson, const QString& name) {
        std::map<QString, int> numbers;  // by path
        if (isLesson) {
            numbers[courseTour().path] = 0;
            for (const CourseLesson& story : courseStories()) numbers[story.path] = -1;
            for (const CourseLesson& lesson : courseLessons()) numbers[lesson.path] = lesson.number;
        } else {
            for (const CourseChallenge& challenge : courseChallenges()) numbers[challenge.path] = challenge.number;
        }
        for (const ShippedScript& shipped : shippedScripts()) {
            const auto found = numbers.find(pathOf(shipped));
            if (found == numbers.end()) continue;
            const QString file = QFileInfo(found->first).baseName();
            const bool hasNumber = found->second >= 0 && name == QString::number(found->second);
            if (hasNumber || name == file || name == file.section(u'-', 1)) return &shipped;
        }
        return nullptr;
    }

    QUrlQuery m_items;
};

}  // namespace

bool hasLink(const QString& text) {
    const QString plain = withoutLinkEscapes(text);
    return hasMoment(plain) || scriptLinkIn(plain).hasMatch();
}

LinkTarget readLink(const QString& text) {
    const QString plain = withoutLinkEscapes(text);
    if (const auto link = scriptLinkIn(plain); link.hasMatch() && !hasMoment(plain))
        return LinkReader(link.captured(1)).read();
    auto read = readMoment(plain);
    if (auto* moment = std::get_if<SharedMoment>(&read)) return std::move(*moment);
    return engineSentence(std::get<Phrase>(read));
}

}  // namespace zab
