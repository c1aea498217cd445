// SPDX-License-Identifier: GPL-3.0-or-later
// The registry of all actions and menus.
#pragma once

#include "ui/widgets/shell/action_spec.h"

#include <QAction>

#include <deque>
#include <map>
#include <set>

class QMenu;
class QMenuBar;

namespace zab {

class Actions : public QObject {
    Q_OBJECT
public:
    /// A longer list continues in a submenu.
    static constexpr int kMaxMenuEntries = 15;

    /// What search can run.
    struct Command {
        QString path;  ///< "Simulate › Faults › Crash a server"
        QString keys, tip;
        std::function<void()> run;  ///< none: not possible now
    };
    struct KeyHelp {
        QString section, keys, what;
    };

    /// All keys work anywhere in `window`, with or without its menu bar.
    explicit Actions(QWidget& window);

    QAction* add(ActionSpec spec, std::function<void()> run);
    void addMenu(MenuSpec spec);
    /// Lists a key that a widget handles on its own.
    void addKeyHelp(Text keys, Text what);
    /// Call once, after all features are installed. The menu "bar" gets the same menus as `bar`.
    void buildMenus(QMenuBar& bar);

    // An action or menu may be requested before its feature is installed. buildMenus() checks that it was declared.
    QAction& action(const std::string& id);
    QMenu& menu(const std::string& id);

    const std::deque<ActionSpec>& specs() const { return m_specs; }
    std::vector<Command> commands();
    std::vector<KeyHelp> keyHelp();

    /// While this is on, every action and menu that is added needs the simulator.
    void setAddingForSimulator(bool isOn) { m_addsForSimulator = isOn; }
    [[nodiscard]] bool isAddingForSimulator() const { return m_addsForSimulator; }
    /// Turns everything that needs the simulator off, or on again.
    void setReadOnly(bool isReadOnly);
    /// Turns these actions off, and those of the last call on again.
    void setForbidden(std::set<std::string> ids);
    [[nodiscard]] bool isOff(const ActionSpec& spec) const {
        return (m_isReadOnly && spec.needsSimulator) || m_forbidden.contains(spec.id);
    }

    /// A phone has no keys, so its menus and tips name none. They still work.
    void setShowsKeys(bool showsKeys);

    /// Asks every action whether it is enabled and checked, and for a label that changes.
    void refresh();
    void retranslate();

private:
    struct Item {
        int rank = 0;
        const ActionSpec* action = nullptr;
        const MenuSpec* menu = nullptr;
        bool isListed() const { return (action ? action->menu : menu->place).isListed; }
    };
    std::vector<Item> itemsOf(const std::string& menuId) const;
    void showTexts(const ActionSpec& spec);
    void listEntries(const MenuSpec& spec);
    /// The titles of the menus that lead to that place.
    QStringList pathOf(const MenuPlace& place) const;

    QWidget& m_window;
    std::deque<ActionSpec> m_specs;
    std::deque<MenuSpec> m_menuSpecs;
    std::vector<std::pair<Text, Text>> m_keyHelp;
    std::map<std::string, QAction*> m_actions;
    std::map<std::string, QMenu*> m_menus;
    std::map<std::string, QList<QAction*>> m_entries;  ///< of each menu, as last listed
    std::set<std::string> m_forbidden;
    bool m_addsForSimulator = false, m_isReadOnly = false, m_showsKeys = true;
};

}  // namespace zab
