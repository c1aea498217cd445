// SPDX-License-Identifier: GPL-3.0-or-later
// A caption in the language of the moment.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/teaching/badges/caption.h"

#include <QStringList>

namespace zab {

/// Plain text: a path in it is a user's.
QString captionText(const Caption& caption, const MyIds& ids);
/// "S1 and S2"; from four on, "4 servers".
QString serverListText(Caption::Servers servers, const MyIds& ids);
/// Replaces %1 to %9 in one pass, with the spaces that the language needs around each name.
QString sentenceWith(const QString& sentence, const QStringList& names);

}  // namespace zab
