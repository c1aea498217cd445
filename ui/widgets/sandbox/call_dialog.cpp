// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/call_dialog.h"

#include "engine/script/language/script.h"
#include "engine/zookeeper/tree/paths.h"
#include "ui/text/engine_text.h"
#include "ui/text/event_text.h"
#include "ui/theme/icons.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>

#include <algorithm>

namespace zab {

CallDialog::CallDialog(ClientId client, OpCode op, const std::string& path, QWidget* parent)
    : QDialog(parent), m_call{client, Request(op), {}}, m_path(new QLineEdit(QString::fromStdString(path))), m_data(new QLineEdit),
      m_ephemeral(new QCheckBox(tr("Ephemeral: deleted when the session ends"))), m_sequential(new QCheckBox(tr("Sequential: appends a number"))), m_problem(new QLabel),
      m_buttons(new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel)), m_form(new QFormLayout(this)) {
    setWindowTitle(titleOf(op).arg(actorText(client)));
    setAttribute(Qt::WA_DeleteOnClose);
    m_path->setPlaceholderText(QStringLiteral("/a"));
    m_path->setMinimumWidth(fontMetrics().averageCharWidth() * 36);
    m_form->addRow(tr("Znode path:"), m_path);
    m_form->addRow(tr("New data:"), m_data);
    m_form->setRowVisible(m_data, op == OpCode::SetData || op == OpCode::Create);
    for (QCheckBox* box : {m_ephemeral, m_sequential}) {
        m_form->addRow(box);
        m_form->setRowVisible(box, op == OpCode::Create);
    }
    m_problem->setTextFormat(Qt::PlainText);
    m_problem->setObjectName(QStringLiteral("problem"));
    m_problem->setWordWrap(true);
    m_form->addRow(m_problem);
    m_form->addRow(m_buttons);
    connect(m_path, &QLineEdit::textChanged, this, &CallDialog::check);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_buttons, &QDialogButtonBox::accepted, this, [this, op] {
        const std::string typed = typedPath(m_path->text().toStdString()), data = m_data->text().toStdString();
        const auto mode = static_cast<CreateMode>((m_ephemeral->isChecked() ? 1 : 0) + (m_sequential->isChecked() ? 2 : 0));
        m_call.request = op == OpCode::Create ? createRequest(typed, mode, data) : Request(op, typed, op == OpCode::Exists, data);
        emit chosen(m_call);
        accept();
    });
    if (op == OpCode::SetData && !path.empty()) m_data->setFocus();
    check();
}

QString CallDialog::titleOf(OpCode op) {
    switch (op) {
        case OpCode::Create: return tr("%1 creates a znode");
        case OpCode::SetData: return tr("%1 writes");
        case OpCode::Exists: return tr("%1 sets a watch");
        case OpCode::Delete: return tr("%1 deletes a znode");
        case OpCode::Sync: return tr("%1 requests a sync");
        default: return tr("%1 reads");
    }
}

void CallDialog::offer(const std::string& data, const DataTree& tree, QAction& option) {
    constexpr std::size_t kMostPaths = 24;   // those nearest to the root; all others have their menu in the tree
    m_data->setText(QString::fromStdString(data));
    (m_call.request.op() == OpCode::SetData ? m_data : m_path)->selectAll();
    std::vector<std::string> paths{"/"};
    for (std::size_t i = 0; i < paths.size() && paths.size() < kMostPaths; ++i)
        for (const std::string& name : tree.children(paths[i]))
            if (paths.size() < kMostPaths) paths.push_back(joinPath(paths[i], name));
    std::sort(paths.begin(), paths.end());
    auto* menu = new QMenu(this);
    for (const std::string& path : paths)
        menu->addAction(QString::fromStdString(path).replace(QLatin1Char('&'), QLatin1String("&&")), this, [this, path] { m_path->setText(QString::fromStdString(path)); });
    QAction* list = m_path->addAction(coloredIcon(QStringLiteral("chevron-down")), QLineEdit::TrailingPosition);
    list->setText(tr("Choose a znode (↓)"));
    list->setShortcut(Qt::Key_Down);
    connect(list, &QAction::triggered, this, [this, menu] { menu->popup(m_path->mapToGlobal(m_path->rect().bottomLeft())); });
    auto* box = new QCheckBox(option.text());
    box->setChecked(option.isChecked());
    box->setToolTip(option.toolTip());
    connect(box, &QCheckBox::toggled, &option, &QAction::setChecked);
    m_form->insertRow(m_form->rowCount() - 2, box);
    setTabOrder(m_sequential, box);
}

void CallDialog::check() {
    const Phrase problem = pathProblem(typedPath(m_path->text().toStdString()));
    m_problem->setText(m_path->text().isEmpty() ? QString() : engineSentence(problem));
    m_buttons->button(QDialogButtonBox::Ok)->setEnabled(problem.empty());
}

}  // namespace zab
