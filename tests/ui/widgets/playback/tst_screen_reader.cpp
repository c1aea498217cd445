// SPDX-License-Identifier: GPL-3.0-or-later
// What reaches a screen reader: every announcement, and nothing that would drown it.
#include "tests/ui/widgets/playback/active_reader.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/widgets/playback/announcer.h"

#include <QAccessible>
#include <QCheckBox>

using namespace zab;

namespace {

/// Like Orca, this reader keeps copies of texts, and fetches an announcement only after it has been told of it.
struct Reader {
    QStringList spoken, noise;
    QHash<QAccessible::Id, QString> names, descriptions;
    QList<QPair<const QObject*, QAccessible::Event>> events;
};

Reader reader;

void hear(QAccessibleEvent* event) {
    auto* widget = qobject_cast<QWidget*>(event->object());
    if (!widget) return;
    const QAccessible::Event kind = event->type();
    reader.events.append({widget, kind});
    if (kind == QAccessible::ObjectHide || kind == QAccessible::ObjectDestroyed) return;
    const auto complain = [&](const char* what) {
        reader.noise << QString("%1 %2 (event 0x%3)").arg(what, widget->metaObject()->className()).arg(kind, 0, 16);
    };
    if (!widget->isVisible()) return complain("hidden");
    if (kind == QAccessible::ObjectShow && qobject_cast<Announcer*>(widget))
        QMetaObject::invokeMethod(
            widget, [widget] { reader.spoken << widget->accessibleName(); }, Qt::QueuedConnection);
    if (kind != QAccessible::NameChanged && kind != QAccessible::DescriptionChanged) return;
    const bool isName = kind == QAccessible::NameChanged;
    const QString text = event->accessibleInterface()->text(isName ? QAccessible::Name : QAccessible::Description);
    QString& copy = (isName ? reader.names : reader.descriptions)[event->uniqueId()];
    if (std::exchange(copy, text) == text && !text.isEmpty()) complain("unchanged");
}

}  // namespace

class TestScreenReader : public WindowFixture {
    Q_OBJECT

private slots:
    void initTestCase() {
        tests::pretendThatAReaderListens();
        QVERIFY(QAccessible::isActive());
        QAccessible::installUpdateHandler(hear);
    }
    void init() {
        QSettings().clear();  // Otherwise, the first hour continues where the last run left it.
        makeWindow();
        trigger("lesson.0");
        reader = {};
    }
    void cleanup() { dropWindow(); }

    void everyCaptionAndAnswerOfALessonIsSpoken() {
        trigger("path");
        int questions = 0;
        while (true) {
            QVERIFY2(wasSpoken(caption()), qPrintable(caption()));
            if (progress().beat >= progress().beats) break;
            reader.spoken.clear();
            if (progress().asks) {
                press(Qt::Key_1);
                ++questions;
            }
            press(Qt::Key_PageDown);
        }
        QVERIFY(questions > 0);
        QCOMPARE(noise(), QString());
    }

    void theResultOfAnElectionIsSpoken() {
        trigger("sandbox.open");
        const ServerId leader = view().leader;
        clickPower(leader.value);
        press(Qt::Key_Space);
        QVERIFY(view().leader && view().leader != leader);
        QVERIFY2(wasSpoken(caption()), qPrintable(caption()));
        QCOMPARE(noise(), QString());
    }

    void anAnnouncementDoesNotReplaceTheOneBefore() {
        for (const char* words : {"one", "two", "two\nthree"}) shell().messages.announce(words);
        rest();
        QCOMPARE(reader.spoken, QStringList("one\ntwo\nthree"));
        shell().messages.announce("one\ntwo\nthree");
        rest();
        QCOMPARE(reader.spoken.size(), 2);
    }

    void changesOfAHiddenWidgetAreReportedWhenItAppears() {
        QWidget panel(m_window.get());
        QCheckBox box(&panel);
        panel.show();
        panel.hide();
        reader = {};
        box.setAccessibleName("new");
        box.setChecked(true);
        box.setFocus();
        QCOMPARE(eventsOf(box), QList<QAccessible::Event>());
        panel.show();
        QCOMPARE(eventsOf(box), QList({QAccessible::NameChanged, QAccessible::StateChanged, QAccessible::Focus,
                                       QAccessible::ObjectShow}));
    }

private:
    static bool wasSpoken(const QString& text) { return reader.spoken.join('\n').contains(text); }
    static QString noise() {
        reader.noise.removeDuplicates();
        return reader.noise.join(", ");
    }
    static QList<QAccessible::Event> eventsOf(const QWidget& widget) {
        QList<QAccessible::Event> kinds;
        for (const auto& [object, kind] : reader.events)
            if (object == &widget) kinds << kind;
        return kinds;
    }
};

QTEST_MAIN(TestScreenReader)
#include "tst_screen_reader.moc"
