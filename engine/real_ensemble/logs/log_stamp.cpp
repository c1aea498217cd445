// SPDX-License-Identifier: GPL-3.0-or-later
// The date and time in front of a log line.
#include "engine/real_ensemble/logs/log_stamp.h"

#include "engine/real_ensemble/logs/text/text_scan.h"

#include <chrono>

namespace zab::real {

namespace {

constexpr std::size_t kMinuteLength = 16, kSecondLength = 19;

int twoDigitsAt(std::string_view text, std::size_t at) { return (text[at] - '0') * 10 + (text[at + 1] - '0'); }

void takeZone(std::string_view& text, LogStamp& stamp) {
    stamp.hasZone = scan::take(text, "Z") || scan::take(text, " UTC");
    if (stamp.hasZone) return;
    std::string_view rest = text;
    scan::take(rest, " ");
    const int sign = scan::take(rest, "+") ? 1 : scan::take(rest, "-") ? -1 : 0;
    if (sign == 0 || !scan::hasShape(rest, "00")) return;
    const std::size_t length = scan::hasShape(rest, "00:00") ? 5 : scan::hasShape(rest, "0000") ? 4 : 2;
    const WallTime minutes = twoDigitsAt(rest, 0) * 60 + (length > 2 ? twoDigitsAt(rest, length - 2) : 0);
    stamp = {stamp.time - sign * minutes * 60'000, true};
    text = rest.substr(length);
}

}  // namespace

bool LogStampReader::readMinute(std::string_view text) {
    using namespace std::chrono;
    if (!scan::hasShape(text, text[4] == '/' ? "0000/00/00" : "0000-00-00")) return false;
    if ((text[10] != ' ' && text[10] != 'T') || !scan::hasShape(text.substr(11), "00:00")) return false;
    const year_month_day date{year(twoDigitsAt(text, 0) * 100 + twoDigitsAt(text, 2)),
                              month(static_cast<unsigned>(twoDigitsAt(text, 5))),
                              day(static_cast<unsigned>(twoDigitsAt(text, 8)))};
    const int hour = twoDigitsAt(text, 11), minute = twoDigitsAt(text, 14);
    if (!date.ok() || date.year() < year(1970) || hour > 23 || minute > 59) return false;
    const WallTime dayNumber = sys_days(date).time_since_epoch().count();
    m_minute = ((dayNumber * 24 + hour) * 60 + minute) * 60'000;
    text.copy(m_minuteText.data(), kMinuteLength);
    return true;
}

bool LogStampReader::take(std::string_view& text, LogStamp& stamp) {
    if (text.size() < kSecondLength || !scan::hasShape(text.substr(kMinuteLength), ":00")) return false;
    if (!scan::begins(text, {m_minuteText.data(), kMinuteLength}) && !readMinute(text)) return false;
    const WallTime second = twoDigitsAt(text, kMinuteLength + 1);
    if (second > 60) return false;
    std::string_view rest = text.substr(kSecondLength);
    WallTime milliseconds = 0;
    if (scan::hasShape(rest, ",0") || scan::hasShape(rest, ".0")) {
        rest.remove_prefix(1);
        const std::string_view digits = scan::takeWhile(rest, isDigit);
        for (std::size_t i = 0; i < 3; ++i)
            milliseconds = milliseconds * 10 + (i < digits.size() ? digits[i] - '0' : 0);
    }
    stamp.time = m_minute + second * 1000 + milliseconds;
    text = rest;
    takeZone(text, stamp);
    return true;
}

}  // namespace zab::real
