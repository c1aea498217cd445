// SPDX-License-Identifier: GPL-3.0-or-later
// Which pending input is meant, behind `deliver` and `drop`.
#include "engine/script/language/line_reader.h"
#include "engine/script/language/words.h"

namespace zab::script {
namespace {

/// S2 or C1; nothing if it is neither, or not there.
std::optional<ActorId> actor(std::string_view text, const Scenario& scenario) {
    if (const ServerId server = scenario.ensemble.myIds.named(text); scenario.ensemble.has(server)) return ActorId(server);
    const auto n = text.empty() ? std::nullopt : parseNumber(text.substr(1));
    if (!n || *n < 1) return std::nullopt;
    if (text[0] == 'C' && *n <= kMostClients) return ActorId(ClientId{static_cast<std::int32_t>(*n)});
    return std::nullopt;
}

void parsePacket(LineReader& line, InputName& name) {
    if (parseZxid(line.peek().text)) name.zxid = line.zxid();
    const std::string_view text = line.peek().text;
    const std::size_t dash = std::min(dashOfLink(text), text.size());
    const auto from = actor(text.substr(0, dash), line.scenario());
    const auto to = dash < text.size() ? actor(text.substr(dash + 1), line.scenario()) : std::nullopt;
    if (line.peek().kind != Token::Kind::Word || !from || !to || *from == *to) line.failExpected(say::fromWhomToWhom);
    name.from = *from;
    name.to = *to;
    line.take();
}

}  // namespace

InputName parseInput(LineReader& line, bool packetsOnly) {
    InputName name;
    const Token first = line.peek();
    const auto message = first.kind == Token::Kind::Word ? byName<MessageType>(first.text, messageName, 1) : std::nullopt;
    const auto at = first.kind == Token::Kind::Word && !packetsOnly ? actor(first.text, line.scenario()) : std::nullopt;
    if (message) {
        line.take();
        name.message = *message;
        parsePacket(line, name);
    } else if (at) {
        line.take();
        name.to = *at;
        if (line.acceptWord("fsync")) name.kind = InputKind::FsyncDone;
        else if (line.acceptWord("snapshot")) name.kind = InputKind::SnapshotDone;
        else if (line.acceptWord("resource")) name.kind = InputKind::ResourceWrite;
        else if (line.acceptWord("file")) name.kind = InputKind::FileWritten;
        else if (!line.acceptWord("timer")) line.failExpected(say::oneOfWords("fsync, file, snapshot, resource", "timer"));
        else if (const auto timer = byName<TimerKind>(line.peek().text, timerName)) name.kind = InputKind::Timer, name.timer = *timer, line.take();
        else line.failExpected(say::aTimer);
    } else {
        line.failExpected(packetsOnly ? say::aPacket : say::anInput);
    }
    if (line.acceptWord("number")) name.number = static_cast<int>(line.number(say::whichOfThem, 1, 1000000));
    return name;
}

}  // namespace zab::script
