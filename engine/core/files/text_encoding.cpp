// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/files/text_encoding.h"

#include "engine/core/platform/browser.h"

namespace zab::files {

bool isKnownEncoding(const QString& name) { return QStringDecoder(qUtf8Printable(name)).isValid(); }

QStringList offeredEncodings() {
    QStringList names{"gbk",          "big5",         "shift_jis",  "euc-kr",  "windows-1250",
                      "windows-1251", "windows-1252", "iso-8859-1", "utf-16le"};
    // Qt for Windows has no ICU, but it has the code page in which that computer's programs save text.
    if (!isKnownEncoding(names.first()) && !platform::kIsBrowser) names.prepend(QStringLiteral("locale"));
    names.removeIf([](const QString& name) { return !isKnownEncoding(name); });
    return names;
}

TextDecoder::TextDecoder(std::string_view head, const QString& encoding) {
    const auto marked = QStringConverter::encodingForData(QByteArrayView(head.data(), std::ssize(head)));
    if (marked && marked != QStringConverter::Utf8) m_decoder = QStringDecoder(*marked);
    else if (!marked && !encoding.isEmpty()) m_decoder = QStringDecoder(qUtf8Printable(encoding));
}

std::string_view TextDecoder::toUtf8(std::string_view bytes) {
    if (!m_decoder.isValid()) return bytes;
    m_text = m_encoder.encode(QString(m_decoder.decode(QByteArrayView(bytes.data(), std::ssize(bytes)))));
    // These are the two substitutes for what could not be decoded. With ICU, hasError() misses some of them.
    m_text.replace("\xef\xbf\xbd", "\xff");
    if (!bytes.contains('\x1a')) m_text.replace('\x1a', '\xff');
    return {m_text.constData(), static_cast<std::size_t>(m_text.size())};
}

std::string decodedText(std::string bytes, const QString& encoding) {
    TextDecoder decoder(bytes, encoding);
    const std::string_view text = decoder.toUtf8(bytes);
    if (text.data() != bytes.data()) bytes = text;
    return bytes;
}

}  // namespace zab::files
