// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/language/script.h"

namespace zab {

StatementBody::StatementBody() = default;
ZAB_DEFINE_OUT_OF_LINE(StatementBody);

bool operator==(const StatementBody& a, const StatementBody& b) {
    return static_cast<const AnyStatement&>(a) == static_cast<const AnyStatement&>(b);
}

Script::Script() = default;
ZAB_DEFINE_OUT_OF_LINE(Script);

}  // namespace zab
