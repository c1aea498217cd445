// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/branches/stop_picker.h"

#include "ui/features/course/lecture_course.h"

#include <QDialogButtonBox>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QVBoxLayout>

namespace zab {

StopPicker::StopPicker(const LectureOutline& outline, QWidget* parent) : QDialog(parent), m_list(new QListWidget) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Add lessons or claims"));
    auto* search = new QLineEdit;
    search->setPlaceholderText(tr("Filter"));
    search->setAccessibleName(search->placeholderText());
    search->setClearButtonEnabled(true);
    m_list->setAccessibleName(windowTitle());
    m_list->setWordWrap(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QStringList ids;
    for (const CourseLesson* lesson : storiesAndLessons()) ids << idOf(lesson);
    addSection(tr("Lessons"), ids, outline);
    for (const GuideTopic section : sectionsOfNote()) {
        ids.clear();
        for (const GuideEntry* claim : claimsOfNote(section)) ids << idOf(claim);
        addSection(tr("Study note: %1").arg(guideTopicTitle(section)), ids, outline);
    }
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
    QPushButton* add = buttons->addButton(tr("Add"), QDialogButtonBox::AcceptRole);
    add->setEnabled(false);
    add->setDefault(true);
    auto* column = new QVBoxLayout(this);
    for (QWidget* row : std::initializer_list<QWidget*>{search, m_list, buttons}) column->addWidget(row);

    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(search, &QLineEdit::textChanged, this, &StopPicker::showOnly);
    connect(m_list, &QListWidget::itemChanged, this, [this, add](const QListWidgetItem* item) {
        const LectureStop stop{item->data(Qt::UserRole).toString().toStdString()};
        std::erase(m_chosen, stop);
        if (item->checkState() == Qt::Checked) m_chosen.push_back(stop);
        add->setEnabled(!m_chosen.empty());
        add->setText(m_chosen.empty() ? tr("Add") : tr("Add %1").arg(m_chosen.size()));
    });
    // The whole row is the check box. Qt has changed the state already if the click was on the box itself.
    auto pressed = std::make_shared<Qt::CheckState>();
    connect(m_list, &QListWidget::itemPressed, this,
            [pressed](const QListWidgetItem* item) { *pressed = item->checkState(); });
    connect(m_list, &QListWidget::itemClicked, this, [pressed](QListWidgetItem* item) {
        if (item->flags().testFlag(Qt::ItemIsUserCheckable))
            item->setCheckState(*pressed == Qt::Checked ? Qt::Unchecked : Qt::Checked);
    });
}

void StopPicker::addSection(const QString& heading, const QStringList& ids, const LectureOutline& outline) {
    (new QListWidgetItem(heading, m_list))->setFlags(Qt::NoItemFlags);
    for (const QString& id : ids) {
        const LectureStop stop{id.toStdString()};
        if (std::ranges::count(outline, stop.builtIn, &LectureStop::builtIn) > 0) continue;
        auto* item = new QListWidgetItem(titleOf(stop), m_list);
        item->setData(Qt::UserRole, id);
        item->setCheckState(Qt::Unchecked);
    }
}

// A heading that has the words shows its whole section.
void StopPicker::showOnly(const QString& words) {
    QListWidgetItem* heading = nullptr;
    const auto matches = [&words](const QListWidgetItem* item) {
        return item->text().contains(words.trimmed(), Qt::CaseInsensitive);
    };
    for (int row = 0; row < m_list->count(); ++row) {
        QListWidgetItem* item = m_list->item(row);
        if (!heading || item->flags() == Qt::NoItemFlags) heading = item;
        item->setHidden(!matches(item) && !matches(heading));
        if (!item->isHidden()) heading->setHidden(false);
    }
}

}  // namespace zab
