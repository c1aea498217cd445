// SPDX-License-Identifier: GPL-3.0-or-later
// Links, frames, the clipboard, files, and what survives a reload.
import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import { test as plainTest } from "node:test";
import { inBrowsers, native, Tab, until, Visit } from "./site.js";

async function sandboxWithACrash(visit, options) {
    const tab = await visit.open("", options);
    await tab.click("sandbox.open");
    await tab.rest();
    await tab.click(["power", 5]);
    await tab.until((state) => state.isModified);
    await tab.rest();
    await tab.click("run.next");
    await tab.until((state) => !state.waits);
    return tab;
}

const sameRun = ({ step, digest }) => ({ step, digest });

inBrowsers((test) => {
    test("a link opens a lesson at its step and view", async (visit) => {
        const tab = await visit.open("#lesson=9&step=3&view=logs");
        const { isHome, lessonStep, view, title } = await tab.state();
        assert.deepEqual({ isHome, lessonStep, view }, { isHome: false, lessonStep: 3, view: "logs" });
        assert.ok((await tab.page.title()).includes(title));
        await tab.page.evaluate(() => { location.hash = "lang=zh_CN&challenge=two-leaders"; });
        await tab.shows("让两台服务器同时处于 LEADING");
    });

    test("Back closes a dialog, then leads to Home, and only then leaves", async (visit) => {
        const page = await visit.newPage({ width: 390, height: 780 });
        await page.goto(`${visit.server.address}empty.html`);
        await page.goto(visit.server.address);
        const tab = new Tab(page);
        await tab.loaded();
        const back = () => page.evaluate(() => history.back());
        await tab.click("path");
        await tab.until((state) => !state.isHome);
        for (const close of [() => tab.click("close"), back]) {
            await tab.app("trigger", "study.progress");
            await tab.place("dialogPage");
            await close();
            await until(async () => !await tab.app("locate", "dialogPage"), "the dialog to close");
            assert.ok(!(await tab.state()).isHome);
        }
        await tab.app("trigger", "details");
        await tab.place("zab::DetailsPanel");
        await back();
        await tab.place("zab::StageView");
        await back();
        await tab.until((state) => state.isHome);
        await back();
        const hasLeft = () => page.evaluate(() => location.href.endsWith("empty.html")).catch(() => false);
        await until(hasLeft, "the site to be left");
    });

    test("a damaged link says so, as text", async (visit) => {
        const tab = await visit.open("#lesson=%3Cb%3Ex&lang=en");
        assert.ok((await tab.state()).isHome);
        await tab.shows("there is no lesson “<b>x”");
        for (const [fragment, text] of [["zab1:AAAA", "share code"], ["nonsense", "names no lesson"]]) {
            await tab.page.evaluate((hash) => { location.hash = hash; }, fragment);
            await tab.until((state) => state.messages.join().includes(text));
        }
    });

    test("a copied link opens the same run, here and on the desktop", async (visit) => {
        const tab = await sandboxWithACrash(visit);
        await tab.app("trigger", "show.logs");
        const mine = await tab.rest();
        await tab.click("File", "Copy link");
        await tab.shows("Link copied");
        const link = await tab.clipboard();
        assert.ok(link.startsWith(`${visit.server.address}#zab1:`), link);
        const theirs = await (await visit.open(link.slice(visit.server.address.length))).state();
        assert.deepEqual([sameRun(theirs), theirs.view, theirs.messages], [sameRun(mine), "logs", []]);
        assert.match(native("zab", "export", "--at", link, "--svg", "-"), /<svg/);

        const third = await visit.open("#lesson=1");
        await third.paste(`Look at this: ${link}`);
        await third.until((state) => state.digest === mine.digest);
    });

    test("a frame on another site's page works, and takes no focus", async (visit) => {
        visit.server.pages.set("week3.html", `<link rel=icon href=data:,><body style=margin:0><input autofocus>
            <iframe src="${visit.server.address}#lesson=2&step=2" style="position:fixed;left:0;top:40px;border:0"
            width=1200 height=700></iframe>`);
        const page = await visit.newPage();
        await page.goto(`http://localhost:${visit.server.port}/course/zablab/week3.html`);
        const tab = new Tab(page, await until(() => page.frames()[1]));
        tab.offset = [0, 40];
        assert.equal((await tab.loaded()).lessonStep, 2);
        assert.notEqual(await page.evaluate(() => document.activeElement.tagName), "IFRAME");
        await tab.click("run.back");
        await tab.rest();
        await tab.press("Control+c");
        await tab.shows("Share code copied");
        assert.match(await tab.clipboard(), /^zab1:/);
    });

    test("the console takes typing and a pasted tutorial", async (visit) => {
        const tab = await visit.open();
        await tab.click("sandbox.open");
        await tab.rest();
        await tab.hurry();
        await tab.openConsole();
        await tab.page.keyboard.type("create /go of");
        await tab.press("Enter");
        await tab.shows("Created /go");
        await tab.paste("[zk: h:2181(CONNECTED) 0] set /go 饺子\nsome prose\n[zk: h:2181(CONNECTED) 1] get /go\n");
        await tab.shows("get /go");
        await tab.press("Enter");
        await tab.shows("get /go\n饺子");
        await until(() => visit.server.served.some(({ name }) => name.includes("chinese.ttc")));
    });

    test("documents move both ways", async (visit) => {
        const tab = await sandboxWithACrash(visit);
        const mine = await tab.rest();
        await tab.press("Control+s");
        const saved = await visit.download(".lab");
        await tab.shows("(the newest copy in your downloads)");
        assert.match(native("zab", "export", saved, "--markdown", "-"), /S5/);

        const other = await visit.open("#lesson=1");
        const open = async (file) => {
            const [chooser] = await Promise.all([other.page.waitForFileChooser(), other.click("File", "Open…")]);
            await chooser.accept([file]);
        };
        await open(saved);
        await other.until((state) => state.digest === mine.digest);
        await open(path.resolve("../compat/c357f677/document.lab"));
        const opened = await other.until((state) => state.title !== mine.title && !state.waits && state.step === 136);
        assert.deepEqual(opened.messages, ["Note: Note <b>one</b> & two"]); // The document was saved at a bookmark.
    });

    test("images and worksheets are exported", async (visit) => {
        const tab = await visit.open("#lesson=5&step=2");
        await tab.click("File", "Export…", "Export…");
        assert.match(fs.readFileSync(await visit.download(".svg"), "utf8"), /<svg.*S1/s);
        await tab.click("File", "Export…");
        await tab.place("format");
        await tab.press("Tab");
        await tab.press("ArrowDown");
        await tab.click("Export…");
        assert.equal(fs.readFileSync(await visit.download(".png"), "latin1").slice(1, 4), "PNG");
        await tab.app("trigger", "worksheet");
        assert.match(fs.readFileSync(await visit.download("-key.pdf"), "latin1"), /^%PDF/);
    });

    test("work and progress survive a reload", async (visit) => {
        const tab = await visit.open("#challenge=1");
        await tab.hurry();
        await tab.click(["power", 3], "run.play");
        await tab.shows("You won");
        const before = await tab.rest();
        await tab.click("File", "Copy link"); // by the time that this is answered, the journal is due
        await until(() => tab.page.evaluate((step) => localStorage.keys().some((key) => localStorage.getItem(key).includes(`${step}`)), before.step));
        assert.deepEqual(sameRun(await tab.reload()), sameRun(before));
        await tab.shows("You won");
        await tab.click("home");
        await tab.shows("1 of 17 won");
    });

    test("a reload keeps the lesson's number, the chosen language, and a lesson draft", async (visit) => {
        const tab = await visit.open("#lang=zh_CN&lesson=9&step=2");
        await tab.app("trigger", "language.en");
        await tab.shows("Lesson 9");
        await tab.reload();
        await tab.shows("Lesson 9");
        await tab.click("Tools", "Create a lesson", "Add caption");
        await tab.page.keyboard.type("My own words");
        await until(() => tab.page.evaluate(() => localStorage.keys().some((key) => localStorage.getItem(key).includes("own words"))));
        await tab.reload();
        await tab.click("run.next", "Add caption"); // the editor is back, and stays in front
        assert.ok((await tab.place("Preview"))[1] < 768 - 20);
    });

    test("a file that cannot be written is downloaded, and not called saved", async (visit) => {
        const tab = await sandboxWithACrash(visit);
        await tab.page.evaluate(() => {
            window.showSaveFilePicker = async () => ({ name: "mine.lab", createWritable: () => Promise.reject(new Error("full")) });
        });
        await tab.press("Control+s");
        await visit.download("mine.lab");
        await tab.shows("Cannot write to mine.lab");
        assert.equal((await tab.state()).messages.length, 1);
    });

    test("a closed tab's work is offered, and an open tab's is not", async (visit) => {
        const first = await sandboxWithACrash(visit);
        assert.deepEqual((await (await visit.open("#lesson=1")).state()).messages, []);
        await first.page.close();
        const later = await visit.open();
        await later.click("Recover");
        await later.until((state) => state.isModified && !state.leaders.includes(5));
    });

    test("progress is saved to a file, and comes back from it", async (visit) => {
        const tab = await visit.open("#challenge=new-leader");
        await tab.hurry();
        await tab.click(["power", 3], "run.play");
        await tab.shows("You won");
        const hasWin = (page) => page.evaluate(() => localStorage.keys().some((key) => key.endsWith("/moves")));
        await until(() => hasWin(tab.page));
        await tab.app("trigger", "study.save");
        const saved = fs.readFileSync(await visit.download(".zabprogress"), "utf8");
        await visit.forget();
        const later = await visit.open();
        assert.equal(await hasWin(later.page), false);
        await later.page.evaluate((text) => {
            const dataTransfer = new DataTransfer();
            dataTransfer.items.add(new File([text], "zablab.zabprogress"));
            document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
        }, saved);
        await later.shows("was added to yours");
        await until(() => hasWin(later.page));
    });

    for (const [what, prepare] of Object.entries({
        blocked: () => Object.defineProperty(window, "localStorage", { configurable: true, get() { throw new DOMException("no"); } }),
        full: () => { Storage.prototype.setItem = () => { throw new DOMException("no", "QuotaExceededError"); }; },
    })) {
        test(`${what} storage gets a message, and saving still works`, async (visit) => {
            const tab = await sandboxWithACrash(visit, { prepare });
            await tab.shows("storage is full or blocked");
            await tab.press("Control+s");
            await visit.download(".lab");
        });
    }
});

// Firefox also refuses a BroadcastChannel where it blocks storage. 1 blocks other sites' cookies, and 2 blocks all.
for (const behavior of [1, 2]) {
    plainTest(`a course page's frame loads with cookie behavior ${behavior} (firefox)`, async (context) => {
        const visit = new Visit();
        context.after(() => visit.end());
        await visit.start("firefox", { "network.cookie.cookieBehavior": behavior });
        visit.server.pages.set("week4.html", `<iframe src="${visit.server.address}#lesson=2&step=2" width=1200 height=700></iframe>`);
        const page = await visit.newPage();
        await page.goto(`http://localhost:${visit.server.port}/course/zablab/week4.html`);
        const tab = new Tab(page, await until(() => page.frames()[1]));
        assert.equal((await tab.loaded()).lessonStep, 2);
        await tab.shows("storage is full or blocked");
    });
}
