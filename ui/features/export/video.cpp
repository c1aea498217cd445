// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/video.h"

#include "engine/runs/playback/told_step.h"
#include "ui/drawing/paint/stage_painter.h"
#include "ui/features/export/gif_writer.h"
#include "ui/views/motion/motion.h"
#include "ui/words/narration/reading_time.h"

#include <QDataStream>
#include <QDir>
#include <QOperatingSystemVersion>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

namespace zab {
namespace {

constexpr int kVideoFrameMs = 70;

bool hasOwnWords(const Batch& still) { return isAtText(still) || !noteOf(still).isEmpty(); }

int readingMsOf(const Batch& still) {
    constexpr int kThinkingMs = 4000;
    return readingTimeMs(sentenceOf(still) + u' ' + noteOf(still)) + (still.progress.asks ? kThinkingMs : 0);
}

StageScene sceneOfStill(const Batch& still, const Look& look) {
    Picture picture = stagePicture(still, look);
    // The trace tells nothing of the compared run's messages, so those only glide.
    for (ShapeGroup& thing : picture.groups)
        if (thing.key.endsWith(QLatin1String("@B"))) thing.target = {};
    return {picture.size, picture.scale, std::move(picture.groups)};
}

Motion motionOfVideo(const Batch& from, const Still& shown, const Batch& to, const Still& goal, Look look) {
    const bool changesView = look.kindAt(from) != look.kindAt(to);
    look.kind = look.kindAt(to);
    look.stepStart = &from;
    const auto build = [&](const Keyframe& point) {
        Batch inside = to;
        inside.view = point.view;
        inside.trace = point.trace;
        return sceneOfStill(inside, look);
    };
    // Only the shown run has keyframes, so a compared run would be ahead of it in each of them.
    return {shown, goal, to.beside ? Movement() : to.movement, build, changesView};
}

/// The writes of traffic need no captions, and nobody wants to watch hundreds of them in slow motion.
void hurryThroughTraffic(std::vector<Batch>& stills) {
    constexpr double kMostAtNormalSpeed = 20;
    const auto isRoutine = [](const Batch& still) {
        const StepSubject& step = still.view->subject;
        return still.view->traffic.isOn && step.isOfLoad && !hasOwnWords(still);
    };
    const double speed =
        std::max(1.0, static_cast<double>(std::ranges::count_if(stills, isRoutine)) / kMostAtNormalSpeed);
    for (std::size_t i = 1; i < stills.size(); ++i) {
        if (!isRoutine(stills[i])) continue;
        stills[i].movement.speed = speed;
        stills[i].progress.told = stills[i - 1].progress.told.value_or(stills[i - 1].view->subject);
        stills[i].progress.result = stills[i - 1].progress.result;
    }
}

/// As in Play, the lesser steps of a write keep the caption of the one before.
void shareCaptions(std::vector<Batch>& stills) {
    for (std::size_t i = 1; i + 1 < stills.size(); ++i) {
        const Batch& before = stills[i - 1];
        const StepSubject& told = before.progress.told ? *before.progress.told : before.view->subject;
        if (!hasOwnWords(before) && !replacesCaption(stills[i].view->subject, told)) stills[i].progress.told = told;
    }
}

// IVF is the simplest format that gives each raw frame a time. With it, a caption of five seconds is encoded once.
void writeIvfHeader(QIODevice& device, QSize size) {
    constexpr quint16 kVersion = 0, kHeaderBytes = 32;
    constexpr quint32 kTicksPerSecond = 1000, kTicksPerUnit = 1;
    constexpr quint64 kUnknownLength = 0;
    QDataStream out(&device);
    out.setByteOrder(QDataStream::LittleEndian);
    device.write("DKIF");
    out << kVersion << kHeaderBytes;
    device.write("RGBA");
    out << static_cast<quint16>(size.width()) << static_cast<quint16>(size.height()) << kTicksPerSecond << kTicksPerUnit
        << kUnknownLength;
}

void writeIvfFrame(QIODevice& device, const QImage& rgba, qint64 atMs) {
    QDataStream out(&device);
    out.setByteOrder(QDataStream::LittleEndian);
    out << static_cast<quint32>(rgba.sizeInBytes()) << atMs;
    device.write(reinterpret_cast<const char*>(rgba.constBits()), rgba.sizeInBytes());
}

}  // namespace

Video::Video(ExportedRun& exportedRun, ExportRange range, Look look) : m_look(std::move(look)) {
    takeStills(exportedRun, range);
    double words = 0;
    for (const Batch& still : m_stills) words = std::max(words, wordsPicture(still, m_look, 2).size.height());
    m_size = QSize(m_look.size.width() + 1, m_look.size.height() + static_cast<int>(words) + 1);
    m_size -= QSize(m_size.width() % 2, m_size.height() % 2);  // a video has its colours for two pixels at once
}

void Video::takeStills(ExportedRun& exportedRun, ExportRange range) {
    const std::vector<RunPlace> stops = exportedRun.stops(range);
    m_isWhole = stops.back().step == range.to.step;
    const std::size_t each = std::max<std::size_t>(kMostStills / stops.size(), 40);
    m_stills.push_back(exportedRun.goTo(stops.front()));
    for (std::size_t i = 1; i < stops.size(); ++i) {
        for (Batch& still : exportedRun.steps({stops[i - 1], stops[i]}, StepSize::Normal, each, m_isWhole))
            m_stills.push_back(std::move(still));
        exportedRun.goTo(placeOf(m_stills.back()));
        m_stills.push_back(exportedRun.stepTo(stops[i]));
    }
    shareCaptions(m_stills);
    hurryThroughTraffic(m_stills);
}

bool Video::play(const Pulse& pulse, const std::function<bool(const QImage&, int)>& take) const {
    StagePainter painter;
    Picture words;
    QString sentence;
    int unreadMs = 0;
    const auto show = [&](StageScene scene, int ms) {
        Picture picture = pictureOf(std::move(scene), m_look.theme);
        picture.add(words, QPointF(0, m_look.size.height()));
        picture.size = m_size;
        unreadMs -= ms;
        return take(imageOf(picture, 1, painter), ms);
    };
    const auto tell = [&](const Batch& still) {
        sentence = sentenceOf(still) + noteOf(still);
        words = wordsPicture(still, m_look, 2);
        unreadMs = readingMsOf(still);
    };
    const auto stillOf = [this](const Batch& still) {
        return Still({still.view, still.trace}, sceneOfStill(still, m_look));
    };
    // A GIF counts its delays in hundredths of a second.
    const auto restOn = [&](const Still& still, int ms) { return ms <= 0 || show(still.scene(), (ms + 9) / 10 * 10); };
    Still shown = stillOf(m_stills.front());
    tell(m_stills.front());
    for (std::size_t i = 1; i < m_stills.size(); ++i) {
        const Batch &before = m_stills[i - 1], &still = m_stills[i];
        const Still goal = stillOf(still);
        const Motion motion = motionOfVideo(before, shown, still, goal, m_look);
        bool isUntold = sentenceOf(still) + noteOf(still) != sentence;
        const int arrivalMs = static_cast<int>(motion.arrivalMs());
        int restMs = isUntold ? unreadMs - arrivalMs : 0;
        if (hasOwnWords(before)) restMs = unreadMs;
        if (!restOn(shown, restMs)) return false;
        for (int ms = kVideoFrameMs; ms < motion.durationMs() + kVideoFrameMs || isUntold; ms += kVideoFrameMs) {
            if (ms >= motion.arrivalMs() && unreadMs <= 0 && std::exchange(isUntold, false)) tell(still);
            if (!show(motion.frameAt(ms), kVideoFrameMs)) return false;
        }
        shown = goal;
        if (!pulse(static_cast<double>(i + 1) / static_cast<double>(m_stills.size()))) return false;
    }
    return restOn(shown, std::max(unreadMs, kVideoFrameMs));
}

Made Video::gif(const Pulse& pulse) const {
    GifWriter writer(m_size);
    if (!play(pulse, [&](const QImage& picture, int milliseconds) { return writer.add(picture, milliseconds); }))
        return ExportText::tr("Could not create the GIF.");
    return writer.finish();
}

Made Video::webm(const Pulse& pulse) const {
    // An app that Finder has started lacks Homebrew's folders on its PATH.
    QStringList folders = qEnvironmentVariable("PATH").split(QDir::listSeparator(), Qt::SkipEmptyParts);
    if (QOperatingSystemVersion::currentType() == QOperatingSystemVersion::MacOS)
        folders << QStringLiteral("/opt/homebrew/bin") << QStringLiteral("/usr/local/bin");
    const QString program = QStandardPaths::findExecutable(QStringLiteral("ffmpeg"), folders);
    if (program.isEmpty())
        return ExportText::tr("WebM export requires ffmpeg, which is not installed. GIF export works without it.");
    // A WebM file states its length at its beginning, so ffmpeg cannot write it to a pipe.
    const QTemporaryDir folder;
    if (!folder.isValid()) return ExportText::tr("ffmpeg could not create the video: %1").arg(folder.errorString());
    QProcess ffmpeg;
    ffmpeg.setWorkingDirectory(folder.path());
    ffmpeg.start(program, QProcess::splitCommand(
                              u"-v error -f ivf -c:v rawvideo -i pipe:0 -fps_mode vfr -c:v libvpx-vp9 -pix_fmt yuv420p "
                              "-crf 32 -b:v 0 -g 60 -deadline realtime -cpu-used 7 -tune-content screen -threads 1 "
                              "-bitexact film.webm"));
    double done = 0;
    const auto goesOn = [&](double part) { return pulse(done = part); };
    QImage last;
    qint64 atMs = 0;
    const auto send = [&](const QImage& picture, int milliseconds) {
        last = picture.convertToFormat(QImage::Format_RGBA8888);
        writeIvfFrame(ffmpeg, last, std::exchange(atMs, atMs + milliseconds));
        while (ffmpeg.bytesToWrite() > 0 && ffmpeg.state() != QProcess::NotRunning && pulse(done))
            ffmpeg.waitForBytesWritten(100);
        return ffmpeg.bytesToWrite() == 0 && ffmpeg.state() != QProcess::NotRunning;
    };
    writeIvfHeader(ffmpeg, m_size);
    // The last picture comes twice, because a frame lasts only until the next one.
    const bool isSent = play(goesOn, send) && send(QImage(last), 0);
    ffmpeg.closeWriteChannel();
    while (ffmpeg.state() != QProcess::NotRunning && !ffmpeg.waitForFinished(100))
        if (!pulse(done)) ffmpeg.kill();
    QFile made(folder.filePath(QStringLiteral("film.webm")));
    if (isSent && ffmpeg.exitStatus() == QProcess::NormalExit && ffmpeg.exitCode() == 0 &&
        made.open(QIODevice::ReadOnly))
        return made.readAll();
    return ExportText::tr("ffmpeg could not create the video: %1")
        .arg(QString::fromLocal8Bit(ffmpeg.readAllStandardError()).simplified().left(200));
}

}  // namespace zab
