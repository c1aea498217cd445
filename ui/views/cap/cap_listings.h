// SPDX-License-Identifier: GPL-3.0-or-later
// What each server of a registry lists, so that one sees whether they agree.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// The lists of the servers of one registry that are serving.
class CapListings {
public:
    CapListings(const CapView& cap, Registry registry);

    /// Whether an instance is listed by one of them and not by another.
    bool disagree() const;
    /// The instances of `server`; those that another server lacks are filled. Draws nothing and returns false if it
    /// lists none, or if `row` has no room for one.
    bool draw(Canvas& canvas, ServerId server, QRectF row) const;

private:
    /// ":80" if all instances have that port, which then tells none from another.
    std::string_view commonPort() const;

    std::map<ServerId, std::vector<std::string_view>> m_lists;  ///< each one sorted
};

}  // namespace zab
