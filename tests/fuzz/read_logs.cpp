// SPDX-License-Identifier: GPL-3.0-or-later
// Any bytes as a log: every fact cites a printable line, and neither chunks nor a tight budget break anything.
#include "engine/core/base/utf8.h"
#include "engine/real_ensemble/logs/archive_reader.h"
#include "engine/real_ensemble/logs/line_joiner.h"
#include "engine/real_ensemble/logs/text/line_stream.h"
#include "tests/engine/real_ensemble/logs/fact_text.h"
#include "tests/fuzz/readers.h"

#include <utility>

namespace zab::fuzz {
namespace {

real::LogFacts readLogInChunks(std::string_view bytes, std::size_t chunk, std::size_t factBytes) {
    real::LogCollector collector(factBytes);
    collector.beginFile("zk1.log");
    real::LineJoiner joiner(collector);
    real::LineStream stream([&](std::string_view line) { joiner.addLine(line, stream.isLineClean()); });
    for (std::size_t at = 0; at < bytes.size(); at += chunk) stream.feed(bytes.substr(at, chunk));
    stream.finish();
    joiner.finish();
    collector.endFile(stream.bytes(), true);
    return collector.finish();
}

bool isPrintableLogText(std::string_view text) {
    for (std::size_t length = 0; !text.empty(); text.remove_prefix(length)) {
        length = utf8Length(text);
        if (length == 0 || (static_cast<unsigned char>(text.front()) < ' ' && text.front() != '\t')) return false;
    }
    return true;
}

void checkLogFacts(const real::LogFacts& facts) {
    const real::LineCounts& counts = facts.counts;
    demand(counts.zooKeeper + counts.notUnderstood <= counts.lines, "a line was counted twice", {});
    for (const real::FoundProblem& found : facts.problems) {
        demand(!found.evidence.lines.empty(), "a problem without a line", {});
        for (const std::string& quote : found.quotes) demand(isPrintableLogText(quote), "not printable", quote);
    }
    real::MyId before = real::kNoServer;
    for (const real::ServerLog& server : facts.servers) {
        demand(server.id > before, "the servers are not in the order of their ids", {});
        before = server.id;
        demand(!server.facts.empty() && server.facts.back().kind == real::FactKind::LastLine, "no last line", {});
        for (const real::LogFact& fact : server.facts) {
            demand(fact.line && fact.line->number >= 1 && fact.line->number <= counts.lines, "no such line", fact.text);
            demand(isPrintableLogText(fact.line->text) && isPrintableLogText(fact.text), "not printable", fact.text);
            demand(fact.stamp >= server.firstStamp && fact.stamp <= server.lastStamp, "outside its log",
                   fact.line->text);
        }
    }
}

void readAsArchive(std::string_view bytes) {
    if (!real::ArchiveReader::recognizes(bytes)) return;
    real::ArchiveReader archive([&bytes] { return std::exchange(bytes, {}); });
    while (archive.nextFile()) archive.nextBytes();
}

}  // namespace

void readLogs(std::string_view bytes) {
    readAsArchive(bytes);
    constexpr std::size_t kPlenty = real::FactBudget::kUsualBytes;
    const real::LogFacts whole = readLogInChunks(bytes, bytes.size(), kPlenty);
    checkLogFacts(whole);
    const std::string expected = tests::textOfFacts(whole);
    const real::LogFacts chunked = readLogInChunks(bytes, 1 + bytes.size() % 61, kPlenty);
    demand(tests::textOfFacts(chunked) == expected, "chunks change the facts", expected);
    checkLogFacts(readLogInChunks(bytes, bytes.size(), 2000));
}

}  // namespace zab::fuzz
