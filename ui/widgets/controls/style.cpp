// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/style.h"

#include "ui/drawing/theme/icons.h"

#include <QHash>

namespace zab {
namespace {

// Names in braces are inks and icons.
constexpr const char* kSheet = R"(
QMainWindow, QSplitter::handle, zab--HomePage, zab--GuidePage, QWidget#homeContent { background: {window}; }
QMenuBar { background: {surface}; padding: 0 6px; }
QMenuBar::item { padding: 5px 12px; border-radius: 6px; background: transparent; }
QMenuBar::item:selected { background: {raised}; }
QMenu { background: {surface}; border: 1px solid {border}; padding: 6px; }
QMenu::item { padding: 6px 26px 6px 12px; border-radius: 6px; }
QMenu::item:selected { background: {accent}; color: {onAccent}; }
QMenu::item:disabled { color: {soft}; }
QMenu::icon { padding-left: 8px; }
QMenu::indicator:non-exclusive { width: 12px; height: 12px; margin-left: 8px; border: 1px solid {lineStrong}; border-radius: 3px; background: {raised}; }
QMenu::indicator:non-exclusive:checked { background: {accent}; border-color: {onAccent}; image: {tick}; }
QMenu::separator { height: 1px; background: {border}; margin: 5px 8px; }
QPushButton { background: {surface}; border: 1px solid {border}; border-radius: 8px; padding: 5px 10px; color: {text}; }
QPushButton:hover { background: {raised}; border-color: {lineStrong}; }
QPushButton:pressed { background: {track}; }
QPushButton:disabled { color: {soft}; border-color: {raised}; }
QPushButton:focus { border: 1px solid {accent}; }
QFrame#card { background: {surface}; border: 1px solid {border}; border-radius: 10px; }
QFrame#card[twin="A"] { background: {text}; border-color: {text}; }
QFrame#card[twin="B"] { background: {accent}; border-color: {accent}; }
QFrame#card QLabel[twin="A"] { background: {text}; color: {surface}; border-radius: 5px; font-weight: 600; }
QFrame#card QLabel[twin="B"] { background: {accent}; color: {onAccent}; border-radius: 5px; font-weight: 600; }
QWidget#twinHead { background: {raised}; border-top-left-radius: 7px; border-top-right-radius: 7px; }
QLabel#twinName { font-weight: 600; }
QFrame#card QLabel#twinWords { background: {raised}; border-bottom-left-radius: 7px; border-bottom-right-radius: 7px; padding: 0 10px; }
QFrame#card QLabel#twinWords[asks="true"] { color: {accent}; }
QFrame#card QLabel { background: transparent; }
QFrame#surface { background: {surface}; border: 1px solid {border}; border-radius: 12px; }
QFrame#surface QFrame#card { border: 0; }
QFrame#message { background: {highlight}; border: 1px solid {lineStrong}; border-radius: 10px; }
QFrame#message[problem="true"] { background: {surface}; border: 2px solid {down}; }
QFrame#goalBar { background: {surface}; border: 2px solid {accent}; border-radius: 12px; }
QFrame#goalBar[won="true"] { border-color: {leading}; }
QLabel#title { font-weight: 700; }
QLabel#captionHeading { color: {accent}; }
QLabel#classMessage { background: {highlight}; }
QLabel#classGoal, QLabel#classHeading { background: {raised}; }
QLabel#classHeading { font-weight: 700; padding: 0 12px; }
zab--FrameButton, QFrame#card zab--FrameButton { background: {surface}; color: {text}; border: 1px solid {border}; border-radius: 8px; padding: 0; font-weight: 600; }
zab--FrameButton:hover { background: {raised}; border-color: {lineStrong}; }
zab--FrameButton:checked { background: {accent}; border-color: {accent}; color: {onAccent}; }
zab--FrameButton:pressed { background: {track}; }
zab--FrameButton:disabled { color: {soft}; border-color: {raised}; }
zab--FrameButton[primary="true"] { background: {text}; border-color: {text}; color: {surface}; }
zab--FrameButton[primary="true"]:hover { background: {soft}; }
zab--FrameButton::menu-indicator { image: none; }
zab--FrameButton#close, QFrame#card zab--FrameButton#close { background: transparent; border: 0; color: {soft}; }
zab--FrameButton#close:hover, QFrame#card zab--FrameButton#close:hover { background: {track}; }
QTabBar#viewSwitcher { background: {surface}; border: 1px solid {border}; border-radius: 9px; font-weight: 600; }
QTabBar#viewSwitcher::tab { color: {text}; border: 0; border-radius: 7px; margin: 3px; padding: 0; }
QTabBar#viewSwitcher::tab:hover { background: {track}; }
QTabBar#viewSwitcher::tab:selected { background: {text}; color: {surface}; }
QTabBar { background: transparent; }
QTabBar::tab { background: transparent; color: {soft}; padding: 6px 14px; border: 0; border-bottom: 2px solid transparent; }
QTabBar::tab:selected { color: {text}; border-bottom: 2px solid {accent}; }
QTabBar::tab:hover { color: {text}; }
QAbstractItemView, QPlainTextEdit, QTextBrowser { background: {surface}; border: 0; selection-background-color: {highlight}; selection-color: {text}; alternate-background-color: {surface}; }
QTableView { outline: 0; }
QAbstractItemView::item { border: 0 solid transparent; padding: 1px 4px; }
QAbstractItemView::item:selected { background: {highlight}; color: {text}; }
QHeaderView { background: {surface}; }
QHeaderView::section { background: {surface}; color: {soft}; border: 0; border-bottom: 1px solid {border}; padding: 4px 6px; font-weight: 400; }
QCheckBox { spacing: 7px; padding: 3px 5px; outline: 0; }
QCheckBox::indicator { width: 14px; height: 14px; border: 1px solid {lineStrong}; border-radius: 4px; background: {raised}; }
QCheckBox::indicator:checked { background: {accent}; border-color: {accent}; image: {tick}; }
zab--QuestionDialog QPlainTextEdit { background: {raised}; border: 1px solid {border}; border-radius: 7px; }
QRadioButton::indicator { width: 14px; height: 14px; border: 1px solid {lineStrong}; border-radius: 8px; background: {raised}; }
QRadioButton::indicator:checked { background: {accent}; border-color: {accent}; image: {tick}; }
QListView::indicator { width: 14px; height: 14px; border: 1px solid {lineStrong}; border-radius: 4px; background: {raised}; }
QListView::indicator:checked { background: {accent}; border-color: {accent}; image: {tick}; }
QFrame#card QToolButton { background: {text}; color: {surface}; border: 0; border-radius: 10px; padding: 8px 18px; }
QFrame#card QToolButton:hover { background: {soft}; }
QFrame#card QToolButton[plain="true"] { background: {surface}; color: {text}; border: 1px solid {border}; border-radius: 7px; padding: 3px 8px; }
QFrame#card QToolButton[plain="true"]:hover { background: {raised}; border-color: {lineStrong}; }
QFrame#card QToolButton[plain="true"]:disabled { color: {soft}; border-color: {raised}; }
QFrame#card QToolButton[plain="true"]:focus { border-color: {accent}; }
QFrame#card QToolButton[popupMode="2"] { padding-right: 22px; }
QFrame#card zab--FrameButton[popupMode="2"] { padding: 0; }
QFrame#card QPushButton::menu-indicator, QFrame#card QToolButton::menu-indicator { image: {chevronDown}; width: 12px; height: 12px; subcontrol-origin: padding; subcontrol-position: center right; right: 6px; }
QFrame#card zab--FrameButton::menu-indicator { image: none; }
QLineEdit, QComboBox { background: {raised}; border: 1px solid {border}; border-radius: 7px; padding: 4px 8px; color: {text}; selection-background-color: {accent}; selection-color: {onAccent}; }
QLineEdit:focus, QComboBox:focus { border-color: {accent}; }
QComboBox::drop-down { border: 0; width: 20px; }
QComboBox::down-arrow { image: {chevronDown}; width: 12px; height: 12px; }
QSpinBox, QDoubleSpinBox { background: {raised}; border: 1px solid {border}; border-radius: 7px; padding: 3px 2px 3px 7px; color: {text}; selection-background-color: {accent}; selection-color: {onAccent}; }
QSpinBox:focus, QDoubleSpinBox:focus { border-color: {accent}; }
QSpinBox:disabled, QDoubleSpinBox:disabled, QComboBox:disabled { color: {soft}; background: {window}; }
QSpinBox::up-button, QSpinBox::down-button, QDoubleSpinBox::up-button, QDoubleSpinBox::down-button { border: 0; width: 18px; background: transparent; }
QSpinBox::up-arrow, QDoubleSpinBox::up-arrow { image: {chevronUp}; width: 10px; height: 10px; }
QSpinBox::down-arrow, QDoubleSpinBox::down-arrow { image: {chevronDown}; width: 10px; height: 10px; }
QTabWidget::pane { border: 1px solid {border}; border-radius: 7px; background: {window}; }
QProgressBar { background: {track}; border: 0; border-radius: 4px; max-height: 8px; }
QProgressBar::chunk { background: {accent}; border-radius: 4px; }
QPushButton[choice="true"]::menu-indicator { image: {chevronDown}; width: 12px; height: 12px; subcontrol-origin: padding; subcontrol-position: center right; right: 6px; }
QComboBox QAbstractItemView { border: 1px solid {border}; selection-background-color: {accent}; selection-color: {onAccent}; }
QSlider::groove:horizontal { height: 4px; border-radius: 2px; background: {track}; }
QSlider::sub-page:horizontal { height: 4px; border-radius: 2px; background: {text}; }
QSlider::handle:horizontal { width: 14px; height: 14px; margin: -6px 0; border-radius: 8px; background: {surface}; border: 2px solid {text}; }
QSlider::handle:horizontal:focus { border-color: {accent}; }
QScrollBar:vertical { background: transparent; width: 10px; margin: 0; }
QScrollBar::handle:vertical { background: {lineStrong}; border-radius: 4px; min-height: 24px; margin: 1px; }
QScrollBar:horizontal { background: transparent; height: 10px; margin: 0; }
QScrollBar::handle:horizontal { background: {lineStrong}; border-radius: 4px; min-width: 24px; margin: 1px; }
QScrollBar::add-line, QScrollBar::sub-line { width: 0; height: 0; }
QScrollBar::add-page, QScrollBar::sub-page { background: transparent; }
QMessageBox, QDialogButtonBox { dialogbuttonbox-buttons-have-icons: 0; }
QToolTip { background: {raised}; color: {text}; border: 1px solid {border}; padding: 4px; }
QFrame#card QLabel#soft, QLabel#soft { color: {soft}; }
QLabel#problem, QLabel#caption[verdict="wrong"] { color: {downText}; }
QLabel#caption[verdict="halfRight"] { color: {lookingText}; }
QLabel#caption[verdict="past"] { color: {soft}; }
QLabel#caption[verdict="right"] { color: {leadingText}; }
)";

}  // namespace

QString styleSheet(const Theme& theme) {
    const QHash<QString, Ink> inks = {
        {QStringLiteral("window"), Ink::Window},     {QStringLiteral("surface"), Ink::Surface},     {QStringLiteral("raised"), Ink::Raised},
        {QStringLiteral("border"), Ink::Border},     {QStringLiteral("lineStrong"), Ink::LineStrong}, {QStringLiteral("text"), Ink::Text},
        {QStringLiteral("soft"), Ink::TextSoft},     {QStringLiteral("accent"), Ink::Accent},       {QStringLiteral("onAccent"), Ink::OnAccent},
        {QStringLiteral("down"), Ink::Down},         {QStringLiteral("onDown"), Ink::OnDown},       {QStringLiteral("downText"), Ink::DownText},
        {QStringLiteral("track"), Ink::Track},       {QStringLiteral("highlight"), Ink::Highlight}, {QStringLiteral("leading"), Ink::Leading},
        {QStringLiteral("leadingText"), Ink::LeadingText}, {QStringLiteral("lookingText"), Ink::LookingText},
    };
    QString sheet = QString::fromLatin1(kSheet);
    sheet.replace(QLatin1String("{tick}"), styleSheetIcon(QLatin1String(theme.color(Ink::OnAccent).lightness() > 127 ? "tick-white" : "tick-black")));
    sheet.replace(QLatin1String("{chevronDown}"), styleSheetIcon(QStringLiteral("chevron-down")));
    sheet.replace(QLatin1String("{chevronUp}"), styleSheetIcon(QStringLiteral("chevron-up")));
    for (auto it = inks.begin(); it != inks.end(); ++it)
        sheet.replace(QLatin1Char('{') + it.key() + QLatin1Char('}'), theme.color(it.value()).name());
    return sheet;
}

}  // namespace zab
