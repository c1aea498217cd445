// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/x11_monitors.h"

#ifndef __APPLE__

#include <xcb/randr.h>
#include <QSocketNotifier>

#include <cstdlib>
#include <memory>

namespace zab::platform {
namespace {

/// XCB allocates each reply and each event with malloc().
template <class Reply>
auto owned(Reply* reply) {
    return std::unique_ptr<Reply, decltype(&std::free)>(reply, std::free);
}

X11Monitors monitorsOf(xcb_connection_t* server, xcb_window_t root) {
    X11Monitors monitors;
    const auto reply = owned(xcb_randr_get_monitors_reply(server, xcb_randr_get_monitors(server, root, 1), nullptr));
    if (!reply) return monitors;
    for (auto at = xcb_randr_get_monitors_monitors_iterator(reply.get()); at.rem > 0;
         xcb_randr_monitor_info_next(&at)) {
        const auto name = owned(xcb_get_atom_name_reply(server, xcb_get_atom_name(server, at.data->name), nullptr));
        if (!name) continue;
        monitors.insert(
            QString::fromUtf8(xcb_get_atom_name_name(name.get()), xcb_get_atom_name_name_length(name.get())),
            {at.data->x, at.data->y, at.data->width, at.data->height});
    }
    return monitors;
}

bool knowsMonitors(xcb_connection_t* server) {
    const xcb_query_extension_reply_t* randr = xcb_get_extension_data(server, &xcb_randr_id);
    if (!randr || !randr->present) return false;
    const auto version = owned(xcb_randr_query_version_reply(server, xcb_randr_query_version(server, 1, 5), nullptr));
    return version && std::pair(version->major_version, version->minor_version) >= std::pair(1U, 5U);
}

/// Returns whether there were any.
bool discardEvents(xcb_connection_t* server) {
    bool hadEvents = false;
    while (owned(xcb_poll_for_event(server))) hadEvents = true;
    return hadEvents;
}

}  // namespace

void watchX11Monitors(QObject& owner, const std::function<void(const X11Monitors&)>& tell) {
    int number = 0;
    const std::shared_ptr<xcb_connection_t> server(xcb_connect(nullptr, &number), xcb_disconnect);
    if (xcb_connection_has_error(server.get()) != 0 || !knowsMonitors(server.get())) return;
    xcb_screen_iterator_t screen = xcb_setup_roots_iterator(xcb_get_setup(server.get()));
    for (; number > 0; --number) xcb_screen_next(&screen);
    const xcb_window_t root = screen.data->root;
    xcb_randr_select_input(server.get(), root, XCB_RANDR_NOTIFY_MASK_SCREEN_CHANGE | XCB_RANDR_NOTIFY_MASK_CRTC_CHANGE);
    auto* notifier = new QSocketNotifier(xcb_get_file_descriptor(server.get()), QSocketNotifier::Read, &owner);
    const auto ask = [server, root, notifier, tell] {
        discardEvents(server.get());
        X11Monitors monitors;
        // An event that arrives along with a reply is already read, so the socket will not report it.
        do monitors = monitorsOf(server.get(), root);
        while (discardEvents(server.get()));
        notifier->setEnabled(xcb_connection_has_error(server.get()) == 0);
        tell(monitors);
    };
    QObject::connect(notifier, &QSocketNotifier::activated, notifier, ask);
    ask();
}

}  // namespace zab::platform

#endif
