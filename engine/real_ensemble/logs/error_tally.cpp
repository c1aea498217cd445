// SPDX-License-Identifier: GPL-3.0-or-later
// A warning is quoted unless it is known to be routine, so a message that nobody foresaw is never lost.
#include "engine/real_ensemble/logs/error_tally.h"

#include "engine/real_ensemble/logs/log_piece.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <utility>

namespace zab::real {

namespace {

/// Healthy servers log these, or they only accompany an election or a lost connection that the facts show.
constexpr std::string_view kRoutineWarnings[] = {
    "maxCnxns is not configured",
    "is relative. Prepend ./",
    "No server failure will be tolerated",
    "Non-optimial configuration",  // ZooKeeper's spelling
    "Non-optimal configuration",
    "contextPath ends with /",
    "Empty contextPath",
    "Connection request from old client",
    "PeerState set to ",
    "Restarting Leader Election",
    "Cannot open channel to",
    "Connection broken for id",
    "Interrupting SendWorker",
    "Send worker leaving thread",
    "Interrupted while waiting for message on queue",
    "Exception when using channel",
    "Unexpected exception, tries=",
    "Failed connect to ",
    "Cannot send TRUNC to peer",
    "Unhandled scenario for peer sid",
    "Unhandled proposal scenario",
    "First is 0x",
    "Got zxid 0x",
    "Either no config or no quorum defined",
};

/// These warnings say nothing themselves, and are as routine as their exception.
constexpr std::string_view kExceptionCarriers[] = {
    "Unexpected exception",
    "Unexpected Exception",
    "Ignoring unexpected",
    "caught end of stream exception",
    "Exception caught",
    "Exception while shutting down acceptor",
    "Closing connection to leader",
    "Exception while sending packets in LearnerHandler",
};

/// How connections and threads ordinarily end.
constexpr std::string_view kRoutineExceptions[] = {
    "EndOfStreamException",
    "ConnectException",
    "Socket closed",
    "Socket is closed",
    "SocketTimeoutException",
    "InterruptedException",
    "CancelledKeyException",
    "ClosedChannelException",
    "AsynchronousCloseException",
    "ZooKeeperServer not running",
    "Connection reset",
    "Broken pipe",
    "Failed connect to ",
    "Channel eof",
    "java.lang.Exception: shutdown ",
    "as it has seen zxid",
    // Java passes on the system's own words for a reset or a broken pipe: first glibc's, then those of Windows.
    "连接被对方重",
    "断开的管道",
    "forcibly closed by the remote host",
    "connection was aborted by the software",
    "远程主机强迫关闭了一个现有的连接",
    "软件中止了一个已建立的连接",
};

/// How the JVM, start scripts, shells, systemd and container tools report an exit, outside of any log record.
constexpr std::string_view kBareExitReasons[] = {
    "the Java Runtime",
    "initialization of VM",
    "create the Java Virtual",
    "load main class",
    "exiting abnormally",
    "FAILED TO ",
    "JAVA_HOME is not set",
    "java: not found",
    "java: command not found",
    "Cannot allocate memory",
    "Killed",
    "Aborted",
    "Segmentation fault",
    "Bus error",
    "core dumped",
    "已杀死",
    "段错误",
    "核心已转储",
    "oom-kill",
    "process exited, code=",
    "exited with code ",
    "exit code ",
    "Exit Code:",
    "CrashLoopBackOff",
};

bool mentionsAny(std::string_view text, std::span<const std::string_view> phrases) {
    return std::ranges::any_of(phrases, [text](std::string_view phrase) { return scan::contains(text, phrase); });
}

bool isBareEndOfFile(std::string_view exception) {
    const std::string_view text = scan::trimmed(exception);
    return text.ends_with("EOFException") || text.ends_with("EOFException: null");
}

/// Before 3.6, the reason for closing a client's connection is part of the message.
bool hasUnusualReasonInline(std::string_view message) {
    return scan::begins(message, "Exception causing close") && !message.ends_with("null") &&
           !mentionsAny(message, kRoutineExceptions);
}

/// Ids, addresses and sizes differ between repetitions of one error.
void appendWithoutNumbers(std::string& wording, std::string_view text) {
    while (!text.empty()) {
        wording += scan::takeWhile(text, [](char c) { return !isDigit(c); });
        scan::takeWhile(text, [](char c) { return isDigit(c) || scan::isLetter(c); });
    }
}

bool isRoutine(const OpenRecord& record) {
    if (!record.isWarning) return true;
    const auto parts = record.parts();
    const std::string_view message = parts.front().text;
    const bool isError = record.severity != QuotedError::Severity::Warning;
    bool isExcused = record.isFact ? !hasUnusualReasonInline(message) : mentionsAny(message, kRoutineWarnings);
    if (!isExcused && !record.isOnlyException &&
        (isError || scan::contains(message, "retries exceeded") || !mentionsAny(message, kExceptionCarriers)))
        return false;
    for (const OpenRecord::Part& exception : record.parts().subspan(record.isOnlyException ? 0 : 1)) {
        // A truncated file ends in the same exception as a closed connection, so the record itself must be routine.
        isExcused = (isExcused && isBareEndOfFile(exception.text)) || mentionsAny(exception.text, kRoutineExceptions);
        if (!isExcused) return false;
    }
    return isExcused;
}

}  // namespace

bool ErrorTally::isBareExitReason(std::string_view line) {
    constexpr std::string_view kCleanExits[] = {"code 0", "Code:    0", "status=0"};
    return mentionsAny(line, kBareExitReasons) && !mentionsAny(line, kCleanExits);
}

void ErrorTally::add(const OpenRecord& record, bool isExplained, const std::string& file) {
    if (record.severity != QuotedError::Severity::Exit && (isExplained || isRoutine(record))) return;
    ++m_errors.records;
    m_wording.clear();
    for (const OpenRecord::Part& part : record.parts()) appendWithoutNumbers(m_wording, part.text);
    auto& places = m_places[static_cast<std::size_t>(record.severity)];
    if (const auto known = places.find(m_wording); known != places.end()) {
        ++m_errors.quotes[known->second].times;
    } else if (places.size() < kMostQuotes) {
        places.emplace(m_wording, m_errors.quotes.size());
        m_errors.quotes.push_back({record.severity, record.quotes(), record.evidence(file), 1});
    }
}

UnexplainedErrors ErrorTally::finish() {
    std::ranges::stable_sort(m_errors.quotes, {}, &QuotedError::severity);
    return std::move(m_errors);
}

}  // namespace zab::real
