// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/zablab_headless.h"

#include "app/desktop/zablab_stillness.h"
#include "engine/core/files/files.h"
#include "engine/core/platform/console.h"
#include "engine/script/player/caption_numbers.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/words/narration/narrator.h"
#include "ui/words/narration/transcript.h"
#include "ui/words/text/engine_text.h"
#include "ui/widgets/classroom/class_screens.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/widgets/window/main_window.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QDir>
#include <QImageWriter>
#include <QPixmap>

#include <cstdio>

namespace zab {
namespace {

constexpr int kSettleMs = 300;          ///< for panels that update a few times a second

void print(FILE* where, const QString& line) { platform::print(where, line.toStdString() + '\n'); }

/// In the format that the name's ending gives. Prints the reason if it fails.
bool saveScreenshot(MainWindow& window, const QString& file) {
    QBuffer encoded;
    QImageWriter writer(&encoded, QFileInfo(file).suffix().toLower().toLatin1());
    QString why;
    if (!writer.write(window.grab().toImage())) {
        why = writer.errorString();
    } else {
        const std::error_code error = files::writeFile(file.toStdString(), encoded.data().toStdString(), {.mayOverwriteInPlace = true});
        if (!error) return true;
        why = QString::fromStdString(error.message());
    }
    print(stderr, QCoreApplication::translate("Headless", "Cannot write to '%1': %2.").arg(QDir::toNativeSeparators(file), why));
    return false;
}

void prepare(MainWindow& window, const PictureOptions& options) {
    qInstallMessageHandler(quietOffscreen);
    window.resize(options.size);
    window.shell().mode.set(&WindowState::wantsEverything, options.everything);
    showWindow(window, options);
    holdStill(window);
    if (options.projector) {
        window.showNormal();   // the size asked for, not the one of a screen that is not there
        window.resize(options.size);
    }
}

/// Plays beat by beat: tells what happened, takes a picture, asks for the next beat.
class Headless : public QObject {
public:
    Headless(MainWindow& window, const QDir& folder) : m_window(window), m_folder(folder) {
        connect(&window.feed(), &TraceFeed::eventsAppended, this, [this](EventId first, EventId end) { tell(first, end); });
        connect(&window.feed(), &TraceFeed::noticed, this, [this](const Notice& notice) { onNotice(notice); });
        connect(&window.feed(), &TraceFeed::batchArrived, this, [this] { m_isFirstBatch = false; });
    }

private:
    void tell(EventId first, EventId end) {
        const Trace& trace = m_window.feed().trace();
        if (trace.observedSince() && m_isFirstBatch) return;   // it is told from the moment at which it opens
        for (EventId id = first; id < end; ++id) {
            const Event& e = trace.at(id);
            if (isLessonText(e.kind) || importance(e) >= kChangeOfState) platform::print(stdout, inColumns(entryOf(e, trace), trace).toStdString());
        }
    }

    void onNotice(const Notice& notice) {
        if (notice.kind == Notice::Kind::LessonEnded) m_ended = true;
        if (notice.kind == Notice::Kind::Stopped || notice.kind == Notice::Kind::BrokenPromise || notice.kind == Notice::Kind::Refused) {
            print(stderr, engineSentence(notice.text));
            m_failed = true;
        }
    }

    void beatShown() {
        const QString file = m_folder.filePath(QStringLiteral("%1.png").arg(++m_pictures, 2, 10, QLatin1Char('0')));
        if (!saveScreenshot(m_window, file)) m_failed = true;
        const Trace& trace = m_window.feed().trace();
        const bool isAtLastObserved = trace.observedSince() && trace.size() == trace.known();   // a real ensemble has no lesson that could end
        if (m_ended || isAtLastObserved || m_failed) {
            print(stdout, QCoreApplication::translate("Headless", "\nScreenshots: %1, saved in %2").arg(m_pictures).arg(QDir::toNativeSeparators(m_folder.absolutePath())));
            return QCoreApplication::exit(m_failed ? 1 : 0);
        }
        m_window.client().nextBeat();
    }

    MainWindow& m_window;
    QDir m_folder;
    SettleTimer m_settle{m_window.feed(), kSettleMs, [this] { beatShown(); }};
    int m_pictures = 0;
    bool m_isFirstBatch = true, m_ended = false, m_failed = false;
};

}  // namespace

void quietOffscreen(QtMsgType type, const QMessageLogContext& context, const QString& text) {
    if (text.contains(QLatin1String("propagateSizeHints"))) return;
    print(stderr, qFormatLogMessage(type, context, text));
}

std::optional<QSize> parsePictureSize(const QString& text) {
    const QStringList parts = text.split(QLatin1Char('x'));
    if (parts.size() != 2) return std::nullopt;
    bool w = false, h = false;
    const QSize size(parts[0].toInt(&w), parts[1].toInt(&h));
    if (!w || !h || size.width() < 200 || size.height() < 200 || size.width() > 8192 || size.height() > 8192) return std::nullopt;
    return size;
}

std::optional<std::vector<ClientId>> parseClients(const QString& text) {
    std::vector<ClientId> clients;
    for (const QString& word : text.split(QLatin1Char(','), Qt::SkipEmptyParts)) {
        bool number = false;
        const int id = word.mid(1).toInt(&number);
        if (!word.startsWith(QLatin1Char('C')) || !number || id < 1 || id > 200) return std::nullopt;
        clients.push_back({id});
    }
    return clients;
}

void showWindow(MainWindow& window, const PictureOptions& options) {
    for (const ClientId client : options.opened) window.part<TwinStages>().stage().openClient(client);
    window.show();
    if (!options.opened.empty()) window.shell().show("tree");
    for (const QString& id : {options.panel, options.view}) window.shell().showInstead(id.toStdString());
    if (options.projector) window.part<ClassScreens>().presentHere();
}

void goTo(MainWindow& window, const PictureOptions& options) {
    if (options.step == PictureOptions::kViolation) window.client().toViolation();
    else if (options.step) window.client().seek(options.step);
}

int playHeadless(MainWindow& window, const QString& folder, const PictureOptions& options) {
    const QDir dir(folder);
    if (const std::error_code error = files::makeFolder(dir.path().toStdString())) {
        const QString why = QString::fromStdString(error.message());
        print(stderr, QCoreApplication::translate("Headless", "Cannot create the folder '%1': %2.").arg(QDir::toNativeSeparators(folder), why));
        return 2;
    }
    prepare(window, options);
    const Headless headless(window, dir);
    return QCoreApplication::exec();
}

int takePicture(MainWindow& window, const QString& file, const PictureOptions& options) {
    prepare(window, options);
    const int place = placeOfCaption(window.client().script(), std::to_string(options.beat)).value_or(options.beat);
    for (int beat = 0; beat < place; ++beat) window.client().nextBeat();
    goTo(window, options);
    bool saved = false;
    SettleTimer settle(window.feed(), 2 * kSettleMs, [&] {
        saved = saveScreenshot(window, file);
        QCoreApplication::exit(0);
    });
    QCoreApplication::exec();
    return saved ? 0 : 2;
}

}  // namespace zab
