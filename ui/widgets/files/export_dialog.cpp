// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/files/export_dialog.h"

#include "engine/core/platform/browser.h"
#include "engine/runtime/host/batch.h"
#include "engine/script/language/script.h"
#include "ui/drawing/paint/picture.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/experiment_words.h"
#include "ui/words/text/verdict_words.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QStandardPaths>

namespace zab {
namespace {

struct ExportKind {
    const char *name, *meaning;
    const char* formats;  ///< options of zab export
    bool hasRange = false, hasResults = false;
};

/// By ExportDialog::Choice::Kind.
constexpr ExportKind kExportKinds[] = {
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "The lecture as a web page"),
     QT_TRANSLATE_NOOP(
         "zab::ExportDialog",
         "A single file to share with your class. It contains every caption with its view, the questions, and your branches, notes, and votes. It includes both languages and works offline, even on a phone."),
     "html", false, true},
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "Handout"),
     QT_TRANSLATE_NOOP(
         "zab::ExportDialog",
         "Pages to print, with the title, the image, and the answer of each result. To rename a result, go to it and click Edit."),
     "handout", false, true},
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "Image of the view"),
     QT_TRANSLATE_NOOP(
         "zab::ExportDialog",
         "The view exactly as you see it now. SVG and PDF stay sharp on a slide, and their text remains selectable."),
     "svg png pdf"},
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "Image of the Sequence view"),
     QT_TRANSLATE_NOOP("zab::ExportDialog",
                       "The current experiment as a sequence diagram for a slide, with a title and a key."),
     "svg png pdf"},
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "Image of the timeline"),
     QT_TRANSLATE_NOOP("zab::ExportDialog", "The visible range of the timeline, with all its lanes."), "svg png pdf"},
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "Storyboard"),
     QT_TRANSLATE_NOOP(
         "zab::ExportDialog",
         "One captioned image for each result, lesson step, and bookmark in the range you choose. Press M to add a bookmark."),
     "pdf svg png", true, true},
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "Video"),
     QT_TRANSLATE_NOOP("zab::ExportDialog", "A captioned animation of part of the run. WebM requires ffmpeg."),
     "gif webm", true},
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "Packets as Mermaid or ShiViz text"),
     QT_TRANSLATE_NOOP("zab::ExportDialog",
                       "The packets sent during part of the run, in a format that Mermaid or ShiViz can draw."),
     "mermaid shiviz", true},
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "Narration as text"),
     QT_TRANSLATE_NOOP("zab::ExportDialog", "The lecture's captions, key moments, answers, votes, and notes."),
     "markdown", false, true},
    {QT_TRANSLATE_NOOP("zab::ExportDialog", "All lessons as a website"),
     QT_TRANSLATE_NOOP("zab::ExportDialog",
                       "A folder with all of ZabLab's built-in lessons and the study guide, ready for any web server."),
     "html"},
};

struct ExportFormat {
    const char *option, *name, *ending;
};
constexpr ExportFormat kExportFormats[] = {{"html", "HTML", "html"},       {"svg", "SVG", "svg"},
                                           {"png", "PNG", "png"},          {"pdf", "PDF", "pdf"},
                                           {"gif", "GIF", "gif"},          {"webm", "WebM", "webm"},
                                           {"mermaid", "Mermaid", "mmd"},  {"shiviz", "ShiViz", "log"},
                                           {"markdown", "Markdown", "md"}, {"handout", "PDF", "pdf"}};

}  // namespace

ExportDialog::ExportDialog(const Progress& progress, const Trace& trace, QWidget& window)
    : QDialog(&window),
      m_kinds(new QListWidget),
      m_meaning(new QLabel),
      m_formats(new QComboBox),
      m_from(new QComboBox),
      m_to(new QComboBox),
      m_paper(new QComboBox),
      m_results(new QListWidget) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Export"));
    for (const ExportKind& kind : kExportKinds) {
        m_kinds->addItem(tr(kind.name));
        m_kinds->item(m_kinds->count() - 1)->setData(Qt::AccessibleDescriptionRole, tr(kind.meaning));
    }
    m_kinds->setAccessibleName(tr("What to export"));
    m_kinds->setSizeAdjustPolicy(QAbstractScrollArea::AdjustToContents);
    m_kinds->setMinimumSize(70 * fontMetrics().averageCharWidth(),
                            m_kinds->sizeHint().height() + fontMetrics().lineSpacing());
    m_meaning->setWordWrap(true);
    m_meaning->setAlignment(Qt::AlignTop);
    m_meaning->setMinimumHeight(5 * fontMetrics().lineSpacing());
    m_formats->setObjectName(QStringLiteral("format"));
    m_from->setObjectName(QStringLiteral("from"));
    m_to->setObjectName(QStringLiteral("to"));
    fillMoments(progress);
    fillResults(progress, trace);
    m_paper->setObjectName(QStringLiteral("paper"));
    m_paper->addItems({QStringLiteral("A4"), QStringLiteral("Letter")});
    m_paper->setCurrentIndex(usualPaper() == QPageSize::Letter ? 1 : 0);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    buttons->button(QDialogButtonBox::Ok)->setText(tr("Export…"));
    auto* form = new QFormLayout(this);
    form->addRow(m_kinds);
    form->addRow(m_meaning);
    form->addRow(tr("Format"), m_formats);
    form->addRow(tr("From"), m_from);
    form->addRow(tr("To"), m_to);
    form->addRow(tr("Paper"), m_paper);
    form->addRow(tr("Results"), m_results);
    form->addRow(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_kinds, &QListWidget::itemDoubleClicked, this, &QDialog::accept);
    connect(m_kinds, &QListWidget::currentRowChanged, this, &ExportDialog::showKind);
    // Only the process zab can replay a whole lecture without blocking the window.
    const auto isImage = [](Choice::Kind kind) {
        return kind == Choice::Kind::Stage || kind == Choice::Kind::Sequence || kind == Choice::Kind::Timeline;
    };
    for (int row = m_kinds->count() - 1; row >= 0; --row) {
        if (platform::kHasProcesses || isImage(static_cast<Choice::Kind>(row))) m_kinds->setCurrentRow(row);
        else m_kinds->setRowHidden(row, true);
    }
}

void ExportDialog::fillMoments(const Progress& progress) {
    for (QComboBox* box : {m_from, m_to}) {
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMinimumContentsLength(42);
        box->addItem(tr("Beginning"), QStringLiteral("start"));
        box->addItem(tr("Current position"), QStringLiteral("here"));
        int texts = 0, marks = 0;
        for (const Statement& statement : progress.branch.script->statements)
            if (const Say* text = progress.branch.tells ? textOf(statement) : nullptr) {
                ++texts;
                box->addItem(tr("Step %1: %2").arg(texts).arg(lessonText(text->text).simplified().left(80)),
                             QStringLiteral("text%1").arg(texts));
            }
        for (const Bookmark& mark : progress.branch.bookmarks) {
            ++marks;
            box->addItem(tr("Bookmark %1").arg(marks) + QLatin1Char(' ') + bookmarkWords(mark).simplified().left(80),
                         QStringLiteral("mark%1").arg(marks));
        }
        box->addItem(tr("End"), QStringLiteral("end"));
    }
    m_to->setCurrentIndex(m_to->count() - 1);
}

void ExportDialog::fillResults(const Progress& progress, const Trace& trace) {
    m_results->setObjectName(QStringLiteral("results"));
    m_results->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_results->setMaximumHeight(8 * fontMetrics().lineSpacing());
    if (progress.branch.tells || progress.comparison || !progress.can.hasScript) return;
    const Event* caption = trace.lastMoment(EventKind::Say, trace.size());
    for (const ResultSpan& span : resultsOf(trace, progress.start.step, progress.branch)) {
        const Verdict* verdict = span.main().verdict.get();
        if (caption && (verdict ? verdict->event : span.events.first) <= caption->id) continue;
        const QString number = resultNumber(span, progress);
        auto* item = new QListWidgetItem(number + QStringLiteral(" · ") + resultLabel(span.main(), trace), m_results);
        item->setData(Qt::UserRole, number);
        item->setCheckState(Qt::Checked);
        if (verdict) item->setToolTip(verdictText(*verdict, trace.myIds()));
    }
}

void ExportDialog::showKind() {
    const ExportKind& kind = kExportKinds[std::max(0, m_kinds->currentRow())];
    const bool isOfLecture = m_kinds->currentRow() == static_cast<int>(Choice::Kind::Lecture) ||
                             m_kinds->currentRow() == static_cast<int>(Choice::Kind::Narration);
    m_meaning->setText(
        isOfLecture
            ? tr(kind.meaning) + QLatin1Char('\n') +
                  tr("Lessons you opened earlier are also included if you voted or added a bookmark (M) in them.")
            : tr(kind.meaning));
    m_formats->clear();
    for (const QByteArray& option : QByteArray(kind.formats).split(' ')) {
        const auto* format =
            std::ranges::find_if(kExportFormats, [&](const ExportFormat& f) { return option == f.option; });
        if (option != "webm" || !QStandardPaths::findExecutable(QStringLiteral("ffmpeg")).isEmpty())
            m_formats->addItem(QLatin1String(format->name), static_cast<int>(format - kExportFormats));
    }
    m_formats->setEnabled(m_formats->count() > 1);
    // Unused fields are hidden, because even a grayed-out range would suggest that an image covers the whole run.
    const auto offer = [this](QWidget* field, bool isOffered) {
        field->setEnabled(isOffered);
        findChild<QFormLayout*>()->setRowVisible(field, isOffered);
    };
    offer(m_from, kind.hasRange);
    offer(m_to, kind.hasRange);
    offer(m_paper, m_kinds->currentRow() == static_cast<int>(Choice::Kind::Handout));
    offer(m_results, kind.hasResults && m_results->count() > 1);
}

void ExportDialog::setChoice(const Choice& choice) {
    const auto select = [](QComboBox* box, const QString& value, Qt::ItemDataRole role) {
        if (const int index = box->findData(value, role, Qt::MatchFixedString); index >= 0) box->setCurrentIndex(index);
    };
    m_kinds->setCurrentRow(static_cast<int>(choice.kind));
    select(m_formats, choice.format, Qt::DisplayRole);
    select(m_paper, choice.paper, Qt::DisplayRole);
    select(m_from, choice.range.section(QLatin1String(".."), 0, 0), Qt::UserRole);
    select(m_to, choice.range.section(QLatin1String(".."), 1), Qt::UserRole);
    for (int row = 0; row < m_results->count(); ++row)
        if (choice.omitted.contains(m_results->item(row)->data(Qt::UserRole).toString()))
            m_results->item(row)->setCheckState(Qt::Unchecked);
}

ExportDialog::Choice ExportDialog::choice() const {
    const ExportFormat& format = kExportFormats[m_formats->currentData().toInt()];
    const QString range = m_from->isEnabled()
                              ? m_from->currentData().toString() + QLatin1String("..") + m_to->currentData().toString()
                              : QString();
    Choice chosen{static_cast<Choice::Kind>(std::max(0, m_kinds->currentRow())), QLatin1String(format.option),
                  QLatin1String(format.ending), range};
    if (m_paper->isEnabled()) chosen.paper = m_paper->currentText().toLower();
    for (int row = 0; m_results->isEnabled() && row < m_results->count(); ++row)
        if (m_results->item(row)->checkState() == Qt::Unchecked)
            chosen.omitted << m_results->item(row)->data(Qt::UserRole).toString();
    return chosen;
}

}  // namespace zab
