// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/web/probe.h"

#include "app/desktop/zablab_bench_views.h"
#include "engine/core/platform/browser.h"
#include "engine/script/player/played_run.h"
#include "ui/bridge/share_code.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

#include <QAbstractButton>
#include <QApplication>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QTextEdit>

namespace zab {
namespace {

QString withoutAmpersand(QString text) { return text.remove(u'&'); }

QString textShownBy(const QWidget& widget) {
    if (const auto* edit = qobject_cast<const QTextEdit*>(&widget)) return edit->toPlainText();
    if (const auto* edit = qobject_cast<const QPlainTextEdit*>(&widget)) return edit->toPlainText();
    return withoutAmpersand(widget.property("text").toString());
}

QJsonArray shownTexts() {
    QJsonArray texts;
    for (const QWidget* widget : QApplication::allWidgets()) {
        if (!widget->isVisible()) continue;
        if (const QString text = textShownBy(*widget); !text.isEmpty()) texts << text;
        if (const QString text = widget->accessibleDescription(); !text.isEmpty()) texts << text;
        if (qobject_cast<const QMenu*>(widget))
            for (const QAction* entry : widget->actions()) texts << withoutAmpersand(entry->text());
    }
    return texts;
}

/// Lets a check fail the next time that the widget is painted.
class FailingPaint : public QObject {
public:
    explicit FailingPaint(QWidget& widget) : QObject(&widget) {
        widget.installEventFilter(this);
        widget.update();
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::Paint) watched->removeEventFilter(this);
        ZAB_CHECK(event->type() != QEvent::Paint);
        return false;
    }
};

QJsonObject stateOf(const Shell& shell) {
    const ClusterView& view = *shell.bench.feed.view();
    QJsonArray leaders;
    for (const ServerView& server : view.servers)
        if (server.life == ServerLife::Up && server.state == ServerState::Leading) leaders << server.id.value;
    QJsonArray messages;
    for (const UserMessage& message : shell.messages.all()) messages << message.text;
    const Course* course = shell.part<CourseLead>().shown();
    QJsonArray votes;
    if (const Poll& poll = shell.part<Poll>(); poll.question())
        for (const int count : poll.allVotes().counts) votes << count;
    return {{"stop", course ? placeText(*course) + u' ' + idOf(course->stop()) : QString()},
            {"votes", votes},
            {"isHome", shell.mode.state().isHome},
            {"presents", shell.mode.state().presents},
            {"waits", shell.bench.feed.waits()},
            {"plays", shell.progress().playing},
            {"isBroken", shell.progress().broken},
            {"isModified", shell.documents.isModified()},
            {"title", shell.documents.title()},
            {"caption", shell.part<CaptionBar>().caption()},
            {"heading", shell.part<CaptionBar>().forClass().heading},
            {"lessonStep", shell.progress().beat},
            {"step", static_cast<qint64>(view.step)},
            {"digest", QString::number(shell.bench.feed.trace().digest(), 16)},
            {"view", QString::fromStdString(shell.mode.layout().view)},
            {"leaders", leaders},
            {"messages", messages}};
}

QJsonValue placeOnPage(const QWidget& widget, QPoint point) {
    return QJsonArray{widget.mapToGlobal(point).x(), widget.mapToGlobal(point).y()};
}

/// Finds a widget by object name, class, or button text. Entries of an open menu come first, and match by prefix.
QJsonValue locateWidget(const Shell& shell, const QString& name) {
    const auto isNamed = [&name](const QAction* entry) {
        return entry->isVisible() && withoutAmpersand(entry->text()).startsWith(name);
    };
    if (const auto* menu = qobject_cast<const QMenu*>(QApplication::activePopupWidget()))
        for (QAction* entry : menu->actions())
            if (isNamed(entry)) return placeOnPage(*menu, menu->actionGeometry(entry).center());
    for (const QWidget* widget : QApplication::allWidgets()) {
        const bool isIt = widget->objectName() == name || widget->inherits(name.toLatin1()) ||
                          (qobject_cast<const QAbstractButton*>(widget) && textShownBy(*widget) == name);
        if (isIt && widget->isVisible() && widget->isEnabled()) return placeOnPage(*widget, widget->rect().center());
    }
    const QMenuBar& bar = *shell.window.menuBar();
    for (QAction* entry : bar.actions())
        if (isNamed(entry)) return placeOnPage(bar, bar.actionGeometry(entry).center());
    return {};
}

/// `kind` is "server", "power", or "packet". A packet has no id: it is the first one that is drawn.
QJsonValue locateInView(const Shell& shell, const QString& kind, int server) {
    const StageView& stage = shell.part<TwinStages>().stage();
    const HitKind wanted = kind == u"power" ? HitKind::Power : kind == u"packet" ? HitKind::Packet : HitKind::Server;
    for (const ShapeGroup& thing : stage.scene().things)
        if (stage.isVisible() && thing.target.kind == wanted && (server == 0 || thing.target.server.value == server))
            return placeOnPage(stage, thing.middle().toPoint());
    return {};
}

/// What tests/engine/script/digests_main.cpp prints for that script.
QJsonArray digestsOf(const ShippedScript& shipped) {
    QJsonArray lines;
    for (const Script& branch : branchesOf(*shipped.script)) {
        PlayedRun run(branch);
        run.player.play();
        const std::string name = shipped.name + ".lab" + (branch.branch.empty() ? "" : ": " + branch.branch);
        lines << QStringLiteral("%1 %2 resources/%3")
                     .arg(run.lab.trace().digest(), 16, 16, QLatin1Char('0'))
                     .arg(run.lab.trace().size())
                     .arg(QString::fromStdString(name));
    }
    return lines;
}

QJsonArray actionsOf(Shell& shell) {
    QJsonArray all;
    for (const ActionSpec& spec : shell.actions.specs()) {
        const QAction& action = shell.actions.action(spec.id);
        all << QJsonObject{{"id", action.objectName()},
                           {"isEnabled", action.isEnabled()},
                           {"keys", QKeySequence::listToString(action.shortcuts())}};
    }
    return all;
}

}  // namespace

void offerProbe(Shell& shell) {
    using platform::page::offer;
    offer("state", [&shell](const QJsonArray&) { return stateOf(shell); });
    offer("texts", [](const QJsonArray&) { return shownTexts(); });
    offer("locate", [&shell](const QJsonArray& name) { return locateWidget(shell, name[0].toString()); });
    offer("locateInView",
          [&shell](const QJsonArray& what) { return locateInView(shell, what[0].toString(), what[1].toInt()); });
    offer("actions", [&shell](const QJsonArray&) { return actionsOf(shell); });
    offer("trigger", [&shell](const QJsonArray& id) {
        auto* action = shell.actions.findChild<QAction*>(id[0].toString());
        if (action) action->trigger();
        return action != nullptr;
    });
    offer("failInPainting", [&shell](const QJsonArray&) {
        new FailingPaint(shell.part<TwinStages>().stage());
        return QJsonValue();
    });
    offer("closeDialogs", [&shell](const QJsonArray&) {
        for (QWidget* window : QApplication::topLevelWidgets())
            if (window != &shell.window && window->isVisible()) window->close();
        return QJsonValue();
    });
    offer("digests", [](const QJsonArray& index) {
        const auto number = static_cast<std::size_t>(index[0].toInt());
        return number < shippedScripts().size() ? digestsOf(shippedScripts()[number]) : QJsonValue();
    });
    offer("benchViews", [&shell](const QJsonArray& frames) {
        return benchViewsUnderTraffic(shell.bench.appearance.theme(), frames[0].toInt());
    });
}

}  // namespace zab
