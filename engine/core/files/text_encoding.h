// SPDX-License-Identifier: GPL-3.0-or-later
// A file is UTF-8, or what its byte order mark says, or else what the user has named. Nothing is guessed.
#pragma once

#include <QStringDecoder>
#include <QStringEncoder>
#include <QStringList>

#include <string>
#include <string_view>

namespace zab::files {

bool isKnownEncoding(const QString& name);
/// The common encodings that this platform has, beginning with the one that ZabLab's users most likely need.
QStringList offeredEncodings();

/// Turns a file's bytes into UTF-8. Bytes that are no text in the encoding stay invalid, so that each reader can decide
/// whether they matter.
class TextDecoder {
public:
    /// A byte order mark has at most this many bytes.
    static constexpr std::size_t kHeadBytes = 4;

    /// `head` is the start of the file. An empty `encoding` stands for UTF-8.
    TextDecoder(std::string_view head, const QString& encoding);
    /// The result is valid until the next call, and as long as `bytes`.
    std::string_view toUtf8(std::string_view bytes);

private:
    QStringDecoder m_decoder;
    /// It remembers the first half of a surrogate pair, with which a chunk may end.
    QStringEncoder m_encoder{QStringConverter::Utf8};
    QByteArray m_text;
};

/// Does what a TextDecoder does, for a whole file.
std::string decodedText(std::string bytes, const QString& encoding);

}  // namespace zab::files
