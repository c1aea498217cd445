// SPDX-License-Identifier: GPL-3.0-or-later
// At random moments, the lab's questions about writes and logs have true answers.
#include "tests/engine/teaching/quiz/random_quiz.h"

using namespace zab::tests;

class TestQuizWrites : public QObject {
    Q_OBJECT

private slots:
    void noQuestionIsRefuted() { RandomQuiz::verifyThatNothingIsRefuted(QuizSubject::Writes); }
};

QTEST_GUILESS_MAIN(TestQuizWrites)
#include "tst_quiz_writes.moc"
