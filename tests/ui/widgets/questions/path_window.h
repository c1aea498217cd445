// SPDX-License-Identifier: GPL-3.0-or-later
// The real window on a path, with what a student sees there and the keys that lead on.
#pragma once

#include "tests/ui/views/legibility.h"
#include "tests/ui/widgets/questions/question_window.h"
#include "tests/ui/widgets/questions/term_order.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/playback/caption_label.h"

#include <QAbstractSlider>
#include <QComboBox>
#include <QSettings>
#include <QTabBar>
#include <QTemporaryDir>

namespace zab {

class PathWindow : public QuestionWindow {
protected:
    using Screen = tests::Screen;

    const WindowState& state() const { return shell().mode.state(); }
    QString lesson() const { return m_window->documents().name(); }
    bool isAtProblem() const { return !state().isHome && lesson().startsWith(u"problem-"); }
    CaptionLabel& captionLabel() const { return *m_window->findChild<CaptionLabel*>("caption"); }

    static QStringList stopsOf(const Plan& path) {
        QStringList files;
        for (const CourseLesson* stop : path.stops()) files << QFileInfo(stop->path).fileName();
        return files;
    }

    QStringList pictureTexts() const {
        QStringList texts;
        for (const Shape* shape : tests::shapesOf(stage().scene()))
            if (shape->kind == ShapeKind::Label && !shape->text.isEmpty()) texts << shape->text;
        return texts;
    }
    /// Menus, options, terms and power buttons do not count.
    QStringList controls() const {
        QStringList names;
        for (QWidget* widget : m_window->findChildren<QWidget*>()) {
            if (!widget->isVisible() || qobject_cast<OptionTile*>(widget)) continue;
            if (qobject_cast<QAbstractButton*>(widget) || qobject_cast<QAbstractSlider*>(widget) ||
                qobject_cast<QComboBox*>(widget) || qobject_cast<QTabBar*>(widget))
                names << widget->objectName() + widget->accessibleName();
        }
        for (const ShapeGroup& thing : stage().scene().things) {
            const bool isButton = isAmong(thing.target.kind, HitKind::ElectionStage, HitKind::StepBy, HitKind::Menu,
                                          HitKind::AllPower, HitKind::Moment, HitKind::Scroll, HitKind::Scissors,
                                          HitKind::Toggle, HitKind::ViewLink, HitKind::Button);
            if (isButton) names << thing.name;
        }
        return names;
    }
    static bool isAmong(HitKind kind, auto... kinds) { return ((kind == kinds) || ...); }

    Screen screen(QStringList motion) const {
        Screen seen{QStringLiteral("%1, caption %2").arg(lesson()).arg(progress().beat),
                    caption(),
                    {},
                    pictureTexts(),
                    std::move(motion),
                    controls()};
        for (const OptionTile* option : m_window->findChildren<OptionTile*>())
            if (option->isVisible()) seen.options << option->face().text << option->face().belief;
        return seen;
    }
    /// Presses the key, and returns what the pictures say while the caption stays.
    QStringList watchMotion(Qt::Key key) {
        const int before = progress().beat;
        const QString lessonBefore = lesson();
        QSet<QString> texts;
        QTest::keyClick(m_window->windowHandle(), key);
        const bool hasEnded = fastForwardUntil([&] {
            if (progress().beat == before && lesson() == lessonBefore)
                for (const QString& text : pictureTexts()) texts << text;
            return !m_window->feed().waits() && !progress().playing;
        });
        if (hasEnded) rest();
        return texts.values();
    }
    Qt::Key keyToGoOn() const {
        const bool mustAnswer = poll().takesVotes() && state().studies();
        return mustAnswer ? static_cast<Qt::Key>(Qt::Key_1 + poll().question()->right) : Qt::Key_Right;
    }
    /// Goes through the stop and leaves it with the keyboard alone, and looks at each caption.
    QList<Screen> walk(const std::function<void()>& look = [] {}) {
        constexpr int kMostPresses = 300;
        QList<Screen> screens;
        QStringList motion;
        const QString stop = lesson();
        for (int presses = 0; !state().isHome && lesson() == stop && presses < kMostPresses; ++presses) {
            if (Screen seen = screen(motion); screens.isEmpty() || screens.back().where != seen.where) {
                screens << std::move(seen);
                look();
            }
            motion = watchMotion(keyToGoOn());
        }
        return screens;
    }
    /// Walks through the stop, and notes in `faults` each picture that is not legible or has moved.
    QList<Screen> walkAndJudgePictures(QStringList& faults) {
        const QPoint corner = stage().mapTo(m_window.get(), QPoint());
        const QString folder = qEnvironmentVariable("ZAB_SCREENS");
        return walk([&] {
            const QString where = QStringLiteral("%1, caption %2: ").arg(lesson()).arg(progress().beat);
            for (const QString& fault : tests::faultsOf(stage().scene(), m_look.theme())) faults << where + fault;
            if (stage().mapTo(m_window.get(), QPoint()) != corner) faults << where + "the picture has moved";
            if (!folder.isEmpty())
                m_window->grab().save(folder +
                                      QString::asprintf("/%s-%02d.png", QTest::currentDataTag(), progress().beat));
        });
    }
    void solveProblems() {
        while (isAtProblem()) walk();
    }
    void goTo(const QString& words) {
        for (int presses = 0; presses < 200 && !caption().contains(words); ++presses) press(keyToGoOn());
        QVERIFY2(caption().contains(words), qPrintable(words));
    }
    static qsizetype medianWords(const QList<Screen>& screens, const std::function<QString(const Screen&)>& textOf) {
        static const QRegularExpression word(QStringLiteral(R"(\S*\w\S*)"));
        std::vector<qsizetype> counts;
        for (const Screen& each : screens) {
            qsizetype count = 0;
            for (auto matches = word.globalMatch(textOf(each)); matches.hasNext(); matches.next()) ++count;
            counts.push_back(count);
        }
        std::ranges::sort(counts);
        return counts.at(counts.size() / 2);
    }
    static void expectNone(const QStringList& faults) {
        for (const QString& fault : faults) qWarning("%s", qPrintable(fault));
        QCOMPARE(faults.size(), 0);
    }
    void beginPath(const QSize& size = {1366, 768}) {
        WindowFixture::makeWindow(size);
        emit shell().restoringSettings();
        trigger("home");
        click("path");
        QVERIFY(state().isOnPath);
    }

    /// Opens the stop as Home does for a student who has come that far.
    void beginAt(const QString& stop, const QSize& size = {1366, 768}) {
        for (const Plan& path : coursePaths())
            for (std::size_t i = 0; i < path.stops().size(); ++i)
                if (path.stops()[i]->path.endsWith(stop)) StudyRecord::notePlace(path, {i});
        beginPath(size);
        QCOMPARE(lesson(), stop);
    }
    void useFreshSettings() {
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_settings.path());
        QSettings().clear();
        QSettings().setValue("practice/draw", 1);  // Otherwise each run would draw other problems.
    }

private:
    QTemporaryDir m_settings;
};

}  // namespace zab
