// SPDX-License-Identifier: GPL-3.0-or-later
// The limits of a record, which are too large to reach from outside. tests/clients has all other tests of zab serve.
#include "engine/core/base/phrases.h"
#include "engine/runtime/serve/serving.h"
#include "tests/engine/script_of.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace zab;
using namespace zab::tests;

namespace {

class TestServing : public QObject {
    Q_OBJECT
private slots:
    void aFullRecordEndsAtAWholeLineAndServingContinues() {
        for (const bool limitsBytes : {false, true}) {
            const QTemporaryDir folder;
            ServingOptions options;
            options.script = scriptOf("servers 3\n");
            options.gateway.firstPort = 0;
            options.record = folder.filePath("record.lab");
            if (limitsBytes) options.mostRecordBytes = 1000;
            else options.mostRecordCommands = 5;
            std::vector<Phrase> warnings;
            Serving serving(options);
            connect(&serving, &Serving::warns, [&warnings](const Phrase& what) { warnings.push_back(what); });
            QVERIFY(serving.start().empty());
            for (int i = 0; i < 100; ++i) QVERIFY(serving.execute(FreezeServer{ServerId{1}, i % 2 == 0}).empty());
            QVERIFY(serving.finish().empty());
            QVERIFY(warnings == std::vector<Phrase>{say::recordIsFull});
            QFile file(options.record);
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray text = file.readAll();
            QVERIFY(text.endsWith('\n'));
            QVERIFY(!scriptOf(text.toStdString()).statements.empty());
            const qsizetype commands = text.count("\nat ");
            QVERIFY2(limitsBytes ? text.size() > 900 && text.size() <= 1000 : commands == 5, text.constData());
        }
    }
};

}  // namespace

QTEST_GUILESS_MAIN(TestServing)
#include "tst_serving.moc"
