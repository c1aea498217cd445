// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/term_message.h"

#include "ui/widgets/shell/messages.h"
#include "ui/words/glossary/glossary.h"

namespace zab {

void showMeaning(Messages& messages, const Term* term) {
    messages.post({.owner = "term",
                   .text = term ? term->definition() : QString(),
                   .until = UserMessage::Until::NextRequest,
                   .hidesHints = true,
                   .isForClass = true});
}

}  // namespace zab
