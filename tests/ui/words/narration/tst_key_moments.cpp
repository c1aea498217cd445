// SPDX-License-Identifier: GPL-3.0-or-later
// What stays of a range that is too long, and which of its moments get a picture.
#include "ui/words/narration/key_moments.h"

#include <QTest>

#include <numeric>

using namespace zab;

class TestKeyMoments : public QObject {
    Q_OBJECT

    /// A letter for each weight: detail, call, error, fault, outcome.
    static constexpr std::string_view kLetters = "_dcefo";

    static std::vector<KeyMoment> momentsOf(std::string_view letters) {
        std::vector<KeyMoment> moments;
        for (const char letter : letters)
            moments.push_back({{std::ssize(moments)}, static_cast<KeyMoment::Weight>(kLetters.find(letter))});
        return moments;
    }
    /// A gap as "(moments/errors)".
    static QString shortenedTo(std::size_t most, std::string_view letters) {
        QString out;
        for (const KeyMoment& m : shortened(momentsOf(letters), most))
            out += m.leftOut > 0 ? QStringLiteral("(%1/%2)").arg(m.leftOut).arg(m.errors)
                                 : QString(QChar(kLetters[static_cast<std::size_t>(m.weight)]));
        return out;
    }
    static QString picturesOf(std::size_t most, std::string_view letters) {
        std::vector<std::size_t> places(letters.size());
        std::iota(places.begin(), places.end(), 0);
        QString out(std::ssize(letters), '.');
        for (const std::size_t place : weightiest(momentsOf(letters), places, most))
            out[static_cast<qsizetype>(place)] = QChar(letters[place]);
        return out;
    }

private slots:
    void whatFitsStaysWhole() { QCOMPARE(shortenedTo(8, "dcdcefod"), "dcdcefod"); }
    void faultsAndErrorsStayInTheMiddle() { QCOMPARE(shortenedTo(8, "dcccfccecodd"), "dc(2/0)f(2/0)e(1/0)odd"); }
    void errorsThatAreTooManyAreCounted() { QCOMPARE(shortenedTo(8, "cceceefeecdd"), "cc(4/3)f(3/2)dd"); }
    void theLastFaultStaysAmongTooManyOutcomes() { QCOMPARE(shortenedTo(8, "fofofofofofofof"), "fo(11/0)of"); }

    void theWeightiestGetThePictures() { QCOMPARE(picturesOf(3, "ddcfdeod"), "...f.eo."); }
    void picturesOfOneWeightAreSpreadEvenly() { QCOMPARE(picturesOf(3, "ddddodddd"), "...do...d"); }
    void aGapGetsNoPicture() { QCOMPARE(picturesOf(9, "d_d"), "d.d"); }
};

QTEST_GUILESS_MAIN(TestKeyMoments)
#include "tst_key_moments.moc"
