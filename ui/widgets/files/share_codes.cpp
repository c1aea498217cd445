// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/files/share_codes.h"

#include "engine/core/platform/browser.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "ui/bridge/share_code.h"
#include "ui/features/course/guide_courses.h"
#include "ui/features/course/link.h"
#include "ui/widgets/guide/guide_page.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/questions/practice.h"
#include "ui/widgets/shell/shell.h"

#include <QClipboard>
#include <QDropEvent>
#include <QGuiApplication>
#include <QMimeData>
#include <QSysInfo>

namespace zab {

namespace {

void askSharedQuestion(const ViewState::Asked& asked, Shell& shell) {
    const Progress& progress = shell.progress();
    const RunPlace end{shell.bench.feed.view()->step, shell.bench.feed.view()->now};
    if (asked.start > asked.cursor || asked.cursor.step > end.step) return;
    LabClient& client = shell.bench.client;
    const int ensemble = ensembleOf(progress.branch, progress.branches).id;
    client.post(SetBookmark{bookmarkWith(asked.start, {.question = asked.text})});
    client.post(DescribeStop{{{}, ensemble, progress.branch.id, {asked.text, asked.start}, asked.details}});
    if (asked.cursor.step < end.step) client.ask(SeekToPlace{asked.cursor});
    shell.part<QuestionWalk>().showNewQuestion();
}

}  // namespace

ShareCodes::ShareCodes(Shell& shell) : QObject(&shell), m_shell(shell) {
    shell.actions.add({.id = "share.copy",
                       .label = QT_TRANSLATE_NOOP("Shell", "Copy share code"),
                       .tip = QT_TRANSLATE_NOOP(
                           "Shell", "Copies a short code that opens this point in the run in any copy of ZabLab"),
                       .keys = "Ctrl+C",
                       .menu = {"file", 30},
                       .needsSimulator = true},
                      [this] { copy(); });
    shell.actions.add({.id = "share.paste",
                       .label = QT_TRANSLATE_NOOP("Shell", "Paste share code or log"),
                       .keys = "Ctrl+V",
                       .menu = {"file", 31}},
                      [this] { paste(); });
    shell.actions.add({.id = "help.report",
                       .label = QT_TRANSLATE_NOOP("Shell", "Copy details for a bug report"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Copies the version, the system, and this run's share code"),
                       .menu = {"help", 19}},
                      [this] { copyBugReport(); });
    shell.addViewState([](ViewState&) {},
                       [&shell](const ViewState& view) {
                           if (view.asked && !view.asked->text.empty()) askSharedQuestion(*view.asked, shell);
                       });
    shell.window.setAcceptDrops(true);
    shell.window.installEventFilter(this);
}

void ShareCodes::copy(const QString& address) {
    ViewState shared = m_shell.viewState();
    std::optional<RunPlace> until;
    if (const OwnQuestion* question = m_shell.part<QuestionWalk>().shown()) {
        const Progress& progress = m_shell.progress();
        const RunPlace here{m_shell.bench.feed.view()->step, m_shell.bench.feed.view()->now};
        shared.asked = {question->text, question->detailsIn(progress.outline, progress.branch.id), question->start,
                        here};
        if (!question->results.empty()) until = std::max(here, placeOf(*question->results.back().verdict));
    }
    const auto take = [this, address, view = formatView(shared)](SharedMoment moment) {
        moment.view = view;
        const QString code = momentText(moment);
        if (code.isEmpty())
            return m_shell.messages.complain(
                "share", tr("This run is too long for a share code. Save it and send the file instead."));
        QGuiApplication::clipboard()->setText(address.isEmpty() ? code : address + u'#' + code);
        if (!address.isEmpty())
            return m_shell.messages.confirm(tr("Link copied. It opens this point in the run, with this view."));
        if (const auto& attempt = m_shell.progress().attempt; attempt && !attempt->win)
            return m_shell.messages.confirm(
                tr("Share code copied. The challenge is not won at this point, so don't hand it in."));
        m_shell.messages.confirm(
            tr("Share code copied (%1 characters). Press Ctrl+V in any copy of ZabLab to open it.").arg(code.size()));
    };
    m_shell.bench.client.post(FetchMoment{shippedScripts(), take, until});
}

void ShareCodes::copyBugReport() {
    const auto copyWith = [this](const QString& code) {
        // The report stays in English, like the form that it is pasted into.
        QString report = QStringLiteral("ZabLab %1\n%2, %3, Qt %4\n")
                             .arg(QCoreApplication::applicationVersion(), QSysInfo::prettyProductName(),
                                  QSysInfo::buildCpuArchitecture(), QLatin1String(qVersion()));
        if (!code.isEmpty()) report += code + u'\n';
        QGuiApplication::clipboard()->setText(report);
        m_shell.messages.confirm(code.isEmpty() ? tr("Copied the version and the system. This run has no share code.")
                                                : tr("Copied the version, the system, and this run's share code."));
    };
    if (m_shell.showsReal()) return copyWith({});
    const auto take = [copyWith, view = formatView(m_shell.viewState())](SharedMoment moment) {
        moment.view = view;
        copyWith(momentText(moment));
    };
    m_shell.bench.client.post(FetchMoment{shippedScripts(), take});
}

void ShareCodes::paste() {
    if constexpr (platform::kIsBrowser)
        platform::page::ask("readClipboard", {}, *this, [this](const QJsonValue& text) {
            if (text.isString()) open(text.toString());
        });
    else open(QGuiApplication::clipboard()->text());
}

bool ShareCodes::open(const QString& text) {
    Documents& documents = m_shell.documents;
    if (!hasLink(text)) {
        if (documents.openText(text)) return true;
        emit documents.failed(tr(
            "The pasted text has no ZooKeeper log lines and no share code. Share codes start with 'zab1:'. Press Ctrl+C to copy one."));
        return false;
    }
    auto read = readLink(text);
    if (const auto* problem = std::get_if<QString>(&read)) {
        emit documents.failed(*problem);
        return false;
    }
    if (const auto* guide = std::get_if<GuideLink>(&read)) {
        m_shell.part<GuidePage>().follow(*guide);
    } else if (const auto* note = std::get_if<NoteLink>(&read)) {
        m_shell.part<CourseLead>().begin(courseOfNote(note->section));
    } else if (const auto* name = std::get_if<ProblemName>(&read)) {
        m_shell.part<Practice>().open(*name);
    } else if (const auto* link = std::get_if<ScriptLink>(&read)) {
        documents.open(link->path);
        if (link->step > 0) m_shell.bench.client.ask(SeekToCaption{link->step});
        ViewState view;
        view.view = link->view;
        emit documents.viewWanted(formatView(view));
    } else {
        documents.open(std::get<SharedMoment>(std::move(read)));
    }
    return true;
}

bool ShareCodes::eventFilter(QObject*, QEvent* event) {
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop) return false;
    auto* drop = static_cast<QDropEvent*>(event);
    QStringList paths;
    for (const QUrl& url : drop->mimeData()->urls())
        if (url.isLocalFile()) paths << url.toLocalFile();
    const QString text = drop->mimeData()->text();
    if (paths.isEmpty() && !hasLink(text) && !m_shell.documents.readsText(text)) return false;
    drop->acceptProposedAction();
    if (event->type() == QEvent::Drop) paths.isEmpty() ? open(text) : m_shell.documents.openAll(paths);
    return true;
}

}  // namespace zab
