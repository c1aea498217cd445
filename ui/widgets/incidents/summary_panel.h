// SPDX-License-Identifier: GPL-3.0-or-later
// The side drawer with an incident's summary. A click on a statement goes to its moment and shows its lines.
#pragma once

#include "ui/widgets/controls/text_drawer.h"
#include "ui/words/incidents/summary.h"

namespace zab {

class FrameButton;
class Shell;

class SummaryPanel : public TextDrawer {
    Q_OBJECT
public:
    explicit SummaryPanel(Shell& shell);

    /// `omitted`: how many events the views leave out.
    void setSummary(real::Summary summary, std::size_t omitted);
    [[nodiscard]] const real::Summary& summary() const { return m_summary; }
    /// Does what a click on that link does, such as "finding:3".
    void follow(const QUrl& link);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refresh();
    [[nodiscard]] QString findingHtml(const real::SummaryLine& finding, int number) const;
    [[nodiscard]] const real::SummaryLine* findingAt(int number) const;

    Shell& m_shell;
    real::Summary m_summary;
    std::size_t m_omitted = 0;
    int m_opened = -1;  ///< the finding whose lines are shown
    FrameButton* m_copy;
};

}  // namespace zab
