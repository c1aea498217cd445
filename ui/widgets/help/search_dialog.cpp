// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/help/search_dialog.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/guide/guide_page.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/shell/term_message.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/glossary/glossary.h"
#include "ui/words/text/event_text.h"

#include <QFileInfo>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QRegularExpression>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

#include <algorithm>

namespace zab {
namespace {

/// A command's own name comes last in its path, so a long one loses its beginning.
class ResultDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        QStyledItemDelegate::initStyleOption(option, index);
        if (option->text.contains(u'›')) option->textElideMode = Qt::ElideLeft;
    }
};

}  // namespace

SearchDialog::SearchDialog(Shell& shell)
    : QDialog(&shell.window),
      m_shell(shell),
      m_bench(shell.bench),
      m_documents(shell.documents),
      m_stage(shell.part<TwinStages>().stage()),
      m_input(new QLineEdit),
      m_list(new QTreeWidget),
      m_state(new QLabel) {
    const QWidget& window = shell.window;
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Search"));
    build();
    const int em = std::max(17, shell.mode.layout().textPixels);
    setStyleSheet(
        QStringLiteral("* { font-size: %1px; } QTreeView::item { padding: 5px 8px; } QLineEdit { padding: 9px; }")
            .arg(em));
    resize(std::min(54 * em, window.width() * 9 / 10), height());
    addActors();
    m_firstLesson = m_entries.size();
    addScripts(tr("Lesson"), m_documents.lessons());
    addScripts(tr("Scenario"), m_documents.scenarios());
    addScripts(tr("Demo"), m_documents.rules());
    addScripts(tr("Demo"), m_documents.museum());
    addCommands();
    search();
    move(window.mapToGlobal(QPoint((window.width() - width()) / 2, window.height() / 10)));
}

void SearchDialog::build() {
    m_input->setPlaceholderText(
        tr("Ask a question, or find a lesson, action, server, znode, or event, in English or Chinese"));
    m_input->setAccessibleName(windowTitle());
    m_input->setMaxLength(200);
    m_input->installEventFilter(this);
    m_list->setAccessibleName(tr("Search results"));
    m_list->setItemDelegate(new ResultDelegate(m_list));
    m_list->setColumnCount(3);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    for (const int column : {0, 2}) m_list->setColumnHidden(column, m_shell.mode.layout().isPhone);
    m_state->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_state->setObjectName(QStringLiteral("soft"));
    auto* column = new QVBoxLayout(this);
    for (QWidget* part : std::initializer_list<QWidget*>{m_input, m_list, m_state}) column->addWidget(part);
    connect(m_input, &QLineEdit::textChanged, this, &SearchDialog::search);
    connect(m_input, &QLineEdit::returnPressed, this, [this] { take(m_list->currentItem()); });
    connect(m_list, &QTreeWidget::itemClicked, this, &SearchDialog::take);
    connect(m_list, &QTreeWidget::itemActivated, this, &SearchDialog::take);
    connect(&m_slices, &QTimer::timeout, this, &SearchDialog::searchRun);
}

void SearchDialog::addActors() {
    const auto add = [this](const QString& kind, ActorId actor, const QString& state, const Selection& what) {
        m_entries.push_back(
            {kind, actorText(actor, m_bench.feed.myIds()) + QLatin1Char(' ') + state, {}, {}, [this, what] {
                 goTo(what);
             }});
    };
    const auto stateOf = [](const ServerView& s) {
        if (s.life != ServerLife::Up) return s.life == ServerLife::Frozen ? tr("frozen") : tr("not running");
        switch (s.state) {
            case ServerState::Following: return tr("follower (FOLLOWING)");
            case ServerState::Leading: return tr("leader (LEADING)");
            case ServerState::Observing: return tr("observer (OBSERVING)");
            case ServerState::Looking: break;
        }
        return QStringLiteral("LOOKING");
    };
    for (const ServerView& s : m_bench.feed.view()->servers)
        add(tr("Server"), s.id, stateOf(s), Selection::ofServer(s.id));
    for (const ClientView& c : m_bench.feed.view()->clients)
        add(tr("Client"), c.id, QString::fromLatin1(clientStateName(c.state)), Selection::ofClient(c.id));
}

/// Adds server actions such as "Crash S3" only for servers in the query, because drawing every menu's icons is slow.
void SearchDialog::addServerMenus() {
    const QString typed = m_input->text().normalized(QString::NormalizationForm_KC);
    for (const ServerView& s : m_bench.feed.view()->servers) {
        if (!typed.contains(actorText(s.id, m_bench.feed.myIds()), Qt::CaseInsensitive) ||
            !m_named.insert(s.id.value).second)
            continue;
        HitTarget target;
        target.kind = HitKind::Server;
        target.server = s.id;
        QMenu* menu = m_stage.menuFor(target);
        if (!menu) return;
        connect(this, &QObject::destroyed, menu, &QObject::deleteLater);
        const auto known = std::ssize(m_entries);
        for (QAction* action : menu->actions())
            if (action->text().contains(actorText(s.id, m_bench.feed.myIds())) && action->isEnabled() &&
                !action->menu())
                m_entries.push_back(
                    {tr("Action"), action->text().section(QLatin1Char('\t'), 0, 0), {}, action->statusTip(), [action] {
                         action->trigger();
                     }});
        // Before the menu bar, which lists branches by what was done in them: "freeze S1" means the action.
        const auto firstAction = std::ranges::find(m_entries, tr("Action"), &Entry::kind);
        std::rotate(firstAction, m_entries.begin() + known, m_entries.end());
    }
}

void SearchDialog::addScripts(const QString& kind, const std::vector<Documents::Lesson>& scripts) {
    const auto translated = [](const QString& text) {
        return QCoreApplication::translate("Lesson", text.toUtf8().constData());
    };
    for (const Documents::Lesson& script : scripts) {
        QStringList more{QFileInfo(script.path).completeBaseName()};
        if (script.topic < Documents::topics()) more << Documents::topicTitle(script.topic);
        for (const QString& text : script.texts) more << translated(text);
        const CourseLesson* lesson = &scripts == &m_documents.lessons()
                                         ? courseLessonOf(QFileInfo(script.path).fileName().toStdString())
                                         : nullptr;
        QString title = translated(script.title);
        if (lesson && lesson->number > 0) title = tr("%1. %2").arg(lesson->number).arg(title);
        const auto open = [this, lesson, path = script.path] {
            if (lesson) m_shell.actions.action(LessonMenus::actionOf(*lesson)).trigger();
            else m_documents.open(path);
        };
        m_entries.push_back({kind, title, {}, more.join(QLatin1Char('\n')), open});
    }
}

void SearchDialog::addCommands() {
    for (const Actions::Command& command : m_shell.actions.commands())
        m_entries.push_back({tr("Action"), command.path, command.keys, command.tip, command.run});
}

void SearchDialog::search() {
    m_list->clear();
    m_takes.clear();
    m_byName = 0;
    addServerMenus();
    const SearchWords words(m_input->text(), m_bench.appearance.language());
    // Whoever types one word that the study guide asks about wants to learn about it, rather than find a command.
    const QString typed = m_input->text().trimmed();
    const auto isAboutIt = [&typed](const GuideEntry& entry) {
        return guideWords(entry.question).contains(typed, Qt::CaseInsensitive);
    };
    const bool isTopic = !words.empty() && !typed.contains(u' ') && std::ranges::any_of(guideEntries(), isAboutIt);
    listTerm(typed);
    std::vector<const Entry*> byText;
    std::set<const Entry*> listed;
    // Whoever types an order, such as "create a znode", wants it carried out rather than a lesson about it.
    static const QRegularExpression order(QStringLiteral("^(\\w+) (an?|the) "),
                                          QRegularExpression::CaseInsensitiveOption);
    const QString verb = order.match(typed).captured(1);
    for (const Entry& entry : m_entries) {
        const QString label = entry.text.section(QStringLiteral(" › "), -1);
        if (entry.kind != tr("Action") || !entry.take || verb.isEmpty()) continue;
        if (!label.startsWith(verb, Qt::CaseInsensitive) || !words.areIn(label + u'\n' + entry.more)) continue;
        list(entry, true);
        listed.insert(&entry);
    }
    for (const Entry& entry : m_entries) {
        if (listed.contains(&entry)) continue;
        const QString name = QStringList{entry.kind, entry.text, entry.key}.join(QLatin1Char('\n'));
        const bool byName = words.empty() ? entry.kind == tr("Lesson") : words.areIn(name);
        if (!byName && (words.empty() || !words.areIn(name + QLatin1Char('\n') + entry.more))) continue;
        const bool isNamedInFull = typed.size() > 3 && entry.text.endsWith(u' ' + typed, Qt::CaseInsensitive);
        if (byName && isTopic && entry.kind == tr("Action") && !isNamedInFull) {
            byText.push_back(&entry);
            continue;
        }
        // "lesson split brain" names a kind, so that kind comes before the questions.
        if (byName || !words.areIn(entry.text + QLatin1Char('\n') + entry.more)) {
            list(entry, byName);
            listed.insert(&entry);
        } else {
            byText.push_back(&entry);
        }
    }
    if (!words.empty()) {
        listQuestions();
        for (const std::vector<const Entry*>& entries : {rankedLessons(), byText})
            for (const Entry* entry : entries)
                if (listed.insert(entry).second) list(*entry, false);
    }
    if (words.empty()) m_run.reset();
    else m_run.emplace(words, m_bench.feed.trace(), m_bench.feed.view(), m_bench.lens);
    m_slices.start();
    searchRun();
}

// Only a search for the term alone asks what it means.
void SearchDialog::listTerm(const QString& typed) {
    const std::vector<TermUse> uses = termsIn(typed);
    for (const Term& term : glossary()) {
        const TermUse* use = findBy(uses, &term, &TermUse::term);
        if (!(use && use->length == typed.size()) && typed.compare(term.name(), Qt::CaseInsensitive) != 0) continue;
        list({tr("Term"), term.definition(), {}, {}, [&shell = m_shell, &term] { showMeaning(shell.messages, &term); }},
             false);
    }
}

void SearchDialog::listQuestions() {
    auto* page = m_shell.window.findChild<GuidePage*>();
    if (!page) return;
    const auto kindOf = [](const std::optional<ClaimGrade>& grade) {
        if (!grade) return tr("Question");
        if (grade->truth == Truth::HalfRight) return tr("Half-right claim");
        return grade->truth == Truth::Wrong ? tr("Wrong claim") : tr("Claim");
    };
    for (const GuideEntry* asked : findInGuide(m_input->text()))
        list({kindOf(asked->grade), guideWords(asked->question), {}, {}, [page, asked] { page->open(asked); }}, false);
}

std::vector<const SearchDialog::Entry*> SearchDialog::rankedLessons() {
    constexpr std::size_t kMost = 3;
    if (!m_lessonIndex) {
        std::vector<SearchDocument> documents;
        for (const Documents::Lesson& lesson : m_documents.lessons())  // the first text is the line of keywords
            documents.push_back({"Lesson", lesson.title, lesson.texts.value(0), lesson.texts.mid(1)});
        m_lessonIndex.emplace(documents);
    }
    std::vector<const Entry*> found;
    for (const std::size_t at : m_lessonIndex->find(m_input->text(), kMost))
        found.push_back(&m_entries[m_firstLesson + at]);
    return found;
}

/// Searches for half a frame at a time, so that typing and animation stay smooth.
void SearchDialog::searchRun() {
    constexpr int kSliceMs = 8;
    for (const RunSearch::Hit& hit :
         m_run ? m_run->goOn(QDeadlineTimer(kSliceMs, Qt::PreciseTimer)) : std::vector<RunSearch::Hit>()) {
        const bool isZnode = hit.what.kind == Selection::Kind::Znode;
        list({isZnode ? tr("Znode") : tr("Event"),
              hit.text.simplified(),
              {},
              {},
              [this, what = hit.what] { goTo(what); }},
             isZnode);
    }
    for (int row = 0; row < m_list->topLevelItemCount() && !m_list->currentItem(); ++row)
        if (m_takes[row]) m_list->setCurrentItem(m_list->topLevelItem(row), 1);
    fitToResults();
    if (m_run && !m_run->isDone()) return m_state->setText(tr("Searching older events…"));
    m_slices.stop();
    if (m_takes.empty()) m_state->setText(tr("No results. Try fewer or different words."));
    else if (m_run && m_run->isCut())
        m_state->setText(tr("Only %1 znodes and the latest %1 events are listed. Add a word to narrow the search.")
                             .arg(RunSearch::kMost));
    else if (m_shell.mode.layout().isSmall) m_state->clear();
    else m_state->setText(tr("Press ↑ or ↓ to select, Enter to open, Esc to close."));
}

// The field stays where it is, and the list below it is as long as its results.
void SearchDialog::fitToResults() {
    if (m_shell.mode.layout().isSmall) return;  // The dialog fills such a screen.
    m_list->ensurePolished();
    const int row = std::max(1, m_list->sizeHintForRow(0));
    const int rows = std::min(m_list->topLevelItemCount(), m_shell.window.height() * 3 / 5 / row);
    m_list->setFixedHeight(rows * row + 2);
    layout()->activate();
    resize(width(), sizeHint().height());
}

void SearchDialog::list(const Entry& entry, bool byName) {
    auto* item = new QTreeWidgetItem(QStringList{entry.kind, entry.text, entry.key});
    for (const int column : {0, 2}) item->setForeground(column, m_bench.appearance.theme().color(Ink::TextSoft));
    item->setDisabled(!entry.take);
    const int row = byName ? m_byName++ : m_list->topLevelItemCount();
    m_list->insertTopLevelItem(row, item);
    m_takes.insert(m_takes.begin() + row, entry.take);
}

void SearchDialog::take(const QTreeWidgetItem* row) {
    if (!row || row->isDisabled() || isHidden()) return;  // some desktops report a click as an activation as well
    accept();
    m_takes[m_list->indexFromItem(row).row()]();
}

void SearchDialog::goTo(const Selection& what) {
    if (what.kind == Selection::Kind::Event) m_bench.client.seekToEvent(what.event);
    if (what.server) m_bench.lens.setTreeServer(what.server);
    m_bench.lens.select(what);
    m_shell.show(what.kind == Selection::Kind::Znode ? "tree" : "details");
}

bool SearchDialog::eventFilter(QObject* watched, QEvent* event) {
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (watched != m_input ||
        (key != Qt::Key_Up && key != Qt::Key_Down && key != Qt::Key_PageUp && key != Qt::Key_PageDown))
        return QDialog::eventFilter(watched, event);
    QCoreApplication::sendEvent(m_list, event);
    return true;
}

}  // namespace zab
