// SPDX-License-Identifier: GPL-3.0-or-later
// What opens without a file: a running ensemble, the first hour, the tour, the study guide, files, and the lessons by
// topic.
#pragma once

#include "engine/core/base/types.h"

#include <QScrollArea>

#include <memory>

class QBoxLayout;
class QCheckBox;
class QGridLayout;
class QLabel;

namespace zab {

class FrameButton;
class HomeCard;
class LessonMenus;
class LivePicture;
class Shell;
struct BranchInfo;
struct ClusterView;

class HomePage : public QScrollArea {
    Q_OBJECT
public:
    explicit HomePage(Shell& shell);

    /// Shows the ensemble that Home shows. The first time, that becomes a run of the document.
    void openSandbox();
    /// Opens the sandbox and plays its traffic, for which Auto chooses the All view.
    void playTraffic();

private:
    /// Returns the sandbox branch, or nullptr if Home has not seen one in this document.
    const BranchInfo* sandbox() const;
    void rememberSandbox();
    void togglePower(ServerId server);
    QLayout* makeHead();
    QWidget* makeSandbox();
    QLayout* makeWays();
    QLayout* makeLessonsHead();
    void makeTopics();
    HomeCard* cardFor(const char* actionId);
    void refresh();
    void showLessons();
    void arrange();
    void stack(int em);

    Shell& m_shell;
    LessonMenus& m_lessons;
    LivePicture* m_picture;
    QLabel *m_motto, *m_sandboxTitle, *m_status, *m_lessonsTitle;
    FrameButton *m_done, *m_resume, *m_search, *m_recent, *m_challenges, *m_start, *m_sections, *m_interview,
        *m_menus = nullptr;
    QCheckBox* m_studies;
    HomeCard *m_path = nullptr, *m_tour = nullptr, *m_note = nullptr, *m_practice = nullptr, *m_guide = nullptr,
             *m_open = nullptr;
    std::vector<HomeCard*> m_topics;
    QGridLayout* m_topicGrid;
    QBoxLayout *m_stackedUpright = nullptr, *m_ways = nullptr, *m_lessonsHead = nullptr;
    std::vector<QBoxLayout*> m_stackedOnPhones;
    int m_columns = 0;
    std::shared_ptr<const ClusterView> m_sandboxView;  ///< as it was last shown
    int m_sandboxId = 0;
};

}  // namespace zab
