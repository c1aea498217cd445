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
        if (encodingOfInput.isEmpty() || encodingOfInput.startsWith(u"--"))
            return QCoreApplication::translate("zab", "Option %1 requires a value.").arg(words[at]);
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
    return optionHelp(kEncodingFlag, "NAME",
                      QT_TRANSLATE_NOOP("zab",
                                        "Read input in this encoding, such as gbk or windows-1252\n"
                                        "(default: UTF-8, or what a byte order mark says)"));
}

}  // namespace zab
