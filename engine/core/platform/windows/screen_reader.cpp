// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/screen_reader.h"

#include "engine/core/platform/windows/ui_automation.h"

#include <atomic>
#include <string>

namespace zab::platform {
namespace {

// MinGW's headers lack NotificationKind_Other and NotificationProcessing_All.
constexpr int kOtherKindOfNotification = 4;
constexpr int kDeliverAllNotifications = 2;

/// A notification needs a sender, and Qt keeps its own providers private. This one stands for the window, because NVDA
/// ignores a sender without one. Readers may hold it and call it from any thread, so it never changes.
class NotificationSender final : public IRawElementProviderSimple {
public:
    NotificationSender(const UiAutomation& automation, HWND window) : m_automation(automation), m_window(window) {}

    HRESULT STDMETHODCALLTYPE QueryInterface(REFIID wanted, void** result) override {
        *result = nullptr;
        if (wanted != __uuidof(IUnknown) && wanted != __uuidof(IRawElementProviderSimple)) return E_NOINTERFACE;
        *result = static_cast<IRawElementProviderSimple*>(this);
        AddRef();
        return S_OK;
    }
    ULONG STDMETHODCALLTYPE AddRef() override { return ++m_references; }
    ULONG STDMETHODCALLTYPE Release() override {
        const ULONG left = --m_references;
        if (left == 0) delete this;
        return left;
    }

    HRESULT STDMETHODCALLTYPE get_ProviderOptions(ProviderOptions* options) override {
        *options = ProviderOptions_ServerSideProvider;
        return S_OK;
    }
    HRESULT STDMETHODCALLTYPE GetPatternProvider(PATTERNID, IUnknown** pattern) override {
        *pattern = nullptr;
        return S_OK;
    }
    /// An empty value tells UI Automation to ask the window.
    HRESULT STDMETHODCALLTYPE GetPropertyValue(PROPERTYID, VARIANT* value) override {
        VariantInit(value);
        return S_OK;
    }
    HRESULT STDMETHODCALLTYPE get_HostRawElementProvider(IRawElementProviderSimple** host) override {
        return m_automation.hostProviderFromHwnd(m_window, host);
    }

private:
    const UiAutomation m_automation;
    HWND m_window;
    std::atomic<ULONG> m_references = 1;
};

template <class Function>
void findInLibrary(HMODULE library, const char* name, Function& function) {
    // GCC allows a cast between types of functions only by way of this one.
    function = reinterpret_cast<Function>(reinterpret_cast<void (*)()>(GetProcAddress(library, name)));
}

}  // namespace

const UiAutomation& UiAutomation::ofSystem() {
    static const UiAutomation functions = [] {
        UiAutomation found;
        HMODULE library = LoadLibraryExW(L"uiautomationcore.dll", nullptr, LOAD_LIBRARY_SEARCH_SYSTEM32);
        if (!library) return found;
        findInLibrary(library, "UiaClientsAreListening", found.clientsAreListening);
        findInLibrary(library, "UiaHostProviderFromHwnd", found.hostProviderFromHwnd);
        findInLibrary(library, "UiaRaiseNotificationEvent", found.raiseNotificationEvent);
        return found;
    }();
    return functions;
}

void UiAutomation::notify(HWND window, std::u16string_view words) const {
    if (!clientsAreListening || !hostProviderFromHwnd || !raiseNotificationEvent) return;
    if (!IsWindow(window) || !clientsAreListening()) return;
    BSTR text = SysAllocString(std::wstring(words.begin(), words.end()).c_str());
    BSTR activity = SysAllocString(L"ZabLab.Announcement");
    auto* sender = new NotificationSender(*this, window);
    if (text && activity)
        raiseNotificationEvent(sender, kOtherKindOfNotification, kDeliverAllNotifications, text, activity);
    sender->Release();
    SysFreeString(activity);
    SysFreeString(text);
}

void announce(std::uintptr_t window, std::u16string_view words) {
    UiAutomation::ofSystem().notify(reinterpret_cast<HWND>(window), words);
}

}  // namespace zab::platform
