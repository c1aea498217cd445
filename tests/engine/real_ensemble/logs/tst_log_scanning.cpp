// SPDX-License-Identifier: GPL-3.0-or-later
// The quick ways to search and to read numbers and stamps agree with the plain ones.
#include "engine/core/base/prng.h"
#include "engine/real_ensemble/logs/log_line.h"
#include "engine/real_ensemble/logs/log_piece.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <QTest>
#include <charconv>

using namespace zab;
using namespace zab::real;

namespace {

std::string randomText(Prng& random, std::string_view alphabet, std::int64_t longest) {
    std::string text(static_cast<std::size_t>(random.below(longest + 1)), ' ');
    for (char& c : text) c = alphabet[static_cast<std::size_t>(random.below(std::ssize(alphabet)))];
    return text;
}

class TestLogScanning : public QObject {
    Q_OBJECT

private slots:
    void searchesFindWhatTheLibraryFinds() {
        Prng random(1);
        for (std::size_t i = 0; i < 5000; ++i) {
            // Besides the colon, the bytes that differ from it in the lowest and in the highest bit.
            const std::string text = randomText(random, ":;;;\xba\xba\xff....aaaaaaaaaaaaaaaaaaa", 70);
            QCOMPARE(scan::findLast(text, ':'), text.rfind(':'));
            QCOMPARE(scan::findNear(text, ':', i % 12), text.find(':', i % 12));
            std::string_view rest = text;
            QVERIFY(scan::takeName(rest) == text.substr(0, text.find_first_not_of(".a")));
        }
    }

    void numbersEndWhereTheLibraryEndsThem() {
        std::vector<std::string> texts = {"9223372036854775807", "9223372036854775808", "18446744073709551616",
                                          "ffffffffffffffff",    "10000000000000000",   "000000000000000000000001"};
        Prng random(2);
        for (int i = 0; i < 5000; ++i) texts.push_back(randomText(random, i % 2 ? "0123456789" : "0189afAFg-", 22));
        for (const std::string& text : texts) {
            for (const int base : {10, 16}) {
                std::uint64_t expected = 0;
                const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), expected, base);
                const bool fits = error == std::errc() && (base == 16 || expected <= INT64_MAX);
                std::string_view rest = text;
                std::int64_t number = 0;
                QCOMPARE(scan::takeNumber(rest, number, static_cast<unsigned>(base)), fits);
                QVERIFY(rest.data() == (fits ? end : text.data()));
                QCOMPARE(static_cast<std::uint64_t>(number), fits ? expected : 0);
            }
        }
    }

    void aControlCharacterIsReplacedWhereverItStands() {
        for (std::size_t size = 1; size < 26; ++size) {
            for (std::size_t at = 0; at < size; ++at) {
                const std::string front(at, ' '), back(size - at - 1, '~');
                const auto with = [&](const char* middle) { return std::string(front).append(middle).append(back); };
                for (const char* control : {"\x1f", "\x7f", "\xff"})
                    QCOMPARE(quotableText(with(control)), with("\xef\xbf\xbd"));
            }
        }
    }

    void aStampDoesNotDependOnTheOneBefore() {
        const std::pair<std::string_view, WallTime> cases[] = {
            {"1970-01-01 00:00:01,5", 1500}, {"1970-01-01 00:00:02.12345", 2123},
            {"1970-01-01 00:01:00", 60'000}, {"1970-01-01 00:01:61", -1},
            {"1970-01-01 00:01-00", -1},     {"1970/01/02T00:01:00+01:00", 82'860'000},
            {"1970-02-30 00:01:00", -1},     {"1971-01-01 00:01:00", 31'536'060'000},
        };
        for (const auto& before : cases) {
            for (const auto& next : cases) {
                LogStampReader reader;
                for (auto [text, time] : {before, next}) {
                    LogStamp stamp;
                    QCOMPARE(reader.take(text, stamp) ? stamp.time : -1, time);
                }
            }
        }
    }

    void aKnownHeadingIsReadAsANewOneIs() {
        const std::vector<std::vector<std::string>> parts = {
            {"2026-12-18 00:00:00,100"},
            {" [myid:] - ", " [myid:2] - ", " "},
            {"INFO  ", "WARN  ", "ERROR ", ""},
            {"[main:", "[SyncThread:3:", "[QuorumPeer[myid=1](a@b):", "[main-SendThread(ash:2181):", "[:"},
            {"o.a.z.s.Part@1]", "o.a.z.s.Part@1234]", "o.a.z.Environment@98]", "ClientCnxn@7]", "Part]"},
            {" - ", " -", " -  - ", " "},
            {"LOOKING", "Client environment:a=b", "", "x (org.apache.zookeeper.server.Part)", "a@b] - c"}};
        const auto fieldsOf = [](const LogLine& l) {
            return std::tuple(l.type, l.writer, l.hasLevel, l.isWarning, l.isError, l.id, l.thread, l.logger,
                              l.message);
        };
        LogLineParser experienced;
        Prng random(5);
        for (int i = 0; i < 20'000; ++i) {
            std::string text;
            for (const auto& choices : parts)
                text += choices[static_cast<std::size_t>(random.below(std::ssize(choices)))];
            QVERIFY2(fieldsOf(experienced.parse(text)) == fieldsOf(LogLineParser().parse(text)), text.c_str());
        }
    }

    void aHeadingWithoutALevelLeavesNoTrace() {
        LogLineParser parser;
        const LogLine line = parser.parse("2026-12-18 00:00:00 [myid:7] [a:b.C@1] 2026-12-18 00:00:01 INFO [main] - x");
        QVERIFY(line.type == LogLine::Type::Record && line.message == "x");
        QVERIFY(line.id == kNoServer && line.thread == "main" && line.logger.empty());
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestLogScanning)
#include "tst_log_scanning.moc"
