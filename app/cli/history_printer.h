// SPDX-License-Identifier: GPL-3.0-or-later
// zab explain FILE history: the calls that the clients saw and the verdict on them, as text or as JSON.
#pragma once

#include "engine/runtime/host/batch.h"

#include <QJsonObject>

namespace zab {

QString historyText(const Batch& still);
QJsonObject historyJson(const Batch& still);

}  // namespace zab
