// SPDX-License-Identifier: GPL-3.0-or-later
// The lesson recorder is a tool window that adds captions and questions at the current point in the run.
#pragma once

#include "ui/widgets/authoring/lesson_recorder_draft.h"

#include <QHash>
#include <QWidget>

#include <array>

class QLabel;
class QLineEdit;
class QListWidget;
class QListWidgetItem;
class QPushButton;
class QScrollArea;

namespace zab {

class LessonEntryEditor;

class LessonRecorder : public QWidget {
    Q_OBJECT

public:
    /// The recorder is a tool window of `window`.
    LessonRecorder(const Workbench& bench, Documents& documents, WindowMode& mode, QWidget& window);

    /// Opens the tool window.
    void begin();
    /// Whether the draft has unsaved changes. Closing the tool window keeps them.
    bool hasUnsavedWork() const { return m_draft.hasUnsavedWork(); }
    /// Comes to the front, and asks for the name of a file.
    void saveByDialog();
    LessonDraft& draft() { return m_draft; }

signals:
    /// Carries text for a screen reader to announce.
    void said(const QString& words);

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void makeParts();
    void connectParts();
    void comeForward();
    void placeBeside();
    void makeRoom();
    void addHere(Say::Kind kind);
    void moveHere();
    void select(int id);
    void goToRow(const QListWidgetItem* row);
    void askToStartAnew();
    void refresh();
    void refreshRows();
    void refreshStage();
    void refreshVerdict();
    void tell(const QString& sentence, bool isProblem);
    void applyTheme();
    void retranslate();

    Workbench m_bench;
    QWidget& m_window;
    LessonDraft m_draft;
    QLineEdit* m_title;
    QListWidget* m_list;
    QListWidgetItem* m_here = nullptr;    ///< This row marks the current point in the run.
    std::array<QPushButton*, 3> m_add{};  ///< by Say::Kind
    LessonEntryEditor* m_editor;
    QScrollArea* m_scroll;
    QLabel *m_away, *m_verdict, *m_status;
    QHash<int, std::string> m_offered;  ///< The suggested captions are stored by item id.
    QPushButton *m_back, *m_move, *m_delete, *m_undo, *m_anew, *m_try, *m_save;
    std::shared_ptr<const recording::RecordedRun> m_worded;
    QStringList m_actionWords;      ///< These labels describe the actions of m_worded.
    QString m_path;                 ///< The lesson was last saved to this file.
    std::int64_t m_hereSteps = -1;  ///< The list last scrolled to follow the run at this step.
    int m_selected = 0;
    bool m_isPlaced = false;
};

}  // namespace zab
