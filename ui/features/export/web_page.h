// SPDX-License-Identifier: GPL-3.0-or-later
// What the pages of a lecture and of the site share: their frame, and pictures whose parts are written once.
#pragma once

#include "ui/drawing/paint/svg.h"

#include <QHash>

#include <functional>

namespace zab {

class Language;

/// Stores the parts of pictures once, because consecutive pictures and their translations are mostly the same.
class PictureParts {
public:
    /// An <svg> of that class that shows `light` or `dark`, which differ in their colours and shadows only. Without
    /// `atOnce` the page's script fills it when it is shown.
    QString svg(const Picture& light, const Picture& dark, const QString& className, bool atOnce);

    /// All that the pictures so far refer to.
    QString definitions() const;
    QString styles() const;

private:
    QString classOf(const SvgElement& light, const SvgElement& dark);
    QString variableOf(const QColor& light, const QColor& dark);

    QHash<QString, QString> m_parts, m_classes, m_colors;  ///< These map each definition to its name.
    QString m_definitions, m_styles, m_light, m_dark;
};

struct WebBody {
    QString title;
    QString main;  ///< markup
};

/// `body` is called once in each language, and `language` is in use again afterwards. `home`: the page has a link to
/// the index.
QByteArray webPage(const std::function<WebBody()>& body, const PictureParts& parts, const QString& language, bool home,
                   Language& texts);

/// <tag attributes>text</tag>, where the text stays text.
QString webElement(const char* tag, const QString& text, const QString& attributes = {});

}  // namespace zab
