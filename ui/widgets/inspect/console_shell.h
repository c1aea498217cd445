// SPDX-License-Identifier: GPL-3.0-or-later
// What zkServer.sh and nc do to a simulated server, and what they print.
#pragma once

#include "engine/script/language/script.h"
#include "engine/script/zkcli/output.h"
#include "engine/script/zkcli/shell_line.h"
#include "engine/simulator/lab/cluster_view.h"

#include <QStringList>

namespace zab {

class Trace;
class TraceFeed;
struct Progress;

struct ShellPlan {
    zkcli::Output output;
    std::vector<StatementBody> steps;  ///< commands, and the time that the script sleeps after each
    std::string word;                  ///< the four-letter word that is sent, if any
};

/// `server` may be the next one that the run has room for.
ShellPlan planOfShellLine(const zkcli::ShellLine& line, ServerId server, const TraceFeed& feed);
/// Returns the lines to run, whichever line ends the text has.
QStringList consoleLinesOf(QString text);
/// Returns the event's request as one would type it, with a prompt. The text is empty for any other event.
QString echoOf(const Event& e, const Trace& trace);
/// Returns the same for the user's newest action.
QString echoOfLastAction(const TraceFeed& feed);
/// One note for each pasted line that looks like a command, but will not run.
zkcli::Output notesOnSkippedLines(QString text);
/// For parsing a typed line, in which "all" means the servers that were added, too.
Scenario withAddedServers(Scenario scenario, const ClusterView& view);
/// Returns the output of a shell line, given the server's reply to its four-letter word.
zkcli::Printed shellOutputOf(const zkcli::ShellLine& line, const std::string& reply);
/// The line that names what Undo or Redo did between two batches. It is empty if another run was opened instead.
QString undoneOrRedone(const Progress& before, const Progress& after);

}  // namespace zab
