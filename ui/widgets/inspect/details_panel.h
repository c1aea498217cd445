// SPDX-License-Identifier: GPL-3.0-or-later
// The details drawer: a short answer to "why?" first. State, events and ZooKeeper's source are folded below it.
#pragma once

#include "ui/widgets/controls/text_drawer.h"
#include "ui/widgets/inspect/answer_page.h"
#include "ui/words/details/inspection.h"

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
    /// The selection, or the newest decision when there is none.
    Selection subject() const;
    const AnswerPage& answers() const { return m_answers; }
    /// Does what a click on that link does, such as "fold:state".
    void follow(const QUrl& link);

signals:
    /// A section of the reference, such as "3.4".
    void sectionWanted(const QString& section);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void refresh();
    void showPage(bool keepsPlace);
    int textPixels() const;
    QString html() const;
    QString reasonHtml() const;
    QString foldsHtml(bool isStateOpen) const;
    /// The events that led to the answer of a lesson's question, if that is what is selected; else nullptr.
    const std::vector<EventId>* storyOfAnswer() const;
    QString stateHtml() const;
    QString eventsHtml() const;
    QString sourceHtml() const;
    void inspectRun(const Selection& subject);
    void inspectReal(const Selection& subject);

    Shell& m_shell;
    Inspection m_inspection;
    AnswerPage m_answers;
    QSet<QString> m_unfolded;
    std::optional<QString> m_evidence;  ///< while a real ensemble is shown: the lines behind the subject
    QLabel* m_title;
    QTimer m_soon{this};
};

}  // namespace zab
