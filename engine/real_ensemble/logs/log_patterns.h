// SPDX-License-Identifier: GPL-3.0-or-later
// What ZooKeeper's messages mean. The table of all patterns is in log_patterns.cpp.
#pragma once

#include "engine/real_ensemble/logs/log_facts.h"

#include <span>
#include <string_view>

namespace zab::real {

struct LogPattern {
    /// What becomes of a line, beyond a fact of `kind`.
    enum class Use : std::uint8_t {
        LogFact,
        FactWithException,  ///< the exception below it becomes the fact's text
        LateStart,          ///< a start, unless the first line of the process is there
        Identity,           ///< no fact; it only tells who wrote it
        Release,            ///< no fact; text = the release
        Standalone,         ///< no fact; the server has no ensemble
        Reason,             ///< no fact; why the same thread is about to lose its learner
        ReasonForAny,       ///< no fact; why another thread is about to lose its learner
        LostWhom,           ///< no fact; peer = the learner that was just lost
    };

    /// The beginning of a message. A blank stands for any number of blanks, {*} for anything, {end} for the end, and
    /// any other name in braces for the field of LogFact that it fills; {me} is the writer's id.
    std::string_view words;
    FactKind kind = FactKind::Trouble;
    Use use = Use::LogFact;
    std::string_view text = {};  ///< the fact's text if `words` has no {text}; "=" stands for the whole message
};

struct LogMatch {
    const LogPattern* pattern = nullptr;
    FactValues fact;
    std::vector<MyId> servers;
    std::string_view text;
    MyId me = kNoServer;
};

std::span<const LogPattern> logPatterns();
/// Fills `match` from the first pattern that fits the beginning of the message.
bool matchLogMessage(std::string_view message, LogMatch& match);

}  // namespace zab::real
