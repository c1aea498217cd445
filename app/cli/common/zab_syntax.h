// SPDX-License-Identifier: GPL-3.0-or-later
// One table for each command of zab. The same table parses the command line and produces the command's help.
#pragma once

#include "app/cli/common/zab_options.h"

#include <algorithm>
#include <vector>

namespace zab {

/// `Target` receives what the command line says. Mark the texts with QT_TRANSLATE_NOOP in the context "zab".
/// A text is not wrapped: it breaks where it has a newline.
template <class Target>
struct Syntax {
    /// Called after the flag or the operand has been taken. It reads its own values and reports its own errors.
    using Setter = void (*)(Target&, WordReader&);
    struct Row {
        const char* flag = "";
        const char* value = "";  ///< its name in the help; empty if the flag takes none
        const char* help = "";
        Setter set = nullptr;
    };

    const char* usage = "";  ///< not translated
    const char* summary = "";
    std::vector<Row> options;
    Setter operand = nullptr;     ///< for a word that is not an option; without it, such a word is an error
    const char* notes = nullptr;  ///< printed after the options
};

inline constexpr const char* kLanguageHelp = QT_TRANSLATE_NOOP("zab", "Output language (default: the system language)");
inline constexpr const char* kBranchHelp =
    QT_TRANSLATE_NOOP("zab", "Use this branch of the file (by name, or by number starting at 1)");

/// Reads all words, or stops at the first error, which `reader` then holds.
template <class Target>
void readWords(const Syntax<Target>& syntax, WordReader& reader, Target& target) {
    while (reader.hasMore()) {
        const QString word = reader.next();
        const auto isIt = [&word](const auto& row) { return word == QLatin1String(row.flag); };
        const auto row = std::find_if(syntax.options.begin(), syntax.options.end(), isIt);
        const bool isOption = word.size() > 1 && word.startsWith(QLatin1Char('-'));
        if (row != syntax.options.end()) row->set(target, reader);
        else if (syntax.operand && !isOption) syntax.operand(target, reader);
        else reader.unknown(word);
    }
}

/// The operand of a command that plays one file.
void takeOnlyFile(QString& file, WordReader& reader);
/// Fails unless `name` is a value that --lang takes.
void checkLanguage(const QString& name, WordReader& reader);

/// The parts of helpOf(). Each is indented and ends with a newline.
QString usageHelp(const char* usage);
QString paragraphHelp(const char* text);
QString optionHelp(const char* flag, const char* value, const char* help);

/// Returns the command's help in the current language.
template <class Target>
QString helpOf(const Syntax<Target>& syntax) {
    QString help = usageHelp(syntax.usage) + paragraphHelp(syntax.summary);
    for (const auto& row : syntax.options) help += optionHelp(row.flag, row.value, row.help);
    return syntax.notes ? help + paragraphHelp(syntax.notes) : help;
}

}  // namespace zab
