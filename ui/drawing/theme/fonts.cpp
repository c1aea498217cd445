// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/theme/fonts.h"

#include <QDir>
#include <QFontDatabase>
#include <QFontInfo>
#include <QFontMetrics>
#include <QGuiApplication>

#include <algorithm>

namespace zab {
namespace {

void addPackagedFonts() {
    const QString folder = packagedFontFolder(QCoreApplication::applicationDirPath());
    if (folder.isEmpty()) return;
    for (const QFileInfo& file : QDir(folder).entryInfoList({"*.otf", "*.ttf", "*.ttc"}, QDir::Files))
        QFontDatabase::addApplicationFont(file.filePath());
}

/// Most commands of zab have no QGuiApplication, and so no font database.
void loadPackagedFonts() {
    if (!qobject_cast<QGuiApplication*>(QCoreApplication::instance())) return;
    [[maybe_unused]] static const bool once = (addPackagedFonts(), true);
}

/// First the letters, with what each system has in their place; then the symbols; then Chinese.
const QStringList& familiesOf(Typeface typeface) {
    static const QStringList rest{"DejaVu Sans", "WenQuanYi Micro Hei", "Noto Sans CJK SC", "Microsoft YaHei",
                                  "PingFang SC"};
    static const QStringList sans = QStringList{"Inter", "Noto Sans", "Segoe UI", "Helvetica Neue"} + rest;
    static const QStringList mono =
        QStringList{"JetBrains Mono", "Noto Sans Mono", "Consolas", "Menlo", "DejaVu Sans Mono"} + rest;
    loadPackagedFonts();
    return typeface == Typeface::Mono ? mono : sans;
}

}  // namespace

QFont fontWith(Typeface typeface) {
    QFont font;
    font.setFamilies(familiesOf(typeface));
    font.setStyleHint(typeface == Typeface::Mono ? QFont::Monospace : QFont::SansSerif);
    return font;
}

QString cssFamilies(Typeface typeface) {
    return QStringLiteral("'%1',%2").arg(familiesOf(typeface).join(QLatin1String("','")),
                                         QLatin1String(typeface == Typeface::Mono ? "monospace" : "sans-serif"));
}

QString packagedFontFolder(const QString& programFolder) {
    // As the packages for Windows, Linux and macOS have it.
    for (const char* place : {"fonts", "../share/zablab/fonts", "../Resources/fonts"}) {
        const QDir folder(QDir(programFolder).filePath(QLatin1String(place)));
        if (folder.exists()) return folder.absolutePath();
    }
    return {};
}

MissingFont missingFont(const QString& language) {
    const QFontMetrics metrics(fontWith(Typeface::Sans));
    const auto hasAll = [&metrics](QStringView signs) {
        return std::all_of(signs.begin(), signs.end(), [&metrics](QChar sign) { return metrics.inFont(sign); });
    };
    // Without fonts Qt draws boxes, which have no family.
    if (QFontInfo(fontWith(Typeface::Sans)).family().isEmpty()) return MissingFont::All;
    if (language.startsWith(u"zh") && !hasAll(u"选举节点")) return MissingFont::Chinese;
    return hasAll(u"←↑→↓≠✓☐☒◐") ? MissingFont::None : MissingFont::Symbols;
}

QString missingFontAdvice(MissingFont missing) {
    switch (missing) {
        case MissingFont::None: break;
        case MissingFont::All:
            return QCoreApplication::translate(
                "Fonts",
                "No fonts were found, so text cannot be shown. Install the fonts Inter, JetBrains Mono, and DejaVu Sans.");
        case MissingFont::Chinese:  // never translated: in Chinese it would be a row of boxes
            return QStringLiteral(
                "No Chinese font was found, so Chinese text appears as boxes. Install the font WenQuanYi Micro Hei or Noto Sans CJK SC, then start ZabLab again.");
        case MissingFont::Symbols:
            return QCoreApplication::translate(
                "Fonts",
                "Some symbols appear as boxes, because no installed font has them. Install the font DejaVu Sans, then start ZabLab again.");
    }
    return {};
}

}  // namespace zab
