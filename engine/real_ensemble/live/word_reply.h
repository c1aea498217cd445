// SPDX-License-Identifier: GPL-3.0-or-later
// What a server has replied to a four-letter word, or why it has not.
#pragma once

#include "engine/real_ensemble/observed/evidence.h"

#include <QStringList>

namespace zab::real::live {

/// None of these commands changes anything on a server.
enum class FourLetterWord : std::uint8_t { Srvr, Conf, Mntr };
QString nameOf(FourLetterWord word);

struct WordReply {
    enum class Status : std::uint8_t {
        Answered,
        NotServing,
        NotWhitelisted,
        Refused,      ///< nothing listens on the port
        Unreachable,  ///< no reply in time, an unknown name, or a connection that was closed without a reply
    };
    QString host;
    FourLetterWord word = FourLetterWord::Srvr;
    Status outcome = Status::Unreachable;
    QStringList lines = {};  ///< without control characters; for the last two outcomes, one line that says why
    QString request = {};    ///< how the lines were asked for, if not by the word
    bool isSilent = false;   ///< the host has accepted the connection, and sent nothing in time

    static WordReply ofBytes(const QString& host, FourLetterWord word, const QByteArray& bytes);

    bool isFromServer() const { return outcome != Status::Refused && outcome != Status::Unreachable; }
    /// What follows `key` in the first line that begins with it; a null string if there is none.
    QString value(const char* key) const;
    /// The first line that begins with each of the keys. The key "" stands for the reply's first line.
    std::vector<LineRef> cite(std::initializer_list<const char*> keys) const;
};

}  // namespace zab::real::live
