// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/help/manual_window.h"

#include "engine/core/platform/browser.h"
#include "ui/drawing/theme/markdown_style.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/help/manual_pages.h"
#include "ui/widgets/help/wheel_zoom.h"
#include "ui/widgets/shell/system_keys.h"

#include <QAbstractTextDocumentLayout>
#include <QComboBox>
#include <QDesktopServices>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollBar>
#include <QShortcut>
#include <QTextBlock>
#include <QTextBrowser>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace zab {
ManualWindow::ManualWindow(Appearance& appearance, QWidget* parent)
    : QWidget(parent, Qt::Window), m_appearance(appearance), m_pages(new QComboBox), m_contents(new QComboBox), m_back(new QPushButton), m_find(new QLineEdit), m_nothing(new QLabel), m_page(new QTextBrowser) {
    auto* bar = new QHBoxLayout;
    m_contents->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_contents->setMaxVisibleItems(30);
    bar->addWidget(m_back);
    m_pages->setMaxVisibleItems(30);
    m_pages->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    bar->addWidget(m_pages);
    bar->addWidget(m_contents, 2);
    bar->addWidget(m_find, 1);
    bar->addWidget(m_nothing);
    m_nothing->setObjectName(QStringLiteral("problem"));
    m_nothing->hide();
    auto* column = new QVBoxLayout(this);
    column->addLayout(bar);
    column->addWidget(m_page, 1);
    m_page->setOpenLinks(false);
    m_page->document()->setDocumentMargin(16);
    const QSize room = (parent ? parent->screen() : screen())->availableSize() - QSize(20, 60);   // for the frame and the title
    resize(QSize(1000, 900).boundedTo(room));
    connect(m_page, &QTextBrowser::anchorClicked, this, &ManualWindow::follow);
    connect(m_page->verticalScrollBar(), &QScrollBar::valueChanged, this, &ManualWindow::showWhere);
    connect(m_contents, &QComboBox::activated, this, [this](int row) { goTo(m_contents->itemData(row).toString()); });
    connect(m_pages, &QComboBox::activated, this, [this](int row) { follow(QUrl(m_pages->itemData(row).toString())); });
    connect(m_back, &QPushButton::clicked, this, &ManualWindow::back);
    connect(m_find, &QLineEdit::returnPressed, this, [this] { find(false); });
    connect(m_find, &QLineEdit::textEdited, m_nothing, &QLabel::hide);
    connect(&m_appearance, &Appearance::themeChanged, this, &ManualWindow::load);
    // The widths of a table's columns are rounded, and the page may be a pixel too wide: nothing to scroll for.
    connect(m_page->horizontalScrollBar(), &QScrollBar::rangeChanged, this, [this](int, int end) { m_page->setHorizontalScrollBarPolicy(end < 4 ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded); });
    addKeys();
    load();
}

void ManualWindow::addKeys() {
    const auto key = [this](const QKeySequence& keys, auto act) { connect(new QShortcut(platform::kIsBrowser ? keyInBrowser(keys) : keys, this), &QShortcut::activated, this, act); };
    key(QKeySequence::Find, [this] {
        m_find->setFocus();
        m_find->selectAll();
    });
    key(QKeySequence(Qt::SHIFT | Qt::Key_Return), [this] { find(true); });
    key(QKeySequence(Qt::ALT | Qt::Key_Left), [this] { back(); });
    // QTextEdit::zoomIn() does nothing to a font whose size is given in pixels.
    const auto zoom = [this](int pixels) {
        const QString where = section();
        QFont font = m_page->font();
        font.setPixelSize(std::clamp(m_page->fontInfo().pixelSize() + pixels, 9, 48));
        m_page->setFont(font);
        showPage(m_name);
        goTo(where);
    };
    for (const int plus : {Qt::Key_Plus, Qt::Key_Equal})
        key(QKeySequence(Qt::CTRL | Qt::Key(plus)), [zoom] { zoom(2); });
    key(QKeySequence(Qt::CTRL | Qt::Key_Minus), [zoom] { zoom(-2); });
    new WheelZoom(*m_page->viewport(), [zoom](int steps) { zoom(2 * steps); });
}

void ManualWindow::load() {
    const QString where = m_headings.empty() ? QString() : section();
    setWindowTitle(tr("Manual"));
    m_pages->setAccessibleName(tr("Page"));
    m_pages->clear();
    for (const ManualPage& page : manualPages(m_appearance.language())) m_pages->addItem(page.title, page.name);
    m_back->setText(tr("Back"));
    if (!platform::kIsBrowser) m_back->setToolTip(tr("Go back (Alt+Left)"));
    m_find->setPlaceholderText(tr("Find"));
    m_find->setAccessibleName(tr("Find"));
    m_nothing->setText(tr("No matches"));
    m_contents->setAccessibleName(tr("Contents"));
    m_page->setAccessibleName(tr("Manual"));
    m_way.clear();
    m_back->setEnabled(false);
    showPage(m_name.isEmpty() ? QLatin1String(kManualContents) : m_name);
    goTo(where);
}

void ManualWindow::showPage(const QString& name) {
    m_name = name;
    m_pages->setCurrentIndex(m_pages->findData(name));
    m_headings.clear();
    m_contents->clear();
    m_page->document()->setLayoutEnabled(false);   // otherwise each block and each format lays out the page again
    m_page->document()->setMarkdown(manualMarkdown(manualFile(name, m_appearance.language())), QTextDocument::MarkdownDialectGitHub);
    for (QTextBlock b = m_page->document()->begin(); b.isValid(); b = b.next()) {
        if (b.blockFormat().headingLevel() == 0) continue;
        m_headings.push_back({manualAnchor(b.text()), b.position()});
        m_contents->addItem((b.blockFormat().headingLevel() > 2 ? QStringLiteral("    ") : QString()) + b.text(), m_headings.back().section);
    }
    styleMarkdown(*m_page->document(), m_appearance.theme());
    fitImages();
    m_page->document()->setLayoutEnabled(true);
    m_page->moveCursor(QTextCursor::Start);
    downloadImages();
}

void ManualWindow::downloadImages() {
    if constexpr (platform::kIsBrowser) {
        QJsonArray names;
        for (const QTextFormat& format : m_page->document()->allFormats())
            if (format.isImageFormat()) names << QUrl(format.toImageFormat().name()).fileName();
        platform::page::ask("loadImages", names, *this, [this](const QJsonValue& areNew) {
            if (!areNew.toBool()) return;
            const QString where = section();
            fitImages();
            goTo(where);
        });
    }
}

void ManualWindow::fitImages() {
    constexpr int kMargins = 80;   // of the window and the page, and the scroll bar
    fitManualImages(*m_page->document(), manualFile(m_name, m_appearance.language()), width() - kMargins, devicePixelRatioF());
}

void ManualWindow::open(const QString& page, const QString& section) {
    if (page != m_name) showPage(page);
    m_wanted = section;
    show();
    raise();
    activateWindow();
    if (!section.isEmpty()) goTo(section);
}

int ManualWindow::top(int position) const {
    const QTextDocument& document = *m_page->document();
    return static_cast<int>(document.documentLayout()->blockBoundingRect(document.findBlock(position)).top());
}

void ManualWindow::goTo(const QString& section) {
    const auto it = std::find_if(m_headings.begin(), m_headings.end(), [&](const Heading& h) { return h.section == section; });
    if (it == m_headings.end()) return;
    m_page->document()->documentLayout()->documentSize();   // all of it is laid out now
    m_page->verticalScrollBar()->setValue(top(it->position));
    QTextCursor cursor(m_page->document());   // find goes on from here
    cursor.setPosition(it->position);
    const int scrolled = m_page->verticalScrollBar()->value();
    m_page->setTextCursor(cursor);
    m_page->verticalScrollBar()->setValue(scrolled);
    showWhere();
}

QString ManualWindow::section() const {
    const int scrolled = m_page->verticalScrollBar()->value();
    QString last;
    for (const Heading& h : m_headings) {
        if (top(h.position) > scrolled + 4) break;
        last = h.section;
    }
    return last;
}

void ManualWindow::showWhere() {
    const int row = m_contents->findData(section());
    if (row >= 0) m_contents->setCurrentIndex(row);
}

void ManualWindow::follow(const QUrl& link) {
    const bool isSection = link.scheme() == QLatin1String("section");
    if (link.scheme() == QLatin1String("https")) return static_cast<void>(QDesktopServices::openUrl(link));
    if (link.path().endsWith(QLatin1String(".lab"))) return emit scriptWanted(QStringLiteral(":/") + link.path().section(QLatin1Char('/'), -2));
    const QString page = isSection ? QLatin1String(kManualReference) : link.path().isEmpty() ? m_name : link.fileName();
    if (m_pages->findData(page) < 0) return;
    m_way.push_back({m_name, m_page->verticalScrollBar()->value()});
    m_back->setEnabled(true);
    if (page != m_name) showPage(page);
    goTo(isSection ? link.path() : link.fragment());
}

void ManualWindow::back() {
    if (m_way.empty()) return;
    const Place place = m_way.back();
    m_way.pop_back();
    m_back->setEnabled(!m_way.empty());
    if (place.page != m_name) showPage(place.page);
    m_page->document()->documentLayout()->documentSize();   // all of it is laid out now
    m_page->verticalScrollBar()->setValue(place.scrolled);
}

/// "3.4" and "§3.4" are the section first, and then wherever else that is written. At the end it goes on from the beginning.
void ManualWindow::find(bool backwards) {
    const QString text = m_find->text().trimmed();
    m_nothing->hide();
    if (text.isEmpty()) return;
    const bool again = std::exchange(m_sought, text) == text;
    if (!again && findSection()) return;
    const auto flags = backwards ? QTextDocument::FindBackward : QTextDocument::FindFlags();
    QTextCursor before = m_page->textCursor();
    const int scrolled = m_page->verticalScrollBar()->value();
    if (!m_page->find(text, flags)) {
        m_page->moveCursor(backwards ? QTextCursor::End : QTextCursor::Start);
        if (!m_page->find(text, flags)) {
            before.clearSelection();
            m_page->setTextCursor(before);
            m_page->verticalScrollBar()->setValue(scrolled);
            m_nothing->show();
            return;
        }
    }
    showHit();
}

bool ManualWindow::findSection() {
    static const QRegularExpression number(QStringLiteral("^§?\\s*(\\d+(\\.\\d+)?)$"));
    const QString section = number.match(m_sought).captured(1);
    if (section.isEmpty() || m_contents->findData(section) < 0) return false;
    follow(QUrl(QStringLiteral("section:") + section));
    return true;
}

/// In the upper third, so that what comes after it is seen as well.
void ManualWindow::showHit() {
    const int top = m_page->cursorRect().top(), height = m_page->viewport()->height();
    if (top > height / 3) m_page->verticalScrollBar()->setValue(m_page->verticalScrollBar()->value() + top - height / 4);
}

void ManualWindow::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) load();
    QWidget::changeEvent(event);
}

void ManualWindow::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    // The width is known only now, and with it where a section stands.
    if (m_wanted.isEmpty()) showWhere();
    else goTo(m_wanted);
    m_wanted.clear();
}

void ManualWindow::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) fitImages();
}

void ManualWindow::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) close();
    else QWidget::keyPressEvent(event);
}

}  // namespace zab
