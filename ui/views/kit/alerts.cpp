// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/alerts.h"

#include "engine/simulator/verdicts/clauses.h"
#include "ui/words/text/property_words.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/verdict_words.h"

#include <set>

namespace zab {
namespace {

constexpr double kAlertRowHeight = 1.7, kBadgePadding = 0.8;
constexpr Type kBadgeType{TextSize::Small, FontRole::Strong};

struct Alert {
    HitTarget target;
    QString text, meaning;
};

QString meaningOf(const VariantName& variant) {
    if (variant.seal)
        return StageText::tr("%1 If disabled: %2").arg(sealSentence(*variant.seal), sealBroken(*variant.seal));
    return variant.defect ? defectTitle(*variant.defect) : QString();
}

/// A run with a disabled rule or a bug is about its violation. Any other run moves on to the next experiment.
bool stillMatters(const PropertyView& property, const ViewInput& in) {
    if (property.violated == kNoEvent) return false;
    if (!in.options.variants.empty()) return true;
    const auto hasTwoHolders = [](const RecipeView& recipe) {
        return std::ranges::count(recipe.parts, RecipeState::Holding, &RecipePartView::state) > 1;
    };
    if (propertyByName(property.id) == Property::LockOneHolder &&
        std::ranges::none_of(in.cluster.recipes, hasTwoHolders))
        return false;
    return property.violated >= in.cluster.experiment.first;
}

/// The specifications tell some properties apart whose violations are one fact to a class.
Property factOf(Property property) {
    using enum Property;
    switch (property) {
        case Leadership2: return Leadership1;
        case Agreement:
        case TotalOrder:
        case ProcessConsistency: return PrefixConsistency;
        case PrimaryIntegrity:
        case MonotonicRead: return LeaderLogCompleteness;
        default: return property;
    }
}

/// The first rule and the first violation lead, because either is misread without the other.
std::vector<Alert> alertsOf(const ViewInput& in) {
    // The rules and the ensemble's guarantees are named in terms that come late on the path.
    const bool isForNewcomer = in.options.isQuiet && !in.shows(Detail::Epochs);
    std::vector<Alert> alerts;
    alerts.reserve(in.options.variants.size());
    for (const StageVariant& variant : in.options.variants)
        alerts.push_back(
            {{.kind = HitKind::Variant, .path = variant.name},
             isForNewcomer && variantByName(variant.name).seal ? ViewText::tr("A rule is disabled.") : variant.word,
             meaningOf(variantByName(variant.name))});
    std::vector<PropertyView> violated = in.cluster.properties;
    std::erase_if(violated, [&in](const PropertyView& property) { return !stillMatters(property, in); });
    std::ranges::stable_sort(violated, {}, &PropertyView::violated);
    std::set<Property> told;
    for (const PropertyView& entry : violated) {
        const std::optional<Property> property = propertyByName(entry.id);
        if (!property || !told.insert(factOf(*property)).second) continue;
        const bool isUnnamed = isForNewcomer && propertyGroup(*property) == PropertyGroup::Ensemble;
        const QString text = isUnnamed ? ViewText::tr("A guarantee is violated.") : violationText(*property);
        if (isUnnamed && std::ranges::count(alerts, text, &Alert::text) > 0) continue;
        const bool isFirst = &entry == &violated.front() && !alerts.empty();
        alerts.insert(isFirst ? alerts.begin() + 1 : alerts.end(),
                      {{.kind = HitKind::Property, .path = entry.id}, text, propertySentence(*property)});
    }
    return alerts;
}

double widthOfBadgeWith(const Canvas& canvas, const QString& text) {
    return canvas.widthOf(text, kBadgeType) + 2 * kBadgePadding + 0.2;
}

/// Half a sentence could say something false, so only whole ones are left out.
QString sentencesThatFit(const Canvas& canvas, QString text, double width) {
    while (!text.isEmpty() && widthOfBadgeWith(canvas, text) > width) {
        text.chop(1);
        text.truncate(std::max(text.lastIndexOf(QLatin1String(". ")), text.lastIndexOf(QChar(u'。'))) + 1);
    }
    return text;
}

/// Returns the width that they take.
double drawAlertChips(Canvas& canvas, const std::vector<Alert>& alerts, const QRectF& line) {
    constexpr double kMoreWidth = 4.6;
    const Type type{TextSize::Small, FontRole::Strong};
    QRectF room = line;
    for (std::size_t i = 0; i < alerts.size(); ++i) {
        Alert alert = alerts[i];
        const double reserved = i + 1 < alerts.size() ? kMoreWidth + 0.5 : 0;
        const bool isRest = i > 0 && canvas.widthOf(alert.text, type) + 2.5 + reserved > room.width();
        if (isRest) {
            QStringList hidden;
            for (std::size_t k = i; k < alerts.size(); ++k) hidden << alerts[k].text;
            alert.text = QStringLiteral("+%1").arg(hidden.size());
            alert.meaning = hidden.join(QLatin1Char('\n'));
        }
        QRectF chip = room;
        chip.setWidth(std::min(canvas.widthOf(alert.text, type) + 2.5, room.width() - (isRest ? 0 : reserved)));
        const bool isViolation = alert.target.kind == HitKind::Property;
        const Tone tone = isViolation ? canvas.solid(Ink::Down, Ink::OnDown) : canvas.tinted(Ink::Down);
        canvas.begin(QString::fromStdString("alert " + alert.target.path), alert.target, chip);
        canvas.describe(alert.text, alert.meaning);
        canvas.box(chip, tone, Edge::Thin, 0.4);
        canvas.icon({chip.left() + 1, chip.center().y()}, 1.05, isViolation ? "warning" : "seal-broken", tone.text);
        canvas.userText(chip.adjusted(1.8, 0, -0.4, 0), alert.text, type);
        room.setLeft(chip.right() + 0.5);
        if (isRest) break;
    }
    return room.left() - line.left();
}

}  // namespace

double badgeWidth(const Canvas& canvas, const ViewInput& in) {
    const std::optional<Badge>& badge = in.options.badge.condition;
    return badge ? widthOfBadgeWith(canvas, badgeText(*badge, in.cluster.myIds)) : 0;
}

double drawBadge(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    if (!in.options.badge.condition) return 0;
    const Clause& clause = in.options.badge.condition->clause;
    const QString text = badgeText(*in.options.badge.condition, in.cluster.myIds);
    const QString shown = sentencesThatFit(canvas, text, line.width());
    const auto saysIt = [&text](const Alert& alert) { return text.startsWith(alert.text); };
    if (shown.isEmpty() || std::ranges::any_of(alertsOf(in), saysIt)) return 0;
    const QRectF badge(line.topLeft(), QSizeF(widthOfBadgeWith(canvas, shown), line.height()));
    if (!canvas.isBlank(badge)) return 0;
    const auto* actor = clause.values.empty() ? nullptr : std::get_if<ActorId>(&clause.values.front());
    const bool isOfReply = clause.id == ClauseId::NoAnswer || clause.id == ClauseId::DoneWithoutAnswer;
    canvas.begin(
        QStringLiteral("condition"),
        {.kind = HitKind::Badge, .sequence = isOfReply ? 1U : 0U, .client = actor ? actor->client() : ClientId()},
        badge);
    canvas.describe(text);
    canvas.box(badge, canvas.plain(), Edge::Thin, badge.height() / 2);
    canvas.text(badge.adjusted(kBadgePadding, 0, -kBadgePadding, 0), {shown}, kBadgeType);
    return badge.width() + 1;
}

bool hasViolationsInFooter(const ViewInput& in) {
    return in.options.badge.hasRow && !in.isPlain() && in.options.variants.empty() && !in.options.bannerBeside;
}

double drawViolations(Canvas& canvas, const ViewInput& in, const QRectF& line) {
    return hasViolationsInFooter(in) ? drawAlertChips(canvas, alertsOf(in), line) : 0;
}

QRectF drawAlerts(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const std::vector<Alert> alerts = alertsOf(in);
    if (alerts.empty() && !in.options.bannerBeside) return area;
    drawAlertChips(canvas, alerts, lineOf(area, 0, kAlertRowHeight));
    return area.adjusted(0, kAlertRowHeight + 0.5, 0, 0);
}

}  // namespace zab
