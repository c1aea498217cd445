// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/web_page.h"

#include "ui/features/export/exported_run.h"
#include "ui/words/text/language.h"
#include "ui/words/text/markup.h"

#include <QCryptographicHash>
#include <QFile>

#include <span>

namespace zab {
namespace {

/// Without its first line, which is the licence's.
QString pageResource(const char* name) {
    QFile file(QStringLiteral(":/page/") + QLatin1String(name));
    return file.open(QIODevice::ReadOnly)
               ? QString::fromUtf8(file.readAll()).remove(QLatin1Char('\r')).section(QLatin1Char('\n'), 1)
               : QString();
}

QString themeVariables(const Theme& theme) {
    constexpr std::pair<const char*, Ink> kInks[] = {
        {"window", Ink::Window},     {"surface", Ink::Surface}, {"raised", Ink::Raised}, {"line", Ink::LineStrong},
        {"text", Ink::Text},         {"soft", Ink::TextSoft},   {"accent", Ink::Accent}, {"on-accent", Ink::OnAccent},
        {"right", Ink::LeadingText}, {"wrong", Ink::DownText},  {"note", Ink::Bubble},   {"on-note", Ink::OnBubble}};
    QString out = QStringLiteral("color-scheme:%1;").arg(QLatin1String(theme.isDark() ? "dark" : "light"));
    for (const auto& [name, ink] : kInks)
        out += QStringLiteral("--%1:%2;").arg(QLatin1String(name), theme.color(ink).name());
    return out;
}

/// Paper is always light.
QString inBothThemes(const QString& light, const QString& dark) {
    return QStringLiteral(
               ":root{%1}@media screen{:root.dark{%2}}@media screen and (prefers-color-scheme:dark){:root:not(.light){%2}}\n")
        .arg(light, dark);
}

QString languageTag(const QString& language) { return QString(language).replace(QLatin1Char('_'), QLatin1Char('-')); }

}  // namespace

QString webElement(const char* tag, const QString& text, const QString& attributes) {
    return QStringLiteral("<%1%2>%3</%1>")
        .arg(QLatin1String(tag), attributes.isEmpty() ? attributes : QLatin1Char(' ') + attributes, asXmlText(text));
}

QString PictureParts::variableOf(const QColor& light, const QColor& dark) {
    const auto written = [](const QColor& c) {
        return c.alpha() == 255 ? c.name() : c.name() + QStringLiteral("%1").arg(c.alpha(), 2, 16, QLatin1Char('0'));
    };
    QString& name = m_colors[written(light) + written(dark)];
    if (name.isEmpty()) {
        name = QStringLiteral("--c") + QString::number(m_colors.size(), 36);
        m_light += QStringLiteral("%1:%2;").arg(name, written(light));
        m_dark += QStringLiteral("%1:%2;").arg(name, written(dark));
    }
    return QStringLiteral("var(%1)").arg(name);
}

QString PictureParts::classOf(const SvgElement& light, const SvgElement& dark) {
    QString rule;
    for (const auto& [property, color] :
         {std::pair("fill", &SvgElement::fill), std::pair("stroke", &SvgElement::stroke),
          std::pair("color", &SvgElement::color)})
        if ((light.*color).isValid())
            rule += QStringLiteral("%1:%2;").arg(
                QLatin1String(property),
                variableOf(light.*color, (dark.*color).isValid() ? dark.*color : light.*color));
    for (const auto& [property, value] : light.style)
        rule += QStringLiteral("%1:%2;").arg(QLatin1String(property), value);
    QString& name = m_classes[rule];
    if (name.isEmpty()) {
        name = QLatin1Char('_') + QString::number(m_classes.size(), 36);
        m_styles += QStringLiteral(".%1{%2}").arg(name, rule);
    }
    return name;
}

QString PictureParts::svg(const Picture& light, const Picture& dark, const QString& className, bool atOnce) {
    QStringList names;
    for (std::size_t g = 0; g < light.groups.size(); ++g) {
        const std::vector<Shape>& shapes = light.groups[g].shapes;
        std::span<const Shape> darkShapes = g < dark.groups.size() ? dark.groups[g].shapes : shapes;
        QString part;
        for (const Shape& shape : shapes) {
            const bool hasTwin = !darkShapes.empty() && darkShapes.front().kind == shape.kind &&
                                 darkShapes.front().rect == shape.rect;  // a shadow has none
            Shape recolored = shape;
            for (const auto color : {&Shape::fill, &Shape::stroke, &Shape::hatch, &Shape::color})
                if ((shape.*color).isValid())
                    recolored.*color = hasTwin && (darkShapes.front().*color).isValid() ? darkShapes.front().*color
                                                                                        : QColor(Qt::transparent);
            darkShapes = darkShapes.subspan(hasTwin ? 1 : 0);
            const std::vector<SvgElement> elements = svgElementsOf(shape), darkElements = svgElementsOf(recolored);
            for (std::size_t e = 0; e < elements.size(); ++e)
                part += elements[e].written(QStringLiteral(" class=\"%1\"").arg(classOf(elements[e], darkElements[e])));
        }
        if (part.isEmpty()) continue;
        QString& name = m_parts[part];
        if (name.isEmpty()) {
            name = QLatin1Char('_') + QString::number(m_parts.size(), 36);
            m_definitions += QStringLiteral("<g id=\"%1\">%2</g>\n").arg(name, part);
        }
        names << (atOnce ? QStringLiteral("<use href=\"#%1\"/>").arg(name) : name.mid(1));
    }
    const QString head = QStringLiteral("<svg class=\"%1\" viewBox=\"0 0 %2 %3\" aria-hidden=\"true\"")
                             .arg(className)
                             .arg(qRound(light.size.width()))
                             .arg(qRound(light.size.height()));
    return atOnce ? head + QLatin1Char('>') + names.join(QString()) + QLatin1String("</svg>")
                  : head + QStringLiteral(" data-parts=\"%1\"></svg>").arg(names.join(QLatin1Char(' ')));
}

QString PictureParts::definitions() const {
    return m_definitions.isEmpty()
               ? QString()
               : QStringLiteral("<svg class=\"parts\" aria-hidden=\"true\"><defs>\n%1</defs></svg>\n")
                     .arg(m_definitions);
}

QString PictureParts::styles() const { return inBothThemes(m_light, m_dark) + m_styles; }

QByteArray webPage(const std::function<WebBody()>& body, const PictureParts& parts, const QString& language, bool home,
                   Language& texts) {
    const QString other = language == QLatin1String("en") ? QStringLiteral("zh_CN") : QStringLiteral("en");
    QString pages, title;
    for (const QString& each : {other, language}) {
        texts.use(each);
        const WebBody made = body();
        const bool isEnglish = each == QLatin1String("en");
        QString head =
            home ? webElement("a", ExportText::tr("All lessons"), QStringLiteral("href=\"index.html\"")) : QString();
        head += webElement("h1", made.title) +
                webElement(
                    "button", isEnglish ? QStringLiteral("中文") : QStringLiteral("English"),
                    QStringLiteral("data-do=\"language\" lang=\"%1\"").arg(QLatin1String(isEnglish ? "zh-CN" : "en")));
        head += webElement("button", QStringLiteral("◐"),
                           QStringLiteral("data-do=\"theme\" aria-label=\"%1\" title=\"%1\"")
                               .arg(asXmlText(ExportText::tr("Light or dark theme"))));
        pages.prepend(QStringLiteral("<div class=\"page\" lang=\"%1\">\n<header>%2</header>\n%3</div>\n")
                          .arg(languageTag(each), head, made.main));
        title = made.title;
    }
    const QString script = pageResource("lecture.js");
    const QString hash =
        QString::fromLatin1(QCryptographicHash::hash(script.toUtf8(), QCryptographicHash::Sha256).toBase64());
    const QString styles = inBothThemes(themeVariables(Theme::light(true)), themeVariables(Theme::dark(true))) +
                           pageResource("lecture.css") + parts.styles();
    // The policy lets nothing be fetched, and no script run but this one.
    return QStringLiteral(
               "<!doctype html>\n<html lang=\"%1\">\n<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n"
               "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'sha256-%2'\">\n"
               "<link rel=\"icon\" href=\"data:,\">\n%3\n<style>\n%4\n</style>\n</head>\n<body>\n%5%6<script>%7</script>\n</body>\n</html>\n")
        .arg(languageTag(language), hash, webElement("title", title), styles, pages, parts.definitions(), script)
        .toUtf8();
}

}  // namespace zab
