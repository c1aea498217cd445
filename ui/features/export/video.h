// SPDX-License-Identifier: GPL-3.0-or-later
// A range as a moving picture: packets travel, and every sentence stays as long as it takes to read.
#pragma once

#include "ui/features/export/still_pictures.h"

namespace zab {

/// The bytes of a file, or one sentence why there are none.
using Made = std::variant<QByteArray, QString>;

class Video {
public:
    /// A range with more steps shows only some of them.
    static constexpr std::size_t kMostStills = 400;

    Video(ExportedRun& exportedRun, ExportRange range, Look look);

    /// It shows every step.
    bool isWhole() const { return m_isWhole; }

    /// The GIF loops forever. In both formats, the same video always gives the same bytes.
    Made gif(const Pulse& pulse) const;
    /// VP9, by the program ffmpeg, which has to be on the PATH.
    Made webm(const Pulse& pulse) const;

private:
    void takeStills(ExportedRun& exportedRun, ExportRange range);
    /// Passes each frame and its duration to `take`. Returns false as soon as `take` or `pulse` does.
    bool play(const Pulse& pulse, const std::function<bool(const QImage&, int milliseconds)>& take) const;

    Look m_look;
    std::vector<Batch> m_stills;
    QSize m_size;
    bool m_isWhole = true;
};

}  // namespace zab
