// SPDX-License-Identifier: GPL-3.0-or-later
// The part of UI Automation that an announcement needs. MinGW has no import library for it.
#pragma once

#include <ole2.h>
#include <uiautomationcore.h>

#include <string_view>

namespace zab::platform {

/// These are functions of uiautomationcore.dll. One that the system lacks is null.
struct UiAutomation {
    BOOL(WINAPI* clientsAreListening)() = nullptr;
    HRESULT(WINAPI* hostProviderFromHwnd)(HWND, IRawElementProviderSimple**) = nullptr;
    HRESULT(WINAPI* raiseNotificationEvent)(IRawElementProviderSimple*, int kind, int processing, BSTR, BSTR) = nullptr;

    static const UiAutomation& ofSystem();
    void notify(HWND window, std::u16string_view words) const;
};

}  // namespace zab::platform
