// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/class_window.h"

#include "ui/widgets/challenges/goal_bar.h"
#include "ui/widgets/classroom/class_picture.h"
#include "ui/widgets/classroom/widget_mirror.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/inspect/lesson_terminal.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/caption_label.h"
#include "ui/widgets/questions/option_row.h"
#include "ui/widgets/questions/option_tile.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_frame.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/comparison/comparison_words.h"

#include <QApplication>
#include <QPainter>
#include <QScreen>
#include <QStyle>

namespace zab {
namespace {

CaptionLabel* classLabel(const char* name, QWidget& window) {
    auto* label = new CaptionLabel;
    label->setParent(&window);
    label->setObjectName(QLatin1String(name));
    return label;
}

void placeInClass(QWidget& part, const QRect& rect) {
    part.setGeometry(rect);
    part.setVisible(!rect.isEmpty());
}

/// Returns nullptr if there is nothing below the picture.
QWidget* panelBelowPicture(const Shell& shell) {
    if (!shell.mode.layout().bottomDrawer.empty()) return &shell.frame.bottomPanels();
    auto& terminal = shell.part<LessonTerminal>();
    return terminal.isHidden() ? nullptr : &terminal;
}

}  // namespace

class ClassWindow::Cover : public QWidget {
public:
    explicit Cover(QWidget& window) : QWidget(&window) { setAttribute(Qt::WA_OpaquePaintEvent); }

    void setPainting(Painting painting) {
        m_painting = std::move(painting);
        placeInClass(*this, m_painting ? parentWidget()->rect() : QRect());
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        m_painting(painter, size());
    }

private:
    Painting m_painting;
};

// The window has no parent, or it would be minimized along with the main window.
ClassWindow::ClassWindow(Shell& shell)
    : m_shell(shell),
      m_stages(shell.part<TwinStages>()),
      m_captions(shell.part<CaptionBar>()),
      m_optionRow(shell.part<OptionRow>()),
      m_goalBar(shell.part<GoalBar>()),
      m_sheets(shell),
      m_branches{makeBranch(m_stages.shown()), makeBranch(m_stages.beside())},
      m_goal(classLabel("classGoal", *this)),
      m_message(classLabel("classMessage", *this)),
      m_heading(classLabel("captionHeading", *this)),
      m_caption(classLabel("caption", *this)),
      m_clock(classLabel("soft", *this)),
      m_side(new WidgetMirror(Qt::AlignTop | Qt::AlignRight, *this)),
      m_bottom(new WidgetMirror(Qt::AlignTop | Qt::AlignLeft, *this)),
      m_sheet(new WidgetMirror(Qt::AlignCenter, *this)),
      m_cover(new Cover(*this)) {
    setAttribute(Qt::WA_QuitOnClose, false);
    setAttribute(Qt::WA_ShowWithoutActivating);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    setMinimumSize(320, 240);
    m_clock->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    for (std::size_t i = 0; i < m_options.size(); ++i) {
        OptionTile* tile = m_options.at(i) = new OptionTile(shell.bench.appearance, static_cast<int>(i) + 1);
        tile->setParent(this);
        tile->setFocusPolicy(Qt::NoFocus);
        tile->hideToolTips();
        tile->stackUnder(m_sheet);
        connect(tile, &OptionTile::clicked, m_optionRow.tiles().at(i), &OptionTile::click);
    }
    connect(&shell, &Shell::refreshed, this, &ClassWindow::refresh);
    connect(&shell.messages, &Messages::changed, this, &ClassWindow::refresh, Qt::QueuedConnection);
    connect(&m_sheets, &ClassSheets::changed, this, &ClassWindow::showCovers);
    for (const WidgetMirror* panel : {m_side, m_bottom})
        connect(panel, &WidgetMirror::sourceResized, this, &ClassWindow::refresh, Qt::QueuedConnection);
}

ClassWindow::Branch ClassWindow::makeBranch(const StageFrame& frame) {
    auto* heading = new ElidedLabel(Qt::ElideRight, this);
    heading->setObjectName(QStringLiteral("classHeading"));
    return {&frame, heading, new ClassPicture(frame.stage(), m_shell.bench.appearance, *this),
            classLabel("branchCaption", *this)};
}

// Wayland puts a window on the wanted screen only if it is full screen from the start, so the window is created again.
void ClassWindow::fill(QScreen& screen, const QRect& place) {
    hide();
    destroy();
    setWindowState(Qt::WindowNoState);
    setScreen(&screen);
    setGeometry(place);
    showFullScreen();
}

void ClassWindow::showAsWindow(QScreen& screen, QSize size) {
    if (isVisible() && !isFullScreen()) return;
    hide();
    destroy();
    setWindowState(Qt::WindowNoState);
    setScreen(&screen);
    const QRect room = screen.availableGeometry();
    setGeometry(QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, size.boundedTo(room.size() * 0.9), room));
    showNormal();
}

void ClassWindow::putAway() {
    m_isPutAway = true;
    hide();
    for (const Branch& branch : m_branches) branch.picture->place({});
    m_stages.setLostWidth(m_shell.frame.widthOfSideDrawer());
}

void ClassWindow::setCover(Painting paint) {
    m_coverPainting = std::move(paint);
    showCovers();
}

// --- Following the main window ---------------------------------------------------------------------------------------

void ClassWindow::refresh() {
    const WindowLayout& main = m_shell.mode.layout();
    if (m_isPutAway || !main.hasClassWindow) return;
    if (const QString title = tr("ZabLab – Class window"); title != windowTitle()) setWindowTitle(title);
    showCovers();
    if (main.home) return;
    const ClassLayout layout = classLayoutFor(parts());
    showWords(layout);
    showBranches(layout);
    showOptions(layout);
    m_side->setGeometry(layout.side);
    m_side->setSource(layout.side.isEmpty() ? nullptr : &m_shell.frame.sidePanels());
    m_bottom->setGeometry(layout.bottom);
    m_bottom->setSource(layout.bottom.isEmpty() ? nullptr : panelBelowPicture(m_shell));
}

void ClassWindow::holdPicture() {
    if (!m_shell.mode.layout().holdsClassPicture || !m_held.isNull() || !isVisible()) return;
    m_cover->hide();
    for (const Branch& branch : m_branches) branch.picture->ring().hide();
    for (WidgetMirror* mirror : {m_side, m_bottom, m_sheet}) mirror->ring().hide();
    m_held = grab();
    showCovers();
}

void ClassWindow::showCovers() {
    const bool holdsPicture = m_shell.mode.layout().holdsClassPicture;
    if (!holdsPicture) m_held = {};
    QWidget* sheet = m_sheets.shown();
    m_sheet->setGeometry(rect());
    m_sheet->setContentsMargins(QMargins() + height() / 96);
    m_sheet->setSource(sheet);
    const auto paintBlank = [](QPainter& painter, QSize size) { painter.fillRect(QRect({}, size), Qt::black); };
    const auto paintHeld = [this](QPainter& painter, QSize size) {
        painter.fillRect(QRect({}, size), palette().base());
        painter.setRenderHint(QPainter::SmoothPixmapTransform);
        painter.drawPixmap(QRect({}, m_held.size().scaled(size, Qt::KeepAspectRatio)), m_held);
    };
    if (m_coverPainting) m_cover->setPainting(m_coverPainting);
    else if (m_shell.mode.state().isBlank) m_cover->setPainting(paintBlank);
    else if (holdsPicture && !sheet) m_cover->setPainting(paintHeld);
    else m_cover->setPainting({});
}

QFont ClassWindow::textFont(FontRole role, double ems) const {
    QFont font = m_shell.bench.appearance.theme().font(role);
    font.setPixelSize(qRound(m_shell.mode.layout().classTextPixels * ems));
    return font;
}

// A term's meaning replaces the other messages while it lasts, as it does on the laptop.
QString ClassWindow::message() const {
    QStringList texts;
    for (const UserMessage& message : m_shell.messages.all()) {
        if (message.isForClass && message.hidesHints) return message.text;
        if (message.isForClass) texts << message.text;
    }
    return texts.join(u'\n');
}

ClassParts ClassWindow::parts() const {
    const WindowLayout& main = m_shell.mode.layout();
    const int em = main.classTextPixels, width = classTextWidth(size(), em);
    const auto heightOf = [this, em](const QString& text, FontRole role, int room) {
        return text.isEmpty() ? 0 : CaptionLabel::heightOf(text, textFont(role, 1), room) + em / 4;
    };
    const auto enlarged = [&main, em](int pixels) { return pixels * em / main.panelTextPixels; };
    const auto hasText = [](const OptionTile* tile) { return !tile->face().text.isEmpty(); };
    const bool compares = m_shell.progress().comparison.has_value();
    const int goalHeight = heightOf(m_goalBar.wordsForClass(), FontRole::Strong, width - em);
    const CaptionBar::ForClass words = m_captions.forClass();
    // A long question gets smaller type first, and then more of the picture's room, but it is never cut off.
    const int large = CaptionLabel::heightOf(words.longestHeading, textFont(FontRole::Title, 1.4), width);
    const int headingHeight =
        std::max(std::min(large, height() / 6), heightOf(words.longestHeading, FontRole::Title, width));
    const QWidget* below = panelBelowPicture(m_shell);
    return {.window = size(),
            .textPixels = em,
            .keepsRoomForQuestion = m_shell.mode.state().followsLesson && !compares,
            .compares = compares,
            .hasPicture = main.hasRun,
            .options = main.options ? static_cast<int>(std::ranges::count_if(m_optionRow.tiles(), hasText)) : 0,
            .goalHeight = goalHeight > 0 ? goalHeight + em / 2 : 0,
            .messageHeight = heightOf(message(), FontRole::Strong, width - em),
            .headingHeight = headingHeight > 0 ? headingHeight + em / 2 : 0,
            .captionHeight = heightOf(words.caption, FontRole::Title, classCaptionWidth(size(), em)),
            .sideWidth = main.sideDrawer.empty() ? 0 : enlarged(m_shell.frame.sidePanels().width()),
            .bottomHeight = below ? enlarged(below->height()) : 0};
}

void ClassWindow::showWords(const ClassLayout& layout) {
    const int em = m_shell.mode.layout().classTextPixels;
    const auto show = [&](CaptionLabel& label, const QRect& rect, const QString& text, const QFont& font) {
        placeInClass(label, rect);
        label.setCaption(text, {font, em});
    };
    const CaptionBar::ForClass words = m_captions.forClass();
    setStyleProperty(*m_caption, "verdict", words.tone);
    for (CaptionLabel* boxed : {m_goal, m_message}) boxed->setContentsMargins(em / 2, 0, em / 2, 0);
    show(*m_heading, layout.heading, words.heading, textFont(FontRole::Title, 1.6));
    show(*m_caption, layout.caption, words.caption, textFont(FontRole::Title, 1.6));
    show(*m_clock, layout.clock, words.clock, textFont(FontRole::Mono, 1));
    show(*m_goal, layout.goal, m_goalBar.wordsForClass(), textFont(FontRole::Strong, 1));
    show(*m_message, layout.message, message(), textFont(FontRole::Strong, 1));
}

void ClassWindow::showBranches(const ClassLayout& layout) {
    const int em = m_shell.mode.layout().classTextPixels;
    const bool compares = m_shell.progress().comparison.has_value();
    std::size_t side = compares ? comparisonSideOf(m_shell.bench.feed) : 0;
    for (const Branch& branch : m_branches) {
        const ClassLayout::Branch& place = layout.branches.at(std::exchange(side, 1 - side));
        branch.picture->place(place.picture);
        placeInClass(*branch.heading, place.heading);
        placeInClass(*branch.caption, place.caption);
        if (!compares) continue;
        setTextPixels(*branch.heading, em);
        branch.heading->setText(branch.frame->heading());
        branch.caption->setCaption(branch.frame->sentence(), {textFont(FontRole::Title, 1.2), em * 9 / 10});
    }
    m_stages.setLostWidth(layout.side.width());
}

void ClassWindow::showOptions(const ClassLayout& layout) {
    bool hasChanged = false;
    for (std::size_t i = 0; i < m_options.size(); ++i) {
        OptionTile& tile = *m_options.at(i);
        const OptionTile::Face& face = m_optionRow.tiles().at(i)->face();
        const QRect& place = layout.options.at(i);
        const bool isSame = place.isEmpty() ? tile.isHidden() : !tile.isHidden() && place == tile.geometry();
        if (isSame && face == tile.face()) continue;
        hasChanged = true;
        placeInClass(tile, place);
        tile.setFace(face);
    }
    if (hasChanged) OptionTile::fitTexts(m_options);
}

// --- Events ----------------------------------------------------------------------------------------------------------

bool ClassWindow::event(QEvent* event) {
    switch (event->type()) {
        case QEvent::ShortcutOverride:
        case QEvent::KeyPress:
        case QEvent::KeyRelease: return passOnKey(*event);
        case QEvent::Resize: refresh(); break;
        case QEvent::Show:
            if (!event->spontaneous()) m_returnsFocus = true;
            break;
        case QEvent::WindowActivate:
            if (std::exchange(m_returnsFocus, false) && !m_shell.window.isMinimized()) m_shell.window.activateWindow();
            break;
        case QEvent::Close:
            if (event->spontaneous()) m_shell.actions.action("present.stop").trigger();
            break;
        default: break;
    }
    return QWidget::event(event);
}

// Qt looks for shortcuts in the window that it takes to be active, whichever one the desktop has given the key to.
bool ClassWindow::passOnKey(QEvent& event) {
    QWidget* window = QApplication::activeModalWidget() ? QApplication::activeModalWidget() : &m_shell.window;
    if (QApplication::activeWindow() != window) {
        QT_IGNORE_DEPRECATIONS(QApplication::setActiveWindow(window);)
    }
    QCoreApplication::sendEvent(window->focusWidget() ? window->focusWidget() : window, &event);
    return true;
}

}  // namespace zab
