// SPDX-License-Identifier: GPL-3.0-or-later
// What stands behind `zab explore`.
#include "app/cli/zab_explore.h"

#include "app/cli/common/zab_syntax.h"
#include "ui/words/text/property_words.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <iterator>
#include <utility>

namespace zab {
namespace {

class Words {
public:
    Words(const QStringList& words, QString& problem) : m_words(words, problem) {}

    static const Syntax<Words>& syntax();

    ExploreWords read() {
        readWords(syntax(), m_words, *this);
        const ExploreWords& w = m_read;
        output(w.out);
        if (w.file.isEmpty()) m_words.fail(QCoreApplication::translate("zab", "No file given. Usage: zab explore FILE"));
        if (m_isOutNamed) m_words.refuseOverwriting(w.out, w.file);
        if (w.options.jobs > 1 && w.options.order == ExploreOptions::Order::Depth)
            m_words.fail(QCoreApplication::translate("zab", "--jobs requires --order breadth: a depth-first search follows one path at a time."));
        return w;
    }

private:
    ExploreOptions& options() { return m_read.options; }
    static void budget(Words& words, WordReader& in) {
        words.m_read.budgets[in.word().mid(2)] = in.integer(0, ExploreBudgets::kMost);
    }
    void file(const QString& name) {
        if (std::exchange(m_read.file, name).isEmpty()) return;
        const QString sentence =
            QCoreApplication::translate("zab", "Unexpected argument '%1': zab explore takes only one file.");
        m_words.fail(sentence.arg(name));
    }
    void order(ExploreOptions& o, const QString& text) {
        if (text == QLatin1String("depth")) o.order = ExploreOptions::Order::Depth;
        else if (text != QLatin1String("breadth")) m_words.fail(QCoreApplication::translate("zab", "--order takes breadth or depth, not '%1'.").arg(text.left(40)));
    }
    void symmetry(ExploreOptions& o, const QString& text) {
        o.symmetry = text == QLatin1String("on");
        if (!o.symmetry && text != QLatin1String("off")) m_words.fail(QCoreApplication::translate("zab", "--symmetry takes on or off, not '%1'.").arg(text.left(40)));
    }
    void property(ExploreOptions& o, const QString& text) {
        o.property = propertyByName(text.toStdString());
        if (!o.property) m_words.fail(QCoreApplication::translate("zab", "Unknown property '%1'. See docs/finding-bugs.md for the list.").arg(text.left(40)));
        else if (const PropertyGroup group = propertyGroup(*o.property); group == PropertyGroup::Liveness || group == PropertyGroup::Recipes)
            m_words.fail(QCoreApplication::translate("zab", "The model checker cannot check %1, which depends on time or recipes. Use zab chaos or the app instead.").arg(text));
    }
    /// Known before the search, not behind it.
    void output(const QString& name) {
        const QFileInfo file(name), folder(name.isEmpty() ? QString() : file.absolutePath());
        if (name.isEmpty() || file.isDir() || !folder.isDir() || !folder.isWritable())
            m_words.fail(QCoreApplication::translate("zab", "Cannot write to '%1'.").arg(name.left(200)));
    }
    void memory(ExploreOptions& o, const QString& text) {
        const QString unit = text.right(1);
        const int shift = unit == QLatin1String("G") ? 30 : unit == QLatin1String("M") ? 20 : 0;
        bool good = false;
        const quint64 n = text.left(text.size() - 1).toULongLong(&good);
        good = good && shift > 0 && n > 0 && n <= 1024;
        if (good) o.memoryBytes = n << shift;
        else m_words.fail(QCoreApplication::translate("zab", "--memory takes a size such as 512M or 2G, not '%1'.").arg(text.left(40)));
    }

    WordReader m_words;
    ExploreWords m_read;
    bool m_isOutNamed = false;
};

static_assert(std::size(kExploreBudgets) == 10, "each budget needs a row in this table");

const Syntax<Words>& Words::syntax() {
    static const Syntax<Words> syntax{
        .usage = "zab explore FILE [OPTION]...",
        .summary = QT_TRANSLATE_NOOP("zab",
                                     "Model checking: tries every order of events in a small ensemble, up to the\n"
                                     "limits below, and checks all ensemble and client properties in every state."),
        .options = {
            {"--branch", "B", QT_TRANSLATE_NOOP("zab", "Use this branch of the file (by name, or by number starting at 1)"),
             [](auto& o, auto& in) { o.m_read.branch = in.value(); }},
            {"--order", "breadth|depth",
             QT_TRANSLATE_NOOP("zab", "Search order (default: breadth, which finds the shortest counterexample)"),
             [](auto& o, auto& in) { o.order(o.options(), in.value()); }},
            {"--jobs", "N", QT_TRANSLATE_NOOP("zab", "Number of threads (default: 1)"),
             [](auto& o, auto& in) { o.options().jobs = in.integer(1, 64); }},
            {"--memory", "SIZE", QT_TRANSLATE_NOOP("zab", "Memory limit, such as 512M (default: 2G)"),
             [](auto& o, auto& in) { o.memory(o.options(), in.value()); }},
            {"--depth", "N", QT_TRANSLATE_NOOP("zab", "Maximum search depth (default: 1000)"),
             [](auto& o, auto& in) { o.options().maxDepth = in.integer(0, 1000000); }},
            {"--states", "N", QT_TRANSLATE_NOOP("zab", "Stop after N distinct states (default: no limit)"),
             [](auto& o, auto& in) { o.options().maxStates = in.number(1, 1000000000000); }},
            {"--property", "NAME", QT_TRANSLATE_NOOP("zab", "Check only this property (default: all)"),
             [](auto& o, auto& in) { o.property(o.options(), in.value()); }},
            {"--symmetry", "on|off",
             QT_TRANSLATE_NOOP("zab",
                               "Treat states as identical if they differ only by swapped followers\n"
                               "and no more faults or elections are possible (default: on)"),
             [](auto& o, auto& in) { o.symmetry(o.options(), in.value()); }},
            {"--out", "OUT", QT_TRANSLATE_NOOP("zab", "File for the counterexample (default: counterexample.lab)"),
             [](auto& o, auto& in) { o.m_read.out = in.value(), o.m_isOutNamed = true; }},
            {"--quiet", "", QT_TRANSLATE_NOOP("zab", "Print only the result"),
             [](auto& o, auto&) { o.m_read.quiet = true; }},
            {"--crashes", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of crashes"), budget},
            {"--restarts", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of restarts"), budget},
            {"--cuts", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of link cuts"), budget},
            {"--heals", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of times all links are healed"), budget},
            {"--drops", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of dropped packets"), budget},
            {"--timeouts", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of timeouts"), budget},
            {"--writes", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of writes"), budget},
            {"--reads", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of reads"), budget},
            {"--reconfigs", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of membership changes"), budget},
            {"--elections", "N", QT_TRANSLATE_NOOP("zab", "Maximum number of leaders elected"), budget},
        },
        .operand = [](auto& o, auto& in) { o.file(in.word()); },
        .notes = QT_TRANSLATE_NOOP("zab",
                                   "Each limit applies per run and overrides the 'explore' line in FILE.\n"
                                   "Without that line, the default is 0 (unlimited for --elections)."),
    };
    return syntax;
}

}  // namespace

QString exploreHelp() { return helpOf(Words::syntax()); }

ExploreWords parseExploreWords(const QStringList& words, QString& problem) { return Words(words, problem).read(); }

}  // namespace zab
