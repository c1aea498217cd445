// SPDX-License-Identifier: GPL-3.0-or-later
// Holds a tail about groups or weights against the view, without the protocol's code for quorums.
#pragma once

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/verdicts/clauses.h"

#include <QString>
#include <QStringList>

#include <map>

namespace zab::tests {

class GroupCheck {
public:
    GroupCheck(const Lab&, const ClusterView& view, const Clause& tail) : m_tail(tail) {
        for (const ServerView& s : view.servers) {
            if (!s.votes() || s.weight == 0) continue;
            m_weights[s.group].all += s.weight;
            m_weights[s.group].up += s.life == ServerLife::Up ? s.weight : 0;
        }
    }

    /// The servers that a sentence counts are among those that are up.
    bool isTrue() const {
        const int groups = static_cast<int>(m_weights.size());
        if (m_tail.id == ClauseId::NeedsGroups) return number(0) == groups / 2 + 1 && number(1) == groups;
        if (m_tail.id == ClauseId::HasWeight) {
            const Weights& only = m_weights.begin()->second;
            return groups == 1 && number(0) <= only.up && number(1) == only.all / 2 + 1 && number(2) == only.all;
        }
        const QString named = QString::fromStdString(std::get<std::string>(m_tail.values.front()));
        for (const QString& group : named.split(", ", Qt::SkipEmptyParts)) {
            const auto found = m_weights.find(group.toInt());
            if (found == m_weights.end() || 2 * found->second.up <= found->second.all) return false;
        }
        return number(1) == groups / 2 + 1 && number(2) == groups;
    }

private:
    struct Weights {
        int up = 0, all = 0;
    };

    int number(std::size_t place) const { return std::get<int>(m_tail.values.at(place)); }

    const Clause& m_tail;
    std::map<int, Weights> m_weights;
};

}  // namespace zab::tests
