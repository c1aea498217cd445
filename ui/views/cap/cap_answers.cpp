// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_answers.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/cap/cap_layout.h"
#include "ui/views/cap/cap_looks.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

using CapVerdict = JudgedInstance::Verdict;
constexpr double kCapChipMargin = 0.4, kCapChipGap = 0.35;
constexpr Type kCapAddressType{TextSize::Small, FontRole::MonoStrong}, kCapMistakeType{TextSize::Small};

QString capMistakeWord(CapVerdict verdict) {
    if (verdict == CapVerdict::Gone) return ViewText::tr("gone");
    if (verdict == CapVerdict::Unreachable) return ViewText::tr("unreachable");
    return verdict == CapVerdict::Missing ? ViewText::tr("not listed") : QString();
}

QString capRefusalWord(RuleId rule) {
    if (rule == RuleId::LookupTimeout) return ViewText::tr("the lookup timed out");
    if (rule == RuleId::LookupNothingFetched) return ViewText::tr("no list fetched yet");
    return ViewText::tr("not connected to a server");
}

QString capCallWord(const LookupAnswer& answer, const ClientView& client) {
    const QString reached = QString::fromStdString(answer.reached);
    if (answer.outcome == LookupOutcome::Refused) return {};
    if (reached.isEmpty() && !answer.isDone) return client.alive ? ViewText::tr("calling…") : QString();
    if (reached.isEmpty())
        return answer.failedCalls == 1 ? ViewText::tr("the call failed") : ViewText::tr("all failed");
    if (answer.failedCalls == 0) return ViewText::tr("reached %1").arg(reached);
    return ViewText::tr("reached %1 on try %2").arg(reached).arg(answer.failedCalls + 1);
}

/// An answer from before the partition began or healed says nothing about the network that is drawn.
bool isOfEarlierNetwork(const LookupAnswer& answer, const LookupScore& score) {
    return answer.time < score.healed.value_or(score.partitioned.value_or(SimTime()));
}

bool isLookupOutcome(EventKind kind) {
    switch (kind) {
        case EventKind::LookupAnswered:
        case EventKind::LookupRefused:
        case EventKind::LookupJudged:
        case EventKind::InstanceCalled:
        case EventKind::LookupDone: return true;
        default: return false;
    }
}

bool isCapAnswerInFocus(const ViewInput& in, const CapClient& client, const LookupAnswer& answer) {
    return in.isFocus(client.process->id) && isLookupOutcome(in.subject.event->kind) &&
           fields::Lookup{*in.subject.event}.number() == answer.lookup;
}

QString capAnswerSentence(const LookupAnswer& answer, const CapLook& look, const QStringList& remarks) {
    QStringList lines{look.title};
    if (!answer.instances) lines << capRefusalWord(answer.rule);
    for (std::size_t i = 0; answer.instances && i < answer.instances->size(); ++i) {
        const JudgedInstance& instance = answer.instances->at(i);
        lines << (QString::fromStdString(instance.address) + u' ' + capMistakeWord(instance.verdict)).trimmed();
    }
    lines << remarks;
    lines.removeAll(QString());
    return lines.join(u'\n');
}

struct CapChip {
    QString address, mistake;
    CapVerdict verdict;
    double width;
};

/// Without `hasReasons`, the fill alone marks an instance that should not be listed.
std::vector<CapChip> capChipsOf(const Canvas& canvas, const std::vector<JudgedInstance>& instances, bool hasReasons) {
    constexpr std::size_t kMostChips = 16;  // more never fit
    std::vector<const JudgedInstance*> list;
    list.reserve(instances.size());
    for (const JudgedInstance& instance : instances) list.push_back(&instance);
    if (!hasReasons)  // some may be left out, and the mistakes matter most
        std::stable_partition(list.begin(), list.end(), [](const auto* i) { return i->verdict != CapVerdict::Right; });
    list.resize(std::min(list.size(), kMostChips));
    std::vector<CapChip> chips;
    for (const JudgedInstance* instance : list) {
        const QString address = QString::fromStdString(instance->address);
        const QString mistake =
            hasReasons || instance->verdict == CapVerdict::Missing ? capMistakeWord(instance->verdict) : QString();
        const double width = canvas.widthOf(address, kCapAddressType) + 2 * kCapChipMargin +
                             (mistake.isEmpty() ? 0 : canvas.widthOf(mistake, kCapMistakeType) + kCapChipMargin);
        chips.push_back({address, mistake, instance->verdict, width});
    }
    return chips;
}

void drawCapChip(Canvas& canvas, const CapChip& chip, const QRectF& place, bool isOld) {
    const bool isMissing = chip.verdict == CapVerdict::Missing;
    Tone tone = canvas.plain();
    if (chip.verdict != CapVerdict::Right && !isMissing && !isOld) tone = canvas.solid(Ink::Looking, Ink::OnLooking);
    if (isMissing || isOld) tone.text = canvas.color(Ink::TextSoft);
    canvas.box(place, tone, isMissing ? Edge::Dashed : Edge::Thin, 0.35);
    const QRectF room = place.adjusted(kCapChipMargin, 0, 0, 0);
    const double used = canvas.text(room, {chip.address}, kCapAddressType);
    canvas.text(room.adjusted(used + kCapChipMargin, 0, 0, 0), {chip.mistake}, kCapMistakeType);
}

void drawCapList(Canvas& canvas, const std::vector<JudgedInstance>& instances, QRectF row, bool isOld) {
    if (instances.empty()) canvas.text(row, {ViewText::tr("no instances"), {}}, softType(canvas));
    const QString more = row.width() < 12 ? QStringLiteral("+%1") : ViewText::tr("+%1 more");
    const auto moreWord = [&more](std::size_t count) { return more.arg(count); };
    std::vector<CapChip> chips = capChipsOf(canvas, instances, true);
    if (capChipsThatFit(chips, kCapChipGap, row.width()) < instances.size())
        chips = capChipsOf(canvas, instances, false);
    std::size_t shown = capChipsThatFit(chips, kCapChipGap, row.width());
    if (shown < instances.size())
        shown = capChipsThatFit(chips, kCapChipGap,
                                row.width() - canvas.widthOf(moreWord(instances.size()), softType(canvas)) - 0.5);
    for (std::size_t i = 0; i < shown; ++i) {
        drawCapChip(canvas, chips[i], {row.topLeft(), QSizeF(chips[i].width, row.height())}, isOld);
        row.setLeft(row.left() + chips[i].width + kCapChipGap);
    }
    if (shown == instances.size()) return;
    const auto listed =
        std::ssize(instances) - std::ranges::count(instances, CapVerdict::Missing, &JudgedInstance::verdict);
    canvas.text(row, {shown > 0 ? moreWord(instances.size() - shown) : ViewText::tr("%1 listed").arg(listed), {}},
                softType(canvas));
}

/// Returns the rest of the line.
QRectF drawCapVerdict(Canvas& canvas, const QRectF& line, const QString& title, const CapLook& look, bool isOld,
                      bool isCopyRow) {
    const QColor soft = canvas.color(Ink::TextSoft);
    canvas.icon({line.left() + 0.55, line.center().y()}, 1.1, look.icon, isOld ? soft : canvas.color(look.textInk));
    const QRectF rest = line.adjusted(1.5, 0, 0, 0);
    const QString cached = ViewText::tr("Cached: %1");
    const double used = canvas.text(rest, {isCopyRow ? cached.arg(look.shortTitle) : title, look.shortTitle, {}},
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
    if (registry == Registry::ZooKeeperCache) return ViewText::tr("The client's cached copy");
    return registry == Registry::Eureka ? QStringLiteral("Eureka") : QStringLiteral("ZooKeeper");
}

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
    const QString name = ViewText::tr("%1: last reply to %2").arg(capRegistryName(registry), clientWord(id));
    const QRectF room = cell.adjusted(0.6, 0.25, -0.6, -0.25);
    if (!answer) {
        canvas.describe(name, ViewText::tr("no lookup yet"));
        canvas.box(cell, {{}, canvas.color(Ink::Line), {}}, Edge::Dashed);
        canvas.text(room, {ViewText::tr("no lookup yet")}, softType(canvas, TextSize::Small, Qt::AlignHCenter));
        return;
    }
    const bool isOld = isOfEarlierNetwork(*answer, in.cluster.cap.score), isLow = cell.height() < 3.2;
    const SimTime age = in.cluster.now - answer->time;
    const SimTime shownAge = age < sec(1) ? age : sec(age.us / sec(1).us);
    const QString ago = isOld || (age >= sec(3) && in.shows(Detail::Timeouts))
                            ? ViewText::tr("%1 ago").arg(outageText(shownAge))
                            : QString();
    const QString call = capCallWord(*answer, *client.process);
    CapLook look = capLookOf(answer->kind, registry);
    if (in.isPlain() && answer->kind == LookupKind::Fresh)
        look.shortTitle = registry == Registry::ZooKeeper ? ViewText::tr("Got a list") : ViewText::tr("Own copy");
    if (in.isPlain()) look.title = look.shortTitle;
    if (canvas.hasWords()) canvas.describe(name, capAnswerSentence(*answer, look, {call, ago}));
    // How a retry has ended matters more than why the list is old.
    if (answer->failedCalls > 0 && canvas.widthOf(look.title + call) + 1 > room.width()) look.title = look.shortTitle;
    const Tone tone = isOld ? canvas.plain() : canvas.tinted(look.ink);
    const Edge edge = isOld ? Edge::Dashed : Edge::Normal;
    canvas.box(cell, tone, isCapAnswerInFocus(in, client, *answer) ? Edge::Bold : edge);
    const QRectF line = isLow ? room : lineOf(room, cell.height() < 3.8 ? 0 : 0.1, 1.4);
    // A low cell has the list on the same line.
    QRectF rest = drawCapVerdict(canvas, line, isLow ? look.shortTitle : look.title, look, isOld,
                                 client.hasCopyRow && registry == Registry::ZooKeeperCache);
    const Type remark{TextSize::Small, FontRole::Body, Qt::AlignRight, isOld ? canvas.color(Ink::TextSoft) : QColor()};
    if (isOld || !isLow) {
        const QString both = ago.isEmpty() || call.isEmpty() ? ago + call : ViewText::tr("%1, %2").arg(call, ago);
        rest.adjust(0, 0, -canvas.text(rest, {isLow || isOld ? ago : both, call, {}}, remark) - 0.4, 0);
    }
    const QRectF list = isLow ? rest : lineOf(room, cell.height() < 3.8 ? 1.4 : 1.8, 1.45);
    if (answer->instances) drawCapList(canvas, *answer->instances, list, isOld);
    else
        canvas.text(list, {capRefusalWord(answer->rule), {}},
                    {TextSize::Small, FontRole::Body, Qt::AlignLeft, remark.color});
    canvas.begin(keyOf("lookup arrow", id.value, static_cast<int>(registry)));
    drawCapArrow(canvas, cell, clientX, tone.edge, answer->instances != nullptr);
}

}  // namespace zab
