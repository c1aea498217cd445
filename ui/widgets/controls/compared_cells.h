// SPDX-License-Identifier: GPL-3.0-or-later
// What the panels share that show two branches.
#pragma once

#include "ui/bridge/trace_feed.h"
#include "ui/models/compared_model.h"
#include "ui/widgets/controls/appearance.h"

#include <QPainter>
#include <QStyledItemDelegate>

#include <array>

namespace zab {

/// The views of A and of B; while nothing is compared, the shown one twice.
inline std::array<std::shared_ptr<const ClusterView>, 2> comparedViews(const TraceFeed& feed) {
    const Progress& p = feed.progress();
    if (!p.comparison) return {feed.view(), feed.view()};
    if (p.branch.id < p.comparison->beside) return {feed.view(), feed.beside().view()};
    return {feed.beside().view(), feed.view()};
}

/// Yellow under the cells of a ComparedModel that differ: under a style sheet a view ignores Qt::BackgroundRole.
class ComparedCells : public QStyledItemDelegate {
public:
    ComparedCells(const Appearance& appearance, QObject* parent)
        : QStyledItemDelegate(parent), m_appearance(appearance) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const QVariant differs = index.data(ComparedModel::DiffersRole);
        QStyleOptionViewItem cell = option;
        if (differs.isValid()) cell.state &= ~QStyle::State_Selected;  // which is yellow too
        if (differs.toBool()) painter->fillRect(option.rect, m_appearance.theme().color(Ink::Highlight));
        QStyledItemDelegate::paint(painter, cell, index);
    }

private:
    const Appearance& m_appearance;
};

}  // namespace zab
