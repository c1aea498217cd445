// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/scene/answer_scene.h"

#include "ui/models/cap_models.h"
#include "ui/scene/box_placer.h"
#include "ui/scene/link_scene.h"
#include "ui/scene/stage_words.h"
#include "ui/scene/text_fit.h"

#include <algorithm>
#include <optional>

namespace zab {
namespace {

constexpr std::size_t kMostAnswers = 6;
constexpr double kAnswerLine = 17, kAnswerPad = 6, kAnswerWidth = 250, kAnswerReach = 130;  // at scale 1

struct AnswerLine {
    QString text;
    FontRole role = FontRole::Body;
    Ink ink = Ink::Text;
};
using AnswerLines = std::vector<AnswerLine>;

QString askedWord(std::string_view op, const std::string& path) {
    return QString::fromStdString(std::string(op) + " " + path).trimmed();
}

void tellAnswer(AnswerLines& lines, const AnswerView& a) {
    const QString call = askedWord(opName(a.op), a.path);
    const QString outcome = QString::fromStdString(std::string(errorName(a.error)));
    if (a.error != ErrorCode::Ok) {
        lines.push_back({call});
        lines.push_back({outcome, FontRole::Strong, Ink::DownText});
    } else if (a.op == OpCode::GetData) {
        lines.push_back(
            {StageText::tr("read %1", "has read").arg(holdingWord(a.path, a.value.empty() ? R"("")" : a.value)),
             FontRole::Strong, Ink::OnClient});
    } else {
        lines.push_back({call + QStringLiteral(": ") +
                         (isGetChildren(a.op) ? QString::fromStdString("[" + a.value + "]") : outcome)});
    }
}

void tellLookup(AnswerLines& lines, const LookupView& lookup) {
    const QString said = lookup.refused             ? StageText::tr("no answer")
                         : !lookup.answered         ? StageText::tr("no answer yet")
                         : lookup.instances.empty() ? StageText::tr("no instance")
                                                    : QString::fromStdString(lookup.instances);
    lines.push_back({StageText::tr("%1: %2").arg(registryTitle(lookup.registry), said), FontRole::Body,
                     lookup.refused ? Ink::DownText : Ink::Text});
    if (lookup.called.empty()) return;
    const QString call = lookup.done ? StageText::tr("reached %1") : StageText::tr("calling %1 …");
    lines.push_back({call.arg(QString::fromStdString(lookup.called)), FontRole::Strong, Ink::OnClient});
}

/// Nobody has told it to make these calls, and they change too fast to be read.
bool callsByItself(const ClientView& client, const ClusterView& view) {
    return client.loading ||
           std::ranges::any_of(view.cap.clients,
                               [&](const CapClientView& c) { return c.id == client.id && c.every.us > 0; }) ||
           std::ranges::any_of(view.recipes, [&](const RecipeView& r) {
               return std::ranges::count(r.parts, client.id, &RecipePartView::client) > 0;
           });
}

bool ownsShownZnode(const ClientView& client, const ClusterView& view, const StageOptions& options) {
    for (const std::string& path : options.paths)
        for (const ServerView& server : view.servers)
            if (const Znode* znode = server.tree.find(path);
                znode && znode->isEphemeral() && znode->ephemeralOwner == client.session)
                return true;
    return false;
}

AnswerLines answerLinesOf(const ClientView& client, const ClusterView& view, const StageOptions& options) {
    AnswerLines lines;
    for (const LookupView& lookup : client.lookups) tellLookup(lines, lookup);
    if (!lines.empty()) return lines;
    const auto shown = [&](const auto& a) { return std::ranges::count(options.paths, a.path) > 0; };
    if (client.alive) {
        const auto isOfService = [&](const RecipeView& r) {
            return r.kind == RecipeKind::Service && client.answer.path.starts_with(r.path);
        };
        const bool told = !callsByItself(client, view) && std::ranges::none_of(view.recipes, isOfService);
        const bool reads = shown(client.read);
        const bool same = reads && client.answer.op == OpCode::GetData && client.answer.error == client.read.error;
        if (reads) tellAnswer(lines, client.read);
        if (!client.answer.path.empty() && !same && (told || shown(client.answer))) tellAnswer(lines, client.answer);
        for (const auto* calls : {&client.pending, &client.outgoing})
            for (const ClientCallView& call : *calls)
                if (told && lines.size() < 3 && shown(call))
                    lines.push_back({askedWord(call.op, call.path) + QStringLiteral(" …")});
        if (reads) lines.push_back({StageText::tr("has seen %1").arg(zxidWord(client.lastZxid))});
    }
    if (ownsShownZnode(client, view, options))
        lines.push_back({StageText::tr("silent for %1 s")
                             .arg(static_cast<double>((view.now - client.lastSend).us) / 1e6, 0, 'f', 1)});
    return lines;
}

/// Knows nothing of packets, so that a note keeps its place while they fly. `tight`: of the room for a client's packets
/// only their way stays free.
BoxPlacer placerOfAnswers(const ClusterView& view, const StageLayout& layout, const ClientPlaces& clients,
                          const ShapeBuilder& draw, bool tight) {
    const double gap = 4 * draw.scale();
    BoxPlacer placer(layout.field);
    for (const ServerView& server : view.servers) {
        const CardPlace* place = layout.card(server.id);
        if (!place) continue;
        placer.keepOut(place->card, gap);
        if (server.state == ServerState::Leading) placer.keepOut(place->panel, gap);
    }
    for (const auto& [id, place] : clients) {
        if (!place.folded) placer.keepOut(place.chip, gap);
        const CardPlace& home = *layout.card(place.home);
        const bool sideways = home.side == ClientSide::Left || home.side == ClientSide::Right;
        placer.keepOut(tight && sideways ? QRectF(home.clientZone.left(), place.chip.top(), home.clientZone.width(),
                                                  place.chip.height())
                                         : home.clientZone);
    }
    for (const CardPlace& place : layout.vacant) placer.keepOut(place.card, gap);
    for (const LinkView& link : view.links) {
        placer.keepOut(notePlace(link, layout, draw), gap);
        placer.keepOut(scissorsPlace(link, layout), gap);
    }
    for (const LinkPlace& link : layout.links)
        for (const Lane* lane : {&link.ab, &link.ba}) {
            for (const QRectF& cell : lane->cells) placer.keepOut(cell);
            placer.avoid(lane->path, 10);
        }
    return placer;
}

/// The last resort: anywhere but on a card or another note.
QRectF overLinks(QSizeF size, const QRectF& chip, const StageLayout& layout, const std::vector<QRectF>& notes) {
    BoxPlacer placer(layout.field);
    placer.keepOut(chip, 4);
    for (const CardPlace& place : layout.cards) placer.keepOut(place.card, 4);
    for (const QRectF& note : notes) placer.keepOut(note, 3);
    return placer.place(size, chip, layout.field.width()).box;
}

ShapeGroup answerNote(ClientId client, const AnswerLines& lines, const QRectF& box, double indent,
                      const ShapeBuilder& draw) {
    const double s = draw.scale();
    const QColor ground = draw.ink(Ink::Surface);
    ShapeGroup g;
    g.target.kind = HitKind::Answer;
    g.target.client = client;
    g.bounds = box;
    if (draw.words()) g.name = StageText::tr("what %1 knows").arg(clientWord(client));
    draw.rect(g, box, 6 * s, ground, draw.ink(Ink::OnClient), 1.2 * s);
    QRectF row(box.left() + kAnswerPad * s, box.top() + kAnswerPad * s / 2, indent, kAnswerLine * s);
    draw.label(g, row, clientWord(client), {FontRole::Strong, draw.ink(Ink::OnClient), ground});
    row = QRectF(row.topRight(), QPointF(box.right() - kAnswerPad * s + 1, row.bottom()));
    for (const AnswerLine& line : lines) {
        draw.label(g, row, fitMiddle(line.role, draw.pixels(line.role), line.text, row.width()),
                   {line.role, draw.ink(line.ink), ground});
        if (draw.words()) g.state += g.state.isEmpty() ? line.text : QStringLiteral(", ") + line.text;
        row.translate(0, row.height());
    }
    return g;
}

}  // namespace

void addAnswers(StageScene& scene, const ClusterView& view, const StageLayout& layout, const ClientPlaces& clients,
                const ShapeBuilder& draw, const StageOptions& options) {
    // Like a bubble, a note keeps a size of its own beside small cards.
    const double s = std::max(std::clamp(draw.scale(), 0.85, 1.25), backRowScale(draw.theme()));
    const ShapeBuilder words(draw.theme(), s, draw.words());
    std::optional<BoxPlacer> placer;
    std::size_t tried = 0;
    // Those that have decided a question have the first choice of a place.
    std::vector<const ClientView*> order;
    for (const ClientView& client : view.clients) order.push_back(&client);
    std::stable_partition(order.begin(), order.end(), [&](const ClientView* c) {
        return std::ranges::count(options.evidence, ActorId(c->id), &Evidence::Spot::actor) > 0;
    });
    for (const ClientView* each : order) {
        const ClientView& client = *each;
        const auto place = clients.find(client.id.value);
        if (place == clients.end() || (place->second.folded && clients.size() > kMostAnswers)) continue;
        const AnswerLines lines = answerLinesOf(client, view, options);
        if (lines.empty()) continue;
        if (++tried > kMostAnswers) break;
        if (!placer) placer = placerOfAnswers(view, layout, clients, draw, false);
        double width = 0;
        for (const AnswerLine& line : lines)
            width = std::max(width, textWidth(line.role, words.pixels(line.role), line.text));
        const double indent =
            textWidth(FontRole::Strong, words.pixels(FontRole::Strong), clientWord(client.id)) + kAnswerPad * s;
        const QSizeF size(indent + std::min(width, kAnswerWidth * s) + 2 * kAnswerPad * s,
                          (static_cast<double>(lines.size()) * kAnswerLine + kAnswerPad) * s);
        QRectF box = placer->place(size, place->second.chip, kAnswerReach * s).box;
        if (box.isEmpty()) {
            BoxPlacer tight = placerOfAnswers(view, layout, clients, draw, true);
            for (const QRectF& other : scene.answers) tight.keepOut(other, 3 * s);
            box = tight.place(size, place->second.chip, kAnswerReach * s).box;
            // Below two stages the answers that differ stand in words.
            if (box.isEmpty() && !options.differences)
                box = tight.place(size, place->second.chip, 3 * kAnswerReach * s).box;
        }
        if (box.isEmpty() && std::ranges::count(options.evidence, ActorId(client.id), &Evidence::Spot::actor) > 0)
            box = overLinks(size, place->second.chip, layout, scene.answers);
        if (box.isEmpty()) continue;
        placer->keepOut(box, 3 * s);
        scene.answers.push_back(box);
        scene.still.push_back(answerNote(client.id, lines, box, indent, words));
    }
}

}  // namespace zab
