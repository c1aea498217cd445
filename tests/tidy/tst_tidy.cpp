// SPDX-License-Identifier: GPL-3.0-or-later
// The habits of the project that no compiler holds: layers, purity of the engine, lengths, the licence line.
// Each rule is a function from a file to sentences; each is also shown a bad file, so that a rule that sleeps fails too.
#include <QDirIterator>
#include <QRegularExpression>
#include <QtTest>

namespace {

struct SourceFile {
    QString path;  ///< from the root of the repository
    QString text;
    QStringList lines() const { return text.split('\n'); }
    QString folder() const { return path.section('/', 0, -2); }
    bool isCpp() const { return path.endsWith(".h") || path.endsWith(".cpp"); }
    bool isPureEngine() const {
        static const QRegularExpression pure("^engine/(?!runtime/|core/(files|platform)/|zookeeper/storage/|runs/playback/|real_ensemble/(problems|logs|incident|diagnosis|live)/)");
        return path.contains(pure);
    }
    bool isPlatform() const { return path.startsWith("engine/core/platform/"); }
};

using Problems = QStringList;
using Rule = Problems (*)(const SourceFile&);

QString at(const SourceFile& file, int line, const QString& what) { return QString("%1:%2: %3").arg(file.path).arg(line + 1).arg(what); }

/// The text with comments and literals blanked, line by line.
QStringList codeLines(const SourceFile& file) {
    static QHash<QString, QStringList> known;  // by the text, because most rules ask for every file
    if (known.contains(file.text)) return known[file.text];
    static const QRegularExpression notCode(R"x(//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<!\w)'(?:\\.|[^'\\\n])+')x",
                                            QRegularExpression::DotMatchesEverythingOption);
    QString code = file.text;
    for (auto it = notCode.globalMatch(file.text); it.hasNext();) {
        const auto match = it.next();
        for (auto i = match.capturedStart(); i < match.capturedEnd(); ++i)
            if (code[i] != '\n') code[i] = ' ';
    }
    return known[file.text] = code.split('\n');
}

Problems linesMatching(const SourceFile& file, const QStringList& lines, const QString& pattern, const QString& what) {
    const QRegularExpression expression(pattern);
    Problems problems;
    for (int i = 0; i < lines.size(); ++i) {
        const auto match = expression.match(lines[i]);
        if (match.hasMatch()) problems << at(file, i, QString(what).replace("%1", match.captured(0).trimmed()));
    }
    return problems;
}

// --- layers -----------------------------------------------------------------------------------------------------------

/// Where a folder stands. A file includes its own folder and folders that stand lower; neighbours do not know each other.
const QHash<QString, int>& levels() {
    static const QHash<QString, int> table = [] {
        QHash<QString, int> read;
        QFile file(ZAB_SOURCE_DIR "/tests/tidy/layers.txt");
        const QStringList lines = QString::fromUtf8(file.open(QIODevice::ReadOnly) ? file.readAll() : "").split('\n');
        for (int level = 1; level < lines.size(); ++level)
            for (const QString& pattern : lines[level].split(' ', Qt::SkipEmptyParts)) {
                const QString parent = pattern.section('/', 0, -2);
                for (const QString& name : QDir(ZAB_SOURCE_DIR "/" + parent).entryList({pattern.section('/', -1)}, QDir::Dirs | QDir::NoDotAndDotDot))
                    if (!read.contains(parent + '/' + name)) read.insert(parent + '/' + name, level);
            }
        return read;
    }();
    return table;
}

Problems layers(const SourceFile& file) {
    if (!file.isCpp() || file.path.startsWith("tests/") || file.path.startsWith("docs/")) return {};
    if (!levels().contains(file.folder())) return {file.path + ": this folder has no place in tests/tidy/layers.txt"};
    static const QRegularExpression include("^\\s*#\\s*include\\s+\"([^\"]+)\"");
    Problems problems;
    const QStringList lines = file.lines();
    for (int i = 0; i < lines.size(); ++i) {
        const QString included = include.match(lines[i]).captured(1);
        if (included.isEmpty() || included.endsWith(".moc") || included.startsWith("moc_")) continue;
        const QString folder = included.section('/', 0, -2);
        if (!levels().contains(folder))
            problems << at(file, i, "include by the path from the root, of a folder that exists: " + included);
        else if (folder != file.folder() && levels()[folder] >= levels()[file.folder()])
            problems << at(file, i, file.folder() + " stands below or beside " + folder + " and must not include " + included);
    }
    return problems;
}

QList<SourceFile> allFiles();

/// An action's id hides a call from the rule on includes.
Problems noCallsUpward(const SourceFile& file) {
    static const QHash<QString, QString> owners = [] {
        static const QRegularExpression declares(R"x(\.id = "([^"]+)")x");
        QHash<QString, QString> folders;
        for (const SourceFile& one : allFiles())
            if (one.path.startsWith("ui/widgets/"))
                for (const auto& match : declares.globalMatch(one.text)) folders.insert(match.captured(1), one.folder());
        return folders;
    }();
    if (!file.isCpp() || !file.path.startsWith("ui/widgets/")) return {};
    static const QRegularExpression calls(R"x(action\("([^"]+)"\)(\.|,\s*&QAction::)trigger\b)x");
    Problems problems;
    for (const auto& match : calls.globalMatch(file.text)) {
        const QString owner = owners.value(match.captured(1), file.folder());
        if (owner != file.folder() && levels()[owner] >= levels()[file.folder()])
            problems << file.path + " triggers " + match.captured(1) + " of " + owner + ", so emit a signal instead";
    }
    return problems;
}

/// Commands go right, facts go left: only the bridge holds the engine's machinery, the others see values.
Problems oneBridge(const SourceFile& file) {
    if (!file.path.startsWith("ui/") || file.path.startsWith("ui/bridge/")) return {};
    return linesMatching(file, codeLines(file), "\\b(Lab|World|LabHost|ScriptPlayer|NetworkNode|LoopbackNetwork)\\b",
                         "only ui/bridge holds the engine: %1");
}

/// Whether the header's source file creates or steps a run.
bool playsARun(const QString& header) {
    static const QRegularExpression wrapper("^(engine/(bug_search|script/player|real_ensemble/recreation)/|ui/(bridge/replay|words/incidents/recreation))");
    static const QRegularExpression plays(R"(\b(Lab|PlayedRun|Replay) \w+( =|[({])|<(Lab|PlayedRun)>\(|stepInput\(|[pP]layer(\.|->)next\()");
    QFile source(ZAB_SOURCE_DIR "/" + header.chopped(2) + ".cpp");
    return header.contains(wrapper) || (source.open(QIODevice::ReadOnly) && QString::fromUtf8(source.readAll()).contains(plays));
}

/// A function can hide a simulation from oneBridge(), so this rule looks behind each include.
Problems noSimulationInViews(const SourceFile& file) {
    static const QRegularExpression draws("^ui/(views|drawing|models|words/(comparison|details|narration))/"), include("^#include \"(.+\\.h)\"");
    if (!file.path.contains(draws)) return {};
    Problems problems;
    const QStringList lines = file.lines();
    for (int i = 0; i < lines.size(); ++i)
        if (const auto match = include.match(lines[i]); match.hasMatch() && playsARun(match.captured(1)))
            problems << at(file, i, "a view shows values and runs no simulation: " + match.captured(1));
    return problems;
}

Problems noThreadsInWidgets(const SourceFile& file) {
    if (!file.isCpp() || !file.path.startsWith("ui/widgets/")) return {};
    return linesMatching(file, codeLines(file), R"(\b(QThread(Pool)?|QtConcurrent|moveToThread|std::(j?thread|async))\b)",
                         "run long work as a Job, which also works without threads: %1");
}

Problems noNestedEventLoops(const SourceFile& file) {
    if (!file.isCpp() || !(file.path.startsWith("ui/") || file.path.startsWith("app/web/"))) return {};
    return linesMatching(file, codeLines(file), R"(\b(exec|QEventLoop|Q\w+Dialog::get\w+|QMessageBox::(about|critical|information|question|warning))\b)",
                         "a nested event loop hangs a browser's tab, so use open() or popup(): %1");
}

Problems onePlatformFolder(const SourceFile& file) {
    if (!file.isCpp() || file.isPlatform() || file.path.startsWith("tests/")) return {};
    return linesMatching(file, file.lines(),
                         R"(^\s*#\s*(if|elif).*(Q_OS_|WIN32|__APPLE__|__linux__|__GLIBC__|EMSCRIPTEN)|#include <(emscripten|sys/|unistd|fcntl|csignal|windows|winsock))",
                         "code for one operating system belongs in engine/core/platform: %1");
}

Problems trivialThreadLocals(const SourceFile& file) {
    if (!file.isCpp() || file.text.contains("is_trivially_destructible")) return {};
    return linesMatching(file, codeLines(file), R"(\bthread_local\b[^*]*$)",
                         "MinGW frees a thread's variables before it destroys them, so use a pointer or assert that there is no destructor: %1");
}

Problems oldestLibrary(const SourceFile& file) {
    if (!file.isCpp()) return {};
    return linesMatching(file, codeLines(file),
                         R"(\branges::(contains|fold_|find_last|iota|to\b)|\bviews::(zip|enumerate|chunk|adjacent|pairwise)|\bstd::(format|print(?!f)|flat_|generator))",
                         "the build for Windows has GCC 12, whose library lacks this: %1");
}

Problems oneConsole(const SourceFile& file) {
    if (!file.isCpp() || file.isPlatform() || file.path.startsWith("tests/") || file.path.startsWith("docs/")) return {};
    return linesMatching(file, codeLines(file), R"(\b(f?printf|f?puts|fwrite)\(|QTextStream ?\w*\(std(out|err))",
                         "a Windows console needs platform::print or platform::ConsoleStream: %1");
}

/// Whoever makes an event assigns all its operands at once. Everyone else reads them by name.
Problems namedOperands(const SourceFile& file) {
    static const QStringList older = [] {
        QFile list(ZAB_SOURCE_DIR "/.ci/older-than-lint");
        return QString::fromUtf8(list.open(QIODevice::ReadOnly | QIODevice::Text) ? list.readAll() : "").split('\n');
    }();
    if (!file.isCpp() || older.contains(file.path) || file.path.endsWith("/event_fields.h")) return {};
    return linesMatching(file, codeLines(file), R"((\.|->|Event::)args\b(?! =( |$))|fields::all\([^()]*\)(\[|\.at\()\d)",
                         "read an event's operands through engine/simulator/trace/event_fields.h: %1");
}

Problems factsFromTheEngine(const SourceFile& file) {
    if (!file.isCpp() || !file.path.startsWith("ui/")) return {};
    return linesMatching(file, codeLines(file),
                         R"([<>]=? [\w.>-]*[.>]needed\b|[.>]needed [<>]|/ 2 \+ 1\b(?!\.)|\b(isQuorum|isMajority|quorumSize)\(|(tie|tuple|pair)\([\w.>-]*peerEpoch)",
                         "ask engine/simulator/lab/view_voting.h for quorums and the order of votes: %1");
}

// --- the pure engine --------------------------------------------------------------------------------------------------

Problems standardLibraryOnly(const SourceFile& file) {
    if (!file.isPureEngine() || !file.isCpp()) return {};
    const QString threads = file.path.startsWith("engine/bug_search/") ? QString() : QStringLiteral("|thread|mutex");   // many runs at once
    return linesMatching(file, file.lines(),
                         "^\\s*#\\s*include\\s+<(Q\\w*|chrono|random|ctime|time\\.h|future|locale|clocale|cassert|iostream" + threads + ")[/>]",
                         "not in the pure engine: %1");
}

Problems noClockNoChance(const SourceFile& file) {
    if (!file.isPureEngine() || !file.isCpp()) return {};
    return linesMatching(file, codeLines(file),
                         "\\b(random_device|system_clock|steady_clock|high_resolution_clock|mt19937\\w*|\\w+_distribution|s?rand)\\s*[<({;:]",
                         "no clock and no foreign randomness in the pure engine: %1") +
           linesMatching(file, codeLines(file), "\\buintptr_t\\b|std::hash\\b", "nothing may depend on addresses or hashes: %1");
}

/// One setting of ZooKeeper is a fraction (snapshotSizeFactor): the sync plan uses it, scripts set it.
Problems noFloatingPoint(const SourceFile& file) {
    const bool fraction = file.path == "engine/zookeeper/zab/config.h" || file.path.startsWith("engine/zookeeper/zab/sync_plan.") || file.path.startsWith("engine/script/");
    if (!file.isPureEngine() || !file.isCpp() || fraction) return {};
    return linesMatching(file, codeLines(file), "\\b(float|double)\\b", "no floating point in the pure engine: %1");
}

/// Hash order differs between libraries: such a container is for looking up, and its line says so.
Problems hashOrder(const SourceFile& file) {
    if (!file.isPureEngine() || !file.isCpp()) return {};
    return linesMatching(file, file.lines(), "^(?!.*never iterated).*\\bunordered_(multi)?(map|set)\\s*<.*",
                         "say \"never iterated\" on this line, or take an ordered container: %1");
}

// --- what every file keeps --------------------------------------------------------------------------------------------

Problems licenceLine(const SourceFile& file) {
    static const QString licence = "SPDX-License-Identifier: GPL-3.0-or-later";
    if (file.isCpp() && !file.text.startsWith("// " + licence + "\n")) return {file.path + ":1: the licence line is missing"};
    const bool script = file.path == "lab" || file.path == ".ci/run" || file.path.endsWith("CMakeLists.txt");
    if (script && !file.text.left(200).contains("# " + licence + "\n")) return {file.path + ":1: the licence line is missing"};
    return {};
}

Problems pragmaOnce(const SourceFile& file) {
    // A list of macro calls is included several times on purpose.
    if (!file.path.endsWith(".h") || file.path.endsWith("_list.h") || file.text.contains("\n#pragma once\n")) return {};
    return {file.path + ": #pragma once is missing"};
}

Problems noPromises(const SourceFile& file) {
    return linesMatching(file, file.lines(), "\\b(TO" "DO|FIX" "ME|X" "XX|HA" "CK)\\b", "do it, or leave it: %1");
}

Problems noMachinePaths(const SourceFile& file) {
    return linesMatching(file, file.lines(), "(^|[^A-Za-z0-9_.])/(wor" "k|hom" "e|roo" "t|User" "s)/\\w+", "a path of somebody's machine: %1");
}

/// The sections of a page on ZooKeeper, each with the last number of its list (0: it has none).
QHash<QString, int> sectionsOfPage(const QString& page) {
    QHash<QString, int> sections;
    QFile file(QStringLiteral(ZAB_SOURCE_DIR "/docs/") + page);
    if (!file.open(QIODevice::ReadOnly)) return sections;
    static const QRegularExpression heading("^##+ (\\d+(\\.\\d+)?)\\.? "), item("^(\\d+)\\. ");
    QString section;
    for (const QString& line : QString::fromUtf8(file.readAll()).split('\n')) {
        if (const auto h = heading.match(line); h.hasMatch()) sections[section = h.captured(1)] = 0;
        else if (const auto i = item.match(line); i.hasMatch()) sections[section] = i.captured(1).toInt();
    }
    return sections;
}

/// "§15 no. 6", "chapter 12", and in the lists of rules, defects and properties the section in quotes.
Problems citedSections(const SourceFile& file) {
    static const QHash<QString, int> sections = sectionsOfPage("zookeeper.md");
    static const QRegularExpression cited("(?:§|\\b[Cc]hapters? )(\\d+(?:\\.\\d+)?)(?: no\\. (\\d+))?"), listed("\"(\\d+(?:\\.\\d+)?)()\"");
    static const QStringList lists{"engine/zookeeper/zab/rules_list.h", "engine/zookeeper/zab/variants.cpp", "engine/simulator/check/properties.cpp"};
    Problems problems;
    const QStringList lines = file.lines();
    const auto check = [&](const QRegularExpression& expression) {
        for (int i = 0; i < lines.size(); ++i)
            for (auto it = expression.globalMatch(lines[i]); it.hasNext();) {
                const auto match = it.next();
                if (!sections.contains(match.captured(1)) || sections[match.captured(1)] < match.captured(2).toInt())
                    problems << at(file, i, "docs/zookeeper.md has no " + match.captured());
            }
    };
    check(cited);
    if (lists.contains(file.path)) check(listed);
    return problems;
}

Problems noReentrancy(const SourceFile& file) {
    if (!file.path.startsWith("ui/") && !file.path.startsWith("app/")) return {};
    return linesMatching(file, codeLines(file), "(?<!bool )\\bprocessEvents\\s*\\(", "re-enters the event loop: %1)");
}

Problems plotHeaderInUnitsOnly(const SourceFile& file) {
    if (!file.path.endsWith(".h")) return {};
    return linesMatching(file, file.lines(), "#include <qcustomplot\\.h>", "costs 7 s a unit, so in .cpp files only: %1");
}

/// A text in two languages at once (the way to the other one) is meant as it is.
Problems translatedTexts(const SourceFile& file) {
    if (!file.path.startsWith("ui/") && !file.path.startsWith("app/")) return {};
    return linesMatching(file, file.lines(),
                         "\\b(setText|setWindowTitle|setToolTip|setStatusTip|setTitle|setPlaceholderText|setAccessibleName|setAccessibleDescription|"
                         "addAction|addMenu|addTab)\\(\\s*(QStringLiteral\\(|QLatin1String\\(|u)?\"[ !#-~]*[A-Za-z]{2}[ !#-~]*\".*",
                         "a text that a person sees goes through tr(): %1");
}

// --- lengths ----------------------------------------------------------------------------------------------------------

constexpr int kMaxFileLines = 500;
constexpr int kMaxFunctionLines = 70;

Problems fileLength(const SourceFile& file) {
    if (!file.isCpp()) return {};
    const int length = int(file.text.count('\n'));
    if (length > kMaxFileLines) return {QString("%1: %2 lines, %3 are allowed: split it").arg(file.path).arg(length).arg(kMaxFileLines)};
    return {};
}

/// A function at the level of a namespace starts in column 0 with a line that ends in { and ends with } in column 0.
/// Tests are free: their tables are long.
Problems functionLength(const SourceFile& file) {
    if (!file.isCpp() || file.path.startsWith("tests/")) return {};
    static const QRegularExpression notAFunction("^(namespace|struct|class|enum|union|extern|inline namespace|constexpr [^(]* = |#|\\}|\\{)");
    const QStringList code = codeLines(file);
    Problems problems;
    int start = -1;
    for (int i = 0; i < code.size(); ++i) {
        const QString line = code[i];
        const bool columnZero = !line.isEmpty() && !line[0].isSpace();
        if (columnZero && line[0] == '}') {
            if (start >= 0 && i - start + 1 > kMaxFunctionLines) problems << at(file, start, QString("a function of %1 lines").arg(i - start + 1));
            start = -1;
        } else if (columnZero && line.contains('(') && !notAFunction.match(line).hasMatch()) {
            start = i;
        }
        const bool wholeInOneLine = line.endsWith(';') || line.endsWith('}');  // a declaration, or a short function
        if (columnZero && wholeInOneLine) start = -1;
    }
    return problems;
}

// --- the tree ---------------------------------------------------------------------------------------------------------

QList<SourceFile> allFiles() {
    const QDir root(ZAB_SOURCE_DIR);
    QStringList paths;
    for (const char* folder : {"app", "docs", "engine", "ui", "tests", "resources", "translations", ".ci"}) {
        QDirIterator it(root.filePath(folder), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (it.hasNext()) paths << root.relativeFilePath(it.next());
    }
    for (const QString& name : root.entryList(QDir::Files | QDir::Hidden)) paths << name;
    paths.sort();
    static const QRegularExpression text("(^|/)(lab|run|\\.[a-z-]+|CMakeLists\\.txt|[A-Z]+\\.md)$|\\.(h|cpp|lab|md|json|ts|svg|cmake|py)$");
    QList<SourceFile> files;
    for (const QString& path : paths) {
        QFile file(root.filePath(path));
        if (path == ".git" || path.contains("/node_modules/") || !text.match(path).hasMatch() || !file.open(QIODevice::ReadOnly)) continue;
        files << SourceFile{path, QString::fromUtf8(file.readAll())};
    }
    return files;
}

struct NamedRule {
    const char* name;
    Rule rule;
    SourceFile bad;  ///< a file that this rule has to refuse
};

QList<NamedRule> rules() {
    const QString spdx = "// SPDX-License-Identifier: GPL-3.0-or-later\n";
    return {
        {"layers", layers, {"engine/zookeeper/zab/x.h", spdx + "#include \"engine/zookeeper/tree/paths.h\"\n"}},
        {"no calls upward", noCallsUpward, {"ui/widgets/shell/x.cpp", "actions.action(\"file.save\").trigger();\n"}},
        {"one bridge", oneBridge, {"ui/models/x.h", "QString titleOf(const Lab& lab);\n"}},
        {"no simulation in views", noSimulationInViews, {"ui/views/locks/x.cpp", "#include \"engine/teaching/worksheet/worksheet.h\"\n"}},
        {"no threads in widgets", noThreadsInWidgets, {"ui/widgets/hunt/x.h", "QThreadPool m_pool;\n"}},
        {"no nested event loops", noNestedEventLoops, {"ui/widgets/x.cpp", "QInputDialog::getDouble(q);\n"}},
        {"one platform folder", onePlatformFolder, {"ui/features/phones/x.cpp", "#ifdef Q_OS_UNIX\n"}},
        {"trivial thread-locals", trivialThreadLocals, {"ui/words/text/x.cpp", "thread_local std::string name;\n"}},
        {"oldest library", oldestLibrary, {"ui/words/text/x.cpp", "return std::ranges::contains(all, one);\n"}},
        {"named operands", namedOperands, {"ui/words/text/x.cpp", "e.args = {1};\nreturn e.args[0];\n"}},
        {"no alias of operands", namedOperands, {"tests/x.h", "const auto& operands = e->args;\n"}},
        {"no numbered operand", namedOperands, {"ui/words/text/x.cpp", "fields::all(e)[i];\nfields::all(e).at(2);\n"}},
        {"no counted quorum", factsFromTheEngine, {"ui/views/x.cpp", "return up >= view.needed;\n"}},
        {"no ranked vote", factsFromTheEngine, {"ui/views/x.cpp", "return std::tie(vote.peerEpoch, vote.zxid);\n"}},
        {"one console", oneConsole, {"app/cli/x.cpp", "QTextStream out(stdout);\n"}},
        {"standard library only", standardLibraryOnly, {"engine/zookeeper/zab/x.cpp", "#include <QString>\n"}},
        {"no clock", noClockNoChance, {"engine/simulator/world/x.cpp", "auto t = std::chrono::steady_clock::now();\n"}},
        {"no chance", noClockNoChance, {"engine/simulator/world/x.cpp", "std::uniform_int_distribution<int> d(1, 6);\n"}},
        {"no floating point", noFloatingPoint, {"engine/simulator/world/x.cpp", "double ratio = 0.5;\n"}},
        {"hash order", hashOrder, {"engine/zookeeper/tree/x.h", "std::unordered_map<int, int> m_all;\n"}},
        {"licence line", licenceLine, {"ui/models/lens/x.h", "#pragma once\n"}},
        {"#pragma once", pragmaOnce, {"ui/models/lens/x.h", spdx + "int x();\n"}},
        {"no promises", noPromises, {"ui/models/lens/x.h", "// TO" "DO later\n"}},
        {"no machine paths", noMachinePaths, {"README.md", "see /hom" "e/someone/zablab\n"}},
        {"cited sections", citedSections, {"engine/zookeeper/zab/x.h", "// as in \u00a799.9\n"}},
        {"no re-entrancy", noReentrancy, {"ui/widgets/x.cpp", "qApp->processEvents();\n"}},
        {"plot header", plotHeaderInUnitsOnly, {"ui/widgets/x.h", "#include <qcustomplot.h>\n"}},
        {"translated texts", translatedTexts, {"ui/widgets/x.cpp", "label->setText(\"Servers\");\n"}},
        {"file length", fileLength, {"ui/models/lens/x.h", QString("\n").repeated(kMaxFileLines + 1)}},
        {"function length", functionLength, {"ui/models/lens/x.cpp", "void f() {\n" + QString("    g();\n").repeated(kMaxFunctionLines) + "}\n"}},
    };
}

}  // namespace

class TestTidy : public QObject {
    Q_OBJECT

private slots:
    void everyFile_data() { addRules(); }
    void everyFile() {
        const NamedRule rule = rules().at(index());
        Problems problems;
        static const QList<SourceFile> files = allFiles();
        QVERIFY2(files.size() > 20, "the tree was not found");
        for (const SourceFile& file : files) problems << rule.rule(file);
        QVERIFY2(problems.isEmpty(), qPrintable('\n' + problems.join('\n')));
    }

    void aBadFileIsRefused_data() { addRules(); }
    void aBadFileIsRefused() {
        const NamedRule rule = rules().at(index());
        QCOMPARE(rule.rule(rule.bad).size(), 1);
    }

    void commentsAndLiteralsAreNoCode() {
        const SourceFile file{"engine/simulator/world/x.cpp", "// a double\nauto s = \"float \\\" double\"; /* double\ndouble */ int n = 1'000;\n"
                                                    "char c = '\"'; int d;\nauto r = R\"(double \" float)\"; int e;\n"};
        QCOMPARE(noFloatingPoint(file), Problems());
        const QStringList code = codeLines(file);
        QCOMPARE(code[2].trimmed(), "int n = 1'000;");
        QVERIFY(code[3].endsWith("; int d;") && code[4].endsWith("; int e;"));
    }

    void foldersStaySmall() {
        QHash<QString, int> sources;
        for (const SourceFile& file : allFiles())
            if (file.isCpp()) QVERIFY2(++sources[file.folder()] <= 45, qPrintable(file.folder() + " has more than 45 sources: split it"));
        QVERIFY(QDir(ZAB_SOURCE_DIR "/engine").entryList(QDir::Dirs | QDir::NoDotAndDotDot).size() <= 9);
        QVERIFY(QDir(ZAB_SOURCE_DIR "/ui").entryList(QDir::Dirs | QDir::NoDotAndDotDot).size() <= 8);
    }

    /// A section has the same number in every language, or a link would lead elsewhere.
    void pagesAgree() {
        const QHash<QString, int> english = sectionsOfPage("zookeeper.md");
        QVERIFY(english.size() > 60);
        QCOMPARE(sectionsOfPage("zh_CN/zookeeper.md"), english);
    }

private:
    static void addRules() {
        QTest::addColumn<int>("index");
        const QList<NamedRule> all = rules();
        for (int i = 0; i < all.size(); ++i) QTest::newRow(all[i].name) << i;
    }
    static int index() {
        QFETCH(int, index);
        return index;
    }
};

QTEST_APPLESS_MAIN(TestTidy)
#include "tst_tidy.moc"
