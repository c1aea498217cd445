// SPDX-License-Identifier: GPL-3.0-or-later
// The browser's storage, which holds Qt's settings (with the study progress) and the journals of unsaved work.
import { program, report, writeFile } from "./app.js";

/** Keeps in memory what the browser refuses to store. An exception would end the program. */
class SafeStorage {
    #stored;
    #refused = new Map();

    constructor(name, onChange = () => {}) {
        this.onChange = onChange;
        try {
            this.#stored = window[name];
        } catch {
            // It is blocked, so every write is refused.
        }
    }
    get fails() { return !this.#stored || this.#refused.size > 0; }
    keys() { return [...new Set([...Object.keys(this.#stored ?? {}), ...this.#refused.keys()])]; }
    get length() { return this.keys().length; }
    key(index) { return this.keys()[index] ?? ""; }
    getItem(key) { return this.#refused.get(key) ?? this.#stored?.getItem(key) ?? null; }
    setItem(key, value) {
        this.#refused.set(key, value);
        for (const [waiting, text] of this.#refused) {
            try {
                this.#stored.setItem(waiting, text);
                this.#refused.delete(waiting);
            } catch {
                // The next write tries again.
            }
        }
        this.onChange();
    }
    removeItem(key) {
        this.#refused.delete(key);
        this.#stored?.removeItem(key);
        this.onChange();
    }
}

let hasReported = false;
export const storage = new SafeStorage("localStorage", () => {
    if (storage.fails !== hasReported) report(storage.fails ? "storage" : "storageWorks");
    hasReported = storage.fails;
});
const tabStorage = new SafeStorage("sessionStorage");
Object.defineProperty(window, "localStorage", { value: storage });
Object.defineProperty(navigator, "cookieEnabled", { value: true }); // or Qt would not even try

// --- Journals --------------------------------------------------------------------------------------------------------

const journalPrefix = "zablab-journal:";
const journalOf = (file) => file.split(".")[0];
// A course page can have several frames, and they all share the tab's storage.
const tabKey = () => `zablab-tab:${location.hash}`;

function parsed(json) {
    try {
        return JSON.parse(json) ?? {};
    } catch {
        return {};
    }
}

// A link that is followed again opens what it names. A frame cannot tell that from a reload of its course page.
const isFollowed = window === top && performance.getEntriesByType("navigation")[0]?.type === "navigate";

/** What this tab showed before it was reloaded: { journal, wasHome, language }. */
export const beforeReload = isFollowed ? {} : parsed(tabStorage.getItem(tabKey()));
let ownJournal = beforeReload.journal;
const ownFiles = new Map();

export function rememberTab(wasHome = false) {
    tabStorage.setItem(tabKey(), JSON.stringify({ journal: ownJournal, wasHome, language: document.documentElement.lang }));
}

/** `bytes` is null if the file was removed. */
export function storeJournal(file, bytes) {
    const key = journalPrefix + file;
    if (!bytes) {
        ownFiles.delete(key);
        return storage.removeItem(key);
    }
    let text = "";
    for (let at = 0; at < bytes.length; at += 8192) text += String.fromCharCode(...bytes.subarray(at, at + 8192));
    ownFiles.set(key, JSON.stringify({ time: Date.now(), text }));
    storage.setItem(key, ownFiles.get(key));
    if (ownJournal !== journalOf(file) && file.endsWith(".lab")) {
        ownJournal = journalOf(file);
        rememberTab();
    }
}

// A duplicate of this tab takes over its journal, and so may a tab that got no answer while this one slept.
addEventListener("storage", ({ key, newValue }) => {
    if (newValue === null && ownFiles.has(key)) storage.setItem(key, ownFiles.get(key));
});

function channelToOtherTabs() {
    try {
        return new BroadcastChannel("zablab");
    } catch {
        return { postMessage() {} }; // Firefox refuses one where it blocks storage, so no tab has a journal to share
    }
}

const otherTabs = channelToOtherTabs();
const journalsInUse = new Set();
otherTabs.onmessage = ({ data }) => {
    if (data.asks) otherTabs.postMessage({ uses: ownJournal });
    else journalsInUse.add(data.uses);
};

/** Locks need HTTPS, so the other tabs are asked instead. They answer while the program downloads. */
export function askOtherTabs() {
    otherTabs.postMessage({ asks: true });
    otherTabs.postMessage({ uses: ownJournal });
}

/** Gives the program the journals that no open tab is writing, and returns their bytes. */
export function loadJournals() {
    const loaded = [];
    for (const key of storage.keys().filter((name) => name.startsWith(journalPrefix))) {
        const file = key.slice(journalPrefix.length);
        const { time, text } = parsed(storage.getItem(key));
        const isOthers = journalOf(file) !== ownJournal && journalsInUse.has(journalOf(file));
        if (isOthers || typeof text !== "string" || !/^\w+\.\w+$/.test(file)) continue;
        loaded.push(Uint8Array.from(text, (sign) => sign.charCodeAt(0)));
        writeFile(`/journal/${file}`, loaded.at(-1));
        program.FS.utime(`/journal/${file}`, time, time);
    }
    return loaded;
}
