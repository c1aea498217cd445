// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/sequence_controls.h"

#include "ui/views/sequence/sequence_layout.h"

namespace zab {
namespace {

constexpr QLatin1String kCutOffKey("sequence is cut off");

}  // namespace

void drawScrollButton(Canvas& canvas, const QRectF& line, bool isLater, EventId event, bool isUrged) {
    const QRectF button(line.right() - (isLater ? 1.9 : 4.1), line.top() + 0.1, 1.9, line.height() - 0.2);
    canvas.begin(keyOf("scroll", isLater ? 1 : 0),
                 {.kind = HitKind::Scroll, .sequence = isLater ? 1U : 0U, .event = event}, button);
    canvas.describe(isLater ? ViewText::tr("Show later steps") : ViewText::tr("Show earlier steps"));
    canvas.box(button, isUrged ? canvas.solid(Ink::Text, Ink::Surface) : canvas.plain(), Edge::Thin, 0.45);
    canvas.text(button, {isLater ? QStringLiteral("→") : QStringLiteral("←")}, kSequenceLabelType);
}

double drawFoldButton(Canvas& canvas, const ViewInput& in, const QRectF& line, ViewKind other) {
    if (!in.hasButtons() || in.options.isFile) return 0;
    const bool folds = other == ViewKind::History;
    const QString name = folds ? ViewText::tr("Fold servers") : ViewText::tr("Unfold servers");
    for (const QString& label : {name, folds ? ViewText::tr("Fold") : ViewText::tr("Unfold")}) {
        const double width = canvas.widthOf(label, kSequenceLabelType) + 1;
        const QRectF button(line.right() - width, line.center().y() - 0.75, width, 1.5);
        if (width > line.width() / 3 || !canvas.isBlank(button.adjusted(0, 0.1, 0, -0.1))) continue;
        canvas.begin(keyOf("fold"), {.kind = HitKind::ViewLink, .path = std::string(viewName(other))}, button);
        canvas.backdrop();
        canvas.describe(name, folds ? ViewText::tr("Shows what the clients saw, and whether it is linearizable")
                                    : ViewText::tr("Shows the messages behind these calls"));
        canvas.box(button, canvas.plain(), Edge::Thin, 0.45);
        canvas.text(button, {label}, kSequenceLabelType);
        return width + 0.5;
    }
    return 0;
}

void markAsCutOff(Canvas& canvas) { canvas.begin(kCutOffKey); }

bool isSequenceCutOff(const StageScene& scene) {
    return findBy(scene.things, QString(kCutOffKey), &ShapeGroup::key) != nullptr;
}

}  // namespace zab
