// SPDX-License-Identifier: GPL-3.0-or-later
// A summary as plain text, as Markdown, and as one self-contained web page.
#include "ui/words/incidents/lesson_links.h"
#include "ui/words/incidents/summary_words.h"
#include "ui/words/text/markup.h"
#include "ui/words/text/real_words.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

namespace zab::real {
namespace {

constexpr qsizetype kMostCitations = 3, kTextWidth = 110, kMostQuoted = 2000;

/// What the three formats tell once, and not with each finding.
struct SummaryFrame {
    std::string folder;  ///< that all cited files are in, with its last slash
    QStringList lessons;

    explicit SummaryFrame(const Summary& summary) {
        std::optional<std::string> common;
        for (const SummarySection& section : summary.sections) {
            for (const SummaryLine& finding : section.findings) {
                if (!finding.lesson.isEmpty() && !lessons.contains(finding.lesson)) lessons << finding.lesson;
                for (const LineRef& line : finding.evidence.lines) {
                    if (!common) common = line->file;
                    common->erase(std::ranges::mismatch(*common, line->file).in1, common->end());
                }
            }
        }
        if (common) folder = common->substr(0, common->find_last_of("/\\") + 1);
    }

    [[nodiscard]] QString citation(const SourceLine& line) const {
        return inputText(citationOf({line.file.substr(folder.size()), line.number, {}}).toStdString(), kMostQuoted);
    }
    [[nodiscard]] QStringList citations(const SummaryLine& finding) const {
        QStringList all;
        for (const LineRef& line : finding.evidence.lines)
            if (all.size() < kMostCitations) all << citation(*line);
        return all;
    }
    [[nodiscard]] QStringList notes() const {
        QStringList all{QCoreApplication::translate(
            "Incident",
            "Logged: a cited line says so. Inferred: it follows from the input, and could be wrong. Unknown: the input does not tell.")};
        if (!folder.empty())
            all << QCoreApplication::translate("Incident", "Cited files are in %1").arg(inputText(folder, kMostQuoted));
        return all;
    }
};

QString lessonCommand(const QString& lesson) { return "zablab " + lessonPath(lesson); }

// --- plain text
// -------------------------------------------------------------------------------------------------------

bool isWideLetter(QChar c) { return c.unicode() >= 0x2e80; }

qsizetype columnsOf(const QString& text) { return text.size() + std::ranges::count_if(text, isWideLetter); }

/// The first line begins with `head`, and the others are indented as far. A word is never broken.
QString wrappedText(const QString& head, const QString& text) {
    static const QRegularExpression word(
        R"( *(?:[^ \x{2e80}-\x{ffff}]+|[^ ])[\x{3001}\x{3002}\x{ff09}-\x{ff1f}]*(?: m?s\b\S*)?)");
    QString all, line = head;
    bool isFresh = true;
    for (auto words = word.globalMatch(text); words.hasNext(); isFresh = false) {
        QString next = words.next().captured();
        if (!isFresh && columnsOf(line) + columnsOf(next) > kTextWidth) {
            all += line + '\n';
            line = QString(columnsOf(head), ' ');
            next = next.trimmed();
        }
        line += next;
    }
    return all + line + '\n';
}

QString findingAsText(const SummaryLine& finding, const SummaryFrame& frame) {
    const auto tagOf = [](Certainty certainty) { return '[' + certaintyWord(certainty) + "] "; };
    const QString tag = tagOf(finding.evidence.certainty);
    qsizetype padding = 0;
    for (const Certainty other : {Certainty::Logged, Certainty::Inferred, Certainty::Unknown})
        padding = std::max(padding, columnsOf(tagOf(other)) - columnsOf(tag));
    const QString head = QString(finding.isDetail ? 6 : 2, ' ') + tag + QString(padding, ' ');
    QStringList sources;
    if (!finding.evidence.lines.empty()) sources << frame.citations(finding).join(", ");
    if (!finding.lesson.isEmpty()) sources << QCoreApplication::translate("Incident", "see %1").arg(finding.lesson);
    if (sources.isEmpty()) return wrappedText(head, finding.text);
    const QString cited = '(' + sources.join("; ") + ')', text = wrappedText(head, finding.text);
    if (columnsOf(text.section('\n', -2) + cited) <= kTextWidth) return text.chopped(1) + ' ' + cited + '\n';
    return text + wrappedText(QString(columnsOf(head), ' '), cited);
}

// --- Markdown
// ---------------------------------------------------------------------------------------------------------

QString markdownText(QString text) {
    static const QRegularExpression special(R"(([\\`*_\[\]<>&|~$#@]|:(?=//)))");
    return text.replace(special, R"(\\1)");
}

QString markdownCode(const QString& text) {
    QString fence("`");
    while (text.contains(fence)) fence += '`';
    return fence.size() == 1 ? fence + text + fence : fence + ' ' + text + ' ' + fence;
}

QString findingAsMarkdown(const SummaryLine& finding, const SummaryFrame& frame) {
    const Certainty certainty = finding.evidence.certainty;
    const QString word = certaintyWord(certainty);
    const QString tag = certainty == Certainty::Logged     ? "**" + word + "**"
                        : certainty == Certainty::Inferred ? '*' + word + '*'
                                                           : "\\[" + word + "\\]";
    QString line = (finding.isDetail ? "  - " : "- ") + tag + " · " + markdownText(finding.text);
    for (const QString& citation : frame.citations(finding)) line += ' ' + markdownCode(citation);
    if (finding.lesson.isEmpty()) return line + '\n';
    const QString title = markdownText(lessonTitle(finding.lesson));
    const QString link = lessonUrl(finding.lesson).isEmpty() ? title : '[' + title + "][" + finding.lesson + ']';
    return line + ' ' + QCoreApplication::translate("Incident", "Lesson: %1").arg(link) + '\n';
}

// --- HTML
// -------------------------------------------------------------------------------------------------------------

constexpr const char* kSummaryStyle = R"(
:root { color-scheme: light dark; --text: #1c2128; --page: #fff; --soft: #57606a; --box: #f3f5f7; --link: #0b57d0;
        --logged: #17692f; --inferred: #8a5200; }
@media (prefers-color-scheme: dark) {
  :root { --text: #e4e8ed; --page: #14181d; --soft: #a0aab5; --box: #20262d; --link: #8ab4f8;
          --logged: #6fd08c; --inferred: #f0b95a; }
}
body { max-width: 58rem; margin: 2rem auto; padding: 0 1rem; font: 16px/1.5 system-ui, sans-serif;
       color: var(--text); background: var(--page); overflow-wrap: anywhere; }
h1 { font-size: 1.5rem; } h2 { font-size: 1.15rem; margin-top: 1.8rem; } a { color: var(--link); }
ul { list-style: none; padding: 0; } li { margin: .6rem 0; } li.detail { margin-left: 2rem; }
li[class] { display: grid; grid-template-columns: 5.2rem minmax(0, 1fr); gap: .7rem; align-items: baseline; }
.tag { font-size: .8rem; text-align: center; border: 1px solid; border-radius: .3rem; }
.logged .tag { color: var(--page); background: var(--logged); border-color: var(--logged); }
.inferred .tag { color: var(--inferred); border-style: dashed; font-style: italic; }
.unknown .tag { border-style: dotted; } .unknown, .note, summary { color: var(--soft); }
.note, summary, .lesson { font-size: .875rem; } summary { cursor: pointer; } .note { margin: .2rem 0; }
pre { margin: .3rem 0; padding: .5rem; background: var(--box); white-space: pre-wrap; font-size: .8rem; }
:target { background: var(--box); }
)";

QString lessonAnchor(const QString& lesson) { return QString(lesson).replace('/', '-'); }

QString findingAsHtml(const SummaryLine& finding, const SummaryFrame& frame) {
    const Certainty certainty = finding.evidence.certainty;
    const QString kind = certainty == Certainty::Logged     ? "logged"
                         : certainty == Certainty::Inferred ? "inferred"
                                                            : "unknown";
    QString html = "<li class=\"" + kind + (finding.isDetail ? " detail" : "") + "\"><div class=\"tag\">" +
                   certaintyWord(certainty) + "</div><div>" + asXmlText(finding.text);
    if (!finding.lesson.isEmpty()) {
        html += " <a class=\"lesson\" href=\"#" + lessonAnchor(finding.lesson) + "\" title=\"" +
                asXmlText(lessonTitle(finding.lesson)) + "\">" + QCoreApplication::translate("Incident", "Lesson") +
                "</a>";
    }
    if (!finding.evidence.lines.empty()) {
        html += "<details><summary>" + asXmlText(frame.citations(finding).join(", ")) + "</summary>";
        for (const LineRef& line : finding.evidence.lines) {
            html += "<pre><b>" + asXmlText(frame.citation(*line)) + "</b>\n" +
                    asXmlText(inputText(line->text, kMostQuoted)) + "</pre>";
        }
        html += "</details>";
    }
    return html + "</div></li>\n";
}

/// The page travels to machines without these files, so each lesson also comes with the command that opens it.
QString lessonsAsHtml(const QStringList& lessons) {
    if (lessons.isEmpty()) return {};
    QString html = "<h2>" + QCoreApplication::translate("Incident", "Lessons") + "</h2>\n<ul>\n";
    for (const QString& lesson : lessons) {
        const QString title = asXmlText(lessonTitle(lesson)), url = asXmlText(lessonUrl(lesson));
        html += "<li id=\"" + lessonAnchor(lesson) + "\">" +
                (url.isEmpty() ? title : "<a href=\"" + url + "\">" + title + "</a>") + "<br><code class=\"note\">" +
                lessonCommand(lesson) + "</code></li>\n";
    }
    return html + "</ul>\n";
}

}  // namespace

QString summaryAsText(const Summary& summary) {
    const SummaryFrame frame(summary);
    QString text = summary.title + '\n';
    for (const SummarySection& section : summary.sections) {
        text += '\n' + section.heading + '\n';
        for (const SummaryLine& finding : section.findings) text += findingAsText(finding, frame);
    }
    text += '\n';
    for (const QString& note : frame.notes()) text += wrappedText({}, note);
    if (frame.lessons.isEmpty()) return text;
    return text +
           QCoreApplication::translate("Incident", "Open a lesson like this: %1")
               .arg(lessonCommand(frame.lessons.first())) +
           '\n';
}

QString summaryAsMarkdown(const Summary& summary) {
    const SummaryFrame frame(summary);
    QString text = "# " + markdownText(summary.title) + '\n';
    for (const SummarySection& section : summary.sections) {
        text += "\n## " + markdownText(section.heading) + "\n\n";
        for (const SummaryLine& finding : section.findings) text += findingAsMarkdown(finding, frame);
    }
    for (const QString& note : frame.notes()) text += '\n' + markdownText(note) + '\n';
    if (frame.lessons.isEmpty()) return text;
    text += '\n' +
            QCoreApplication::translate("Incident", "Open a lesson like this: %1")
                .arg(markdownCode(lessonCommand(frame.lessons.first()))) +
            "\n\n";
    for (const QString& lesson : frame.lessons)
        if (const QString url = lessonUrl(lesson); !url.isEmpty()) text += '[' + lesson + "]: <" + url + ">\n";
    return text;
}

QString summaryAsHtml(const Summary& summary) {
    const SummaryFrame frame(summary);
    const QString title = asXmlText(summary.title);
    QString html = QString("<!DOCTYPE html>\n<html lang=\"") +
                   (QLocale().language() == QLocale::Chinese ? "zh-CN" : "en") +
                   "\">\n<head>\n<meta charset=\"utf-8\">\n"
                   "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>" +
                   title + "</title>\n<style>" + kSummaryStyle + "</style>\n</head>\n<body>\n<h1>" + title + "</h1>\n";
    for (const QString& note : frame.notes()) html += "<p class=\"note\">" + asXmlText(note) + "</p>\n";
    for (const SummarySection& section : summary.sections) {
        html += "<h2>" + asXmlText(section.heading) + "</h2>\n<ul>\n";
        for (const SummaryLine& finding : section.findings) html += findingAsHtml(finding, frame);
        html += "</ul>\n";
    }
    return html + lessonsAsHtml(frame.lessons) + "</body>\n</html>\n";
}

}  // namespace zab::real
