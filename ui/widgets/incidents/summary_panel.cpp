// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/incidents/summary_panel.h"

#include "ui/bridge/observed_player.h"
#include "ui/incidents/lesson_links.h"
#include "ui/text/real_words.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/inspect/evidence_html.h"
#include "ui/widgets/shell/shell.h"

#include <QClipboard>
#include <QFileInfo>
#include <QGuiApplication>
#include <QLabel>
#include <QScrollBar>
#include <QTextBrowser>

namespace zab {

SummaryPanel::SummaryPanel(Shell& shell)
    : m_shell(shell), m_name(new QLabel), m_copy(new FrameButton), m_text(new QTextBrowser) {
    m_name->setObjectName(QStringLiteral("title"));
    m_copy->setObjectName(QStringLiteral("copySummary"));
    m_copy->setProperty("plain", true);
    FrameButton* close = FrameButton::closer();
    auto* head = new QHBoxLayout;
    head->addWidget(m_name, 1);
    head->addWidget(m_copy);
    head->addWidget(close);
    column()->setContentsMargins(16, 8, 8, 8);
    column()->addLayout(head);
    column()->addWidget(m_text, 1);
    m_text->setOpenLinks(false);
    m_text->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setFocusPolicy(Qt::TabFocus);
    m_text->document()->setDocumentMargin(0);
    connect(close, &QToolButton::clicked, this, [&shell] { shell.hide("summary"); });
    connect(m_copy, &QToolButton::clicked, this, [this] {
        QGuiApplication::clipboard()->setText(real::summaryAsMarkdown(m_summary));
        m_shell.messages.confirm(tr("The summary was copied as Markdown."));
    });
    connect(m_text, &QTextBrowser::anchorClicked, this, &SummaryPanel::follow);
    connect(&shell.bench.appearance, &Appearance::themeChanged, this, &SummaryPanel::refresh);
    connect(&shell.mode, &WindowMode::changed, this, &SummaryPanel::refresh);
}

void SummaryPanel::setSummary(real::Summary summary, std::size_t omitted) {
    m_summary = std::move(summary);
    m_omitted = omitted;
    m_opened = -1;
    refresh();
    m_text->verticalScrollBar()->setValue(0);
}

void SummaryPanel::showEvent(QShowEvent*) { refresh(); }

const real::Finding* SummaryPanel::findingAt(int number) const {
    for (const real::SummarySection& section : m_summary.sections)
        for (const real::Finding& finding : section.findings)
            if (number-- == 0) return &finding;
    return nullptr;
}

QString SummaryPanel::findingHtml(const real::Finding& finding, int number) const {
    const QString link = QStringLiteral("<a class='%1' href='%2:%3'>%4</a>"), index = QString::number(number);
    const bool isOpen = number == m_opened;
    QString html =
        certaintyTag(finding.evidence.certainty) + link.arg("plain", "finding", index, sentenceHtml(finding.text));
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
    const int pixels = m_shell.mode.layout().textPixels;
    QString page =
        QStringLiteral(
            "<style>a { color: %1; text-decoration: none; } .plain { color: %2; } p { margin: 6px 0; }"
            "p.detail { margin: 2px 0 2px %3px; } p.heading { font-weight: 700; margin: 12px 0 2px 0; }</style>")
            .arg(theme.color(Ink::Accent).name(), theme.color(Ink::Text).name(), QString::number(pixels)) +
        evidenceStyle(theme);
    int number = 0;
    for (const real::SummarySection& section : m_summary.sections) {
        page += "<p class='heading'>" + section.heading.toHtmlEscaped() + "</p>";
        for (const real::Finding& finding : section.findings) page += findingHtml(finding, number++);
    }
    if (m_omitted > 0)
        page += "<p>" + tr("The views leave out %n older events.", nullptr, static_cast<int>(m_omitted)) + "</p>";
    m_name->setText(tr("Summary"));
    m_copy->setText(tr("Copy"));
    m_text->setAccessibleName(tr("Summary"));
    if (std::exchange(m_html, page) == page) return;
    setStyleSheet(
        QStringLiteral("* { font-size: %1px; } QLabel#title { font-size: %2px; }").arg(pixels).arg(pixels * 3 / 2));
    const int scrolled = m_text->verticalScrollBar()->value();
    m_text->setHtml(page);
    m_text->verticalScrollBar()->setValue(scrolled);
}

void SummaryPanel::follow(const QUrl& link) {
    const int number = link.path().toInt();
    const real::Finding* finding = findingAt(number);
    if (!finding) return;
    if (link.scheme() == QLatin1String("lesson")) {
        m_shell.documents.open(real::lessonPath(finding->lesson));
        return;
    }
    m_opened = number == m_opened ? -1 : number;
    if (finding->at) m_shell.part<ObservedPlayer>().seek(*finding->at);
    refresh();
}

}  // namespace zab
