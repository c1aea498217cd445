// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/pasted_block.h"

#include "ui/features/plans/table_notation.h"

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

std::vector<QStringList> pastedLinesOf(const QString& text, ServerId firstRow) {
    static const QRegularExpression lineBreak(QStringLiteral("\r\n|[\r\n\u2028\u2029]"));
    QStringList texts = text.split(lineBreak);
    while (!texts.isEmpty() && texts.back().trimmed().isEmpty()) texts.removeLast();
    std::vector<QStringList> lines;
    for (const QString& line : texts) {
        QStringList& cells = lines.emplace_back();
        for (const QString& cell : line.split(u'\t')) cells << unlabeledEntry(cell);
        // A line such as "leader E: zxid = 9" has its state in the label.
        const QString firstWord = plainEntry(line).section(u' ', 0, 0);
        if (cells.front() != firstWord && stateNamedBy(firstWord)) cells << firstWord;
    }
    if (listsServersSideBySide(lines)) lines = transposed(lines);
    if (lines.size() > 1 && isPastedHeader(lines.front())) lines.erase(lines.begin());
    const bool hasMyIds = beginsWithMyIds(lines, firstRow);
    for (QStringList& cells : lines)
        if (hasMyIds || isNameOfServer(cells.front())) cells.removeFirst();
    return lines;
}

}  // namespace

bool isBlockOfCells(const QString& text) {
    static const QRegularExpression border(QStringLiteral("[\t\r\n\u2028\u2029]"));
    return text.trimmed().contains(border);
}

std::optional<EnsemblePlan> withPastedBlock(EnsemblePlan plan, ServerId firstRow, QString EnsemblePlan::Row::* column,
                                            const QString& text) {
    const std::vector<QStringList> lines = pastedLinesOf(text, firstRow);
    const std::ptrdiff_t needed = firstRow.value - 1 + std::ssize(lines);
    if (needed > kMaxServers) return std::nullopt;
    plan.voters += std::max(0, static_cast<int>(needed) - plan.servers());
    plan = plan.bounded();
    std::vector<std::pair<ServerId, Situation::State>> states;
    for (ServerId id = firstRow; const QStringList& cells : lines) {
        QStringList entries;
        for (const QString& cell : cells) {
            if (const std::optional<Situation::State> state = stateNamedBy(cell)) states.emplace_back(id, *state);
            else entries << cell;
        }
        // Further cells join the last entry, where the user sees them, instead of getting lost.
        if (column == &EnsemblePlan::Row::last && !entries.isEmpty()) plan.row(id).last = entries.takeFirst();
        if (!entries.isEmpty()) plan.row(id).applied = entries.join(u' ').trimmed();
        ++id.value;
    }
    // A new leader changes the states of other rows, so it comes first.
    std::stable_partition(states.begin(), states.end(),
                          [](const auto& one) { return one.second == Situation::State::Leads; });
    for (const auto& [id, state] : states) plan.setState(id, state);
    return plan;
}

}  // namespace zab
