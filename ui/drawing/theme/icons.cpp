// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/theme/icons.h"

#include "ui/drawing/theme/icon_drawing.h"
#include "ui/drawing/theme/icon_plugin.h"

#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QIconEngine>
#include <QPainter>

#include <map>
#include <utility>

namespace zab {
namespace {

const std::optional<IconDrawing>& iconDrawing(const QString& name) {
    static std::map<QString, std::optional<IconDrawing>> read;
    const auto known = read.find(name);
    return known != read.end() ? known->second : read[name] = IconDrawing::read(iconSource(name));
}

/// Draws anew for each size, so an icon is sharp at every scale of the screen.
class DrawnIcon : public QIconEngine {
public:
    explicit DrawnIcon(QString name, const QColor& ink = Qt::black, const QColor& disabledInk = Qt::gray)
        : m_name(std::move(name)), m_ink(ink), m_disabledInk(disabledInk) {}

    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State) override {
        paintIcon(*painter, m_name, rect, inkFor(mode));
    }
    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State state) override {
        return iconPixmap(m_name, inkFor(mode), actualSize(size, mode, state).width());
    }
    QSize actualSize(const QSize& size, QIcon::Mode, QIcon::State) override { return size.boundedTo(size.transposed()); }
    /// A window manager is handed these.
    QList<QSize> availableSizes(QIcon::Mode, QIcon::State) override { return {{16, 16}, {32, 32}, {48, 48}, {128, 128}}; }
    QIconEngine* clone() const override { return new DrawnIcon(m_name, m_ink, m_disabledInk); }

private:
    const QColor& inkFor(QIcon::Mode mode) const { return mode == QIcon::Disabled ? m_disabledInk : m_ink; }

    QString m_name;
    QColor m_ink, m_disabledInk;
};

}  // namespace

QByteArray iconSource(const QString& name) {
    static QHash<QString, QByteArray> read;
    const auto known = read.constFind(name);
    if (known != read.constEnd()) return *known;
    QFile file(QStringLiteral(":/icons/%1.svg").arg(name));
    QByteArray data;
    if (file.open(QIODevice::ReadOnly)) data = file.readAll();
    read.insert(name, data);
    return data;
}

void paintIcon(QPainter& painter, const QString& name, const QRectF& box, const QColor& color) {
    if (const std::optional<IconDrawing>& drawing = iconDrawing(name)) drawing->paint(painter, box, color);
}

QPixmap iconPixmap(const QString& name, const QColor& color, double pixels, double devicePixelRatio) {
    if (!iconDrawing(name)) return {};
    const int side = qMax(1, qRound(pixels * devicePixelRatio));
    QPixmap pixmap(side, side);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    paintIcon(painter, name, pixmap.rect(), color);
    painter.end();
    pixmap.setDevicePixelRatio(devicePixelRatio);
    return pixmap;
}

QIcon themedIcon(const QString& name, const Theme& theme, Ink ink) {
    if (!iconDrawing(name)) return {};
    return QIcon(new DrawnIcon(name, theme.color(ink), theme.color(Ink::LineStrong)));
}

QIcon themedIcon(const QString& name, const Theme& theme) {
    return themedIcon(name, theme, Ink::Text);
}

QIcon coloredIcon(const QString& name) { return QIcon(new DrawnIcon(name)); }

QString styleSheetIcon(const QString& name) { return QStringLiteral("url(:/icons/%1.zabicon)").arg(name); }

}  // namespace zab

QIconEngine* ZabIconPlugin::create(const QString& file) { return new zab::DrawnIcon(QFileInfo(file).baseName()); }

Q_IMPORT_PLUGIN(ZabIconPlugin)
