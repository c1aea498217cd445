// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_looks.h"

#include "ui/views/kit/parts.h"

namespace zab {
namespace {

CapLook agreedCapLook(const QString& title, const QString& shortTitle, const QString& counted, const char* icon,
                      bool isPale) {
    return {title, shortTitle, counted, icon, Ink::Leading, Ink::OnLeading, Ink::LeadingText, isPale};
}

CapLook oldCapLook(const QString& title, const QString& shortTitle, const QString& counted, bool isPale) {
    return {title, shortTitle, counted, "warning", Ink::Looking, Ink::OnLooking, Ink::LookingText, isPale};
}

}  // namespace

CapLook capLookOf(LookupKind kind, Registry registry) {
    switch (kind) {
        case LookupKind::Fresh:
            return agreedCapLook(ViewText::tr("Correct list"), ViewText::tr("Correct"), ViewText::tr("correct"),
                                 "check", false);
        case LookupKind::NotExpired:
            return agreedCapLook(registry == Registry::Eureka ? ViewText::tr("Listed until its lease expires")
                                                              : ViewText::tr("Listed until its session expires"),
                                 ViewText::tr("Not expired"), ViewText::tr("agreed, lost instance not expired"),
                                 "timeout", true);
        case LookupKind::NotRegistered:
            return agreedCapLook(ViewText::tr("An instance has not registered"), ViewText::tr("Incomplete"),
                                 ViewText::tr("agreed, instance not registered"), "timeout", true);
        case LookupKind::CutOff:
            return oldCapLook(ViewText::tr("Possibly old list"), ViewText::tr("Possibly old"),
                              ViewText::tr("possibly old"), true);
        case LookupKind::OldCopy:
            return oldCapLook(ViewText::tr("Old copy of the list"), ViewText::tr("Old list"), ViewText::tr("old copy"),
                              false);
        case LookupKind::Disputed:
            return oldCapLook(ViewText::tr("Old list: the servers disagree"), ViewText::tr("Old list"),
                              ViewText::tr("old: servers disagree"), false);
        case LookupKind::Refused: break;
    }
    const QString title = ViewText::tr("No reply");
    return {title, title, ViewText::tr("no reply"), "close", Ink::Down, Ink::OnDown, Ink::DownText};
}

}  // namespace zab
