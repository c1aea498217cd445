// SPDX-License-Identifier: GPL-3.0-or-later
// A draft holds the lesson being recorded: its captions and questions, its run, and the results of checking them
// against that run. Runs are played in the background.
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
        recording::EntryCheck verdict{};   ///< This is the result of the latest check.
        recording::QuestionTopic about{};  ///< A question keeps a copy of the topic that supplied its options.
        bool awaitsOptions = false;        ///< A new question uses the first outcome until it is edited or answered.
    };
    /// An experiment, or one result of it, to which the lesson can be limited.
    struct Excerpt {
        QString title;
        std::int64_t first = 0, end = 0;  ///< the steps of its first action, and of the first action after it
        bool isOneResult = false;
    };
    /// What the stage shows.
    enum class Shown : std::uint8_t {
        ItsRun,
        Trial,
        AnotherRun,
    };

    LessonDraft(const Workbench& bench, Documents& documents, WindowMode& mode, QObject* parent = nullptr);

    /// While following is on, the lesson uses whichever branch of its run is shown. Before the first edit, the draft
    /// adopts any run that is shown, along with that run's captions.
    void setFollowing(bool on);
    /// Discards the draft and starts again from the shown run.
    void startAnew();

    /// Null until the run has been read.
    const std::shared_ptr<const recording::RecordedRun>& recordedRun() const { return m_recordedRun; }
    const std::vector<Excerpt>& excerpts() const { return m_excerpts; }
    /// Returns the index in excerpts(), or -1 if the lesson has the whole run.
    int chosenExcerpt() const;
    /// In the order of the run.
    const std::vector<Item>& items() const { return m_items; }
    const Item* find(int id) const;
    const std::string& title() const { return m_title; }
    /// Returns the contents of the lesson file as of the last check.
    const std::string& text() const { return m_text; }
    Shown shown() const;
    /// Returns the point in the run that the window shows. The cost is linear in commands and key moments.
    recording::Moment present() const;
    /// What the caption bar says at that moment, without the texts of a lesson and without advice on what to press.
    std::string suggestedText() const;
    /// Whether the checks are up to date with both the items and the run.
    bool isSettled() const;
    bool hasUnsavedWork() const { return m_edits != m_savedEdits || (!m_savedText.empty() && m_text != m_savedText); }
    bool isSaving() const { return !m_saveTo.isEmpty(); }
    bool canUndo() const { return !m_undone.empty(); }

    void setTitle(std::string title);
    /// Takes a value like that of chosenExcerpt(), and goes to that excerpt unless the window shows a point in it.
    void chooseExcerpt(int index);
    /// Adds an item at the current point in the run and in the current view, and returns its id.
    int add(Say::Kind kind, std::string text);
    // The next four functions ignore an unknown id.
    /// Replaces the item's entry, but keeps its kind and its point in the run.
    void change(int id, recording::Entry entry);
    /// Fills in the question's options from the outcome named `key`. An unknown key clears the options.
    void askAbout(int id, const std::string& key);
    void moveHere(int id);
    void remove(int id);
    /// Brings back the newest text that was removed, or options that were replaced; gives its id.
    int undo();

    /// Shows the lesson's own run at `moment`.
    void goTo(const recording::Moment& moment);
    void comeBack();
    // tryOut() and save() take effect once isSettled() is true, so that they include the latest edits.
    void tryOut();
    void save(const QString& path);

signals:
    /// Reports a change in any of the draft's state except present().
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
    void cutRun();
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
    std::shared_ptr<const recording::RecordedRun> m_wholeRun, m_recordedRun;
    std::vector<Excerpt> m_excerpts;
    /// An untouched draft begins with the lecturer's questions and their answers.
    std::vector<std::pair<RunPlace, recording::Entry>> m_ownEntries;
    std::optional<Excerpt> m_chosen;
    BranchInfo m_home;  ///< This is the lesson's branch as it was when its document was requested.
    std::optional<recording::Moment> m_goingTo;
    QString m_saveTo;
    std::string m_viewBeforeTrial;
    int m_lastId = 0, m_edits = 0, m_savedEdits = 0;
    bool m_follows = false, m_fetches = false, m_reviews = false, m_wantsTrial = false;
    QTimer m_pause;  ///< This timer delays review() until the user pauses typing.
    Job m_reading, m_reviewing;
};

}  // namespace zab
