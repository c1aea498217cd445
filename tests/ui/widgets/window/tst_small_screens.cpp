// SPDX-License-Identifier: GPL-3.0-or-later
// Every page and dialog that a browser offers fits a phone, held either way and in both languages. If ZAB_SCREENS names
// a folder, the screens are saved there.
#include "tests/sample.h"
#include "tests/ui/widgets/questions/path_window.h"
#include "ui/features/course/guide.h"
#include "ui/features/course/skills.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/sandbox/ensemble_panel.h"
#include "ui/widgets/shell/dialog_pages.h"

#include <QScrollArea>
#include <QScrollBar>
#include <QTableView>

using namespace zab;

class TestSmallScreens : public PathWindow {
    Q_OBJECT

    static constexpr std::array kSizes{QSize(360, 640), QSize(390, 780), QSize(640, 360)};

    static QString nameOf(const QWidget& widget) {
        return QStringLiteral("%1 %2 \"%3\"")
            .arg(widget.metaObject()->className(), widget.objectName(), widget.property("text").toString().left(40));
    }
    static bool scrolls(const QWidget* widget) {
        return widget &&
               (qobject_cast<const QScrollArea*>(widget) || (!widget->isWindow() && scrolls(widget->parentWidget())));
    }
    static bool isInScrolledArea(const QWidget& widget) {
        const QWidget* parent = widget.isWindow() ? nullptr : widget.parentWidget();
        const auto* area = qobject_cast<const QScrollArea*>(parent);
        return parent && ((area && area->verticalScrollBar()->maximum() > 0) || isInScrolledArea(*parent));
    }
    static bool isTextCut(const QWidget& widget) {
        if (const auto* tile = qobject_cast<const OptionTile*>(&widget)) return tile->isTextCut();
        if (widget.objectName().startsWith("idea")) return widget.width() < 150;  // These tiles paint their own text.
        // The timeline's chips paint their text in a font of their own, which only their size hint knows.
        if (widget.metaObject() == &QAbstractButton::staticMetaObject && widget.width() >= widget.sizeHint().width() &&
            widget.sizePolicy().horizontalPolicy() == QSizePolicy::Fixed)
            return false;
        if (const auto* button = qobject_cast<const QAbstractButton*>(&widget))
            return !button->inherits("zab::HomeCard") && !button->text().isEmpty() &&
                   button->width() < button->fontMetrics().size(Qt::TextShowMnemonic, button->text()).width() + 4;
        const auto* label = qobject_cast<const QLabel*>(&widget);
        if (!label || label->text().isEmpty() || dynamic_cast<const ElidedLabel*>(label)) return false;
        if (qobject_cast<const CaptionLabel*>(label)) return !label->toolTip().isEmpty();
        if (label->wordWrap()) return label->heightForWidth(label->width()) > label->height();
        return label->sizeHint().width() > label->width();
    }

    /// A card of Home paints its own words, so only its pixels tell whether a button lies on them.
    static bool coversWordsOfCard(const QWidget& button) {
        QWidget* card = button.parentWidget();
        if (!card->inherits("zab::HomeCard")) return false;
        QImage alone(card->size(), QImage::Format_RGB32);
        card->render(&alone, {}, {}, QWidget::DrawWindowBackground);
        const QImage below = alone.copy(button.geometry());
        QImage blank = below;
        blank.fill(below.pixel(0, 0));
        return below != blank;
    }

    /// A label that takes the spare height of a page ends up far from the field that it names.
    static bool isStretched(const QWidget& widget) {
        constexpr int kMostSpare = 40;
        const auto* label = qobject_cast<const QLabel*>(&widget);
        return label && label->buddy() && label->height() > label->sizeHint().height() + kMostSpare;
    }

    void judgeWidgets(const QWidget& top, QStringList& faults) const {
        if (top.size() != m_size) faults << nameOf(top) + " does not have the screen's size";
        for (const QWidget* widget : top.findChildren<QWidget*>()) {
            if (!widget->isVisible() || widget->window() != &top || widget->size().isEmpty()) continue;
            const QRect place(widget->mapTo(&top, QPoint()), widget->size());
            const bool isLeaf = widget->inherits("zab::LivePicture") || qobject_cast<const QAbstractButton*>(widget) ||
                                qobject_cast<const QLabel*>(widget);
            const auto* area = qobject_cast<const QScrollArea*>(widget);
            if (area && area->horizontalScrollBar()->maximum() > 0) faults << nameOf(*widget) + " is too wide";
            if (area && area->verticalScrollBar()->maximum() > 0 && isInScrolledArea(*area))
                faults << nameOf(top) + " has one scrolling area inside another";
            if (widget->inherits("QCustomPlot") && widget->height() < 5 * widget->fontMetrics().height())
                faults << widget->accessibleName() + " has no room for its axes";
            const auto* table = qobject_cast<const QTableView*>(widget);
            if (table && table->horizontalScrollBar()->maximum() > 0 && !table->horizontalScrollBar()->isVisible())
                faults << nameOf(*table->parentWidget()) + " has a column that cannot be reached";
            if (!isLeaf) continue;
            const bool isInside = widget->parentWidget()->rect().contains(widget->geometry());
            if (!isInside || (!scrolls(widget) && !top.rect().contains(place)))
                faults << nameOf(*widget) + " is cut off";
            if (isTextCut(*widget)) faults << nameOf(*widget) + " has no room for its text";
            if (isStretched(*widget)) faults << nameOf(*widget) + " is far from its field";
            if (coversWordsOfCard(*widget)) faults << nameOf(*widget) + " covers the words of its card";
        }
    }

    static void judgeLockCards(const StageScene& scene, QStringList& faults) {
        for (const ShapeGroup& thing : scene.things) {
            const auto state = std::ranges::find(thing.shapes, ShapeKind::Label, &Shape::kind);
            if (thing.key.startsWith("lock part") && state != thing.shapes.end() && state->elided)
                faults << QStringLiteral("the state of a lock's client reads \"%1\"").arg(state->text);
        }
    }

    static bool strikesOutEpoch(const StageScene& scene) {
        QList<QRectF> names;
        for (const ShapeGroup& thing : scene.things) {
            if (thing.key.startsWith("epoch") && !thing.shapes.empty()) names << thing.shapes.back().rect;
            if (!thing.key.startsWith("commit point")) continue;
            const QLineF line(thing.shapes.front().points.first(), thing.shapes.front().points.last());
            return std::ranges::any_of(names, [&line](const QRectF& name) { return lineCrosses(line, name); });
        }
        return false;
    }

    /// Judges the newest dialog if one is open, and otherwise the window.
    void look(const QString& where) {
        QCoreApplication::processEvents();
        rest();
        const QList<QWidget*> dialogs = openDialogsOf(*m_window);
        QWidget& top = dialogs.isEmpty() ? *m_window : *dialogs.last();
        QStringList faults;
        judgeWidgets(top, faults);
        // Among other things, no text of the picture may be smaller than 12 px.
        if (dialogs.isEmpty() && stage().isVisible() && m_size.height() > m_size.width())
            faults << tests::faultsOf(stage().scene(), m_look.theme());
        if (dialogs.isEmpty() && stage().isVisible()) judgeLockCards(stage().scene(), faults);
        if (strikesOutEpoch(stage().scene())) faults << "the commit point's line crosses the name of an epoch";
        for (const QString& fault : faults) m_faults << where + ": " + fault;
        if (const QString folder = qEnvironmentVariable("ZAB_SCREENS"); !folder.isEmpty())
            top.grab().save(QStringLiteral("%1/%2-%3-%4.png")
                                .arg(folder, QString::number(m_size.width()), m_look.language(), where));
    }

    void follow(const QString& link) {
        QVERIFY(part<ShareCodes>().open('#' + link));
        rest();
    }
    /// Looks at each caption and each answer, until the run ends.
    void lookThrough(const QString& name) {
        constexpr int kMostPresses = 200;
        QString seen;
        const QString run = lesson();
        for (int presses = 0; presses < kMostPresses && !state().isHome && lesson() == run; ++presses) {
            const QString now = QString::number(progress().beat) + caption() + message("question");
            if (std::exchange(seen, now) != now)
                look(QStringLiteral("%1-%2").arg(name).arg(presses, 2, 10, QChar('0')));
            if (progress().beat == progress().beats) return;
            // A wrong answer has the longest reply.
            const auto wrong = poll().takesVotes() && poll().question()->right == 0 ? Qt::Key_2 : Qt::Key_1;
            const bool answers = poll().takesVotes() && presses % 2 == 0;
            if (answers) press(wrong);
            else shell().bench.client.nextBeat();
            rest();
        }
    }

    QSize m_size;
    QStringList m_faults;

private slots:
    void initTestCase_data() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        for (const QSize size : kSizes)
            for (const char* language : {"en", "zh_CN"})
                QTest::addRow("%d-%s", size.width(), language) << size << language;
    }
    void init() {
        const QFETCH_GLOBAL(QSize, size);
        const QFETCH_GLOBAL(QString, language);
        useFreshSettings();
        m_look.setLanguage(language);
        WindowFixture::makeWindow(m_size = size);
        playAtFullSpeed();
        shell().documents.openReadyLesson();
        part<StudyMode>().setOn(true);
        trigger("home");
    }
    void cleanup() {
        dropWindow();
        expectNone(std::exchange(m_faults, {}));
    }

    void thePagesFit() {
        look("home");
        StudyRecord::noteWon(courseChallenges().front(), 1, {});
        StudyRecord::noteProblem(problemOf({Skill::Read, 1}, english), 0, true);
        shell().refresh();
        look("home-with-progress");
        trigger("faq");
        look("guide");
        trigger("sandbox.open");
        look("sandbox");
        for (const char* id : {"write", "lock", "lock", "traffic"}) {
            action(id).trigger();
            shell().bench.client.post(Pause{});
            look(id);
        }
        for (const PanelSpec& panel : shell().frame.panels()) {
            if (panel.area == PanelSpec::Area::Side || (panel.isAvailable && !panel.isAvailable())) continue;
            shell().show(panel.id);
            look(QString::fromStdString(panel.id));
            shell().hide(panel.id);
        }
        for (const char* id : {"details", "recipe.start", "sandbox.setUp"}) {
            trigger(id);
            look(id);
        }
    }

    void theHintAboutARefusedTableLeavesCancelFree() {
        trigger("sandbox.setUp");
        press(Qt::Key_Down);
        QTest::keyClicks(m_window->focusWidget(), "x");
        press(Qt::Key_Tab);
        QTest::mouseClick(&part<CaptionBar>(), Qt::LeftButton);
        QVERIFY(message("ensemble").contains(QCoreApplication::translate("zab::EnsembleForm", "Cancel")));
        look("refused-table");
        const auto* cancel = part<EnsemblePanel>().findChild<QWidget*>("back");
        QCOMPARE(m_window->childAt(cancel->mapTo(m_window.get(), cancel->rect().center())), cancel);
    }

    void aNarrowLowWindowHasItsOptionsBesideThePicture() {
        m_window->resize(m_size = {560, 400});
        trigger("lesson.0");
        QVERIFY(poll().takesVotes());
        look("narrow-and-low");
    }

    void aChosenPanelTakesThePlaceOfTheDetails() {
        for (const char* id : {"sandbox.open", "details", "show.console"}) trigger(id);
        QVERIFY(shell().isShown("console"));
    }

    void eachDialogFillsTheScreenAndCloses() {
        trigger("sandbox.open");
        trigger("write");
        for (const char* id :
             {"study.progress", "search", "help.manual", "help.legend", "help.keys", "help.about", "guide.corrections",
              "lecture.ask", "result.edit", "file.export", "hunt", "sandbox.rules", "lesson.record"}) {
            trigger(id);
            look(id);
            const QList<QWidget*> dialogs = openDialogsOf(*m_window);
            QVERIFY2(dialogs.size() == 1, id);
            click("close", dialogs.first());
            QVERIFY2(openDialogsOf(*m_window).isEmpty(), id);
        }
    }

    void eachChallengeShowsItsGoal() {
        for (int number = 1; number <= std::ssize(courseChallenges()); ++number) {
            follow(QStringLiteral("challenge=%1").arg(number));
            const auto* goal = m_window->findChild<QLabel*>("goal");
            QVERIFY(goal->isVisible() && goal->width() > m_size.width() / 3);
            look(QStringLiteral("challenge%1").arg(number));
            for (const char* id : {"challenge.hint", "challenge.impossible"}) {
                trigger(id);
                look(QStringLiteral("%1%2").arg(id).arg(number));
            }
        }
    }

    void lessonsFit() {
        constexpr int kOneIn = 10;
        std::vector<int> numbers(courseLessons().size());
        std::iota(numbers.begin(), numbers.end(), 1);
        for (const int number : tests::sampleOf(numbers, kOneIn)) {
            follow(QStringLiteral("lesson=%1").arg(number));
            lookThrough(QStringLiteral("lesson%1").arg(number));
        }
    }

    void claimsFit() {
        constexpr int kOneIn = 12;
        for (const GuideEntry& claim : tests::sampleOf(guideClaims(), kOneIn)) {
            const QString id = QString::fromUtf8(claim.id);
            follow("guide=" + id);
            look(id + "-page");
            click("guess0");
            look(id + "-run");
            trigger("run.play");
            look(id + "-verdict");
        }
    }

    void problemsFit() {
        constexpr int kOneIn = 3;
        for (const Skill skill : tests::sampleOf(allSkills(), kOneIn)) {
            const QString id = QString::fromUtf8(skillId(skill));
            follow("problem=" + id + "&seed=7");
            look(id + "-question");
            QVERIFY(poll().takesVotes());
            // The title may take two lines, and needs the room more than the buttons beside it do.
            QVERIFY(shell().frame.findChild<ElidedLabel*>("title")->width() > m_size.width() / 3);
            press(poll().question()->right == 0 ? Qt::Key_2 : Qt::Key_1);
            look(id + "-answer");
            if (!action("question.why").isEnabled()) continue;
            trigger("question.why");
            look(id + "-why");
        }
    }
};

QTEST_MAIN(TestSmallScreens)
#include "tst_small_screens.moc"
