// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/help/legend_terms.h"

#include "ui/words/glossary/glossary.h"

#include <QCoreApplication>
#include <QGridLayout>
#include <QLabel>

namespace zab {

QWidget* makeLegendTerms() {
    auto* widget = new QWidget;
    auto* grid = new QGridLayout(widget);
    grid->setContentsMargins(0, 10, 0, 0);
    const auto strongLabel = [](const QString& text) {
        auto* label = new QLabel(text);
        QFont font = label->font();
        font.setWeight(QFont::Bold);
        label->setFont(font);
        return label;
    };
    grid->addWidget(strongLabel(QCoreApplication::translate("Glossary", "Terms")), 0, 0);
    int row = 0;
    for (const Term& term : glossary()) {
        auto* meaning = new QLabel(term.meaning());
        meaning->setWordWrap(true);
        grid->addWidget(strongLabel(term.name()), ++row, 0);
        grid->addWidget(meaning, row, 1);
    }
    grid->setColumnStretch(1, 1);
    return widget;
}

}  // namespace zab
