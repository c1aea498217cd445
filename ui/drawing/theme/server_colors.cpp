// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/theme/server_colors.h"

#include <algorithm>
#include <array>

namespace zab {

// The first five also differ in lightness, which keeps them apart for color-blind viewers.
QColor candidateColor(ServerId candidate, bool isDark) {
    constexpr std::array<QRgb, 15> kOnLight{0x8C510A, 0x0B6070, 0xCF2A4E, 0x6A2590, 0x2563EB,
                                            0x3F7D20, 0x1E2A5A, 0xC2410C, 0x5C1A1B, 0xB01FB8,
                                            0x14452F, 0x6B6B00, 0x3B1FC4, 0x7A5C6E, 0x007F66};
    constexpr std::array<QRgb, 15> kOnDark{0xD9A05B, 0x7FE3E0, 0xF56E96, 0xD9B3FA, 0x5B93FF,
                                           0x8FD16A, 0xDCE4F5, 0xFF8347, 0xF2BDB3, 0xF07BF5,
                                           0xC2F0C2, 0xE3DE5A, 0xA088FF, 0xB595A8, 0x2DB894};
    return (isDark ? kOnDark : kOnLight)
        .at(static_cast<std::size_t>(std::max(0, candidate.value - 1)) % kOnDark.size());
}

StoppedColors crashedColors(bool isDark) {
    return {QColor(isDark ? 0x2E3136 : 0xE5E7EA), QColor(isDark ? 0x9096A0 : 0x6B7280), {}};
}

StoppedColors frozenColors(bool isDark) {
    return {QColor(isDark ? 0x1C2127 : 0xFFFFFF), QColor(isDark ? 0xA5D8E6 : 0x4B7385),
            QColor(isDark ? 0x2A4552 : 0xC4E6F2)};
}

}  // namespace zab
