// SPDX-License-Identifier: GPL-3.0-or-later
// The five servers on Home: a real run that plays on its own, apart from the document.
#pragma once

#include "engine/script/language/script.h"
#include "engine/simulator/lab/cluster_view.h"

#include <QtGlobal>
#include <memory>

namespace zab {

class Lab;

/// Runs in the caller's thread, because an idle ensemble costs a few events per second.
class LiveEnsemble {
public:
    static constexpr const char* kFile = "sandbox.lab";

    LiveEnsemble();
    ~LiveEnsemble();

    /// Five running servers with an elected leader, as at the start.
    void reset();
    const ClusterView& view() const { return m_view; }
    /// Lets this much real time pass: packets travel in slow motion, and waits are cut short.
    void advance(std::int64_t realUs);
    /// Crashes a running server, and restarts any other.
    void togglePower(ServerId server);
    /// A script that leads to the present state. Its first two statements start the servers and wait for them.
    Script script() const;

private:
    std::unique_ptr<Lab> m_lab;
    ClusterView m_view;
    std::string m_lines;  ///< of the script, up to the last command
    std::int64_t m_waitedUs = 0;
};

}  // namespace zab
