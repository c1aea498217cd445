// SPDX-License-Identifier: GPL-3.0-or-later
// zab explain: the answers of the details drawer, as text or as JSON.
#include "app/cli/common/zab_files.h"
#include "app/cli/common/zab_opened_run.h"
#include "app/cli/common/zab_syntax.h"
#include "app/cli/history_printer.h"
#include "app/cli/zab_commands.h"
#include "engine/core/platform/console.h"
#include "engine/script/language/words.h"
#include "engine/simulator/lab/lab.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/teaching/explain/deciding_actions.h"
#include "engine/teaching/explain/outlook.h"
#include "engine/teaching/explain/subject_explanation.h"
#include "ui/words/details/answer_words.h"
#include "ui/words/text/language.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace zab {
namespace {

struct ExplainWords {
    QString file, at = QStringLiteral("end"), language;
    std::optional<QString> subject, branch;
    bool isJson = false;
};

const Syntax<ExplainWords>& explainSyntax() {
    static const Syntax<ExplainWords> syntax{
        .usage = "zab explain FILE [SUBJECT] [OPTION]...",
        .summary = QT_TRANSLATE_NOOP("zab",
                                     "Says why something in a run is as it is, what happens next, and what\n"
                                     "would change that. SUBJECT is a server (S2), a client (C1), a link\n"
                                     "(S1-S2), a zxid (1.4), or a path. Without one, it gives the result of the\n"
                                     "latest experiment, and explains the ensemble. The subject history lists\n"
                                     "what the clients saw, and says whether that is linearizable."),
        .options =
            {
                {"--at", "POINT",
                 QT_TRANSLATE_NOOP("zab",
                                   "A point in the run: start, end (default), here, text3, mark2,\nstep839, or 4.2s"),
                 [](auto& o, auto& in) { o.at = in.value(); }},
                {"--json", "", QT_TRANSLATE_NOOP("zab", "Print the answers as JSON"),
                 [](auto& o, auto&) { o.isJson = true; }},
                {"--lang", "en|zh_CN", kLanguageHelp, [](auto& o, auto& in) { o.language = in.value(); }},
                {"--branch", "B", kBranchHelp, [](auto& o, auto& in) { o.branch = in.value(); }},
            },
        .operand =
            [](auto& o, auto& in) {
                if (o.file.isEmpty()) o.file = in.word();
                else if (!o.subject) o.subject = in.word();
                else
                    in.fail(
                        QCoreApplication::translate("zab", "zab explain takes one subject, so '%1' is one too many.")
                            .arg(in.word().left(40)));
            },
    };
    return syntax;
}

ExplainWords parseExplainWords(const QStringList& words, QString& problem) {
    ExplainWords read;
    WordReader reader(words, problem);
    readWords(explainSyntax(), reader, read);
    if (read.file.isEmpty())
        reader.fail(QCoreApplication::translate("zab", "No file given. Usage: zab explain FILE [SUBJECT]"));
    if (!read.language.isEmpty()) checkLanguage(read.language, reader);
    return read;
}

/// Nothing if the word names no subject that this run could have.
std::optional<Subject> subjectNamed(const QString& typed, const Lab& lab) {
    using Kind = Subject::Kind;
    if (typed.startsWith(QLatin1Char('/'))) {
        std::string path = typed.toStdString();
        if (path.size() > 1 && path.back() == '/') path.pop_back();
        if (!isValidPath(path) || !isPathOfRun(lab, path)) return {};
        return Subject{.kind = Kind::Znode, .path = path};
    }
    const QString word = typed.normalized(QString::NormalizationForm_KC).trimmed().toUpper();
    const auto server = [&lab](const QString& name) {
        const ServerId s = lab.trace().myIds().named(name.toStdString());
        return lab.world().config().has(s) ? s : ServerId();
    };
    static const QRegularExpression client(QStringLiteral("^C(\\d{1,5})$")), link(QStringLiteral("^(S\\d+)-(S\\d+)$"));
    if (const auto found = client.match(word); found.hasMatch())
        return Subject{Kind::Client, ClientId{found.captured(1).toInt()}};
    if (const auto found = link.match(word); found.hasMatch())
        return Subject{Kind::Link, server(found.captured(1)), server(found.captured(2))};
    if (const std::optional<Zxid> zxid = script::parseZxid(word.toStdString()))
        return Subject{.kind = Kind::Write, .zxid = *zxid};
    return server(word) ? std::optional(Subject{Kind::Server, server(word)}) : std::nullopt;
}

class ExplanationPrinter {
public:
    ExplanationPrinter(const Batch& still, const Subject& subject, const std::vector<Answer>& answers)
        : m_still(still), m_trace(still.trace), m_isHidden(hasOpenQuestion(still.progress)) {
        if (m_isHidden) return;
        const Lab& run = *still.copyOfRun;
        m_explanation = explanationOf(run, subject);
        for (const Answer& answer : answers)
            m_answers.emplace_back(finishSlices(withDecidingActions(run, subject, answer)),
                                   still.progress.asksLater ? Outlook() : finishSlices(outlookOf(run, answer)));
    }

    QString text() const {
        if (m_isHidden) return AnswerWords::openQuestionNote() + '\n';
        const QString changes = changesText();
        QStringList blocks;
        QString told = changes;
        for (const auto& [answer, outlook] : m_answers) {
            const bool isMain = &answer == &m_answers.front().first;
            const bool foreseesChange =
                !outlook.forecast.empty() && outlook.forecast.front().id != ClauseId::NoRoleChanges;
            const bool isNeeded = isMain && (changes.isEmpty() || foreseesChange || m_still.progress.actsLater ||
                                             m_still.progress.asksLater);
            if (answer.isHidden || (!isNeeded && isBackground(answer, *m_still.copyOfRun))) continue;
            QStringList facts;
            for (const Fact& fact : factsToRead(answer, m_explanation.changes))
                facts << "  " + printable(AnswerWords::of(fact, m_trace)) + '\n';
            const auto isTold = [&told](const QString& lines) { return told.contains(lines); };
            QStringList ahead{forecastText(answer, outlook, isMain), repairsText(outlook)};
            ahead.removeIf(isTold);
            if (!isMain && ahead.isEmpty() && std::ranges::all_of(facts, isTold)) continue;
            blocks << printable(words(answer.question)) + '\n' + (facts + ahead).join(QString());
            told += blocks.last();
        }
        blocks.insert(changes.isEmpty() ? 1 : 0, storyText());
        blocks.prepend(changes);
        blocks.removeAll(QString());
        return blocks.join('\n');
    }

    QJsonObject json() const {
        QJsonArray answers;
        for (const auto& [answer, outlook] : m_answers) {
            QJsonArray facts, forecast, repairs;
            for (const Fact& fact : answer.facts) facts << jsonOf(fact);
            for (const Clause& line : outlook.forecast) forecast << jsonOf(line);
            for (const Repair& repair : outlook.repairs) repairs << jsonOf(repair);
            answers << QJsonObject{{"question", jsonOf(answer.question)},
                                   {"facts", facts},
                                   {"isGeneric", answer.isGeneric()},
                                   {"forecast", forecast},
                                   {"repairs", repairs}};
        }
        QJsonArray changes, story;
        for (const StoryLine& line : m_explanation.story) {
            QJsonObject entry = jsonOf(line.fact);
            entry["afterUs"] = qint64{line.after.us};
            entry["repeats"] = line.repeats;
            entry["leftOut"] = line.leftOut;
            story << entry;
        }
        for (const ChangeLine& line : m_explanation.changes) {
            QJsonObject entry = jsonOf(line.clause);
            entry["topic"] = fromStd(nameOf(line.topic()));
            changes << entry;
        }
        return {{"step", qint64{m_still.view->step}},
                {"timeUs", qint64{m_still.view->now.us}},
                {"hasOpenQuestion", m_isHidden},
                {"hasQuestionAhead", m_still.progress.asksLater},
                {"hasActionsAhead", m_still.progress.actsLater},
                {"changes", changes},
                {"resultLength", m_isHidden ? 0
                                            : qint64(std::min(resultOf(*m_still.copyOfRun).clauses.size(),
                                                              m_explanation.changes.size()))},
                {"story", story},
                {"promise", m_explanation.promise ? jsonOf(*m_explanation.promise) : QJsonValue()},
                {"answers", answers}};
    }

private:
    struct JsonValue {
        const MyIds& ids;
        QJsonValue operator()(ActorId actor) const { return fromStd(ids.name(actor)); }
        QJsonValue operator()(ServerSet servers) const {
            QJsonArray names;
            servers.forEach([&](ServerId s) { names << fromStd(ids.name(s)); });
            return names;
        }
        QJsonValue operator()(Zxid zxid) const { return fromStd(toString(zxid)); }
        QJsonValue operator()(SimTime time) const { return QJsonObject{{"us", qint64{time.us}}}; }
        QJsonValue operator()(int number) const { return number; }
        QJsonValue operator()(ErrorCode error) const { return fromStd(errorName(error)); }
        QJsonValue operator()(MessageType type) const { return fromStd(messageName(type)); }
        QJsonValue operator()(const std::string& text) const { return fromStd(text); }
    };

    QString words(const Clause& clause) const { return AnswerWords::of(clause, m_trace); }

    // A further question has a forecast only if it has a goal of its own.
    QString forecastText(const Answer& answer, const Outlook& outlook, bool isMain) const {
        if (isMain && m_still.progress.asksLater) return "  " + AnswerWords::questionAheadNote() + '\n';
        if (outlook.forecast.empty() || (!isMain && answer.goal.kind == Goal::Kind::None)) return {};
        QString text = "  " + AnswerWords::forecastHeading() + '\n';
        for (const Clause& line : outlook.forecast) text += "    " + printable(words(line)) + '\n';
        if (isMain && m_still.progress.actsLater) text += "    " + AnswerWords::actionsAheadNote() + '\n';
        return text;
    }

    QString repairsText(const Outlook& outlook) const {
        if (outlook.repairs.empty()) return {};
        QString text = "  " + AnswerWords::repairsHeading() + '\n';
        for (const Repair& repair : outlook.repairs)
            text += printable("    [" + words(repair.label) + "] " + words(repair.outcome)) + '\n';
        return text;
    }

    QString changesText() const {
        QString text;
        for (const ChangeLine& line : m_explanation.changes)
            if (line.rank < Rank::Bystander) text += "  " + printable(words(line.clause)) + '\n';
        if (const QString bystanders = AnswerWords::bystandersLine(m_explanation.changes, m_trace);
            !bystanders.isEmpty())
            text += "  " + printable(bystanders) + '\n';
        return text.isEmpty() ? text : AnswerWords::changesHeading() + '\n' + text;
    }

    QString storyText() const {
        constexpr int kTimeColumns = 9;
        QString text;
        if (!m_explanation.story.empty())
            text = printable(AnswerWords::storyHeading(m_explanation.subject, m_trace)) + '\n';
        for (const StoryLine& line : m_explanation.story)
            text += "  " + AnswerWords::timeOf(line).leftJustified(kTimeColumns) + ' ' +
                    printable(AnswerWords::of(line, m_trace)) + '\n';
        return m_explanation.promise ? text + words(*m_explanation.promise) + '\n' : text;
    }

    QJsonObject jsonOf(const Clause& clause) const {
        QJsonArray values;
        for (const Clause::Value& value : clause.values) values << std::visit(JsonValue{m_trace.myIds()}, value);
        return {{"id", fromStd(publicNameOf(clause.id))}, {"values", values}, {"text", words(clause)}};
    }

    QJsonObject jsonOf(const Fact& fact) const {
        QJsonObject out = jsonOf(fact.clause);
        out["text"] = AnswerWords::of(fact, m_trace);
        if (fact.event == kNoEvent) return out;
        out["event"] = qint64{fact.event};
        out["step"] = qint64{m_still.copyOfRun->stepOf(fact.event)};
        return out;
    }

    QJsonObject jsonOf(const Repair& repair) const {
        QJsonArray lines;
        for (const Command& command : repair.commands) lines << fromStd(formatCommand(command, m_trace.myIds()));
        return {{"label", jsonOf(repair.label)}, {"commands", lines}, {"outcome", jsonOf(repair.outcome)}};
    }

    const Batch& m_still;
    const Trace& m_trace;
    bool m_isHidden;
    Explanation m_explanation;
    std::vector<std::pair<Answer, Outlook>> m_answers;
};

/// Returns false if the run has no such subject.
bool printExplanation(const Batch& still, const ExplainWords& read) {
    const std::optional<Subject> subject = read.subject ? subjectNamed(*read.subject, *still.copyOfRun) : Subject();
    const std::vector<Answer> answers = subject ? explain(*still.copyOfRun, *subject) : std::vector<Answer>();
    if (answers.empty()) return false;
    const ExplanationPrinter printer(still, *subject, answers);
    if (read.isJson) platform::print(stdout, QJsonDocument(printer.json()).toJson().toStdString());
    else platform::ConsoleStream(stdout) << printer.text();
    return true;
}

}  // namespace

QString explainHelp() { return helpOf(explainSyntax()); }

int explainFile(const QStringList& words, Language& texts) {
    QString problem;
    const ExplainWords read = parseExplainWords(words, problem);
    const OpenedRun opened = problem.isEmpty() ? openRun(read.file, read.branch, problem) : OpenedRun();
    const std::optional<RunPlace> place = opened.run ? opened.run->placeNamed(read.at, problem) : std::nullopt;
    if (!place) return badInput(problem);
    opened.run->goTo(*place);
    const Batch& still = opened.run->withCopyOfRun();
    if (!read.language.isEmpty()) texts.use(read.language);
    if (read.subject.value_or(QString()).trimmed().compare(u"history", Qt::CaseInsensitive) == 0) {
        if (read.isJson) platform::print(stdout, QJsonDocument(historyJson(still)).toJson().toStdString());
        else platform::ConsoleStream(stdout) << historyText(still);
    } else if (!printExplanation(still, read)) {
        return badInput(QCoreApplication::translate(
                            "zab", "'%1' is not a server, client, link, write or znode of this run at this point.")
                            .arg(read.subject.value_or(QString()).left(80)));
    }
    for (const BranchFailure& remark : opened.run->remarks())
        platform::ConsoleStream(stderr) << printable(sentenceOf(remark)) << '\n';
    if (opened.damage) return badInput(damageSentence(*opened.damage));
    return opened.run->hasFailed() ? kExpectationFailed : kAllGood;
}

}  // namespace zab
