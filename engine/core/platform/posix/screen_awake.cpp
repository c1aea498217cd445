// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/screen_awake.h"

#ifdef __APPLE__

namespace zab::platform {

/// macOS has neither D-Bus nor X11, so its screen follows the user's settings.
struct ScreenAwake::Request {};
ScreenAwake::ScreenAwake(const QString&, const QString&) {}
ScreenAwake::~ScreenAwake() = default;

}  // namespace zab::platform

#else

#include <dbus/dbus.h>
#include <xcb/screensaver.h>

#include <array>
#include <future>
#include <optional>
#include <system_error>
#include <thread>
#include <vector>

// Each request has a thread and a connection of its own. Even connecting can block, and the other side ends a request
// when its connection closes, so a crash leaves nothing behind. The threads use no Qt object that the program's exit
// destroys, so nothing has to wait for them.
namespace zab::platform {
namespace {

using Released = std::shared_future<void>;
using BusMessage = std::unique_ptr<DBusMessage, decltype(&dbus_message_unref)>;

struct Inhibitor {
    const char* name;  ///< The service and its interface have the same name.
    const char* path;
    const char* release;
    bool takesFlags;
};

/// KDE and most other desktops offer the first. GNOME offers it only through a helper that need not be running, and
/// Xfce's screen saver does not offer it.
constexpr std::array kInhibitors{
    Inhibitor{"org.freedesktop.ScreenSaver", "/org/freedesktop/ScreenSaver", "UnInhibit", false},
    Inhibitor{"org.gnome.SessionManager", "/org/gnome/SessionManager", "Uninhibit", true},
    Inhibitor{"org.xfce.ScreenSaver", "/org/xfce/ScreenSaver", "UnInhibit", false},
};

/// Returns the reply, or null if the service is missing, refuses or does not answer.
template <class... Arguments>
BusMessage callInhibitor(DBusConnection* bus, const Inhibitor& service, const char* method, Arguments... arguments) {
    constexpr int kPatienceMs = 5000;
    const BusMessage call(dbus_message_new_method_call(service.name, service.path, service.name, method),
                          dbus_message_unref);
    if (!call || !dbus_message_append_args(call.get(), arguments..., DBUS_TYPE_INVALID))
        return {nullptr, dbus_message_unref};
    dbus_message_set_auto_start(call.get(), FALSE);  // Otherwise, the bus could start another desktop's screen saver.
    return {dbus_connection_send_with_reply_and_block(bus, call.get(), kPatienceMs, nullptr), dbus_message_unref};
}

/// Returns the cookie that ends the request.
std::optional<dbus_uint32_t> inhibit(DBusConnection* bus, const Inhibitor& service, const char* reason) {
    const char* program = "zablab";  // Desktops look up the name and the icon in zablab.desktop.
    const dbus_uint32_t noWindow = 0, idleFlag = 8;
    const BusMessage reply =
        service.takesFlags
            ? callInhibitor(bus, service, "Inhibit", DBUS_TYPE_STRING, &program, DBUS_TYPE_UINT32, &noWindow,
                            DBUS_TYPE_STRING, &reason, DBUS_TYPE_UINT32, &idleFlag)
            : callInhibitor(bus, service, "Inhibit", DBUS_TYPE_STRING, &program, DBUS_TYPE_STRING, &reason);
    dbus_uint32_t cookie = 0;
    if (!reply || !dbus_message_get_args(reply.get(), nullptr, DBUS_TYPE_UINT32, &cookie, DBUS_TYPE_INVALID))
        return std::nullopt;
    return cookie;
}

void holdDesktop(const std::string& address, const std::string& reason, const Released& released) {
    DBusConnection* bus = dbus_connection_open_private(address.c_str(), nullptr);
    if (!bus) return;
    if (dbus_bus_register(bus, nullptr)) {
        std::vector<std::pair<Inhibitor, dbus_uint32_t> > granted;
        for (const Inhibitor& service : kInhibitors)
            if (const auto cookie = inhibit(bus, service, reason.c_str())) granted.emplace_back(service, *cookie);
        released.wait();
        for (const auto& [service, cookie] : granted)
            callInhibitor(bus, service, service.release, DBUS_TYPE_UINT32, &cookie);
    }
    dbus_connection_close(bus);
    dbus_connection_unref(bus);
}

/// An X server has a saver of its own, which is the only one under a plain window manager.
void holdXServer(const std::string& display, const Released& released) {
    xcb_connection_t* server = xcb_connect(display.c_str(), nullptr);
    const xcb_query_extension_reply_t* saver = xcb_get_extension_data(server, &xcb_screensaver_id);
    if (saver && saver->present) {
        xcb_screensaver_suspend(server, 1);
        xcb_flush(server);
        released.wait();
    }
    xcb_disconnect(server);
}

/// libdbus could find the bus itself, but it would start a new one where there is none.
std::string sessionBusAddress() {
    const QByteArray named = qgetenv("DBUS_SESSION_BUS_ADDRESS"), folder = qgetenv("XDG_RUNTIME_DIR");
    if (!named.isEmpty() || folder.isEmpty()) return named.toStdString();
    return "unix:path=" + folder.toPercentEncoding("/", "~").toStdString() + "/bus";
}

}  // namespace

struct ScreenAwake::Request {
    std::promise<void> release;
};

ScreenAwake::ScreenAwake(const QString& reason, const QString& qtPlatform) : m_request(std::make_unique<Request>()) {
    const Released released = m_request->release.get_future().share();
    try {
        std::thread(holdDesktop, sessionBusAddress(), reason.toStdString(), released).detach();
        // On Wayland, a connection would only start Xwayland.
        if (qtPlatform == u"xcb") std::thread(holdXServer, qgetenv("DISPLAY").toStdString(), released).detach();
    } catch (const std::system_error&) {
        return;  // A system that has no thread to spare has refused.
    }
}

ScreenAwake::~ScreenAwake() { m_request->release.set_value(); }

}  // namespace zab::platform

#endif
