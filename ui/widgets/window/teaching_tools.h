// SPDX-License-Identifier: GPL-3.0-or-later
// All that turns a run into a lesson for a class, or for one student: it puts the parts together, and owns nothing of their work.
#pragma once

#include <QMenu>

#include <memory>

namespace zab {

class LessonRecorder;
class MainMenu;
class MainWindow;
class PhoneRoom;
class PlanMenus;
class Poll;
class PresenterScreens;
class PresenterWindow;
class QuestionActions;
class QuestionPanel;
class StudyBar;
class StudyMode;

class TeachingTools : public QObject {
    Q_OBJECT

public:
    TeachingTools(MainWindow& window, MainMenu& menus);
    /// Before the window's parts that the lecturer's window knows.
    ~TeachingTools() override;

    Poll* poll;
    QuestionActions* questions;
    StudyMode* study;
    QAction* map;
    StudyBar* studyBar;
    PlanMenus* plans;
    PhoneRoom* phones;
    LessonRecorder* recorder;
    QuestionPanel* panel = nullptr;
    PresenterScreens* screens = nullptr;

    /// And keeps them from now on. The program asks for that, tests do not.
    void restoreSettings(bool firstStart);

signals:
    /// For a screen reader.
    void said(const QString& words);

private:
    void connectQuestions();
    void connectPhones(const QAction& blank);
    std::unique_ptr<PresenterWindow> makePresenter(QAction& blank);
    void makeMenus(MainMenu& menus);
    void tell(const QString& sentence);
    void retranslate();

    MainWindow& m_window;
    QMenu* m_menu;
    QMenu* m_ways;  ///< through the lessons
};

}  // namespace zab
