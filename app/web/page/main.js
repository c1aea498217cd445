// SPDX-License-Identifier: GPL-3.0-or-later
// Loads the program, and connects it to the page.
import { app, exists, pageWith, program, setProgram, writeFile } from "./app.js";
import { readClipboard, takeOverClipboard, writeClipboard } from "./clipboard.js";
import * as downloads from "./downloads.js";
import { canWriteOver, chooseFiles, chooseName, handOver, openFiles } from "./files.js";
import { followHistory, setDepth } from "./history.js";
import { adaptInput, setTyping } from "./input.js";
import { askOtherTabs, beforeReload, loadJournals, rememberTab, storage, storeJournal } from "./storage.js";
import { languageInAddress, linkInAddress, say, startLanguage } from "./texts.js";
import { keepScreenAwake } from "./wake_lock.js";
import createProgram from "./zablab.js";

const screen = document.querySelector("#screen");
const cover = document.querySelector("#cover");
const progress = document.querySelector("progress");
const language = startLanguage();

function showCover(text) {
    document.querySelector("#status").textContent = say(text);
    progress.hidden = text !== "loading";
    cover.hidden = false;
}

function setLanguage(name) {
    document.documentElement.lang = name.replace("_", "-");
}

// A journal has every text of the run. Its comments are not shown, and in a lesson they have Chinese keywords.
function loadFontForJournal(bytes) {
    downloads.loadFontIfNeeded(new TextDecoder().decode(bytes).replace(/^#.*/gm, ""));
}

function fileChanged(path) {
    const bytes = exists(path) ? program.FS.readFile(path) : null;
    if (path.startsWith("/files/") && bytes) handOver(path, bytes);
    if (!path.startsWith("/journal/")) return;
    storeJournal(path.slice("/journal/".length), bytes);
    if (bytes) loadFontForJournal(bytes);
}

function setFullScreen(isOn) {
    if (isOn && document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => {});
    if (!isOn && document.fullscreenElement) document.exitFullscreen();
}

const services = {
    start: () => ({
        ...beforeReload,
        language,
        link: linkInAddress(),
        isDark: matchMedia("(prefers-color-scheme: dark)").matches,
    }),
    address: () => location.href.split("#")[0],
    isTouchScreen: () => matchMedia("(pointer: coarse)").matches,
    setTitle: (title) => { document.title = title; },
    loadFontFor: (name) => {
        setLanguage(name);
        return name === "en" ? null : downloads.loadChineseFont();
    },
    loadImages: downloads.loadImages,
    canWriteOver, chooseFiles, chooseName, fileChanged, keepScreenAwake, readClipboard, setDepth, setFullScreen,
    setTyping, writeClipboard,
};

/** Returns the compiled program, and the other files by their paths. */
async function download() {
    const sizes = await (await downloads.get("sizes.json")).json();
    const later = language === "en" ? "chinese.ttc" : downloads.chineseFontPath.slice(1);
    delete sizes[later];
    progress.max = Object.values(sizes).reduce((sum, size) => sum + size);
    const stream = (name) => downloads.getPacked(name, (count) => { progress.value += count; });
    const compile = async () => WebAssembly.compileStreaming(
        new Response(await stream("zablab.wasm"), { headers: { "Content-Type": "application/wasm" } }));
    const load = async (name) =>
        [name === "chinese.ttc" ? downloads.chineseFontPath : `/${name}`, await downloads.bytesOf(await stream(name))];
    const [compiled, ...files] =
        await Promise.all([compile(), ...Object.keys(sizes).filter((name) => name !== "zablab.wasm").map(load)]);
    if (language !== "en") downloads.noteChineseFontLoaded();
    return { compiled, files };
}

function listen() {
    takeOverClipboard();
    followHistory();
    addEventListener("hashchange", () => {
        if (languageInAddress()) app("useLanguage", languageInAddress());
        app("openLink", linkInAddress());
        rememberTab();
    });
    addEventListener("pagehide", () => rememberTab(app("leave")));
    addEventListener("beforeunload", (event) => storage.fails && app("isModified") && event.preventDefault());
    document.addEventListener("fullscreenchange", () => document.fullscreenElement || app("stopPresenting"));
    for (const type of ["dragover", "drop"]) {
        addEventListener(type, (event) => {
            event.preventDefault();
            event.stopImmediatePropagation();
            if (type === "drop") openFiles([...event.dataTransfer.files]);
        }, true);
    }
    addEventListener("error", ({ error }) => error instanceof WebAssembly.RuntimeError && showCover("stopped"));
}

async function start() {
    if (!window.DecompressionStream || !window.WebAssembly?.Tag) return showCover("oldBrowser");
    showCover("loading");
    askOtherTabs();
    const { compiled, files } = await download();
    setProgram(await new Promise((resolve, reject) => createProgram({
        page: pageWith(services),
        qtContainerElements: [screen],
        qt: { localFonts: { familiesCollection: "NoFontFamilies" } },
        noInitialRun: true,
        instantiateWasm: (imports, take) => WebAssembly.instantiate(compiled, imports).then(take, reject),
        onAbort: () => showCover("stopped"),
    }).then(resolve, reject)));
    for (const [path, bytes] of files) writeFile(path, bytes);
    loadJournals().forEach(loadFontForJournal);
    adaptInput(screen);
    listen();
    program.callMain([]);
    requestAnimationFrame(() => {
        cover.hidden = true;
        window.zablab = app; // for tests/web
    });
}

setLanguage(language);
start().catch((error) => {
    showCover(error instanceof WebAssembly.CompileError ? "oldBrowser" : program ? "stopped" : "cannotLoad");
    throw error;
});
