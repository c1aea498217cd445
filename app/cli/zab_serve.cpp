// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/zab_serve.h"

#include "app/cli/common/zab_options.h"
#include "app/testing/control/control_port.h"
#include "app/testing/control/controller.h"
#include "engine/core/platform/console.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/signals.h"
#include "ui/words/text/engine_text.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QJsonDocument>

namespace zab {
namespace {

/// Executes the commands on standard input in order. Each gets a one-line reply on standard error once it has taken
/// effect.
class ServeConsole : public QObject {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    explicit ServeConsole(Serving& serving) : m_controller(serving) {}

    void open() {
        // The end of the input also ends its last line.
        platform::watchStandardInput(*this, [this](const QByteArray& bytes) { take(bytes.isEmpty() ? "\n" : bytes); });
    }

private:
    static constexpr qsizetype kMostPending = qsizetype{8} << 20;

    void take(const QByteArray& bytes) {
        m_pending += bytes;
        const bool isFull = m_pending.size() >= kMostPending;
        if (isFull && m_isBusy) m_controller.giveUp(tr("Too much input is waiting behind this line."));
        if (isFull || bytes.contains('\n')) carryOutLines();
    }
    void carryOutLines() {
        while (!m_isBusy) {
            const qsizetype end = m_pending.indexOf('\n');
            if (end < 0 && m_pending.size() < kMostPending) return;
            const qsizetype length = end < 0 ? m_pending.size() : end + 1;
            const QString text = QString::fromUtf8(m_pending.first(length)).trimmed();
            m_pending.remove(0, length);
            if (text.isEmpty() || text.startsWith(QLatin1Char('#'))) continue;
            m_isBusy = true;
            m_controller.carryOut(text, [this, text](const ControlAnswer& answer) {
                if (answer.quits) return QCoreApplication::quit();
                tell(text, answer);
                m_isBusy = false;
                if (std::exchange(m_hasWaited, false)) carryOutLines();
            });
            m_hasWaited = m_isBusy;
        }
    }
    static void tell(const QString& line, const ControlAnswer& answer) {
        if (!answer.error.isEmpty()) {
            badInput(QStringLiteral("'%1': %2").arg(line.left(60), answer.error));
            return;
        }
        QString text = answer.command.left(200);
        if (answer.facts.contains(QLatin1String("help"))) text = answer.facts[QLatin1String("help")].toString();
        else if (!answer.facts.isEmpty()) text = QJsonDocument(answer.facts).toJson(QJsonDocument::Compact);
        platform::ConsoleStream(stderr) << "ok " << printable(text) << '\n';
    }

    Controller m_controller;
    QByteArray m_pending;
    bool m_isBusy = false;     ///< The current line has no reply yet, or was `quit`.
    bool m_hasWaited = false;  ///< The reply comes from the event loop, so its callback must take the next line.
};

}  // namespace

int serve(const QStringList& words) {
    QString problem;
    ServeOptions options = parseServeOptions(words, problem);
    if (!problem.isEmpty()) return badInput(problem);
    const QString address = fromStd(options.serving.gateway.address);
    const std::optional<int> controlPort = options.controlPort;
    const bool exitsWithParent = options.exitsWithParent;
    if (exitsWithParent && platform::hasParentEnded()) return kAllGood;
    platform::raiseDescriptorLimit();
    platform::outliveTerminal();
    platform::deferSignals();
    const auto complain = [ids = options.serving.script.scenario.ensemble.myIds](const Phrase& what) {
        return badInput(engineSentence(ids.in(what)));
    };
    Serving serving(std::move(options.serving));
    ServeConsole console(serving);
    ControlPort control(serving);
    control.allowQuit(&QCoreApplication::quit);
    if (const QString why = controlPort ? control.open(*controlPort) : QString(); !why.isEmpty()) return badInput(why);
    int code = kAllGood;
    QObject::connect(&serving, &Serving::serves, [&](const QString& connectString) {
        platform::ConsoleStream(stdout) << "serving " << connectString << Qt::endl;
        if (controlPort) platform::ConsoleStream(stdout) << "control " << control.url() << Qt::endl;
    });
    QObject::connect(&serving, &Serving::complains,
                     [&](const Phrase& what) { complain(what), code = kExpectationFailed; });
    QObject::connect(&serving, &Serving::warns, complain);
    QObject::connect(&serving, &Serving::fails, QCoreApplication::instance(), &QCoreApplication::quit,
                     Qt::QueuedConnection);
    if (const Phrase why = serving.start(); !why.empty()) return complain(why);
    if (!QHostAddress(address).isLoopback())
        platform::ConsoleStream(stderr)
            << "zab: "
            << QCoreApplication::translate(
                   "zab", "Anyone who can reach %1 can read and change all znodes: there is no login or encryption.")
                   .arg(address)
            << '\n';
    QTimer::singleShot(0, &console, &ServeConsole::open);
    QTimer signalLook;
    QObject::connect(&signalLook, &QTimer::timeout, [exitsWithParent] {
        if (platform::isInterrupted() || (exitsWithParent && platform::hasParentEnded())) QCoreApplication::quit();
    });
    signalLook.start(100);
    QCoreApplication::exec();
    const Phrase why = serving.finish();
    if (const int line = serving.uncheckedLine(); line > 0 && why.empty()) {
        badInput(QCoreApplication::translate(
                     "zab", "The script was stopped early, so the expectations from line %1 onward were not checked.")
                     .arg(line));
        return kExpectationFailed;
    }
    return why.empty() ? code : complain(why);
}

}  // namespace zab
