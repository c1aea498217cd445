// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/screen_awake.h"

#include <windows.h>

#include <string>

namespace zab::platform {

struct ScreenAwake::Request {
    HANDLE handle = INVALID_HANDLE_VALUE;
};

ScreenAwake::ScreenAwake(const QString& reason, const QString&) : m_request(std::make_unique<Request>()) {
    std::wstring text = reason.toStdWString();
    REASON_CONTEXT context{};
    context.Version = POWER_REQUEST_CONTEXT_VERSION;
    context.Flags = POWER_REQUEST_CONTEXT_SIMPLE_STRING;
    context.Reason.SimpleReasonString = text.data();
    m_request->handle = PowerCreateRequest(&context);
    if (m_request->handle == INVALID_HANDLE_VALUE) return;
    PowerSetRequest(m_request->handle, PowerRequestDisplayRequired);
    PowerSetRequest(m_request->handle, PowerRequestSystemRequired);  // The first request alone does not prevent sleep.
}

ScreenAwake::~ScreenAwake() {
    if (m_request->handle == INVALID_HANDLE_VALUE) return;
    PowerClearRequest(m_request->handle, PowerRequestSystemRequired);
    PowerClearRequest(m_request->handle, PowerRequestDisplayRequired);
    CloseHandle(m_request->handle);
}

}  // namespace zab::platform
