// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/disk_commands.h"

namespace zab {

std::string_view diskPartName(DiskPart part) {
    constexpr std::string_view names[] = {"", "dataDir", "dataLogDir"};
    return names[static_cast<std::size_t>(part)];
}

Phrase DiskCommands::operator()(const SetFsync& c) {
    if (c.server) {
        if (auto why = unknown(c.server); !why.empty()) return why;
    }
    begin();
    for (int i = 1; i <= m_w.config().serverCount(); ++i) {
        if (c.server && c.server.value != i) continue;
        Host& h = m_w.editHost(ServerId{i});
        (c.part == DiskPart::DataDir ? h.dataDir : h.dataLogDir) = {c.latency, c.jitter};
    }
    return {};
}

Phrase DiskCommands::operator()(const SetLying& c) {
    if (c.server) {
        if (auto why = unknown(c.server); !why.empty()) return why;
    }
    begin();
    for (int i = 1; i <= m_w.config().serverCount(); ++i)
        if (!c.server || c.server.value == i) disk(ServerId{i}).log.setLying(c.lies);
    return {};
}

Phrase DiskCommands::operator()(const WipeDisk& c) {
    if (auto why = inUse(c.server); !why.empty()) return why;
    begin();
    Durable& files = disk(c.server);
    note(EventKind::DiskWiped, c.server, files.last(), c.part);
    if (c.part != DiskPart::DataLogDir) files.wipeDataDir();
    if (c.part != DiskPart::DataDir) files.wipeLog();
    files.initialize = false;   // whoever deletes says nothing
    return {};
}

Phrase DiskCommands::operator()(const CopyDisk& c) {
    if (auto why = unknown(c.server); !why.empty()) return why;
    begin();
    Host& h = m_w.editHost(c.server);
    h.copy = std::make_shared<const Durable>(h.server.replica().disk().copy());
    note(EventKind::DiskCopied, c.server, h.copy->last(), DiskPart::All);
    return {};
}

Phrase DiskCommands::operator()(const RestoreDisk& c) {
    if (auto why = inUse(c.server); !why.empty()) return why;
    if (auto why = unknown(c.from); !why.empty()) return why;
    const auto copy = m_w.host(c.from).copy;
    if (!copy) return say::noCopyOfDisk(c.from);
    begin();
    disk(c.server).restore(*copy);
    note(EventKind::DiskRestored, c.server, copy->last(), DiskPart::All, c.from);
    return {};
}

Phrase DiskCommands::operator()(const FillDisk& c) {
    if (auto why = unknown(c.server); !why.empty()) return why;
    begin();
    Durable& files = disk(c.server);
    if (c.part != DiskPart::DataLogDir) files.dataDirFull = c.full;
    if (c.part != DiskPart::DataDir) files.dataLogDirFull = c.full;
    note(c.full ? EventKind::DiskFull : EventKind::DiskFreed, c.server, files.last(), c.part);
    return {};
}

Phrase DiskCommands::inUse(ServerId s) const {
    if (auto why = unknown(s); !why.empty()) return why;
    const Life life = m_w.host(s).life;
    return life == Life::Up || life == Life::Frozen ? say::usesItsFiles(s) : Phrase();
}

void DiskCommands::note(EventKind kind, ServerId s, Zxid last, DiskPart part, ServerId peer) {
    Event e;
    e.kind = kind;
    e.actor = s;
    e.peer = peer;
    e.args = {last.value};
    e.text = m_trace.addText(part == DiskPart::All ? "dataDir, dataLogDir" : diskPartName(part));
    m_w.log(m_trace, e, m_command);
}

}  // namespace zab
