// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/player/event_index.h"

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/trace/event_fields.h"

#include <algorithm>

namespace zab::script {
namespace {

/// Undoes callbackText().
std::string withoutWatcherName(const std::string& text) { return text.substr(0, text.find(" \"")); }

}  // namespace

std::span<const EventIndex::Group> EventIndex::about(Subject subject, const Lab& lab) {
    if (lab.run() != m_run || lab.trace().size() < m_next) *this = {};
    lab.anyEvent(m_next, [&](const Event& e) {
        add(e, lab);
        return false;
    });
    m_run = lab.run();
    m_next = lab.trace().size();
    if (auto* path = std::get_if<std::string>(&subject)) *path = withoutWatcherName(*path);
    return m_groups[subject];
}

void EventIndex::add(const Event& e, const Lab& lab) {
    const auto addTo = [&](const Subject& subject, auto isAlike) {
        std::vector<Group>& groups = m_groups[subject];
        const auto found = std::ranges::find_if(groups, isAlike, &Group::last);
        if (found == groups.end()) groups.push_back({e, 1});
        else *found = {e, found->count + 1};
    };
    if (e.rule != RuleId{}) addTo(e.rule, [&](const Event& other) { return other.actor == e.actor; });
    if (e.kind == EventKind::AckCounted) addTo(fields::Write{e}.zxid().value, [](const Event&) { return true; });
    if (e.kind == EventKind::SyncPlanned) addTo(e.kind, [&](const Event& other) { return other.peer == e.peer; });
    const bool isReply = e.kind == EventKind::ReplyCallbackStarted;
    if (isReply || e.kind == EventKind::CallbackStarted || e.kind == EventKind::ClientWatchEvent) {
        addTo(withoutWatcherName(lab.trace().text(e.text)), [&](const Event& other) {
            return other.kind == e.kind && other.actor == e.actor && other.text == e.text &&
                   (isReply ? fields::Call{other}.op() == fields::Call{e}.op()
                            : fields::Watch{other}.type() == fields::Watch{e}.type());
        });
    }
}

}  // namespace zab::script
