// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/files/export_process.h"

#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/files/export_action.h"
#include "ui/widgets/shell/shell.h"

#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTimer>

namespace zab {
namespace {

constexpr int kPatienceWithZabMs = 2000;

/// Looks for zab beside this executable, and one folder up for the tests.
QString programZab() {
    const QString here = QCoreApplication::applicationDirPath();
    return QStandardPaths::findExecutable(QStringLiteral("zab"), {here, here + QLatin1String("/..")});
}

class ExportProcess : public ExportAction {
public:
    explicit ExportProcess(Shell& shell) : ExportAction(shell), m_shell(shell) {
        m_zab.setReadChannel(QProcess::StandardError);
        connect(&m_zab, &QProcess::readyReadStandardError, this, &ExportProcess::readLines);
        connect(&m_zab, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
            readLines();
            finish(status == QProcess::NormalExit && code <= 1, m_remarks);
        });
        connect(&m_zab, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                finish(false, {ExportAction::tr("The zab program is missing from the ZabLab folder.")});
        });
    }

    /// Ends an export that is not done; nothing is written then.
    ~ExportProcess() override {
        m_zab.disconnect(this);
        m_zab.terminate();
        if (!m_zab.waitForFinished(kPatienceWithZabMs)) m_zab.kill();
    }

private:
    void write(const ExportDialog::Choice& choice, const QString& path) override {
        m_remarks.clear();
        m_shell.documents.fetchText([this, words = wordsFor(choice, path)](const QByteArray& text) {
            if (isCanceled()) return finish(false, {});
            m_zab.start(programZab(), words);
            if (m_zab.state() == QProcess::NotRunning) return;
            if (words.contains(QLatin1String("-"))) m_zab.write(text);
            m_zab.closeWriteChannel();
        });
    }

    void stop() override {
        m_zab.terminate();
        QTimer::singleShot(kPatienceWithZabMs, this, [this] {
            if (isCanceled()) m_zab.kill();
        });
    }

    [[nodiscard]] QStringList wordsFor(const ExportDialog::Choice& choice, const QString& path) const {
        using enum ExportDialog::Choice::Kind;
        const Appearance& look = m_shell.bench.appearance;
        QStringList words{QStringLiteral("export"),
                          choice.kind == Site ? QStringLiteral("--all") : QStringLiteral("-"),
                          QLatin1String("--") + choice.format,
                          path,
                          QStringLiteral("--progress"),
                          QStringLiteral("--lang"),
                          look.language()};
        if (look.theme().isDark()) words << QStringLiteral("--theme=dark");
        if (look.projector()) words << QStringLiteral("--projector");
        if (!choice.range.isEmpty()) words << QStringLiteral("--at=") + choice.range;
        if (!choice.paper.isEmpty()) words << QStringLiteral("--paper=") + choice.paper;
        if (!choice.omitted.isEmpty()) words << QStringLiteral("--omit=") + choice.omitted.join(u',');
        if (choice.kind == Timeline) words << QStringLiteral("--timeline");
        if (choice.kind == Sequence) words << QStringLiteral("--view=sequence") << QStringLiteral("--scale=2");
        if (choice.kind != Stage && choice.kind != Timeline) return words;
        const QSize size = imageSize();
        return words << QStringLiteral("--scale=2")
                     << QStringLiteral("--size=%1x%2").arg(size.width()).arg(size.height())
                     << QStringLiteral("--screen=%1").arg(screenHeight());
    }

    void readLines() {
        static const QRegularExpression percent(QStringLiteral("^\\d+%$")), name(QStringLiteral("^zab: "));
        while (m_zab.canReadLine()) {
            QString line = QString::fromUtf8(m_zab.readLine()).trimmed();
            if (percent.match(line).hasMatch()) showProgress(line.chopped(1).toInt());
            else m_remarks << line.remove(name);
        }
    }

    Shell& m_shell;
    QProcess m_zab;
    QStringList m_remarks;
};

}  // namespace

void addExportByProcess(Shell& shell) { new ExportProcess(shell); }

}  // namespace zab
