// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/web/page_services.h"

#include "app/web/image_export.h"
#include "app/web/page_widgets.h"
#include "engine/core/platform/browser.h"
#include "ui/drawing/scene/text_fit.h"
#include "ui/features/course/link.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/shell/shell.h"

#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QFontDatabase>
#include <QKeyEvent>
#include <QScopedValueRollback>

namespace zab {
namespace {

namespace page = platform::page;

class PageServices : public QObject {
    Q_DECLARE_TR_FUNCTIONS(zab::PageServices)
public:
    explicit PageServices(Shell& shell) : QObject(&shell), m_shell(shell) {
        serveLinksAndFiles();
        serveClipboard();
        followWindow();
        serve("report", [this](const QJsonArray& what) { report(what[0].toString(), what[1].toString()); });
        serve("fontArrived", [this](const QJsonArray&) { useNewFont(); });
        page::offer("leave", [&shell](const QJsonArray&) {
            emit shell.savingSettings();
            return shell.mode.state().isHome;
        });
        page::offer("isModified", [&shell](const QJsonArray&) { return shell.documents.isModified(); });
    }

    static QString damagedLink() { return tr("This link is damaged: it names no lesson, challenge, or share code."); }

private:
    static void serve(const char* name, const std::function<void(const QJsonArray&)>& service) {
        page::offer(name, [service](const QJsonArray& arguments) { return service(arguments), QJsonValue(); });
    }

    void serveLinksAndFiles() {
        m_shell.actions.add(
            {.id = "share.link",
             .label = QT_TRANSLATE_NOOP("Shell", "Copy link"),
             .tip = QT_TRANSLATE_NOOP("Shell", "Copies a link that opens this point in the run, with this view"),
             .menu = {"file", 30},
             .needsSimulator = true},
            [this] { m_shell.part<ShareCodes>().copy(page::call("address").toString()); });
        m_shell.addForSimulator([this] { addImageExport(m_shell); });
        serve("useLanguage", [this](const QJsonArray& name) {
            m_shell.actions.action("language." + name[0].toString().toStdString()).trigger();
        });
        serve("openLink", [this](const QJsonArray& link) { openLink(m_shell, link[0].toString()); });
        serve("openFiles", [this](const QJsonArray& paths) {
            m_shell.documents.openAll(QJsonValue(paths).toVariant().toStringList());
        });
    }

    void serveClipboard() {
        connect(QGuiApplication::clipboard(), &QClipboard::dataChanged, this, [this] {
            if (!m_isPasting) page::call("writeClipboard", {QGuiApplication::clipboard()->text()});
        });
        serve("paste", [this](const QJsonArray& text) {
            const QScopedValueRollback pasting(m_isPasting, true);
            QGuiApplication::clipboard()->setText(text[0].toString());
            QKeyEvent keys(QEvent::KeyPress, Qt::Key_V, Qt::ControlModifier);
            if (acceptsText(QApplication::focusWidget())) QApplication::sendEvent(QApplication::focusWidget(), &keys);
            else if (!QApplication::activeModalWidget()) m_shell.part<ShareCodes>().open(text[0].toString());
        });
    }

    static bool acceptsText(const QWidget* widget) {
        return widget && widget->testAttribute(Qt::WA_InputMethodEnabled) &&
               widget->inputMethodQuery(Qt::ImEnabled).toBool();
    }

    void followWindow() {
        connect(&m_shell.window, &QWidget::windowTitleChanged, this,
                [](const QString& title) { page::call("setTitle", {title}); });
        connect(qApp, &QApplication::focusChanged, this,
                [](QWidget*, QWidget* now) { page::call("setTyping", {acceptsText(now)}); });
        connect(&m_shell.mode, &WindowMode::changed, this, [this] {
            const bool presents = m_shell.mode.state().presents;
            if (std::exchange(m_presents, presents) != presents) page::call("setFullScreen", {presents});
        });
        serve("stopPresenting", [this](const QJsonArray&) { m_shell.mode.set(&WindowState::presents, false); });
    }

    void report(const QString& problem, const QString& detail) {
        const std::map<QString, QString> texts{
            {QStringLiteral("storage"),
             tr("The browser's storage is full or blocked, so your progress and unsaved work will be lost when you leave this page. You can still save your run as a file.")},
            {QStringLiteral("storageWorks"), {}},
            {QStringLiteral("download"), tr("Cannot download %1. Check your connection and try again.").arg(detail)},
            {QStringLiteral("read"), tr("Cannot read %1. Choose files, not a folder.").arg(detail)},
            {QStringLiteral("write"), tr("Cannot write to %1, so it was downloaded instead.").arg(detail)},
            {QStringLiteral("size"),
             tr("In a browser, ZabLab opens at most %1 MB at a time. Use the desktop app for larger files.")
                 .arg(detail)},
        };
        if (problem == u"write") m_shell.messages.expire(UserMessage::Until::Timeout);  // "Saved as" came too early
        const bool isOfStorage = problem.startsWith(u"storage");
        m_shell.messages.post({isOfStorage ? "storage" : "page", texts.at(problem), UserMessage::Level::Problem,
                               isOfStorage ? UserMessage::Until::Withdrawn : UserMessage::Until::NextRequest});
    }

    // Texts that were drawn without their font are kept in caches, as rows of boxes.
    void useNewFont() {
        addDownloadedFonts();
        forgetTextWidths();
        emit m_shell.bench.appearance.themeChanged();
        for (QWidget* widget : QApplication::allWidgets()) {
            QEvent change(QEvent::FontChange);
            QApplication::sendEvent(widget, &change);
        }
    }

    Shell& m_shell;
    bool m_isPasting = false, m_presents = false;
};

}  // namespace

void installPageServices(Shell& shell) {
    new PageServices(shell);
    adaptWidgetsToPage(shell);
}

void addDownloadedFonts() {
    QFontDatabase::removeAllApplicationFonts();
    for (const QFileInfo& file : QDir(QStringLiteral("/typefaces")).entryInfoList(QDir::Files))
        QFontDatabase::addApplicationFont(file.filePath());
}

void openLink(Shell& shell, const QString& fragment) {
    if (hasLink(fragment)) shell.part<ShareCodes>().open(fragment);
    else if (!fragment.isEmpty()) emit shell.documents.failed(PageServices::damagedLink());
}

}  // namespace zab
