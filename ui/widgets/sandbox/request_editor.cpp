// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/request_editor.h"

#include "engine/script/language/script.h"
#include "engine/zookeeper/ops/create.h"
#include "engine/zookeeper/tree/paths.h"
#include "ui/drawing/theme/icons.h"
#include "ui/features/plans/request_plan.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QCheckBox>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QSpinBox>

#include <algorithm>

namespace zab {

RequestEditor::RequestEditor(Shell& shell, const HitTarget& card, const Draft& draft, const DataTree& tree)
    : CardPopover(shell, card, draft.isPathFixed ? Place::Over : Place::Beside),
      m_first(draft.request),
      m_additions(draft.additions),
      m_allowsTtl(shell.bench.client.scenario().ensemble.extendedTypes),
      m_path(new QLineEdit(QString::fromStdString(m_first.path()), this)),
      m_data(new QLineEdit(QString::fromStdString(m_first.data()), this)),
      m_send((new FrameButton)->asPrimary()),
      m_hint(new QLabel(this)),
      m_problem(new QLabel(this)) {
    setAccessibleName(draft.verb);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 6, 8, 6);
    column->setSpacing(6);
    const auto addRow = [column] {
        auto* row = new QHBoxLayout;
        column->addLayout(row);
        return row;
    };
    QBoxLayout* fields = addRow();
    addFields(*fields, draft);
    offerPaths(tree);
    if (isCreate(m_first.op())) {
        addCreators(*fields, *shell.bench.feed.view(), draft.creator);
        addKinds(*addRow());
    }
    if (m_first.op() == OpCode::SetData || m_first.op() == OpCode::Delete) addVersion(*addRow(), tree);
    FrameButton* cancel = FrameButton::closer();
    m_send->setObjectName(QStringLiteral("request.send"));
    m_send->setText(draft.verb);
    fields->addWidget(m_send);
    fields->addWidget(cancel);
    m_hint->setObjectName(QStringLiteral("soft"));
    m_problem->setObjectName(QStringLiteral("problem"));
    for (QLabel* label : {m_hint, m_problem}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        column->addWidget(label);
    }
    connect(cancel, &QAbstractButton::clicked, this, &CardPopover::dismiss);
    connect(m_send, &QAbstractButton::clicked, this, [this] {
        dismiss();
        emit accepted(request());
    });
    check();
}

void RequestEditor::addFields(QBoxLayout& row, const Draft& draft) {
    m_path->setObjectName(QStringLiteral("request.path"));
    m_data->setObjectName(QStringLiteral("request.value"));
    m_path->setAccessibleName(tr("Path"));
    m_data->setAccessibleName(tr("Value"));
    ensurePolished();
    const int em = fontInfo().pixelSize();
    if (draft.isPathFixed) {
        auto* name = new QLabel(fontMetrics().elidedText(shortNames(m_path->text()), Qt::ElideLeft, 14 * em));
        name->setObjectName(QStringLiteral("title"));
        name->setTextFormat(Qt::PlainText);
        row.addWidget(name);
    }
    for (QLineEdit* field : {m_path, m_data}) {
        field->setPlaceholderText(field->accessibleName());
        field->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
        field->setStyleSheet(QStringLiteral("QLineEdit { font-size: %1px; }").arg(em * 5 / 4));
        field->setMaximumHeight(3 * em);
        field->setMinimumWidth(6 * em);
        row.addWidget(field, field == m_path ? 3 : 2);
    }
    m_path->setHidden(draft.isPathFixed);
    m_data->setHidden(!isCreate(m_first.op()) && m_first.op() != OpCode::SetData);
    connect(m_path, &QLineEdit::textChanged, this, &RequestEditor::check);
    // Only the name of a new child is selected, but the user may type a whole path over it.
    const QString parent = m_path->text().left(m_path->text().lastIndexOf(QLatin1Char('/')) + 1);
    connect(m_path, &QLineEdit::textEdited, this, [this, parent](const QString& text) {
        if (text.startsWith(parent + QLatin1Char('/'))) m_path->setText(text.mid(parent.size()));
    });
}

void RequestEditor::addCreators(QBoxLayout& row, const ClusterView& view, ClientId chosen) {
    m_creator = new QComboBox;
    m_creator->setAccessibleName(tr("Client"));
    m_creator->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    m_creator->addItem(tr("by a new client"), 0);
    for (const ClientView& client : view.clients)
        if (RequestPlanner::takesCalls(client))
            m_creator->addItem(tr("by %1").arg(actorText(client.id)), client.id.value);
    m_creator->setCurrentIndex(std::max(0, m_creator->findData(chosen.value)));
    row.addWidget(m_creator);
}

void RequestEditor::addKinds(QBoxLayout& row) {
    m_kinds = new QButtonGroup(this);
    const std::pair<CreateMode, QString> kinds[] = {{CreateMode::Persistent, tr("Persistent")},
                                                    {CreateMode::Ephemeral, tr("Ephemeral")},
                                                    {CreateMode::Container, tr("Container")},
                                                    {CreateMode::Ttl, QStringLiteral("TTL")}};
    for (const auto& [kind, name] : kinds) {
        auto* button = new FrameButton;
        button->setText(name);
        button->setCheckable(true);
        button->setChecked(kind == CreateMode::Persistent);
        m_kinds->addButton(button, static_cast<int>(kind));
        row.addWidget(button);
    }
    m_ttlSeconds = new QSpinBox;
    m_ttlSeconds->setAccessibleName(tr("Time to live"));
    m_ttlSeconds->setRange(1, 3600);
    m_ttlSeconds->setValue(10);
    m_ttlSeconds->setSuffix(QStringLiteral(" s"));
    m_sequential = new QCheckBox(tr("Sequential"));
    m_sequential->setToolTip(tr("The leader appends a number to the name"));
    row.addWidget(m_ttlSeconds);
    row.addStretch();
    row.addWidget(m_sequential);
    connect(m_kinds, &QButtonGroup::idToggled, this, &RequestEditor::check);
    connect(m_sequential, &QAbstractButton::toggled, this, &RequestEditor::check);
}

void RequestEditor::addVersion(QBoxLayout& row, const DataTree& tree) {
    auto* expects = new QCheckBox(tr("Only if the version is"));
    expects->setObjectName(QStringLiteral("request.expects"));
    expects->setChecked(expectedVersion(m_first) >= 0);
    m_version = new QSpinBox;
    m_version->setObjectName(QStringLiteral("request.version"));
    m_version->setAccessibleName(expects->text());
    m_version->setRange(0, INT32_MAX);
    m_version->setMaximumWidth(6 * fontInfo().pixelSize());
    m_version->setEnabled(expects->isChecked());
    auto* present = new QLabel;
    present->setObjectName(QStringLiteral("soft"));
    row.addWidget(expects);
    row.addWidget(m_version);
    row.addWidget(present, 1);
    const auto showPresent = [this, present, tree] {
        const std::string path = request().path();
        const Znode* znode = isValidPath(path) ? tree.find(path) : nullptr;
        m_version->setValue(znode ? znode->version : 0);
        present->setText(znode ? tr("It is %1 now.").arg(znode->version) : QString());
    };
    showPresent();
    connect(m_path, &QLineEdit::textChanged, this, showPresent);
    connect(expects, &QAbstractButton::toggled, m_version, &QWidget::setEnabled);
    connect(expects, &QAbstractButton::toggled, this, &RequestEditor::check);
}

void RequestEditor::offerPaths(const DataTree& tree) {
    constexpr std::size_t kMostPaths = 24;  // those nearest to the root
    std::vector<std::string> paths{"/"};
    for (std::size_t i = 0; i < paths.size() && paths.size() < kMostPaths; ++i)
        for (const std::string& name : tree.children(paths[i]))
            if (paths.size() < kMostPaths) paths.push_back(joinPath(paths[i], name));
    std::ranges::sort(paths);
    auto* menu = new QMenu(this);
    for (const std::string& path : paths)
        menu->addAction(QString::fromStdString(path).replace(QLatin1Char('&'), QLatin1String("&&")), this,
                        [this, path] { m_path->setText(QString::fromStdString(path)); });
    QAction* list = m_path->addAction(coloredIcon(QStringLiteral("chevron-down")), QLineEdit::TrailingPosition);
    list->setText(tr("Choose a znode (↓)"));
    list->setShortcut(Qt::Key_Down);
    list->setShortcutContext(Qt::WidgetShortcut);
    m_data->addAction(list);
    list->setEnabled(!m_path->isHidden());
    connect(list, &QAction::triggered, this,
            [this, menu] { menu->popup(m_path->mapToGlobal(m_path->rect().bottomLeft())); });
}

void RequestEditor::begin() {
    open();
    QLineEdit* field = m_first.op() == OpCode::SetData ? m_data : m_path;
    const auto from = static_cast<int>(m_kinds ? field->text().lastIndexOf(QLatin1Char('/')) + 1 : 0);
    field->setFocus();
    field->setSelection(from, static_cast<int>(field->text().size()) - from);
}

ClientId RequestEditor::creator() const { return {m_creator ? m_creator->currentData().toInt() : 0}; }

CreateMode RequestEditor::mode() const {
    if (!m_kinds) return CreateMode::Persistent;
    const auto kind = static_cast<CreateMode>(m_kinds->checkedId());
    if (!m_sequential->isChecked() || kind == CreateMode::Container) return kind;
    if (kind == CreateMode::Ttl) return CreateMode::SequentialTtl;
    return kind == CreateMode::Ephemeral ? CreateMode::EphemeralSequential : CreateMode::PersistentSequential;
}

Request RequestEditor::request() const {
    const std::string path = m_path->isHidden() ? m_first.path() : typedPath(m_path->text().toStdString());
    const std::string data = m_data->text().toStdString();
    const std::int32_t version = m_version && m_version->isEnabled() ? m_version->value() : -1;
    if (!m_kinds) return expecting({m_first.op(), path, m_first.watch(), data}, version);
    const std::int64_t ttlMs = hasTtl(mode()) ? std::int64_t{1000} * m_ttlSeconds->value() : -1;
    return ops::Create{.op = createOp(mode()), .path = path, .data = data, .mode = mode(), .ttlMs = ttlMs};
}

QString RequestEditor::kindHint() const {
    if (isEphemeral(mode())) return tr("The znode is deleted when its client's session ends.");
    if (mode() == CreateMode::Container)
        return tr("The leader deletes the znode some time after its last child is deleted.");
    if (!hasTtl(mode())) return tr("The znode stays until a client deletes it.");
    return m_allowsTtl ? tr("The leader may delete the znode if it has no children and is unchanged for this long.")
                       : tr("This ensemble rejects TTL znodes, because extendedTypesEnabled is off.");
}

// The client library checks a sequential path with a digit after it, so such a path may end in a slash (§5.8).
void RequestEditor::check() {
    const Phrase problem = pathProblem(request().path() + (isSequential(mode()) ? "1" : ""));
    const bool showsProblem = !problem.empty() && !m_path->text().isEmpty();
    m_send->setEnabled(problem.empty());
    m_problem->setText(engineSentence(problem));
    m_problem->setVisible(showsProblem);
    const QString added = m_kinds || !problem.empty() ? QString() : m_additions(request());
    m_hint->setText(m_kinds ? kindHint() : tr("This request %1.").arg(added));
    m_hint->setVisible(m_kinds ? !showsProblem : !added.isEmpty());
    if (!m_kinds) return;
    m_sequential->setEnabled(mode() != CreateMode::Container);
    m_ttlSeconds->setVisible(hasTtl(mode()));
}

void RequestEditor::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) m_send->click();
    else CardPopover::keyPressEvent(event);
}

}  // namespace zab
