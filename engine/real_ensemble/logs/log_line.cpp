// SPDX-License-Identifier: GPL-3.0-or-later
// Takes one line apart. Layouts differ in the order of the same few parts, so the parts are recognized by their looks.
#include "engine/real_ensemble/logs/log_line.h"

#include "engine/real_ensemble/logs/json_record.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace zab::real {

namespace {

using scan::kNowhere;
constexpr std::size_t kLongestPrefix = 256;

bool readLevel(std::string_view word, LogLine& line) {
    if (word.size() == 4 && scan::begins(word, "INFO")) return true;
    if (word == "DEBUG" || word == "TRACE" || word == "info" || word == "debug") return true;
    line.isError = word == "ERROR" || word == "FATAL" || word == "error";
    line.isWarning = line.isError || word == "WARN" || word == "WARNING" || word == "warn";
    return line.isWarning;
}

/// Takes "[...]", in which brackets may nest.
bool takeBrackets(std::string_view& text, std::string_view& content) {
    if (!text.starts_with('[')) return false;
    std::size_t open = 0, close = 0;
    do {
        close = text.find(']', close + 1);
        if (close == kNowhere) return false;
        open = std::string_view(text.data(), close).find('[', open + 1);
    } while (open != kNowhere);
    content = std::string_view(text.data() + 1, close - 1);
    text.remove_prefix(close + 1);
    return true;
}

/// Returns whether `content` has ZooKeeper's own layout, "thread:Class@123".
bool readThread(std::string_view content, LogLine& line) {
    if (line.thread.empty()) line.thread = content;
    std::size_t at = content.size();
    while (at > 0 && (isDigit(content[at - 1]) || content[at - 1] == '?' || content[at - 1] == '-')) --at;
    if (at == 0 || content[at - 1] != '@') return false;
    const std::size_t colon = scan::findLast(content.substr(0, at), ':');
    if (colon == kNowhere) return false;
    line.thread = content.substr(0, colon);
    line.logger = content.substr(colon + 1, at - colon - 2);
    return true;
}

/// Kafka and Strimzi: "message (logger)" and "message (logger) [thread]".
bool readLoggerBehind(std::string_view text, LogLine& line) {
    if (!text.ends_with(')') && !text.ends_with(']')) return false;
    const std::size_t first = text.ends_with(')') ? scan::findLast(text, '(') : text.find('(');
    // A shortcut for most lines, which saves checking each letter of a long name.
    if (first != kNowhere && first > 0 && text.ends_with(')') &&
        scan::begins(text.substr(first - 1), " (org.apache.zookeeper.server.")) {
        line.logger = text.substr(first + 1, text.size() - first - 2);
        line.message = scan::trimmed(text.substr(0, first));
        return true;
    }
    for (std::size_t at = first; at != kNowhere; at = text.find('(', at + 1)) {
        if (at > 0 && text[at - 1] != ' ') continue;
        std::string_view rest = text.substr(at + 1);
        const std::string_view name = scan::takeName(rest);
        if (scan::findNear(name, '.') == kNowhere || !scan::isLetter(name.front()) || !scan::take(rest, ")")) continue;
        scan::skipBlanks(rest);
        std::string_view thread = line.thread;
        takeBrackets(rest, thread);
        if (!rest.empty()) continue;
        line.thread = thread;
        line.logger = name;
        line.message = scan::trimmed(text.substr(0, at));
        return true;
    }
    return false;
}

/// Huawei: "thread | message | package.Class.method(Class.java:93)".
bool readPartsBetweenBars(std::string_view text, LogLine& line) {
    if (!text.ends_with(')')) return false;
    const std::size_t first = text.find(" | "), last = text.rfind(" | ");
    if (first == last || first + 3 > last) return false;
    std::string_view place = text.substr(last + 3);
    const std::string_view method = scan::takeName(place);
    const std::size_t dot = scan::findLast(method, '.');
    if (dot == kNowhere || !scan::contains(place, ".java:")) return false;
    line.thread = text.substr(0, first);
    line.message = scan::trimmed(text.substr(first + 3, last - first - 3));
    line.logger = method.substr(0, dot);
    return true;
}

/// Hadoop and Pulsar: "quorum.QuorumPeer: message" and "org.apache.zookeeper.server.quorum.QuorumPeer - message".
void takeLoggerInFront(std::string_view& text, LogLine& line) {
    std::string_view rest = text;
    const std::string_view name = scan::takeName(rest);
    const std::size_t dot = scan::findLast(name, '.');
    if (dot == kNowhere || dot + 1 == name.size() || !scan::isUpper(name[dot + 1])) return;
    std::string_view place;
    takeBrackets(rest, place);
    if (scan::hasShape(rest, "(0")) scan::takeWord(rest);  // a line number
    if (scan::hasShape(rest, ":0") || scan::hasShape(rest, "@0")) scan::takeWord(rest);
    scan::take(rest, ":");
    scan::skipBlanks(rest);
    line.logger = name;
    text = rest;
}

LogLine::Writer writerOf(const LogLine& line, bool hasOwnLayout) {
    using Writer = LogLine::Writer;
    const std::string_view logger = line.logger;
    if (scan::begins(logger, "o.a.z.s.")) return Writer::Server;
    // The client library logs under the same package, in the logs of Kafka, HBase and every other user.
    if (scan::begins(line.message, "Client environment:")) return Writer::Other;
    if (scan::begins(logger, "org.apache.zookeeper.server.") || scan::contains(logger, "zookeeper.server.") ||
        scan::begins(logger, "quorum."))
        return Writer::Server;
    const std::size_t dot = scan::findLast(logger, '.');
    const std::string_view name = logger.substr(dot + 1);
    if (scan::begins(name, "Client") || name == "ZooKeeper" || name == "StaticHostProvider") return Writer::Other;
    if (scan::contains(line.thread, "-SendThread") || line.thread.ends_with("-EventThread")) return Writer::Other;
    // zkCli has the layout of a server, and these classes serve both.
    if (name == "X509Util" || name == "ServiceUtils" || scan::begins(logger, "o.a.z.")) return Writer::Untold;
    if (hasOwnLayout) return Writer::Server;
    if (scan::begins(logger, "org.apache.zookeeper.") || scan::begins(logger, "org.eclipse.jetty."))
        return Writer::Untold;
    if (logger.find('.') != dot) return Writer::Other;
    // Hadoop's layout keeps only the last part of the package.
    for (const std::string_view part : {"ZooKeeperServer", "ServerCnxn", "FileTxn", "SessionTrackerImpl", "ZKDatabase"})
        if (scan::contains(name, part)) return Writer::Server;
    return Writer::Untold;
}

MyId idInThread(std::string_view thread) {
    MyId id = kNoServer;
    // A standalone server numbers these threads 0, so only a nonzero number identifies a server.
    if (thread.empty()) return id;
    for (const std::string_view name : {"SyncThread:", "CommitProcessor:", "ProcessThread(sid:",
                                        "FollowerRequestProcessor:", "ObserverRequestProcessor:"})
        if (scan::take(thread, name)) return scan::takeNumber(thread, id) && id != 0 ? id : kNoServer;
    thread.remove_prefix(std::min(thread.find('['), thread.size()));
    return scan::take(thread, "[myid=") && scan::takeNumber(thread, id) ? id : kNoServer;
}

/// Takes the level and the bracketed fields around it. Returns whether there is a level.
bool takeHeading(std::string_view& text, LogLine& line, bool& hasOwnLayout) {
    if (text.size() > 6 && scan::begins(text, " INFO ") && scan::isLetter(text[6]))  // a shortcut for Kafka's lines
        return scan::take(text, " INFO ");
    hasOwnLayout = scan::take(text, " [myid:] - ");  // a shortcut for most lines since 3.8
    bool hasLevel = false;
    for (int part = hasOwnLayout ? 2 : 0; part < 8 && line.logger.empty(); ++part) {
        scan::skipBlanks(text);
        if (scan::take(text, "- ") || scan::take(text, "| ")) continue;
        std::string_view content;
        if (takeBrackets(text, content)) {
            if (scan::take(content, "myid:")) {
                hasOwnLayout = true;
                scan::takeNumber(content, line.id);
            } else if (!hasLevel && readLevel(scan::trimmed(content), line)) {
                hasLevel = true;
            } else if (readThread(content, line)) {
                hasOwnLayout = true;
            }
        } else if (hasLevel) {
            break;
        } else {
            std::string_view rest = text;
            if (hasLevel = readLevel(scan::takeWhile(rest, scan::isLetter), line); !hasLevel) return false;
            text = rest;
        }
    }
    return hasLevel;
}

/// `text` follows the stamp. Without a level, only "[myid:1]" shows that it is a record.
bool readRecord(std::string_view text, LogLine& line) {
    bool hasOwnLayout = false;
    if (!takeHeading(text, line, hasOwnLayout)) {
        scan::skipBlanks(text);
        if (!hasOwnLayout || scan::hasShape(text, "0000-00-00")) {
            line.id = kNoServer;
            line.thread = line.logger = {};
            return false;
        }
        line.hasLevel = false;
    }
    if (!line.logger.empty() || !(readLoggerBehind(text, line) || readPartsBetweenBars(text, line))) {
        if (line.logger.empty()) takeLoggerInFront(text, line);
        scan::skipBlanks(text);
        if (text == "-" || scan::begins(text, "- ")) text.remove_prefix(1);
        line.message = scan::trimmed(text);
    }
    if (line.id == kNoServer) line.id = idInThread(line.thread);
    line.writer = writerOf(line, hasOwnLayout);
    line.type = LogLine::Type::Record;
    return true;
}

bool readStampedRecord(std::string_view text, LogLine& line, LogStampReader& stamps, HeadingCache* headings = nullptr) {
    const bool isInBrackets = scan::take(text, "[");
    if (!stamps.take(text, line.stamp)) return false;
    if (isInBrackets) scan::take(text, "]");
    const bool isCached = headings != nullptr && scan::begins(text, " [myid:");
    if (isCached && headings->read(text, line)) return true;
    if (!readRecord(text, line)) return false;
    if (isCached) headings->remember(text, line);
    return true;
}

/// A collector's stamp with a zone tells the zone of the server's own stamp, if both name the same moment.
void takeZoneFrom(const LogStamp& outer, LogStamp& inner) {
    constexpr WallTime kQuarter = 900'000, kDelay = 60'000;
    if (!outer.hasZone || inner.hasZone) return;
    const WallTime ahead = inner.time - outer.time;
    const WallTime zone = (ahead + (ahead < 0 ? -kQuarter : kQuarter) / 2) / kQuarter * kQuarter;
    if (std::abs(ahead - zone) <= kDelay && std::abs(zone) <= 56 * kQuarter) inner = {inner.time - zone, true};
}

/// What syslog writes after its stamp: "zk1 zkServer.sh[801]: ".
bool takeHostAndProgram(std::string_view& text, LogLine& line) {
    std::string_view rest = text;
    const std::string_view host = scan::takeWord(rest);
    if (host.empty() || host == "Caused" || host.ends_with(':') || !scan::take(rest, " ")) return false;
    if (!scan::takeWord(rest).ends_with(':')) return false;
    scan::take(rest, " ");
    line.origin = host;
    text = rest;
    return true;
}

/// Takes one thing that a tool has put in front of the line.
bool takePrefix(std::string_view& text, LogLine& line, LogStamp& outer, LogStampReader& stamps) {
    std::string_view rest = text;
    if (stamps.take(rest, outer)) {
        if (!rest.empty()) rest.remove_prefix(1);
        if (!scan::take(rest, "stdout F ") && !scan::take(rest, "stderr F ")) takeHostAndProgram(rest, line);
    } else if (scan::begins(rest, "[pod/")) {
        if (!takeBrackets(rest, line.origin)) return false;
        scan::take(rest, " ");
    } else if (!scan::take(rest, "> ") && !scan::take(rest, "! ") && !scan::take(rest, "\xef\xbb\xbf")) {
        const std::string_view word = scan::takeWord(rest);
        if (word.empty()) return false;
        scan::skipBlanks(rest);
        if (scan::take(rest, "| ") || (rest == "|" && scan::take(rest, "|"))) {  // Docker Compose
            line.origin = word;
        } else if (scan::hasShape(rest, "0 00:00:00") || scan::hasShape(rest, "00 00:00:00")) {  // syslog
            rest.remove_prefix(rest.find(':'));
            scan::takeWord(rest);
            if (!scan::take(rest, " ") || !takeHostAndProgram(rest, line)) return false;
        } else {  // Kibana: a date in words, a time and a tab
            const std::size_t tab = text.substr(0, 48).find('\t');
            if (tab == kNowhere || tab < 12 || !scan::hasShape(text.substr(tab - 12), "00:00:00.000")) return false;
            rest = text.substr(tab + 1);
        }
    }
    text = rest;
    return true;
}

/// A record behind a prefix of no known shape, such as grep's "zk1.log:17:".
bool readRecordFurtherIn(std::string_view text, LogLine& line, LogStampReader& stamps) {
    const std::string_view front = text.substr(0, kLongestPrefix);
    for (std::size_t dash = front.find('-', 5); dash != kNowhere; dash = front.find('-', dash + 1)) {
        const std::size_t at = text[dash - 5] == '[' ? dash - 5 : dash - 4;
        if (!readStampedRecord(text.substr(at), line, stamps)) continue;
        std::string_view prefix = scan::trimmed(text.substr(0, at));
        std::string_view name = scan::takeWord(prefix);
        name = name.substr(0, name.find(':', 2));
        if (line.origin.empty() && std::ranges::any_of(name, scan::isLetter) && !scan::contains(prefix, ":"))
            line.origin = name;
        return true;
    }
    return false;
}

bool isExceptionHead(std::string_view text) {
    if (scan::begins(text, "Caused by: ") || scan::begins(text, "Exception in thread ")) return true;
    if (scan::begins(text, "Exception: java.") || scan::begins(text, "Terminating due to java.")) return true;
    const std::string_view name = scan::takeName(text);
    if (!text.empty() && text.front() != ':') return false;
    return name.ends_with("Exception") || (name.ends_with("Error") && scan::contains(name, "."));
}

LogLine::Type typeOfOtherLine(std::string_view text) {
    using Type = LogLine::Type;
    if (text.empty()) return Type::Blank;
    if (scan::begins(text, "at ") && scan::findLast(text, '(') != kNowhere) return Type::Frame;
    if (scan::hasShape(text, "... 0") || scan::begins(text, "Suppressed: ")) return Type::Frame;
    if (isExceptionHead(text)) return Type::Exception;
    if (scan::begins(text, "```") || scan::begins(text, "~~~")) return Type::Divider;
    if (scan::begins(text, "==> ") && text.ends_with(" <==")) return Type::Divider;
    for (const std::string_view known :
         {"ZooKeeper JMX enabled", "JMX enabled by default", "Using config: ", "Starting zookeeper ...",
          "SLF4J: ", "-- Logs begin", "-- Journal begins", "-- Boot ", "-- Reboot", "Attaching to ", "/usr/bin/java"})
        if (scan::begins(text, known)) return Type::Blank;
    return scan::hasShape(text, "zookeeper 00:00:00.00") ? Type::Blank : Type::Unknown;  // Bitnami's start script
}

std::string_view withoutColors(std::string_view text, std::string& buffer) {
    std::size_t at = text.find('\x1b');
    if (at == kNowhere) return text;
    buffer.clear();
    for (; at != kNowhere; at = text.find('\x1b')) {
        buffer.append(text.substr(0, at));
        text.remove_prefix(at + 1);
        if (!scan::take(text, "[")) continue;
        scan::takeWhile(text, [](char c) { return isDigit(c) || c == ';' || c == '?'; });
        if (!text.empty()) text.remove_prefix(1);
    }
    return buffer.append(text);
}

/// Reads a timestamp that is a formatted date, or seconds or milliseconds since 1970.
std::optional<LogStamp> stampOf(const JsonLogRecord& record, LogStampReader& stamps) {
    std::string_view time = record.time, fraction = record.nanoseconds;
    if (LogStamp stamp; stamps.take(time, stamp)) return stamp;
    std::int64_t number = 0, nanoseconds = 0;
    if (!scan::takeNumber(time, number) || number > 99'999'999'999'999) return std::nullopt;
    if (number > 99'999'999'999) return LogStamp{number, true};
    if (scan::hasShape(time, ".000")) fraction = time.substr(1, 3);
    scan::takeNumber(fraction, nanoseconds);
    return LogStamp{number * 1000 + (time.empty() ? nanoseconds / 1'000'000 : nanoseconds) % 1000, true};
}

}  // namespace

LogLine::LogLine() = default;

LogLine LogLineParser::parse(std::string_view text, bool mayHaveColors) {
    LogLine line;
    line.text = mayHaveColors ? withoutColors(text, m_plain) : text;
    parseInto(line.text, line, true);
    return line;
}

std::size_t LogLineParser::searchSecondRecord(std::string_view text) {
    constexpr std::size_t kLongestHeading = 300;
    if (text.starts_with('{') || text.ends_with('}')) return kNowhere;  // JSON may wrap a whole line
    bool hasFirst = false;
    for (std::size_t dash = text.find('-', 4); dash != kNowhere; dash = text.find('-', dash + 1)) {
        if (!scan::hasShape(text.substr(dash - 4), "0000-00-00")) continue;
        const std::size_t at = dash > 4 && text[dash - 5] == '[' ? dash - 5 : dash - 4;
        if (LogLine line; !readStampedRecord(text.substr(at, kLongestHeading), line, m_outerStamps)) continue;
        if (std::exchange(hasFirst, true)) return at;
    }
    return kNowhere;
}

void LogLineParser::parseInto(std::string_view text, LogLine& line, bool mayBeJson) {
    LogStamp outer;
    for (int prefixes = 0; prefixes < 6; ++prefixes) {
        text = scan::trimmed(text);
        if (scan::begins(text, "at ")) break;
        if (mayBeJson && text.starts_with('{')) return parseJson(text, line);
        if (readStampedRecord(text, line, m_stamps, &m_headings)) return takeZoneFrom(outer, line.stamp);
        if (!takePrefix(text, line, outer, m_outerStamps)) break;
    }
    line.message = text;
    line.type = typeOfOtherLine(text);
    if (line.type == LogLine::Type::Unknown) readRecordFurtherIn(text, line, m_stamps);
}

void LogLineParser::parseJson(std::string_view text, LogLine& line) {
    const JsonLogRecord record = splitJsonLogRecord(text);
    if (record.message.data() == nullptr) return;
    if (line.origin.empty()) line.origin = record.host;
    std::string_view message = withoutJsonEscapes(record.message, m_unescaped[0]);
    const std::size_t end = std::min(message.find('\n'), message.size());
    line.trace = record.trace.empty() ? message.substr(end) : withoutJsonEscapes(record.trace, m_unescaped[1]);
    message = message.substr(0, end);
    const std::optional<LogStamp> stamp = stampOf(record, m_outerStamps);
    if (record.logger.empty()) {  // a collector may have wrapped a whole line
        parseInto(message, line, false);
        if (line.type == LogLine::Type::Record && stamp) takeZoneFrom(*stamp, line.stamp);
        if (line.type != LogLine::Type::Unknown) return;
    }
    if (!stamp || !readLevel(scan::trimmed(record.level), line)) return;
    line.type = LogLine::Type::Record;
    line.stamp = *stamp;
    line.thread = record.thread;
    line.logger = record.logger;
    line.message = scan::trimmed(message);
    line.writer = writerOf(line, false);
    if (std::string_view id = record.id; !scan::takeNumber(id, line.id)) line.id = idInThread(line.thread);
}

}  // namespace zab::real
