// SPDX-License-Identifier: GPL-3.0-or-later
// Little surrounds the picture on a laptop, and nothing covers it.
#include "tests/sample.h"
#include "tests/ui/widgets/controls_fixture.h"
#include "ui/features/course/curriculum.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/questions/option_tile.h"

#include <QTabBar>

using namespace zab;

class TestCalmFrame : public ControlsFixture {
    Q_OBJECT

    const QWidget& topBar() const { return *m_window->findChild<QWidget*>("topBar"); }
    bool hasTabs() const { return topBar().findChild<QTabBar*>()->isVisible(); }
    bool isTitleWhole() const {
        const auto* title = static_cast<const ElidedLabel*>(topBar().findChild<QLabel*>("title"));
        return title->shownText() == title->text();
    }
    void follow(const QString& link) {
        QVERIFY(part<ShareCodes>().open(link));
        rest();
    }

private slots:
    void init() { useOwnSettings(); }
    void cleanup() { dropWindow(); }

    void aLessonAClaimAndAChallengeHaveOneMenuForTheView() {
        makeWindow();
        emit shell().restoringSettings();
        for (const char* link : {"#lesson=6", "#lesson=8", "#guide=old-leader-never&run", "#challenge=1"}) {
            follow(link);
            QVERIFY2(!hasTabs() && button("viewList") && isTitleWhole(), link);
        }
        click("view.everything");
        QVERIFY(hasTabs() && !button("viewList"));
        makeWindow();
        emit shell().restoringSettings();
        follow("#lesson=6");
        QVERIFY(hasTabs());
    }

    void optionsAreAsLargeAsTheLabelsOfThePicture() {
        QStringList small;
        for (const char* language : {"en", "zh_CN"}) {
            m_look.setLanguage(language);
            makeWindow();
            for (const CourseLesson& lesson : tests::sampleOf(courseLessons(), 5)) {
                follow(QStringLiteral("#lesson=%1").arg(lesson.number));
                for (int beat = progress().beat; beat < progress().beats; ++beat) {
                    for (const OptionTile* tile : m_window->findChildren<OptionTile*>())
                        if (tile->isVisible() && (tile->textPixels() < 14 || tile->isTextCut()))
                            small << tile->face().text;
                    shell().bench.client.nextBeat();
                    rest();
                }
            }
        }
        QCOMPARE(small.join('|'), QString());
    }

    void theSandboxHasAtMost29Controls() {
        openSandbox();
        int count = 0;
        for (const QWidget* widget : m_window->findChildren<QWidget*>()) {
            if (!widget->isVisible()) continue;
            if (const auto* tabs = qobject_cast<const QTabBar*>(widget)) count += tabs->count();
            else if (widget->inherits("QAbstractButton") || widget->inherits("QAbstractSlider")) ++count;
        }
        QVERIFY2(count > 20 && count <= 29, qPrintable(QString::number(count)));
        chooseTarget("Hold requests");
        QVERIFY(button("client.plays"));
        click("client.plays");
        chooseTarget("Race");
        QVERIFY(view().clients.size() == 2 && !button("client.plays"));
    }

    void newEnsembleHidesTheToolbars() {
        openSandbox();
        trigger("sandbox.setUp");
        QVERIFY(!topBar().isVisible() && !button("write"));
        clickText("Cancel");
        QVERIFY(topBar().isVisible() && button("write"));
    }

    void f11FillsTheScreenWithoutPresenting() {
        openSandbox();
        press(Qt::Key_F11);
        QVERIFY(m_window->isFullScreen() && !shell().mode.state().presents);
        trigger("view.fullScreen");
        QVERIFY(!m_window->isFullScreen());
    }

    void aBannerCoversNoText() {
        openSandbox();
        for (const char* id : {"write", "watch", "lock", "lock"}) trigger(id);
        for (const ViewKind kind : kAllViews) {
            showView(std::string(viewName(kind)));
            shell().messages.post({"test", QString("word ").repeated(25)});
            QCoreApplication::processEvents();
            rest();
            const QWidget* banner = nullptr;
            for (const QWidget* box : m_window->findChildren<QWidget*>("message"))
                if (box->isVisible()) banner = box;
            QVERIFY(banner);
            const QRectF covered(stage().mapFromGlobal(banner->mapToGlobal(QPoint())), banner->size());
            for (const ShapeGroup& thing : stage().scene().things)
                for (const Shape& shape : thing.shapes)
                    QVERIFY2(shape.kind != ShapeKind::Label || !shape.rect.intersects(covered), qPrintable(shape.text));
            shell().messages.withdraw("test");
        }
    }

    void aClickedLogEntryStaysVisible() {
        openThree("C1 create /a\nrun 100ms\n");
        for (int i = 0; i < 12; ++i) perform("C1 set /a \"1\"\nrun 100ms");
        showView("logs");
        const HitTarget oldest = drawn({HitKind::LogCell, ServerId{1}})->target;
        clickOn(oldest);
        QVERIFY(shell().isShown("details"));
        QVERIFY(stage().scene().find(oldest));
    }

    void undoTakesBackADragBeforeARequest() {
        openSandbox();
        trigger("write");
        showView("overview");
        const QPoint from = pointOn(serverCard(2));
        drag(from, from + QPoint(-60, 50));
        QVERIFY(!stage().options().moved.empty());
        trigger("undo");
        QVERIFY(stage().options().moved.empty() && !view().clients.empty());
        trigger("redo");
        QVERIFY(!stage().options().moved.empty());
    }
};

QTEST_MAIN(TestCalmFrame)
#include "tst_calm_frame.moc"
