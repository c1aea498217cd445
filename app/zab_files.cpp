// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/zab_files.h"

#include "ui/text/engine_text.h"
#include "ui/text/own_translations.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>

namespace zab {

bool readFile(const QString& name, QByteArray& content, QString& problem) {
    QFile file(name);
    const bool opened = name == QLatin1String("-") ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly);
    if (!opened || QFileInfo(name).isDir()) {
        problem = QCoreApplication::translate("zab", "The file '%1' cannot be read: %2.")
                      .arg(name, QFileInfo(name).isDir() ? QCoreApplication::translate("zab", "it is a folder") : file.errorString());
        return false;
    }
    content = file.read(Document::kMostBytes + 1);
    if (content.size() > Document::kMostBytes) problem = QCoreApplication::translate("zab", "The file '%1' is larger than 64 MB.").arg(name);
    return problem.isEmpty();
}

QString spokenName(const Script& script) { return printable(QCoreApplication::translate("Lesson", script.branch.c_str())); }

QString damageSentence(const ScriptError& damage) { return QCoreApplication::translate("zab", "The file is damaged, and what could be read is used: %1").arg(engineSentence(damage.phrase())); }

std::optional<Document> readDocument(const QString& file, QString& problem) {
    QByteArray content;
    if (!readFile(file, content, problem)) return std::nullopt;
    auto parsed = parseDocument({content.constData(), static_cast<std::size_t>(content.size())}, file.toStdString());
    auto* document = std::get_if<Document>(&parsed);
    const std::optional<ScriptError> error = document ? document->damage : std::get<ScriptError>(parsed);
    if (error && (!document || document->isScript)) problem = engineSentence(error->phrase());
    if (!document || !problem.isEmpty()) return std::nullopt;
    useOwnTranslations(scriptOfAll(*document));
    return std::move(*document);
}

std::optional<std::size_t> chooseFuture(const Document& document, const std::optional<QString>& wanted, QString& problem) {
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
    if (const std::size_t number = wanted.value_or(QString()).toUInt(); number >= 1 && number <= all.size()) return number - 1;
    problem = QCoreApplication::translate("zab", "Choose one branch of this file with --branch: %1.").arg(names.join(QStringLiteral(", ")));
    return std::nullopt;
}

std::optional<Script> oneScriptOf(const Document& document, const std::optional<QString>& wanted, QString& problem) {
    const std::optional<std::size_t> which = chooseFuture(document, wanted, problem);
    if (!which) return std::nullopt;
    return std::move(branchesOf(scriptOfAll(document)).at(*which));
}

std::optional<Script> readOneScript(const QString& file, const std::optional<QString>& wanted, QString& problem) {
    const std::optional<Document> document = readDocument(file, problem);
    if (document && document->damage) problem = engineSentence(document->damage->phrase());
    return document && problem.isEmpty() ? oneScriptOf(*document, wanted, problem) : std::nullopt;
}

}  // namespace zab
