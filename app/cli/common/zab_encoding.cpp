// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/common/zab_encoding.h"

#include "app/cli/common/zab_syntax.h"
#include "engine/core/files/text_encoding.h"

#include <QCoreApplication>

namespace zab {
namespace {

constexpr const char* kEncodingFlag = "--encoding";
QString encodingOfInput;

}  // namespace

QString takeEncodingOption(QStringList& words) {
    for (qsizetype at = 0; at < words.size() && words[at] != u"--";) {
        if (words[at] != QLatin1String(kEncodingFlag)) {
            ++at;
            continue;
        }
        encodingOfInput = words.value(at + 1);
        if (!files::isKnownEncoding(encodingOfInput))
            return QCoreApplication::translate("zab", "--encoding takes a name such as %1, not '%2'.")
                .arg(files::offeredEncodings().join(QLatin1String(", ")), encodingOfInput.left(40));
        words.remove(at, 2);
    }
    return {};
}

const QString& inputEncoding() { return encodingOfInput; }

QStringList encodingWords() {
    return encodingOfInput.isEmpty() ? QStringList() : QStringList{QLatin1String(kEncodingFlag), encodingOfInput};
}

QString encodingHelp() {
    return paragraphHelp(
        QT_TRANSLATE_NOOP("zab",
                          "Input is read as UTF-8, or by its byte order mark. For any other encoding, add\n"
                          "--encoding NAME, such as gbk or windows-1252."));
}

}  // namespace zab
