// SPDX-License-Identifier: GPL-3.0-or-later
// The one document of the window: the lesson and all futures. Opens lessons and files, saves, remembers recent files.
// Bad input is one sentence, and what was open stays open.
#pragma once

#include "engine/runs/document/document.h"
#include "engine/runs/document/moment.h"
#include "engine/runtime/host/batch.h"
#include "ui/widgets/shell/workbench.h"

#include <QDateTime>
#include <QObject>
#include <QString>
#include <QStringList>

#include <vector>

namespace zab {


class Documents : public QObject {
    Q_OBJECT

public:
    struct Lesson {
        QString path;    ///< resource path
        QString title;   ///< as written in the lesson; translated with context "Lesson" where it is shown
        int topic = 0, place = 0;   ///< of a scenario: what its line "# Topic: locks 3" says; topics() where it names none
        QStringList texts = {};     ///< what it says and asks, as written
    };

    using OpenIn = std::function<void(const QString& encoding)>;

    explicit Documents(const Workbench& bench, QObject* parent = nullptr);

    /// The ready lessons in the order of their names.
    const std::vector<Lesson>& lessons() const { return m_lessons; }
    /// Of the opened one, translated; its file's name where it has none.
    QString title() const;
    /// The scenarios that come with the program, by topic.
    const std::vector<Lesson>& scenarios() const { return m_scenarios; }
    static int topics();
    static QString topicTitle(int topic);
    /// Runs that end in a violation: one for each rule that is switched off, and the defects of releases.
    const std::vector<Lesson>& rules() const { return m_rules; }
    const std::vector<Lesson>& museum() const { return m_museum; }
    /// What ships becomes the lesson of this document, and so does a script while the document has no file. Any other file takes its place.
    /// False if it cannot be read, and then failed() was emitted; or while the guard asks. A damaged file opens, and failed() says so.
    bool open(const QString& path);
    /// Several logs, say. Of files that no Reader takes, the first is opened.
    bool openAll(const QStringList& paths);
    /// Opens what is no document, such as logs. Any part may be empty.
    struct Reader {
        std::function<bool(const QStringList& paths)> open = {};   ///< false: they are not of its kind. Else it opens them, or emits failed()
        std::function<bool(const QString& text)> readsText = {};
        std::function<void(const QString& text)> openText = {};
    };
    void addReader(Reader reader) { m_readers.push_back(std::move(reader)); }
    bool readsText(const QString& text) const;
    /// False if no Reader takes it.
    bool openText(const QString& text);
    /// A real ensemble is shown now. The document stays as it is.
    void noteReal(const QString& title) { emit opened(m_name = title); }
    void renameReal(const QString& title) { m_name = title; }
    bool openReadyLesson();
    /// Plays the opened script to the violation that it expects; another property may be violated before.
    void goToViolation() const;
    /// As the lesson. `text`: what it was read from, if anything.
    void open(Script script, std::string text = {});
    /// As a lesson.
    void open(SharedMoment moment);
    /// An empty document with the ready lesson.
    void startAnew();
    /// What a journal has kept: it is not saved. `path` may be empty.
    void recover(Document document, const QString& path, const QDateTime& knownAt);
    /// An ensemble of one's own; the lesson stays where it is. `replaces`: in the place of the one that is shown.
    void openBeside(Script script, bool replaces = false);
    /// Nothing has been played. The window starts so, with the tour ready behind Home.
    bool isUnused() const;
    /// If isUnused(), an empty run takes the tour's place, so that the tour is not saved with a sandbox. Returns that run, or nullptr.
    std::shared_ptr<const Script> dropUnusedTour();
    /// One of Progress::branches, as it was left.
    void show(const BranchInfo& branch, bool dropShown = false);
    /// Writes the document when the engine has handed it over; that file is its file from then on. `then` is called if that has worked.
    void save(const QString& path, const std::function<void()>& then = {});
    /// Its text, as a file would have it.
    void fetchText(const std::function<void(const QByteArray&)>& take);
    /// Empty: it has no file yet, or that is a script or damaged, and must not be written over.
    QString path() const { return m_path; }
    /// The time of change that its file had when it was read or written here.
    QDateTime knownAt() const { return m_knownAt; }
    /// By somebody else, since it was read or written here.
    bool hasChangedOnDisk() const;
    /// Deeds, kept futures, marks, notes or votes are in no file as they are now. Moving in a run is no change.
    bool isModified() const { return m_isModified; }
    /// It is asked before changes would be lost, and calls what it is given if they may be. Without one they are.
    void setGuard(std::function<void(std::function<void()>)> guard) { m_guard = std::move(guard); }
    void setViewSource(std::function<std::string()> view) { m_view = std::move(view); }
    /// A claim's run is replaced by the next one, so no branch can hold its votes. They are saved with the view.
    const std::string& claimVotes() const { return m_claimVotes; }
    void setClaimVotes(std::string votes);
    QStringList recentFiles() const;
    QString name() const { return m_name; }

signals:
    void opened(const QString& name);
    /// Another document has taken the place of the last one. opened() follows.
    void replaced();
    /// The user wants a clean slate. replaced() follows.
    void startedAnew();
    void saveWanted();
    void saved(const QString& path);
    /// path(), knownAt() or isModified().
    void stateChanged();
    /// What was opened just now was looked at like this, see ViewState.
    void viewWanted(const std::string& view);
    void failed(const QString& sentence);
    /// The file has opened, and this should be known about it; one line for each warning.
    void warned(const QString& lines);
    /// The sentence is about bytes that are no text. `open` reads the input again, in the encoding that the user names.
    void encodingWanted(const QString& sentence, const zab::Documents::OpenIn& open);

private:
    bool openDocument(const QString& path, const QString& encoding = {});
    static QString warningLines(const Script& script);
    static std::vector<Lesson> scriptsIn(const QString& folder);
    /// `deed` loses what is not saved.
    bool guarded(const std::function<void()>& deed);
    void replaceBy(Document document, const QString& path);
    void setSaved(const QString& path, const Document& document);
    void lookForChanges();
    void remember(const QString& path);

    Workbench m_bench;
    void sortExhibits();
    std::vector<Lesson> m_lessons, m_scenarios, m_rules, m_museum;
    std::vector<Reader> m_readers;
    QString m_name;
    QString m_path;
    QDateTime m_knownAt;
    std::vector<BranchInfo> m_saved;   ///< those with work in them, as the file has them
    LectureOutline m_savedOutline;
    std::string m_claimVotes, m_savedClaimVotes;
    bool m_isModified = false;
    std::function<void(std::function<void()>)> m_guard;
    std::function<std::string()> m_view;
};

}  // namespace zab
