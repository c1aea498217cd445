// SPDX-License-Identifier: GPL-3.0-or-later
// zab export: pictures, films, message sequences, the narration and the lecture of a run.
#pragma once

#include <QSize>
#include <QStringList>

#include <optional>
#include "engine/simulator/lab/view_kind.h"
#include "ui/drawing/paint/picture.h"

namespace zab {

class Language;

struct ExportWords {
    QString file;    ///< or a copied moment; empty for the site
    QString format;  ///< its option without the dashes
    QString out;
    QStringList at, omitted;
    QPageSize::PageSizeId paper = usualPaper();
    std::optional<QString> branch;
    QString language;
    std::optional<QSize> size;
    std::optional<ViewKind> view;
    int screenHeight = 0;  ///< 0: that of the picture
    int scale = 1;
    bool all = false, timeline = false, dark = false, projector = false, everything = false, progress = false;

    bool isPicture() const {
        return format == QLatin1String("svg") || format == QLatin1String("png") || format == QLatin1String("pdf");
    }
};

/// The words after "export". On a mistake `problem` becomes one sentence.
ExportWords parseExportWords(const QStringList& words, QString& problem);

QString exportHelp();

/// Gives the exit code. `texts` is in the language of the system before and after.
int exportFile(const QStringList& words, Language& texts);

}  // namespace zab
