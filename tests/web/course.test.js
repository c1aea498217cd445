// SPDX-License-Identifier: GPL-3.0-or-later
// A reload returns to the same stop with the same votes, in each kind of course.
import assert from "node:assert/strict";
import fs from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { drop, inBrowsers, until } from "./site.js";

/** Answers what is asked, until the course is at the question of another stop. */
async function passStop(tab) {
    const { stop } = await tab.rest();
    for (let presses = 0; presses < 40; presses++) {
        await tab.press(presses % 2 === 0 ? "1" : "PageDown");
        const state = await tab.rest();
        if (state.stop !== stop && state.votes.length > 0) return;
    }
    assert.fail(`Next does not leave "${stop}"`);
}

/** The journal is written a few times a second, so this waits until it has stopped changing. */
async function reload(tab) {
    const journal = () => tab.page.evaluate(() => JSON.stringify(localStorage.keys().map((key) => localStorage.getItem(key))));
    await until(async () => {
        const before = await journal();
        await pause(1500);
        return before === await journal();
    }, "the journal");
    await tab.reload();
}

async function expectSameAfterReload(tab) {
    const { stop, heading, caption, votes } = await tab.rest();
    assert.notEqual(stop, "");
    await reload(tab);
    await tab.until((state) => state.stop === stop && state.heading === heading && state.caption === caption);
    assert.deepEqual((await tab.rest()).votes, votes);
}

async function begin(visit, link, action) {
    const tab = await visit.open(link);
    await tab.hurry();
    if (action) await tab.app("trigger", action);
    return tab;
}

inBrowsers((test) => {
    test("a reload keeps the note's claim and its votes", async (visit) => {
        const tab = await begin(visit, "#guide=note&section=8");
        await passStop(tab);
        for (const option of "223") await tab.press(option);
        await tab.until((state) => String(state.votes) === "0,2,1");
        await expectSameAfterReload(tab);
        await passStop(tab);
        assert.match((await tab.state()).stop, /3 of 9/);
    });

    test("a reload keeps a round of practice", async (visit) => {
        const tab = await begin(visit, "", "practice");
        await passStop(tab);
        await expectSameAfterReload(tab);
        await passStop(tab);
        assert.match((await tab.state()).stop, /^3 of /);
    });

    test("a reload keeps a self-test, and then the claims that were missed", async (visit) => {
        const tab = await begin(visit, "#guide=leader-newest&run");
        for (let claims = 0; claims < 2; claims++) await passStop(tab);
        await expectSameAfterReload(tab);
        await tab.press("3");
        await tab.rest();
        await tab.app("trigger", "guide.retry");
        await expectSameAfterReload(tab);
    });

    test("a reload keeps each kind of stop in a lecture", async (visit) => {
        const tab = await begin(visit);
        await drop(tab, "class.lab", fs.readFileSync("../compat/lecture-format-6.lab"));
        await tab.until((state) => state.stop.startsWith("3 of 4") && !state.waits);
        for (const key of ["g", "Home"]) await tab.press(key); // A browser has this chord for Ctrl+Home.
        for (let stops = 0; stops < 4; stops++) {
            if (stops > 0) await passStop(tab);
            await tab.until((state) => state.stop.startsWith(`${stops + 1} of 4`));
            assert.equal((await tab.rest()).votes[1], 0);
            await tab.press("2");
            await tab.until((state) => state.votes[1] === 1);
            await expectSameAfterReload(tab);
        }
    });

    test("the browser's Back cancels a new ensemble", async (visit) => {
        const tab = await begin(visit, "", "sandbox.open");
        const { digest } = await tab.rest();
        await tab.app("trigger", "sandbox.setUp");
        await tab.click("servers3");
        await tab.page.evaluate(() => history.back());
        await until(async () => !await tab.app("locate", "servers3"), "the table to close");
        await tab.until((state) => state.digest === digest && String(state.leaders) === "5");
    });
});
