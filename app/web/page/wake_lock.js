// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the screen awake. A browser ends the lock when the tab is hidden, and offers none without HTTPS.

let isWanted = false;
let lock = null;
let changes = Promise.resolve();

async function takeOrRelease() {
    if (!isWanted) await lock?.release();
    else if (!document.hidden && (!lock || lock.released)) lock = await navigator.wakeLock?.request("screen");
}

// The changes take turns, so that a lock that arrives late is still released. Presenting also works without a lock.
function update() {
    changes = changes.then(takeOrRelease).catch(() => {});
}

export function keepScreenAwake(isOn) {
    isWanted = isOn;
    update();
}

document.addEventListener("visibilitychange", update);
