// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/narration_strip.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/models/narration.h"
#include "ui/models/twin_words.h"
#include "ui/text/engine_text.h"
#include "ui/text/event_text.h"
#include "ui/widgets/branches/what_if.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/elided_label.h"

#include <QAction>
#include <QCoreApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QRegularExpression>
#include <QToolButton>

#include <algorithm>

namespace zab {
namespace {

constexpr QChar kNoBreak(0x2060);

bool isSmall(int windowHeight) { return windowHeight < 640; }   // where every line is taken from the stage

/// Of a question with its setting, the question alone.
QString lastSentenceOf(const QString& text) {
    static const QRegularExpression end(QStringLiteral("\\. |\u3002"));
    return text.section(end, -1, -1, QString::SectionSkipEmpty);
}

int heightOf(const QString& text, const QFont& font, int width) { return QFontMetrics(font).boundingRect(QRect(0, 0, std::max(200, width), 10000), Qt::TextWordWrap, text).height(); }

}  // namespace

NarrationStrip::NarrationStrip(const Workbench& bench, WhatIf* whatIf, QWidget* twins, QWidget* parent)
    : Card(parent), m_bench(bench), m_headline(new QLabel), m_sentence(new ElidedLabel(Qt::ElideRight)), m_progress(new QLabel), m_step(new QToolButton),
      m_whatIf(whatIf), m_twins(twins), m_head(new QHBoxLayout), m_foot(new QHBoxLayout) {
    m_headline->setWordWrap(true);
    for (QLabel* label : {m_headline, static_cast<QLabel*>(m_sentence)}) {
        label->setTextFormat(Qt::PlainText);
        label->setTextInteractionFlags(Qt::NoTextInteraction);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    }
    m_progress->setObjectName(QStringLiteral("soft"));
    column()->setSpacing(0);
    column()->addWidget(twins);
    twins->hide();
    for (QHBoxLayout* row : {m_head, m_foot}) {
        auto* holder = new QWidget;   // nothing in a row makes the strip wider or higher
        holder->setLayout(row);
        holder->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        row->setContentsMargins({});
        column()->addWidget(holder);
    }
    m_head->addWidget(m_headline, 1);
    m_foot->addWidget(m_sentence, 1);
    m_foot->addWidget(m_progress);
    m_foot->addWidget(m_step);
    m_headline->installEventFilter(this);
    m_margins = layout()->contentsMargins() - QMargins(0, 2, 0, 4);
    m_step->hide();
    m_step->setProperty("plain", true);
    m_step->setToolButtonStyle(Qt::ToolButtonTextOnly);

    connect(&m_bench.feed, &TraceFeed::traceCleared, this, &NarrationStrip::reserve);
    connect(&m_bench.client, &LabClient::asked, this, [this] { m_notice.clear(); });
    connect(&m_bench.feed, &TraceFeed::eventsAppended, this, [this] { m_notice.clear(); });
    connect(&m_bench.feed, &TraceFeed::noticed, this, [this](const Notice& notice) {   // a projector has no status line
        if (notice.kind == Notice::Kind::Stopped || notice.kind == Notice::Kind::Refused) m_notice = placedSentence(notice.text);
    });
    connect(&m_bench.feed, &TraceFeed::batchArrived, this, &NarrationStrip::show);
    connect(&m_bench.appearance, &Appearance::themeChanged, this, &NarrationStrip::applyTheme);
    connect(&m_bench.appearance, &Appearance::themeChanged, this, &NarrationStrip::show);
    applyTheme();
    show();
}

void NarrationStrip::setStepAction(QAction* step) { m_step->setDefaultAction(step); }

void NarrationStrip::addQuestion(QWidget* options, QWidget* buttons) {
    column()->insertWidget(column()->indexOf(m_foot->parentWidget()), options);
    m_foot->insertWidget(m_foot->indexOf(m_progress), buttons);
}

void NarrationStrip::setSentence(const QString& sentence) {
    if (sentence == m_givenSentence) return;
    m_givenSentence = sentence;
    show();
}

QString NarrationStrip::headline() const { return m_headline->text().remove(kNoBreak); }
QString NarrationStrip::sentence() const { return m_sentence->text(); }

bool NarrationStrip::isInLesson() const { return m_bench.feed.progress().branch.tells; }

/// The latest thing in either future.
QString NarrationStrip::sentenceOfTwins(const Narration& n) const {
    const TraceFeed &shown = m_bench.feed, &beside = shown.beside();
    if (QString clocks = TwinWords::clocks(shown); !clocks.isEmpty() || m_bench.appearance.projector()) return clocks;
    const Event* other = narrationOf(beside.trace()).latest;
    const QString here = n.latest ? narrate(*n.latest, shown.trace()) : QString(), there = other ? narrate(*other, beside.trace()) : QString();
    const bool thereIsNewer = other && (!n.latest || other->time > n.latest->time);
    return here == there ? here : TwinWords::of(twinSideOf(thereIsNewer ? beside : shown), thereIsNewer ? there : here);
}

QString NarrationStrip::sentenceOf(const Narration& n) const {
    const Trace& trace = m_bench.feed.trace();
    const Progress& progress = m_bench.feed.progress();
    if (!m_notice.isEmpty()) return m_notice;
    const bool isLongQuestion = progress.asking && m_givenSentence == lessonText(progress.asking->question->text) && m_sentence->fontMetrics().horizontalAdvance(m_givenSentence) > width() * 2 / 3;
    if (!m_givenSentence.isEmpty()) return isLongQuestion ? lastSentenceOf(m_givenSentence) : m_givenSentence;
    if (trace.size() == 0) return tr("Page Down makes one step, Space plays.");
    if (progress.asks || m_bench.feed.beside().progress().asks) return tr("What do you think? Page Down goes on.");
    if (progress.comparison) return sentenceOfTwins(n);
    if (isInLesson() && n.text && progress.beat == progress.beats && progress.nextBeat.empty())
        return progress.branch.id == BranchInfo::kLesson ? tr("The lesson ends here. Right-click a server to try a fault of your own.") : tr("Right-click a server to try a fault of your own.");
    if (progress.asking && (n.text || n.milestone)) return tr("The question was: %1").arg(lastSentenceOf(lessonText(progress.asking->question->text)));
    if (isInLesson() && n.question && n.milestone) return tr("The question was: %1").arg(lastSentenceOf(narrate(*n.question, trace)));
    if (!n.latest || (n.text && (m_bench.appearance.projector() || n.latest->kind == EventKind::Ignored))) return {};   // the class reads one thing at a time
    return narrate(*n.latest, trace);
}

void NarrationStrip::show() {
    const Progress& progress = m_bench.feed.progress();
    const Narration n = narrationOf(m_bench.feed.trace());
    if (const bool compares = progress.comparison.has_value(); compares == m_twins->isHidden()) {
        m_head->parentWidget()->setHidden(compares);
        m_twins->setVisible(compares);
        reserve();
    }
    const QString text = headlineOf(n, m_bench.feed), sentence = sentenceOf(n);
    m_sentence->setText(sentence == text ? QString() : sentence);
    m_progress->setText((progress.playing ? tr("playing · text %1/%2") : tr("text %1/%2")).arg(progress.beat).arg(progress.beats));
    m_progress->setVisible(isInLesson());
    if (text == headline()) return;
    m_headline->setText(QString(text).replace(QLatin1String(" /"), QStringLiteral(" /") + kNoBreak));   // a path stays with its slash
    fit();
    emit headlineChanged(text);
}

void NarrationStrip::fit() {
    const bool asks = m_bench.feed.progress().asks;
    QFont font = asks ? m_askFont : m_sayFont;
    const auto overflows = [&] { return heightOf(m_headline->text(), font, m_headline->width()) > m_reserved; };
    while (font.pixelSize() > m_sentence->font().pixelSize() && overflows()) font.setPixelSize(font.pixelSize() - 1);
    const int needed = m_whatIf->isVisible() && isInLesson() ? std::min(heightOf(m_headline->text(), font, m_headline->width()), 5 * QFontMetrics(font).lineSpacing()) : 0;
    for (QWidget* part : {static_cast<QWidget*>(m_headline), m_head->parentWidget()}) part->setFixedHeight(std::max(m_reserved, needed));
    m_headline->setAlignment(Qt::AlignLeft | (overflows() ? Qt::AlignTop : Qt::AlignVCenter));
    const QString colour = asks ? QStringLiteral("color: %1").arg(m_bench.appearance.theme().color(Ink::Accent).name()) : QString();
    if (colour != m_headline->styleSheet()) m_headline->setStyleSheet(colour);
    m_headline->setFont(font);
}

void NarrationStrip::reserve() {
    const int room = contentsRect().marginsRemoved(layout()->contentsMargins()).width();
    int height = heightOf(QStringLiteral("x\nx"), m_sentence->font(), room);   // what has just happened may need two lines
    for (const Statement& statement : m_bench.client.script().statements)
        if (const Say* text = textOf(statement))
            height = std::max(height, heightOf(QCoreApplication::translate("Lesson", text->text.c_str()), text->asks() ? m_askFont : m_sayFont, room));
    m_reserved = std::min(height, heightOf(QStringLiteral("x\nx\nx"), m_sayFont, room));
    m_foot->parentWidget()->setFixedHeight(m_sentence->fontMetrics().height() + 8);   // with the frame of a button
    // A class, or a narrow window, needs the whole width for the caption; else the details get it.
    const int letters = width() / m_progress->font().pixelSize();
    if (QHBoxLayout* row = m_bench.appearance.projector() || letters < 50 || !m_twins->isHidden() ? m_foot : m_head; row->indexOf(m_whatIf) < 0) row->insertWidget(1, m_whatIf);
    m_whatIf->setLook(m_progress->font(), letters);
    fit();
}

void NarrationStrip::applyTheme() {
    const Appearance& look = m_bench.appearance;
    m_fontsFor = window()->height();
    // Readable from the back row: in projector mode at least a fortieth of the screen's height.
    const double scale = look.projector() ? std::max(1.6, m_fontsFor / 40.0 / Theme::light().fontPixels(FontRole::Body)) : 1.0;
    const bool small = isSmall(m_fontsFor) && !look.projector();
    m_sayFont = look.theme().font(FontRole::Title, small ? 0.88 : scale);
    m_askFont = look.theme().font(FontRole::Title, small ? 1.0 : scale * 1.2);
    m_sentence->setFont(look.theme().font(FontRole::Body, look.projector() || small ? scale : 1.15));
    m_progress->setFont(look.theme().font(FontRole::Body, scale));
    m_step->setVisible(look.projector());
    m_step->setFont(look.theme().font(FontRole::Strong, scale));
    const int inset = look.projector() ? m_sentence->fontMetrics().height() / 2 : 0;
    layout()->setContentsMargins(m_margins + QMargins(inset, 0, inset / 3, inset / 4) - (small ? QMargins(0, 4, 0, 3) : QMargins()));
    reserve();
}

void NarrationStrip::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    // Full screen comes a moment after projector mode.
    const int height = window()->height();
    if (m_bench.appearance.projector() ? height != m_fontsFor : isSmall(height) != isSmall(m_fontsFor)) applyTheme();
    reserve();
}

bool NarrationStrip::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) fit();
    return Card::eventFilter(watched, event);
}

void NarrationStrip::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) {
        reserve();
        show();
    }
    Card::changeEvent(event);
}

}  // namespace zab
