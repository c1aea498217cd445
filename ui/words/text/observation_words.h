// SPDX-License-Identifier: GPL-3.0-or-later
// What was seen in a real ensemble, as sentences of the current language.
#pragma once

#include "engine/real_ensemble/observed/observation.h"

#include <QString>

namespace zab::real {

QString bareSentence(const Observation& seen);
/// The same, but it says so if the observation is only inferred.
QString observationSentence(const Observation& seen);

}  // namespace zab::real
