// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the run of an entry of the study guide just before its evidence, asks its claim, and gives the verdict when the
// evidence is reached.
#pragma once

#include "ui/features/course/course.h"

#include <QObject>

#include <memory>

namespace zab {

class CourseLead;
class Shell;
struct Question;

class GuideRun : public QObject {
    Q_OBJECT

public:
    explicit GuideRun(Shell& shell, QObject* parent);

    /// The run then waits for Next or Play. After a claim, Next leads to those that the student has not judged yet.
    void open(const GuideEntry& entry);
    /// Records the student's answer to the opened claim. The verdict then begins with their own result.
    void judge(Truth guess);

    /// Returns the entry whose run, or a branch of it, is on the screen. Otherwise, it returns nullptr.
    const GuideEntry* shown() const;
    const GuidePlace& place() const { return m_place; }

signals:
    /// The student wants to return to the guide, at that entry.
    void entryWanted(const zab::GuideEntry* entry);

private:
    void openAt(const GuideEntry& entry, int GuidePlace::* caption);
    void resume(const GuideEntry* entry);
    void begin(const GuideEntry& entry, const Script& script, const GuidePlace& place);
    std::optional<RunAtStop> runOf(const Course& course) const;
    bool isAtClaim() const;
    void follow();
    void askClaim();
    void showVerdict();
    void tell(bool isAnswered);

    Shell& m_shell;
    CourseLead& m_course;
    const GuideEntry* m_entry = nullptr;
    std::string m_title;  ///< This is the title of the entry's script.
    GuidePlace m_place;
    std::shared_ptr<Question> m_question;  ///< This is the claim as the poll asks it.
    std::optional<Truth> m_guess;
    bool m_wasAnswered = false;
};

}  // namespace zab
