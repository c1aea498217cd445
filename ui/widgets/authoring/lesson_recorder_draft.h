// SPDX-License-Identifier: GPL-3.0-or-later
// The lesson that is being recorded: its texts, the run that it follows, and what that run says of them. Runs are
// played in the background.
#pragma once

#include "engine/runtime/host/batch.h"
#include "engine/runtime/host/job.h"
#include "engine/teaching/recording/recording.h"
#include "ui/widgets/shell/workbench.h"

#include <QObject>
#include <QTimer>

namespace zab {

class Documents;
class WindowMode;

class LessonDraft : public QObject {
    Q_OBJECT

public:
    struct Item {
        int id = 0;  ///< from 1, never used again
        recording::Entry entry;
        recording::EntryCheck verdict{};   ///< the newest that is known
        recording::QuestionTopic about{};  ///< of a question: what its options were filled in from, as they were then
        bool awaitsOptions = false;        ///< a new question takes the first outcome, until it is touched or answered
    };
    /// What the stage shows.
    enum class Shown : std::uint8_t {
        ItsRun,
        Trial,
        AnotherRun,
    };

    LessonDraft(const Workbench& bench, Documents& documents, WindowMode& mode, QObject* parent = nullptr);

    /// While it follows, the shown branch of its run is the one that the lesson plays. Until somebody writes, any shown
    /// run is, with its texts.
    void setFollowing(bool on);
    /// Forgets all, and takes the shown run.
    void startAnew();

    /// Null until the run has been read.
    const std::shared_ptr<const recording::RecordedRun>& recordedRun() const { return m_recordedRun; }
    /// In the order of the run.
    const std::vector<Item>& items() const { return m_items; }
    const Item* find(int id) const;
    const std::string& title() const { return m_title; }
    /// As a file, when it was judged last.
    const std::string& text() const { return m_text; }
    Shown shown() const;
    /// Of the stage. O(commands and key moments).
    recording::Moment present() const;
    /// What the caption bar says at that moment, without the texts of a lesson and without advice on what to press.
    std::string suggestedText() const;
    /// The verdicts are those of the texts and the run as they are now.
    bool isSettled() const;
    bool hasUnsavedWork() const { return m_edits != m_savedEdits || (!m_savedText.empty() && m_text != m_savedText); }
    bool isSaving() const { return !m_saveTo.isEmpty(); }
    bool canUndo() const { return !m_undone.empty(); }

    void setTitle(std::string title);
    /// At the present moment, and in the view that is shown; gives its id.
    int add(Say::Kind kind, std::string text);
    // An id that is not there changes nothing.
    /// Kind and moment stay.
    void change(int id, recording::Entry entry);
    /// Fills in the options of one of its outcomes; none with another key.
    void askAbout(int id, const std::string& key);
    void moveHere(int id);
    void remove(int id);
    /// Brings back the newest text that was removed, or options that were replaced; gives its id.
    int undo();

    /// The stage goes there, in the lesson's own run.
    void goTo(const recording::Moment& moment);
    void comeBack();
    // Both as soon as it isSettled().
    void tryOut();
    void save(const QString& path);

signals:
    /// Anything above but present().
    void changed();
    void saved(const QString& path);
    void failed(const QString& sentence);

private:
    Item* itemOf(int id) { return const_cast<Item*>(find(id)); }
    void placeHere(recording::Entry& entry) const;
    void insert(Item item);
    void edited();
    bool isBehindTheRun() const;
    void onBatch();
    void takeScript(const std::string& script);
    void takeRecordedRun(std::variant<recording::RecordedRun, Phrase> read);
    void review();
    void takeLesson(recording::Lesson lesson);
    void finishWishes();
    void write(const QString& path);
    /// Starts the job, and reports an exception in `work` as a run that cannot be read.
    void inBackground(Job& job, Job::Work work);

    Workbench m_bench;
    Documents& m_documents;
    WindowMode& m_mode;
    std::string m_title, m_document, m_text, m_savedText;
    std::vector<Item> m_items, m_undone;
    std::shared_ptr<const recording::RecordedRun> m_recordedRun;
    BranchInfo m_home;  ///< as it was when its document was asked for
    std::optional<recording::Moment> m_goingTo;
    QString m_saveTo;
    std::string m_viewBeforeTrial;
    int m_lastId = 0, m_edits = 0, m_savedEdits = 0;
    bool m_follows = false, m_fetches = false, m_reviews = false, m_wantsTrial = false;
    QTimer m_pause;  ///< in the typing
    Job m_reading, m_reviewing;
};

}  // namespace zab
