// SPDX-License-Identifier: GPL-3.0-or-later
// How a feature declares its actions and menus. Menus, buttons, search and the key list are generated from these.
#pragma once

#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/shell/text.h"

#include <optional>
#include <string>
#include <vector>

namespace zab {

using Predicate = std::function<bool()>;

struct MenuPlace {
    /// A menu of the menu bar (file, view, simulate, lessons, tools, help) or the id of a MenuSpec. Empty: in no menu.
    std::string menu = {};
    int rank = 0;  ///< lower comes first, and a separator is drawn where the tens change
    bool isListed = true;
};

/// A place for something that buttons, context menus or Home offer. The menu does not show it, but search finds it, and
/// the list of keys has it under that menu.
inline MenuPlace unlisted(std::string menu, int rank = 0) { return {std::move(menu), rank, false}; }

struct ButtonPlace {
    enum class Bar : std::uint8_t {
        None,
        Top,
        Strip,
    };
    /// Up to this rank, a button of the strip keeps its size and place when others need room.
    static constexpr int kLastFixed = 7;
    /// From this rank on, a button of the strip is at its right end.
    static constexpr int kFarEnd = 90;
    Bar bar = Bar::None;
    int rank = 0;
    Text label = {};  ///< default: the action's
    Predicate isShown = {};
    bool leadsAway = false;    ///< The button opens another run. It is by the title and in the presenting controls.
    bool isEssential = false;  ///< The quiet window keeps it, as it does those that lead away.
    FrameButton::Look look = FrameButton::Look::Plain;
    std::string menu = {};  ///< The button opens the menu with this id.
};

struct ActionSpec {
    std::string id;
    Text label;
    Text tip = {};
    std::string keys = {};  ///< such as "Left; PgUp"
    MenuPlace menu = {};
    ButtonPlace button = {};
    Predicate isEnabled = {};
    Predicate isChecked = {};   ///< makes it checkable
    bool repeats = false;       ///< while its key is held
    bool isOnViewMenu = false;  ///< also in the view's context menu, which works while presenting
    bool isSearchable = true;
    bool needsSimulator = false;  ///< off while a real ensemble is shown; see also Shell::addForSimulator()
};

/// An entry of a list that changes, such as the recent files.
struct MenuEntry {
    QString text;                    ///< plain text: '&' is no mnemonic
    std::function<void()> run = {};  ///< none: it is disabled, or a submenu
    std::optional<bool> isChecked = {};
    std::vector<MenuEntry> children = {};
};

struct MenuSpec {
    std::string id;
    Text title;
    MenuPlace place = {};
    /// Listed after the menu's actions each time that it opens.
    std::function<std::vector<MenuEntry>()> entries = {};
    Predicate isEnabled = {};
    bool isSearchable = true;  ///< Search also lists the menu's entries.
    bool needsSimulator = false;
};

}  // namespace zab
