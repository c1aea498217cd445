// SPDX-License-Identifier: GPL-3.0-or-later
// Who is there: members of a group, instances of a service. Ephemeral znodes say it.
#pragma once

#include "engine/zookeeper/client/recipes/recipe_base.h"

namespace zab {

/// Puts an ephemeral znode under the path and keeps it there: a member of a group (Curator GroupMember, which is a PersistentNode: it watches
/// its own znode and makes it again), who also sees the others by a CuratorCache, or an instance of a service (ServiceDiscoveryImpl).
class Member : public RecipeBase {
public:
    explicit Member(const RecipeOptions& options) : RecipeBase(options), m_cache(options.path) {}
    void start(RecipeContext& c);
    void replied(RecipeContext& c, const Request& request, const Reply& reply);
    void heard(RecipeContext& c, const Heard& h);
    void leave(RecipeContext& c);
    bool over() const { return RecipeBase::over() || m_step == Step::Deleting; }   ///< PersistentNode.close forgets its znode at once

private:
    enum class Step : std::uint8_t { Create, MakeParents, Replace, Watch, SetData, ReadMembers, Rest, Deleting };
    void enter(RecipeContext& c);
    void go(RecipeContext& c, Step step);
    void isIn(RecipeContext& c);
    void rest(RecipeContext& c);
    void tellMembers(RecipeContext& c);
    void heardOfZnode(RecipeContext& c, const Heard& h);
    void watched(RecipeContext& c, const Reply& reply);
    std::string dataText(RecipeContext& c) const;
    bool group() const { return m_options.kind == RecipeKind::Group; }

    Step m_step = Step::Create;
    std::string m_name;
    SimTime m_registered;
    CuratorCache m_cache;     ///< of the group
    bool m_existed = false;   ///< its create found a znode of its name
    bool m_gone = false, m_changed = false;   ///< the same of its own znode
};

}  // namespace zab
