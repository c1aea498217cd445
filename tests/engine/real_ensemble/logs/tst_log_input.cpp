// SPDX-License-Identifier: GPL-3.0-or-later
// Files, folders, gzip and encodings: what is read, what is skipped, and what is said about it.
#include "engine/core/base/prng.h"
#include "engine/real_ensemble/logs/text/line_stream.h"
#include "tests/engine/core/files/folder_fixture.h"
#include "tests/engine/real_ensemble/logs/log_fixture.h"

#include <zlib.h>

using namespace zab;
using namespace zab::real;
using namespace zab::tests;

namespace {

std::string gzipOf(std::string text) {
    z_stream stream = {};
    deflateInit2(&stream, 6, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
    std::string packed(text.size() + 1000, '\0');
    stream.next_in = reinterpret_cast<Bytef*>(text.data());
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(packed.data());
    stream.avail_out = static_cast<uInt>(packed.size());
    deflate(&stream, Z_FINISH);
    packed.resize(stream.total_out);
    deflateEnd(&stream);
    return packed;
}

std::string utf16Of(const std::string& text, bool isLittle) {
    std::string bytes;
    for (const char16_t unit : QString::fromStdString(text).toStdU16String()) {
        bytes += static_cast<char>(isLittle ? unit & 0xff : unit >> 8);
        bytes += static_cast<char>(isLittle ? unit >> 8 : unit & 0xff);
    }
    return bytes;
}

class TestLogInput : public QObject {
    Q_OBJECT

private slots:
    void anyEncodingInAnyChunksGivesTheSameLines() {
        std::string text = "plain \xe8\xaf\xbe \xf0\x9f\x90\x98\n", crlf;
        for (int i = 0; i < 5; ++i) text += recordedLog("slow-disks", 1);
        for (const char c : text) crlf += c == '\n' ? "\r\n" : std::string(1, c);
        std::string cr = text;
        std::ranges::replace(cr, '\n', '\r');
        const std::string front = text.substr(0, 777), back = text.substr(777), hole(99, '\0');
        Prng random(1);
        for (const std::string& bytes :
             {text, cr, "\xef\xbb\xbf" + crlf, hole + text, "\xff\xfe" + utf16Of(crlf, true),
              "\xfe\xff" + utf16Of(text, false), gzipOf(text), gzipOf(front) + gzipOf(back) + hole,
              gzipOf(front) + back, gzipOf("\xff\xfe" + utf16Of(text, true))}) {
            for (const std::int64_t most : {3, 1000, 1'000'000}) {
                std::string lines;
                LineStream stream([&](std::string_view line) { lines.append(line).append("\n"); });
                for (std::size_t at = 0, count = 0; at < bytes.size(); at += count) {
                    count = static_cast<std::size_t>(random.below(most));
                    stream.feed(std::string_view(bytes).substr(at, count));
                }
                stream.finish();
                QVERIFY(lines == text && stream.damage().empty() && stream.firstUndecodedLine() == 0);
            }
        }
    }

    void aHugeLineIsCut() {
        const LogFacts facts = readLogText(
            logLine(0, peerThread(1), "\x07\xff" + std::string(1'000'000, 'x')) + logLine(1, peerThread(1), "LOOKING"),
            "log");
        const ServerLog& server = facts.servers.at(0);
        QVERIFY(server.firstLine->text.size() < 1100 && server.firstLine->text.ends_with("x\xe2\x80\xa6"));
        QVERIFY(server.firstLine->text.find_first_of("\x07\xff") == std::string::npos);
        QCOMPARE(server.facts.at(0).line->number, 2);
    }

    void aCutGzipFileIsReadAsFarAsItGoes() {
        const EmptyFolder folder;
        const std::string packed = gzipOf(recordedLog("slow-disks", 1));
        QVERIFY(!files::writeFile(folder.path("a"), packed.substr(0, packed.size() - 100)));
        const LogReading reading = readLogs({folder.path("a")});
        QVERIFY(!reading.problem && reading.warnings.size() == 1);
        QVERIFY(reading.warnings[0].kind == ReadProblem::Kind::DamagedGzip);
        QVERIFY(reading.facts.servers.at(0).facts.size() > 20);
    }

    void aFolderGivesItsLogsAndDataDirectories() {
        const std::string path = incidentPath("slow-disks");
        const LogReading reading = readLogs({path + "/", path + "/logs/zk1.log"});
        QVERIFY(!reading.problem && reading.warnings.empty());
        QCOMPARE(reading.facts.files.size(), 3U);
        QCOMPARE(reading.facts.counts.notUnderstood, 0);
        const std::vector<std::string> data = {path + "/data/zk1", path + "/data/zk2", path + "/data/zk3"};
        QCOMPARE(reading.facts.dataDirectories, data);
        for (const std::string end : {"/version-2", "/version-2/snapshot.0"})
            QCOMPARE(readLogs({data[0] + end}).facts.dataDirectories, std::vector{data[0]});
    }

    void theContentTellsWhetherAnOddlyNamedFileIsData() {
        const EmptyFolder folder;
        QVERIFY(!files::writeFile(folder.path("snapshot.1.txt"), recordedLog("slow-disks", 1)));
        QVERIFY(readLogs({folder.path("")}).facts.dataDirectories.empty());
        QVERIFY(!files::writeFile(folder.path("log.5.fixed"), std::string("ZKLG")));
        const LogFacts facts = readLogs({folder.path("")}).facts;
        QVERIFY(facts.dataDirectories.size() == 1 && facts.files.size() == 1);
    }

    void whatIsNoLogIsSkippedOrNamed() {
        const EmptyFolder folder;
        const std::string log = recordedLog("slow-disks", 1);
        QVERIFY(!files::writeFile(folder.path("log.1"), log) && !files::writeFile(folder.path("report.md"), log));
        QVERIFY(!files::writeFile(folder.path("heap"), std::string("a\0b\n", 4)));
        QVERIFY(!files::writeFile(folder.path("gc.log"), "GC\n") && !files::writeFile(folder.path("zk.log"), "?\n"));
#ifndef _WIN32
        QVERIFY(QFile::link(".", QString::fromStdString(folder.path("around"))));
        QVERIFY(QFile::link("itself", QString::fromStdString(folder.path("itself"))));
#endif
        const LogReading reading = readLogs({folder.path("")});
        QVERIFY(!reading.problem && reading.warnings.empty() && reading.facts.dataDirectories.empty());
        QVERIFY(reading.facts.files.size() == 2 && reading.facts.counts.notUnderstood == 1);
        QCOMPARE(readLogs({folder.path("heap")}).warnings.size(), 1U);
        const std::optional<ReadProblem> missing = readLogs({folder.path(""), folder.path("none")}).problem;
        QVERIFY(missing && missing->kind == ReadProblem::Kind::Missing && missing->path == folder.path("none"));
    }

    void aRotatedFileWithoutAnIdBelongsToItsSiblings() {
        const EmptyFolder folder;
        QVERIFY(!files::writeFile(folder.path("a.log"), logLine(9, peerThread(5), "LOOKING")));
        QVERIFY(
            !files::writeFile(folder.path("a.2026-12-17.log.gz"), gzipOf(logLine(1, "x", "Revalidating client: 0x1"))));
        const LogFacts facts = readLogs({folder.path("a.log"), folder.path("a.2026-12-17.log.gz")}).facts;
        QVERIFY(facts.servers.size() == 1 && facts.servers[0].id == 5);
        QVERIFY(facts.servers[0].facts.at(0).kind == FactKind::SessionSeen);
    }

    void progressKnowsTheTotalAndCancels() {
        std::int64_t seenTotal = 0;
        const LogReading reading =
            readLogs({incidentPath("slow-disks/logs/zk1.log")}, [&](std::int64_t, std::int64_t total) {
                seenTotal = total;
                return false;
            });
        QCOMPARE(seenTotal, std::ssize(recordedLog("slow-disks", 1)));
        QVERIFY(reading.problem && reading.problem->kind == ReadProblem::Kind::Canceled);
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestLogInput)
#include "tst_log_input.moc"
