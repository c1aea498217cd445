// SPDX-License-Identifier: GPL-3.0-or-later
// Moments of real runs, for the tests of the views: from random faults, from the lessons, and from a script.
#pragma once

#include "engine/script/player/caption_numbers.h"
#include "engine/simulator/lab/lab.h"
#include "tests/engine/script_of.h"
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/sample.h"
#include "ui/drawing/scene/stage_news.h"
#include "ui/words/details/client_story.h"

#include <QDirIterator>
#include <QFile>

#include <functional>

namespace zab::tests {

struct Moment {
    ClusterView cluster;
    Trace trace;
    StageOptions options;
    QString name;                           ///< fit for a file name
    QString repeatBy;                       ///< the variable that selects its run
    ViewKind ownView = ViewKind::Overview;  ///< what the window would show
};
using Moments = std::vector<Moment>;

/// With the options that the window would have.
inline Moment momentOf(const Lab& lab, const QString& name, const QString& repeatBy = {}) {
    Moment moment{lab.view(), lab.trace(), {}, name, repeatBy, lab.subject().view};
    StageOptions& options = moment.options;
    options.powerButtons = true;
    options.opened = lab.scenario().shown.clients;
    options.paths =
        stagePaths(lab.scenario(), lab.scenario().shown.paths.empty() && name.startsWith(u"seed") ? "/a" : "");
    options.variants = stageVariants(lab.scenario());
    options.reasons = stageReasons(moment.cluster, moment.trace);
    ClientStories stories;
    if (!options.opened.empty()) stories.take(moment.trace, moment.trace.firstKept(), moment.trace.size());
    for (const ClientId client : options.opened) options.stories[client.value] = stories.of(client, moment.trace);
    return moment;
}

/// The end of that script.
inline Moment momentAfter(const std::string& script) {
    OwnPlayer player(scriptOf(script));
    if (!player.play()) qFatal("%s", english(player.problem()).c_str());
    return momentOf(player.own, QStringLiteral("script"));
}

inline void addRandomRun(Moments& moments, std::uint64_t seed) {
    constexpr std::array kServers{15, 5, 3, 5, 7, 4, 1, 9, 5, 2, 3, 6};
    Improvisation lecturer(seed, kServers.at(seed % kServers.size()));
    Prng random(seed);
    const std::string opening = lecturer.opening();
    const std::size_t start = opening.find("start all");
    Lab lab(scriptOf(opening.substr(0, start)).scenario);
    const auto look = [&] {
        moments.push_back(momentOf(lab, QStringLiteral("seed%1-step%2").arg(seed).arg(lab.step()),
                                   QStringLiteral("ZAB_SEED=%1").arg(seed)));
    };
    const auto give = [&](const std::string& line) {
        const auto parsed = parseLine(line, lab.scenario());
        bool hasFailed = false;
        if (const auto* statement = std::get_if<Statement>(&parsed)) carryOut(*statement, lab, hasFailed);
    };
    const auto stepAndLook = [&] {
        for (std::int64_t left = 1 + random.below(std::int64_t{4} * lab.scenario().ensemble.serverCount()); left > 0;
             --left)
            lab.stepInput();
        look();
    };
    look();
    for (const QString& line : QString::fromStdString(opening.substr(start)).split(QLatin1Char('\n'))) {
        give(line.toStdString());
        for (int i = 0; i < 3 && line == u"start all"; ++i) stepAndLook();
    }
    for (int act = 0; act < 6; ++act) {
        for (std::int64_t left = 1 + random.below(3); left > 0; --left) give(lecturer.act(lab.view().leader));
        stepAndLook();
        stepAndLook();
        give("run " + std::to_string(1 + lecturer.pause().us / 1000) + "ms");
        look();
    }
}

inline void addTextsOfFile(Moments& moments, const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) qFatal("%s is missing", qPrintable(path));
    OwnPlayer player(scriptOf(file.readAll().toStdString()));
    for (bool goesOn = true; goesOn;) {
        const Unit unit = player.nextBeat();
        goesOn = (unit == Unit::Say || unit == Unit::Ask) && !player.atEnd();
        const QString name = QStringLiteral("%1-text%2").arg(QFileInfo(path).baseName()).arg(player.saysDone());
        moments.push_back(momentOf(player.own, name, QStringLiteral("ZAB_LAB=") + path));
        moments.back().ownView = player.chosenView().value_or(moments.back().ownView);
    }
}

/// Calls `look` at each caption of a lesson. The moment has the view and the details that the lesson chose.
inline void forEachCaption(const QString& path, const std::function<void(const Lab&, const Moment&)>& look) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) qFatal("%s is missing", qPrintable(path));
    OwnPlayer player(scriptOf(file.readAll().toStdString()));
    while (player.narrates()) {
        player.nextBeat();
        const QString number = QString::fromStdString(numberOfCaption(player.script(), player.saysDone()));
        Moment moment = momentOf(player.own, QFileInfo(path).baseName() + "-text" + number);
        moment.options.details = player.shownDetails();
        moment.ownView = player.chosenView().value_or(moment.ownView);
        look(player.own, moment);
    }
}

/// Returns moments of random runs. ZAB_LAB=FILE takes the captions of a file instead.
inline Moments randomMoments() {
    Moments moments;
    if (qEnvironmentVariableIsSet("ZAB_LAB")) addTextsOfFile(moments, qEnvironmentVariable("ZAB_LAB"));
    else
        for (const std::uint64_t seed : seedsToTry(12, 240)) addRandomRun(moments, seed);
    return moments;
}

/// Every caption of the lessons and the study guide; with ZAB_ALL=1 also of the scenarios and exhibits.
inline Moments lessonMoments() {
    Moments moments;
    if (qEnvironmentVariableIsSet("ZAB_LAB") || qEnvironmentVariableIsSet("ZAB_SEED")) return randomMoments();
    QStringList folders{QStringLiteral("lessons"), QStringLiteral("questions")};
    if (qEnvironmentVariableIsSet("ZAB_ALL")) folders << QStringLiteral("scenarios") << QStringLiteral("exhibits");
    for (const QString& folder : folders)
        for (const QFileInfo& file :
             QDir(ZAB_SOURCE_DIR "/resources/" + folder).entryInfoList({QStringLiteral("*.lab")}))
            addTextsOfFile(moments, file.filePath());
    return moments;
}

}  // namespace zab::tests
