// SPDX-License-Identifier: GPL-3.0-or-later
// The same script saved by another editor, typed on another keyboard or pasted from a slide is read as the same, or refused for what is
// wrong with it.
#include "engine/script/language/script.h"

#include <QStringEncoder>
#include <QtTest>

using namespace zab;

namespace {

const QString kBase = QStringLiteral("# Who reads what was written?\n"
                                     "title \"Read – and written\"\n"
                                     "servers 3\n"
                                     "latency 500us jitter 0s\n"
                                     "loss 0.5%\n"
                                     "disk S1 log 1.1-1.5 1.7\n"
                                     "\n"
                                     "start all\n"
                                     "run until quiet\n"
                                     "C1 connect S1\n"
                                     "C2-C4 connect S2\n"
                                     "cut S1-S2 one-way\n"
                                     "run 2.5s\n"
                                     "C1 create /été \"Grüße 世界\" ephemeral\n"
                                     "expect znode /été \"Grüße 世界\" on S1 S2\n"
                                     "expect rule VoteNewerZxidWins\n"
                                     "say \"done\"");

/// The sentence for what cannot be read, or where it differs from the base.
QString read(const QByteArray& bytes) {
    const auto parsed = parseScript(bytes.toStdString(), "t.lab");
    if (const auto* error = std::get_if<ScriptError>(&parsed)) return QString::fromStdString(error->text());
    const Script script = std::get<Script>(parsed), base = std::get<Script>(parseScript(kBase.toStdString(), "base.lab"));
    if (script.title != base.title || script.scenario != base.scenario) return "the set-up differs";
    for (std::size_t i = 0; i < std::max(script.statements.size(), base.statements.size()); ++i)
        if (i >= script.statements.size() || i >= base.statements.size() || script.statements[i].what != base.statements[i].what) return QString("command %1 differs").arg(i + 1);
    return {};
}

QByteArray saved(const QString& text, QStringConverter::Encoding encoding, bool mark = true) {
    return QStringEncoder(encoding, mark ? QStringConverter::Flag::WriteBom : QStringConverter::Flag::Default).encode(text);
}

/// Outside quotes and paths, as somebody types it who does not switch the keyboard back.
QString fullWidth(const QString& text) {
    QString out;
    bool quoted = false, path = false;
    for (const QChar c : text) {
        if (c == QLatin1Char('"')) quoted = !quoted;
        if (c == QLatin1Char('/')) path = true;
        if (c.isSpace()) path = false;
        const bool stays = path || (quoted && c != QLatin1Char('"')) || c.unicode() <= 0x20 || c.unicode() > 0x7e;
        out += stays ? c : QChar(c.unicode() + 0xfee0);
    }
    return out;
}

}  // namespace

class TestSpelling : public QObject {
    Q_OBJECT

private slots:
    void isReadAsTheSame_data() {
        QTest::addColumn<QByteArray>("bytes");
        const auto row = [](const char* name, const QByteArray& bytes) { QTest::newRow(name) << bytes; };
        const auto with = [](const char* before, const char* after) {
            QString text = kBase;
            if (!text.contains(QString::fromUtf8(before))) qFatal("the base has no '%s'", before);
            return text.replace(QString::fromUtf8(before), QString::fromUtf8(after)).toUtf8();
        };
        const QString windows = QString(kBase).replace("\n", "\r\n");
        row("UTF-8 with a mark", saved(kBase, QStringConverter::Utf8));
        row("CR and LF", windows.toUtf8());
        row("CR alone", QString(kBase).replace("\n", "\r").toUtf8());
        row("lines of a slide", QString(kBase).replace("\n", "\v").toUtf8());
        row("separators of Unicode", QString(kBase).replace('\n', QChar(0x2028)).toUtf8());
        row("filled up with NUL", kBase.toUtf8() + QByteArray(100, '\0'));
        row("the end of a file in DOS", kBase.toUtf8() + "\r\n\x1a");
        row("two files in one", with("start all", "\uFEFFstart all"));
        row("capitals", with("servers 3", "SERVERS 3").replace("start all", "START ALL").replace("run until quiet", "Run Until quiet"));
        row("names in small letters", with("VoteNewerZxidWins", "votenewerzxidwins"));
        row("ids in small letters", with("C1 connect S1", "c1 connect s1").replace("C2-C4", "c2-c4").replace("S1-S2", "s1-s2"));
        row("units in capitals", with("2.5s", "2.5S").replace("500us", "500US"));
        row("units written out", with("2.5s", "2.5sec"));
        row("blanks that do not break", with("servers 3", "servers\u00a03").replace("run 2.5s", "run\u202f2.5\u00a0s"));
        row("a unit that stands apart", with("2.5s", "2.5 s").replace("0.5%", "0.5 %").replace("500us", "500 us"));
        row("blanks of a Chinese keyboard", with("start all", "\u3000start\u3000all\u3000"));
        row("tabs", with("start all", "\tstart\tall\t"));
        row("what is not seen", with("servers 3", "servers 3\u200b").replace("S1 S2", "\u200eS1\u200f S2\u2060"));
        row("full-width", fullWidth(kBase).toUtf8());
        row("typographic quotes", with("\"done\"", "“done”"));
        row("German quotes", with("\"done\"", "„done“"));
        row("French quotes", with("\"done\"", "«done»"));
        row("corner brackets", with("\"done\"", "「done」"));
        row("single quotes", with("\"done\"", "'done'"));
        row("commas", with("S1 S2", "S1, S2").replace("1.5 1.7", "1.5,1.7"));
        row("commas of a Chinese keyboard", with("S1 S2", "S1，S2").replace("1.5 1.7", "1.5、1.7"));
        row("a semicolon", with("C1 connect S1", "C1 connect S1;").replace("start all", "start all；"));
        row("a colon", with("servers 3", "servers: 3").replace("title ", "title："));
        row("an equals sign", with("servers 3", "servers = 3"));
        row("a full stop", with("start all", "Start all.").replace("run until quiet", "run until quiet。"));
        row("dashes", with("1.1-1.5", "1.1–1.5").replace("S1-S2", "S1−S2").replace("C2-C4", "C2—C4").replace("one-way", "one‑way"));
        row("waves", with("1.1-1.5", "1.1～1.5").replace("S1-S2", "S1〜S2"));
        row("a colon behind a client", with("C1 connect", "C1：connect").replace("C1 create", "C1:create"));
        row("a path before Chinese signs", with("/été \"Grüße 世界\" ephemeral", "/été，“Grüße 世界”，ephemeral。").replace("/été \"", "/été“").replace("世界\" on", "世界” on"));
        row("a path before a comma", with("create /été \"", "create /été, \""));
        row("an exclamation mark", with("start all", "start all！"));
        row("Chinese numbering", with("start all", "一、start all").replace("C1 connect", "（2）C1 connect").replace("run until", "③ run until"));
        row("micro", with("500us", "500µs"));
        row("mu", with("500us", "500μs"));
        row("bullets", with("start all", "• start all").replace("C1 connect", "- C1 connect").replace("run until", "\uf0b7\trun until"));
        row("prompts", with("start all", "> start all").replace("C1 connect", "$ C1 connect"));
        QByteArray numbered, ruled;
        int n = 0;
        for (const QString& line : kBase.split('\n')) {
            numbered += QByteArray::number(++n).rightJustified(4) + "  " + line.toUtf8() + '\n';
            ruled += QByteArray::number(n) + " | " + line.toUtf8() + '\n';
        }
        row("line numbers", numbered);
        row("line numbers with a rule", ruled);
    }
    void isReadAsTheSame() {
        QFETCH(QByteArray, bytes);
        QCOMPARE(read(bytes), QString());
    }

    void isRefusedForWhatItIs_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("sentence");
        const auto row = [](const char* name, const QByteArray& bytes, const char* sentence) { QTest::newRow(name) << bytes << QString::fromUtf8(sentence); };
        constexpr const char* encoding = ": this file is not UTF-8 text: save it as plain text with UTF-8 encoding";
        const auto at = [&](const char* place) { return (QByteArray("t.lab:") + place + encoding); };
        row("GBK", "servers 3\nstart all\nsay \"\xc8\xd5\xb1\xbe\"\n", at("3:6"));
        row("GBK, behind another mistake", "title \xc8\xd5\xb1\xbe\nservers 3\n", at("1:7"));
        row("Windows-1252", "servers 3\ntitle \"gr\xf6\xdf\x65r\"\nstart all\n", at("2:10"));
        constexpr const char* notPlain = "t.lab:1:1: this file is not plain text: save it as plain text with UTF-8 encoding";
        row("RTF", "{\\rtf1\\ansi servers 3}", notPlain);
        row("a document", QByteArray("PK\x03\x04\x14\0\0\0", 8), notPlain);
        row("UTF-16 without a mark", saved(kBase, QStringConverter::Utf16LE, false), at("1:2"));
        row("a comma in a number", "servers 3\nrun 2,5s\n", "t.lab:2:6: numbers cannot contain commas: write 10000ms or 2.5s");
        row("a Chinese comma in a number", "servers 3\nrun 2，5s\n", "t.lab:2:6: numbers cannot contain commas: write 10000ms or 2.5s");
        row("two commands in a line", "servers 3\nstart all; run 2s\n", "t.lab:2:10: only one command is allowed per line: move the text after ';' to a new line");
        row("quotes of two kinds", "servers 3\nsay “done\"\n", "t.lab:2:5: this string starts with “ and ends with \": the quotes must match");
        row("quotes of two kinds, the other way", "servers 3\nsay \"done”\n", "t.lab:2:5: this string starts with \" and ends with ”: the quotes must match");
        row("no closing quote", "servers 3\nsay “done\n", "t.lab:2:5: this string has no closing quote");
        row("a misspelt first line", "sevrers 3\nstart all\n", "t.lab:1:1: expected a command (such as start, crash, cut, run, expect, or say) or a client (such as C1), found 'sevrers'");
        row("an ellipsis", "servers 3\ndisk S1 …\n", "t.lab:2:9: expected accepted, current, current-tmp, zxid, log, snapshot, no-snapshot, torn, damaged or new, found '…'");
    }
    void isRefusedForWhatItIs() {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, sentence);
        QCOMPARE(read(bytes), sentence);
    }

    void textStaysLetterForLetter() {
        const QString text = QStringLiteral("  “a”, 'b'；ｃ – 2,5s\u00a0µ\u200b\u2028… #；");
        const auto parsed = parseScript(QStringLiteral("servers 3\nC1 create \"/%1\" \"%1\"\nC1 create /ａ，b–µ").arg(text).toStdString(), "t.lab");
        QVERIFY2(std::holds_alternative<Script>(parsed), std::holds_alternative<ScriptError>(parsed) ? std::get<ScriptError>(parsed).text().c_str() : "");
        const auto requestOf = [&](std::size_t i) { return std::get<ClientCall>(std::get<Command>(std::get<Script>(parsed).statements.at(i).what)).request; };
        QCOMPARE(QString::fromStdString(requestOf(0).data()), text);
        QCOMPARE(QString::fromStdString(requestOf(0).path()), "/" + text);
        QCOMPARE(QString::fromStdString(requestOf(1).path()), QStringLiteral("/ａ，b–µ"));   // a path without quotes keeps its letters, too
    }
};

QTEST_APPLESS_MAIN(TestSpelling)
#include "tst_spelling.moc"
