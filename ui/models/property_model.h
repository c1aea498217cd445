// SPDX-License-Identifier: GPL-3.0-or-later
// The properties of a run as a table: does each hold, and since which event not. The twin of the lamps.
#pragma once

#include "engine/script/language/script.h"
#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/trace.h"
#include "ui/models/row_table.h"
#include "ui/words/text/property_words.h"

#include <vector>

namespace zab {

struct PropertyLamp {
    Property property{};
    EventId violated = kNoEvent;   ///< the decisive event; none: it holds
    SimTime since;                 ///< its virtual time
    bool holds() const { return violated == kNoEvent; }
    bool operator==(const PropertyLamp&) const = default;
};

/// In the order of their groups. Those of liveness only if they are violated or `judged` has them: no run is held against them
/// that nobody has healed.
std::vector<PropertyLamp> propertyLamps(const ClusterView& view, const Trace& trace, EnumSet<Property> judged);
/// The properties of liveness that the script speaks of.
EnumSet<Property> judgedLiveness(const Script& script);
/// The properties that the run was written down to see violated, in the order in which it says so.
std::vector<Property> expectedViolations(const Script& script);
/// "23 properties hold"; "violated: Agreement, TotalOrder".
QString lampsSummary(const std::vector<PropertyLamp>& lamps);

class PropertyModel : public RowTable<PropertyLamp> {
    Q_OBJECT

public:
    enum Column { Name, Group, State, Since, Meaning, Source, ColumnCount };
    enum Role { HoldsRole = Qt::UserRole + 1 };
    PropertyModel() : RowTable(ColumnCount) {}

    /// False if nothing has changed.
    bool show(std::vector<PropertyLamp> lamps);
    const std::vector<PropertyLamp>& lamps() const { return rows(); }
    int rowOf(Property p) const { return rowWith(&PropertyLamp::property, p); }   ///< -1: not shown

private:
    QStringList titles() const override;
    QVariant cell(const PropertyLamp& lamp, const QModelIndex& index, int role) const override;
};

}  // namespace zab
