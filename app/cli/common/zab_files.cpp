// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/common/zab_files.h"

#include "app/cli/common/zab_encoding.h"
#include "app/cli/common/zab_warnings.h"
#include "engine/core/base/phrases.h"
#include "ui/features/files/files_beside.h"
#include "ui/features/files/lab_file.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/own_translations.h"

#include <QCoreApplication>

namespace zab {

QString spokenName(const Script& script) {
    return printable(QCoreApplication::translate("Lesson", script.branch.c_str()));
}

QString errorSentence(const ScriptError& error) {
    if (error.message != Phrase(say::fileIsNotUtf8)) return engineSentence(error.phrase());
    const QStringList place{fromStd(error.file), QString::number(error.line), QString::number(error.column)};
    return undecodedSentence(place.join(u':'), inputEncoding());
}

QString damageSentence(const ScriptError& damage) {
    return QCoreApplication::translate("zab", "The file is damaged, so only the readable part is used: %1")
        .arg(engineSentence(damage.phrase()));
}

std::optional<Document> readDocument(const QString& file, QString& problem) {
    const std::optional<std::string> bytes = readLabFile(file, inputEncoding(), problem);
    if (!bytes) return std::nullopt;
    auto parsed = parseDocument(*bytes, file.toStdString(), filesBeside(file));
    auto* document = std::get_if<Document>(&parsed);
    const std::optional<ScriptError> error = document ? document->damage : std::get<ScriptError>(parsed);
    if (error && (!document || document->isScript)) problem = errorSentence(*error);
    if (!document || !problem.isEmpty()) return std::nullopt;
    useOwnTranslations(scriptOfAll(*document));
    tellWarnings(*document->futures.front().info.script);
    return std::move(*document);
}

std::optional<std::size_t> chooseBranch(const Document& document, const std::optional<QString>& wanted,
                                        QString& problem) {
    const std::vector<Script> all = branchesOf(scriptOfAll(document));
    if (!wanted && (!document.isScript || all.size() == 1)) return static_cast<std::size_t>(document.shown);
    if (document.isScript && all.front().branch.empty()) {
        problem = QCoreApplication::translate("zab", "This file has no branches.");
        return std::nullopt;
    }
    QStringList names;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (wanted == fromStd(all[i].branch) || wanted == spokenName(all[i])) return i;
        names << QStringLiteral("%1 '%2'").arg(i + 1).arg(spokenName(all[i]).left(40));
    }
    if (const std::size_t number = wanted.value_or(QString()).toUInt(); number >= 1 && number <= all.size())
        return number - 1;
    problem = QCoreApplication::translate("zab", "Use --branch to choose one of this file's branches: %1.")
                  .arg(names.join(QStringLiteral(", ")));
    return std::nullopt;
}

std::optional<Script> oneScriptOf(const Document& document, const std::optional<QString>& wanted, QString& problem) {
    const std::optional<std::size_t> which = chooseBranch(document, wanted, problem);
    if (!which) return std::nullopt;
    return std::move(branchesOf(scriptOfAll(document)).at(*which));
}

std::optional<Script> readOneScript(const QString& file, const std::optional<QString>& wanted, QString& problem) {
    const std::optional<Document> document = readDocument(file, problem);
    if (document && document->damage) problem = engineSentence(document->damage->phrase());
    return document && problem.isEmpty() ? oneScriptOf(*document, wanted, problem) : std::nullopt;
}

}  // namespace zab
