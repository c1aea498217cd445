// SPDX-License-Identifier: GPL-3.0-or-later
// zab export writes a run as images, videos, message sequences, narration, or lecture notes.
#pragma once

#include "engine/simulator/lab/view_kind.h"
#include "ui/drawing/paint/picture.h"

#include <QSize>
#include <QStringList>

#include <optional>

namespace zab {

class Language;

struct ExportWords {
    QString file;    ///< This may also be a share code. It is empty with --all.
    QString format;  ///< The format is named like its option, without the dashes.
    QString out;
    QStringList at, omitted;
    QPageSize::PageSizeId paper = usualPaper();
    std::optional<QString> branch;
    QString language;
    std::optional<QSize> size;
    std::optional<ViewKind> view;
    int screenHeight = 0;  ///< 0 means the height of the image.
    int scale = 1;
    bool all = false, timeline = false, dark = false, projector = false, everything = false, progress = false;

    bool isPicture() const {
        return format == QLatin1String("svg") || format == QLatin1String("png") || format == QLatin1String("pdf");
    }
};

/// Parses the arguments after "export". On an error, `problem` says why in one sentence.
ExportWords parseExportWords(const QStringList& words, QString& problem);

QString exportHelp();

/// Returns the exit code. `texts` is in the system language before and after the call.
int exportFile(const QStringList& words, Language& texts);

}  // namespace zab
