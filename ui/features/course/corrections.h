// SPDX-License-Identifier: GPL-3.0-or-later
// The page that a student keeps: what to change in the study note, made from the guide's claims.
#pragma once

#include "ui/features/course/guide.h"

#include <functional>

namespace zab {

struct CorrectionsOptions {
    /// With the right claims in their places, the page is a summary of ZooKeeper.
    bool hasRightClaims = false;
    /// Where the link of a claim leads. By default, it is the claim's own `#guide=` link.
    std::function<QString(const GuideEntry&)> targetOf = {};
    /// Paper cannot be clicked, so the links are numbered, and written out at the end. Each has a cell of its own,
    /// because a link that is wrapped cannot be pasted.
    bool listsLinks = false;
    std::optional<GuideTopic> section = {};  ///< By default, the page covers the whole note.
};

QString correctionsTitle(bool hasRightClaims);
/// Markdown in the present language, without the title.
QString correctionsMarkdown(const CorrectionsOptions& options);
/// "#guide=old-leader-never&run"
QString guideLinkOf(const GuideEntry& entry);

}  // namespace zab
