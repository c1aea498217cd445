// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the window open after a failed check in its thread. Only a program that a person uses turns it on, so the same
// check still ends a test or an export.
#pragma once

#include <QObject>

#include <exception>

namespace zab {

class SafetyNet : public QObject {
    Q_OBJECT
public:
    static SafetyNet& shared();

    void setOn(bool isOn) { m_isOn = isOn; }
    /// Returns false if a check has failed in `work`. Qt's widgets do not clean up after an exception, so this belongs
    /// as close to ZabLab's own code as possible.
    template <class Work>
    static bool run(const Work& work) {
        if (!shared().m_isOn) return work(), true;
        try {
            return work(), true;
        } catch (const std::exception& error) {
            emit shared().caught(QString::fromUtf8(error.what()));
            return false;
        }
    }

signals:
    /// It may come in the middle of painting, so connect to it with a queue.
    void caught(const QString& what);

private:
    bool m_isOn = false;
};

}  // namespace zab
