// SPDX-License-Identifier: GPL-3.0-or-later
// A lecture as one web page, and all that ships as a site.
#include "engine/script/player/caption_numbers.h"
#include "ui/bridge/share_code.h"
#include "ui/features/course/curriculum.h"
#include "ui/features/course/guide.h"
#include "ui/features/export/lecture.h"
#include "ui/features/export/still_pictures.h"
#include "ui/features/export/web_page.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/markup.h"

#include <QLocale>

#include <numeric>

namespace zab {
namespace {

QString webClass(const char* name) { return QStringLiteral("class=\"%1\"").arg(QLatin1String(name)); }

QString webList(const char* tag, const QStringList& items) {
    QString out;
    for (const QString& item : items) out += webElement("li", item);
    return QStringLiteral("<%1>%2</%1>").arg(QLatin1String(tag), out);
}

QString webDetails(const QString& summary, const QString& markup, const char* className = "", bool isOpen = false) {
    return QStringLiteral("<details %1%2>%3%4</details>")
        .arg(webClass(className), QLatin1String(isOpen ? " open" : ""), webElement("summary", summary), markup);
}

class HtmlWriter {
public:
    HtmlWriter(const Lecture& lecture, const Pulse& pulse) : m_lecture(lecture), m_pulse(pulse) {
        for (const Chapter& chapter : lecture.chapters)
            for (const Stop& stop : chapter.stops) m_all += 2 * (1 + stop.pictures.size());
    }

    /// `mostPictures`: between two texts.
    WebBody body(std::size_t mostPictures) {
        m_mostPictures = mostPictures;
        QString slides;
        m_stops = 0;
        m_contents.clear();
        for (const Chapter& chapter : m_lecture.chapters) slides += chapterMarkup(chapter);
        const auto button = [](const char* deed, const QString& sign, const QString& words) {
            return webElement("button", sign,
                              QStringLiteral("data-do=\"%1\" aria-label=\"%2\" title=\"%2\"")
                                  .arg(QLatin1String(deed), asXmlText(words)));
        };
        const QString buttons =
            button("previous-text", QStringLiteral("«"), ExportText::tr("Previous caption (Page Up)")) +
            button("back", ExportText::tr("Back"), ExportText::tr("Back (left arrow)")) +
            QLatin1String("<span class=\"place\"></span>") +
            button("on", ExportText::tr("Next"), ExportText::tr("Next (right arrow)")) +
            button("next-text", QStringLiteral("»"), ExportText::tr("Next caption (Page Down)"));
        const QString main =
            QStringLiteral("<main>\n%1</main>\n<nav>%2</nav>\n<p class=\"spoken\" role=\"status\"></p>\n")
                .arg(slides, buttons);
        if (m_contents.isEmpty()) return {m_lecture.title(), main};
        return {
            m_lecture.title(),
            webDetails(ExportText::tr("Contents"), QStringLiteral("<ul>%1</ul>").arg(m_contents), "contents") + main};
    }

    PictureParts parts;

private:
    QString chapterMarkup(const Chapter& chapter) {
        const BranchInfo& branch = chapter.branch();
        QString heading = m_lecture.headingOf(chapter), out;
        if (!heading.isEmpty()) heading = webElement("h2", heading);
        if (!branch.note.empty()) heading += webElement("p", QString::fromStdString(branch.note), webClass("note"));
        for (const Stop& stop : chapter.stops)
            if (m_pulse(static_cast<double>(m_figures.size()) / static_cast<double>(m_all))) out += slidesOf(stop);
        // In a chapter of this class, Next goes from result to result.
        const QString kind = experimentsAmong(chapter.stops) > 0 ? u' ' + webClass("results") : QString();
        return QStringLiteral("<article%1>%2\n%3</article>\n").arg(kind, heading, out);
    }

    struct Figure {
        QString markup;
        QStringList inWords;
    };

    /// Drawing is nearly all of the work, so each still is drawn once in each language, however many versions of the
    /// page are tried.
    const Figure& figureOf(const Batch& still, bool isOnPaper) {
        const auto [at, isNew] = m_figures.try_emplace({&still, QLocale().language()});
        if (isNew) at->second = draw(still, isOnPaper);
        return at->second;
    }

    Figure draw(const Batch& still, bool isOnPaper) {
        struct Format {
            const char* name;
            QSize size;
            int screenHeight;
        };
        QString out;
        QStringList inWords;
        for (const Format& format : {Format{"wide", {960, 470}, 580}, Format{"narrow", {640, 700}, 560}}) {
            const auto pictureIn = [&](const Theme& theme) {
                return stagePicture(still, {theme, format.size, format.screenHeight});
            };
            const Picture light = pictureIn(Theme::light(true));
            out += parts.svg(light, pictureIn(Theme::dark(true)), QLatin1String(format.name), isOnPaper);
            for (const ShapeGroup& g : light.groups) {
                constexpr std::array kTold{HitKind::Stage,  HitKind::Server, HitKind::Client,     HitKind::Value,
                                           HitKind::Answer, HitKind::Eureka, HitKind::RecipePart, HitKind::Property};
                if (format.size.width() > format.size.height() && !g.state.isEmpty() &&
                    std::ranges::count(kTold, g.target.kind) > 0)
                    inWords << ExportText::tr("%1: %2").arg(spokenPath(g.name.toStdString()),
                                                            spokenPath(g.state.toStdString()));
            }
        }
        return {
            QStringLiteral("<figure role=\"img\" aria-label=\"%1\">%2</figure>").arg(asXmlText(inWords.value(0)), out),
            inWords};
    }

    static QString optionsMarkup(const Batch& still, const Question& question, bool isRevealed) {
        const std::vector<int> votes = isRevealed ? votesAt(still) : std::vector<int>();
        QString out;
        for (std::size_t i = 0; i < question.choices.size(); ++i) {
            const Question::Choice& choice = question.choices[i];
            if (!isRevealed) {
                out += QStringLiteral("<li>%1</li>")
                           .arg(webElement("button", lessonText(choice.text),
                                           QStringLiteral("data-option=\"%1\" aria-pressed=\"false\"").arg(i)));
                continue;
            }
            const QString verdict = i == question.right ? ExportText::tr("This is correct.")
                                    : choice.belief.empty()
                                        ? ExportText::tr("This is incorrect.")
                                        : ExportText::tr("Misconception: %1").arg(lessonText(choice.belief));
            QString item = webElement("b", lessonText(choice.text)) + QLatin1Char(' ') +
                           webElement("em", ExportText::tr("your choice")) + webElement("span", verdict);
            if (i < votes.size())
                item += webElement("small", ExportText::tr("Class votes: %1 of %2")
                                                .arg(votes[i])
                                                .arg(std::accumulate(votes.begin(), votes.end(), 0)));
            out += QStringLiteral("<li %1>%2</li>").arg(webClass(i == question.right ? "right" : "wrong"), item);
        }
        out = QStringLiteral("<ol class=\"options\">%1</ol>").arg(out);
        if (isRevealed)
            return out + webDetails(ExportText::tr("Why?"),
                                    webList("ol", Narrator(still.trace).story(question.evidence.story)));
        return question.hint.empty()
                   ? out
                   : out + webDetails(ExportText::tr("Hint"), webElement("p", lessonText(question.hint)));
    }

    /// Writes a verdict for each option, and the script shows the reader's. On a phone, the options are off screen.
    static QString verdictsMarkup(const Question& question) {
        QString out;
        for (std::size_t i = 0; i < question.choices.size(); ++i) {
            const QString words = i == question.right ? ExportText::tr("Correct: you chose “%1”.")
                                                      : ExportText::tr("Incorrect: you chose “%1”.");
            const std::string& belief = question.choices[i].belief;
            const QString myth = i == question.right || belief.empty()
                                     ? QString()
                                     : QLatin1Char('\n') + ExportText::tr("Misconception: %1").arg(lessonText(belief));
            out += webElement("p", words.arg(lessonText(question.choices[i].text)) + myth,
                              webClass(i == question.right ? "verdict right" : "verdict wrong"));
        }
        return out;
    }

    /// Its steps, and then the stop itself. Each key moment is told on one of them: beside its own picture, or before
    /// the next.
    QString slidesOf(const Stop& stop) {
        constexpr std::size_t kMostSaid = 3;
        std::vector<std::size_t> places;
        places.reserve(stop.pictures.size());
        for (const auto& [place, still] : stop.pictures) places.push_back(place);
        const auto lines = [&](std::size_t from, std::size_t to) {
            return Narrator(stop.still.trace).lines(std::span(stop.moments).subspan(from, to - from));
        };
        QString out;
        std::size_t told = 0;
        for (const std::size_t place : weightiest(stop.moments, std::move(places), m_mostPictures)) {
            if (place < told) continue;
            const Batch& still = stop.pictures.at(place);
            const QString before = earlierMarkup(lines(told, place), stop.still.trace);
            for (told = place + 1; told < std::min(place + kMostSaid, stop.moments.size()) &&
                                   stop.moments[told].events.back() < still.trace.size();)
                ++told;  // of the same step
            QStringList sentences;
            for (const ToldLine& line : lines(place, told)) sentences << line.sentence;
            out += QStringLiteral("<section class=\"step\">%1<div>%2</div></section>\n")
                       .arg(figureOf(still, false).markup,
                            webElement("p", sentences.join(QLatin1Char('\n')), webClass("says")) +
                                webElement("p", roundTimeText(still.view->now, stop.still.trace), webClass("asked")) +
                                askedMarkup(still) + before);
        }
        std::vector<ToldLine> rest = lines(told, stop.moments.size());
        if (!rest.empty() && rest.back().sentence == sentenceOf(stop.still)) rest.pop_back();
        const bool offersSteps = stop.number > 0 && !out.isEmpty();
        const QString steps =
            offersSteps ? webElement("button", ExportText::tr("Show the steps"), QStringLiteral("data-do=\"steps\""))
                        : QString();
        return out + stopMarkup(stop, steps + earlierMarkup(rest, stop.still.trace, stop.number == 0));
    }

    static QString earlierMarkup(const std::vector<ToldLine>& lines, const Trace& trace, bool mayBeOpen = true) {
        constexpr std::size_t kMostOpen = 6;
        QStringList sentences;
        for (const auto& [time, sentence] : lines)
            sentences << ExportText::tr("%1: %2").arg(roundTimeText(time, trace), sentence);
        return lines.empty() ? QString()
                             : webDetails(ExportText::tr("Events before this image (%1)").arg(lines.size()),
                                          webList("ul", sentences), "earlier", mayBeOpen && lines.size() <= kMostOpen);
    }

    static QString routineMarkup(const std::vector<Panel>& routine) {
        QString out;
        for (const QString& line : linesOf(routine)) out += webElement("p", line, webClass("asked"));
        return out;
    }

    static QString askedMarkup(const Batch& still) {
        const std::optional<Asking>& asking = still.progress.asking;
        return asking && asking->stage != Asking::Stage::Open
                   ? webElement("p", ExportText::tr("The question was: %1").arg(lessonText(asking->question->text)),
                                webClass("asked"))
                   : QString();
    }

    QString stopMarkup(const Stop& stop, const QString& earlier) {
        const Batch& still = stop.still;
        const std::optional<Asking>& asking = still.progress.asking;
        const bool isRevealed = asking && asking->stage == Asking::Stage::Revealed,
                   isOpen = asking && asking->stage == Asking::Stage::Open;
        const auto& [picture, inWords] = figureOf(still, true);
        const QString says = webElement("p", sentenceOf(still), webClass("says"));
        QString words =
            isRevealed ? askedMarkup(still) + verdictsMarkup(*asking->question) + says : says + askedMarkup(still);
        for (const QString& answer : stop.otherTopics()) words += webElement("p", answer, webClass("asked"));
        if (stop.number > 0)
            words = webElement("h2", stop.heading()) + routineMarkup(stop.before) + words + routineMarkup(stop.after);
        if (!stop.note().isEmpty()) words += webElement("p", stop.note(), webClass("note"));
        if (isOpen || isRevealed) words += optionsMarkup(still, *asking->question, isRevealed);
        words += earlier + webDetails(ExportText::tr("Image description"), webList("ul", inWords), "in-words");
        if (&still == &m_lecture.chapters.back().stops.back().still)
            for (const QString& sentence : m_lecture.closingWords())
                words += webElement("p", sentence, webClass("note"));
        const char* kind = still.progress.asks ? "text question" : "text";
        const QString textNumber =
            QString::fromStdString(numberOfCaption(*still.progress.branch.script, still.progress.beat));
        const QString number = QStringLiteral(" data-stop=\"%1\"").arg(++m_stops) +
                               (isAtText(still) ? QStringLiteral(" data-text=\"%1\"").arg(textNumber) : QString());
        if (stop.number > 0)
            m_contents += QStringLiteral("<li>%1</li>")
                              .arg(webElement("a", stop.heading(), QStringLiteral("href=\"#slide%1\"").arg(m_stops)));
        return QStringLiteral("<section %1%2>%3<div>%4</div></section>\n")
            .arg(webClass(isRevealed ? "text answer" : kind), number, picture, words);
    }

    const Lecture& m_lecture;
    const Pulse& m_pulse;
    std::map<std::pair<const Batch*, QLocale::Language>, Figure> m_figures;
    std::size_t m_mostPictures = 0, m_all = 1;
    int m_stops = 0;
    QString m_contents;  ///< a list item for each result so far
};

QString pageOfShipped(const QString& name) {
    return name.section(QLatin1Char('/'), -1).remove(QLatin1String(".lab")) + QLatin1String(".html");
}

QString webLink(const QString& text, const QString& target) {
    return webElement("a", text, QStringLiteral("href=\"%1\"").arg(target));
}

QString guideMarkup(const GuideEntry& entry) {
    const std::optional<Script> script = guideScript(entry);
    const GuidePlace place = script ? guidePlaceIn(*script, entry).value_or(GuidePlace()) : GuidePlace();
    const auto pageAt = [&](int caption) {
        const std::string number = script ? numberOfCaption(*script, caption) : "0";
        return pageOfShipped(entry.path()) + QLatin1String("#text") + QString::fromStdString(number);
    };
    QString out = webElement("p", guideWords(entry.answer));
    if (const auto& grade = entry.grade) {
        const bool isRight = grade->truth == Truth::Right;
        out.prepend(QStringLiteral("<p>%1</p>")
                        .arg(webElement("b", truthSentence(grade->truth), isRight ? QString() : webClass("wrong"))));
        if (!isRight) out += webElement("p", ExportText::tr("Write instead: %1").arg(guideWords(grade->correction)));
    }
    if (entry.verdict != UsualAnswer::Unremarkable)
        out += QStringLiteral("<p>%1<br>%2</p>")
                   .arg(webElement("b", usualAnswerHeading(entry.verdict), webClass("wrong")),
                        asXmlText(guideWords(entry.usual)));
    const QString predict =
        place.question > 0 ? QStringLiteral(" · ") + webLink(ExportText::tr("Test yourself"), pageAt(place.question))
                           : QString();
    return webDetails(guideWords(entry.question),
                      out + QStringLiteral("<p>%1%2</p>")
                                .arg(webLink(ExportText::tr("See it in a run"), pageAt(place.answer)), predict),
                      "faq") +
           QLatin1Char('\n');
}

WebBody indexBody() {
    const ShippedScript& introduction = shippedScripts().front();
    QString out =
        webElement(
            "p",
            ExportText::tr(
                "Each lesson asks you to predict what a ZooKeeper ensemble will do, and then shows you step by step.")) +
        webElement("h2", ExportText::tr("Lessons"));
    for (const CourseLesson& story : courseStories())
        if (isOpeningStory(story))
            out += QStringLiteral("<p>%1</p>\n").arg(webLink(lessonText(story.title), pageOfShipped(story.path)));
    out += QStringLiteral("<p>%1</p>\n")
               .arg(webLink(lessonText(introduction.script->title),
                            pageOfShipped(QString::fromStdString(introduction.name))));
    int topic = -1;
    for (const CourseLesson* lesson : storiesAndLessons()) {
        if (isOpeningStory(*lesson)) continue;
        if (std::exchange(topic, lesson->topic) != lesson->topic)
            out += webElement("h3", courseText(courseTopics().at(static_cast<std::size_t>(topic))));
        QString title = lessonText(lesson->title);
        if (!isStory(*lesson)) title = ExportText::tr("%1. %2").arg(lesson->number).arg(title);
        out += QStringLiteral("<p>%1</p>\n").arg(webLink(title, pageOfShipped(lesson->path)));
    }
    out += webElement("h2", ExportText::tr("Study guide"));
    GuideTopic last = GuideTopic::Count_;
    for (const GuideEntry& entry : guideEntries()) {
        if (std::exchange(last, entry.topic) != entry.topic) out += webElement("h3", guideTopicTitle(entry.topic));
        out += guideMarkup(entry);
    }
    return {ExportText::tr("ZooKeeper in slow motion"), QStringLiteral("<main class=\"index\">%1</main>\n").arg(out)};
}

}  // namespace

QByteArray lecturePage(const Lecture& lecture, const PageOptions& options, Language& texts, const Pulse& pulse) {
    HtmlWriter writer(lecture, pulse);
    QByteArray page;
    // Fewest pictures first: each version reuses the figures of the one before, and the first that is too large ends
    // the work.
    for (const std::size_t mostPictures : std::array<std::size_t, 5>{0, 2, 6, 16, Lecture::kMostPictures}) {
        QByteArray fuller =
            webPage([&] { return writer.body(mostPictures); }, writer.parts, options.language, options.hasIndex, texts);
        const bool isTooLarge = fuller.size() > kLargestPage;
        if (!isTooLarge || page.isEmpty()) page = std::move(fuller);
        if (isTooLarge) break;
    }
    return page;
}

std::map<QString, QByteArray> lectureSite(const QString& language, Language& texts, const Pulse& pulse) {
    std::vector<const ShippedScript*> wanted;
    for (const ShippedScript& each : shippedScripts())
        if (each.name.starts_with("lessons/") || std::ranges::any_of(guideEntries(), [&](const GuideEntry& entry) {
                return each.name == entry.scriptName().toStdString();
            }))
            wanted.push_back(&each);
    std::map<QString, QByteArray> pages{{QStringLiteral("index.html"), webPage(indexBody, {}, language, false, texts)}};
    for (std::size_t i = 0; i < wanted.size(); ++i) {
        const Pulse ofPage = [&](double part) {
            return pulse((static_cast<double>(i) + part) / static_cast<double>(wanted.size()));
        };
        if (!ofPage(0)) break;
        ExportedRun exportedRun(OpenDocument{1, documentOf(*wanted[i]->script)});
        pages[pageOfShipped(QString::fromStdString(wanted[i]->name))] =
            lecturePage(lectureOf(exportedRun, {}, Prelude::InWords), {language, true}, texts, ofPage);
    }
    return pages;
}

}  // namespace zab
