// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/code_list.h"

#include <QRegularExpression>

#include <algorithm>

namespace zab {
namespace {

struct CodeListCell {
    QString text;
    bool isQuoted = false;
};
using CodeListRecord = std::vector<CodeListCell>;

/// Spreadsheets choose the separator by the language of the system, so all of them count.
bool endsCodeListCell(const QString& text, qsizetype at) {
    return at == text.size() || QStringView(u",;\t\n").contains(text[at]);
}

/// A quote that is not closed at the end of a cell is ordinary text, so that it cannot swallow other students.
CodeListCell takeCodeListCell(const QString& text, qsizetype& at) {
    const qsizetype start = at;
    if (at < text.size() && text[at] == u'"') {
        qsizetype close = text.indexOf(u'"', start + 1);
        while (close >= 0 && close + 1 < text.size() && text[close + 1] == u'"') close = text.indexOf(u'"', close + 2);
        if (close >= 0 && endsCodeListCell(text, close + 1)) {
            at = close + 1;
            return {text.mid(start + 1, close - start - 1), true};
        }
    }
    while (!endsCodeListCell(text, at)) ++at;
    return {text.mid(start, at - start)};
}

CodeListRecord takeCodeListRecord(const QString& text, qsizetype& at) {
    CodeListRecord record{takeCodeListCell(text, at)};
    while (at < text.size() && text[at] != u'\n') record.push_back(takeCodeListCell(text, ++at));
    ++at;
    return record;
}

/// A student's role or remark may have such words too, but it follows the name. Taking that row for a header would lose
/// students.
bool isCodeListHeader(const CodeListRecord& record) {
    static const QRegularExpression heading(
        QStringLiteral(
            R"((\b|_)((first|last|full|student|user|sur)?(name|id)|student|e-?mail|codes?|timestamp|identifier)\b|\A\s*(#|no\.?)\s*\z|序号|编号|班级|姓名|名字|学号|学生|分享码|代码|时间)"),
        QRegularExpression::CaseInsensitiveOption);
    const auto isHeading = [](const CodeListCell& cell) { return cell.text.contains(heading); };
    const auto isBare = [](const CodeListCell& cell) {
        return heading.match(cell.text).captured() == cell.text.trimmed();
    };
    const auto first = std::ranges::find_if(record, [](auto& cell) { return !cell.text.trimmed().isEmpty(); });
    const bool startsWithHeading = first != record.end() && isHeading(*first) &&
                                   std::ranges::none_of(first->text, [](QChar c) { return c.isDigit(); });
    const auto isBareHeading = [&](const CodeListCell& cell) { return isHeading(cell) && isBare(cell); };
    if (!startsWithHeading) return std::ranges::count_if(record, isBareHeading) > 1;
    return std::ranges::count_if(record, isHeading) > 1 || std::ranges::all_of(record, isBare);
}

HandedInCodes codesOfRecord(const CodeListRecord& record) {
    static const QRegularExpression code(QStringLiteral("zab1[:\uff1a] *[-\\w]*"),
                                         QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression separator(QStringLiteral("[,;:\"\uff0c\uff1a]"));
    static const QRegularExpression timestamp(QStringLiteral(R"(\A\d+[-/.]\d+[-/.]\d+[ T]+\d+:\d\d)"));
    HandedInCodes found;
    QString answer;  // what the student has written around the codes
    for (const CodeListCell& cell : record) {
        const qsizetype before = found.codes.size();
        for (const QRegularExpressionMatch& match : code.globalMatch(cell.text))
            found.codes << cell.text.mid(match.capturedStart());
        if (found.codes.size() == before && cell.text.contains(timestamp)) continue;
        const bool isAnswer = cell.isQuoted && found.codes.size() > before;
        (isAnswer ? answer : found.student) +=
            u' ' + QString(cell.text).remove(code).replace(separator, QStringLiteral(" "));
    }
    found.student = (found.student.trimmed().isEmpty() ? answer : found.student).simplified();
    return found;
}

}  // namespace

std::vector<HandedInCodes> readCodeList(const QString& text) {
    std::vector<HandedInCodes> all;
    bool mayBeHeader = true;
    int line = 1;
    for (qsizetype at = 0; at < text.size();) {
        const qsizetype start = at;
        const CodeListRecord record = takeCodeListRecord(text, at);
        HandedInCodes found = codesOfRecord(record);
        found.line = line;
        line += static_cast<int>(QStringView(text).mid(start, at - start).count(u'\n'));
        const QStringView rest = QStringView(text).mid(start);
        const bool isComment = rest.startsWith(u'#') || rest.startsWith(u"sep=") || rest.startsWith(u"```");
        if (found.codes.isEmpty() && (isComment || found.student.isEmpty())) continue;
        mayBeHeader = mayBeHeader && found.codes.isEmpty();
        if (mayBeHeader && isCodeListHeader(record)) {
            all.clear();
            mayBeHeader = false;
        } else {
            all.push_back(std::move(found));
        }
    }
    return all;
}

}  // namespace zab
