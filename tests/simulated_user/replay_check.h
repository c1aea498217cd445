// SPDX-License-Identifier: GPL-3.0-or-later
// A window at rest shows what a second engine finds when it replays the document, whatever has led there.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/trace.h"
#include "ui/drawing/scene/shapes.h"

#include <QStringList>

namespace zab::tests {

class Computer;

QString pointOfRun(const ClusterView& view, const Trace& trace);
QStringList labelsOf(const StageScene& scene);
/// No text may say of a server what is not so in that view.
void checkStatements(const QStringList& texts, const ClusterView& view);
/// The document is taken from the journal, because a request for it would refresh the window.
void compareWithReplay(const Computer& computer);

}  // namespace zab::tests
