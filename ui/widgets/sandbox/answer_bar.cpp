// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/answer_bar.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QShortcut>

#include <algorithm>

namespace zab {
namespace {

/// The first is too short for any timeout, the second long enough for all.
constexpr SimTime kShortPatience = sec(1), kLongPatience = sec(60);
constexpr SimTime kAnswerStride = msec(5);

}  // namespace

AnswerBar::AnswerBar(const Workbench& bench, QWidget* parent) : Card(parent), m_bench(bench), m_text(new QLabel), m_offer(new QToolButton), m_close(new QToolButton) {
    m_text->setTextFormat(Qt::PlainText);
    m_text->setWordWrap(true);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_offer->setObjectName(QStringLiteral("offer"));
    auto* row = new QHBoxLayout;
    row->addWidget(m_text, 1);
    for (QToolButton* button : {m_offer, m_close}) {
        button->setProperty("plain", true);
        row->addWidget(button);
    }
    column()->setContentsMargins(10, 4, 10, 4);
    column()->addLayout(row);
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter}) connect(new QShortcut(QKeySequence(Qt::CTRL | key), m_offer), &QShortcut::activated, m_offer, &QToolButton::click);
    connect(m_offer, &QToolButton::clicked, this, &AnswerBar::takeOffer);
    connect(m_close, &QToolButton::clicked, this, &AnswerBar::dismiss);
    connect(&bench.client, &LabClient::runOpened, this, &AnswerBar::dismiss);
    connect(&bench.client, &LabClient::asked, this, [this] { m_way.reset(); });  // a person has taken over
    connect(&bench.feed, &TraceFeed::batchArrived, this, &AnswerBar::onBatch);
    connect(&bench.feed, &TraceFeed::eventsUndone, this, [this](EventId size) {
        if (m_errand && m_given && !m_errand->undo(size)) dismiss();
    });
    connect(&bench.feed, &TraceFeed::noticed, this, [this](const Notice& notice) {
        if (notice.kind == Notice::Kind::Refused && !m_given) dismiss();  // the narration says why
    });
    connect(&bench.appearance, &Appearance::themeChanged, this, &AnswerBar::fitFont);
    m_close->setText(tr("Close"));
    hide();
}

void AnswerBar::send(const std::vector<Command>& commands, bool toAnswer) {
    m_errand.emplace(commands.back(), m_bench.feed.trace().size());
    m_given = false;
    m_toAnswer = toAnswer;
    for (const Command& command : commands) m_bench.client.execute(command);
    if (toAnswer && !m_bench.feed.progress().playing) m_way = Way{kShortPatience, {}};
}

void AnswerBar::dismiss() {
    m_errand.reset();
    m_way.reset();
    m_text->clear();
    hide();
}

void AnswerBar::onBatch() {
    if (!m_errand || m_bench.feed.waits()) return;
    m_given = true;
    m_errand->follow(m_bench.feed.trace(), *m_bench.feed.view());
    if (m_way) advance();
    else showErrand();
}

/// A stride a frame, each longer than the last: the packets are seen to travel, and a server that lags still lags at the end.
/// One short stride follows the answer, for the COMMITs and notifications that went out with it.
void AnswerBar::advance() {
    const Way way = *m_way;
    const bool answered = m_errand->isAnswered(*m_bench.feed.view());
    RunUntil stride;
    stride.time = answered ? kAnswerStride : std::min(way.left, std::max(kAnswerStride, usec(way.passed.us / 4)));
    m_bench.client.runAtOnce({0, {}, stride});
    if (!answered && stride.time < way.left) m_way = Way{way.left - stride.time, way.passed + stride.time};
}

void AnswerBar::takeOffer() {
    if (!m_errand) return;
    if (const std::vector<Command> calls = m_errand->remedy(*m_bench.feed.view()); !calls.empty()) return send(calls, m_toAnswer);
    m_bench.client.pause();
    m_way = Way{kLongPatience, {}};
}

void AnswerBar::showErrand() {
    const ClusterView& view = *m_bench.feed.view();
    const std::size_t missing = m_errand->remedy(view).size();
    if (missing == 0) m_offer->setText(tr("Run to the answer (Ctrl+Enter)"));
    else m_offer->setText(missing == 1 ? tr("Create it (Ctrl+Enter)") : tr("Create it and its parents (Ctrl+Enter)"));
    m_offer->setVisible(missing > 0 || !m_errand->isAnswered(view));
    const QString words = m_errand->words(view);
    if (words == text()) return;
    m_text->setText(words);
    show();
    emit said(words);
}

void AnswerBar::fitFont() { setRoomFont(*this, m_bench.appearance.theme(), *window(), QStringLiteral("QLabel { font-weight: 700; }")); }

void AnswerBar::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    fitFont();
}

void AnswerBar::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) {
        m_close->setText(tr("Close"));
        if (m_errand && m_given) showErrand();
    }
    Card::changeEvent(event);
}

}  // namespace zab
