// SPDX-License-Identifier: GPL-3.0-or-later
// At random moments, the lab's questions about reads, sessions, watches and locks have true answers.
#include "tests/engine/teaching/quiz/random_quiz.h"

using namespace zab::tests;

class TestQuizClients : public QObject {
    Q_OBJECT

private slots:
    void noQuestionIsRefuted() { RandomQuiz::verifyThatNothingIsRefuted(QuizSubject::Clients); }
};

QTEST_GUILESS_MAIN(TestQuizClients)
#include "tst_quiz_clients.moc"
