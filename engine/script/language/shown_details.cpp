// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/shown_details.h"

#include "engine/script/language/script.h"
#include "engine/simulator/lab/detail.h"

namespace zab {

ShownDetails::ShownDetails(const Script& script, std::size_t statements) {
    EnumSet<Detail> named;
    for (std::size_t i = 0; i < script.statements.size(); ++i) {
        const auto* line = cueOf<DetailsLine>(script.statements[i]);
        if (!line) continue;
        named.bits |= line->added.bits;
        if (!m_only) m_only.emplace();
        if (i < statements) m_only->bits |= line->added.bits;
    }
    if (!m_only) return;
    for (int i = 0; i < static_cast<int>(Detail::Count_); ++i)
        if (const auto detail = static_cast<Detail>(i); isBasic(detail) && !named.has(detail)) m_only->add(detail);
}

ShownDetails ShownDetails::with(Detail detail) const {
    ShownDetails more = *this;
    if (more.m_only) more.m_only->add(detail);
    return more;
}

std::string detailsLine(EnumSet<Detail> details) {
    std::string line = details.empty() ? "details none" : "details";
    for (int i = 0; i < static_cast<int>(Detail::Count_); ++i)
        if (details.has(static_cast<Detail>(i))) line.append(" ").append(detailName(static_cast<Detail>(i)));
    return line;
}

}  // namespace zab
