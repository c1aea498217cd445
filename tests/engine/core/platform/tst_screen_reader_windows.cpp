// SPDX-License-Identifier: GPL-3.0-or-later
// Wine passes no notification on to a reader, so these tests stand in for UI Automation's functions.
#include "engine/core/platform/windows/ui_automation.h"

#include <QTest>

#include <string>
#include <vector>

using namespace zab;

namespace {

struct Notification {
    IRawElementProviderSimple* sender;
    int processing;
    std::wstring words;
};

bool isReaderListening = true;
HWND windowOfSender = nullptr;
std::vector<Notification> notifications;

BOOL WINAPI clientsAreListening() { return isReaderListening ? TRUE : FALSE; }

HRESULT WINAPI hostProviderFromHwnd(HWND window, IRawElementProviderSimple** host) {
    windowOfSender = window;
    *host = nullptr;
    return S_OK;
}

/// A real reader also keeps the sender after the call.
HRESULT WINAPI raiseNotificationEvent(IRawElementProviderSimple* sender, int, int processing, BSTR words, BSTR) {
    void* kept = nullptr;
    const HRESULT result = sender->QueryInterface(__uuidof(IRawElementProviderSimple), &kept);
    notifications.push_back({static_cast<IRawElementProviderSimple*>(kept), processing, words});
    return result;
}

constexpr platform::UiAutomation kStandIn{clientsAreListening, hostProviderFromHwnd, raiseNotificationEvent};

class TestScreenReaderWindows : public QObject {
    Q_OBJECT

private slots:
    void cleanup() {
        isReaderListening = true;
        notifications.clear();
    }

    // Wine 8 lacks the third function.
    void theSystemsFunctionsAreFound() {
        const platform::UiAutomation& system = platform::UiAutomation::ofSystem();
        QVERIFY(system.clientsAreListening && system.hostProviderFromHwnd);
    }

    void aReaderGetsTheWordsFromTheWindow() {
        kStandIn.notify(GetDesktopWindow(), u"S3 是 leader。");
        QCOMPARE(notifications.size(), 1U);
        const Notification& heard = notifications.front();
        QVERIFY(heard.words == L"S3 是 leader。");
        QCOMPARE(heard.processing, 2);  // With NotificationProcessing_All, no announcement replaces another.
        IRawElementProviderSimple* host = nullptr;
        QCOMPARE(heard.sender->get_HostRawElementProvider(&host), S_OK);
        QCOMPARE(windowOfSender, GetDesktopWindow());
        QCOMPARE(heard.sender->Release(), 0UL);
    }

    void nothingIsSentWithoutAWindowAFunctionOrAReader() {
        kStandIn.notify(nullptr, u"S3 leads.");
        platform::UiAutomation{clientsAreListening, hostProviderFromHwnd}.notify(GetDesktopWindow(), u"S3 leads.");
        isReaderListening = false;
        kStandIn.notify(GetDesktopWindow(), u"S3 leads.");
        QVERIFY(notifications.empty());
    }
};

}  // namespace

QTEST_APPLESS_MAIN(TestScreenReaderWindows)
#include "tst_screen_reader_windows.moc"
