// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/branch_actions.h"

#include "engine/core/base/find.h"
#include "engine/runs/document/sandbox.h"
#include "engine/runs/playback/own_questions.h"
#include "ui/features/course/curriculum.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/comparison/comparison_words.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/command_words.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

namespace zab {

BranchActions::BranchActions(Shell& shell) : QObject(&shell), m_shell(shell) {
    shell.actions.addMenu({"branches", QT_TRANSLATE_NOOP("Shell", "Branches"), {"simulate", 30}});
    addWays();
    addComparing();
    connect(&shell, &Shell::refreshed, this, &BranchActions::follow);
}

void BranchActions::addWays() {
    Actions& actions = m_shell.actions;
    const auto hasOne = [this] { return hasSubject(); };
    const auto hasLeftAnother = [this] {
        return m_shell.progress().branch.parent != BranchInfo::kNone && !m_shell.progress().comparison &&
               !isOwnAttempt();
    };
    const auto hasBranches = [this] { return m_shell.progress().branches.size() > 1; };
    actions.add({.id = "branch.back",
                 .label =
                     [this] {
                         if (wayBack() != BranchInfo::kLesson) return tr("Back to your run");
                         const BranchInfo* opened = find(BranchInfo::kLesson);
                         const bool isLesson = !opened || std::ranges::any_of(opened->script->statements, textOf);
                         return isLesson ? tr("Back to lesson") : tr("Back to the original");
                     },
                 .tip = QT_TRANSLATE_NOOP("Shell", "Returns to exactly where you left off. This branch is kept."),
                 .keys = "L",
                 .menu = {"branches", 1},
                 .button = {.bar = ButtonPlace::Bar::Top,
                            .rank = 1,
                            .isShown =
                                [this, hasLeftAnother] {
                                    return hasLeftAnother() &&
                                           (wayBack() != BranchInfo::kLesson || m_shell.mode.layout().isQuiet ||
                                            m_shell.progress().branch.parent == BranchInfo::kLesson);
                                },
                            .leadsAway = true},
                 .isEnabled = [this] { return hasWayBack(); }},
                [this] { showAlone(wayBack()); });
    connect(&m_shell.part<RunActions>(), &RunActions::detourEnded, &actions.action("branch.back"), &QAction::trigger);
    const auto isInLesson = [this] {
        return !m_shell.isOpening() && m_shell.progress().branch.id == BranchInfo::kLesson;
    };
    actions.add({.id = "branch.last",
                 .label = QT_TRANSLATE_NOOP("Shell", "Back to your last branch"),
                 .keys = "Shift+L",
                 .menu = unlisted("branches", 2),
                 .isEnabled = [isInLesson, hasBranches] { return isInLesson() && hasBranches(); }},
                [this] { showAlone(lastOwn()); });
    actions.addMenu({"branches.all", QT_TRANSLATE_NOOP("Shell", "Go to branch"), unlisted("branches", 3),
                     [this] { return entries(false); }, hasBranches});
    actions.addMenu({"branches.before", QT_TRANSLATE_NOOP("Shell", "Go back to before an action"),
                     unlisted("branches", 4), [this] { return actionEntries(); },
                     [this] { return !m_shell.progress().branch.deeds.empty(); }, false});
    actions.add({.id = "branch.pin",
                 .label =
                     [this] {
                         return hasSubject() && find(subject())->kept ? tr("Rename this branch…")
                                                                      : tr("Pin this branch");
                     },
                 .tip = QT_TRANSLATE_NOOP("Shell", "A pinned branch is never deleted automatically"),
                 .keys = "K",
                 .menu = {"branches", 10},
                 .isEnabled = hasOne},
                [this] { pinOrRename(); });
    actions.add({.id = "branch.delete",
                 .label = QT_TRANSLATE_NOOP("Shell", "Delete this branch"),
                 .menu = unlisted("branches", 11),
                 .isEnabled = hasOne},
                [this] { prune(subject()); });
}

void BranchActions::addComparing() {
    Actions& actions = m_shell.actions;
    const auto compares = [this] { return m_shell.progress().comparison.has_value(); };
    const auto canCompare = [this, compares] {
        const Progress& progress = m_shell.progress();
        const bool hasChild = std::ranges::count(progress.branches, progress.branch.id, &BranchInfo::parent) > 0;
        return !m_shell.isOpening() && (compares() || progress.branch.parent != BranchInfo::kNone || hasChild);
    };
    const auto hasAnyChild = [this] {
        const auto isChild = [](const BranchInfo& branch) { return branch.parent != BranchInfo::kNone; };
        return !m_shell.isOpening() && std::ranges::any_of(m_shell.progress().branches, isChild);
    };
    actions.add({.id = "branch.compare",
                 .label = [compares] { return compares() ? tr("Stop comparing") : tr("Compare"); },
                 .tip = QT_TRANSLATE_NOOP("Shell", "Shows this branch side by side with the run it branched from"),
                 .keys = "D",
                 .menu = {"branches", 20},
                 .button = {.bar = ButtonPlace::Bar::Top,
                            .rank = 2,
                            .isShown =
                                [this, compares] {
                                    const bool hasParent = m_shell.progress().branch.parent != BranchInfo::kNone;
                                    return compares() ||
                                           (hasParent && !isOwnAttempt() && !m_shell.mode.layout().isQuiet);
                                },
                            .leadsAway = true},
                 .isEnabled = canCompare},
                [this] { toggleComparison(); });
    actions.add({.id = "branch.nextAsB",
                 .label = QT_TRANSLATE_NOOP("Shell", "Compare with the next branch"),
                 .keys = "N",
                 .menu = unlisted("branches", 21),
                 .isEnabled = hasAnyChild},
                [this] { showNextAsB(); });
    actions.addMenu({"branches.asB", QT_TRANSLATE_NOOP("Shell", "Compare with"), unlisted("branches", 22),
                     [this] { return entries(true); }, hasAnyChild});
}

void BranchActions::follow() {
    if (hasSubject()) m_lastOwn = subject();
    if (!m_shell.isOpening()) m_shell.frame.setTitle(title());
}

// A challenge expects the user to make moves, so the branch with those moves counts as the challenge itself.
bool BranchActions::isOwnAttempt() const { return m_shell.progress().attempt && !m_shell.progress().branch.tells; }

QString BranchActions::title() const {
    const BranchInfo& branch = m_shell.progress().branch;
    if (m_shell.progress().comparison)
        return tr("Comparing · %1 selected").arg(comparisonSideOf(m_shell.bench.feed) == 0 ? 'A' : 'B');
    if (isOwnAttempt()) return tr("Challenge · %1").arg(m_shell.documents.title());
    if (branch.leftAt != kNoEvent || branch.variation)
        return branch.tells ? branchName(branch) : tr("What if: %1").arg(branchName(branch));
    const CourseLesson* lesson = branch.script ? courseLessonOf(branch.script->file) : nullptr;
    const bool isNumbered = lesson && lesson->number > 0 && !m_shell.mode.state().isOnPath;
    if (isNumbered) return tr("Lesson %1 · %2").arg(lesson->number).arg(m_shell.documents.title());
    return branch.kept ? branchName(branch) : m_shell.documents.title();
}

const BranchInfo* BranchActions::find(int id) const { return findBy(m_shell.progress().branches, id, &BranchInfo::id); }

int BranchActions::subject() const {
    const Progress& progress = m_shell.progress();
    return progress.comparison && progress.branch.id == BranchInfo::kLesson ? progress.comparison->beside
                                                                            : progress.branch.id;
}

bool BranchActions::hasSubject() const { return !m_shell.isOpening() && subject() > BranchInfo::kLesson; }

int BranchActions::lastOwn() const {
    return m_lastOwn != BranchInfo::kLesson && find(m_lastOwn) ? m_lastOwn : m_shell.progress().branches.back().id;
}

int BranchActions::wayBack() const {
    const Progress& progress = m_shell.progress();
    const BranchInfo* at = &progress.branch;
    while (at->tells && find(at->parent)) at = find(at->parent);
    // An action in an earlier experiment has left the later ones behind in the parent.
    const BranchInfo* parent = find(at->parent);
    if (at == &progress.branch && m_shell.isSandbox() && parent && !parent->deeds.empty()) at = parent;
    return at->id == progress.branch.id || progress.comparison ? BranchInfo::kLesson : at->id;
}

bool BranchActions::hasWayBack() const {
    const BranchInfo* back = hasSubject() ? find(wayBack()) : nullptr;
    return back && !isEmptyRun(*back->script);
}

void BranchActions::showAlone(int id) {
    if (const BranchInfo* branch = find(id)) m_shell.documents.show(*branch);
}

void BranchActions::showAsB(int id) {
    const BranchInfo* branch = find(id);
    if (!branch || branch->parent == BranchInfo::kNone) return showAlone(id);
    const Progress& progress = m_shell.progress();
    if (progress.comparison && progress.branch.id == branch->parent) return m_shell.bench.client.ask(Compare{id});
    if (progress.branch.id != id) showAlone(id);
    m_shell.bench.client.ask(Compare{branch->parent});
}

// A branch without a parent is compared with its child that was shown last, or else with its newest child.
void BranchActions::toggleComparison() {
    const Progress& progress = m_shell.progress();
    if (progress.comparison) return m_shell.bench.client.ask(Compare{BranchInfo::kNone});
    int other = progress.branch.parent;
    for (const BranchInfo& b : progress.branches)
        if (progress.branch.parent == BranchInfo::kNone && b.parent == progress.branch.id && other != m_lastOwn)
            other = b.id;
    m_shell.bench.client.ask(Compare{other});
}

void BranchActions::showNextAsB() {
    const Progress& progress = m_shell.progress();
    const int b = progress.comparison ? std::max(progress.branch.id, progress.comparison->beside) : BranchInfo::kNone;
    const int root = ensembleOf(progress.branch, progress.branches).id;
    std::vector<int> ids;
    for (const BranchInfo& branch : progress.branches)
        if (branch.parent != BranchInfo::kNone && ensembleOf(branch, progress.branches).id == root)
            ids.push_back(branch.id);
    const auto next = std::ranges::upper_bound(ids, b);
    if (!ids.empty()) showAsB(next == ids.end() ? ids.front() : *next);
}

void BranchActions::pinOrRename() {
    if (find(subject())->kept) return rename(subject());
    m_shell.bench.client.ask(KeepBranch{subject(), {}, {}});
    m_shell.messages.confirm(tr("Branch pinned. Press K to rename it, or Ctrl+S to save all branches in one file."));
}

void BranchActions::rename(int id) {
    const BranchInfo* branch = find(id);
    if (!branch || id == BranchInfo::kLesson) return;
    auto* dialog = new QDialog(&m_shell.window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Name and note"));
    auto *name = new QLineEdit(branchName(*branch)), *note = new QLineEdit(QString::fromStdString(branch->note));
    name->selectAll();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    auto* form = new QFormLayout(dialog);
    form->addRow(tr("Name"), name);
    form->addRow(tr("Note"), note);
    form->addRow(buttons);
    connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    // A generated name that the user leaves as it is keeps following the language.
    connect(dialog, &QDialog::accepted, this, [this, id, name, note, old = branch->name] {
        const std::string chosen = name->isModified() ? name->text().simplified().toStdString() : old;
        m_shell.bench.client.ask(KeepBranch{id, chosen, note->text().simplified().toStdString()});
    });
    setRoomFont(*dialog, m_shell.bench.appearance.theme(), m_shell.window);
    dialog->setMinimumWidth(m_shell.window.width() / 3);
    dialog->open();
}

void BranchActions::prune(int id) {
    const BranchInfo* branch = find(id);
    if (!branch || id == BranchInfo::kLesson) return;
    const auto drop = [this, id] {
        const BranchInfo& shown = m_shell.progress().branch;
        if (shown.id == id) m_shell.documents.show(*find(std::max(shown.parent, BranchInfo::kLesson)), true);
        else m_shell.bench.client.ask(PruneBranch{id});
    };
    if (!branch->kept) return drop();
    auto* box = new QMessageBox(QMessageBox::Question, QStringLiteral("ZabLab"),
                                tr("Delete the pinned branch “%1”?").arg(branchName(*branch)),
                                QMessageBox::Ok | QMessageBox::Cancel, &m_shell.window);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    connect(box->button(QMessageBox::Ok), &QAbstractButton::clicked, this, drop);
    box->open();
}

std::vector<MenuEntry> BranchActions::entries(bool asB) {
    const Progress& progress = m_shell.progress();
    std::vector<MenuEntry> list;
    for (const BranchInfo& branch : progress.branches) {
        if (branch.id == BranchInfo::kLesson || (asB && branch.parent == BranchInfo::kNone)) continue;
        // The ensembles of a lecture all have the same name, and differ in their questions.
        const std::vector<StoredQuestion> questions = storedQuestionsOf(branch);
        const bool isNamed = questions.empty() || !branch.name.empty();
        const QString name = isNamed ? branchName(branch) : QString::fromStdString(questions.front().text);
        list.push_back({QStringLiteral("%1 (%2)").arg(name.left(80), branchOrigin(branch)),
                        [this, asB, id = branch.id] { asB ? showAsB(id) : showAlone(id); },
                        branch.id == subject() && asB == progress.comparison.has_value()});
    }
    return list;
}

std::vector<MenuEntry> BranchActions::actionEntries() {
    std::vector<MenuEntry> list;
    for (const BranchInfo::UserAction& done : m_shell.progress().branch.deeds)
        list.push_back({actionWords(done.command, done.line, m_shell.bench.feed.myIds()),
                        [this, step = done.step] { m_shell.bench.client.seek(step); }});
    return list;
}

}  // namespace zab
