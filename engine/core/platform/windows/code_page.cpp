// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/code_page.h"

#include <windows.h>

namespace zab::platform {

QString decodeCodePage(CodePage page, std::string_view bytes) {
    constexpr UINT kGbk = 936, kWestern = 1252;
    const int size = static_cast<int>(bytes.size());
    std::wstring text(bytes.size(), L'\0');  // no character has fewer bytes than UTF-16 units
    const int length =
        MultiByteToWideChar(page == CodePage::Gbk ? kGbk : kWestern, 0, bytes.data(), size, text.data(), size);
    return QString::fromWCharArray(text.data(), length);
}

}  // namespace zab::platform
