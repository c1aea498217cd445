// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_answers.h"

#include "engine/zab/rules.h"
#include "ui/scene/stage_words.h"

namespace zab {
namespace {

using CapVerdict = JudgedInstance::Verdict;
constexpr double kCapChipMargin = 0.4, kCapChipGap = 0.35;
constexpr Type kCapAddressType{TextSize::Small, FontRole::MonoStrong}, kCapMistakeType{TextSize::Small};

struct CapLook {
    QString word;
    const char* icon;
    Ink ink, textInk;
};

CapLook capLookOf(LookupOutcome outcome) {
    if (outcome == LookupOutcome::Fresh) return {ViewText::tr("Right list"), "check", Ink::Leading, Ink::LeadingText};
    if (outcome == LookupOutcome::Stale) return {ViewText::tr("Stale list"), "warning", Ink::Looking, Ink::LookingText};
    return {ViewText::tr("No answer"), "close", Ink::Down, Ink::DownText};
}

QString capMistakeWord(CapVerdict verdict) {
    if (verdict == CapVerdict::Gone) return ViewText::tr("gone");
    if (verdict == CapVerdict::Unreachable) return ViewText::tr("unreachable");
    return verdict == CapVerdict::Missing ? ViewText::tr("not listed") : QString();
}

QString capRefusalWord(RuleId rule) {
    if (rule == RuleId::LookupTimeout) return ViewText::tr("the lookup timed out");
    if (rule == RuleId::LookupNothingFetched) return ViewText::tr("it has never fetched a list");
    return ViewText::tr("not connected to a server");
}

QString capCallWord(const LookupAnswer& answer, const ClientView& client) {
    const QString reached = QString::fromStdString(answer.reached);
    if (answer.outcome == LookupOutcome::Refused) return {};
    if (reached.isEmpty() && !answer.isDone) return client.alive ? ViewText::tr("calling…") : QString();
    if (reached.isEmpty()) return ViewText::tr("reached nobody");
    if (answer.failedCalls == 0) return ViewText::tr("reached %1").arg(reached);
    return ViewText::tr("reached %1 on try %2").arg(reached).arg(answer.failedCalls + 1);
}

/// An answer from before the partition began or healed says nothing about the network that is drawn.
bool isOfEarlierNetwork(const LookupAnswer& answer, const LookupScore& score) {
    return answer.time < score.healed.value_or(score.partitioned.value_or(SimTime()));
}

bool isCapAnswerInFocus(const ViewInput& in, const CapClient& client, const LookupAnswer& answer) {
    return in.isFocus(client.process->id) && in.focus->kind >= EventKind::LookupAnswered &&
           in.focus->kind <= EventKind::LookupDone && in.focus->args[0] == answer.lookup;
}

QString capAnswerSentence(const LookupAnswer& answer, const QStringList& remarks) {
    QStringList lines{capLookOf(answer.outcome).word};
    if (!answer.instances) lines << capRefusalWord(answer.rule);
    for (std::size_t i = 0; answer.instances && i < answer.instances->size(); ++i) {
        const JudgedInstance& instance = answer.instances->at(i);
        lines << (QString::fromStdString(instance.address) + u' ' + capMistakeWord(instance.verdict)).trimmed();
    }
    lines << remarks;
    lines.removeAll(QString());
    return lines.join(u'\n');
}

double capChipWidth(const Canvas& canvas, const JudgedInstance& instance) {
    const QString mistake = capMistakeWord(instance.verdict);
    return canvas.widthOf(QString::fromStdString(instance.address), kCapAddressType) + 2 * kCapChipMargin +
           (mistake.isEmpty() ? 0 : canvas.widthOf(mistake, kCapMistakeType) + kCapChipMargin);
}

void drawCapChip(Canvas& canvas, const JudgedInstance& instance, const QRectF& chip, bool isOld) {
    const bool isMissing = instance.verdict == CapVerdict::Missing;
    Tone tone = canvas.plain();
    if (instance.verdict != CapVerdict::Right && !isMissing && !isOld)
        tone = canvas.solid(Ink::Looking, Ink::OnLooking);
    if (isMissing || isOld) tone.text = canvas.color(Ink::TextSoft);
    canvas.box(chip, tone, isMissing ? Edge::Dashed : Edge::Thin, 0.35);
    const QRectF room = chip.adjusted(kCapChipMargin, 0, 0, 0);
    const double used = canvas.text(room, {QString::fromStdString(instance.address)}, kCapAddressType);
    canvas.text(room.adjusted(used + kCapChipMargin, 0, 0, 0), {capMistakeWord(instance.verdict)}, kCapMistakeType);
}

/// Row by row; returns the places of those that fit. The last row keeps `reserve` em free.
std::vector<QRectF> capChipPlaces(const Canvas& canvas, const std::vector<const JudgedInstance*>& list,
                                  const QRectF& room, double reserve) {
    std::vector<QRectF> places;
    const double height = std::min(1.5, room.height()), pitch = height + 0.25;
    QRectF chip(room.topLeft(), QSizeF(0, height));
    const auto isLastRow = [&] { return chip.bottom() + pitch > room.bottom() + 0.01; };
    const auto fits = [&] { return chip.right() <= room.right() - (isLastRow() ? reserve : 0); };
    for (const JudgedInstance* instance : list) {
        chip.setWidth(capChipWidth(canvas, *instance));
        if (!fits() && !isLastRow()) chip.moveTopLeft({room.left(), chip.top() + pitch});
        if (!fits()) break;
        places.push_back(chip);
        chip.moveLeft(chip.right() + kCapChipGap);
    }
    return places;
}

void drawCapList(Canvas& canvas, const std::vector<JudgedInstance>& instances, const QRectF& room, bool isOld) {
    const QRectF firstRow(room.topLeft(), QSizeF(room.width(), std::min(1.5, room.height())));
    if (instances.empty()) canvas.text(firstRow, {ViewText::tr("no instances"), {}}, softType(canvas));
    std::vector<const JudgedInstance*> list;
    list.reserve(instances.size());
    for (const JudgedInstance& instance : instances) list.push_back(&instance);
    const auto moreWord = [](std::size_t count) { return ViewText::tr("+%1 more").arg(count); };
    std::vector<QRectF> places = capChipPlaces(canvas, list, room, 0);
    if (places.size() < list.size()) {  // the mistakes matter most
        std::stable_partition(list.begin(), list.end(), [](const auto* i) { return i->verdict != CapVerdict::Right; });
        places = capChipPlaces(canvas, list, room, canvas.widthOf(moreWord(list.size()), softType(canvas)) + 0.5);
    }
    for (std::size_t i = 0; i < places.size(); ++i) drawCapChip(canvas, *list[i], places[i], isOld);
    if (places.size() == list.size()) return;
    if (places.empty()) {
        const auto named = std::ranges::count_if(list, [](const auto* i) { return i->verdict != CapVerdict::Missing; });
        canvas.text(firstRow, {ViewText::tr("%1 listed").arg(named), {}}, softType(canvas));
        return;
    }
    QRectF rest = places.back();
    rest.setCoords(rest.right() + kCapChipGap, rest.top(), room.right(), rest.bottom());
    canvas.text(rest, {moreWord(list.size() - places.size()), {}}, softType(canvas));
}

/// Returns the rest of the line.
QRectF drawCapVerdict(Canvas& canvas, const QRectF& line, const CapLook& look, bool isOld, bool isCopyRow) {
    const QColor soft = canvas.color(Ink::TextSoft);
    canvas.icon({line.left() + 0.55, line.center().y()}, 1.1, look.icon, isOld ? soft : canvas.color(look.textInk));
    const QRectF rest = line.adjusted(1.5, 0, 0, 0);
    const double used =
        canvas.text(rest, {isCopyRow ? ViewText::tr("Own copy: %1").arg(look.word) : look.word, look.word},
                    {TextSize::Body, FontRole::Strong, Qt::AlignLeft, isOld ? soft : QColor()});
    return rest.adjusted(used + 0.7, 0, 0, 0);
}

void drawCapArrow(Canvas& canvas, const QRectF& cell, double clientX, const QColor& color, bool hasList) {
    const double way = clientX > cell.center().x() ? 1 : -1, y = cell.center().y();
    const QPointF from((way > 0 ? cell.right() : cell.left()) + 0.25 * way, y), to(clientX - 0.3 * way, y);
    if ((to.x() - from.x()) * way < 1) return;
    if (hasList) canvas.arrow(from, to, color);
    else canvas.line({from, to}, color, Edge::Dashed);
}

}  // namespace

QString capRegistryName(Registry registry) {
    if (registry == Registry::ZooKeeperCache) return ViewText::tr("The client's own copy");
    return registry == Registry::Eureka ? QStringLiteral("Eureka") : QStringLiteral("ZooKeeper");
}

QString capSecondsWord(SimTime time) { return StageText::tr("%1 s").arg(time.us / sec(1).us); }

bool hasCapAnswerInFocus(const ViewInput& in, const CapClient& client) {
    return std::ranges::any_of(client.service->answers,
                               [&](const auto& answer) { return answer && isCapAnswerInFocus(in, client, *answer); });
}

void drawCapAnswer(Canvas& canvas, const ViewInput& in, const CapClient& client, Registry registry, const QRectF& cell,
                   double clientX) {
    const ClientId id = client.process->id;
    const std::optional<LookupAnswer>& answer = client.answerOf(registry);
    canvas.begin(keyOf("lookup", id.value, static_cast<int>(registry)),
                 {.kind = HitKind::Answer, .client = id, .path = std::string(registryName(registry))}, cell);
    const QString name = ViewText::tr("%1: last answer to %2").arg(capRegistryName(registry), clientWord(id));
    const QRectF room = cell.adjusted(0.6, 0.25, -0.6, -0.25);
    if (!answer) {
        canvas.describe(name, ViewText::tr("no lookup yet"));
        canvas.box(cell, {{}, canvas.color(Ink::Line), {}}, Edge::Dashed);
        canvas.text(room, {ViewText::tr("no lookup yet")}, softType(canvas, TextSize::Small, Qt::AlignHCenter));
        return;
    }
    const bool isOld = isOfEarlierNetwork(*answer, in.cluster.cap.score), isLow = cell.height() < 3.2;
    const SimTime age = in.cluster.now - answer->time;
    const QString ago = isOld || age >= sec(3) ? ViewText::tr("%1 ago").arg(capSecondsWord(age)) : QString();
    const QString call = capCallWord(*answer, *client.process);
    if (canvas.hasWords()) canvas.describe(name, capAnswerSentence(*answer, {call, ago}));
    const CapLook look = capLookOf(answer->outcome);
    const Tone tone = isOld ? canvas.plain() : canvas.tinted(look.ink);
    const Edge edge = isOld ? Edge::Dashed : Edge::Normal;
    canvas.box(cell, tone, isCapAnswerInFocus(in, client, *answer) ? Edge::Bold : edge);
    const QRectF line = isLow ? room : lineOf(room, cell.height() < 3.8 ? 0 : 0.1, 1.4);
    QRectF rest = drawCapVerdict(canvas, line, look, isOld, client.hasCopyRow && registry == Registry::ZooKeeperCache);
    const Type remark{TextSize::Small, FontRole::Body, Qt::AlignRight, isOld ? canvas.color(Ink::TextSoft) : QColor()};
    if (isOld || !isLow) {
        const QString both = ago.isEmpty() || call.isEmpty() ? ago + call : ViewText::tr("%1, %2").arg(call, ago);
        rest.adjust(0, 0, -canvas.text(rest, {isLow || isOld ? ago : both, call, {}}, remark) - 0.4, 0);
    }
    const QRectF list =
        isLow ? rest : room.adjusted(0, line.bottom() - room.top() + (cell.height() < 3.8 ? 0 : 0.3), 0, 0);
    if (answer->instances) drawCapList(canvas, *answer->instances, list, isOld);
    else
        canvas.text(lineOf(list, 0, std::min(1.5, list.height())), {capRefusalWord(answer->rule), {}},
                    remark.color.isValid() ? softType(canvas) : Type{TextSize::Small});
    canvas.begin(keyOf("lookup arrow", id.value, static_cast<int>(registry)));
    drawCapArrow(canvas, cell, clientX, tone.edge, answer->instances != nullptr);
}

}  // namespace zab
