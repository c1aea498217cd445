// SPDX-License-Identifier: GPL-3.0-or-later
// The tree in an incident's data directories as text, with one line for each znode.
#pragma once

#include "engine/real_ensemble/incident/incident.h"

#include <QString>

namespace zab::real {

/// The tree after that transaction, or else the newest one. If there is none, it is empty and `problem` says why.
QString treeListing(const Incident& incident, std::optional<Zxid> after, QString& problem);

}  // namespace zab::real
