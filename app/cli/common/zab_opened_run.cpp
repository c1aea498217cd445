// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/common/zab_opened_run.h"

#include "app/cli/common/zab_files.h"
#include "ui/bridge/share_code.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/own_translations.h"

#include <QFileInfo>

namespace zab {
namespace {

OpenedRun openShareCode(const QString& code, QString& problem) {
    auto read = readMoment(code);
    auto* moment = std::get_if<SharedMoment>(&read);
    if (!moment) {
        problem = engineSentence(std::get<Phrase>(read));
        return {};
    }
    for (const ToldRun& run : moment->runs) addOwnTranslations(*run.file);
    std::string view = moment->view;
    return {std::make_unique<ExportedRun>(OpenMoment{1, std::move(*moment), true}), std::move(view)};
}

}  // namespace

OpenedRun openRun(const QString& file, const std::optional<QString>& branch, QString& problem) {
    if (hasMoment(file) && !QFileInfo::exists(file)) return openShareCode(file, problem);
    std::optional<Document> document = readDocument(file, problem);
    const std::optional<std::size_t> which =
        document && branch ? chooseBranch(*document, branch, problem) : std::nullopt;
    if (!document || !problem.isEmpty()) return {};
    OpenedRun opened{nullptr, which ? std::string() : document->view, document->damage, document->isScript};
    BranchResults branches;
    if (!which && isOfFile(document->futures.front().info)) branches = resultsOf(scriptOfAll(*document));
    opened.run = std::make_unique<ExportedRun>(OpenDocument{1, std::move(*document)}, std::move(branches));
    if (which) opened.run->show(opened.run->now().progress.branches.at(*which).id);
    return opened;
}

}  // namespace zab
