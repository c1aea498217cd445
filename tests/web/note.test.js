// SPDX-License-Identifier: GPL-3.0-or-later
// The walk through the study note, with motion and at a lecturer's pace.
import assert from "node:assert/strict";
import fs from "node:fs";
import { inBrowsers } from "./site.js";

const teachWatchers = (visit) => visit.open("#guide=note&section=8");

/** Presses the clicker until another claim or the corrections appear, and returns the state then. */
async function goToNextClaim(tab) {
    const { heading } = await tab.state();
    for (let presses = 0; presses < 4; presses++) {
        await tab.press("PageDown");
        await new Promise((done) => setTimeout(done, 700));
        const state = await tab.until((now) => !now.waits);
        if (state.heading !== heading || await tab.app("locate", "zab::CorrectionsDialog")) return state;
    }
    assert.fail(`Next does not leave "${heading}"`);
}

inBrowsers((test) => {
    test("the clicker leads through the note's section on watchers", async (visit) => {
        const tab = await teachWatchers(visit);
        const claims = new Set([(await tab.state()).heading]);
        while (!await tab.app("locate", "zab::CorrectionsDialog")) {
            const { heading, caption } = await goToNextClaim(tab);
            assert.ok(heading.startsWith("Claim: ") && caption !== "", `${heading}: ${caption}`);
            claims.add(heading);
        }
        assert.equal(claims.size, 9);
    });

    test("the note goes on after a failed check, which offers its file", async (visit) => {
        const tab = await teachWatchers(visit);
        await tab.app("failInPainting");
        await tab.shows("ZabLab had an internal error");
        assert.match(visit.errors.splice(0).join("\n"), /^Internal error: [^\n]*QEvent::Paint[^\n]*\n?$/);
        await tab.click("Save a file that reproduces it");
        assert.match(fs.readFileSync(await visit.download("zablab-error.lab"), "utf8"), /^# ZabLab .*\nversion \d/);
        const { messages, caption } = await goToNextClaim(tab);
        assert.ok(caption !== "" && !messages.some((text) => text.includes("internal error")));
    });
});
