// SPDX-License-Identifier: GPL-3.0-or-later
// The ideas of the course as a map, and how far somebody has come with each.
#pragma once

#include "engine/teaching/practice/problem.h"

#include <QDialog>

class QLabel;

namespace zab {

class Appearance;
class StudyMode;

/// Deletes itself when it is closed.
class StudyMap : public QDialog {
    Q_OBJECT

public:
    StudyMap(const Appearance& appearance, StudyMode& study, QWidget& window);

signals:
    void lessonWanted(const zab::CourseLesson* lesson);
    void problemWanted(zab::Skill skill);
    void saveWanted();

private:
    void askToErase();
    QWidget* makeMap(const Appearance& appearance);
    void showRecord();

    StudyMode& m_study;
    QLabel* m_sum;
    QPushButton* m_erase;
};

}  // namespace zab
