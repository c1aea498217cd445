// SPDX-License-Identifier: GPL-3.0-or-later
// At random moments, the lab's questions have true answers. This program tries the first third of the seeds.
#include "tests/engine/teaching/quiz/random_quiz.h"

class TestRandomQuiz1 : public QObject {
    Q_OBJECT

private slots:
    void noQuestionIsRefuted() { zab::tests::RandomQuiz::verifyThird(1); }
};

QTEST_GUILESS_MAIN(TestRandomQuiz1)
#include "tst_random_quiz_1.moc"
