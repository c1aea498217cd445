// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/election_panel.h"

#include "ui/views/kit/candidates.h"

namespace zab {
namespace {

constexpr double kPanelHead = 1.6, kPanelFoot = 1.4, kLowestPanelRow = 1.45;

void drawPanelHeading(Canvas& canvas, const ElectionPanel& panel, const QRectF& line) {
    const QString round = panel.round ? ViewText::tr("Round %1").arg(*panel.round) : QString();
    const QString whole =
        round.isEmpty() || panel.title.isEmpty() ? round + panel.title : ViewText::tr("%1: %2").arg(round, panel.title);
    canvas.begin(keyOf("election heading"));
    canvas.describe(whole, panel.remark);
    double used = canvas.text(line, {whole, {}}, {TextSize::Large, FontRole::Strong});
    if (used == 0) used = canvas.text(line, {whole, {}}, {TextSize::Body, FontRole::Strong});
    if (used == 0) used = canvas.userText(line, panel.title, {TextSize::Body, FontRole::Strong});
    canvas.text(line.adjusted(used + 0.8, 0.15, 0, 0), {panel.remark, {}}, softType(canvas, TextSize::Body));
}

void drawPanelColumn(Canvas& canvas, const ViewInput& in, const ElectionPanel& panel, std::size_t index,
                     std::size_t rows, const QRectF& column) {
    const bool isMarked = panel.marked == index, isMoot = panel.hasVotes && index > panel.marked.value_or(index);
    const double pitch = (column.height() - kPanelHead - kPanelFoot) / static_cast<double>(rows);
    const auto write = [&](double top, double height, const QString& text, Type type) {
        const QRectF line = lineOf(column, top, height, 0.1);
        if (canvas.widthOf(text, type) > line.width()) type.size = TextSize::Small;
        canvas.userText(line, text, type);
    };
    const QColor ink = canvas.color(isMarked ? Ink::Text : Ink::TextSoft);
    canvas.begin(keyOf("field", static_cast<std::int64_t>(index)));
    if (isMarked) canvas.box(column, canvas.tinted(Ink::Looking));
    if (isMarked && in.focus) canvas.focus();
    write(0.1, kPanelHead, panel.heads.at(index), {TextSize::Body, FontRole::Strong, Qt::AlignHCenter, ink});
    for (std::size_t i = 0; i < rows; ++i) {
        const bool isBold = isMarked && panel.rows[i].isBest;
        Type type{TextSize::Body, FontRole::Body, Qt::AlignHCenter, canvas.color(isMoot ? Ink::TextSoft : Ink::Text)};
        if (panel.hasVotes) {
            type.size = pitch >= 1.8 ? TextSize::Huge : TextSize::Large;
            type.font = isBold ? FontRole::MonoStrong : FontRole::Mono;
        }
        const bool isOut = isMarked && panel.rows[i].isOut;
        if (isOut) type = {TextSize::Small, FontRole::Body, Qt::AlignHCenter, canvas.color(Ink::Text)};
        const double top = kPanelHead + pitch * static_cast<double>(i);
        if (isOut)
            canvas.text(lineOf(column, top, pitch, 0.1), {ViewText::tr("already out"), QStringLiteral("–")}, type);
        else write(top, pitch, panel.rows[i].cells.at(index), type);
    }
    canvas.text(lineOf(column, column.height() - kPanelFoot - 0.1, kPanelFoot), {panel.feet.at(index), {}},
                {TextSize::Small, isMarked ? FontRole::Strong : FontRole::Body, Qt::AlignHCenter, ink});
}

void drawPanelTable(Canvas& canvas, const ViewInput& in, const ElectionPanel& panel, QRectF table) {
    const double room = table.height() - kPanelHead - kPanelFoot;
    const std::size_t rows = std::min(panel.rows.size(), static_cast<std::size_t>(room / kLowestPanelRow));
    const double pitch = std::min(2.3, room / static_cast<double>(rows));
    table.setHeight(kPanelHead + kPanelFoot + pitch * static_cast<double>(rows));
    const bool hasLabels = std::ranges::any_of(panel.rows, [](const auto& row) { return !row.label.isEmpty(); });
    const double names = std::clamp(table.width() - (hasLabels ? 14 : 25), 3.2, 8.0);
    if (panel.decision != kNoEvent) {
        canvas.begin(keyOf("comparison"), {.kind = HitKind::Decision, .event = panel.decision},
                     table.adjusted(-0.2, 0.2, 0, 0));
        canvas.describe(panel.title, panel.remark);
    }
    canvas.begin(keyOf("ranking"));
    QRectF line(table.left(), table.top() + kPanelHead, names - 0.1, pitch);
    for (std::size_t i = 0; i < rows; ++i, line.translate(0, pitch)) {
        const double used = drawCandidate(canvas, line, panel.rows[i].server, in.cluster.myIds);
        canvas.text(line.adjusted(used + 0.4, 0, 0, 0), {panel.rows[i].label, {}}, softType(canvas));
    }
    if (const std::size_t more = panel.rows.size() - rows; more > 0)
        canvas.text(lineOf(line, 0, kPanelFoot), {ViewText::tr("%1 more").arg(more), QStringLiteral("+%1").arg(more)},
                    softType(canvas));
    const double width = std::min(10.0, (table.width() - names) / ElectionPanel::kColumns);
    QRectF column(table.left() + names, table.top(), width - 0.15, table.height());
    for (std::size_t i = 0; i < ElectionPanel::kColumns; ++i, column.translate(width, 0))
        drawPanelColumn(canvas, in, panel, i, rows, column);
}

}  // namespace

void drawElectionPanel(Canvas& canvas, const ViewInput& in, const ElectionPanel& panel, const QRectF& area) {
    drawPanelHeading(canvas, panel, lineOf(area, 0, kHeadingHeight));
    if (area.height() < kLowestElectionPanel) return;
    const QRectF body = area.adjusted(0, kHeadingHeight, 0, -0.25);
    if (!panel.rows.empty()) return drawPanelTable(canvas, in, panel, body);
    canvas.begin({});
    canvas.paragraph(body.adjusted(0, 0.3, 0, 0), panel.note, softType(canvas, TextSize::Body));
}

}  // namespace zab
