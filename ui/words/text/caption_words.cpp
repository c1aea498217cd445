// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/caption_words.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>
#include <QStringList>

#include <bit>

namespace zab {
namespace {

struct CaptionSentence {
    const char* usual;
    const char* ofOne = nullptr;
};

constexpr CaptionSentence kCaptionSentences[] = {
#define ZAB_CAPTION(id, ...) {__VA_ARGS__},
#include "engine/teaching/badges/captions_list.h"
#undef ZAB_CAPTION
};

class CaptionName {
    Q_DECLARE_TR_FUNCTIONS(CaptionName)

public:
    const MyIds& ids;

    QString operator()(std::monostate) const { return {}; }
    QString operator()(int number) const { return QString::number(number); }
    QString operator()(ActorId actor) const { return QString::fromStdString(ids.name(actor)); }
    QString operator()(Caption::Voters voters) const {
        return (voters.areAll ? tr("%1 servers") : tr("%1 voters")).arg(voters.count);
    }

    /// Of a name that is longer than a whole caption, both ends tell more than the middle.
    QString operator()(const std::string& text) const {
        constexpr std::size_t kEnd = 15;
        std::u32string letters = spokenPath(text).simplified().toStdU32String();
        if (letters.size() > 2 * kEnd + 1) letters.replace(kEnd, letters.size() - 2 * kEnd, 1, U'…');
        return QString::fromStdU32String(letters);
    }

    QString operator()(Caption::Servers servers) const {
        QStringList names;
        for (std::uint32_t bits = servers.bits; bits != 0; bits &= bits - 1)
            names << (*this)(ServerId{std::countr_zero(bits)});
        switch (names.size()) {
            case 1: return names[0];
            case 2: return (servers.either ? tr("%1 or %2") : tr("%1 and %2")).arg(names[0], names[1]);
            case 3:
                return (servers.either ? tr("%1, %2, or %3") : tr("%1, %2, and %3")).arg(names[0], names[1], names[2]);
            default: return (servers.either ? tr("one of %1 servers") : tr("%1 servers")).arg(names.size());
        }
    }
};

bool isCaptionOfOne(const Caption& caption) {
    for (const Caption::Name& name : caption.names) {
        if (const auto* servers = std::get_if<Caption::Servers>(&name)) return std::has_single_bit(servers->bits);
        if (const auto* number = std::get_if<int>(&name)) return *number == 1;
    }
    return false;
}

}  // namespace

QString serverListText(Caption::Servers servers, const MyIds& ids) { return CaptionName{ids}(servers); }

QString sentenceWith(const QString& sentence, const QStringList& names) {
    QString text;
    for (qsizetype i = 0; i < sentence.size(); ++i) {
        // Chinese has a blank after "S1", but none after a name that ends in a Chinese word.
        const auto isHan = [](QChar c) { return c.script() == QChar::Script_Han; };
        if (sentence[i] == u'%') text += names.value(sentence[++i].digitValue() - 1);
        else if (sentence[i] != u' ' || text.isEmpty() || !isHan(text.back()) || !isHan(sentence[i + 1]))
            text += sentence[i];
    }
    return text;
}

QString captionText(const Caption& caption, const MyIds& ids) {
    const CaptionSentence& forms = kCaptionSentences[static_cast<std::size_t>(caption.id)];
    const QString sentence =
        QCoreApplication::translate("Caption", forms.ofOne && isCaptionOfOne(caption) ? forms.ofOne : forms.usual);
    QStringList names;
    for (const Caption::Name& name : caption.names) names << std::visit(CaptionName{ids}, name);
    const QString text = sentenceWith(sentence, names);
    return caption.ruleOff.empty()
               ? text
               : CaptionName::tr("%1 Rule disabled: %2").arg(text, QString::fromStdString(caption.ruleOff));
}

}  // namespace zab
