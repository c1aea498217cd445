// SPDX-License-Identifier: GPL-3.0-or-later
// The browser's Back button closes a dialog, then leads to Home, and only then leaves the site.
import { app } from "./app.js";

/** The current entry of the history is this many entries after the one that a link has opened. */
let step = history.state?.step ?? 0;

/**
 * Adds entries until there is one for each thing that Back can undo. They are added ahead of time, because Chromium
 * skips an entry that a page adds in reply to Back. A frame leaves the history to its course page.
 */
export function setDepth(depth) {
    while (window === top && step < depth) history.pushState({ step: ++step }, "");
}

export function followHistory() {
    let address = location.href;
    addEventListener("popstate", ({ state }) => {
        const isBack = address === location.href && (state?.step ?? 0) < step;
        address = location.href;
        step = state?.step ?? 0;
        // The entry of a dialog that was closed by its own button has nothing left to undo.
        if (isBack && !app("goBack")) history.back();
    });
}
