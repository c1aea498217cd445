// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/comparison_panel.h"

#include "ui/bridge/trace_feed.h"
#include "ui/models/lens/lens.h"
#include "ui/widgets/branches/comparison_axis.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/for_class.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/shell/actions.h"
#include "ui/words/comparison/comparison_words.h"
#include "ui/words/text/branch_words.h"

#include <QBoxLayout>
#include <QDialog>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QMenu>
#include <QMouseEvent>
#include <QToolButton>
#include <QTreeWidget>

namespace zab {

/// Draws the differences as chips. The label's text serves screen readers, and is drawn if there are no chips.
class ComparisonPanel::Row : public ElidedLabel {
public:
    explicit Row(const Workbench& bench) : m_bench(bench) {
        setObjectName(QStringLiteral("differsNow"));
        setTextFormat(Qt::PlainText);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }
    void refresh() {
        m_differences = ComparisonWords::differences(m_bench.feed);
        setText(ComparisonWords::summary(m_bench.feed, m_differences));
        setFixedHeight(qRound(pixels() * kComparisonRowHeight));
        update();
    }
    const std::vector<DifferenceWords>& differences() const { return m_differences; }

protected:
    void paintEvent(QPaintEvent* event) override {
        const std::vector<ShapeGroup> all = chips();
        if (all.empty()) return ElidedLabel::paintEvent(event);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        m_painter.paint(painter, all);
    }
    void mousePressEvent(QMouseEvent* event) override {
        for (const ShapeGroup& chip : chips()) {
            if (!chip.bounds.contains(event->position())) continue;
            if (chip.target.server) m_bench.lens.select(Selection::ofServer(chip.target.server));
            if (chip.target.client) m_bench.lens.select(Selection::ofClient(chip.target.client));
        }
    }

private:
    int pixels() const { return fontInfo().pixelSize() + (m_bench.appearance.projector() ? 0 : 1); }
    std::vector<ShapeGroup> chips() const {
        return comparisonRowScene(m_differences, width(), m_bench.appearance.theme(), pixels());
    }

    Workbench m_bench;
    std::vector<DifferenceWords> m_differences;
    StagePainter m_painter;
};

ComparisonPanel::ComparisonPanel(const Workbench& bench, Actions& actions)
    : m_bench(bench),
      m_actions(actions),
      m_row(new Row(bench)),
      m_axis(new ComparisonAxis(bench)),
      m_all(new FrameButton),
      m_alignment(new FrameButton) {
    auto* upper = new QHBoxLayout;
    upper->addWidget(m_row, 1);
    upper->addWidget(m_all);
    auto* ways = new QVBoxLayout;
    ways->setSpacing(2);
    for (QAction* action : {&actions.action("compare.next"), &actions.action("compare.first")}) {
        auto* button = new FrameButton;
        button->setDefaultAction(action);
        ways->addWidget(button);
    }
    ways->addWidget(m_alignment);
    auto* lower = new QHBoxLayout;
    lower->setContentsMargins({});
    lower->addWidget(m_axis, 1);
    lower->addLayout(ways);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(10, 8, 10, 4);
    column->setSpacing(3);
    column->addLayout(upper);
    column->addLayout(lower);
    column->addStretch();
    m_alignment->setMenu(&actions.menu("compare.alignment"));
    connect(m_all, &QToolButton::clicked, this, &ComparisonPanel::openList);
    connect(&bench.feed, &TraceFeed::batchArrived, this, &ComparisonPanel::refresh);
    connect(&bench.appearance, &Appearance::themeChanged, this, &ComparisonPanel::refresh);
    connect(&bench.appearance, &Appearance::languageChanged, this, &ComparisonPanel::refresh);
    refresh();
}

void ComparisonPanel::refresh() {
    const std::optional<SideBySide>& comparison = m_bench.feed.progress().comparison;
    if (comparison) m_row->refresh();
    m_axis->refresh();
    m_all->setText(tr("Show all %1").arg(m_row->differences().size()));
    m_all->setToolTip(m_actions.action("compare.all").toolTip());
    m_alignment->setText(m_actions.menu("compare.alignment").title());
    if (m_list && comparison) fillList();
    else if (m_list) m_list->window()->close();
}

void ComparisonPanel::openList() {
    if (m_list) return m_list->activateWindow();
    auto* dialog = new QDialog(window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addActions({&m_actions.action("compare.next"), &m_actions.action("compare.first")});
    m_list = new QTreeWidget;
    showToClass(*m_list);
    m_list->setRootIsDecorated(false);
    m_list->setWordWrap(true);
    m_list->header()->setSectionResizeMode(QHeaderView::Stretch);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto* column = new QVBoxLayout(dialog);
    column->addWidget(m_list);
    column->addWidget(buttons);
    fillList();
    dialog->resize((QSize(60, 30) * fontInfo().pixelSize()).boundedTo(window()->size() * 0.9));
    dialog->show();
}

void ComparisonPanel::fillList() {
    const auto nameOf = [this](std::size_t side) {
        return ComparisonWords::of(side, publicBranchName(twinAt(m_bench.feed, side).progress().branch));
    };
    m_list->setAccessibleName(tr("Current differences"));
    m_list->window()->setWindowTitle(m_list->accessibleName());
    m_list->setHeaderLabels({m_list->accessibleName(), nameOf(0), nameOf(1)});
    int row = 0;
    for (const DifferenceWords& d : m_row->differences()) {  // the rows stay, and so does the reader's place
        QTreeWidgetItem* item =
            row < m_list->topLevelItemCount() ? m_list->topLevelItem(row) : new QTreeWidgetItem(m_list.data());
        item->setText(0, d.subject);
        item->setText(1, d.a);
        item->setText(2, d.b);
        ++row;
    }
    while (m_list->topLevelItemCount() > row) delete m_list->takeTopLevelItem(row);
}

}  // namespace zab
