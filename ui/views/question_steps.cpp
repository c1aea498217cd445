// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/question_steps.h"

#include "ui/views/kit/parts.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/step_caption.h"

namespace zab {
namespace {

/// Returns, for each command since the question, how many notifications have reached a client after it.
std::vector<int> notificationsByStep(const ViewInput& in, EventId asked) {
    std::vector<int> counts;
    for (EventId id = asked; id < in.trace.size(); ++id) {
        const EventKind kind = in.trace.at(id).kind;
        if (kind == EventKind::Command) counts.push_back(0);
        if (kind == EventKind::ClientWatchEvent && !counts.empty()) ++counts.back();
    }
    return counts;
}

}  // namespace

QRectF drawQuestionSteps(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const Event* asked = in.trace.lastMoment(EventKind::Ask, in.trace.size());
    const Event* said = in.trace.lastMoment(EventKind::Say, in.trace.size());
    if (!asked || asked->id < in.oldestEvent()) return area;
    const Event* saidBefore = said ? in.trace.lastMoment(EventKind::Say, said->id) : nullptr;
    const bool isAtAnswer = narrationOf(in.trace).text == said && (!saidBefore || saidBefore->id < asked->id);
    if (said && said->id > asked->id && !isAtAnswer) return area;
    const QStringList steps = stepsOfQuestion(Narrator(in.trace).sentence(*asked, Voice::Log));
    if (steps.isEmpty()) return area;

    constexpr double kListWidth = 21;
    const bool isBeside = area.width() >= Canvas::kSmallestArea.width() + kListWidth;
    const auto rows = static_cast<int>(isBeside ? steps.size() : (steps.size() + 1) / 2);
    const QSizeF cell(isBeside ? kListWidth : area.width() / 2, std::min(isBeside ? 3.0 : 1.7, area.height() / rows));
    const QPointF corner = area.bottomRight() -
                           QPointF(cell.width() * (isBeside ? 1 : 2), isBeside ? area.height() : cell.height() * rows);
    const std::vector<int> counts = notificationsByStep(in, asked->id);
    int notifications = 0;
    for (int i = 0; i < steps.size(); ++i) {
        const int column = i / rows;
        const QRectF box =
            QRectF(corner + QPointF(column * cell.width(), i % rows * cell.height()), cell).adjusted(0.3, 0.1, 0, -0.1);
        const bool isDone = i < std::ssize(counts), notifies = isDone && counts[static_cast<std::size_t>(i)] > 0;
        if (notifies) notifications += counts[static_cast<std::size_t>(i)];
        const QString mark = notifies ? ViewText::tr("notification %1").arg(notifications) : QString();
        canvas.begin(keyOf("question step", i), {}, box);
        canvas.describe(steps[i], mark);
        const Tone tone = notifies ? canvas.tinted(Ink::Looking) : canvas.tinted(Ink::Following);
        canvas.box(box, isDone ? tone : canvas.plain(), Edge::Thin, 0.35);
        QRectF line = box.adjusted(0.4, 0, -0.4, 0);
        const double used =
            canvas.userText(line, steps[i], {isBeside ? TextSize::Body : TextSize::Small, FontRole::Strong});
        line.setLeft(line.left() + used + 0.4);
        if (notifies)
            canvas.text(line, {mark, QStringLiteral("#%1").arg(notifications), {}},
                        {TextSize::Small, FontRole::Strong, Qt::AlignRight});
    }
    return isBeside ? area.adjusted(0, 0, -kListWidth - 0.5, 0) : area.adjusted(0, 0, 0, -cell.height() * rows - 0.3);
}

}  // namespace zab
