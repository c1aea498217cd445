// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/sequence/sequence_strokes.h"

#include "ui/views/kit/parts.h"

#include <cmath>
#include <functional>

namespace zab {
namespace {

/// Sets the entries of a key side by side, and begins a new line where one is full.
class SequenceKey {
public:
    explicit SequenceKey(Canvas& canvas) : m_canvas(canvas) {}

    /// `drawSample` gets the horizontal line along which it draws.
    void add(const QString& words, const std::function<void(const QLineF&)>& drawSample) {
        constexpr double kSample = 2.1, kGap = 0.4, kBetween = 1.3;
        const Type type{TextSize::Small};
        const double width = m_canvas.widthOf(words, type) + 0.1;
        if (m_at.x() > kMargin && m_at.x() + kSample + kGap + width > m_canvas.size().width() - kMargin)
            m_at = {kMargin, m_at.y() + kPitch};
        m_canvas.begin({});
        drawSample({m_at, m_at + QPointF(kSample, 0)});
        m_canvas.text({m_at.x() + kSample + kGap, m_at.y() - kPitch / 2, width, kPitch}, {words}, type);
        m_at.rx() += kSample + kGap + width + kBetween;
    }
    double height() const { return m_at.y() + kPitch * 0.75; }

private:
    static constexpr double kMargin = 1.5, kPitch = 1.6;

    Canvas& m_canvas;
    QPointF m_at{kMargin, kPitch * 0.6};
};

std::vector<LaneBand> bandsOfExperiment(const ViewInput& in, const SequenceStory& story) {
    std::vector<LaneBand> all;
    const auto add = [&](ActorId actor) {
        std::vector<LaneBand> own(1);  // A lane is dashed before its first band.
        for (const LaneBand& band : story.bands.of(actor)) {
            if (band.from.events <= in.cluster.experiment.first) own.clear();
            own.push_back(band);
        }
        all.insert(all.end(), own.begin(), own.end());
    };
    for (const ServerView& server : in.cluster.servers) add(server.id);
    for (const ClientView& client : in.cluster.clients) add(client.id);
    return all;
}

bool isDashedBand(const LaneBand& band) {
    using enum LaneBand::State;
    return !band.frozen && (band.state == Down || band.state == Unconnected || band.state == Expired);
}

void drawCutOffShade(Canvas& canvas, double left, double right, double y) {
    canvas.box({left, y - 0.7, right - left, 1.4},
               {mixed(canvas.color(Ink::Surface), canvas.color(Ink::Down), 0.13), {}, {}}, Edge::Thin, 0);
}

void addBandsToKey(Canvas& canvas, SequenceKey& key, const std::vector<LaneBand>& bands) {
    using enum LaneBand::State;
    const auto add = [&](const QString& words, const auto& isSuch) {
        const auto found = std::ranges::find_if(bands, isSuch);
        if (found == bands.end()) return;
        key.add(words, [&](const QLineF& on) { drawSequenceBand(canvas, *found, on.x1(), on.x2(), on.y1()); });
    };
    for (const bool isStandalone : {false, true})
        add(QLatin1String(leadingWord(isStandalone)), [isStandalone](const LaneBand& band) {
            return band.state == Leading && band.isStandalone == isStandalone && !band.frozen;
        });
    const std::array states{
        std::pair(Following, QStringLiteral("FOLLOWING")), std::pair(Observing, QStringLiteral("OBSERVING")),
        std::pair(Looking, QStringLiteral("LOOKING")), std::pair(Connected, ViewText::tr("connected"))};
    for (const auto& state : states)
        add(state.second, [&state](const LaneBand& band) { return band.state == state.first && !band.frozen; });
    add(ViewText::tr("down or not connected"), isDashedBand);
    add(ViewText::tr("frozen"), &LaneBand::frozen);
    if (std::ranges::none_of(bands, &LaneBand::cutOff)) return;
    key.add(ViewText::tr("cut off"), [&](const QLineF& on) { drawCutOffShade(canvas, on.x1(), on.x2(), on.y1()); });
}

void addColumnsToKey(Canvas& canvas, SequenceKey& key, const std::vector<SequenceColumn>& columns) {
    using enum SequenceArrow::Fate;
    const auto add = [&](SequenceArrow::Fate fate, const QString& words) {
        const auto hasIt = [fate](const SequenceColumn& column) {
            return std::ranges::count(column.arrows, fate, &SequenceArrow::fate) > 0;
        };
        if (std::ranges::none_of(columns, hasIt)) return;
        key.add(words, [&](const QLineF& on) {
            // A held message ends at a level bar, which would hide a level arrow.
            const QLineF slanted(on.p1() + QPointF(0.5, -0.55), on.p2() + QPointF(-0.5, 0.4));
            drawSequenceArrow(canvas, slanted, fate, canvas.color(Ink::Text));
        });
    };
    add(Arrived, ViewText::tr("message"));
    add(InFlight, ViewText::tr("message in flight"));
    add(Held, ViewText::tr("held message"));
    add(Lost, ViewText::tr("lost message"));
    if (std::ranges::count(columns, SequenceColumn::Kind::Disk, &SequenceColumn::kind) == 0) return;
    key.add(ViewText::tr("write on disk"), [&](const QLineF& on) {
        canvas.box({on.x1(), on.y1() - 0.55, on.dx(), 1.1}, toneOf(canvas, EntryState::NotCommitted), Edge::Thin, 0.3);
    });
}

}  // namespace

void drawSequenceBand(Canvas& canvas, const LaneBand& band, double left, double right, double y) {
    constexpr double kThickness = 0.7;
    if (right - left < 0.01) return;
    if (band.cutOff) drawCutOffShade(canvas, left, right, y);
    if (isDashedBand(band)) return canvas.line({{left, y}, {right, y}}, canvas.color(Ink::LineStrong), Edge::Dashed);
    const QColor& ink = canvas.color(band.state == LaneBand::State::Connected ? Ink::OnClient : bandInk(band));
    const bool isQuiet = band.state == LaneBand::State::Following || band.state == LaneBand::State::Connected;
    Tone tone{mixed(canvas.color(Ink::Surface), ink, isQuiet ? 0.32 : 0.58), {}, {}};
    if (band.frozen) tone = canvas.frozen();
    canvas.box({left, y - kThickness / 2, right - left, kThickness}, tone, Edge::Thin, 0);
}

void drawSequenceArrow(Canvas& canvas, const QLineF& line, SequenceArrow::Fate fate, const QColor& color) {
    using enum SequenceArrow::Fate;
    constexpr double kArm = 0.32;
    if (fate == Arrived) return canvas.arrow(line.p1(), line.p2(), color);
    if (fate == InFlight) return canvas.arrow(line.p1(), line.p2(), color, Edge::Dashed);
    canvas.line({line.p1(), line.p2()}, color, Edge::Dashed);
    const QColor& red = canvas.color(Ink::Down);
    if (fate == Held) return canvas.line({line.p2() - QPointF(0.45, 0), line.p2() + QPointF(0.45, 0)}, red);
    for (const QPointF arm : {QPointF(kArm, kArm), QPointF(kArm, -kArm)})
        canvas.line({line.p2() - arm, line.p2() + arm}, red);
}

StageScene sequenceKeyOf(const ViewInput& in, const Theme& theme, QSizeF viewSize) {
    const SequenceStory story = sequenceStoryOf(in);
    Canvas canvas(theme, viewSize, false, 0, 1, Scaling::Slide);
    SequenceKey key(canvas);
    addBandsToKey(canvas, key, bandsOfExperiment(in, story));
    addColumnsToKey(canvas, key, story.columns);
    const double share = key.height() / canvas.size().height();
    StageScene scene = canvas.finish();
    scene.size.setHeight(std::ceil(viewSize.height() * share));
    return scene;
}

}  // namespace zab
