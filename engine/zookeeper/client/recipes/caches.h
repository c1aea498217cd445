// SPDX-License-Identifier: GPL-3.0-or-later
// Who follows what others write: a configuration, and the instances of a service. What it knew last it goes on with.
#pragma once

#include "engine/zookeeper/client/recipes/curator_cache.h"
#include "engine/zookeeper/client/recipes/recipe_base.h"

namespace zab {

/// What a znode holds (Curator NodeCache): read again whenever its one-shot watch says that it has changed.
class NodeCache : public RecipeBase {
public:
    explicit NodeCache(const RecipeOptions& options) : RecipeBase(options) {}
    void start(RecipeContext& c);
    void replied(RecipeContext& c, const Request& request, const Reply& reply);
    void heard(RecipeContext& c, const Heard& h);
    void leave(RecipeContext& c);

private:
    void read(RecipeContext& c);
    void parentAsked(RecipeContext& c, const Request& request, const Reply& reply);
    bool m_again = false;
};

/// The instances of a service (ServiceCacheImpl): a CuratorCache of its path, which is made first.
class ServiceCache : public RecipeBase {
public:
    explicit ServiceCache(const RecipeOptions& options) : RecipeBase(options), m_cache(options.path) {}
    void start(RecipeContext& c);
    void replied(RecipeContext& c, const Request& request, const Reply& reply);
    void heard(RecipeContext& c, const Heard& h);
    void leave(RecipeContext& c);

private:
    void next(RecipeContext& c);

    CuratorCache m_cache;
    bool m_making = false;   ///< the path
};

/// "10.0.0.1:8080" of the JSON text that Curator stores for an instance; empty where it is none.
std::string addressIn(const std::string& json);

}  // namespace zab
