// SPDX-License-Identifier: GPL-3.0-or-later
// The screen stays awake while presenting. All tests but the last load the page's module alone.
import assert from "node:assert/strict";
import fs from "node:fs";
import { inBrowsers, until } from "./site.js";

/** Runs in the page. A browser without a screen may refuse every lock, so this one stands in for its own. */
function fakeWakeLock() {
    const locks = [];
    const request = async (type) => {
        window.requests.push(type);
        await window.delay;
        if (window.refuses || document.hidden) throw new DOMException("refused", "NotAllowedError");
        const lock = { released: false, release: async () => { lock.released = true; } };
        locks.push(lock);
        return lock;
    };
    Object.defineProperty(navigator, "wakeLock", { value: { request }, configurable: true });
    window.requests = [];
    window.heldLocks = () => locks.filter((lock) => !lock.released).length;
    window.setHidden = (isHidden) => {
        Object.defineProperty(document, "hidden", { value: isHidden, configurable: true });
        if (isHidden) for (const lock of locks) lock.released = true;
        document.dispatchEvent(new Event("visibilitychange"));
    };
}

/** Returns a function that runs a step in the page, and then tells how many locks are held. */
async function openModule(visit) {
    visit.server.pages.set("alone.js", fs.readFileSync("../../app/web/page/wake_lock.js"));
    const page = await visit.newPage();
    await page.goto(`${visit.server.address}empty.html`);
    await page.evaluate(fakeWakeLock);
    await page.evaluate(async () => { window.keep = (await import("./alone.js")).keepScreenAwake; });
    return async (step) => {
        await page.evaluate(step);
        return page.evaluate(() => new Promise((done) => setTimeout(() => done(window.heldLocks()))));
    };
}

inBrowsers((test) => {
    test("the wake lock is taken again when the tab becomes visible", async (visit) => {
        const heldAfter = await openModule(visit);
        assert.equal(await heldAfter(() => window.keep(true)), 1);
        assert.equal(await heldAfter(() => window.keep(true)), 1);
        assert.equal(await heldAfter(() => window.setHidden(true)), 0);
        assert.equal(await heldAfter(() => window.setHidden(false)), 1);
        assert.equal(await heldAfter(() => window.keep(false)), 0);
        assert.equal(await heldAfter(() => [true, false].forEach(window.setHidden)), 0);
    });

    test("a wake lock that arrives late is released", async (visit) => {
        const heldAfter = await openModule(visit);
        await heldAfter(() => {
            window.delay = new Promise((resolve) => { window.grant = resolve; });
            window.keep(true);
        });
        await heldAfter(() => window.keep(false));
        assert.equal(await heldAfter(() => window.grant()), 0);
    });

    test("a wake lock that is refused or missing causes no error", async (visit) => {
        const heldAfter = await openModule(visit);
        await heldAfter(() => { window.refuses = true; });
        assert.equal(await heldAfter(() => window.keep(true)), 0);
        await heldAfter(() => { window.refuses = false; });
        assert.equal(await heldAfter(() => window.keep(true)), 1);
        await heldAfter(() => window.keep(false));
        await heldAfter(() => { Object.defineProperty(navigator, "wakeLock", { value: undefined }); });
        assert.equal(await heldAfter(() => window.keep(true)), 0);
    });

    test("the screen stays awake while presenting, and only then", async (visit) => {
        const tab = await visit.open("#lesson=1", { prepare: fakeWakeLock });
        const holds = (count) => until(async () => await tab.page.evaluate(() => window.heldLocks()) === count);
        assert.deepEqual(await tab.page.evaluate(() => window.requests), []);
        await tab.app("trigger", "present");
        await holds(1);
        assert.deepEqual(await tab.page.evaluate(() => window.requests), ["screen"]);
        await tab.app("stopPresenting");
        await holds(0);
    });
});
