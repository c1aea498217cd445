// SPDX-License-Identifier: GPL-3.0-or-later
// A test tries a fixed sample of a large set of cases. With ZAB_ALL=1, it tries them all.
#pragma once

#include <QtGlobal>

#include <iterator>
#include <vector>

namespace zab::tests {

inline bool triesAll() { return qEnvironmentVariableIsSet("ZAB_ALL"); }

template <class Count>
Count sampleSize(Count sample, Count all) {
    return triesAll() ? all : sample;
}

/// The first case and every `step`th one after it.
template <class Cases>
auto sampleOf(const Cases& cases, int step) {
    std::vector<std::iter_value_t<decltype(std::begin(cases))>> sample;
    int index = 0;
    for (const auto& each : cases)
        if (index++ % step == 0 || triesAll()) sample.push_back(each);
    return sample;
}

}  // namespace zab::tests
