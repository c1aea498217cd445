// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/system_keys.h"

#include "engine/core/platform/browser.h"

namespace zab {
namespace {

/// macOS reserves the shortcuts for hide, quit, minimize, Spotlight, next app and next window.
bool isKeptByMacOS(QKeyCombination pressed) {
    static const QList<Qt::Key> kept{Qt::Key_H, Qt::Key_Q, Qt::Key_M, Qt::Key_Space, Qt::Key_Tab, Qt::Key_QuoteLeft};
    return pressed.keyboardModifiers().testFlag(Qt::ControlModifier) && kept.contains(pressed.key());
}

}  // namespace

// app/web/page/input.js leaves the original keys to the browser.
QKeySequence keyInBrowser(const QKeySequence& key) {
    static const QList<QKeySequence> kept = QKeySequence::listFromString(QStringLiteral(
        "Ctrl+C; Ctrl+V; Ctrl+Z; Ctrl+Shift+Z; Ctrl+Y; Ctrl+S; Ctrl+O; Ctrl+F; Ctrl+Return; Ctrl+Enter; F2; F4"));
    if (kept.contains(key)) return key;
    const Qt::KeyboardModifiers held = key[0].keyboardModifiers();
    const auto chord = [shift = held & Qt::ShiftModifier](Qt::Key first, int second) {
        return QKeySequence(QKeyCombination(shift, first), QKeyCombination(static_cast<Qt::Key>(second)));
    };
    const Qt::Key pressed = key[0].key();
    if (held.testFlag(Qt::ControlModifier)) return chord(Qt::Key_G, pressed);
    if (held.testFlag(Qt::AltModifier)) return chord(Qt::Key_O, pressed);
    return pressed >= Qt::Key_F1 && pressed <= Qt::Key_F9 ? chord(Qt::Key_F, Qt::Key_1 + (pressed - Qt::Key_F1)) : key;
}

QList<QKeySequence> keysOnSystem(const ActionSpec& spec, QOperatingSystemVersion::OSType system) {
    if (spec.keys.empty()) return {};
    QList<QKeySequence> keys = QKeySequence::listFromString(QString::fromStdString(spec.keys));
    if (platform::kIsBrowser) std::ranges::transform(keys, keys.begin(), keyInBrowser);
    if (system != QOperatingSystemVersion::MacOS || spec.id == "quit") return keys;  // Cmd+Q is meant to quit
    for (QKeySequence& key : keys) {
        if (!isKeptByMacOS(key[0])) continue;
        const Qt::KeyboardModifiers others = key[0].keyboardModifiers() & ~Qt::ControlModifier;
        key = QKeySequence(QKeyCombination(others | Qt::MetaModifier, key[0].key()));  // Qt's Meta is the Control key
    }
    return keys;
}

}  // namespace zab
