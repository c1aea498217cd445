// SPDX-License-Identifier: GPL-3.0-or-later
// The three fields of a vote, for each server as a candidate.
#include "ui/views/election/election_parts.h"
#include "ui/views/kit/candidates.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr std::array kVoteFieldNames{"epoch", "zxid", "myid"};
constexpr std::array kVoteFieldShares{0.32, 0.37, 0.31};

bool isShownVoteField(const ViewInput& in, std::size_t field) {
    return field == 2 || in.shows(field == 0 ? Detail::Epochs : Detail::Zxids);
}

QString voteFieldText(const VoteView& vote, std::size_t field, const MyIds& ids) {
    if (field == 0) return QString::number(vote.peerEpoch);
    return field == 1 ? zxidWord(vote.zxid) : QString::number(ids.of(vote.leader));
}

bool isVoteField(std::optional<VoteComparison::Field> field, std::size_t index) {
    return field && static_cast<std::size_t>(*field) == index;
}

/// The order of the fields is told only once two votes have met, because a lesson asks about it.
void drawVoteFieldHead(Canvas& canvas, const ViewInput& in, const ElectionRace& race, std::size_t field,
                       const QString& verdict, const QRectF& head) {
    const bool isOnlyField = !isShownVoteField(in, 0) && !isShownVoteField(in, 1);
    const QString name = QLatin1String(isOnlyField ? "id" : kVoteFieldNames.at(field));
    const bool isOrdered = std::ranges::any_of(race.candidates, [](const auto& one) { return one.second.isBest; });
    const bool isMarked = isVoteField(race.decides, field), hasTwoLines = head.height() >= 2.2;
    Type type{TextSize::Body, FontRole::Strong, Qt::AlignHCenter, canvas.color(isMarked ? Ink::Text : Ink::TextSoft)};
    if (head.width() < 4.4) type.size = TextSize::Small;
    const double top = hasTwoLines && verdict.isEmpty() ? head.height() - 1.3 : 0.05;
    const bool hasNumber = isOrdered && head.width() >= 4 && !in.isPlain();
    canvas.text(lineOf(head, top, 1.2), {hasNumber ? QStringLiteral("%1. %2").arg(field + 1).arg(name) : name, name},
                type);
    canvas.explainAs(kVoteFieldNames.at(field));
    if (!hasTwoLines || (isOnlyField && !isMarked)) return;
    type = {TextSize::Small, isMarked ? FontRole::Strong : FontRole::Body, Qt::AlignHCenter, type.color};
    canvas.text(lineOf(head, 1.2, 1.05), {verdict, {}}, type);
}

void drawVoteField(Canvas& canvas, const ViewInput& in, const Candidacy& candidacy, std::size_t field, bool isAside,
                   const QRectF& cell) {
    const VoteView& vote = *candidacy.has;
    const bool decides = isVoteField(candidacy.decides, field);
    if (decides && candidacy.lostBy) {
        canvas.text(cell.adjusted(0.15, 0, -0.15, 0), {ViewText::tr("beaten"), QStringLiteral("–")},
                    {TextSize::Small, FontRole::Body, Qt::AlignHCenter, canvas.color(Ink::Text)});
        return;
    }
    const QString text = voteFieldText(vote, field, in.cluster.myIds);
    const bool wins = decides && candidacy.isBest;
    const bool isMoot = isAside || (candidacy.decides && field > static_cast<std::size_t>(*candidacy.decides));
    Type type{TextSize::Huge, wins ? FontRole::MonoStrong : FontRole::Mono, Qt::AlignHCenter};
    if (cell.height() < 2.4 || isAside) type.size = cell.height() < 1.8 || isAside ? TextSize::Body : TextSize::Large;
    for (const TextSize smaller : {TextSize::Body, TextSize::Small})
        if (canvas.widthOf(text, type) > cell.width() - 0.6) type.size = smaller;
    if (wins) {
        const double height = std::min(2.1, cell.height());
        const double margin = std::max(0.2, (cell.width() - canvas.widthOf(text, type)) / 2 - 0.6);
        canvas.box(lineOf(cell, (cell.height() - height) / 2, height, margin), candidateTone(canvas, vote.leader),
                   Edge::Thin, 0.5);
    } else {
        type.color = canvas.color(isMoot ? Ink::TextSoft : Ink::Text);
    }
    const double half = canvas.userText(cell, text, type) / 2 + 0.2;
    if (isVoteField(candidacy.lostBy, field))
        canvas.line({cell.center() - QPointF(half, 0), cell.center() + QPointF(half, 0)}, canvas.color(Ink::Down));
}

bool isBystanderIn(const ElectionRace& race, const Candidacy& candidacy, const ServerView& server) {
    return !candidacy.isRival && isRunning(server) && (candidacy.mayJoin || race.decision != kNoEvent);
}

/// The numbers of a server that is not in the race would seem to count.
bool showsVoteFields(const ElectionRace& race, const ServerView& server, bool hasRace) {
    const Candidacy& candidacy = race.candidates.at(server.id);
    return candidacy.has && (candidacy.isRival || !hasRace || isBystanderIn(race, candidacy, server));
}

/// "Equal" speaks only of the rivals in one race, so it names them if another row has another number.
QString verdictOnColumn(const ViewInput& in, const ElectionRace& race, std::size_t field) {
    QStringList rivals;
    std::set<QString> ofRivals, ofAll;
    for (const auto& [id, candidacy] : race.candidates) {
        const ServerView* server = in.server(id);
        const std::optional<VoteView> vote = candidacy.has;
        if (!server || !vote || !showsVoteFields(race, *server, true)) continue;
        const QString text = voteFieldText(*vote, field, in.cluster.myIds);
        ofAll.insert(text);
        if (!candidacy.isRival || !candidacy.decides) continue;
        ofRivals.insert(text);
        rivals << serverWord(id, in.cluster.myIds);
    }
    const bool isTie = race.decides && field < static_cast<std::size_t>(*race.decides) && ofRivals.size() == 1;
    return isTie && ofAll.size() > 1 ? rivals.join(u'=') : race.verdicts.at(field);
}

/// The table is drawn column by column, but a screen reader reads it row by row.
void describeVoteFields(Canvas& canvas, const ViewInput& in, const ElectionRace& race, const ServerRow& row,
                        ElectionZone zone) {
    const VoteView vote = race.candidates.at(row.server->id).has.value_or(VoteView());
    QStringList fields;
    for (std::size_t field = 0; field < kVoteFields; ++field) {
        if (!isShownVoteField(in, field)) continue;
        QString words = QLatin1String(kVoteFieldNames.at(field)) + u' ' + voteFieldText(vote, field, in.cluster.myIds);
        if (isVoteField(race.decides, field)) words = ViewText::tr("%1: %2").arg(words, race.verdicts.at(field));
        fields << words;
    }
    canvas.begin(keyOf("history", row.server->id.value), {}, zone.of(row.lane));
    canvas.describe(ViewText::tr("%1 as a candidate").arg(serverWord(row.server->id, in.cluster.myIds)),
                    fields.join(QLatin1Char('\n')));
}

}  // namespace

double shareOfVoteFields(const ViewInput& in) {
    double share = 1;
    for (std::size_t field = 0; field < kVoteFields; ++field)
        if (!isShownVoteField(in, field)) share -= kVoteFieldShares.at(field);
    return share;
}

void drawVoteFields(Canvas& canvas, const ViewInput& in, const Roster& roster, const ElectionRace& race,
                    ElectionZone zone) {
    const bool hasRace = std::ranges::any_of(race.candidates, [](const auto& one) { return one.second.isRival; });
    const QRectF table(QPointF(zone.left, roster.columnHeads.top() + 0.05),
                       QPointF(zone.right(), roster.lanes.bottom()));
    if (race.decision != kNoEvent) {
        canvas.begin(keyOf("comparison"), {.kind = HitKind::Decision, .event = race.decision}, table);
        canvas.describe(race.remark);
    }
    ElectionZone column{zone.left};
    for (std::size_t field = 0; field < kVoteFields; ++field, column.left += column.width) {
        column.width =
            isShownVoteField(in, field) ? zone.width * kVoteFieldShares.at(field) / shareOfVoteFields(in) : 0;
        if (column.width == 0) continue;
        canvas.begin(keyOf("field", static_cast<std::int64_t>(field)));
        if (isVoteField(race.decides, field)) {
            canvas.box(column.of(table), canvas.tinted(Ink::Looking));
            if (in.subject.event) canvas.focus();
        }
        drawVoteFieldHead(canvas, in, race, field, verdictOnColumn(in, race, field), column.of(roster.columnHeads));
        for (const ServerRow& row : roster.servers) {
            const Candidacy& candidacy = race.candidates.at(row.server->id);
            const bool isOfOtherRace = race.decides && candidacy.isRival && !candidacy.decides;
            const bool isAside = isBystanderIn(race, candidacy, *row.server) || isOfOtherRace ||
                                 (!isRunning(*row.server) && !candidacy.isRival);
            if (showsVoteFields(race, *row.server, hasRace))
                drawVoteField(canvas, in, candidacy, field, isAside, column.of(row.lane));
        }
    }
    for (const ServerRow& row : roster.servers)
        if (canvas.hasWords() && showsVoteFields(race, *row.server, hasRace))
            describeVoteFields(canvas, in, race, row, zone);
}

}  // namespace zab
