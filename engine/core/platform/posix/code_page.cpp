// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/code_page.h"

#include <QStringDecoder>

namespace zab::platform {

QString decodeCodePage(CodePage page, std::string_view bytes) {
    QStringDecoder decoder(page == CodePage::Gbk ? "GB18030" : "windows-1252");
    if (!decoder.isValid()) decoder = QStringDecoder(QStringDecoder::Latin1);  // this Qt has no ICU
    return decoder.decode(QByteArrayView(bytes.data(), static_cast<qsizetype>(bytes.size())));
}

}  // namespace zab::platform
