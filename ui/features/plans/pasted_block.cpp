// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/pasted_block.h"

#include "ui/features/plans/headed_table.h"
#include "ui/features/plans/table_notation.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace zab {
namespace {

/// The words are those of the table in both languages, and those of books.
std::optional<Situation::State> stateNamedBy(const QString& cell) {
    using enum Situation::State;
    constexpr std::pair<const char*, Situation::State> kWords[] = {
        {"lead(s|er|ing)|领导者?", Leads},
        {"follow(s|er|ing)|observ(es|er|ing)|跟随者?|观察者?", Follows},
        {"start(s|ing)?|looking|(即将)?启动", Starts},
        {"off|down|crashed|stopped|(保持)?关机|宕机|停机", Off}};
    for (const auto& [words, state] : kWords) {
        const QRegularExpression word(QRegularExpression::anchoredPattern(QString::fromUtf8(words)),
                                      QRegularExpression::CaseInsensitiveOption);
        if (cell.contains(word)) return state;
    }
    return std::nullopt;
}

bool isNameOfServer(const QString& cell) {
    static const QRegularExpression name(QStringLiteral(R"(\A(\p{L}+[ ._-]?\d+|[A-Z])\z)"));
    return cell.contains(name);
}

bool isPastedHeader(const QStringList& cells) {
    static const QRegularExpression digit(QStringLiteral(R"(\d)"));
    const auto isValue = [](const QString& cell) { return cell.contains(digit) || stateNamedBy(cell); };
    return !cells.join(QString()).isEmpty() && std::ranges::none_of(cells, isValue);
}

/// Beside other numbers, a first column that counts the rows has their myids.
bool beginsWithMyIds(const std::vector<QStringList>& lines, ServerId firstRow) {
    for (int id = firstRow.value; const QStringList& cells : lines)
        if (cells.front() != QString::number(id++)) return false;
    const auto isEntry = [](const QString& cell) { return !cell.isEmpty() && !stateNamedBy(cell); };
    const auto hasEntry = [&](const QStringList& cells) { return std::ranges::any_of(cells.sliced(1), isEntry); };
    return lines.size() > 1 && std::ranges::any_of(lines, hasEntry);
}

/// The first line is then the only one, with more than two zxids, or it names the servers after a heading.
bool listsServersSideBySide(const std::vector<QStringList>& lines) {
    if (lines.empty() || lines.front().size() < 3) return false;
    const QStringList& first = lines.front();
    const auto isZxid = [](const QString& cell) { return parseZxidList(cell.toStdString()).has_value(); };
    if (lines.size() == 1) return std::ranges::all_of(first, isZxid);
    for (qsizetype id = 1; id < first.size(); ++id)
        if (first[id] != QString::number(id) && !isNameOfServer(first[id])) return false;
    return !isZxid(first.front()) || first.front().isEmpty();
}

std::vector<QStringList> transposed(const std::vector<QStringList>& lines) {
    std::vector<QStringList> columns(static_cast<std::size_t>(lines.front().size()));
    for (const QStringList& cells : lines)
        for (qsizetype i = 0; QStringList& column : columns) column << cells.value(i++);
    return columns;
}

/// Without tabs and bars, only a header shows what separates the cells, because a list of zxids has commas and spaces.
QChar separatorOf(const QStringList& texts) {
    for (const QString& line : texts) {
        for (const QChar separator : {u';', u',', u' '}) {
            const QStringList cells = cellsOfPastedLine(line, separator);
            const auto isHeading = [](const QString& cell) { return hasKnownHeading({cell}); };
            if (!line.contains(u'\t') && isPastedHeader(cells) && std::ranges::count_if(cells, isHeading) > 1)
                return separator;
        }
    }
    return {};
}

std::vector<QStringList> pastedLinesOf(const QString& text) {
    static const QRegularExpression lineBreak(QStringLiteral("\r\n|[\r\n\u2028\u2029]")),
        rule(QStringLiteral(R"(\A[\s|:+]*-{2}[\s|:+-]*\z)"));
    QStringList texts = text.split(lineBreak);
    texts.removeIf([](const QString& line) { return line.contains(rule); });
    while (!texts.isEmpty() && texts.back().trimmed().isEmpty()) texts.removeLast();
    const QChar separator = separatorOf(texts);
    std::vector<QStringList> lines;
    for (const QString& line : texts) {
        QStringList& cells = lines.emplace_back(cellsOfPastedLine(line, separator));
        // A line such as "leader E: zxid = 9" has its state in the label.
        const QString firstWord = plainEntry(line).section(u' ', 0, 0);
        if (cells.front() != firstWord && stateNamedBy(firstWord)) cells << firstWord;
    }
    // A title may stand above the header.
    const auto header = std::ranges::find_if(lines, [](const QStringList& cells) {
        return cells.size() > 1 && isPastedHeader(cells) && hasKnownHeading(cells);
    });
    const auto isTitle = [](const QStringList& cells) { return cells.sliced(1).join(QString()).isEmpty(); };
    if (header != lines.end() && std::all_of(lines.begin(), header, isTitle)) lines.erase(lines.begin(), header);
    return listsServersSideBySide(lines) ? transposed(lines) : lines;
}

/// Lines such as "1, 10, 0" are votes without brackets if their first or their last numbers count the rows.
void bracketVotes(std::vector<QStringList>& lines, ServerId firstRow) {
    for (const int place : {0, -1}) {
        int id = firstRow.value;
        const auto isVote = [&](const QStringList& cells) {
            const qsizetype commas = cells.front().count(u',');
            return (commas == 1 || commas == 2) &&
                   cells.front().section(u',', place, place).trimmed() == QString::number(id++);
        };
        if (lines.size() < 2 || !std::ranges::all_of(lines, isVote)) continue;
        for (QStringList& cells : lines) cells.front() = u'(' + cells.front() + u')';
        return;
    }
}

/// A stopped server shows no applied write, so a column that is something else would vanish there.
bool mayBeLastAndApplied(const QStringList& entries) {
    if (entries.size() != 2) return entries.size() < 2;
    const auto last = parseZxidList(entries[0].toStdString()), applied = parseZxidList(entries[1].toStdString());
    return !last || !applied || last->empty() || applied->empty() || applied->back() <= last->back();
}

PastedRows rowsWithoutHeader(std::vector<QStringList> lines, ServerId firstRow, bool beginsWithLast) {
    bracketVotes(lines, firstRow);
    const bool hasMyIds = beginsWithMyIds(lines, firstRow);
    PastedRows pasted;
    for (ServerId id = firstRow; QStringList& cells : lines) {
        if (hasMyIds || isNameOfServer(cells.front())) cells.removeFirst();
        PastedRow& row = pasted.rows.emplace_back(PastedRow{.server = id, .words = cells});
        ++id.value;
        cells.removeIf([](const QString& cell) { return stateNamedBy(cell).has_value(); });
        while (cells.size() > 1 && cells.back().isEmpty()) cells.removeLast();
        if (beginsWithLast ? !mayBeLastAndApplied(cells) : cells.size() > 1)
            pasted.problem = QCoreApplication::translate(
                "zab::HeadedTable",
                "Nothing was pasted, because the columns need a header, such as myid, epoch and zxid.");
        if (beginsWithLast && !cells.isEmpty()) row.last = cells.takeFirst();
        if (!cells.isEmpty()) row.applied = cells.front();
    }
    return pasted;
}

PastedRows pastedRowsOf(const QString& text, ServerId firstRow, bool beginsWithLast) {
    std::vector<QStringList> lines = pastedLinesOf(text);
    if (lines.size() > 1 && isPastedHeader(lines.front())) {
        if (lines.front().size() > 1) return rowsOfHeadedTable(std::move(lines), firstRow);
        lines.erase(lines.begin());
    }
    return rowsWithoutHeader(std::move(lines), firstRow, beginsWithLast);
}

}  // namespace

bool isBlockOfCells(const QString& text) {
    static const QRegularExpression border(QStringLiteral("[\t\r\n\u2028\u2029]"));
    return text.trimmed().contains(border);
}

std::variant<EnsemblePlan, QString> withPastedBlock(EnsemblePlan plan, ServerId firstRow,
                                                    QString EnsemblePlan::Row::* column, const QString& text) {
    const PastedRows pasted = pastedRowsOf(text, firstRow, column == &EnsemblePlan::Row::last);
    if (!pasted.problem.isEmpty()) return pasted.problem;
    int needed = 0;
    for (const PastedRow& row : pasted.rows) needed = std::max(needed, row.server.value);
    if (needed > kMaxServers)
        return QCoreApplication::translate("zab::HeadedTable",
                                           "Nothing was pasted, because an ensemble can have at most %1 servers.")
            .arg(kMaxServers);
    plan.voters += std::max(0, needed - plan.servers());
    plan = plan.bounded();
    std::vector<std::pair<ServerId, Situation::State>> states;
    for (const PastedRow& row : pasted.rows) {
        for (const QString& word : row.words)
            if (const std::optional<Situation::State> state = stateNamedBy(word))
                states.emplace_back(row.server, *state);
        if (row.last) plan.row(row.server).last = *row.last;
        if (row.applied) plan.row(row.server).applied = *row.applied;
    }
    // A new leader changes the states of other rows, so it comes first.
    std::stable_partition(states.begin(), states.end(),
                          [](const auto& one) { return one.second == Situation::State::Leads; });
    for (const auto& [id, state] : states) plan.setState(id, state);
    return plan;
}

}  // namespace zab
