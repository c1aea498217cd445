// SPDX-License-Identifier: GPL-3.0-or-later
// At random moments, the lab's questions have true answers. This program tries the second third of the seeds.
#include "tests/engine/teaching/quiz/random_quiz.h"

class TestRandomQuiz2 : public QObject {
    Q_OBJECT

private slots:
    void noQuestionIsRefuted() { zab::tests::RandomQuiz::verifyThird(2); }
};

QTEST_GUILESS_MAIN(TestRandomQuiz2)
#include "tst_random_quiz_2.moc"
