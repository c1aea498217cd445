// SPDX-License-Identifier: GPL-3.0-or-later
// A function that a host has hung into a value. It belongs to the host, not to the run: a copy of the value has none,
// and assigning keeps it.
#pragma once

#include <functional>

namespace zab {

template <class Signature>
struct OfHost {
    OfHost() = default;
    OfHost(const OfHost&) {}
    OfHost(OfHost&&) noexcept = default;
    // NOLINTNEXTLINE(bugprone-unhandled-self-assignment): nothing is assigned
    OfHost& operator=(const OfHost&) { return *this; }
    OfHost& operator=(OfHost&&) noexcept = default;
    ~OfHost() = default;
    std::function<Signature> call;
};

}  // namespace zab
