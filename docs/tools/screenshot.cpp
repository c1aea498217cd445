// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the manual's screenshots and films of the real window, and prints its list of keys. CONTRIBUTING.md describes
// the steps.
#include "docs/tools/camera.h"
#include "engine/core/files/files.h"
#include "engine/runtime/host/job.h"
#include "tests/ui/widgets/window_fixture.h"
#include "ui/features/course/corrections.h"
#include "ui/widgets/incidents/incident_viewer.h"
#include "ui/words/glossary/glossary.h"

#include <QPainter>
#include <QTemporaryDir>

#include <cstdio>
#include <functional>
#include <map>

namespace zab {
namespace {

[[noreturn]] void giveUp(const QString& why) {
    std::fprintf(stderr, "screenshot: %s\n", qPrintable(why));
    std::_Exit(2);
}

/// The links lead to the scripts, as seen from an English page.
QString correctionsForManual() {
    return correctionsMarkdown(
        {true, [](const GuideEntry& claim) { return "../resources/" + claim.scriptName() + ".lab"; }});
}

class Photographer : public WindowFixture {
public:
    Photographer() {
        m_look.setMode(Appearance::modeByName(QStringLiteral("light")));
        m_look.setLanguage(QStringLiteral("en"));
        makeWindow();
        m_window->documents().openReadyLesson();
        rest();
    }

    /// A step is a word and its value.
    void take(const QString& word, const QString& value) {
        const std::map<QString, std::function<void()>> steps{
            {"size", [&] { m_window->resize(value.section('x', 0, 0).toInt(), value.section('x', 1).toInt()); }},
            {"lang", [&] { m_look.setLanguage(value); }},
            {"theme", [&] { m_look.setMode(Appearance::modeByName(value)); }},
            {"open", [&] { open(value); }},
            {"caption", [&] { repeat(value, [this] { m_window->client().nextBeat(); }); }},
            {"next", [&] { repeat(value, [this] { trigger("run.next"); }); }},
            {"show", [&] { demand(shell().show(value.toStdString()), value); }},
            {"action", [&] { doAction(value.toStdString()); }},
            {"do", [&] { doLine(value); }},
            {"select", [&] { select(value); }},
            {"key", [&] { QTest::keySequence(activeWindow()->windowHandle(), QKeySequence(value)); }},
            {"type", [&] { type(value); }},
            {"label", [&] { m_labeled << &widget(value); }},
            {"only", [&] { m_only = &widget(value); }},
        };
        demand(steps.contains(word), word);
        steps.at(word)();
        rest();
    }

    /// The film shows the picture and the caption, and starts at the first of its steps. The other steps would skip
    /// time, so they cannot follow.
    void takeForFilm(const QString& word, const QString& value) {
        const std::map<QString, std::function<void()>> steps{
            {"start", [&] { action(value.toStdString()).trigger(); }},
            {"power", [&] { clickOn(stage(), powerButton(value)); }},
            {"until", [&] { filmUntil(value); }},
        };
        if (!m_camera && !steps.contains(word)) return take(word, value);
        demand(steps.contains(word), word);
        if (!m_camera) {
            stage().setAnimated(true);
            const auto placeOf = [this](const QWidget& part) {
                return QRect(part.mapTo(m_window.get(), QPoint()), part.size());
            };
            m_camera.emplace(*m_window, m_window->feed(), placeOf(stage()) | placeOf(widget("caption")));
        }
        steps.at(word)();
    }

    bool saveFilm(const QString& path) {
        if (!m_camera) giveUp(QStringLiteral("A GIF needs one of the steps start, power and until."));
        const std::optional<QByteArray> gif = m_camera->finish();
        return gif && !files::writeFile(path.toStdString(), gif->toStdString(), {.syncs = false});
    }

    QImage picture() {
        constexpr int kPanelsSettleMs = 700;
        QTest::qWait(kPanelsSettleMs);
        if (m_only) return m_only->grab().toImage();
        QImage image = m_window->grab().toImage();
        QPainter painter(&image);
        painter.setRenderHint(QPainter::Antialiasing);
        for (QWidget* dialog : QApplication::topLevelWidgets())
            if (dialog->isVisible() && dialog != m_window.get()) drawDialog(painter, *dialog);
        for (int i = 0; i < m_labeled.size(); ++i) drawNumber(painter, i + 1, *m_labeled[i]);
        return image;
    }

    QString keysAsMarkdown() {
        QString text, section;
        for (const Actions::KeyHelp& help : shell().actions.keyHelp()) {
            if (std::exchange(section, help.section) != help.section)
                text += QStringLiteral("\n## %1\n\n| Key | Action |\n|---|---|\n").arg(section);
            text += QStringLiteral("| `%1` | %2 |\n").arg(help.keys, help.what);
        }
        return text;
    }

private:
    static void demand(bool works, const QString& what) {
        if (!works) giveUp(QStringLiteral("'%1' is unknown, or not possible here.").arg(what));
    }
    QWidget* activeWindow() const {
        return QApplication::activeWindow() ? QApplication::activeWindow() : m_window.get();
    }

    void repeat(const QString& times, const std::function<void()>& step) {
        for (int left = times.toInt(); left > 0; --left) {
            step();
            rest();
        }
    }

    void doAction(const std::string& id) {
        demand(std::ranges::count(shell().actions.specs(), id, &ActionSpec::id) == 1 && action(id).isEnabled(),
               QString::fromStdString(id));
        trigger(id);
    }

    void doLine(const QString& line) {
        const auto parsed = parseLine(line.toStdString(), m_window->client().scenario());
        demand(std::holds_alternative<Statement>(parsed), line);
        m_window->client().runAtOnce(std::get<Statement>(parsed));
    }

    /// Clicks a server such as S3, or a client such as C1.
    void open(const QString& path) {
        constexpr int kReadingMs = 60'000;
        demand(m_window->documents().open(path), path);
        shell().part<IncidentViewer>().waitForLogs(kReadingMs);  // logs are read in the background
    }
    void select(const QString& name) {
        const int number = name.mid(1).toInt();
        const ShapeGroup* thing =
            stage().scene().find(name.startsWith('S') ? HitTarget{.kind = HitKind::Server, .server = ServerId{number}}
                                                      : HitTarget{.kind = HitKind::Client, .client = ClientId{number}});
        demand(thing != nullptr, name);
        QTest::mouseClick(&stage(), Qt::LeftButton, {}, thing->bounds.topLeft().toPoint() + QPoint(12, 12));
    }

    void clickOn(const QWidget& target, QPoint at) {
        demand(target.isEnabled() && target.window() == m_window.get(), target.objectName());
        m_camera->click(target.mapTo(m_window.get(), at));
    }

    QPoint powerButton(const QString& server) const {
        const ShapeGroup* power = stage().scene().find({HitKind::Power, ServerId{server.mid(1).toInt()}});
        demand(server.startsWith('S') && power != nullptr, server);
        return power->bounds.center().toPoint();
    }

    void filmUntil(const QString& end) {
        constexpr int kLongestSeconds = 60;
        if (end == QLatin1String("paused")) {
            while (progress().playing || stage().isMoving()) {
                demand(m_camera->lengthMs() < kLongestSeconds * 1000, end);
                m_camera->film(Camera::kFrameMs);
            }
            return;
        }
        const double seconds = end.endsWith('s') ? end.chopped(1).toDouble() : 0;
        demand(seconds * 1000 > m_camera->lengthMs() && seconds <= kLongestSeconds, end);
        m_camera->film(qRound(seconds * 1000) - m_camera->lengthMs());
    }

    static void type(const QString& text) {
        demand(QApplication::focusWidget() != nullptr, text);
        QInputMethodEvent input;
        input.setCommitString(text);
        QApplication::sendEvent(QApplication::focusWidget(), &input);
    }

    /// By its class, such as CaptionBar, or by its object name. A button's name is the id of its action.
    static QWidget& widget(const QString& name) {
        for (QWidget* found : QApplication::allWidgets())
            if (found->isVisible() && (found->objectName() == name || found->inherits(qPrintable("zab::" + name))))
                return *found;
        giveUp(QStringLiteral("No visible widget is named '%1'.").arg(name));
    }

    void drawDialog(QPainter& painter, QWidget& dialog) const {
        QRect place = dialog.rect();
        place.moveCenter(m_window->rect().center());
        painter.fillRect(m_window->rect(), QColor(0, 0, 0, 90));
        painter.drawPixmap(place, dialog.grab());
    }

    void drawNumber(QPainter& painter, int number, const QWidget& of) const {
        constexpr int kSide = 28;
        const QPoint corner = of.mapTo(m_window.get(), of.rect().topRight()) - QPoint(kSide * 2 / 3, kSide / 2);
        const QRect circle(QPoint(std::min(corner.x(), m_window->width() - kSide), corner.y()), QSize(kSide, kSide));
        painter.setPen(QPen(Qt::white, 2));
        painter.setBrush(QColor(0xb0, 0x1e, 0x6e));
        painter.drawEllipse(circle);
        painter.setFont(m_look.theme().font(FontRole::Strong, 1.25));
        painter.drawText(circle, Qt::AlignCenter, QString::number(number));
    }

    QList<QWidget*> m_labeled;
    QWidget* m_only = nullptr;
    std::optional<Camera> m_camera;
};

QString termsAsMarkdown(bool isChinese) {
    QString table = isChinese ? QStringLiteral("| 术语 | 含义 |") : QStringLiteral("| Term | Meaning |");
    table += QStringLiteral("\n|---|---|\n");
    for (const Term& term : glossary()) table += QStringLiteral("| %1 | %2 |\n").arg(term.name(), term.meaning());
    return table;
}

void makeFilm(const QStringList& words) {
    Job::usesThreads = false;  // The camera can only tell that the engine has caught up if both share a thread.
    Photographer photographer;
    for (qsizetype i = 2; i < words.size(); i += 2) photographer.takeForFilm(words[i], words[i + 1]);
    if (!photographer.saveFilm(words[1])) giveUp(QStringLiteral("'%1' cannot be written.").arg(words[1]));
}

}  // namespace
}  // namespace zab

int main(int argc, char** argv) try {
    const QTemporaryDir settings;  // so that no image shows anybody's progress or recent files
    for (const char* name : {"XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_RUNTIME_DIR"})
        qputenv(name, settings.path().toLocal8Bit());
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication app(argc, argv);
    QApplication::setOrganizationName(QStringLiteral("ZabLab"));  // QSettings reports an error without one
    const QStringList words = QApplication::arguments();
    if (words.size() % 2 != 0)
        zab::giveUp(QStringLiteral("Usage: screenshot OUT.png|OUT.gif|--keys|--terms|--corrections [STEP VALUE]..."));
    if (words[1].endsWith(QLatin1String(".gif"))) {
        zab::makeFilm(words);
        return 0;
    }
    zab::Photographer photographer;
    for (qsizetype i = 2; i < words.size(); i += 2) photographer.take(words[i], words[i + 1]);
    if (words[1] == QLatin1String("--keys")) std::fputs(photographer.keysAsMarkdown().toUtf8().constData(), stdout);
    else if (words[1] == QLatin1String("--terms"))
        std::fputs(zab::termsAsMarkdown(words.contains(QStringLiteral("zh_CN"))).toUtf8().constData(), stdout);
    else if (words[1] == QLatin1String("--corrections"))
        std::fputs(zab::correctionsForManual().toUtf8().constData(), stdout);
    else if (!photographer.picture().convertToFormat(QImage::Format_RGB32).save(words[1], nullptr, 0))
        zab::giveUp(QStringLiteral("'%1' cannot be written.").arg(words[1]));
    return 0;
} catch (const std::exception& error) {
    zab::giveUp(QString::fromUtf8(error.what()));
}
