// SPDX-License-Identifier: GPL-3.0-or-later
// The clocks of the window's thread stand still until the test moves them. That covers every timer, deadline and date,
// in Qt as well as in ZabLab, so the product needs no code for being tested.
#pragma once

#include <chrono>

namespace zab::tests::clock {

/// Call this before the application is made.
void takeOver();
std::chrono::milliseconds elapsed();
void advance(std::chrono::nanoseconds time);
/// Changes the date, and lets no timer expire.
void skipDays(int days);
/// Work that stops at a deadline would never stop while time stands still, so each look at the clock can take time.
void setTimePerLook(std::chrono::nanoseconds time);

}  // namespace zab::tests::clock
