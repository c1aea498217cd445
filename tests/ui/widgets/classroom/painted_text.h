// SPDX-License-Identifier: GPL-3.0-or-later
// Collects the text that a widget really paints, whichever child or copy it comes from.
#pragma once

#include <QPaintEngine>
#include <QPainter>
#include <QWidget>

namespace zab::tests {

/// Removes spaces and invisible marks, because a line can break anywhere.
inline QString squeezed(QString text) {
    return text.removeIf([](QChar letter) { return letter.isSpace() || letter.category() == QChar::Other_Format; });
}

class PaintedText : public QPaintDevice {
public:
    struct Piece {
        QString text;
        double pixels;  ///< This is the font's size after all scaling.
    };

    explicit PaintedText(QWidget& widget) : m_size(widget.size()) { widget.render(this); }

    const std::vector<Piece>& pieces() const { return m_engine.pieces; }
    /// Returns all pieces as one squeezed text.
    QString joined() const {
        QString all;
        for (const Piece& piece : pieces()) all += piece.text;
        return squeezed(all);
    }
    bool contains(const QString& text) const { return joined().contains(squeezed(text)); }

    QPaintEngine* paintEngine() const override { return &m_engine; }

protected:
    int metric(PaintDeviceMetric metric) const override {
        switch (metric) {
            case PdmWidth: return m_size.width();
            case PdmHeight: return m_size.height();
            case PdmDepth: return 32;
            case PdmDevicePixelRatio: return 1;
            case PdmDpiX:
            case PdmDpiY:
            case PdmPhysicalDpiX:
            case PdmPhysicalDpiY: return 96;
            default: return QPaintDevice::metric(metric);
        }
    }

private:
    struct Engine : QPaintEngine {
        Engine() : QPaintEngine(AllFeatures) {}
        bool begin(QPaintDevice*) override { return true; }
        bool end() override { return true; }
        Type type() const override { return User; }
        void updateState(const QPaintEngineState&) override {}
        void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
        void drawImage(const QRectF&, const QImage&, const QRectF&, Qt::ImageConversionFlags) override {}
        void drawPath(const QPainterPath&) override {}
        void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
        void drawPolygon(const QPoint*, int, PolygonDrawMode) override {}
        void drawTextItem(const QPointF&, const QTextItem& item) override {
            pieces.push_back({item.text(), QFontInfo(item.font()).pixelSize() * state->transform().m11()});
        }
        std::vector<Piece> pieces;
    };

    QSize m_size;
    mutable Engine m_engine;
};

}  // namespace zab::tests
