// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/incidents/summary_panel.h"

#include "ui/bridge/observed_client.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/inspect/evidence_html.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/incidents/lesson_links.h"
#include "ui/words/text/real_words.h"

#include <QClipboard>
#include <QFileInfo>
#include <QGuiApplication>
#include <QScrollBar>
#include <QTextBrowser>

namespace zab {

SummaryPanel::SummaryPanel(Shell& shell) : m_shell(shell), m_copy(new FrameButton) {
    m_copy->setObjectName(QStringLiteral("copySummary"));
    m_copy->setProperty("plain", true);
    addToHead(new QWidget, 1);
    addToHead(m_copy);
    connect(this, &TextDrawer::closeWanted, this, [&shell] {
        if (shell.mode.state().hasOnlySummary) shell.actions.action("real.leave").trigger();
        else shell.hide("summary");
    });
    connect(m_copy, &QToolButton::clicked, this, [this] {
        QGuiApplication::clipboard()->setText(real::summaryAsMarkdown(m_summary));
        m_shell.messages.confirm(tr("The summary was copied as Markdown."));
    });
    connect(this, &TextDrawer::linkClicked, this, &SummaryPanel::follow);
    connect(&shell.bench.appearance, &Appearance::themeChanged, this, &SummaryPanel::refresh);
    connect(&shell.mode, &WindowMode::changed, this, &SummaryPanel::refresh);
}

void SummaryPanel::setSummary(real::Summary summary, std::size_t omitted) {
    m_summary = std::move(summary);
    m_omitted = omitted;
    m_opened = -1;
    refresh();
    page().verticalScrollBar()->setValue(0);
}

void SummaryPanel::showEvent(QShowEvent*) { refresh(); }

const real::SummaryLine* SummaryPanel::findingAt(int number) const {
    for (const real::SummarySection& section : m_summary.sections)
        for (const real::SummaryLine& finding : section.findings)
            if (number-- == 0) return &finding;
    return nullptr;
}

QString SummaryPanel::findingHtml(const real::SummaryLine& finding, int number) const {
    const QString link = QStringLiteral("<a class='%1' href='%2:%3'>%4</a>"), index = QString::number(number);
    const bool isOpen = number == m_opened;
    QString html = QStringLiteral("<a name='%1'></a>").arg(index) + certaintyTag(finding.evidence.certainty) +
                   link.arg("plain", "finding", index, sentenceHtml(finding.text));
    if (!finding.evidence.lines.empty() && finding.evidence.lines.front() && !isOpen) {
        const QString citation = QFileInfo(real::citationOf(*finding.evidence.lines.front())).fileName();
        html += ' ' + link.arg("cite", "finding", index, citation.toHtmlEscaped());
    }
    html = QStringLiteral("<p class='%1'>%2</p>").arg(finding.isDetail ? "detail" : "finding", html);
    if (!isOpen) return html;
    html += linesHtml(finding.evidence);
    if (finding.lesson.isEmpty()) return html;
    const QString lesson = tr("Lesson: %1").arg(real::lessonTitle(finding.lesson));
    return html + "<p>" + link.arg("cite", "lesson", index, lesson.toHtmlEscaped()) + "</p>";
}

void SummaryPanel::refresh() {
    if (!isVisible()) return;
    const Theme& theme = m_shell.bench.appearance.theme();
    const int pixels = m_shell.mode.layout().panelTextPixels;
    QString html =
        QStringLiteral(
            "<style>a { color: %1; text-decoration: none; } .plain { color: %2; } p { margin: 6px 0; }"
            "p.detail { margin: 2px 0 2px %3px; } p.heading { font-weight: 700; margin: 12px 0 2px 0; }</style>")
            .arg(theme.color(Ink::Accent).name(), theme.color(Ink::Text).name(), QString::number(pixels)) +
        evidenceStyle(theme);
    int number = 0;
    for (const real::SummarySection& section : m_summary.sections) {
        html += "<p class='heading'>" + section.heading.toHtmlEscaped() + "</p>";
        for (const real::SummaryLine& finding : section.findings) html += findingHtml(finding, number++);
    }
    if (m_omitted > 0)
        html += "<p>" + tr("The views leave out %n older events.", nullptr, static_cast<int>(m_omitted)) + "</p>";
    setName(tr("Summary"));
    m_copy->setText(tr("Copy"));
    page().setAccessibleName(tr("Summary"));
    setPage(html, pixels, true);
}

void SummaryPanel::follow(const QUrl& link) {
    const int number = link.path().toInt();
    const real::SummaryLine* finding = findingAt(number);
    if (!finding) return;
    if (link.scheme() == QLatin1String("lesson")) {
        m_shell.documents.open(real::lessonPath(finding->lesson));
        return;
    }
    m_opened = number == m_opened ? -1 : number;
    if (finding->at) m_shell.part<ObservedClient>().seek(*finding->at);
    refresh();
    reveal(QString::number(m_opened), QString::number(m_opened + 1));
}

}  // namespace zab
