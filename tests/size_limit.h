// SPDX-License-Identifier: GPL-3.0-or-later
// A stand-in for a full disk.
#pragma once

#ifndef _WIN32
#include <sys/resource.h>

#include <csignal>
#endif

namespace zab::tests {

/// While this lives, no file can grow beyond `bytes`.
class SizeLimit {
public:
#ifdef _WIN32
    static constexpr bool kIsAvailable = false;
    explicit SizeLimit(unsigned) {}
#else
    static constexpr bool kIsAvailable = true;
    explicit SizeLimit(unsigned bytes) {
        std::signal(SIGXFSZ, SIG_IGN);
        getrlimit(RLIMIT_FSIZE, &m_usual);
        const rlimit limit{bytes, m_usual.rlim_max};
        setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~SizeLimit() { setrlimit(RLIMIT_FSIZE, &m_usual); }

private:
    rlimit m_usual{};
#endif
};

}  // namespace zab::tests
