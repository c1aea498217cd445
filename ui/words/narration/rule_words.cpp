// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/narration/rule_words.h"

#include "engine/core/base/check.h"
#include "engine/simulator/trace/event_fields.h"

#include <QCoreApplication>

namespace zab {
namespace {

QString spokenOperand(std::int64_t value, OperandType type, const Trace& trace, const Naming& naming) {
    if (type == OperandType::Session) return naming.session(SessionId{value});
    return type == OperandType::Micros ? outageText(usec(value)) : operandText(value, type, trace.myIds());
}

bool isFollowedByRequest(const Event& decision, const Trace& trace) {
    constexpr EventId kOneStep = 16;
    return trace.newest({{EventKind::ClientRequest}, decision.actor, decision.id + kOneStep, decision.id},
                        [&decision](const Event& e) { return e.time == decision.time; });
}

}  // namespace

const char* ruleWordsOf(RuleId rule) {
    static const auto sentences = [] {
        using enum RuleId;
        const std::vector<std::pair<const char*, std::vector<RuleId>>> rows{
#define ZAB_RULE_WORDS(sentence, ...) {sentence, std::vector<RuleId>{__VA_ARGS__}},
#include "ui/words/narration/rule_words_list.h"
#undef ZAB_RULE_WORDS
        };
        std::array<const char*, static_cast<std::size_t>(Count_)> all{};
        for (const auto& [sentence, rules] : rows)
            for (const RuleId one : rules) all.at(static_cast<std::size_t>(one)) = sentence;
        return all;
    }();
    return sentences.at(static_cast<std::size_t>(rule));
}

QString ruleWords(const Event& event, const Trace& trace, const Naming& naming) {
    const char* sentence = ruleWordsOf(event.rule);
    ZAB_CHECK(sentence);
    // A client at a double barrier takes the notification itself as its signal.
    if (event.rule == RuleId::RecipeReadsAgain && !isFollowedByRequest(event, trace))
        sentence = QT_TRANSLATE_NOOP("RuleWords", "%A got %1, which woke it up at %T.");
    constexpr qsizetype kMostOperands = 6;
    QString pattern = QCoreApplication::translate("RuleWords", sentence);
    QStringList words(kMostOperands);
    const std::span<const Operand> operands = ruleInfo(event.rule).operands;
    // Naming a session means a search through the trace, so only the operands that the sentence has are spoken.
    for (std::size_t i = 0; i < operands.size(); ++i)
        if (pattern.contains(u'%' + QString::number(i + 1)))
            words[static_cast<qsizetype>(i)] = spokenOperand(fields::all(event).at(i), operands[i].type, trace, naming);
    words << actorText(event.actor, trace) << actorText(event.peer, trace) << spokenPath(trace.text(event.text));
    pattern.replace(QLatin1String("%A"), QLatin1String("%7")).replace(QLatin1String("%P"), QLatin1String("%8"));
    return filled(pattern.replace(QLatin1String("%T"), QLatin1String("%9")), words);
}

}  // namespace zab
