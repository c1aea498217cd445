// SPDX-License-Identifier: GPL-3.0-or-later
// The zkCli commands that prepare the znodes which a program expects.
#pragma once

#include "engine/script/zkcli/invocation.h"

#include <QString>

#include <vector>

namespace zab {

class Serving;

struct SetupCommand {
    QString place;  ///< "setup.txt:3"
    zkcli::Invocation call;
};

/// The commands that change something. The file may be a pasted zkCli session, with prompts and output.
std::vector<SetupCommand> readSetupFile(const QString& path, const QString& encoding, QString& problem);
/// Returns which command failed and why, or an empty string on success.
QString runSetup(const std::vector<SetupCommand>& commands, Serving& serving);

}  // namespace zab
