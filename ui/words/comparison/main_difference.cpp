// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/comparison/main_difference.h"

#include "engine/runs/compare/difference.h"
#include "ui/words/comparison/comparison_words.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/markup.h"

#include <algorithm>

namespace zab {
namespace {

/// Each function gives an empty text where its subject does not differ.
class MainDifference {
    Q_DECLARE_TR_FUNCTIONS(ComparisonWords)

public:
    explicit MainDifference(const Differences& all) : m_all(all) {}

    QString sentence() const {
        using M = MainDifference;
        for (const auto subject : {&M::property, &M::writes, &M::leader})
            if (QString said = (this->*subject)(); !said.isEmpty()) return said;
        using OfEntry = QString (M::*)(const DifferenceKey&) const;
        constexpr std::array<std::pair<Aspect, OfEntry>, 4> kOfEntries{{{Aspect::Holder, &M::lock},
                                                                        {Aspect::Connection, &M::session},
                                                                        {Aspect::Answer, &M::reply},
                                                                        {Aspect::Role, &M::life}}};
        for (const auto& [aspect, subject] : kOfEntries)
            for (const auto& [key, prints] : m_all.entries)
                if (QString said = key.aspect == aspect ? (this->*subject)(key) : QString(); !said.isEmpty())
                    return said;
        const std::vector<DifferenceWords> rest = differenceWords(m_all);
        if (rest.empty()) return {};
        return tr("Main difference: %1. In A: %2. In B: %3.").arg(rest.front().subject, rest.front().a, rest.front().b);
    }

private:
    /// Adds the letter of `side` and then the other one to the words, all in one pass: a path may contain a "%1".
    template <class... Words>
    static QString onlyIn(std::size_t side, const QString& sentence, const Words&... words) {
        return sentence.arg(words..., ComparisonWords::letter(side), ComparisonWords::letter(1 - side));
    }
    static QString text(std::string_view s) { return QString::fromUtf8(s.data(), static_cast<qsizetype>(s.size())); }
    /// Jitter alone makes two elections differ by some milliseconds.
    static bool isApart(SimTime a, SimTime b) {
        return std::abs(a.us - b.us) >= std::max(msec(1).us, std::max(a.us, b.us) / 10);
    }
    bool isStopped(std::size_t side) const { return m_all.stops.at(side).present.has_value(); }

    QString property() const {
        if (m_all.empty() || m_all.entries.begin()->first.aspect != Aspect::Property) return {};
        const auto& [key, prints] = *m_all.entries.begin();
        return onlyIn(prints[0] != 0 ? 0 : 1, tr("The property %1 is violated in %2, but not in %3."), text(key.name));
    }

    QString writes() const {
        const auto& [a, b] = m_all.stops;
        // Before its first leader, a run has no outage, but its writes do not go through either.
        const auto hasNotBegun = [](const ClusterView& view) { return !view.leader && view.commits.outages.empty(); };
        if (std::ranges::any_of(m_all.views, hasNotBegun)) return {};
        if (a.present && b.present)
            return isApart(*a.present, *b.present) ? tr("Writes have been stalled for %1 in A and for %2 in B.")
                                                         .arg(outageText(*a.present), outageText(*b.present))
                                                   : QString();
        if (a.present) return stoppedOnlyIn(0, *a.present, b);
        if (b.present) return stoppedOnlyIn(1, *b.present, a);
        if (!isApart(a.length, b.length)) return {};
        const bool isSum = std::max(a.count, b.count) > 1;
        if (a.count == 0 || b.count == 0)
            return onlyIn(a.count == 0 ? 1 : 0,
                          isSum ? tr("Writes stalled for a total of %1 in %2, but not in %3.")
                                : tr("Writes stalled for %1 in %2, but not in %3."),
                          outageText(a.length + b.length));
        return (isSum ? tr("Writes stalled for a total of %1 in A and %2 in B.")
                      : tr("Writes stalled for %1 in A and for %2 in B."))
            .arg(outageText(a.length), outageText(b.length));
    }

    static QString stoppedOnlyIn(std::size_t side, SimTime lasted, const OutageTotal& other) {
        if (lasted < msec(1))
            return onlyIn(side, tr("Writes have just stalled in %1, but they are going through in %2."));
        if (other.count != 1)
            return onlyIn(side, tr("Writes have been stalled for %1 in %2, but they are going through in %3."),
                          outageText(lasted));
        return onlyIn(side, tr("Writes have been stalled for %1 in %3, but in %4 they resumed after %2."),
                      outageText(lasted), outageText(other.length));
    }

    // A leader that is frozen or cut off still has its role, but "leads" would mislead.
    QString leader() const {
        const ServerId a = m_all.views[0].leader, b = m_all.views[1].leader;
        if (a == b || isStopped(0) || isStopped(1)) return {};
        if (a && b)
            return tr("The leader is %1 in A and %2 in B.")
                .arg(actorText(a, m_all.views[0].myIds), actorText(b, m_all.views[1].myIds));
        return onlyIn(a ? 0 : 1, tr("%1 is the leader in %2, but %3 has no leader."),
                      actorText(a ? a : b, m_all.views[a ? 0 : 1].myIds));
    }

    QString lock(const DifferenceKey& key) const {
        std::array<QStringList, 2> holders;
        for (std::size_t side = 0; side < 2; ++side) {
            const RecipeView* recipe = recipeIn(m_all.views.at(side), key.name);
            if (!recipe) continue;
            if (recipe->kind == RecipeKind::Election) return {};
            for (const RecipePartView& part : recipe->parts)
                if (part.state == RecipeState::Holding) holders.at(side) << actorText(part.client);
        }
        const auto& [a, b] = holders;
        if (a.isEmpty() || b.isEmpty())
            return onlyIn(a.isEmpty() ? 1 : 0, tr("Lock %1 is held by %2 in %3, but is free in %4."), text(key.name),
                          listText(a + b));
        return tr("Lock %1 is held by %2 in A and by %3 in B.").arg(text(key.name), listText(a), listText(b));
    }

    // `expired` is what the client knows: one that is cut off learns it late.
    QString session(const DifferenceKey& key) const {
        const ClientView *a = clientIn(m_all.views[0], key.actor), *b = clientIn(m_all.views[1], key.actor);
        if (!a || !b || a->expired == b->expired) return {};
        return onlyIn(a->expired ? 0 : 1, tr("In %2, %1 has learned that its session expired. In %3, it has not."),
                      actorText(key.actor, m_all.myIds()));
    }

    QString reply(const DifferenceKey& key) const {
        const ClientView *a = clientIn(m_all.views[0], key.actor), *b = clientIn(m_all.views[1], key.actor);
        if (!a || !b || !a->alive || !b->alive || a->loading || b->loading) return {};
        if (a->done + a->outstanding != b->done + b->outstanding) return {};  // the last calls are not the same one
        const QString client = actorText(key.actor, m_all.myIds());
        if ((a->outstanding == 0) != (b->outstanding == 0))
            return onlyIn(a->outstanding == 0 ? 0 : 1, tr("%1 has a result in %2, but is still waiting in %3."),
                          client);
        const AnswerView &x = a->answer, &y = b->answer;
        if (x.op == OpCode::None || x.op != y.op || x.path != y.path || resultOf(x) == resultOf(y)) return {};
        return tr("%1's %2 request returned %3 in A and %4 in B.")
            .arg(client, (text(opName(x.op)) + QLatin1Char(' ') + shortNames(text(x.path))).trimmed(), resultOf(x),
                 resultOf(y));
    }

    static QString resultOf(const AnswerView& answer) {
        constexpr qsizetype kLongest = 24;
        if (answer.op != OpCode::GetData || answer.error != ErrorCode::Ok) return text(errorName(answer.error));
        return QStringLiteral("\"%1\"").arg(cutShort(text(answer.value).simplified(), kLongest));
    }

    QString life(const DifferenceKey& key) const {
        const ServerView *a = serverIn(m_all.views[0], key.actor), *b = serverIn(m_all.views[1], key.actor);
        if (!a || !b || lifeOf(*a) == lifeOf(*b)) return {};
        return tr("%1 %2 in A and %3 in B.").arg(actorText(key.actor, m_all.myIds()), lifeOf(*a), lifeOf(*b));
    }

    static QString lifeOf(const ServerView& server) {
        if (server.life == ServerLife::Frozen) return tr("is frozen");
        return isRunning(server) ? tr("is running") : tr("is down");
    }

    const Differences& m_all;
};

}  // namespace

QString mainDifferenceOf(const Differences& differences) { return MainDifference(differences).sentence(); }

}  // namespace zab
