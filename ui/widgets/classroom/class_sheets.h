// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the page or dialog that the lecturer is showing to the class instead of the run. See showToClass().
#pragma once

#include <QPointer>
#include <QWidget>

namespace zab {

class Shell;

class ClassSheets : public QObject {
    Q_OBJECT

public:
    explicit ClassSheets(Shell& shell);

    /// Returns nullptr if the class should see the run.
    QWidget* shown() const;

signals:
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void turnTo(QWidget& window);
    void setDialogPart(QWidget* part);

    Shell& m_shell;
    QPointer<QWidget> m_ofDialog;
};

}  // namespace zab
