// SPDX-License-Identifier: GPL-3.0-or-later
// The details drawer: a short answer to "why?" first. State, events and ZooKeeper's source are folded below it.
#pragma once

#include "ui/details/explanation.h"
#include "ui/widgets/controls/text_drawer.h"

#include <QSet>
#include <QTimer>

class QLabel;

namespace zab {

class Shell;

class DetailsPanel : public TextDrawer {
    Q_OBJECT
public:
    explicit DetailsPanel(Shell& shell);

    const Inspection& inspection() const { return m_inspection; }
    /// The selection, or what is explained in its place when there is none.
    Selection subject() const;
    const Explanation& explanation() const { return m_explanation; }
    /// Does what a click on that link does, such as "fold:state".
    void follow(const QUrl& link);

signals:
    /// A section of the reference, such as "3.4".
    void sectionWanted(const QString& section);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refresh();
    QString html() const;
    QString fold(const char* name, const QString& title, const QString& content) const;
    QString stateHtml() const;
    QString eventsHtml() const;
    QString sourceHtml() const;
    void inspectRun(const Selection& subject);
    void inspectReal(const Selection& subject);

    Shell& m_shell;
    Inspection m_inspection;
    Explanation m_explanation;
    QSet<QString> m_unfolded;
    std::optional<QString> m_evidence;  ///< while a real ensemble is shown: the lines behind the subject
    QLabel* m_title;
    QTimer m_soon{this};
};

}  // namespace zab
