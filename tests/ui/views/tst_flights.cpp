// SPDX-License-Identifier: GPL-3.0-or-later
// The frames between the steps of random runs: each message leaves its sender, travels without a jump, and ends in what
// it has caused. The expected places come from the trace and the things' targets, and not from the motion's own rules.
#include "engine/runs/playback/keyframes.h"
#include "engine/simulator/trace/event_fields.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/views/motion/motion.h"

using namespace zab;

class TestFlights : public ViewFixture {
    Q_OBJECT

    static constexpr double kFrameMs = 10;

    /// A step in one view, as the window plays it.
    struct Film {
        Trace trace;
        EventId first = 0;
        StageScene before, after;
        std::vector<StageScene> frames;
        double em = 16;
        QByteArray where;
        bool isHurried = false;  ///< The step has so many hops that it moves faster than usual.
    };
    /// The frames in which one message is seen.
    struct Sighting {
        std::size_t firstFrame = 0, lastFrame = 0;
        std::vector<const ShapeGroup*> looks;
    };

    static Still stillOf(const tests::Moment& moment, const StageScene& scene) {
        return {{std::make_shared<const ClusterView>(moment.cluster), moment.trace}, scene};
    }

    static Film filmOf(ViewKind kind, const tests::Moment& from, const Lab& lab) {
        const tests::Moment to = tests::momentOf(lab, from.name, from.repeatBy);
        Film film{to.trace, from.trace.size(), sceneOf(kind, from), sceneOf(kind, to), {}, 16, whereIs(from)};
        film.where.prepend(QByteArray(viewName(kind).data()) + ' ');
        const auto build = [&](const Keyframe& point) {
            return buildView(kind, *point.view, point.trace, optionsInsideStep(from.options, to.options),
                             Theme::light(), kUsualSize);
        };
        const Motion motion(stillOf(from, film.before), stillOf(to, film.after),
                            {.isStep = true, .keyframes = keyframesSince(lab, from.cluster.step, film.first)}, build);
        for (int frame = 0; (frame - 1) * kFrameMs < motion.durationMs(); ++frame)
            film.frames.push_back(motion.frameAt(frame * kFrameMs));
        film.isHurried = motion.durationMs() > longestMotionMs(kMostKeyframes) - 1;
        film.em = 16 * film.after.scale;
        return film;
    }

    static std::map<std::uint64_t, Sighting> sightingsIn(const Film& film) {
        std::map<std::uint64_t, Sighting> sightings;
        for (std::size_t i = 0; i < film.frames.size(); ++i)
            for (const ShapeGroup* message : thingsOf(film.frames[i], HitKind::Packet)) {
                Sighting& seen = sightings.try_emplace(message->target.sequence, Sighting{i, i, {}}).first->second;
                seen.lastFrame = i;
                seen.looks.push_back(message);
            }
        return sightings;
    }

    static const Event* arrivalIn(const Film& film, std::uint64_t message) {
        return film.trace.newest(
            {{EventKind::PacketDelivered}, {}, film.trace.size(), film.first},
            [message](const Event& e) { return std::cmp_equal(fields::Packet{e}.number(), message); });
    }

    /// The point is at something that belongs to the actor or, beside the roster, in its row.
    static bool isAt(QPointF point, ActorId actor, const StageScene& scene, ViewKind kind, double em) {
        const QMarginsF near = QMarginsF(1, 1, 1, 1) * 2 * em;
        return std::ranges::any_of(scene.things, [&](const ShapeGroup& thing) {
            const HitTarget& t = thing.target;
            const bool isPanel = thing.key == QStringLiteral("leader panel %1 0").arg(actor.value);
            const bool isOwn = actor.isServer() ? t.server == actor.server() || isPanel : t.client == actor.client();
            const bool isPlace = t.kind != HitKind::Link && t.kind != HitKind::Packet;
            // The Tree view shows the znodes of one server, and their watches on all servers.
            const bool firesWatches = actor.isServer() && thing.key.startsWith(u"znode");
            const bool isRow = kind != ViewKind::Overview && t.kind == HitKind::Server && isOwn;
            QRectF area = thing.bounds + near;
            if (isRow) area = {0, thing.bounds.top(), scene.size.width(), thing.bounds.height()};
            return ((isOwn && isPlace) || firesWatches) && area.contains(point);
        });
    }

    /// Returns what the message has caused, if the scene shows it.
    static const ShapeGroup* effectIn(const StageScene& scene, const Event& arrival, const Trace& trace) {
        const ServerId from = arrival.peer.server(), to = arrival.actor.server();
        const auto effectOf = [&](EventKind kind) {
            return trace.newest({{kind}, to, trace.size(), arrival.id}, [&](const Event& e) {
                return std::ranges::count(trace.causes(e.id), arrival.id) > 0 && e.time == arrival.time;
            });
        };
        const auto find = [&](HitKind kind, ServerId other, Zxid zxid) -> const ShapeGroup* {
            for (const ShapeGroup* thing : thingsOf(scene, kind))
                if (thing->target.server == to && thing->target.other == other && thing->target.zxid == zxid &&
                    !thing->key.startsWith(u"removed"))
                    return thing;
            return nullptr;
        };
        switch (arrival.message) {
            case MessageType::Proposal:
            case MessageType::Commit: return find(HitKind::LogCell, {}, fields::Write{arrival}.zxid());
            case MessageType::Ack: return find(HitKind::AckLamp, from, fields::Write{arrival}.zxid());
            case MessageType::Notification:
                return effectOf(EventKind::VoteRecorded) ? find(HitKind::HeardLamp, from, {}) : nullptr;
            case MessageType::Request: {
                const Event* made = effectOf(EventKind::ProposalMade);
                return made ? find(HitKind::Proposal, {}, fields::Write{*made}.zxid()) : nullptr;
            }
            default: return nullptr;
        }
    }

    void checkMessage(const Film& film, ViewKind kind, std::uint64_t number, const Sighting& seen) {
        const ShapeGroup &first = *seen.looks.front(), &last = *seen.looks.back();
        const Event& sent = film.trace.at(first.target.event);
        const QByteArray where = QByteArray(messageName(sent.message).data()) + ' ' +
                                 QByteArray::number(static_cast<qulonglong>(number)) + " in " + film.where;
        for (std::size_t i = 1; i < seen.looks.size() && !film.isHurried; ++i)
            QVERIFY2(
                seen.looks[i - 1]->opacity < 1 || seen.looks[i]->opacity < 1 ||
                    QLineF(seen.looks[i - 1]->bounds.center(), seen.looks[i]->bounds.center()).length() < 2.5 * film.em,
                "jumps: " + where);
        const auto hasCard = [&film](ActorId actor) {
            return film.after.find(actor.isServer() ? HitTarget{HitKind::Server, actor.server()}
                                                    : HitTarget{.kind = HitKind::Client, .client = actor.client()});
        };
        if (!hasCard(sent.actor) || !hasCard(sent.peer)) return;
        if (seen.firstFrame > 0 && first.opacity == 1) {
            QVERIFY2(isAt(first.bounds.center(), sent.actor, film.frames[seen.firstFrame], kind, film.em),
                     "does not start at its sender: " + where);
            ++m_counts[{kind, "started"}];
        }
        const Event* arrival = arrivalIn(film, number);
        const std::size_t landing = seen.lastFrame + 1;
        if (!arrival || landing == film.frames.size()) return;
        if (first.opacity < 1 && last.opacity < 1) return;  // A crowded picture had room for its label only briefly.
        QVERIFY2(last.opacity == 1, "fades: " + where);
        QVERIFY2(isAt(last.bounds.center(), sent.peer, film.frames[landing], kind, film.em),
                 "does not end at its receiver: " + where);
        ++m_counts[{kind, "arrived"}];
        const ShapeGroup* effect = effectIn(film.frames[landing], *arrival, film.trace);
        // In the Logs view, a message ends at its server's card, because it would have to cross the whole log.
        if (!effect || kind == ViewKind::Logs) return;
        // The message may still have had the way of one frame ahead of it.
        const ShapeGroup& earlier = *seen.looks[std::max<std::size_t>(seen.looks.size(), 2) - 2];
        const double reach = 0.5 * film.em + QLineF(earlier.bounds.center(), last.bounds.center()).length();
        QVERIFY2(QLineF(last.bounds.center(), effect->bounds.center()).length() < reach && effect->opacity == 1,
                 "does not become what it has caused: " + where);
        ++m_counts[{kind, messageName(sent.message)}];
    }

    void checkStep(ViewKind kind, const tests::Moment& from, const Lab& lab) {
        const Film film = filmOf(kind, from, lab);
        QVERIFY2(std::ranges::equal(film.frames.back().things, film.after.things, {}, &ShapeGroup::shapes,
                                    &ShapeGroup::shapes),
                 "does not end with the still picture: " + film.where);
        for (const auto& [number, seen] : sightingsIn(film)) checkMessage(film, kind, number, seen);
    }

    static void give(Lab& lab, const std::string& line) {
        const auto parsed = parseLine(line, lab.scenario());
        bool hasFailed = false;
        if (const auto* statement = std::get_if<Statement>(&parsed)) carryOut(*statement, lab, hasFailed);
    }

    void checkRandomRun(std::uint64_t seed) {
        constexpr std::array kServers{5, 3, 4, 7, 3, 9};
        constexpr std::array kViews{ViewKind::Overview, ViewKind::Election, ViewKind::Writes, ViewKind::Logs,
                                    ViewKind::Tree,     ViewKind::Locks,    ViewKind::All,    ViewKind::Sequence};
        tests::Improvisation lecturer(seed, kServers.at(seed % kServers.size()));
        tests::OwnPlayer player(tests::scriptOf(lecturer.opening()));
        QVERIFY(player.play());
        Lab& lab = player.own;
        std::size_t turn = seed;
        const auto checkMove = [&](const std::function<void()>& move) {
            const tests::Moment from = tests::momentOf(lab, QStringLiteral("seed%1-step%2").arg(seed).arg(lab.step()),
                                                       QStringLiteral("ZAB_SEED=%1").arg(seed));
            move();
            if (lab.trace().size() - from.trace.size() > 2000) return;
            for (const ViewKind kind : {lab.subject().view, kViews.at(++turn % kViews.size())})
                checkStep(kind, from, lab);
        };
        for (int act = 0; act < 6 && !QTest::currentTestFailed(); ++act) {
            const std::string line = act == 0 ? "C1 create /first" : lecturer.act(lab.view().leader);
            checkMove([&] { give(lab, act == 1 ? "crash S" + std::to_string(lab.view().leader.value) : line); });
            for (int step = 0; step < 12 && lab.awaitsVerdict(); ++step)
                checkMove([&] { lab.stepForward(StepSize::Normal); });
        }
    }

    /// Returns the films of a sandbox's steps, from its last line to the result.
    static std::vector<Film> filmsOf(ViewKind kind, const std::string& setUp, const std::string& line) {
        tests::OwnPlayer player(
            tests::scriptOf("servers 5\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nrun 1s\n" + setUp));
        if (!player.play()) return {};
        give(player.own, line);
        std::vector<Film> films;
        while (player.own.awaitsVerdict()) {
            const tests::Moment from = tests::momentOf(player.own, "seed");
            player.own.stepForward(StepSize::Normal);
            films.push_back(filmOf(kind, from, player.own));
        }
        return films;
    }

    /// Returns the places of the traveler with that icon, which is no thing of any still picture.
    static QPolygonF wayOfToken(const std::vector<Film>& films, const char* icon) {
        QPolygonF way;
        for (const Film& film : films)
            for (const StageScene& frame : film.frames)
                for (const ShapeGroup& thing : frame.things)
                    if (thing.key.isEmpty() && thing.shapes.size() == 2 &&
                        thing.shapes.back().text == QLatin1String(icon))
                        way << thing.bounds.center();
        return way;
    }

    std::map<std::pair<ViewKind, std::string_view>, int> m_counts;

private slots:
    void everyMessageOfARandomRunCanBeFollowed() {
        for (const std::uint64_t seed : tests::seedsToTry(4, 200)) checkRandomRun(seed);
        if (qEnvironmentVariableIsSet("ZAB_SEED") || QTest::currentTestFailed()) return;
        for (const char* type : {"REQUEST", "PROPOSAL", "ACK", "COMMIT"})
            QVERIFY2((m_counts[{ViewKind::Writes, type}] > 0), type);
        QVERIFY((m_counts[{ViewKind::Election, messageName(MessageType::Notification)}] > 0));
        for (const ViewKind kind : {ViewKind::Overview, ViewKind::Logs, ViewKind::Tree, ViewKind::All})
            QVERIFY2((m_counts[{kind, "started"}] > 0 && m_counts[{kind, "arrived"}] > 0), viewName(kind).data());
    }

    void everyHopOfAWriteIsSeenForLongEnough() {
        for (const ViewKind kind : {ViewKind::Writes, ViewKind::All, ViewKind::Overview}) {
            std::map<std::uint64_t, double> movingMs;
            for (const Film& film : filmsOf(kind, "", "C1 create /a"))
                for (const auto& [number, seen] : sightingsIn(film))
                    for (std::size_t i = 1; i < seen.looks.size(); ++i)
                        movingMs[number] += seen.looks[i]->bounds == seen.looks[i - 1]->bounds ? 0 : kFrameMs;
            // The request, its forwarding and the reply, and three messages for each follower.
            QCOMPARE(movingMs.size(), 3U + 3U * 4U);
            const auto areSeen = std::ranges::count_if(movingMs, [](const auto& one) { return one.second >= 600; });
            QCOMPARE(areSeen, kind == ViewKind::Overview ? std::max<std::ptrdiff_t>(areSeen, 14) : 14);
        }
    }

    void theEyeTravelsFromTheClientToItsZnode() {
        const std::vector<Film> films = filmsOf(ViewKind::Tree, "C1 create /a\nrun 1s\n", "C2 get /a watch");
        const QPolygonF way = wayOfToken(films, "observer");
        QVERIFY(way.size() > 30);
        const StageScene& end = films.back().after;
        QVERIFY(std::ranges::any_of(films, [&way](const Film& film) {
            return film.after.find({.kind = HitKind::Client, .client = ClientId{2}})->bounds.contains(way.first());
        }));
        QVERIFY(thingsOf(end, HitKind::Watch).at(0)->bounds.contains(way.last()));
    }

    void aNotificationPassesTheSendThreadAndThenTheEventThread() {
        std::vector<QString> filled;
        for (const Film& film :
             filmsOf(ViewKind::Tree, "C1 create /a\nrun 1s\nC2 get /a watch\nrun 1s\n", "C1 set /a \"x\""))
            for (const StageScene& frame : film.frames) {
                const ShapeGroup* received = thingWithKey(frame, keys::received(ClientId{2}));
                if (!received || !textOf(*received).startsWith("NodeDataChanged")) continue;
                filled.push_back(thingsOf(frame, HitKind::ClientCallback).empty() ? "SendThread" : "both");
            }
        QVERIFY(std::ranges::count(filled, "SendThread") * kFrameMs >= 300 && filled.back() == "both");
    }

    void theKeyIsAlwaysSomewhereOnItsWayToTheNextHolder() {
        const std::vector<Film> films =
            filmsOf(ViewKind::Locks, "C1 lock /l\nrun 1s\nC2 lock /l\nrun 1s\n", "C1 release /l");
        QPolygonF way;
        for (const Film& film : films)
            for (const StageScene& frame : film.frames) {
                const ShapeGroup* key = thingWithKey(frame, keyOf("lock key"));
                QVERIFY(key && key->opacity == 1);
                QVERIFY(way.isEmpty() || QLineF(way.last(), key->bounds.center()).length() < film.em);
                way << key->bounds.center();
            }
        QVERIFY(films.back().after.find({.kind = HitKind::Client, .client = ClientId{2}})->bounds.contains(way.last()));
    }

    void aChangeOfViewInventsNoJourney() {
        tests::OwnPlayer player(
            tests::scriptOf("servers 3\nstart all\nrun 1s\nC1 connect S3\nC1 create /a\nrun 1s\n"
                            "C1 create /b\nrun until S3 logged 1.3\n"));
        QVERIFY(player.play());
        const tests::Moment moment = tests::momentOf(player.own, "change");
        const Still logs = stillOf(moment, sceneOf(ViewKind::Logs, moment));
        const Motion motion(stillOf(moment, sceneOf(ViewKind::Overview, moment)), logs, {}, {}, true);
        const StageScene late = motion.frameAt(motion.durationMs() - 100);
        QVERIFY(thingsOf(late, HitKind::LogCell).size() >= 6);
        for (const HitKind kind : {HitKind::LogCell, HitKind::Packet})
            for (const ShapeGroup* thing : thingsOf(late, kind))
                QCOMPARE(thing->bounds.center(), logs.scene().find(thing->target)->bounds.center());
    }
};

QTEST_MAIN(TestFlights)
#include "tst_flights.moc"
