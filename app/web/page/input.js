// SPDX-License-Identifier: GPL-3.0-or-later
// Keys, focus, and touch, where Qt's own handling does not suit a page. These listeners run before Qt's.
import { app } from "./app.js";
import { loadFontIfNeeded } from "./downloads.js";

/** Qt types into this hidden field, and keeps it focused. */
const qtField = () => document.querySelector("body > input");

// The counterpart of keyInBrowser() in ui/widgets/shell/system_keys.cpp.
function isBrowsersKey({ key, ctrlKey, metaKey, altKey, shiftKey }) {
    const isApple = /Mac|iP/.test(navigator.platform);
    if (/^F\d+$/.test(key)) return !["F2", "F4", "F8", "F9"].includes(key);
    if (altKey) return !ctrlKey && !isApple; // AltGr and Apple's Option key type characters
    if (!ctrlKey && !metaKey) return false;
    const ours = shiftKey ? /^(z|Arrow\w+|Home|End)$/i : /^([acvxzysof]|Arrow\w+|Home|End|Enter|Backspace|Delete)$/i;
    return !ours.test(key);
}

/** A tablet shows its keyboard, and an input method takes the keys, only while a text field has the focus. */
export function setTyping(isTyping) {
    const field = qtField();
    const mode = isTyping ? "text" : "none";
    if (field.inputMode === mode) return;
    field.inputMode = mode;
    field.blur();
    field.focus();
}

/** A frame must not take the focus or the mouse wheel from its course page before the user has clicked it. */
function guardFocus(screen) {
    let isClicked = window === top;
    const focus = HTMLElement.prototype.focus;
    HTMLElement.prototype.focus = function () {
        if (isClicked || document.hasFocus()) focus.call(this, { preventScroll: true });
    };
    screen.addEventListener("pointerdown", () => {
        isClicked = true;
        qtField()?.focus();
    }, true);
    // A menu's canvas would take the focus, and lose it to nobody when the menu closes.
    screen.addEventListener("focusin", () => qtField()?.focus());
    screen.addEventListener("wheel", (event) => window === top || document.hasFocus() || event.stopPropagation(), true);
}

/** Holds a touch back until it is clear whether it is a tap, a drag, or a long press, which becomes a right click. */
function recognizeLongPress(screen) {
    const longPressMs = 500, slip = 10;
    let held = null, swallowed = null;
    const send = ({ target, down }, type, changes) => {
        const { pointerId, clientX, clientY, width, height, pressure } = down;
        target.dispatchEvent(new PointerEvent(type, {
            bubbles: true, pointerId, clientX, clientY, width, height, pressure, pointerType: "touch", buttons: 1, ...changes,
        }));
    };
    const release = () => {
        clearTimeout(held.timer);
        const touch = held;
        held = null;
        return touch;
    };
    const rightClick = () => {
        const touch = swallowed = release();
        send(touch, "pointerdown", { pointerType: "mouse", button: 2, buttons: 2 });
        send(touch, "pointerup", { pointerType: "mouse", button: 2, buttons: 0 });
    };
    const handle = (event) => {
        if (!event.isTrusted || event.pointerType !== "touch") return;
        const hasMoved = ({ down }) => Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) >= slip;
        const movesFrom = (touch) => event.type === "pointermove" && touch?.down.pointerId === event.pointerId;
        const isSlip = movesFrom(held) && !hasMoved(held);
        // Where a long press has opened no menu, the finger has only rested before a swipe.
        if (movesFrom(swallowed) && hasMoved(swallowed) && !app("hasMenu")) [held, swallowed] = [swallowed, null];
        if (event.type === "pointerdown") swallowed = null;
        if (event.type === "pointerdown" && event.isPrimary) {
            held = { down: event, target: event.composedPath()[0], timer: setTimeout(rightClick, longPressMs) };
        } else if (!isSlip && event.pointerId !== swallowed?.down.pointerId) {
            const touch = held && release();
            if (touch && event.type !== "pointercancel") send(touch, "pointerdown");
            return;
        }
        event.stopImmediatePropagation();
        event.preventDefault();
    };
    for (const type of ["pointerdown", "pointermove", "pointerup", "pointercancel"]) {
        screen.addEventListener(type, handle, true);
    }
    // The browser would follow a tap with a click, which moves the focus away from Qt's field.
    screen.addEventListener("touchend", (event) => event.cancelable && event.preventDefault(), true);
}

export function adaptInput(screen) {
    for (const type of ["keydown", "keyup"]) {
        addEventListener(type, (event) => isBrowsersKey(event) && event.stopImmediatePropagation(), true);
    }
    addEventListener("input", (event) => loadFontIfNeeded(event.data ?? ""), true);
    guardFocus(screen);
    recognizeLongPress(screen);
}
