// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/recipe_table.h"

#include <QCoreApplication>

namespace zab {

const RecipeSpec& recipeSpec(RecipeKind kind) {
    static constexpr RecipeSpec kSpecs[] = {
        {RecipeKind::Lock, "/locks/a", QT_TRANSLATE_NOOP("zab::RecipeForm", "Lock"),
         QT_TRANSLATE_NOOP("Recipe", "lock"), QT_TRANSLATE_NOOP("Recipe", "holds"),
         QT_TRANSLATE_NOOP("ViewText", "the lowest number holds the lock")},
        {RecipeKind::ReadWriteLock, "/locks/table", QT_TRANSLATE_NOOP("zab::RecipeForm", "Read/write lock"),
         QT_TRANSLATE_NOOP("Recipe", "read/write lock"), QT_TRANSLATE_NOOP("Recipe", "holds"),
         QT_TRANSLATE_NOOP("ViewText", "readers share the lock; a writer holds it alone")},
        {RecipeKind::Election, "/election", QT_TRANSLATE_NOOP("zab::RecipeForm", "Leader election"),
         QT_TRANSLATE_NOOP("Recipe", "leader election"), QT_TRANSLATE_NOOP("Recipe", "leads"),
         QT_TRANSLATE_NOOP("ViewText", "the lowest number wins")},
        {RecipeKind::Barrier, "/barrier", QT_TRANSLATE_NOOP("zab::RecipeForm", "Barrier"),
         QT_TRANSLATE_NOOP("Recipe", "barrier"), QT_TRANSLATE_NOOP("Recipe", "has passed"),
         QT_TRANSLATE_NOOP("ViewText", "clients wait while the znode exists")},
        {RecipeKind::DoubleBarrier, "/room", QT_TRANSLATE_NOOP("zab::RecipeForm", "Double barrier"),
         QT_TRANSLATE_NOOP("Recipe", "double barrier"), QT_TRANSLATE_NOOP("Recipe", "has passed"),
         QT_TRANSLATE_NOOP("ViewText", "clients start together and finish together")},
        {RecipeKind::Queue, "/queue", QT_TRANSLATE_NOOP("zab::RecipeForm", "Queue"),
         QT_TRANSLATE_NOOP("Recipe", "queue"), QT_TRANSLATE_NOOP("Recipe", "is active"),
         QT_TRANSLATE_NOOP("ViewText", "the lowest number is taken first")},
        {RecipeKind::Group, "/group", QT_TRANSLATE_NOOP("zab::RecipeForm", "Group membership"),
         QT_TRANSLATE_NOOP("Recipe", "group"), QT_TRANSLATE_NOOP("Recipe", "is active"),
         QT_TRANSLATE_NOOP("ViewText", "each member has an ephemeral znode")},
        {RecipeKind::Config, "/config", QT_TRANSLATE_NOOP("zab::RecipeForm", "Configuration"),
         QT_TRANSLATE_NOOP("Recipe", "configuration"), QT_TRANSLATE_NOOP("Recipe", "is watching"),
         QT_TRANSLATE_NOOP("ViewText", "clients read again after each change")},
        {RecipeKind::Service, "/services/orders", QT_TRANSLATE_NOOP("zab::RecipeForm", "Service discovery"),
         QT_TRANSLATE_NOOP("Recipe", "service"), QT_TRANSLATE_NOOP("Recipe", "is active"),
         QT_TRANSLATE_NOOP("ViewText", "each instance has an ephemeral znode")},
    };
    static_assert(hasRowForEachKind(kSpecs));
    return kSpecs[static_cast<std::size_t>(kind)];
}

}  // namespace zab
