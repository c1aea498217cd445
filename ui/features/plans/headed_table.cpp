// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/headed_table.h"

#include "engine/teaching/situation/situation.h"
#include "ui/features/plans/table_notation.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <set>

namespace zab {
namespace {

enum class TableColumn : std::uint8_t { Unknown, Unused, MyId, Name, Epoch, Last, Applied };

/// The words are those of the table in both languages, and those of books. The first row that fits wins.
TableColumn columnNamedBy(const QString& heading) {
    using enum TableColumn;
    constexpr std::pair<const char*, TableColumn> kWords[] = {
        {R"(round|clock|election ?epoch|accepted|port|\bip\b|address|state|status|role|mode|轮|时钟|端口|地址|状态|角色)",
         Unused},
        {"applied|commit|应用|提交", Applied},
        {"zxid|counter|事务|计数|数据", Last},
        {"epoch|term|纪元|任期", Epoch},
        {R"(myid|\bs?id\b|server ?id|服务器 ?id|编号)", MyId},
        {"server|name|host|node|服务器|节点|名称|主机", Name}};
    if (heading.contains(QRegularExpression(QStringLiteral(R"([:=]|\d\s*\z)")))) return Unknown;  // It has a value.
    for (const auto& [words, column] : kWords)
        if (heading.contains(QRegularExpression(QString::fromUtf8(words), QRegularExpression::CaseInsensitiveOption)))
            return column;
    return Unknown;
}

class HeadedTable {
    Q_DECLARE_TR_FUNCTIONS(zab::HeadedTable)
public:
    explicit HeadedTable(std::vector<QStringList> lines) : m_header(lines.front()), m_lines(std::move(lines)) {
        m_lines.erase(m_lines.begin());
        std::erase_if(m_lines, [](const QStringList& cells) { return cells.join(QString()).isEmpty(); });
    }

    PastedRows read(ServerId firstRow) {
        PastedRows result{.problem = findColumns()};
        const std::vector<int> ids = serverIds(firstRow, result.problem);
        for (std::size_t i = 0; i < m_lines.size() && result.problem.isEmpty(); ++i)
            result.rows.push_back({ServerId{ids[i]}, lastOf(m_lines[i], result.problem),
                                   cellOf(m_lines[i], TableColumn::Applied), m_lines[i]});
        return result;
    }

private:
    std::optional<QString> cellOf(const QStringList& cells, TableColumn column) const {
        const auto found = m_places.find(column);
        return found == m_places.end() ? std::nullopt : std::optional(cells.value(found->second));
    }

    QString findColumns() {
        static const QRegularExpression number(QStringLiteral(R"(\A[(<]?\d)"));
        std::vector<qsizetype> unknown;
        for (qsizetype i = 0; i < m_header.size(); ++i) {
            const TableColumn column = columnNamedBy(m_header[i]);
            const auto isNumber = [i](const QStringList& cells) { return cells.value(i).contains(number); };
            if (column == TableColumn::Unknown && std::ranges::any_of(m_lines, isNumber)) unknown.push_back(i);
            if (column <= TableColumn::Unused || m_places.emplace(column, i).second || column == TableColumn::Name)
                continue;
            return tr("Nothing was pasted, because the columns “%1” and “%2” seem to mean the same.")
                .arg(m_header[m_places[column]], m_header[i]);
        }
        const auto isTooLong = [this](const QStringList& cells) {
            return !cells.mid(m_header.size()).join(QString()).isEmpty();
        };
        if (std::ranges::any_of(m_lines, isTooLong))
            return tr("Nothing was pasted, because a row has more cells than the header.");
        if (!unknown.empty())
            return tr("Nothing was pasted, because the column “%1” is unknown: call it myid, epoch, zxid or applied.")
                .arg(m_header[unknown.front()]);
        if (m_places.contains(TableColumn::Epoch) && !m_places.contains(TableColumn::Last))
            return tr("Nothing was pasted, because the table has epochs, but no column called zxid.");
        return {};
    }

    std::vector<int> serverIds(ServerId firstRow, QString& problem) const {
        static const QRegularExpression numbered(QStringLiteral(R"(\A\D*(\d{1,9})\z)"));
        const bool hasMyIds = m_places.contains(TableColumn::MyId);
        std::vector<int> ids;
        for (const QStringList& cells : m_lines) {
            const QString name = cellOf(cells, hasMyIds ? TableColumn::MyId : TableColumn::Name).value_or(QString());
            ids.push_back(numbered.match(name).captured(1).toInt());
        }
        const bool areValid = std::set(ids.begin(), ids.end()).size() == ids.size() &&
                              std::ranges::all_of(ids, [](int id) { return id >= 1 && id <= kMaxServers; });
        if (areValid) return ids;
        if (hasMyIds && problem.isEmpty())
            problem = tr("Nothing was pasted, because each row needs its own myid, from 1 to %1.").arg(kMaxServers);
        for (int next = firstRow.value; int& id : ids) id = next++;
        return ids;
    }

    /// The epoch completes a plain counter, and must agree with a whole zxid.
    std::optional<QString> lastOf(const QStringList& cells, QString& problem) const {
        std::optional<QString> last = cellOf(cells, TableColumn::Last);
        const auto epochOf = [this](const QStringList& row) {
            return cellOf(row, TableColumn::Epoch).value_or(QString());
        };
        const QString epoch = epochOf(cells);
        const auto zxids = parseZxidList(last.value_or(QString()).toStdString());
        const Zxid zxid = zxids && !zxids->empty() ? zxids->back() : Zxid();
        const auto hasThisEpoch = [&](const QStringList& row) { return epochOf(row) == epoch; };
        const bool isSameForAll = std::ranges::all_of(m_lines, hasThisEpoch);
        if (!last || !zxids || epoch == QString::number(zxid.epoch()) || epoch.isEmpty()) return last;
        if (zxids->size() == 1 && zxid.epoch() == 0 && zxid.counter() > 0 && isPlainNumber(epoch))
            return epoch + u'.' + QString::number(zxid.counter());
        // An epoch that all servers share decides nothing.
        if (!isSameForAll)
            problem = tr("Nothing was pasted, because the zxid “%1” is not a write of the epoch “%2” in its row.")
                          .arg(*last, epoch);
        return last;
    }

    QStringList m_header;
    std::vector<QStringList> m_lines;
    std::map<TableColumn, qsizetype> m_places;
};

}  // namespace

QStringList cellsOfPastedLine(const QString& line, QChar separator) {
    static const QRegularExpression bars(QStringLiteral(R"(\A\s*\||\|\s*\z)")),
        marks(QStringLiteral(R"([*`\x22\x{feff}])"));
    QString text = plainEntry(line).isEmpty() ? QString() : line.normalized(QString::NormalizationForm_KC);
    if (text.contains(u'|')) separator = u'|', text.remove(bars);
    else if (text.contains(u'\t') || separator.isNull()) separator = u'\t';
    QStringList cells = text.split(separator, separator == u' ' ? Qt::SkipEmptyParts : Qt::KeepEmptyParts);
    for (QString& cell : cells) cell = unlabeledEntry(cell.remove(marks));
    return cells.isEmpty() ? QStringList{QString()} : cells;
}

bool hasKnownHeading(const QStringList& cells) {
    return std::ranges::any_of(cells, [](const QString& cell) { return columnNamedBy(cell) > TableColumn::Unused; });
}

PastedRows rowsOfHeadedTable(std::vector<QStringList> lines, ServerId firstRow) {
    return HeadedTable(std::move(lines)).read(firstRow);
}

}  // namespace zab
