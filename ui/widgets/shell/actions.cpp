// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/actions.h"

#include "engine/core/base/check.h"
#include "ui/bridge/safety_net.h"
#include "ui/widgets/controls/calm_menu.h"
#include "ui/widgets/shell/system_keys.h"

#include <QMenuBar>
#include <QRegularExpression>

#include <algorithm>
#include <span>

namespace zab {
namespace {

constexpr const char* kMenuBarId = "bar";

QString withoutMnemonic(QString title) {
    static const QRegularExpression mnemonic(QStringLiteral("\\(&\\w\\)|&(?!&)"));
    return title.remove(mnemonic);
}

QString keysOf(const QAction& action) {
    QStringList keys;
    for (const QKeySequence& key : action.shortcuts()) keys << key.toString(QKeySequence::NativeText);
    keys.removeDuplicates();  // Chinese has one name for Return and Enter.
    return keys.join(QLatin1String(action.shortcut().count() > 1 ? "; " : ", "));  // Two-key sequences contain commas.
}

/// Returns what it has added.
QList<QAction*> addEntries(QMenu& menu, std::span<const MenuEntry> entries) {
    const auto isEntry = [](const QAction* action) { return !action->isSeparator(); };
    const auto free =
        static_cast<std::size_t>(Actions::kMaxMenuEntries - std::ranges::count_if(menu.actions(), isEntry));
    const std::size_t fitting = entries.size() > free ? free - 1 : entries.size();
    QList<QAction*> added;
    const auto addSubmenu = [&](const QString& title, std::span<const MenuEntry> children) {
        auto* submenu = new CalmMenu(title, &menu);
        addEntries(*submenu, children);
        added.emplace_back(menu.addMenu(submenu))->setMenuRole(QAction::NoRole);
    };
    for (const MenuEntry& entry : entries.first(fitting)) {
        const QString text = QString(entry.text).replace(QLatin1Char('&'), QLatin1String("&&"));
        if (!entry.children.empty()) {
            addSubmenu(text, entry.children);
            continue;
        }
        QAction* action = added.emplace_back(menu.addAction(text));
        action->setMenuRole(QAction::NoRole);
        action->setEnabled(static_cast<bool>(entry.run));
        action->setCheckable(entry.isChecked.has_value());
        action->setChecked(entry.isChecked.value_or(false));
        if (entry.run) QObject::connect(action, &QAction::triggered, &menu, [run = entry.run] { SafetyNet::run(run); });
    }
    if (fitting < entries.size()) addSubmenu(Actions::tr("More"), entries.subspan(fitting));
    return added;
}

QString joinedPath(const QStringList& path) { return path.join(QStringLiteral(" › ")); }

void addCommands(std::vector<Actions::Command>& commands, const QStringList& path, std::span<const MenuEntry> entries) {
    for (const MenuEntry& entry : entries) {
        const QStringList own = path + QStringList(entry.text);
        if (entry.run) commands.push_back({joinedPath(own), {}, {}, entry.run});
        addCommands(commands, own, entry.children);
    }
}

}  // namespace

Actions::Actions(QWidget& window) : m_window(window) {
    addMenu({kMenuBarId, [] { return QString(); }});
    addMenu({"file", QT_TRANSLATE_NOOP("Shell", "&File"), {kMenuBarId, 1}});
    addMenu({"view", QT_TRANSLATE_NOOP("Shell", "&View"), {kMenuBarId, 2}});
    addMenu({"simulate", QT_TRANSLATE_NOOP("Shell", "Sim&ulate"), {kMenuBarId, 3}});
    addMenu({"lessons", QT_TRANSLATE_NOOP("Shell", "&Lessons"), {kMenuBarId, 4}});
    addMenu({"tools", QT_TRANSLATE_NOOP("Shell", "Tool&s"), {kMenuBarId, 5}});
    addMenu({"help", QT_TRANSLATE_NOOP("Shell", "&Help"), {kMenuBarId, 6}});
    addMenu({"advanced", QT_TRANSLATE_NOOP("Shell", "Advanced"), {"tools", 30}});
}

QAction& Actions::action(const std::string& id) {
    QAction*& action = m_actions[id];
    if (!action) {
        action = new QAction(this);
        action->setObjectName(QString::fromStdString(id));
        // Without a stated role, macOS moves entries that begin with "About" or "Config" into the application menu.
        action->setMenuRole(QAction::NoRole);
    }
    return *action;
}

QMenu& Actions::menu(const std::string& id) {
    QMenu*& menu = m_menus[id];
    if (!menu) menu = new QMenu(&m_window);
    return *menu;
}

QAction* Actions::add(ActionSpec spec, std::function<void()> run) {
    ZAB_CHECK(std::ranges::count(m_specs, spec.id, &ActionSpec::id) == 0);
    spec.needsSimulator = spec.needsSimulator || m_addsForSimulator;
    QAction* added = &action(spec.id);
    added->setShortcuts(keysOnSystem(spec, QOperatingSystemVersion::currentType()));
    added->setAutoRepeat(spec.repeats);
    added->setCheckable(static_cast<bool>(spec.isChecked));
    m_window.addAction(added);
    connect(added, &QAction::triggered, this, [this, run = std::move(run)] {
        if (run) SafetyNet::run(run);
        SafetyNet::run([this] { refresh(); });
    });
    showTexts(m_specs.emplace_back(std::move(spec)));
    return added;
}

void Actions::addMenu(MenuSpec spec) {
    spec.needsSimulator = spec.needsSimulator || m_addsForSimulator;
    const MenuSpec& added = m_menuSpecs.emplace_back(std::move(spec));
    menu(added.id).setTitle(added.title());
    menu(added.id).menuAction()->setMenuRole(QAction::NoRole);
    if (added.entries) connect(&menu(added.id), &QMenu::aboutToShow, this, [this, &added] { listEntries(added); });
}

void Actions::addKeyHelp(Text keys, Text what) { m_keyHelp.emplace_back(std::move(keys), std::move(what)); }

std::vector<Actions::Item> Actions::itemsOf(const std::string& menuId) const {
    std::vector<Item> items;
    for (const ActionSpec& spec : m_specs)
        if (spec.menu.menu == menuId) items.push_back({spec.menu.rank, &spec, nullptr});
    for (const MenuSpec& spec : m_menuSpecs)
        if (spec.place.menu == menuId) items.push_back({spec.place.rank, nullptr, &spec});
    std::ranges::stable_sort(items, {}, &Item::rank);
    return items;
}

void Actions::buildMenus(QMenuBar& bar) {
    for (const Item& item : itemsOf(kMenuBarId)) bar.addMenu(&menu(item.menu->id));
    for (const MenuSpec& spec : m_menuSpecs) {
        QMenu& built = menu(spec.id);
        int group = 0;
        for (const Item& item : itemsOf(spec.id)) {
            if (!item.isListed()) continue;
            if (std::exchange(group, item.rank / 10) != item.rank / 10 && !built.isEmpty()) built.addSeparator();
            built.addAction(item.action ? &action(item.action->id) : menu(item.menu->id).menuAction());
        }
        if (spec.entries && !built.isEmpty()) built.addSeparator();
    }
    for (const ActionSpec& spec : m_specs) ZAB_CHECK(spec.menu.menu.empty() || m_menus.contains(spec.menu.menu));
    ZAB_CHECK(m_actions.size() == m_specs.size() && m_menus.size() == m_menuSpecs.size());
    refresh();
}

void Actions::listEntries(const MenuSpec& spec) {
    QMenu& list = menu(spec.id);
    for (QAction* old : m_entries[spec.id]) {
        list.removeAction(old);
        (old->menu() ? static_cast<QObject*>(old->menu()) : old)->deleteLater();
    }
    m_entries[spec.id] = addEntries(list, spec.entries());
}

void Actions::showTexts(const ActionSpec& spec) {
    QAction& shown = action(spec.id);
    const QString label = spec.label(), tip = spec.tip ? spec.tip() : label;
    shown.setText(QString(label).replace(QLatin1Char('&'), QLatin1String("&&")));
    shown.setIconText(spec.button.label ? spec.button.label() : label);
    const QString key = shown.shortcut().toString(QKeySequence::NativeText);
    shown.setToolTip(key.isEmpty() || !m_showsKeys ? tip : tr("%1 (%2)").arg(tip, key));
    shown.setShortcutVisibleInContextMenu(m_showsKeys);
}

void Actions::setShowsKeys(bool showsKeys) {
    if (std::exchange(m_showsKeys, showsKeys) != showsKeys) retranslate();
}

void Actions::setReadOnly(bool isReadOnly) {
    if (std::exchange(m_isReadOnly, isReadOnly) == isReadOnly) return;
    for (const ActionSpec& spec : m_specs)
        if (spec.needsSimulator) action(spec.id).setEnabled(!isOff(spec));
    for (const MenuSpec& spec : m_menuSpecs)
        if (spec.needsSimulator) menu(spec.id).menuAction()->setEnabled(!isReadOnly);
}

void Actions::setForbidden(std::set<std::string> ids) {
    if (ids == m_forbidden) return;
    m_forbidden.swap(ids);
    for (const ActionSpec& spec : m_specs)
        if (ids.contains(spec.id) != m_forbidden.contains(spec.id)) action(spec.id).setEnabled(!isOff(spec));
}

void Actions::refresh() {
    for (const ActionSpec& spec : m_specs) {
        if (isOff(spec)) continue;
        if (spec.isEnabled) action(spec.id).setEnabled(spec.isEnabled());
        if (spec.isChecked) action(spec.id).setChecked(spec.isChecked());
        if (spec.label.changes() || spec.tip.changes() || spec.button.label.changes()) showTexts(spec);
    }
    for (const MenuSpec& spec : m_menuSpecs)
        if (spec.isEnabled && !(m_isReadOnly && spec.needsSimulator))
            menu(spec.id).menuAction()->setEnabled(spec.isEnabled());
}

void Actions::retranslate() {
    for (const ActionSpec& spec : m_specs) showTexts(spec);
    for (const MenuSpec& spec : m_menuSpecs)
        menu(spec.id).setTitle(m_showsKeys ? spec.title() : withoutMnemonic(spec.title()));
}

QStringList Actions::pathOf(const MenuPlace& place) const {
    const auto spec = std::ranges::find(m_menuSpecs, place.menu, &MenuSpec::id);
    if (spec == m_menuSpecs.end() || place.menu == kMenuBarId || !place.isListed) return {};
    return pathOf(spec->place) << withoutMnemonic(spec->title());
}

std::vector<Actions::Command> Actions::commands() {
    std::vector<Command> all;
    for (const ActionSpec& spec : m_specs) {
        if (!spec.isSearchable) continue;
        QAction* found = &action(spec.id);
        const QString keys = m_showsKeys ? keysOf(*found) : QString();
        all.push_back({joinedPath(pathOf(spec.menu) << spec.label()), keys, spec.tip(), {}});
        if (found->isEnabled()) all.back().run = [found] { found->trigger(); };
    }
    for (const MenuSpec& spec : m_menuSpecs)
        if (spec.entries && spec.isSearchable && !(m_isReadOnly && spec.needsSimulator))
            addCommands(all, pathOf({spec.id}), spec.entries());
    return all;
}

std::vector<Actions::KeyHelp> Actions::keyHelp() {
    std::vector<KeyHelp> rows;
    const std::function<void(const std::string&, const QString&)> list = [&](const auto& menuId, const auto& section) {
        for (const Item& item : itemsOf(menuId)) {
            if (item.menu && item.menu->id != kMenuBarId) list(item.menu->id, section);
            if (item.action && !item.action->keys.empty())
                rows.push_back({section, keysOf(action(item.action->id)), item.action->label()});
        }
    };
    for (const Item& item : itemsOf(kMenuBarId)) list(item.menu->id, withoutMnemonic(item.menu->title()));
    const QString others = tr("Other shortcuts");
    list({}, others);
    for (const auto& [keys, what] : m_keyHelp) rows.push_back({others, keys(), what()});
    return rows;
}

}  // namespace zab
