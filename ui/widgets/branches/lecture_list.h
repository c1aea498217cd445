// SPDX-License-Identifier: GPL-3.0-or-later
// The lecturer's questions, example by example, and all that can be done to them.
#pragma once

#include "engine/runs/playback/own_questions.h"

#include <QWidget>

class QListWidget;
class QListWidgetItem;

namespace zab {

class FrameButton;
class Shell;

/// The list is hidden while the document has no question.
class LectureList : public QWidget {
    Q_OBJECT
public:
    explicit LectureList(Shell& shell);

protected:
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Row {
        int run = BranchInfo::kNone;
        StoredQuestion question;
        bool operator==(const Row&) const = default;
    };

    void addActions();
    void follow();
    void showRows();
    /// Returns the row of the question on the wall, or else of the last one before it in the shown example.
    const Row* reached() const;
    /// An edit acts on the highlighted row. While the list is out of sight, it acts on the reached one.
    const Row* current() const;
    void goToRow(const QListWidgetItem* item);
    void sayDeleted(const QString& text);
    const BranchInfo& runOf(const Row& row) const;
    /// Returns the example so many places from the current one, or nullptr.
    const BranchInfo* neighbor(int distance) const;
    int ensembleIdOf(const BranchInfo& run) const;
    void moveExample(int distance);
    void deleteExample();

    Shell& m_shell;
    QListWidget* m_list;
    FrameButton* m_edit;
    std::vector<Row> m_rows;
    std::optional<Row> m_reached;
};

}  // namespace zab
