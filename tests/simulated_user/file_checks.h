// SPDX-License-Identifier: GPL-3.0-or-later
// ZabLab writes only the file that the user means, and goes on with what it has asked to save for.
#pragma once

#include "tests/simulated_user/gesture.h"

#include <QDateTime>
#include <QObject>

#include <map>

class QDialog;

namespace zab::tests {

class Computer;

class FileChecks : public QObject {
public:
    explicit FileChecks(const Computer& computer) : m_computer(computer) {}

    void watchNewWindow();
    void noteGesture(const Gesture& gesture);
    /// See WorkChecks::look().
    void look(bool hasRested);

private:
    /// This is the document's file, with its date when ZabLab last read or wrote it.
    struct OwnFile {
        QString path;
        std::optional<QDateTime> date;
    };
    /// This is what has happened since the last look.
    struct Doings {
        int gestures = 0;
        QString ownPath = {}, savedTo = {}, namedToSave = {}, namedToOpen = {};
        std::optional<bool> wasChangedElsewhere = {};
        bool wantsSave = false, wantsSaveAs = false, hasReplaced = false, hadOffer = false;
    };

    void watchDialog(QDialog& dialog);
    void checkOthersUnchanged();
    void checkSave() const;
    void checkOwnFile();
    void checkJournals();

    const Computer& m_computer;
    Doings m_done;
    OwnFile m_own;
    std::optional<OwnFile> m_ofKilled;
    std::map<QString, QDateTime> m_dates;
    bool m_mustGoOn = false, m_hasRecovered = false, m_hasNewFileState = false;
    /// A user who clicks twice is asked twice, and the first answer may take effect below the second question.
    bool m_hasGoneOnMeanwhile = false;
};

}  // namespace zab::tests
