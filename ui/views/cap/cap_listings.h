// SPDX-License-Identifier: GPL-3.0-or-later
// What each server of a registry lists, so that one sees whether they agree.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// The lists of the servers of one registry that are serving.
class CapListings {
public:
    CapListings(const CapView& cap, Registry registry);

    /// Whether one server lists an instance that another server does not.
    bool disagree() const;
    /// Draws the instances that `server` lists, and fills those that another server lacks. Draws nothing and returns
    /// false if the server lists none, or if `row` has no room for one.
    bool draw(Canvas& canvas, ServerId server, QRectF row) const;

private:
    /// Returns the port, such as ":80", if all instances share it. Labels can then leave it out.
    std::string_view commonPort() const;

    std::map<ServerId, std::vector<std::string_view>> m_lists;  ///< each one sorted
};

}  // namespace zab
