// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/system_keys.h"

namespace zab {
namespace {

/// Hide, quit, minimize, Spotlight, next app and next window.
bool isKeptByMacOS(QKeyCombination pressed) {
    static const QList<Qt::Key> kept{Qt::Key_H, Qt::Key_Q, Qt::Key_M, Qt::Key_Space, Qt::Key_Tab, Qt::Key_QuoteLeft};
    return pressed.keyboardModifiers().testFlag(Qt::ControlModifier) && kept.contains(pressed.key());
}

}  // namespace

QList<QKeySequence> keysOnSystem(const ActionSpec& spec, QOperatingSystemVersion::OSType system) {
    if (spec.keys.empty()) return {};
    QList<QKeySequence> keys = QKeySequence::listFromString(QString::fromStdString(spec.keys));
    if (system != QOperatingSystemVersion::MacOS || spec.id == "quit") return keys;  // Cmd+Q is meant to quit
    for (QKeySequence& key : keys) {
        if (!isKeptByMacOS(key[0])) continue;
        const Qt::KeyboardModifiers others = key[0].keyboardModifiers() & ~Qt::ControlModifier;
        key = QKeySequence(QKeyCombination(others | Qt::MetaModifier, key[0].key()));  // Qt's Meta is the Control key
    }
    return keys;
}

}  // namespace zab
