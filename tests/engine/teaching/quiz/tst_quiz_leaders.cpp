// SPDX-License-Identifier: GPL-3.0-or-later
// At random moments, the lab's questions about elections and quorums have true answers.
#include "tests/engine/teaching/quiz/random_quiz.h"

using namespace zab::tests;

class TestQuizLeaders : public QObject {
    Q_OBJECT

private slots:
    void noQuestionIsRefuted() { RandomQuiz::verifyThatNothingIsRefuted(QuizSubject::Leaders); }
};

QTEST_GUILESS_MAIN(TestQuizLeaders)
#include "tst_quiz_leaders.moc"
