// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/details/terminal_words.h"

#include "ui/words/text/engine_text.h"

namespace zab {
namespace {

TerminalLine::Kind kindOfPrinted(const zkcli::Printed& printed, const QString& line, const QString& caption) {
    if (printed.kind == zkcli::Printed::Kind::Error) return TerminalLine::Kind::Error;
    if (printed.kind == zkcli::Printed::Kind::Note) return TerminalLine::Kind::Note;
    const qsizetype fieldEnd = line.indexOf(QLatin1String(" = "));
    const bool isNamed = fieldEnd > 0 && caption.contains(line.left(fieldEnd));
    return isNamed ? TerminalLine::Kind::Named : TerminalLine::Kind::Result;
}

}  // namespace

QString promptOf(ClientId client) { return QString::fromStdString(toString(client)) + u'>'; }

QList<TerminalLine> terminalLines(const zkcli::Transcript& transcript, const QString& caption) {
    using Kind = TerminalLine::Kind;
    constexpr qsizetype kLongestReply = 2000;
    if (transcript.line.empty()) return {};
    QList<TerminalLine> lines{
        {promptOf(transcript.client) + u' ' + QString::fromStdString(transcript.line), Kind::Command}};
    for (const zkcli::Printed& printed : transcript.reply)
        for (const QString& line : engineSentence(printed.text).left(kLongestReply).split(u'\n'))
            lines.push_back({line, kindOfPrinted(printed, line, caption)});
    if (transcript.line == "ls /")
        lines.push_back(
            {TerminalText::tr("/zookeeper is ZooKeeper's own znode, which the tree leaves out."), Kind::Note});
    const bool namesThread = caption.contains(QLatin1String("EventThread"));
    const bool namesEvent = namesThread || caption.contains(QLatin1String("WatchedEvent"));
    // Each client has a zkCli of its own, so the output of the one that typed stays together.
    std::vector<zkcli::Notification> notifications = transcript.notifications;
    std::stable_partition(notifications.begin(), notifications.end(),
                          [&](const auto& one) { return one.client == transcript.client; });
    for (const auto& [client, text] : notifications) {
        const QString name = QString::fromStdString(toString(client));
        const bool isNamed = namesEvent && caption.contains(name);
        const QString form = isNamed && namesThread ? TerminalText::tr("%1's EventThread prints: %2")
                                                    : TerminalText::tr("%1 prints: %2");
        lines.push_back(
            {form.arg(name, QString::fromStdString(text).simplified()), isNamed ? Kind::Named : Kind::Result});
    }
    return lines;
}

qsizetype firstShownLine(const QList<TerminalLine>& lines, qsizetype rows) {
    for (qsizetype end = lines.size(); end > rows; --end)
        if (lines[end - 1].kind == TerminalLine::Kind::Named) return end - rows;
    return 0;
}

QString zkCliAdviceOn(const QString& line) {
    const QString meant = QString::fromStdString(zkcli::suggestionFor(line.toStdString()));
    return meant.isEmpty() ? QString() : TerminalText::tr("In zkCli, write: %1").arg(meant);
}

}  // namespace zab
