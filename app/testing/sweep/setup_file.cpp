// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/setup_file.h"

#include "app/testing/sweep/findings.h"
#include "app/testing/sweep/own_client.h"
#include "engine/core/base/split.h"
#include "engine/script/zkcli/exchange.h"
#include "engine/script/zkcli/input.h"
#include "engine/script/zkcli/shell_line.h"
#include "engine/zookeeper/tree/paths.h"
#include "ui/features/files/lab_file.h"
#include "ui/words/text/engine_text.h"

namespace zab {
namespace {

/// Empty if the line is a command that a setup may have.
QString mistakeInSetupLine(const std::string& line, const std::optional<zkcli::Invocation>& call) {
    using Kind = zkcli::Invocation::Kind;
    if (!call)
        return SweepText::tr("'%1' is not a zkCli command, such as 'create /servers'.")
            .arg(QString::fromStdString(line).trimmed().left(40));
    if (call->kind == Kind::Redo) return SweepText::tr("Write out the command instead of using 'redo'.");
    const bool isRefused = call->kind == Kind::Invalid || call->kind == Kind::Remark;
    return isRefused && !call->remarks.empty() ? engineSentence(call->remarks.back()).simplified() : QString();
}

bool preparesSomething(const zkcli::Invocation& call) {
    const OpCode op = call.request.op();
    return call.kind == zkcli::Invocation::Kind::Call && (isWrite(op) || op == OpCode::Auth);
}

}  // namespace

std::vector<SetupCommand> readSetupFile(const QString& path, const QString& encoding, QString& problem) {
    const std::string text = readTextFile(path, encoding, problem).value_or("");
    const std::vector<std::string_view> lines = splitAt('\n', text);
    std::vector<SetupCommand> commands;
    auto next = lines.begin();
    for (const std::string& line : zkcli::commandLines(text)) {
        next = std::find(next, lines.end(), line) + 1;
        const QString place = path + u':' + QString::number(next - lines.begin());
        const std::optional<zkcli::Invocation> call = zkcli::parseInvocation(line);
        const bool prepares = call && preparesSomething(*call);
        if (!prepares && zkcli::parseShellLine(line)) continue;  // The test starts its own servers.
        if (const QString mistake = mistakeInSetupLine(line, call); !mistake.isEmpty()) {
            problem = place + QLatin1String(": ") + mistake;
            return {};
        }
        if (call && prepares) commands.push_back({place, *call});
    }
    if (commands.empty() && problem.isEmpty())
        problem = SweepText::tr("'%1' has no zkCli command that changes a znode, such as 'create /servers'.").arg(path);
    return commands;
}

QString runSetup(const std::vector<SetupCommand>& commands, Serving& serving) {
    for (const SetupCommand& command : commands) {
        for (zkcli::Exchange exchange(command.call); !exchange.isDone();) {
            const Request request = exchange.request();
            const Reply reply = callAsOwnClient(serving, request);
            zkcli::Output printed;
            exchange.receive(reply, printed);
            if (reply.error == ErrorCode::Ok || printed.empty()) continue;
            QString why = engineSentence(printed.back().text).simplified();
            if (isCreate(request.op()) && reply.error == ErrorCode::NoNode)
                why = SweepText::tr("Create the parent %1 first.")
                          .arg(QString::fromStdString(std::string(parentPath(request.path()))));
            return command.place + QLatin1String(": ") + why;
        }
    }
    return {};
}

}  // namespace zab
