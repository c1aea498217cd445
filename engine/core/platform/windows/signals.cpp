// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/signals.h"

#include <windows.h>

#include <atomic>

namespace zab::platform {
namespace {

std::atomic<bool> isAskedToStop = false;

/// Runs in a thread of its own. FALSE lets Windows end the process.
BOOL WINAPI noteConsoleEvent(DWORD event) {
    const bool isFirst = !isAskedToStop.exchange(true);
    if (event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT) return isFirst ? TRUE : FALSE;
    // The console is closing. The process ends when this returns, or after a few seconds, so let it finish its files.
    Sleep(INFINITE);
    return TRUE;
}

/// QProcess::terminate() posts WM_CLOSE to the main thread. The hook sees it whoever takes it from the queue.
LRESULT CALLBACK noteCloseMessage(int code, WPARAM removal, LPARAM message) {
    if (code >= 0 && reinterpret_cast<const MSG*>(message)->message == WM_CLOSE) isAskedToStop = true;
    return CallNextHookEx(nullptr, code, removal, message);
}

}  // namespace

void deferSignals() {
    static bool isDeferred = false;
    if (isDeferred) return;
    isDeferred = true;
    SetConsoleCtrlHandler(noteConsoleEvent, TRUE);
    SetWindowsHookExW(WH_GETMESSAGE, noteCloseMessage, nullptr, GetCurrentThreadId());
}

bool isInterrupted() {
    constexpr ULONGLONG kCheckEveryMs = 50;
    static ULONGLONG checked = 0;
    if (const ULONGLONG now = GetTickCount64(); now - checked >= kCheckEveryMs) {
        checked = now;
        MSG message{};
        if (PeekMessageW(&message, nullptr, WM_CLOSE, WM_CLOSE, PM_REMOVE | PM_QS_POSTMESSAGE)) isAskedToStop = true;
    }
    return isAskedToStop;
}

void endIfInterrupted() {
    if (isAskedToStop) ExitProcess(STATUS_CONTROL_C_EXIT);
}

// Windows reports all of these as errors of the call, never as signals.
void letWritesFail() {}
void outliveTerminal() {}

}  // namespace zab::platform
