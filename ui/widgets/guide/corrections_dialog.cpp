// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/guide/corrections_dialog.h"

#include "engine/core/platform/browser.h"
#include "ui/drawing/theme/markdown_style.h"
#include "ui/drawing/theme/theme.h"
#include "ui/features/course/corrections.h"
#include "ui/features/course/link.h"
#include "ui/features/files/paged_pdf.h"
#include "ui/features/files/whole_file.h"
#include "ui/widgets/controls/for_class.h"
#include "ui/widgets/controls/save_dialog.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QClipboard>
#include <QDialogButtonBox>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBrowser>

namespace zab {

CorrectionsDialog::CorrectionsDialog(QWidget& window, const Theme& theme, std::optional<GuideTopic> section)
    : QDialog(&window),
      m_theme(theme),
      m_section(section),
      m_hasRightClaims(new QCheckBox(tr("Add the right claims, to make a summary of ZooKeeper"))),
      m_page(new QTextBrowser),
      m_status(new QLabel) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Corrections"));
    showToClass(*m_page);
    m_page->setOpenLinks(false);
    m_page->installEventFilter(this);
    m_page->setAccessibleName(windowTitle());
    m_page->document()->setDocumentMargin(12);
    m_status->setWordWrap(true);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QPushButton* copy = buttons->addButton(tr("Copy as Markdown"), QDialogButtonBox::ActionRole);
    QPushButton* save = buttons->addButton(tr("Save as PDF…"), QDialogButtonBox::ActionRole);
    copy->setObjectName(QStringLiteral("copyCorrections"));
    auto* column = new QVBoxLayout(this);
    for (QWidget* part : std::initializer_list<QWidget*>{m_page, m_hasRightClaims, m_status, buttons})
        column->addWidget(part);

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_hasRightClaims, &QCheckBox::toggled, this, &CorrectionsDialog::showPage);
    connect(copy, &QPushButton::clicked, this, [this] {
        QGuiApplication::clipboard()->setText(markdown());
        m_status->setText(tr("Copied."));
    });
    connect(save, &QPushButton::clicked, this, [this] {
        askWhereToSave(*this, tr("Save the corrections"), QStringLiteral("corrections.pdf"), QStringLiteral("pdf"),
                       [this](const QString& path) { savePdf(path); });
    });
    connect(m_page, &QTextBrowser::anchorClicked, this, [this](const QUrl& target) {
        const LinkTarget read = readLink(target.toString());
        if (const auto* link = std::get_if<GuideLink>(&read)) {
            accept();
            emit runWanted(link->entry);
        }
    });
    showPage();
    m_page->setFocus();
    resize((QSize(54, 42) * fontMetrics().height()).boundedTo(window.size() * 0.96));
}

void CorrectionsDialog::showPage() {
    m_page->setMarkdown(markdown());
    styleMarkdown(*m_page->document(), m_theme);
}

void CorrectionsDialog::enlargeFor(int textPixels, QSize room) {
    m_page->setStyleSheet(QStringLiteral("QTextBrowser { font-size: %1px; }").arg(textPixels));
    m_page->ensurePolished();
    m_hasRightClaims->hide();
    showPage();
    resize(room * 0.96);
}

// A clicker pages through the corrections, and leaves them at either end.
bool CorrectionsDialog::turnPage(int key) {
    if (key != Qt::Key_PageUp && key != Qt::Key_PageDown) return false;
    QScrollBar& bar = *m_page->verticalScrollBar();
    const int before = bar.value(), overlap = 2 * m_page->fontMetrics().height();
    bar.setValue(before + (key == Qt::Key_PageUp ? -1 : 1) * std::max(overlap, bar.pageStep() - overlap));
    if (bar.value() != before) return true;
    reject();
    if (key == Qt::Key_PageDown) emit pagedThrough();
    return true;
}

void CorrectionsDialog::keyPressEvent(QKeyEvent* event) {
    if (!turnPage(event->key())) QDialog::keyPressEvent(event);
}

bool CorrectionsDialog::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress && turnPage(static_cast<QKeyEvent*>(event)->key())) return true;
    return QDialog::eventFilter(watched, event);
}

QString CorrectionsDialog::markdown(bool isForPaper) const {
    CorrectionsOptions options{
        .hasRightClaims = m_hasRightClaims->isChecked(), .listsLinks = isForPaper, .section = m_section};
    if constexpr (platform::kIsBrowser)  // only there does ZabLab have an address
        options.targetOf = [address = platform::page::call("address").toString()](const GuideEntry& claim) {
            return address + guideLinkOf(claim);
        };
    return QStringLiteral("# %1\n\n%2").arg(correctionsTitle(options.hasRightClaims), correctionsMarkdown(options));
}

void CorrectionsDialog::savePdf(const QString& path) {
    const QString why =
        writeWholeFile(path, pagedPdfOfMarkdown(markdown(true), correctionsTitle(m_hasRightClaims->isChecked())));
    m_status->setText(why.isEmpty() ? tr("Saved as %1.").arg(shownPath(path))
                                    : tr("Cannot write to %1: %2").arg(shownPath(path), why));
}

}  // namespace zab
