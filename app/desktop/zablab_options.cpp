// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/zablab_options.h"

#include "app/desktop/bench_figures.h"
#include "app/desktop/build_notice.h"
#include "engine/core/platform/console.h"
#include "ui/words/text/language.h"
#include "ui/views/views.h"

#include <QCommandLineParser>
#include <QSettings>

#include <algorithm>
#include <array>
#include <cstdio>
#include <iterator>

namespace zab {
namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Options)
};

const QString kViolation = QStringLiteral("violation");

/// Qt takes these for itself as soon as there is a window; what comes after is their value. With one dash or two.
constexpr const char* kQtOptions[] = {"platform", "platformpluginpath", "platformtheme", "plugin", "qwindowgeometry", "geometry", "qwindowtitle",
                                      "title", "qwindowicon", "icon", "display", "style", "stylesheet", "session"};

QStringList withoutQtOptions(const QStringList& arguments) {
    QStringList ours;
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        const QString& word = arguments[i];
        const qsizetype dashes = word.startsWith(QLatin1String("--")) ? 2 : 1;
        const bool option = i > 0 && word.startsWith(QLatin1Char('-'));
        const QString name = word.mid(dashes).section(QLatin1Char('='), 0, 0);
        if (!option || std::none_of(std::begin(kQtOptions), std::end(kQtOptions), [&](const char* qt) { return name == QLatin1String(qt); })) ours << word;
        else if (!word.contains(QLatin1Char('='))) ++i;
    }
    return ours;
}

void addOptions(QCommandLineParser& parser) {
    parser.setApplicationDescription(Text::tr("A visual ZooKeeper simulator."));
    parser.addOption({{QStringLiteral("h"), QStringLiteral("help")}, Text::tr("Show this help and exit.")});
    parser.addVersionOption();
    parser.addPositionalArgument(QStringLiteral("FILE"), Text::tr("A .lab document or script, a share code (zab1:…), ZooKeeper logs, or a saved watch. If omitted, ZabLab opens the Home page."), QStringLiteral("[FILE]"));
    parser.addOption({QStringLiteral("attach"), Text::tr("Watch a running ensemble, such as zk1:2181,zk2:2181,zk3:2181."), QStringLiteral("HOSTS")});
    parser.addOption({QStringLiteral("lang"), Text::tr("Language: en or zh_CN."), QStringLiteral("LANGUAGE")});
    parser.addOption({QStringLiteral("theme"), Text::tr("Theme: light, dark, or system."), QStringLiteral("THEME")});
    parser.addOption({QStringLiteral("headless"), Text::tr("Run the lesson without a display: print the narration and save screenshots to DIR."), QStringLiteral("DIR")});
    parser.addOption({QStringLiteral("screenshot"), Text::tr("Save a PNG screenshot of the window and exit."), QStringLiteral("PNG")});
    parser.addOption({QStringLiteral("size"), Text::tr("Window size for screenshots, such as 1920x1080."), QStringLiteral("WxH"), QStringLiteral("1920x1080")});
    parser.addOption({QStringLiteral("at"), Text::tr("Open the run, or take the screenshot, after this many steps. Use 'violation' for the first property violation."), QStringLiteral("STEP"), QStringLiteral("0")});
    parser.addOption({QStringLiteral("beat"), Text::tr("Take the screenshot after this many captions."), QStringLiteral("BEAT"), QStringLiteral("0")});
    parser.addOption({QStringLiteral("everything"), Text::tr("In screenshots, also show the details that a lesson leaves out.")});
    parser.addOption({QStringLiteral("open"), Text::tr("Show these clients' threads in the Tree view, such as C1,C2."), QStringLiteral("CLIENTS")});
    parser.addOption({QStringLiteral("view"), Text::tr("Show this view: %1.").arg(viewChoices()), QStringLiteral("VIEW")});
    parser.addOption({QStringLiteral("panel"), Text::tr("Open this panel: details, timeline, event, console, plot, property, branches, or znodes."), QStringLiteral("PANEL")});
    parser.addOption({QStringLiteral("projector"), Text::tr("Start in presentation mode.")});
    parser.addOption({QStringLiteral("check-display"), Text::tr("Only check whether a window can be opened. Exit code: 0 if it can, 2 if not.")});
    parser.addOption({QStringLiteral("bench"), Text::tr("Measure UI latency in a run with this many events and print JSON, like 'zab bench ui'."), QStringLiteral("EVENTS")});
}

/// Empty = fine; else what is wrong with an option.
QString problemOf(const QCommandLineParser& parser) {
    const QString lang = parser.value(QStringLiteral("lang"));
    if (!lang.isEmpty() && !Language::exists(lang)) return Text::tr("--lang takes en or zh_CN, not '%1'.").arg(lang);
    const QString theme = parser.value(QStringLiteral("theme"));
    if (!theme.isEmpty() && theme != QLatin1String("light") && theme != QLatin1String("dark") && theme != QLatin1String("system"))
        return Text::tr("--theme takes light, dark, or system, not '%1'.").arg(theme);
    const QString size = parser.value(QStringLiteral("size"));
    if (!parsePictureSize(size)) return Text::tr("--size takes a size such as 1366x768, not '%1'.").arg(size);
    if (const QString clients = parser.value(QStringLiteral("open")); !parseClients(clients))
        return Text::tr("--open takes clients such as C1,C2, not '%1'.").arg(clients);
    const QString panel = parser.value(QStringLiteral("panel"));
    if (!panel.isEmpty() && !QStringLiteral("details timeline event console plot property branches znodes").split(QLatin1Char(' ')).contains(panel))
        return Text::tr("--panel takes details, timeline, event, console, plot, property, branches, or znodes, not '%1'.").arg(panel);
    if (const QString view = parser.value(QStringLiteral("view")); parser.isSet(QStringLiteral("view")) && !viewNamed(view.toStdString()))
        return Text::tr("--view takes %1, not '%2'.").arg(viewChoices(), view);
    for (const char* name : {"at", "beat"}) {
        bool number = false;
        const QString value = parser.value(QString::fromLatin1(name));
        if (value == kViolation && QLatin1String(name) == QLatin1String("at")) continue;
        if (value.toInt(&number) < 0 || !number) return Text::tr("--%1 takes a non-negative number, not '%2'.").arg(QString::fromLatin1(name), value);
    }
    for (const char* name : {"headless", "screenshot"})
        if (parser.isSet(QString::fromLatin1(name)) && parser.value(QString::fromLatin1(name)).isEmpty())
            return Text::tr("--%1 requires an output path.").arg(QString::fromLatin1(name));
    if (const QString events = parser.value(QStringLiteral("bench")); parser.isSet(QStringLiteral("bench")) && (events.toInt() < kLeastBenchEvents || events.toInt() > kMostBenchEvents))
        return Text::tr("--bench takes a number from %1 to %2, not '%3'.").arg(kLeastBenchEvents).arg(kMostBenchEvents).arg(events);
    const auto isSet = [&parser](const char* name) { return parser.isSet(QString::fromLatin1(name)); };
    if (isSet("attach") && (!parser.positionalArguments().isEmpty() || std::ranges::any_of(std::array{"headless", "screenshot", "bench", "at"}, isSet)))
        return Text::tr("--attach cannot be combined with a file, --headless, --screenshot, --bench, or --at.");
    if (parser.positionalArguments().size() > 1) return Text::tr("Only one file can be opened at a time.");
    return {};
}

}  // namespace

QString wantedLanguage(const QStringList& arguments) {
    QString wanted;
    bool pictures = false;   // made for everybody: not in the language that somebody once chose in the window
    for (qsizetype i = 1; i < arguments.size(); ++i) {
        const QString name = arguments[i].section(QLatin1Char('='), 0, 0);
        pictures = pictures || name == QLatin1String("--headless") || name == QLatin1String("--screenshot");
        if (name != QLatin1String("--lang")) continue;
        wanted = arguments[i].contains(QLatin1Char('=')) ? arguments[i].section(QLatin1Char('='), 1) : arguments.value(i + 1);
    }
    if (Language::exists(wanted)) return wanted;
    const QString remembered = pictures ? QString() : QSettings().value(QStringLiteral("window/language")).toString();
    return Language::exists(remembered) ? remembered : Language::ofSystem();
}

std::optional<int> readOptions(const QStringList& arguments, Options& options) {
    QCommandLineParser parser;
    addOptions(parser);
    if (!parser.parse(withoutQtOptions(arguments))) return complain(parser.errorText());
    if (parser.isSet(QStringLiteral("help"))) {
        platform::print(stdout, parser.helpText().toStdString());
        return 0;
    }
    if (parser.isSet(QStringLiteral("version"))) {
        platform::ConsoleStream(stdout) << QCoreApplication::applicationName() << ' ' << QCoreApplication::applicationVersion() << '\n';
        warnIfNotOptimized();
        return 0;
    }
    if (const QString wrong = problemOf(parser); !wrong.isEmpty()) return complain(wrong);
    options.file = parser.positionalArguments().value(0);
    if (parser.isSet(QStringLiteral("attach"))) {
        QString problem;
        options.attach = real::live::parseHosts(parser.value(QStringLiteral("attach")), problem);
        if (!options.attach) return complain(problem);
    }
    options.language = wantedLanguage(arguments);
    options.theme = parser.value(QStringLiteral("theme"));
    options.headless = parser.value(QStringLiteral("headless"));
    options.screenshot = parser.value(QStringLiteral("screenshot"));
    options.checkDisplay = parser.isSet(QStringLiteral("check-display"));
    options.bench = parser.value(QStringLiteral("bench")).toInt();
    options.pictures = {*parsePictureSize(parser.value(QStringLiteral("size"))), parser.value(QStringLiteral("at")) == kViolation ? PictureOptions::kViolation : parser.value(QStringLiteral("at")).toLongLong(),
                        parser.value(QStringLiteral("beat")).toInt(), parser.isSet(QStringLiteral("projector")), *parseClients(parser.value(QStringLiteral("open"))),
                        parser.value(QStringLiteral("panel")), parser.value(QStringLiteral("view")), parser.isSet(QStringLiteral("everything"))};
    if (options.pictures.panel == QLatin1String("branches")) options.pictures.panel = QStringLiteral("future");   // the id in saved documents
    return std::nullopt;
}

int complain(const QString& sentence) {
    platform::reportError("zablab", sentence);
    return 2;
}

}  // namespace zab
