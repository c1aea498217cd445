// SPDX-License-Identifier: GPL-3.0-or-later
// One search over the study guide, lessons, scenarios, exhibits, actions, servers, clients, znodes and events. With
// nothing typed it lists the lessons.
#pragma once

#include "ui/features/search/search_index.h"
#include "ui/widgets/help/run_search.h"
#include "ui/widgets/shell/documents.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QTimer>
#include <QTreeWidget>

#include <functional>
#include <optional>
#include <set>
#include <vector>

namespace zab {

class Shell;
class StageView;

/// Made for one search: it deletes itself.
class SearchDialog : public QDialog {
    Q_OBJECT

public:
    /// The actions are those of the registry, and those in the menu of a server that the query names.
    explicit SearchDialog(Shell& shell);

    bool isSearching() const { return m_slices.isActive(); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Entry {
        QString kind, text, key;
        QString more;                ///< These extra search words rank below a match by name.
        std::function<void()> take;  ///< This is empty if the entry is unavailable.
    };
    void build();
    void addActors();
    void addServerMenus();
    void addScripts(const QString& kind, const std::vector<Documents::Lesson>& scripts);
    void addCommands();
    void search();
    void listTerm(const QString& typed);
    void listQuestions();
    std::vector<const Entry*> rankedLessons();
    void searchRun();
    void fitToResults();
    void list(const Entry& entry, bool byName);
    void goTo(const Selection& what);
    void take(const QTreeWidgetItem* row);

    Shell& m_shell;
    Workbench m_bench;
    Documents& m_documents;
    StageView& m_stage;
    std::set<int> m_named;  ///< servers whose menus are among the entries
    QLineEdit* m_input;
    QTreeWidget* m_list;
    QLabel* m_state;
    std::vector<Entry> m_entries;
    std::vector<std::function<void()>> m_takes;  ///< Choosing a row calls the function at its index.
    int m_byName = 0;                            ///< This many rows at the top matched by name.
    std::size_t m_firstLesson = 0;               ///< in m_entries
    std::optional<SearchIndex> m_lessonIndex;    ///< built at the first search
    std::optional<RunSearch> m_run;
    QTimer m_slices;
};

}  // namespace zab
