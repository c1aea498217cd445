// SPDX-License-Identifier: GPL-3.0-or-later
// The texts of each kind of event; the one table behind narrate() and describe().
#pragma once

#include "engine/core/base/event.h"
#include "engine/core/base/my_ids.h"

#include <QString>

namespace zab {

/// A second sentence, left out when its operand has nothing to add. Operands are numbered as in the patterns.
struct Remark {
    const char* sentence = nullptr;
    std::size_t operand = 0;
    std::size_t unlessEqualTo = 0;  ///< the operand that it would only repeat; 0 = the remark is left out at zero
};

/// English patterns, in the context "Narration" except for the name. %1.. are the kind's operands in the order of eventSchema, and:
///   %A actor, %P peer, %V what a violated property says
///   %M packetText(), %K packetPhrase(), %N packetNoun()
///   %T the event's text, %S its first word (a service), %L its other words as a list (instances)
///   %W a watch event with its path, %C the name of its watcher, if any
struct KindTexts {
    EventKind kind;
    const char* name;                 ///< context "EventKind"
    const char* label;                ///< for lists
    const char* sentence;
    const char* beforeRule = nullptr; ///< a sentence without operands that precedes a rule's; nullptr where the rule says it all
    Remark remark = {};
    const char* ofItself = nullptr;   ///< replaces the sentence when the peer is the actor
};

const KindTexts& kindTexts(EventKind kind);

/// A packet in few words: "PROPOSAL 2.6", "vote for S3 (zxid 2.8, round 2)", "LEADERINFO epoch 3". For events about packets.
QString packetText(const Event& event, const MyIds& ids);
/// A packet as part of a sentence, with its numbers: "PROPOSAL 2.6", "a vote for S3 (zxid 2.8, round 2)", "a request".
QString packetPhrase(const Event& event, const MyIds& ids);
/// A type of packet with its article: "an ACK packet", "a vote".
QString packetNoun(MessageType type);

}  // namespace zab
