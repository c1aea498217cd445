// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/clock.h"

#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <ctime>

namespace zab::tests::clock {
namespace {

using namespace std::chrono;

thread_local bool isTakenOver = false;
static_assert(std::is_trivially_destructible_v<decltype(isTakenOver)>);
nanoseconds passed{}, perLook{};
sys_seconds firstDate = sys_days(2027y / March / 1) + 9h;

timespec look(bool isDate) {
    passed += perLook;
    const nanoseconds now = passed + (isDate ? firstDate.time_since_epoch() : 1h);
    return {duration_cast<seconds>(now).count(), (now % 1s).count()};
}

}  // namespace

void takeOver() { isTakenOver = true; }

milliseconds elapsed() { return duration_cast<milliseconds>(passed); }

void advance(nanoseconds time) { passed += time; }

void skipDays(int count) { firstDate += days(count); }

void setTimePerLook(nanoseconds time) { perLook = time; }

// The dynamic linker prefers these two to the C library's, also for Qt and the C++ library.
extern "C" {

[[gnu::visibility("default")]] int clock_gettime(clockid_t id, timespec* now) noexcept {
    if (!isTakenOver || (id != CLOCK_MONOTONIC && id != CLOCK_REALTIME))
        return static_cast<int>(syscall(SYS_clock_gettime, id, now));
    *now = look(id == CLOCK_REALTIME);
    return 0;
}

[[gnu::visibility("default")]] int gettimeofday(timeval* now, void* /*zone*/) noexcept {
    timespec exact{};
    const int result = clock_gettime(CLOCK_REALTIME, &exact);
    *now = {exact.tv_sec, exact.tv_nsec / 1000};
    return result;
}
}

}  // namespace zab::tests::clock
