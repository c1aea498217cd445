// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/history_end.h"

#include "engine/zookeeper/client/client.h"

// The engine has no Qt, but lupdate finds its texts by this name.
#define QT_TRANSLATE_NOOP(context, text) text

namespace zab {

const char* const kStartingStateCaption = QT_TRANSLATE_NOOP("Lesson", "This is the starting state.");
const char* const kHexStartingStateCaption =
    QT_TRANSLATE_NOOP("Lesson", "This is the starting state. ZooKeeper prints its zxids in hexadecimal.");

// A word processor or a website may have replaced the spaces of a file.
bool endsHistory(const Say& caption) {
    constexpr std::string_view kNoBreakSpace = "\u00a0";
    std::string text = caption.text;
    for (std::size_t at = text.find(kNoBreakSpace); at != std::string::npos; at = text.find(kNoBreakSpace, at))
        text.replace(at, kNoBreakSpace.size(), " ");
    return (caption.isRewordedStart || text == kStartingStateCaption || text == kHexStartingStateCaption) &&
           !caption.asks();
}

bool endsHistory(const Command& command) {
    const auto* caption = std::get_if<Say>(&command);
    return caption && endsHistory(*caption);
}

bool isFillerPath(std::string_view path) { return path == "/" || path.starts_with(Load::kPathPrefix); }

}  // namespace zab

#undef QT_TRANSLATE_NOOP
