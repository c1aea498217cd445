// SPDX-License-Identifier: GPL-3.0-or-later
// At random moments, the lab's questions have true answers. This program tries the last third of the seeds.
#include "tests/engine/teaching/quiz/random_quiz.h"

class TestRandomQuiz3 : public QObject {
    Q_OBJECT

private slots:
    void noQuestionIsRefuted() { zab::tests::RandomQuiz::verifyThird(3); }
};

QTEST_GUILESS_MAIN(TestRandomQuiz3)
#include "tst_random_quiz_3.moc"
