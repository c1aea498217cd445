// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/zab_export.h"

#include "app/cli/common/zab_files.h"
#include "app/cli/common/zab_opened_run.h"
#include "engine/core/files/files.h"
#include "engine/core/platform/console.h"
#include "engine/core/platform/signals.h"
#include "ui/drawing/paint/stage_painter.h"
#include "ui/drawing/paint/svg.h"
#include "ui/drawing/theme/fonts.h"
#include "ui/features/export/handout_pages.h"
#include "ui/features/export/lecture.h"
#include "ui/features/export/sequences.h"
#include "ui/features/export/video.h"
#include "ui/features/files/whole_file.h"
#include "ui/words/text/language.h"

#include <QBuffer>
#include <QDir>

namespace zab {
namespace {

constexpr std::size_t kMostInStrip = 60;

class Exporter {
public:
    Exporter(ExportWords words, Language& texts)
        : m_words(std::move(words)),
          m_texts(texts),
          m_language(m_words.language.isEmpty() ? Language::ofSystem() : m_words.language) {}

    int run() {
        if (m_words.all) return writeSite();
        if (!open() || !omitResults() || !findPlaces()) return badInput(m_problem);
        m_texts.use(m_language);
        const Made made = make();
        m_texts.use(Language::ofSystem());
        platform::endIfInterrupted();
        if (const auto* why = std::get_if<QString>(&made)) return badInput(*why);
        if (!write(m_words.out, std::get<QByteArray>(made))) return badInput(m_problem);
        // The other formats hold text, which the reader's own fonts will show.
        const bool drawsText = QStringList{"png", "pdf", "handout", "gif", "webm"}.contains(m_words.format);
        if (const MissingFont missing = drawsText ? missingFont(m_language) : MissingFont::None;
            missing != MissingFont::None)
            remark(missingFontAdvice(missing));
        if (!m_isWhole)
            remark(QCoreApplication::translate(
                "zab",
                "This range is too long to show in full, so part of it is omitted. Choose a shorter range to see every step."));
        for (const BranchFailure& one : m_exportedRun->remarks()) remark(sentenceOf(one));
        if (m_damage) return badInput(damageSentence(*m_damage));
        return m_exportedRun->hasFailed() ? kExpectationFailed : kAllGood;
    }

private:
    static void remark(const QString& sentence) { platform::ConsoleStream(stderr) << printable(sentence) << '\n'; }

    Pulse pulse() {
        return [this](double part) {
            const int percent = static_cast<int>(part * 100);
            if (m_words.progress && percent > m_percent)
                platform::ConsoleStream(stderr) << (m_percent = percent) << "%\n";
            return !platform::isInterrupted();
        };
    }

    bool open() {
        OpenedRun opened = openRun(m_words.file, m_words.branch, m_problem);
        if (!opened.run) return false;
        m_exportedRun = std::move(opened.run);
        m_damage = opened.damage, m_isScript = opened.isScript;
        if (!opened.view.empty())
            m_look.view =
                parseView(opened.view, m_exportedRun->now().progress.branch.script->scenario.ensemble.serverCount());
        return true;
    }

    bool omitResults() {
        const QStringList unknown = m_exportedRun->omit(m_words.omitted);
        if (!unknown.isEmpty())
            m_problem = QCoreApplication::translate(
                            "zab", "This run has no result '%1'. Use the number in a result's title, such as 3 or 4b.")
                            .arg(unknown.first().left(40));
        return unknown.isEmpty();
    }

    void addPanels(ExportRange range) {
        const std::size_t room = kMostInStrip - std::min(kMostInStrip, m_panels.size());
        std::vector<Panel> panels = m_exportedRun->panels(range, {.panels = room}, m_isWhole);
        dropPlainEnd(panels);
        std::ranges::move(panels, std::back_inserter(m_panels));
    }

    /// The whole of a sandbox includes the runs that New experiment has left behind.
    void addStoryboard(ExportRange range) {
        const Progress shown = m_exportedRun->now().progress;
        const std::vector<const BranchInfo*> runs = runsOfSandbox(shown.branches, shown.branch);
        const bool isSandbox = shown.start != RunPlace() && !shown.attempt && !shown.comparison;
        if (!isSandbox || runs.size() == 1 || m_words.branch || m_words.at.size() > 1 || range.from != RunPlace() ||
            range.to != m_exportedRun->whole().to)
            return addPanels(range);
        for (const BranchInfo* run : runs) {
            if (run->deeds.empty() && run->bookmarks.empty() && run->parent == BranchInfo::kNone) continue;
            m_exportedRun->show(run->id);
            if (m_panels.size() < kMostInStrip) addPanels(m_exportedRun->whole());
            else m_isWhole = false;
        }
    }

    bool findPlaces() {
        const auto add = [this](const QString& name, std::vector<RunPlace>& to) {
            if (const std::optional<RunPlace> place =
                    m_problem.isEmpty() ? m_exportedRun->placeNamed(name, m_problem) : std::nullopt)
                to.push_back(*place);
        };
        const auto addPoint = [&](const QString& name) {
            std::vector<RunPlace> found;
            add(name, found);
            for (const RunPlace place : found) m_panels.push_back({m_exportedRun->goTo(place)});
        };
        for (const QString& at : std::as_const(m_words.at)) {
            const qsizetype dots = at.indexOf(QLatin1String(".."));
            std::vector<RunPlace> ends;
            if (dots < 0) addPoint(at);
            if (dots >= 0)
                add(dots == 0 ? QStringLiteral("start") : at.left(dots), ends),
                    add(dots + 2 == at.size() ? QStringLiteral("end") : at.mid(dots + 2), ends);
            if (ends.size() < 2) continue;
            if (ends[1] < ends[0])
                m_problem = QCoreApplication::translate("zab", "The range '%1' ends before it starts.").arg(at);
            else if (m_range = {ends[0], ends[1]}; m_words.isPicture() && !m_words.timeline) addStoryboard(*m_range);
        }
        if (m_words.at.isEmpty() && m_words.isPicture()) addPoint(QLatin1String(m_isScript ? "end" : "here"));
        if (!m_words.isPicture() && !m_panels.empty()) {
            const RunPlace from = placeOf(m_panels.front().still);
            m_range = {from, std::max(from, m_exportedRun->whole().to)};
        }
        return m_problem.isEmpty();
    }

    bool isStoryboard() const { return m_panels.size() > 1 || (m_panels.size() == 1 && m_panels.front().number > 0); }

    Made picture() {
        constexpr double kMostPixels = 120e6;
        if (m_panels.size() > kMostInStrip)
            return ExportText::tr("A storyboard can have at most %1 frames, but this one would have %2.")
                .arg(kMostInStrip)
                .arg(m_panels.size());
        if (m_words.timeline && m_range)
            m_panels = {Panel{m_exportedRun->goTo(m_range->from)}, Panel{m_exportedRun->goTo(m_range->to)}};
        const Batch &first = m_panels.front().still, &last = m_panels.back().still;
        Picture picture;
        if (m_words.timeline)
            picture = timelinePicture(m_exportedRun->goTo(m_exportedRun->whole().to), first, last, m_look);
        else picture = isStoryboard() ? storyboardPicture(m_panels, m_look) : slidePicture(first, m_look);
        if (m_words.format == QLatin1String("svg")) return svgOf(picture);
        if (m_words.format == QLatin1String("pdf")) return pdfOf(picture);
        if (picture.size.width() * picture.size.height() * m_words.scale * m_words.scale > kMostPixels)
            return ExportText::tr(
                "This PNG would have more than 120 million pixels. Choose SVG or PDF, or use fewer frames.");
        StagePainter painter;
        QBuffer png;
        imageOf(picture, m_words.scale, painter).save(&png, "PNG");
        return png.data();
    }

    Made make() {
        const auto is = [this](const char* format) { return m_words.format == QLatin1String(format); };
        const bool isSmall = !m_words.timeline && (isStoryboard() || !m_words.isPicture());
        m_look.theme = m_words.dark ? Theme::dark(m_words.projector) : Theme::light(m_words.projector);
        m_look.size = m_words.size.value_or(isSmall ? QSize(960, 540) : QSize(1280, 720));
        m_look.kind = m_words.view;
        m_look.showsEverything = m_words.everything;
        m_look.screenHeight = m_words.screenHeight > 0 ? m_words.screenHeight : m_look.size.height();
        if (m_look.view && isSmall) m_look.view->selection = {};  // A selection applies to only one point in the run.
        if (m_words.isPicture()) return picture();
        if (is("html") || is("markdown") || is("handout")) {
            const Prelude prelude = m_range ? Prelude::WithSteps : Prelude::InWords;
            if (!m_range && m_words.branch) m_range = m_exportedRun->whole();
            const Lecture lecture = lectureOf(*m_exportedRun, m_range, prelude);
            if (is("handout")) {
                m_isWhole = std::ranges::all_of(lecture.chapters,
                                                [](const Chapter& one) { return !one.isCut && one.hasAllResults; });
                const QPageSize paper(m_words.paper);
                return pdfOf(handoutPages(lecture, m_look, paper, pulse()), paper);
            }
            m_isWhole = lecture.isWhole();
            return is("html") ? lecturePage(lecture, {m_language}, m_texts, pulse()) : markdownOf(lecture);
        }
        const ExportRange range = m_range ? *m_range : m_exportedRun->whole();
        if (is("mermaid") || is("shiviz")) {
            const EventId first =
                m_exportedRun->goTo(range.from).trace.size() - (isAtText(m_exportedRun->now()) ? 1 : 0);
            const Trace& trace = m_exportedRun->goTo(range.to).trace;
            m_isWhole = first >= trace.firstKept();
            return is("mermaid") ? mermaidOf(trace, first, m_isWhole) : shivizOf(trace, first);
        }
        const Video video(*m_exportedRun, range, m_look);
        m_isWhole = video.isWhole();
        if (is("gif")) return video.gif(pulse());
        platform::deferSignals();  // The encoder must be ended first, and its files removed.
        return video.webm(pulse());
    }

    bool write(const QString& path, const QByteArray& bytes) {
        if (path != QLatin1String("-")) platform::deferSignals();  // A signal must not leave a temporary file behind.
        const QString why = path == QLatin1String("-") ? QString() : writeWholeFile(path, bytes);
        if (path == QLatin1String("-"))
            platform::print(stdout, {bytes.constData(), static_cast<std::size_t>(bytes.size())});
        if (!why.isEmpty()) m_problem = QCoreApplication::translate("zab", "Cannot write to '%1': %2.").arg(path, why);
        return why.isEmpty();
    }

    int writeSite() {
        if (m_words.out == QLatin1String("-"))
            return badInput(QCoreApplication::translate("zab", "Cannot create the folder '%1'.").arg(m_words.out));
        if (const std::error_code error = files::makeFolder(m_words.out.toStdString())) {
            const QString sentence = QCoreApplication::translate("zab", "Cannot create the folder '%1': %2.");
            return badInput(sentence.arg(m_words.out, fromStd(error.message())));
        }
        const std::map<QString, QByteArray> pages = lectureSite(m_language, m_texts, pulse());
        m_texts.use(Language::ofSystem());
        platform::endIfInterrupted();
        for (const auto& [name, page] : pages)
            if (!write(QDir(m_words.out).filePath(name), page)) return badInput(m_problem);
        return kAllGood;
    }

    ExportWords m_words;
    Language& m_texts;
    QString m_language, m_problem;
    std::unique_ptr<ExportedRun> m_exportedRun;
    std::optional<ScriptError> m_damage;
    Look m_look;
    std::vector<Panel> m_panels;  ///< of a picture
    std::optional<ExportRange> m_range;
    bool m_isScript = false, m_isWhole = true;
    int m_percent = -1;
};

}  // namespace

int exportFile(const QStringList& words, Language& texts) {
    QString problem;
    ExportWords read = parseExportWords(words, problem);
    return problem.isEmpty() ? Exporter(std::move(read), texts).run() : badInput(problem);
}

}  // namespace zab
