// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/failure_document.h"

#include "engine/runs/document/document.h"
#include "engine/runs/document/passwords.h"
#include "engine/simulator/lab/view_kind.h"
#include "ui/features/files/lab_file.h"
#include "ui/features/files/whole_file.h"
#include "ui/models/lens/view_state.h"
#include "ui/words/text/engine_text.h"

#include <QCoreApplication>
#include <QFile>

namespace zab {
namespace {

ViewKind viewOfFailure(const RunLog& log) {
    if (log.hasClaims()) return ViewKind::Locks;
    const std::optional<RequestFault>& fault = log.fault();
    const bool crashes =
        fault && (fault->kind == FaultKind::CrashBeforeCommit || fault->kind == FaultKind::CrashAfterCommit);
    return crashes && log.hit() ? ViewKind::Overview : ViewKind::Tree;
}

}  // namespace

bool isFailureDocument(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) &&
           file.read(8192).contains("\ntitle \"" + QByteArray(Trial::kTitle) + "\"\n");
}

QString writeFailureDocument(const TrialResult& failed, const QString& sentence, const QString& path) {
    QString problem;
    const std::optional<std::string> record = readLabFile(failed.record, {}, problem);
    if (!record) return problem;
    auto parsed = parseDocument(*record, path.toStdString());
    if (const auto* error = std::get_if<ScriptError>(&parsed)) return engineSentence(error->phrase());
    auto& document = std::get<Document>(parsed);
    SavedFuture& run = document.futures.front();
    const RunLog& log = failed.log;
    if (const std::optional<FaultHit>& hit = log.hit())
        run.info.bookmarks.push_back({hit->place, sentence.toStdString()});
    // The view itself says that two clients hold the lock.
    if (const std::optional<RunPlace>& overlap = log.overlap()) run.info.bookmarks.push_back({*overlap, {}});
    run.played = failed.end;
    run.cursor = run.info.bookmarks.empty() ? failed.end : run.info.bookmarks.back().at;
    std::ranges::sort(run.info.bookmarks, {}, &Bookmark::at);
    run.info.note = sentence.toStdString();
    ViewState view;
    view.view = viewName(viewOfFailure(log));
    document.view = formatView(view);
    document.isScript = false;
    const QString why =
        writeWholeFile(path, QByteArray::fromStdString(formatDocument(document)), holdsRealPassword(document));
    return why.isEmpty() ? why : QCoreApplication::translate("Sweep", "Cannot write '%1': %2.").arg(path, why);
}

}  // namespace zab
