// SPDX-License-Identifier: GPL-3.0-or-later
// What is done to the disk of a server: how it writes, and what becomes of its files. Private to the files of the commands.
#pragma once

#include "engine/simulator/world/command_frame.h"

namespace zab {

class DiskCommands : CommandFrame {
public:
    using CommandFrame::CommandFrame;

    Phrase operator()(const SetFsync& c);
    Phrase operator()(const SetLying& c);
    Phrase operator()(const WipeDisk& c);
    Phrase operator()(const CopyDisk& c);
    Phrase operator()(const RestoreDisk& c);
    Phrase operator()(const FillDisk& c);

private:
    /// Nobody takes its files from a process that uses them.
    Phrase inUse(ServerId s) const;
    Durable& disk(ServerId s) { return m_w.editHost(s).server.editReplica().editDisk(); }
    void note(EventKind kind, ServerId s, Zxid last, DiskPart part, ServerId peer = {});
};

}  // namespace zab
