// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/video.h"

#include "engine/core/files/files.h"
#include "engine/runs/playback/pacing.h"
#include "ui/drawing/paint/stage_painter.h"
#include "ui/drawing/theme/few_colors.h"
#include "ui/views/kit/motion.h"

#include <QBuffer>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <gif_lib.h>
#include <cmath>

namespace zab {
namespace {

constexpr int kVideoFrameMs = 80, kMotionFrames = 6, kTimedFrameMs = 140;

int holdOf(const Batch& still, const Batch* before) {
    constexpr int kNormalStepMs = 1040, kLongestMs = 8000, kFramesOfEnglishSign = 16;
    const QString words = sentenceOf(still) + noteOf(still);
    if (isAtText(still) || !noteOf(still).isEmpty() || !before)
        return std::min(kLongestMs, kNormalStepMs + static_cast<int>(words.toUtf8().size()) * 10 /
                                                        kFramesOfEnglishSign * kVideoFrameMs) +
               (still.progress.asks ? 4000 : 0);
    return sentenceOf(*before) == words ? kVideoFrameMs : kNormalStepMs;
}

/// Of each picture only what differs from the one before.
class GifWriter {
public:
    explicit GifWriter(QSize size) : m_file(EGifOpen(&m_bytes, append, nullptr)) {
        EGifSetGifVersion(m_file, true);
        EGifPutScreenDesc(m_file, size.width(), size.height(), 8, 0, nullptr);
        EGifPutExtensionLeader(m_file, APPLICATION_EXT_FUNC_CODE);
        EGifPutExtensionBlock(m_file, 11, "NETSCAPE2.0");
        EGifPutExtensionBlock(m_file, 3, "\1\0\0");  // for ever
        EGifPutExtensionTrailer(m_file);
    }
    ~GifWriter() { finish(); }
    GifWriter(const GifWriter&) = delete;
    GifWriter& operator=(const GifWriter&) = delete;

    bool add(const QImage& picture, int milliseconds) {
        constexpr int kUnchanged = 255;
        const QRect area = changedArea(picture);
        QImage indexed = inFewColors(picture.copy(area), kUnchanged);
        std::array<GifColorType, 256> colors{};
        for (int i = 0; i < indexed.colorCount(); ++i)
            colors.at(static_cast<std::size_t>(i)) = {GifByteType(qRed(indexed.color(i))),
                                                      GifByteType(qGreen(indexed.color(i))),
                                                      GifByteType(qBlue(indexed.color(i)))};
        const ColorMapObject palette{256, 8, false, colors.data()};
        const GraphicsControlBlock control{DISPOSE_DO_NOT, false, milliseconds / 10, kUnchanged};
        std::array<GifByteType, 4> extension{};
        EGifGCBToExtension(&control, extension.data());
        bool isGood =
            EGifPutExtension(m_file, GRAPHICS_EXT_FUNC_CODE, 4, extension.data()) == GIF_OK &&
            EGifPutImageDesc(m_file, area.x(), area.y(), area.width(), area.height(), false, &palette) == GIF_OK;
        for (int y = 0; isGood && y < area.height(); ++y) {
            uchar* line = indexed.scanLine(y);
            for (int x = 0; !m_before.isNull() && x < area.width(); ++x)
                if (rowOf(picture, area.y() + y)[area.x() + x] == rowOf(m_before, area.y() + y)[area.x() + x])
                    line[x] = kUnchanged;
            isGood = EGifPutLine(m_file, line, area.width()) == GIF_OK;
        }
        m_before = picture;
        return isGood;
    }

    const QByteArray& finish() {
        if (m_file) EGifCloseFile(std::exchange(m_file, nullptr), nullptr);
        return m_bytes;
    }

private:
    static int append(GifFileType* file, const GifByteType* bytes, int count) {
        static_cast<QByteArray*>(file->UserData)->append(reinterpret_cast<const char*>(bytes), count);
        return count;
    }
    static const QRgb* rowOf(const QImage& picture, int y) {
        return reinterpret_cast<const QRgb*>(picture.constScanLine(y));
    }

    /// At least one pixel.
    QRect changedArea(const QImage& picture) const {
        if (m_before.isNull()) return picture.rect();
        QRect area;
        for (int y = 0, width = picture.width(); y < picture.height(); ++y) {
            const QRgb *now = rowOf(picture, y), *was = rowOf(m_before, y);
            if (std::equal(now, now + width, was)) continue;
            int left = 0, right = width - 1;
            while (now[left] == was[left]) ++left;
            while (now[right] == was[right]) --right;
            area |= QRect(QPoint(left, y), QPoint(right, y));
        }
        return area.isEmpty() ? QRect(0, 0, 1, 1) : area;
    }

    QByteArray m_bytes;
    GifFileType* m_file;
    QImage m_before;
};

}  // namespace

Video::Video(ExportedRun& exportedRun, ExportRange range, Look look) : m_look(std::move(look)) {
    const std::vector<RunPlace> stops = exportedRun.stops(range);
    m_isTimed = std::ranges::any_of(stops, [&](RunPlace stop) { return exportedRun.goTo(stop).view->traffic.isOn; });
    if (m_isTimed) takeStillsByTime(exportedRun, range, stops);
    else takeStillsBySteps(exportedRun, range, stops);
    double words = 0;
    for (const Batch& still : m_stills) words = std::max(words, wordsPicture(still, m_look, 2).size.height());
    m_size = QSize(m_look.size.width() + 1, m_look.size.height() + static_cast<int>(words) + 1);
    m_size -= QSize(m_size.width() % 2, m_size.height() % 2);  // a video has its colours for two pixels at once
}

void Video::takeStillsByTime(ExportedRun& exportedRun, ExportRange range, const std::vector<RunPlace>& stops) {
    const SimTime usual = msec(std::llround(kTimedFrameMs * kTrafficSpeed));
    const SimTime interval = std::max(usual, usec((range.to.time - range.from.time).us / std::int64_t{kMostStills}));
    m_isWhole = interval == usual && stops.back().step == range.to.step;
    for (std::size_t i = 0; i < stops.size(); ++i) {
        m_stills.push_back(exportedRun.goTo(stops[i]));
        if (i + 1 == stops.size()) break;
        for (Batch& still : exportedRun.every({stops[i], stops[i + 1]}, interval)) m_stills.push_back(std::move(still));
    }
}

void Video::takeStillsBySteps(ExportedRun& exportedRun, ExportRange range, const std::vector<RunPlace>& stops) {
    for (const StepSize size : {StepSize::Event, StepSize::Normal}) {
        m_stills.clear();
        m_isWhole = stops.back().step == range.to.step;
        const std::size_t each =
            size == StepSize::Event ? kMostStills : std::max<std::size_t>(kMostStills / stops.size(), 40);
        for (std::size_t i = 0;
             i < stops.size() && (size == StepSize::Normal || (m_isWhole && m_stills.size() <= kMostStills)); ++i) {
            m_stills.push_back(exportedRun.goTo(stops[i]));
            if (i + 1 == stops.size()) continue;
            for (Batch& still : exportedRun.steps({stops[i], stops[i + 1]}, size, each, m_isWhole))
                m_stills.push_back(std::move(still));
        }
        if (m_isWhole && m_stills.size() <= kMostStills) break;
    }
}

bool Video::play(const Pulse& pulse, const std::function<bool(const QImage&, int)>& take) const {
    StagePainter painter;
    StageScene before;
    for (std::size_t i = 0; i < m_stills.size(); ++i) {
        const Batch& still = m_stills[i];
        const bool isNewPlace = i == 0 || still.view->step != m_stills[i - 1].view->step;
        const bool isRead = i + 1 == m_stills.size() || (isNewPlace && (isAtText(still) || !noteOf(still).isEmpty()));
        const int hold = m_isTimed && !isRead
                             ? kTimedFrameMs
                             : holdOf(still, i == 0 || i + 1 == m_stills.size() ? nullptr : &m_stills[i - 1]);
        const Picture words = wordsPicture(still, m_look, 2);
        StageScene after;
        after.things = stagePicture(still, m_look).groups;
        const int frames = i == 0 || m_isTimed ? 1 : hold > kVideoFrameMs ? kMotionFrames : 2;
        for (int frame = 1; frame <= frames; ++frame) {
            Picture picture = pictureOf(sceneBetween(before, after, static_cast<double>(frame) / frames), m_look.theme);
            picture.add(words, QPointF(0, m_look.size.height()));
            picture.size = m_size;
            if (!take(imageOf(picture, 1, painter), frame < frames ? kVideoFrameMs : hold)) return false;
        }
        before = std::move(after);
        if (!pulse(static_cast<double>(i + 1) / static_cast<double>(m_stills.size()))) return false;
    }
    return true;
}

Made Video::gif(const Pulse& pulse) const {
    GifWriter writer(m_size);
    if (!play(pulse, [&](const QImage& picture, int milliseconds) { return writer.add(picture, milliseconds); }))
        return ExportText::tr("Could not create the GIF.");
    return writer.finish();
}

Made Video::webm(const Pulse& pulse) const {
    const QString program = QStandardPaths::findExecutable(QStringLiteral("ffmpeg"));
    if (program.isEmpty())
        return ExportText::tr("WebM export requires ffmpeg, which is not installed. GIF export works without it.");
    // Each picture is a file, and a list says how long it stays: a sentence of five seconds is then encoded once, not
    // sixty times.
    const QTemporaryDir folder;
    const auto store = [&folder](const QByteArray& file, const QByteArray& bytes) {
        const std::string path = folder.filePath(QString::fromLatin1(file)).toStdString();
        return folder.isValid() && !files::writeFile(path, bytes.toStdString(), {.syncs = false});
    };
    QByteArray list = "ffconcat version 1.0\n", name;
    int count = 0;
    const bool isPlayed =
        play([&](double part) { return pulse(part / 2); },
             [&](const QImage& picture, int milliseconds) {
                 name = QByteArray::number(++count) + ".png";
                 list += "file " + name + "\nduration " + QByteArray::number(milliseconds / 1000.0) + '\n';
                 QBuffer png;
                 return picture.save(&png, "PNG", 85) && store(name, png.data());
             });
    QFile made(folder.filePath(QStringLiteral("film.webm")));
    list += "file " + name + '\n';  // else the last one would not stay
    if (!isPlayed || !store("list", list))
        return ExportText::tr("There is not enough space in the temporary folder for the video frames.");
    QProcess ffmpeg;
    ffmpeg.setWorkingDirectory(folder.path());
    ffmpeg.start(
        program,
        QProcess::splitCommand(
            u"-nostdin -v error -progress pipe:1 -f concat -i list -fps_mode vfr -c:v libvpx-vp9 -pix_fmt yuv420p -crf 32 -b:v 0 -g 60 -deadline good -cpu-used 5 -bitexact film.webm"));
    for (double done = 0; ffmpeg.state() != QProcess::NotRunning; ffmpeg.waitForFinished(100)) {
        while (ffmpeg.canReadLine())
            if (const QByteArray line = ffmpeg.readLine(); line.startsWith("frame="))
                done = std::min(1.0, line.mid(6).trimmed().toDouble() / count);
        if (!pulse(0.5 + done / 2)) ffmpeg.kill();
    }
    if (ffmpeg.exitStatus() == QProcess::NormalExit && ffmpeg.exitCode() == 0 && made.open(QIODevice::ReadOnly))
        return made.readAll();
    return ExportText::tr("ffmpeg could not create the video: %1")
        .arg(QString::fromLocal8Bit(ffmpeg.readAllStandardError()).simplified().left(200));
}

}  // namespace zab
