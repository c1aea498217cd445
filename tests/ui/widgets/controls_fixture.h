// SPDX-License-Identifier: GPL-3.0-or-later
// What a user does to fields, lists, menus and dialogs, and what the simulator is told as a result.
#pragma once

#include "tests/engine/script_of.h"
#include "tests/ui/widgets/lecture/lecture_fixture.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

namespace zab {

class ControlsFixture : public LectureFixture {
protected:
    /// Opens a window in which S3 leads three servers, C1 is on S1, C2 is on S2, and `lines` have been played.
    void openThree(const std::string& lines = {}, const std::string& setup = {}) {
        openPlayed("servers 3\n" + setup + "start all\nrun 1s\nC1 connect S1\nrun 500ms\nC2 connect S2\nrun 500ms\n" +
                   lines);
    }
    void openPlayed(const std::string& script) {
        makeWindow();
        playAtFullSpeed();
        shell().documents.open(tests::scriptOf(script));
        shell().bench.client.playScript();
        showView("overview");
    }
    /// Runs lines of a script, to prepare a case.
    void perform(const QString& lines) {
        LabClient& lab = shell().bench.client;
        for (const QString& line : lines.split('\n'))
            lab.runAtOnce(std::get<Statement>(parseLine(line.toStdString(), lab.scenario())));
        rest();
    }
    const Trace& trace() const { return m_window->feed().trace(); }
    const Selection& selection() const { return m_window->lens().selection(); }
    void select(const Selection& thing) {
        m_window->lens().select(thing);
        rest();
    }
    /// The script lines of the commands that the simulator has carried out from that event on.
    QStringList commandsSince(EventId first) const {
        QStringList lines;
        for (EventId id = std::max(first, trace().firstKept()); id < trace().size(); ++id)
            if (trace().at(id).kind == EventKind::Command)
                lines << QString::fromStdString(std::string(trace().text(trace().at(id).text)));
        return lines;
    }
    QString lastCommand() const {
        const QStringList lines = commandsSince(0);
        return lines.value(lines.size() - 1);
    }
    void expectCommand(const QString& line) const { QCOMPARE(lastCommand(), line); }
    bool isSaid(const QString& text) const {
        return std::ranges::count(shell().messages.all(), text, &UserMessage::text) == 1;
    }

    /// The visible control with this accessible name or this text.
    template <class Control>
    Control& control(QAnyStringView wanted) const {
        const QString name = wanted.toString();
        for (Control* found : m_window->findChildren<Control*>())
            if (found->isVisible() && (found->accessibleName() == name || found->property("text") == name))
                return *found;
        qFatal("no visible control is called %s", qPrintable(name));
    }
    static QStringList labelsOf(const QWidget& parent) {
        QStringList texts;
        for (const QLabel* label : parent.findChildren<QLabel*>())
            if (label->isVisible() && !label->text().isEmpty()) texts << label->text();
        return texts;
    }
    /// Moves a combo box to the item that starts with `item`, with the arrow keys.
    void pick(const QString& name, const QString& item) {
        auto& box = control<QComboBox>(name);
        const int row = box.findText(item, Qt::MatchStartsWith), from = box.currentIndex();
        QVERIFY2(row >= 0, qPrintable(item));
        box.setFocus();
        for (int left = std::abs(row - from); left > 0; --left)
            QTest::keyClick(&box, row > from ? Qt::Key_Down : Qt::Key_Up);
        rest();
        QCOMPARE(box.currentIndex(), row);
    }
    static void typeOver(auto& field, const QString& text) {
        field.setFocus();
        field.selectAll();
        QTest::keyClicks(&field, text);
    }
    void enter(const QString& name, const QString& text) { typeOver(control<QLineEdit>(name), text); }
    void enter(const QString& name, int number) { typeOver(control<QSpinBox>(name), QString::number(number)); }
    void toggle(const QString& name) {
        auto& box = control<QCheckBox>(name);
        QTest::mouseClick(&box, Qt::LeftButton, {}, {8, box.height() / 2});
        rest();
    }
    void clickRow(QAbstractItemView& rows, const QModelIndex& index) {
        rows.scrollTo(index);
        QTest::mouseClick(rows.viewport(), Qt::LeftButton, {}, rows.visualRect(index).center());
        rest();
    }
    static QString textOfRow(const QModelIndex& index) {
        QStringList cells;
        for (int column = 0; column < index.model()->columnCount(); ++column)
            cells << index.siblingAtColumn(column).data().toString();
        return cells.join('|');
    }
    static void rightClick(QWidget& widget, QPoint at) {
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, widget.mapToGlobal(at));
        QApplication::sendEvent(&widget, &event);
    }
    /// Chooses from the menu with this id. "A > B" is B in its submenu A.
    void chooseIn(const std::string& menu, const QString& text) {
        shell().actions.menu(menu).popup(m_window->mapToGlobal(QPoint(20, 20)));
        chooseFromOpenMenu(text);
    }
    /// The open modal dialog.
    static QDialog& dialog() {
        auto* open = qobject_cast<QDialog*>(QApplication::activeModalWidget());
        if (!open) qFatal("no dialog is open");
        return *open;
    }
    /// Closes the dialog with one of its buttons. Without a window manager, nobody else gives the keys back.
    void answerDialog(const QString& buttonText) {
        const QList<QAbstractButton*> buttons = dialog().findChildren<QAbstractButton*>();
        const auto found =
            std::ranges::find(buttons, buttonText, [](const QAbstractButton* one) { return one->text().remove('&'); });
        QVERIFY2(found != buttons.end(), qPrintable(buttonText));
        QTest::mouseClick(*found, Qt::LeftButton);
        rest();
        if (QApplication::activeModalWidget()) return;
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    /// Answers the open file dialog.
    void chooseFile(const QString& path) {
        QDialog& chooser = dialog();
        chooser.findChild<QLineEdit*>("fileNameEdit")->setText(path);
        chooser.accept();
        rest();
    }
    /// Keeps what a case stores away from the other cases, and from tests that run at the same time.
    void useOwnSettings() {
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_folder.path());
        QSettings().clear();
    }

    QTemporaryDir m_folder;
};

}  // namespace zab
