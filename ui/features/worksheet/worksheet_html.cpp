// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/worksheet/worksheet_html.h"

#include "ui/drawing/paint/picture.h"
#include "ui/drawing/theme/fonts.h"
#include "ui/features/worksheet/worksheet_words.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/markup.h"
#include "ui/words/text/property_words.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QLocale>

#include <algorithm>
#include <map>

namespace zab {
namespace {

/// Paper is white whatever the theme is, and a copier knows no colours: an answer is bold as well.
constexpr const char* kSheetStyle = R"(
body { font-family: %1; font-size: 10pt; color: #000; background-color: #fff; }
h1 { font-size: 15pt; margin-top: 8px; margin-bottom: 4px; }
h2 { font-size: 12pt; margin-top: 12px; margin-bottom: 2px; }
p { margin-top: 3px; margin-bottom: 3px; }
table { border-collapse: collapse; margin-top: 6px; margin-bottom: 2px; }
td, th { padding: 2px 5px; text-align: left; vertical-align: middle; }
.grid { border: 1px solid #777; padding: 5px; }
.head { border: 1px solid #777; background-color: #eee; font-size: 8.5pt; font-weight: normal; }
.bar { background-color: #ddd; padding: 4px 5px; }
.line { border-bottom: 1px solid #999; padding-top: 9px; }
.note { color: #444; font-size: 8.5pt; }
.fold { border-bottom: 2px dashed #000; font-size: 8.5pt; text-align: right; }
.answer { color: #a01010; font-weight: bold; }
)";
/// QTextDocument has no use for these.
constexpr const char* kBrowserStyle = R"(
@page { size: %1; margin: 18mm; }
@media all { body { max-width: 174mm; margin: 0 auto; overflow-wrap: anywhere; } table { break-inside: avoid; } }
@media screen { body { padding: 10mm; } .turn { margin-bottom: 90vh; } }
)";

class SheetPage {
    Q_DECLARE_TR_FUNCTIONS(Worksheet)

public:
    SheetPage(const Worksheet& sheet, SheetSide side) : m_sheet(sheet), m_isKey(side == SheetSide::Key) {}

    QString name() const {
        return m_sheet.title.empty() ? QFileInfo(QString::fromStdString(m_sheet.file)).completeBaseName()
                                     : lessonText(m_sheet.title);
    }
    QString title() const { return (m_isKey ? tr("Answer key: %1") : tr("Worksheet: %1")).arg(name()); }

    QString html() {
        m_out = filled(
            QStringLiteral(
                "<!DOCTYPE html>\n<html lang=\"%1\"><head><meta charset=\"utf-8\"><title>%2</title><style>%3</style><style media=\"all\">%4</style></head><body>\n"),
            {QLocale().language() == QLocale::Chinese ? QStringLiteral("zh-CN") : QStringLiteral("en"),
             asXmlText(title()), QString(kSheetStyle).arg(cssFamilies(Typeface::Sans)),
             QString(kBrowserStyle).arg(QPageSize::key(usualPaper()))});
        head();
        setup();
        steps();
        return m_out + QStringLiteral("</body></html>\n");
    }

private:
    // Whatever is passed around here is HTML; plain() and said() make it of a text.
    static QString plain(const QString& text) {
        constexpr qsizetype kLongest = 600;  // the data of one znode may have a megabyte
        return asXmlText(cutShort(text, kLongest + 1)).replace(QLatin1Char('\n'), QLatin1String("<br>"));
    }
    static QString said(const std::string& text) { return plain(lessonText(text)); }
    static QString tag(const char* name, const QString& attributes, const QString& content) {
        return filled(QStringLiteral("<%1 %2>%3</%1>"), {name, attributes, content});
    }
    static QString span(const char* kind, const QString& content) {
        return tag("span", QStringLiteral("class=\"%1\"").arg(kind), content);
    }
    static QString cell(const char* kind, const QString& content, const QString& more = {}) {
        return tag("td", QStringLiteral("class=\"%1\" %2").arg(kind, more),
                   content.isEmpty() ? QStringLiteral("&nbsp;") : content);
    }
    static QString wide(int percent) { return QStringLiteral("width=\"%1%\"").arg(percent); }
    static QString across(int columns) { return QStringLiteral("colspan=\"%1\"").arg(columns); }
    static QString row(const QString& cells) { return QStringLiteral("<tr>%1</tr>\n").arg(cells); }
    static QString zxidWords(Zxid zxid) { return QString::fromStdString(toString(zxid)); }
    static QString moment(SimTime time) {
        return QStringLiteral("%1.%2&nbsp;s")
            .arg(time.us / 1'000'000)
            .arg(time.us / 1000 % 1000, 3, 10, QLatin1Char('0'));
    }
    static QString letter(char name, int number) {
        return QStringLiteral("<i>%1%2</i>").arg(QLatin1Char(name)).arg(number);
    }
    static QString heads(std::initializer_list<std::pair<QString, int>> columns) {
        QString cells;
        for (const auto& [words, percent] : columns)
            if (percent > 0)
                cells += tag("th", QStringLiteral("class=\"head\" align=\"left\" %1").arg(wide(percent)), words);
        return row(cells);
    }

    QString answer(const QString& content) const { return m_isKey ? span("answer", content) : QString(); }
    QString blank(bool follows, const QString& content) const {
        return follows ? answer(content) : tr("%1 (given)").arg(content);
    }
    void paragraph(const QString& content, const char* kind = "") {
        m_out += tag("p", QStringLiteral("class=\"%1\"").arg(kind), content) + QLatin1Char('\n');
    }
    void table(const QString& rows) {
        m_out += tag("table", QStringLiteral("width=\"100%\" cellspacing=\"0\""), rows) + QLatin1Char('\n');
    }

    void head() {
        if (m_isKey) paragraph(span("answer", tr("Answer key: do not distribute")));
        else
            table(
                row(cell("line", tr("Name:"), wide(62)) + cell("", {}, wide(4)) + cell("line", tr("Date:"), wide(34))));
        m_out += tag("h1", {}, plain(name()));
        // A document numbers the branches that have no name, which means nothing to a student.
        if (!m_sheet.branch.empty() && !m_sheet.branch.starts_with("future "))
            paragraph(tr("Branch: %1").arg(said(m_sheet.branch)));
    }

    void setup() {
        const Scenario& scenario = m_sheet.scenario;
        const EnsembleConfig& config = scenario.ensemble;
        QStringList voters, observers;
        for (const MemberConfig& member : config.members)
            if (member.listed) (member.observer ? observers : voters) << actorText(member.id, m_ids);
        m_out += tag("h2", {}, tr("Setup"));
        QStringList sentences{(config.standalone()
                                   ? tr("%1 runs standalone: there is no election, and its own ACK is enough.")
                                   : tr("Voting servers: %1."))
                                  .arg(listText(voters))};
        if (!observers.isEmpty()) sentences << tr("Observers: %1.").arg(listText(observers));
        sentences << tr("All servers are initially down.")
                  << (scenario.disks.empty() ? tr("Their disks are empty.")
                                             : tr("The table shows what is on their disks."));
        paragraph(paragraphText(sentences));
        if (!scenario.disks.empty()) disks();
        for (int i = 0; i < static_cast<int>(Seal::Count_); ++i)
            if (const auto seal = static_cast<Seal>(i); !config.variants.holds(seal))
                paragraph(tr("<b>Disabled rule:</b> %1 <b>Instead:</b> %2")
                              .arg(plain(sealSentence(seal)), plain(sealBroken(seal))));
        if (const QString unusual = worksheetSetupText(m_sheet); !unusual.isEmpty()) paragraph(asXmlText(unusual));
        paragraph(
            filled(
                tr("A packet takes %1 to arrive, and an fsync takes %2. initLimit is %3, and syncLimit is %4. The session timeout is %5 unless a step says otherwise. A zxid is written as epoch.counter."),
                {durationText(scenario.network.latency), durationText(scenario.disk.fsync),
                 durationText(config.initTimeout()), durationText(config.syncTimeout()),
                 durationText(scenario.clientTimeout)}),
            "note");
    }

    static QString logWords(const DiskImage& disk) {
        std::vector<std::pair<Zxid, Zxid>> ranges;
        for (const std::vector<Zxid>& file : disk.log)
            for (const Zxid zxid : file)
                if (!ranges.empty() && ranges.back().second.next() == zxid) ranges.back().second = zxid;
                else ranges.emplace_back(zxid, zxid);
        QStringList words;
        for (const auto& [first, last] : ranges)
            words << (first == last ? zxidWords(first) : tr("%1 to %2").arg(zxidWords(first), zxidWords(last)));
        for (const DiskImage::Snapshot& snapshot : disk.snapshots)
            words << (snapshot.broken ? tr("a broken snapshot at %1") : tr("a snapshot at %1"))
                         .arg(zxidWords(snapshot.zxid));
        if (disk.damaged) words << tr("%1 is damaged").arg(zxidWords(*disk.damaged));
        if (disk.torn) words << tr("the last entry is torn");
        if (disk.currentEpochTmp) words << tr("currentEpoch.tmp says %1").arg(*disk.currentEpochTmp);
        if (!disk.emptySnapshot && disk.snapshots.empty()) words << tr("no snapshot");
        return words.isEmpty() ? tr("empty") : plain(listText(words));
    }

    void disks() {
        QString rows = heads({{tr("Server"), 12},
                              {QStringLiteral("currentEpoch"), 16},
                              {QStringLiteral("acceptedEpoch"), 16},
                              {tr("Log"), 56}});
        const auto epoch = [](const std::optional<Epoch>& e) {
            return cell("grid", e ? QString::number(*e) : QStringLiteral("–"));
        };
        for (const MemberConfig& member : m_sheet.scenario.ensemble.members) {
            const auto found = m_sheet.scenario.disks.find(member.id.value);
            if (!member.listed && found == m_sheet.scenario.disks.end()) continue;
            const DiskImage disk = found == m_sheet.scenario.disks.end() ? DiskImage() : found->second;
            rows += row(cell("grid", actorText(member.id, m_ids)) + epoch(disk.currentEpoch) +
                        epoch(disk.acceptedEpoch) + cell("grid", logWords(disk)));
        }
        table(rows);
    }

    template <class T>
    bool has() const {
        return std::ranges::any_of(m_sheet.items,
                                   [](const Worksheet::Item& item) { return std::holds_alternative<T>(item); });
    }

    void steps() {
        m_out += tag("h2", {}, tr("What happens"));
        QStringList how{m_sheet.items.empty() ? tr("This run has no actions.") : tr("Work from top to bottom.")};
        if (has<Worksheet::Election>())
            how << tr("Write each vote as (server, epoch, zxid).")
                << tr("When a table uses one of your earlier answers, it refers to the answer by its label, such as <i>e1</i>.");
        if (has<Worksheet::Write>())
            how << tr(
                "A leader counts its own ACK and stops counting once it commits. Skip any cell with a dash: that answer depends on timing.");
        if (m_sheet.skipsDeliveries)
            how << tr("In this run, we also choose which packet arrives next. Not all of those choices are listed.");
        paragraph(paragraphText(how), "note");
        if (has<Worksheet::Fold>() && !m_isKey)
            paragraph(tag("b", {}, tr("Cover everything below the next dashed line, because it gives away answers.")));
        while (m_next < m_sheet.items.size()) {
            const Worksheet::Item& item = m_sheet.items[m_next++];
            if (item.index() != m_rowsOf) endRows();
            m_rowsOf = item.index();
            std::visit([this](const auto& one) { add(one); }, item);
        }
        endRows();
        if (m_sheet.isCut)
            paragraph(tr("The run continues, but this worksheet stops at %1 to save space.").arg(moment(m_sheet.end)));
    }

    /// Consecutive actions share a table, and so do consecutive writes.
    void endRows() {
        if (!m_rows.isEmpty()) table(std::exchange(m_rows, {}));
    }

    void add(const Worksheet::UserAction& deed) {
        if (const QString words = worksheetActionText(deed.command, m_ids); !words.isEmpty())
            m_rows += row(cell("note", moment(deed.time), wide(12)) + cell("", plain(words), wide(88)));
    }

    /// A value that was a blank earlier is written as its letter, so that it gives nothing away.
    QString known(const QString& name, const QString& value) const {
        return name.isEmpty() ? value : name + answer(QStringLiteral(" = ") + value);
    }
    QString epochLetter(Epoch epoch) const {
        return m_epochs.contains(epoch) ? letter('e', m_epochs.at(epoch)) : QString();
    }
    QString knownEpoch(Epoch epoch) const { return known(epochLetter(epoch), QString::number(epoch)); }
    QString knownZxid(Zxid zxid) const {
        const auto later = m_zxids.upper_bound(zxid);
        if (later == m_zxids.begin() || std::prev(later)->first.epoch() != zxid.epoch())
            return known(m_epochs.contains(zxid.epoch())
                             ? QStringLiteral("%1.%2").arg(epochLetter(zxid.epoch())).arg(zxid.counter())
                             : QString(),
                         zxidWords(zxid));
        const auto& [nearest, number] = *std::prev(later);
        return known(nearest == zxid
                         ? letter('z', number)
                         : QStringLiteral("%1 + %2").arg(letter('z', number)).arg(zxid.value - nearest.value),
                     zxidWords(zxid));
    }

    void add(const Worksheet::Election& election) {
        using Voter = Worksheet::Election::Voter;
        const auto vote = [this](const Voter& v) {
            return QStringLiteral("%1, %2, %3").arg(actorText(v.id, m_ids)).arg(v.epoch).arg(zxidWords(v.zxid));
        };
        const auto winner = std::ranges::find(election.voters, election.leader, &Voter::id);
        const bool promises =
            std::ranges::any_of(election.voters, [](const Voter& v) { return v.acceptedEpoch != v.epoch; });
        const int columns = promises ? 6 : 5, votes = promises ? 22 : 29;
        QString rows = row(cell("bar",
                                tr("<b>Election %1</b> ends at %2. The following servers take part.")
                                    .arg(election.number)
                                    .arg(moment(election.time)),
                                across(columns)));
        rows += heads({{tr("Server"), 11},
                       {tr("Epoch"), 14},
                       {QStringLiteral("acceptedEpoch"), promises ? 14 : 0},
                       {tr("Last zxid"), 17},
                       {tr("First vote"), votes},
                       {tr("Final vote"), votes}});
        for (const Voter& v : election.voters)
            rows += row(cell("grid", actorText(v.id, m_ids)) + cell("grid", knownEpoch(v.epoch)) +
                        (promises ? cell("grid", knownEpoch(v.acceptedEpoch)) : QString()) +
                        cell("grid", knownZxid(v.zxid)) + cell("grid", answer(vote(v))) +
                        cell("grid", answer(vote(*winner))));
        const QString epoch = blank(election.epochFollows, QString::number(election.epoch));
        rows += row(cell("grid", tr("Leader: %1").arg(blank(election.leaderFollows, actorText(election.leader, m_ids))),
                         across(columns - 2)) +
                    cell("grid", tr("New epoch: %1 = %2").arg(letter('e', election.number), epoch), across(2)));
        if (!election.leaderFollows || !election.epochFollows)
            rows += row(cell(
                "note",
                tr("The values marked “given” cannot be derived from this table. They depend on which packets arrived in time."),
                across(columns)));
        table(rows);
        if (election.epochFollows) m_epochs[election.epoch] = election.number;
    }

    static QString writeWords(const Worksheet::Write& write) {
        const QString client = write.client ? actorText(write.client) : tr("a client");
        if (write.op == OpCode::CreateSession) return tr("A session is opened for %1").arg(client);
        if (write.op == OpCode::CloseSession)
            return (write.expires ? tr("The session for %1 expires") : tr("The session for %1 is closed")).arg(client);
        if (write.op == OpCode::DeleteContainer) return tr("An empty container is deleted");
        if (write.op == OpCode::None) return tr("A write by %1").arg(client);
        return filled(tr("%1 %2, by %3"), {operandText(static_cast<std::int64_t>(write.op), OperandType::Op),
                                           plain(shortNames(QString::fromStdString(write.path))), client});
    }

    void add(const Worksheet::Write& write) {
        if (m_rows.isEmpty())
            m_rows = heads({{tr("Proposed at"), 14},
                            {tr("Transaction"), 37},
                            {QStringLiteral("zxid"), 17},
                            {tr("ACKs needed"), 16},
                            {tr("ACKs counted"), 16}});
        if (write.untold > 0) {
            m_rows += row(cell("grid", moment(write.time)) +
                          cell("grid", tr("Additional transactions not listed here: %1").arg(write.untold), across(4)));
            return;
        }
        const QString words = write.olderElection > 0
                                  ? tr("%1, proposed by the winner of election %2")
                                        .arg(writeWords(write), QString::number(write.olderElection))
                                  : writeWords(write);
        const QString counted =
            write.committed ? QString::number(write.counted) : tr("%1, not committed").arg(write.counted);
        const QString zxid = write.zxidFollows ? answer(zxidWords(write.zxid)) : blank(false, knownZxid(write.zxid));
        m_rows += row(cell("grid", moment(write.time)) + cell("grid", words) +
                      cell("grid", letter('z', write.number) + QStringLiteral(" = ") + zxid) +
                      cell("grid", answer(QString::number(write.needed))) +
                      cell("grid", (write.countFollows ? QString() : QStringLiteral("– ")) + answer(counted)));
        if (write.zxidFollows) m_zxids[write.zxid] = write.number;
    }

    /// A student has to read the steps that a question is about before choosing an option.
    QString takeStepsOfQuestion() {
        QString rows;
        for (; m_next < m_sheet.items.size(); ++m_next) {
            const auto* deed = std::get_if<Worksheet::UserAction>(&m_sheet.items[m_next]);
            if (!deed) break;
            if (const QString words = worksheetActionText(deed->command, m_ids); !words.isEmpty())
                rows +=
                    row(cell("", span("note", moment(deed->time)) + QStringLiteral("&nbsp;&nbsp; ") + plain(words)));
        }
        return rows;
    }

    void add(const Worksheet::Asked& asked) {
        const Question& question = asked.question;
        QString rows = asked.context.empty() ? QString() : row(cell("", said(asked.context)));
        rows += row(cell("bar", tr("<b>Question %1.</b> %2").arg(QString::number(asked.number), said(question.text))));
        rows += takeStepsOfQuestion();
        for (std::size_t i = 0; i < question.choices.size(); ++i) {
            const Question::Choice& choice = question.choices[i];
            const bool ticked = m_isKey && i == question.right;
            QString words = QStringLiteral("%1&nbsp; %2")
                                .arg(ticked ? QStringLiteral("☒") : QStringLiteral("☐"), said(choice.text));
            if (m_isKey && !choice.belief.empty())
                words += span("note", QStringLiteral("&nbsp; — ") + tr("Misconception: %1").arg(said(choice.belief)));
            rows += row(cell("", ticked ? answer(words) : words));
        }
        const QString label = question.choices.empty() ? tr("Answer and reason: %1") : tr("Reason: %1");
        rows += row(
            cell("line", label.arg(answer(question.reveal.empty() ? tr("The lesson does not provide an explanation.")
                                                                  : said(question.reveal)))));
        table(m_isKey ? rows : rows + row(cell("line", {})));
    }

    void add(const Worksheet::Fold&) {
        if (m_isKey) return;
        const QString words = tr("Fill in everything above before you continue.");
        m_out += tag("table", QStringLiteral("class=\"turn\" width=\"100%\" cellspacing=\"0\""),
                     row(cell("fold", words, QStringLiteral("align=\"right\""))));
    }

    const Worksheet& m_sheet;
    const MyIds& m_ids = m_sheet.scenario.ensemble.myIds;
    bool m_isKey;
    QString m_out, m_rows;
    std::size_t m_rowsOf = 0;
    std::size_t m_next = 0;         ///< the first item that is not written yet
    std::map<Epoch, int> m_epochs;  ///< the numbers of the blanks so far, by their answers
    std::map<Zxid, int> m_zxids;
};

}  // namespace

QString worksheetHtml(const Worksheet& sheet, SheetSide side) { return SheetPage(sheet, side).html(); }

QString worksheetTitle(const Worksheet& sheet, SheetSide side) { return SheetPage(sheet, side).title(); }

}  // namespace zab
