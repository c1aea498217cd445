// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the arguments of "zab test".
#include "app/cli/common/zab_encoding.h"
#include "app/cli/common/zab_syntax.h"
#include "app/cli/zab_serve.h"
#include "app/cli/zab_test.h"
#include "engine/script/language/words.h"
#include "ui/words/text/engine_text.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace zab {
namespace {

class TestWords {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    TestWords(const QStringList& words, QString& problem) : m_reader(words, problem), m_problem(problem) {}

    static const Syntax<TestWords>& syntax();

    TestOptions read(const QStringList& command) {
        readWords(syntax(), m_reader, *this);
        m_options.sweep.command = command;
        if (command.value(0).isEmpty()) failForCommand();
        if (m_hasSettleTime && !m_options.sweep.isService) m_reader.fail(tr("--settle works only with --service."));
        if (m_problem.isEmpty())
            m_options.sweep.scenario = parseServeOptions(m_serveWords, m_problem).serving.script.scenario;
        return std::move(m_options);
    }

private:
    void failForCommand() {
        m_reader.fail(tr("Put the command to test after '--', as in 'zab test -- python3 program.py'."));
    }
    std::optional<std::chrono::milliseconds> duration(const QString& text) {
        constexpr std::int64_t kLongestMs = 24 * std::int64_t{3'600'000};
        const bool isMinutes = text.endsWith(u'm');
        const auto time = script::parseTime((isMinutes ? text.chopped(1) + u's' : text).toStdString());
        const std::int64_t ms = time ? time->us / 1000 * (isMinutes ? 60 : 1) : 0;
        if (ms > 0 && ms <= kLongestMs) return std::chrono::milliseconds(ms);
        m_reader.fail(
            tr("%1 takes a time of up to one day, such as 30s or 5m, not '%2'.").arg(m_reader.word(), text.left(40)));
        return std::nullopt;
    }
    QString repeatedValue() {
        m_options.repeatWords << m_reader.word() << m_reader.value();
        return m_options.repeatWords.last();
    }
    std::optional<std::chrono::milliseconds> repeatedDuration() {
        const QString text = repeatedValue();
        bool isNumber = false;
        text.toDouble(&isNumber);
        return duration(isNumber ? text + u's' : text);
    }
    void service() {
        m_options.sweep.isService = true;
        m_options.repeatWords << m_reader.word();
    }
    void settleTime() {
        m_hasSettleTime = true;
        if (const auto time = repeatedDuration()) m_options.sweep.settleTime = *time;
    }
    void clientPort() {
        m_options.sweep.clientPort =
            m_reader.integer(0, UINT16_MAX + 1 - m_options.sweep.scenario.ensemble.serverCount());
        m_options.repeatWords << m_reader.word() << QString::number(m_options.sweep.clientPort);
    }
    void setup() {
        const QString path = repeatedValue();
        if (!m_problem.isEmpty()) return;
        m_options.repeatWords << encodingWords();
        for (SetupCommand& command : readSetupFile(path, inputEncoding(), m_problem))
            m_options.sweep.setup.push_back(std::move(command));
    }
    void language() { checkLanguage(repeatedValue(), m_reader); }
    void budget(const QString& text) {
        if (const qint64 runs = text.toLongLong(); runs > 0) {
            m_options.sweep.mostRuns = runs;
            m_options.sweep.mostTime = std::chrono::milliseconds::max();
        } else if (const auto time = duration(text)) {
            m_options.sweep.mostTime = *time;
        }
    }
    void faults(const QString& list) {
        constexpr std::pair<const char*, FaultKind> kNames[] = {
            {"lose-request", FaultKind::LoseRequest},     {"lose-reply", FaultKind::LoseReply},
            {"expire-session", FaultKind::ExpireSession}, {"crash-leader", FaultKind::CrashAfterCommit},
            {"disconnect", FaultKind::DisconnectAfter},   {"crash-leader-before", FaultKind::CrashBeforeCommit}};
        std::vector<RequestFault>& kinds = m_options.sweep.kinds;
        kinds.clear();
        for (const QString& word : list.normalized(QString::NormalizationForm_KC).split(u',')) {
            const std::string name = word.trimmed().toLower().toStdString();
            const auto* known = std::ranges::find_if(kNames, [&name](const auto& one) { return name == one.first; });
            const ErrorCode error = script::errorByName(name).value_or(ErrorCode::Ok);
            if (known == std::end(kNames) && error == ErrorCode::Ok)
                return m_reader.fail(tr("'%1' is not a kind of fault. See 'zab test --help'.").arg(word.left(40)));
            const RequestFault kind{.kind = error == ErrorCode::Ok ? known->second : FaultKind::FailWithError,
                                    .error = error};
            if (std::ranges::count(kinds, kind) > 0) continue;
            kinds.push_back(kind);
            if (kind.kind == FaultKind::ExpireSession) kinds.push_back({.kind = FaultKind::ExpireAfter});
        }
    }
    void only(const QString& line) {
        const auto parsed = parseLine(line.toStdString(), m_options.sweep.scenario);
        if (const auto* error = std::get_if<ScriptError>(&parsed); error && line.startsWith(QLatin1String("on ")))
            return m_reader.fail(QStringLiteral("--only: %1").arg(engineSentence(error->message)));
        const auto* statement = std::get_if<Statement>(&parsed);
        const auto* command = statement ? std::get_if<Command>(&statement->what) : nullptr;
        if (const auto* fault = command ? std::get_if<RequestFault>(command) : nullptr) m_options.sweep.only = *fault;
        else m_reader.fail(tr("--only takes one fault in quotes, such as \"on create /a nth 2 lose reply\"."));
    }
    void forEnsemble() {
        const QStringList option{m_reader.word(), m_reader.value()};
        m_serveWords << option;
        m_options.repeatWords << option;
    }
    void outFolder(const QString& name) {
        m_options.sweep.outFolder = name;
        if (name.isEmpty() || QFileInfo(name).isFile()) m_reader.fail(tr("'%1' is not a folder.").arg(name));
    }

    static std::vector<Syntax<TestWords>::Row> optionRows();

    WordReader m_reader;
    QString& m_problem;
    TestOptions m_options;
    QStringList m_serveWords;
    bool m_hasSettleTime = false;
};

std::vector<Syntax<TestWords>::Row> TestWords::optionRows() {
    return {
        {"--client-port", "P",
         QT_TRANSLATE_NOOP("zab",
                           "For a program with a fixed address: serve localhost on port P\n"
                           "and the next two. Only one run takes place at a time"),
         [](auto& o, auto&) { o.clientPort(); }},
        {"--setup", "FILE", QT_TRANSLATE_NOOP("zab", "Run the zkCli commands in FILE before each run"),
         [](auto& o, auto&) { o.setup(); }},
        {"--service", "",
         QT_TRANSLATE_NOOP("zab",
                           "For a program that never exits: end each run when it has settled,\n"
                           "and judge it by its requests, znodes and watches"),
         [](auto& o, auto&) { o.service(); }},
        {"--settle", "T", QT_TRANSLATE_NOOP("zab", "A service has settled after doing nothing new for T (default: 3s)"),
         [](auto& o, auto&) { o.settleTime(); }},
        {"--faults", "KINDS",
         QT_TRANSLATE_NOOP("zab",
                           "Kinds of faults, separated by commas (default:\n"
                           "lose-request,lose-reply,expire-session,crash-leader,disconnect).\n"
                           "Also: crash-leader-before, or an error such as NOAUTH"),
         [](auto& o, auto& in) { o.faults(in.value()); }},
        {"--only", "FAULT", QT_TRANSLATE_NOOP("zab", "Try just this fault, such as \"on create /a nth 2 lose reply\""),
         [](auto& o, auto& in) { o.only(in.value()); }},
        {"--jobs", "N", QT_TRANSLATE_NOOP("zab", "Number of runs at the same time (default: 1)"),
         [](auto& o, auto& in) { o.m_options.sweep.jobs = in.integer(1, 256); }},
        {"--timeout", "T",
         QT_TRANSLATE_NOOP("zab",
                           "A run that takes longer counts as hanging\n"
                           "(default: 15s plus three times the run without faults)"),
         [](auto& o, auto&) { o.m_options.sweep.timeout = o.repeatedDuration(); }},
        {"--budget", "T|N",
         QT_TRANSLATE_NOOP("zab", "Start no more runs after this time, or after N faults (default: 10m)"),
         [](auto& o, auto& in) { o.budget(in.value()); }},
        {"--seed", "N", QT_TRANSLATE_NOOP("zab", "Picks the faults to try if the budget runs out (default: 1)"),
         [](auto& o, auto& in) { o.m_options.sweep.seed = in.number(0, UINT64_MAX); }},
        {"--out", "DIR", QT_TRANSLATE_NOOP("zab", "Folder for the records of failures (default: zab-test)"),
         [](auto& o, auto& in) { o.outFolder(in.value()); }},
        {"--junit", "OUT", QT_TRANSLATE_NOOP("zab", "Also write the results as JUnit XML"),
         [](auto& o, auto& in) { in.refuseLabFile(o.m_options.junitFile = in.value()); }},
        {"--set", "NAME=VALUE",
         QT_TRANSLATE_NOOP("zab", "Change a ZooKeeper setting, such as tickTime=200. Can be repeated"),
         [](auto& o, auto&) { o.forEnsemble(); }},
        {"--lang", "en|zh_CN", kLanguageHelp, [](auto& o, auto&) { o.language(); }},
    };
}

const Syntax<TestWords>& TestWords::syntax() {
    static const Syntax<TestWords> syntax{
        .usage = "zab test [OPTION]... -- COMMAND...",
        .summary =
            QT_TRANSLATE_NOOP("zab",
                              "Tests a ZooKeeper client program. Runs COMMAND once without faults, and then\n"
                              "once for each request and each kind of fault, always on a fresh ensemble.\n"
                              "COMMAND finds the connect string in ZK_HOSTS, and passes by exiting with code 0.\n"
                              "A line of output that starts with FAIL: fails the run, whatever the exit code."),
        .options = optionRows(),
        .operand = [](auto& o, auto&) { o.failForCommand(); },
        .notes = QT_TRANSLATE_NOOP("zab",
                                   "Exit code: 0 if COMMAND always passes, 1 if a fault makes it fail or hang,\n"
                                   "2 if it fails without any fault, 3 if the budget left faults untried.\n"
                                   "See docs/testing-programs.md for more."),
    };
    return syntax;
}

}  // namespace

TestOptions parseTestOptions(const QStringList& words, QString& problem) {
    const qsizetype dashes = words.indexOf(QLatin1String("--"));
    const QStringList options = words.mid(0, dashes);
    return TestWords(options, problem).read(dashes < 0 ? QStringList() : words.mid(dashes + 1));
}

QString testHelp() { return helpOf(TestWords::syntax()); }

}  // namespace zab
