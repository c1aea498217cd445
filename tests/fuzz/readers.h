// SPDX-License-Identifier: GPL-3.0-or-later
// Each reader takes whatever bytes there are, and aborts where ZabLab mishandles them. libFuzzer calls them, and so
// does corpus_main.cpp.
#pragma once

#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

namespace zab::fuzz {

void readLab(std::string_view bytes);
void readWire(std::string_view bytes);
void readRequests(std::string_view bytes);
void readLogs(std::string_view bytes);

inline void demand(bool holds, const char* what, const std::string& shown) {
    if (holds) return;
    std::fprintf(stderr, "%s:\n%s\n", what, shown.c_str());
    std::abort();
}

}  // namespace zab::fuzz
