// SPDX-License-Identifier: GPL-3.0-or-later
// "run …".
#include "engine/script/language/line_reader.h"
#include "engine/script/language/words.h"

#include <algorithm>

namespace zab::script {
namespace {

Phase takePhase(LineReader& line) {
    const auto phase = line.peek().kind == Token::Kind::Word ? byName<Phase>(line.peek().text, phaseName, 0, 4) : std::nullopt;
    if (!phase) line.failExpected(say::oneOfWords("ELECTION, DISCOVERY, SYNCHRONIZATION", "BROADCAST"));
    line.take();
    return *phase;
}

void parseUntil(LineReader& line, RunUntil& r) {
    const Token where = line.peek();
    r.goal = line.text();
    if (line.acceptWord("commit")) {
        r.what = RunUntil::What::Commit;
        if (!line.atEnd() && !line.isWord("within")) r.zxid = line.zxid();
    } else if (line.acceptWord("quiet")) {
        r.what = RunUntil::What::Quiet;
    } else if (line.acceptWord("phase")) {
        r.what = RunUntil::What::Phase;
        r.phase = takePhase(line);
    } else {
        r.what = RunUntil::What::Expected;
        r.expect = parseExpect(line, true);
        if (std::ranges::any_of(r.expect.all, isAbsence)) line.fail(where, say::neverComes(r.goal));
    }
    r.goal.resize(r.goal.size() - line.text().size());
    if (r.goal.ends_with(' ')) r.goal.pop_back();
    if (line.acceptWord("within")) r.limit = line.time(say::aLimit, SimTime{1});
}

}  // namespace

RunUntil parseRun(LineReader& line) {
    RunUntil r;
    if (line.acceptWord("until")) {
        parseUntil(line, r);
    } else if (line.acceptWord("to")) {
        r.what = RunUntil::What::Time;
        r.time = line.time(say::timeSinceBeginning);
    } else if (line.isWord("events", 1) || line.isWord("event", 1)) {
        r.what = RunUntil::What::Events;
        r.count = line.number(say::howManyEvents, 1, 1000000000);
        line.take();
    } else {
        const auto time = line.acceptTime();
        if (!time) line.failExpected(say::howLongToRun);
        r.time = *time;
    }
    return r;
}

}  // namespace zab::script
