// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/quorum_words.h"

#include <QCoreApplication>

namespace zab {
namespace {

class QuorumText {
    Q_DECLARE_TR_FUNCTIONS(QuorumText)
public:
    static QuorumWords of(const QuorumTerms& terms) {
        if (terms.isByWeight)
            return {tr("weight: has %1, needs %2").arg(terms.has).arg(terms.needed),
                    tr("weight %1/%2").arg(terms.has).arg(terms.all),
                    tr("needs a weight of %1 of %2").arg(terms.needed).arg(terms.all)};
        return {tr("groups: has %1, needs %2").arg(terms.has).arg(terms.needed),
                tr("%1/%2 groups").arg(terms.has).arg(terms.all),
                tr("needs %1 of %2 groups").arg(terms.needed).arg(terms.all)};
    }
};

}  // namespace

std::optional<QuorumWords> quorumWordsOf(const ClusterView& view, const ServerView& server, const ServerIds& those) {
    const std::optional<QuorumTerms> terms = quorumTermsOf(view, server, those);
    return terms ? std::optional(QuorumText::of(*terms)) : std::nullopt;
}

QString sideVerdictOf(const SideQuorum& side) {
    if (side.terms)
        return (side.exists ? QuorumText::tr("%1: a quorum") : QuorumText::tr("%1: no quorum")).arg(briefCountOf(side));
    return (side.exists ? QuorumText::tr("%1 of %2: a quorum") : QuorumText::tr("%1 of %2: no quorum"))
        .arg(side.up)
        .arg(side.voters);
}

QString briefCountOf(const SideQuorum& side) {
    return side.terms ? QuorumText::of(*side.terms).brief : QStringLiteral("%1/%2").arg(side.up).arg(side.voters);
}

ServerIds supportersOf(const std::vector<HeardVote>& votes, ServerId candidate) {
    ServerIds supporters;
    for (const HeardVote& heard : votes)
        if (heard.vote.leader == candidate) supporters.push_back(heard.from);
    return supporters;
}

}  // namespace zab
