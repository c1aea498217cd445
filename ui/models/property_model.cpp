// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/property_model.h"

#include "ui/words/text/event_text.h"

#include <algorithm>

namespace zab {

EnumSet<Property> judgedLiveness(const Script& script) {
    EnumSet<Property> judged;
    for (const Property p : expectedViolations(script))
        if (propertyGroup(p) == PropertyGroup::Liveness) judged.add(p);
    return judged;
}

std::vector<Property> expectedViolations(const Script& script) {
    std::vector<Property> expected;
    for (const Statement& statement : script.statements)
        if (const auto* expect = std::get_if<Expect>(&statement.what))
            for (const Property property : violationsIn(*expect)) expected.push_back(property);
    return expected;
}

std::vector<PropertyLamp> propertyLamps(const ClusterView& view, const Trace& trace, EnumSet<Property> judged) {
    std::vector<PropertyLamp> lamps;
    for (const PropertyView& shown : view.properties) {
        const auto property = propertyByName(shown.id);
        if (!property) continue;
        PropertyLamp lamp{*property, shown.violated, {}};
        if (!lamp.holds()) lamp.since = trace.timeOfViolation(lamp.violated);
        if (propertyGroup(*property) == PropertyGroup::Liveness && lamp.holds() && !judged.has(*property)) continue;
        lamps.push_back(lamp);
    }
    std::stable_sort(lamps.begin(), lamps.end(), [](const PropertyLamp& a, const PropertyLamp& b) { return propertyGroup(a.property) < propertyGroup(b.property); });
    return lamps;
}

QString lampsSummary(const std::vector<PropertyLamp>& lamps) {
    const auto violated = std::ranges::count(lamps, false, &PropertyLamp::holds);
    if (violated == 0) return PropertyModel::tr("%1 properties hold").arg(lamps.size());
    return PropertyModel::tr("%1 of %2 properties violated").arg(violated).arg(lamps.size());
}

bool PropertyModel::show(std::vector<PropertyLamp> lamps) {
    if (lamps == rows()) return false;
    setRows(std::move(lamps));
    return true;
}

QVariant PropertyModel::cell(const PropertyLamp& lamp, const QModelIndex& index, int role) const {
    if (role == HoldsRole) return lamp.holds();
    if (role == Qt::ToolTipRole) return index.column() == Source ? propertySource(lamp.property) : propertySentence(lamp.property);
    if (role != Qt::DisplayRole) return {};
    switch (index.column()) {
        case Name: return propertyName(lamp.property);
        case Group: return propertyGroupWord(propertyGroup(lamp.property));
        case State: return lamp.holds() ? tr("holds") : tr("violated");
        case Since: return lamp.holds() ? QString() : tr("event %1 · %2").arg(lamp.violated).arg(timeText(lamp.since, kVirtualClock));
        case Meaning: return propertySentence(lamp.property);
        case Source: return propertySource(lamp.property);
        default: return {};
    }
}

QStringList PropertyModel::titles() const {
    return {tr("Property"), tr("About"), tr("State"), tr("Since"), tr("Description"), tr("Source")};
}

}  // namespace zab
