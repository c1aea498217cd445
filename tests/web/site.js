// SPDX-License-Identifier: GPL-3.0-or-later
// The site on a plain web server, in a subfolder, and a user's tab on it. `./lab test web` sets the two variables.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import http from "node:http";
import os from "node:os";
import path from "node:path";
import { after, before, describe, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import puppeteer from "puppeteer-core";

const { ZAB_SITE, ZAB_BUILD } = process.env;
const hangMs = 60_000;
const types = { ".html": "text/html; charset=utf-8", ".js": "text/javascript", ".svg": "image/svg+xml" };

/** Runs a program of the desktop's build in the repository's root, and returns its output. */
export function native(program, ...words) {
    const env = { ...process.env, LC_ALL: "C.UTF-8" };
    return execFileSync(path.join(ZAB_BUILD, program), words, { encoding: "utf8", cwd: "../..", env });
}

/** Waits until `look` returns something, and returns that. */
export async function until(look, what = String(look)) {
    for (const end = Date.now() + hangMs; Date.now() < end; await pause(30)) {
        const found = await look();
        if (found) return found;
    }
    assert.fail(`waited too long for ${what}`);
}

/** Drops a file onto the page. */
export const drop = (tab, name, content) => tab.page.evaluate((fileName, base64) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))], fileName));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
}, name, Buffer.from(content).toString("base64"));

class Server {
    served = []; // { name, bytes }
    pages = new Map(); // other pages, by path

    async start() {
        this.server = http.createServer((request, response) => {
            const name = request.url.replace(/^\/course\/zablab\//, "") || "index.html";
            const file = path.join(ZAB_SITE, name);
            const body = this.pages.get(name) ?? (fs.existsSync(file) && fs.readFileSync(file));
            response.writeHead(body ? 200 : 404, { "Content-Type": types[path.extname(name)] ?? "application/octet-stream" });
            response.end(body || "");
            if (body) this.served.push({ name, bytes: body.length });
        });
        await new Promise((resolve) => this.server.listen(0, "127.0.0.1", resolve));
        this.port = this.server.address().port;
        this.address = `http://127.0.0.1:${this.port}/course/zablab/`;
    }
}

function launch(name, downloads, preferences) {
    const program = { chromium: "chromium", firefox: "firefox-esr" }[name];
    const executablePath = execFileSync("which", [program], { encoding: "utf8" }).trim();
    if (name === "firefox") {
        const extraPrefsFirefox = {
            "browser.download.folderList": 2, "browser.download.dir": downloads,
            "browser.download.alwaysOpenPanel": false, "pdfjs.disabled": true,
            "privacy.reduceTimerPrecision": false, // or a frame would measure 0 or 1 ms
            ...preferences,
        };
        return puppeteer.launch({ browser: "firefox", executablePath, extraPrefsFirefox, protocolTimeout: 2 * hangMs });
    }
    const args = ["--disable-gpu", "--disable-quic", "--disable-component-update"];
    if (process.getuid() === 0) args.push("--no-sandbox");
    const downloadBehavior = { policy: "allow", downloadPath: downloads };
    return puppeteer.launch({ executablePath, args, downloadBehavior, protocolTimeout: 2 * hangMs });
}

/** What a user does and sees. Only finding things goes through app/web/probe.cpp; clicks and keys are real. */
export class Tab {
    constructor(page, frame = page) {
        Object.assign(this, { page, frame, offset: [0, 0] });
    }
    app(name, ...values) { return this.frame.evaluate((all) => window.zablab(...all), [name, ...values]); }
    state() { return this.app("state"); }
    async loaded() {
        await until(() => this.frame.evaluate(() => Boolean(window.zablab)), "the program");
        return this.rest();
    }
    async reload() {
        await this.page.reload();
        return this.loaded();
    }
    /** Waits until the state is as wanted, and returns it. */
    async until(isWanted) {
        let state;
        await until(async () => isWanted(state = await this.state()), String(isWanted)).catch((error) => {
            assert.fail(`${error.message}: ${JSON.stringify(state)}`);
        });
        return state;
    }
    drawn() { return this.frame.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done)))); }
    async rest() {
        await this.until((state) => !state.waits && !state.plays);
        await this.drawn();
        return this.until((state) => !state.waits && !state.plays);
    }
    async shows(text) { await until(async () => (await this.app("texts")).some((shown) => shown.includes(text)), `"${text}"`); }
    async place(name) {
        const locate = () => typeof name === "string" ? this.app("locate", name) : this.app("locateInView", ...name);
        const [x, y] = await until(async () => {
            const before = await locate();
            await this.drawn(); // a layout may still move it
            return String(before) === String(await locate()) && before;
        }, `"${name}" to appear`);
        return [x + this.offset[0], y + this.offset[1]];
    }
    /** Each is the name or the text of a widget or a menu entry, or a thing in the view, such as ["power", 3]. */
    async click(...names) {
        for (const name of names) await this.page.mouse.click(...await this.place(name));
    }
    async press(keys) {
        const [key, ...held] = keys.split("+").reverse();
        for (const modifier of held) await this.page.keyboard.down(modifier);
        await this.page.keyboard.press(key);
        for (const modifier of held) await this.page.keyboard.up(modifier);
    }
    /** The slow motion would only make the tests slow. */
    async hurry() {
        await this.app("trigger", "speed.16×");
        await this.app("trigger", "speed.readingPauses");
    }
    async openConsole() {
        await this.app("trigger", "show.console");
        await this.click("QLineEdit");
    }
    /** Reads the system's clipboard as a user would: by pasting into a field of another page. */
    async clipboard() {
        const other = new Tab(await this.page.browserContext().newPage());
        await other.page.setContent("<textarea></textarea>");
        await other.page.click("textarea");
        const text = await until(async () => {
            await other.press("Control+v");
            return other.page.$eval("textarea", (field) => field.value);
        }, "the clipboard");
        await other.page.close();
        await this.page.bringToFront();
        return text;
    }
    async paste(text) {
        const other = new Tab(await this.page.browserContext().newPage());
        await other.page.setContent("<textarea></textarea>");
        await other.page.$eval("textarea", (field, value) => { field.value = value; field.focus(); field.select(); }, text);
        await other.press("Control+c");
        await other.page.close();
        await this.page.bringToFront();
        await this.press("Control+v");
    }
}

export class Visit {
    server = new Server();
    errors = [];

    /** `preferences` are for Firefox. */
    async start(browserName, preferences = {}) {
        this.folder = fs.mkdtempSync(path.join(os.tmpdir(), "zablab-web-"));
        await this.server.start();
        this.browser = await launch(browserName, this.folder, preferences);
    }
    async end() {
        await this.browser?.close();
        this.server.server.close();
        fs.rmSync(this.folder, { recursive: true });
    }
    async newPage(viewport) {
        const page = await this.browser.newPage();
        await page.setViewport({ width: 1366, height: 768, ...viewport });
        page.on("pageerror", (error) => this.errors.push(String(error)));
        page.on("console", (message) => /error|warn/.test(message.type()) && this.errors.push(message.text()));
        page.on("dialog", (dialog) => dialog.accept());
        page.on("request", (request) => {
            if (!/^(https?:\/\/(127\.0\.0\.1|localhost):|blob:|data:|about:)/.test(request.url())) this.errors.push(request.url());
        });
        // No test can answer the system's dialog for saving, so files become downloads.
        await page.evaluateOnNewDocument(() => { window.showSaveFilePicker = undefined; });
        return page;
    }
    /** `prepare` runs in the page before its own scripts. */
    async open(fragment = "", { viewport, prepare } = {}) {
        const page = await this.newPage(viewport);
        if (prepare) await page.evaluateOnNewDocument(prepare);
        await page.goto(this.server.address + fragment);
        const tab = new Tab(page);
        await tab.loaded();
        return tab;
    }
    /** Returns the path of the download with that ending. */
    download(ending) {
        const isDone = (name) => name.endsWith(ending) && fs.statSync(path.join(this.folder, name)).size > 0;
        return until(() => fs.readdirSync(this.folder).filter(isDone).map((name) => path.join(this.folder, name))[0], ending);
    }
    async forget() {
        for (const page of (await this.browser.pages()).slice(1)) await page.close();
        const page = await this.browser.newPage();
        await page.goto(`${this.server.address}empty.html`);
        await page.evaluate(() => localStorage.clear());
        await page.close();
        for (const name of fs.readdirSync(this.folder)) fs.rmSync(path.join(this.folder, name));
        this.errors = [];
        this.server.served = [];
    }
}

/** `define` gets a function that adds a test. Each test is a first visit, and fails on any error in the console. */
export function inBrowsers(define, names = ["chromium", "firefox"]) {
    for (const name of names) {
        describe(name, () => {
            const visit = new Visit();
            visit.server.pages.set("empty.html", "<link rel=icon href=data:,>");
            before(() => visit.start(name));
            after(() => visit.end());
            define((title, run) => test(`${title} (${name})`, async (context) => {
                await visit.forget();
                try {
                    await run(visit);
                    assert.deepEqual(visit.errors, []);
                } catch (error) {
                    // The title becomes a pattern in a shell's quotes, so a dot replaces each special character.
                    const pattern = title.replace(/[^\w ,#&=-]/g, ".");
                    context.diagnostic(`${visit.errors.join("\n")}\nto run it again:  ./lab test web '${pattern}'`);
                    throw error;
                }
            }));
        });
    }
}
