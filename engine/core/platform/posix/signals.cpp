// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/signals.h"

#include <csignal>
#include <initializer_list>

namespace zab::platform {
namespace {

volatile std::sig_atomic_t notedSignal = 0;

extern "C" void noteSignal(int signal) {
    notedSignal = signal;
    std::signal(signal, SIG_DFL);
}

}  // namespace

void deferSignals() {
    for (const int signal : {SIGINT, SIGTERM})
        if (std::signal(signal, noteSignal) == SIG_IGN) std::signal(signal, SIG_IGN);
}

bool isInterrupted() { return notedSignal != 0; }

void endIfInterrupted() {
    if (isInterrupted()) std::raise(notedSignal);
}

void letWritesFail() { std::signal(SIGXFSZ, SIG_IGN); }

void outliveTerminal() {
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGTTIN, SIG_IGN);
}

}  // namespace zab::platform
