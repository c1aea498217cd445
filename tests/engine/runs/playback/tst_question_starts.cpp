// SPDX-License-Identifier: GPL-3.0-or-later
// Where a question starts that the lecturer has typed after its result.
#include "engine/runs/document/result_choices.h"
#include "engine/runs/playback/own_questions.h"
#include "tests/engine/script_of.h"

#include <QTest>

using namespace zab;
using namespace zab::tests;

class TestQuestionStarts : public QObject {
    Q_OBJECT

private slots:
    // Next goes to this place. If it lay at the end of time, the saved file could not be opened again.
    void aQuestionAboutTheVeryFirstEventStartsWithTheRun() {
        OwnPlayer run(scriptOf("servers 5\ncut S3-S4\n"));
        QVERIFY(run.play());
        const Trace& trace = run.own.trace();
        const Verdict* verdict = trace.lastVerdict(trace.size());
        QVERIFY(verdict);
        BranchInfo branch;
        branch.choices = {{.at = placeOf(*verdict), .title = "Does anything change?"}};
        const std::vector<OwnQuestion> questions = ownQuestionsOf(resultsOf(trace, 0, branch), trace, branch);
        QCOMPARE(questions.size(), 1U);
        QVERIFY(questions.front().start == RunPlace());
    }
};

QTEST_GUILESS_MAIN(TestQuestionStarts)
#include "tst_question_starts.moc"
