// SPDX-License-Identifier: GPL-3.0-or-later
// The date and time in front of a log line.
#include "engine/logs/log_stamp.h"

#include "engine/logs/text_scan.h"

#include <chrono>

namespace zab::real {

namespace {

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

bool takeLogStamp(std::string_view& text, LogStamp& stamp) {
    using namespace std::chrono;
    if (text.size() < 19 || !scan::hasShape(text, text[4] == '/' ? "0000/00/00" : "0000-00-00")) return false;
    if ((text[10] != ' ' && text[10] != 'T') || !scan::hasShape(text.substr(11), "00:00:00")) return false;
    const year_month_day date{year(twoDigitsAt(text, 0) * 100 + twoDigitsAt(text, 2)),
                              month(static_cast<unsigned>(twoDigitsAt(text, 5))),
                              day(static_cast<unsigned>(twoDigitsAt(text, 8)))};
    const int hour = twoDigitsAt(text, 11), minute = twoDigitsAt(text, 14), second = twoDigitsAt(text, 17);
    if (!date.ok() || date.year() < year(1970) || hour > 23 || minute > 59 || second > 60) return false;
    const WallTime dayNumber = sys_days(date).time_since_epoch().count();
    stamp.time = (((dayNumber * 24 + hour) * 60 + minute) * 60 + second) * 1000;
    text.remove_prefix(19);
    if (text.size() > 1 && (text[0] == ',' || text[0] == '.') && scan::isDigit(text[1])) {
        text.remove_prefix(1);
        WallTime weight = 100;
        for (const char digit : scan::takeWhile(text, scan::isDigit)) {
            stamp.time += weight * (digit - '0');
            weight /= 10;
        }
    }
    takeZone(text, stamp);
    return true;
}

}  // namespace zab::real
