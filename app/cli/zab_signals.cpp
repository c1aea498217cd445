// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/zab_signals.h"

#include <csignal>
#include <initializer_list>

namespace zab {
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

void letWritesFail() {
#ifdef SIGXFSZ
    std::signal(SIGXFSZ, SIG_IGN);
#endif
}

}  // namespace zab
