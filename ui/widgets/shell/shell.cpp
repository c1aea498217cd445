// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/shell.h"

#include "engine/core/base/phrases.h"
#include "ui/features/files/whole_file.h"
#include "ui/widgets/shell/dialog_pages.h"
#include "ui/widgets/shell/draft_file.h"
#include "ui/widgets/shell/encoding_offer.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/verdict_words.h"

#include <QApplication>
#include <QMenuBar>
#include <QScopedValueRollback>

namespace zab {
namespace {

std::string WindowState::* fieldOf(PanelSpec::Area area) {
    if (area == PanelSpec::Area::View) return &WindowState::chosenView;
    return area == PanelSpec::Area::Side ? &WindowState::sideDrawer : &WindowState::bottomDrawer;
}

/// An ensemble that the user has set up has a caption too, but it is no lesson.
bool isLesson(const BranchInfo& branch) {
    if (branch.tells && branch.script && branch.script->file == kDraftOnTrial) return true;
    return branch.tells && (branch.id == BranchInfo::kLesson || branch.parent != BranchInfo::kNone || branch.wasLesson);
}

/// Returns the hint for a run that has gone idle, with offers for the repairs that apply.
UserMessage hintAtRest(const Notice& notice, const Shell& shell) {
    const Progress& progress = shell.progress();
    UserMessage hint{"run", placedSentence(notice.text), UserMessage::Level::Hint, UserMessage::Until::NextRequest};
    const auto changesServer = [](const PacketView& packet) {
        using enum MessageType;
        return !packet.held && (packet.type == Proposal || packet.type == Commit || packet.type == Inform);
    };
    if (std::ranges::any_of(shell.bench.feed.view()->packets, changesServer)) {
        hint.text = Shell::tr("No step remains. Click Play to deliver the messages that are still in flight.");
        return hint;
    }
    if (progress.attempt) {
        hint.text = Shell::tr("Nothing else will change on its own. Make a move, or start over.");
        return hint;
    }
    if (!notice.repairs.empty() || shell.mode.layout().fullScreen)
        hint.text = Shell::tr("Nothing else will change on its own.");
    for (const Repair& repair : notice.repairs)
        hint.offers.push_back({clauseText(repair.label, progress.myIds), [&client = shell.bench.client, repair] {
                                   for (const Command& command : repair.commands) client.execute(command);
                               }});
    return hint;
}

/// The run comes to rest before its picture does, and until then the class still sees things change.
void postWithPicture(Shell& shell, const UserMessage& hint) {
    if (!shell.picture.isBehind()) return shell.messages.post(hint);
    auto* waiting = new QObject(&shell);
    const auto stopWaiting = [&shell, waiting] {
        shell.disconnect(waiting);
        waiting->deleteLater();
    };
    QObject::connect(&shell.bench.client, &LabClient::asked, waiting, stopWaiting);
    QObject::connect(&shell, &Shell::refreshed, waiting, [&shell, hint, stopWaiting] {
        if (shell.picture.isBehind()) return;
        stopWaiting();
        shell.messages.post(hint);
    });
}

void addMenuButtons(Shell& shell) {
    const auto isSmall = [&shell] { return shell.mode.layout().isSmall; };
    const Text panels = QT_TRANSLATE_NOOP("Shell", "Panels");
    shell.actions.addMenu({"view.panels", panels, {"view", 21}});
    shell.actions.add(
        {.id = "panels",
         .label = panels,
         .tip = QT_TRANSLATE_NOOP("Shell", "Opens the details, the timeline, the plots, the console, and more"),
         .button = {.bar = ButtonPlace::Bar::Top, .rank = 20, .isShown = std::not_fn(isSmall), .menu = "view.panels"},
         .isSearchable = false},
        {});
    shell.actions.add(
        {.id = "menus",
         .label = QT_TRANSLATE_NOOP("Shell", "Menu"),
         .button = {.bar = ButtonPlace::Bar::Top, .rank = 30, .isShown = isSmall, .isEssential = true, .menu = "bar"},
         .isSearchable = false},
        {});
}

}  // namespace

Shell::Shell(const Workbench& workbench, QMainWindow& mainWindow)
    : bench(workbench),
      window(mainWindow),
      actions(mainWindow),
      documents(workbench),
      frame(*new Frame(mainWindow, workbench.appearance, mode, actions, messages)) {
    new DialogPages(window, mode, this);
    addMenuButtons(*this);
    connectRun();
    connectDocuments();
}

void Shell::connectRun() {
    connect(&bench.client, &LabClient::asked, this, [this] {
        messages.expire(UserMessage::Until::NextRequest);
        messages.withdraw("run");
        mode.set(&WindowState::isHome, false);
    });
    connect(&bench.client, &LabClient::runOpened, this, [this] {
        m_isOpening = true;
        messages.expire(UserMessage::Until::NextRun);
        refresh();
    });
    connect(&bench.feed, &TraceFeed::noticed, this, &Shell::onNotice);
}

void Shell::connectDocuments() {
    connect(&documents, &Documents::opened, this, [this](const QString& name) {
        m_wantedView.reset();
        m_shownInstead.clear();
        if (std::exchange(m_openedName, name) != name) mode.set(&WindowState::chosenView, {});
        frame.focusView();
    });
    connect(&documents, &Documents::viewWanted, this, [this](const std::string& view) { m_wantedView = view; });
    for (const auto signal : {&Documents::failed, &Documents::warned})
        connect(&documents, signal, this, [this](const QString& text) { messages.complain("document", text); });
    connect(&documents, &Documents::encodingWanted, this,
            [this](const QString& sentence, const Documents::OpenIn& open) { offerEncodings(*this, sentence, open); });
    connect(&documents, &Documents::saved, this, [this](const QString& path) {
        messages.withdraw("document");
        messages.confirm(tr("Saved as %1").arg(shownPath(path)));
    });
    documents.setViewSource([this] {
        ViewState view = viewState();
        view.votes = documents.claimVotes();
        return formatView(view);
    });
}

// These connections come last, so that every feature has seen a batch before the actions ask it about its state.
void Shell::finish() {
    frame.addButtons();
    actions.buildMenus(*window.menuBar());
    connect(&bench.feed, &TraceFeed::batchHeard, this, [this] {
        m_isOpening = false;
        refresh();
        if (!m_wantedView || bench.feed.waits()) return;
        const std::string words = std::exchange(m_wantedView, std::nullopt).value_or(std::string());
        showViewState(parseView(words, static_cast<int>(bench.feed.view()->servers.size())));
        for (const std::string& id : std::exchange(m_shownInstead, {})) show(id);
    });
    connect(&mode, &WindowMode::changed, this, &Shell::refresh);
    // A menu keeps its size, so it would lose its last entries when a phone is turned.
    connect(&mode, &WindowMode::changed, this, [this, wasSideways = mode.layout().isSideways]() mutable {
        if (std::exchange(wasSideways, mode.layout().isSideways) == mode.layout().isSideways) return;
        while (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) menu->close();
    });
    connect(&bench.lens, &Lens::changed, this, &Shell::refresh);
    connect(&bench.appearance, &Appearance::themeChanged, this, &Shell::refresh);
    connect(&bench.appearance, &Appearance::languageChanged, this, [this] {
        messages.dropHints();
        actions.retranslate();
        refresh();
    });
    m_isReady = true;
    refresh();
}

void Shell::uninstall() {
    m_isReady = false;
    picture = {};
    window.hide();
    while (!children().isEmpty()) delete children().last();
    while (auto* widget = window.findChild<QWidget*>(QString(), Qt::FindDirectChildrenOnly)) delete widget;
}

void Shell::refresh() {
    if (!m_isReady) return;
    {
        const QScopedValueRollback quiet(m_isReady, false);  // one refresh covers all of followRun()'s changes
        followRun();
    }
    actions.setReadOnly(!progress().can.takesCommands);
    actions.setShowsKeys(!mode.layout().isSmall);
    actions.refresh();
    frame.refresh();
    emit refreshed();
}

void Shell::followRun() {
    mode.set(&WindowState::textPercent, bench.appearance.textPercent());
    mode.set(&WindowState::deskTextPercent, bench.appearance.deskTextPercent());
    if (m_isOpening) return;
    // The same for both sides of a comparison, so that nothing moves when the user acts in the other one.
    const bool isBesideLesson = !progress().comparison || isLesson(bench.feed.beside().progress().branch);
    const bool isToldByGuide = mode.state().isRunOfGuide && progress().branch.tells;
    mode.set(&WindowState::followsLesson, (isLesson(progress().branch) && isBesideLesson) || isToldByGuide);
    const bool hasToldCaptions = progress().start == RunPlace() && progress().branch.text > 0;
    mode.set(&WindowState::isOfCourse, mode.state().followsLesson || hasToldCaptions || progress().attempt);
    mode.set(&WindowState::hasDetailsLeftOut, !progress().details.isEverything());
    mode.set(&WindowState::hasQuestion, progress().asking.has_value());
    mode.set(&WindowState::realServers, showsReal() ? static_cast<int>(bench.feed.view()->servers.size()) : 0);
    if (bench.feed.waits()) return;  // A later request of the same click may make a panel available again.
    for (const PanelSpec& panel : frame.panels())
        if (panel.isAvailable && !panel.isAvailable()) hide(panel.id);
}

void Shell::onNotice(const Notice& notice) {
    using Kind = Notice::Kind;
    const auto text = [&] { return placedSentence(notice.text); };
    if (notice.kind == Kind::Refused || notice.kind == Kind::Stopped) {
        const bool isEnd = notice.text == Phrase(say::lessonIsOver);
        if (isEnd && messages.find("lesson")) return;  // that message says so already
        if (notice.text == Phrase(say::onlyPings)) return postWithPicture(*this, hintAtRest(notice, *this));
        const bool isQuiet = isEnd || notice.text == Phrase(say::nothingIsPending);
        messages.post({"run", text(), isQuiet ? UserMessage::Level::Hint : UserMessage::Level::Problem,
                       isQuiet ? UserMessage::Until::Timeout : UserMessage::Until::NextRequest});
    }
    if (notice.kind == Kind::BrokenLesson || notice.kind == Kind::OtherWay) {
        const UserMessage* earlier = messages.find("script");
        if (!earlier) messages.complain("script", text());
        else if (!earlier->text.contains(text()))
            messages.complain("script", earlier->text + QLatin1Char('\n') + text());
    }
    if (notice.kind == Kind::BrokenPromise) {
        const QString what = tr(
            "ZabLab stopped this run because of an internal error: %1. Please save the document so that the error can be reproduced.");
        const UserMessage::Offer save{tr("Save"), [this] { emit documents.saveWanted(); }};
        messages.post({"engine", what.arg(text()), UserMessage::Level::Fatal, UserMessage::Until::NextRun, {save}});
    }
    if (notice.kind == Kind::Branch) documents.show(progress().branches.back());
}

// --- Panels ----------------------------------------------------------------------------------------------------------

void Shell::addForSimulator(const std::function<void()>& add) {
    actions.setAddingForSimulator(true);
    add();
    actions.setAddingForSimulator(false);
}

void Shell::addPanel(PanelSpec spec) {
    if (actions.isAddingForSimulator())
        spec.isAvailable = [this, own = spec.isAvailable] { return progress().can.takesCommands && (!own || own()); };
    const bool isView = spec.area == PanelSpec::Area::View;
    ActionSpec action{.id = "show." + spec.id,
                      .label = spec.title,
                      .tip = spec.tip,
                      .keys = spec.keys,
                      .isEnabled = spec.isAvailable};
    action.isChecked = [this, id = spec.id] { return isShown(id); };
    if (spec.area == PanelSpec::Area::Side) action.isSearchable = false;  // its feature has an action with a button
    else if (spec.formOf.empty())
        action.menu = isView ? unlisted("view", spec.rank) : MenuPlace{"view.panels", spec.rank};
    actions.add(std::move(action), [this, isView, id = spec.id, widget = spec.widget] {
        if (!isView && isShown(id) && (mode.state().isPresenting() || widget->isAncestorOf(window.focusWidget())))
            return hide(id);
        // A phone has room for one panel, and the side panel would stay in front.
        if (!isView && mode.layout().isSmall) hide(std::string(mode.layout().sideDrawer));
        show(id);
        emit panelEntered(widget);
    });
    frame.addPanel(std::move(spec));
}

bool Shell::show(const std::string& id) {
    const PanelSpec* panel = frame.panel(id);
    if (!panel) return false;
    mode.set(fieldOf(panel->area), panel->id);
    mode.set(&WindowState::isHome, false);
    return true;
}

void Shell::showInstead(const std::string& id) {
    if (show(id) && m_wantedView) m_shownInstead.push_back(id);
}

void Shell::hide(const std::string& id) {
    const PanelSpec* panel = frame.panel(id);
    if (panel && mode.state().*fieldOf(panel->area) == id) mode.set(fieldOf(panel->area), {});
}

bool Shell::isShown(const std::string& id) const {
    const WindowLayout& layout = mode.layout();
    return id == layout.view || id == layout.sideDrawer || id == layout.bottomDrawer;
}

// --- What a document remembers of the window -------------------------------------------------------------------------

void Shell::addViewState(std::function<void(ViewState&)> save, std::function<void(const ViewState&)> restore) {
    m_viewStates.emplace_back(std::move(save), std::move(restore));
}

ViewState Shell::viewState() const {
    ViewState view;
    view.selection = bench.lens.selection();
    view.treeServer = bench.lens.treeServer();
    view.view = mode.state().chosenView;
    view.panel = mode.state().bottomDrawer;
    for (const auto& [save, restore] : m_viewStates) save(view);
    return view;
}

void Shell::showViewState(const ViewState& view) {
    bench.lens.setTreeServer(view.treeServer);
    bench.lens.select(view.selection);
    mode.set(&WindowState::chosenView, {});
    mode.set(&WindowState::bottomDrawer, {});
    for (const std::string& id : {view.panel, view.view})
        if (const PanelSpec* panel = frame.panel(id); panel && panel->area != PanelSpec::Area::Side) show(id);
    for (const auto& [save, restore] : m_viewStates) restore(view);
}

// --- Quitting --------------------------------------------------------------------------------------------------------

void Shell::addQuitGuard(QuitGuard mayQuit) { m_quitGuards.push_back(std::move(mayQuit)); }

// If the user cancels at a later guard, the earlier ones ask again the next time.
bool Shell::mayQuit() {
    for (std::size_t i = std::exchange(m_agreedGuards, 0); i < m_quitGuards.size(); ++i) {
        const auto agreed = [this, i] {
            m_agreedGuards = i + 1;
            window.close();
        };
        if (!m_quitGuards[i](agreed)) return false;
    }
    return true;
}

}  // namespace zab
