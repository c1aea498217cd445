// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_looks.h"

#include "ui/views/kit/parts.h"

namespace zab {
namespace {

CapLook agreedCapLook(const QString& title, const QString& shortTitle, const char* icon) {
    return {title, shortTitle, icon, Ink::Leading, Ink::OnLeading, Ink::LeadingText};
}

CapLook oldCapLook(const QString& title, const QString& shortTitle) {
    return {title, shortTitle, "warning", Ink::Looking, Ink::OnLooking, Ink::LookingText};
}

CapLook refusedCapLook(const QString& title) { return {title, title, "close", Ink::Down, Ink::OnDown, Ink::DownText}; }

}  // namespace

CapLook capLookOf(LookupKind kind, Registry registry) {
    switch (kind) {
        case LookupKind::Fresh: return agreedCapLook(ViewText::tr("Agreed list"), ViewText::tr("Agreed"), "check");
        case LookupKind::NotExpired:
            return agreedCapLook(registry == Registry::Eureka ? ViewText::tr("Listed until its lease expires")
                                                              : ViewText::tr("Listed until its session expires"),
                                 ViewText::tr("Not expired"), "timeout");
        case LookupKind::NotRegistered:
            return agreedCapLook(ViewText::tr("An instance has not registered"), ViewText::tr("Incomplete"), "timeout");
        case LookupKind::CutOff: return oldCapLook(ViewText::tr("Possibly old list"), ViewText::tr("Possibly old"));
        case LookupKind::OldCopy: return oldCapLook(ViewText::tr("Old copy of the list"), ViewText::tr("Old list"));
        case LookupKind::Disputed:
            return oldCapLook(ViewText::tr("Old list: the servers disagree"), ViewText::tr("Old list"));
        case LookupKind::Refused: break;
    }
    return refusedCapLook(ViewText::tr("No reply"));
}

CapLook capLookOf(LookupGrade grade) {
    switch (grade) {
        case LookupGrade::Agreed: return agreedCapLook(ViewText::tr("agreed"), {}, "check");
        case LookupGrade::MayBeOld: return oldCapLook(ViewText::tr("possibly old"), {});
        case LookupGrade::Refused: break;
    }
    return refusedCapLook(ViewText::tr("no reply"));
}

}  // namespace zab
