// SPDX-License-Identifier: GPL-3.0-or-later
// The app itself in a browser: the README's first five minutes, every action, every script, and long jobs.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import zlib from "node:zlib";
import { drop, inBrowsers, native, until } from "./site.js";

const isLargeDownload = ({ name }) => /chinese\.ttc|images\//.test(name);
const leaderLog = ["LOOKING", "LEADING"].map((state, second) =>
    `2026-03-02 10:00:0${second},100 [myid:3] - INFO  [QuorumPeer[myid=3]:QuorumPeer@1383] - ${state}\n`).join("");
const longRun = "servers 5\nstart all\ntraffic on\nrun 36000s\n";

inBrowsers((test) => {
    test("the lecturer chooses a topic, and writes an answer", async (visit) => {
        const tab = await visit.open();
        await tab.click("sandbox.open");
        await tab.rest();
        await tab.hurry();
        for (const target of ["lock", ["power", 5], "run.play"]) {
            const before = await tab.state();
            await tab.click(target);
            await tab.until((state) => state.step > before.step);
            await tab.rest();
        }
        for (let skipped = 0; skipped < 2; ++skipped) {
            const before = await tab.state();
            await tab.press("Shift+T");
            await tab.until((state) => state.caption !== before.caption);
        }
        await tab.press("Shift+T");
        await tab.until((state) => state.caption.startsWith("The sessions of C1, C2, and C3 survived"));
        await tab.press("Shift+T");
        await tab.until((state) => state.caption.startsWith("C1 still holds /lock") && state.view === "locks");

        const answer = "Yes, <b>it</b> does.";
        await tab.press("e");
        await until(() => tab.page.evaluate(() => document.activeElement.inputMode === "text"), "the editor");
        await tab.page.keyboard.type("Does the lock survive?");
        await tab.press("Tab");
        await tab.press("Control+a");
        await tab.page.keyboard.type(answer);
        await tab.press("Enter");
        await tab.until((state) => state.caption === answer);
        const isJournaled = (text) => localStorage.keys().some((key) => localStorage.getItem(key).includes(text));
        await until(() => tab.page.evaluate(isJournaled, answer), "the journal");
        await tab.reload();
        await tab.until((state) => state.caption === answer);
    });

    test("the lecturer types a book's example", async (visit) => {
        const tab = await visit.open();
        await tab.click("sandbox.open");
        await tab.rest();
        await tab.hurry();
        await tab.app("trigger", "sandbox.setUp");
        await tab.click("servers3", "last1");
        for (const zxid of ["123", "122", "0x10000007b"]) {
            await tab.page.keyboard.type(zxid);
            await tab.press("ArrowDown");
        }
        await tab.shows("ZabLab shows your 123 as 1.123");
        await tab.click("use");
        await tab.rest();
        await tab.click(["power", 3], "run.play");
        await tab.until((state) => state.caption.startsWith("S1 took over from S3, winning with a newer history"));
    });

    test("the first five minutes", async (visit) => {
        const tab = await visit.open();
        assert.ok((await tab.state()).isHome);
        await tab.shows("S5 is the leader");
        await tab.click("power5");
        await tab.shows("S4 is the leader");

        await tab.click("sandbox.open");
        await tab.rest();
        await tab.hurry();
        for (const button of ["write", "watch", "lock"]) {
            const before = await tab.state();
            await tab.click(button);
            await tab.until((state) => state.step > before.step);
            await tab.rest();
        }
        const end = await tab.state();
        await tab.click("run.back");
        await tab.until((state) => state.step < end.step);
        await tab.click("run.next");
        await tab.until((state) => state.digest === end.digest);
        await tab.app("trigger", "show.overview");
        await tab.rest();
        await tab.click(["server", 4]);
        await tab.shows("Why is S4 the leader?");

        await tab.click("home", "lesson.0");
        await tab.rest();
        while (!await tab.app("locate", "option1")) {
            await tab.click("run.next");
            await tab.rest();
        }
        const question = await tab.state();
        await tab.click("option1", "Show me");
        await tab.until((state) => state.lessonStep > question.lessonStep);
        await tab.rest();

        await tab.click("present");
        await tab.until((state) => state.presents);
        await tab.press("f");
        await tab.press("5");
        await tab.until((state) => !state.presents);
        assert.deepEqual(visit.server.served.filter(isLargeDownload), []);
    });

    test("every shipped script has its native digest", async (visit) => {
        const tab = await visit.open("#lesson=1");
        const lines = [];
        for (let index = 0, more; (more = await tab.app("digests", index)); ++index) lines.push(...more);
        const scripts = fs.readdirSync("../../resources", { recursive: true }).filter((name) => name.endsWith(".lab"));
        const wanted = native("tests/digests", ...scripts.map((name) => `resources/${name}`)).trim().split("\n");
        assert.deepEqual(lines.sort(), wanted.sort());
    });

    test("every action runs, and the tab still answers", async (visit) => {
        let tab = await visit.open();
        const left = new Set((await tab.app("actions")).map(({ id }) => id));
        for (const absent of ["attach", "gateway", "phones", "quit"]) assert.ok(!left.has(absent), absent);
        const trigger = async (...ids) => {
            for (const id of ids) {
                assert.ok(await tab.app("trigger", id), id);
                assert.ok(!(await tab.until((state) => !state.waits)).isBroken, id);
                await tab.app("closeDialogs");
            }
        };
        const open = async (link, ...ids) => {
            await tab.app("openLink", link);
            await tab.rest();
            await trigger(...ids);
        };
        const ask = async () => {
            await tab.app("trigger", "lecture.ask");
            await until(() => tab.page.evaluate(() => document.activeElement.inputMode === "text"), "the field");
            await tab.page.keyboard.type("Who leads?");
            await tab.press("Enter");
            await tab.rest();
        };
        const incident = () => tab.app("paste", leaderLog).then(() => tab.place("incident.recreate"));
        const situations = [
            () => trigger("sandbox.open", "write"),
            () => trigger("sandbox.open", "lock"),
            () => trigger("text.larger", "fault.sides"),
            () => open("#lesson=0&step=2&view=overview").then(() => tab.click(["packet"])),
            () => open("#lesson=1&step=2", "show.election"),
            () => open("#lesson=consistent-or-available&step=3"),
            () => open("#lesson=1&step=3"),
            () => open("#lesson=5"),
            () => open("#problem=election"),
            () => open("#lesson=9&step=2", "write", "branch.compare"),
            () => open("#challenge=acknowledged-write", "show.overview", "challenge.impossible"),
            async () => {
                await open("#challenge=new-leader");
                await tab.hurry();
                await tab.click(["power", 3], "run.play");
                await tab.shows("You won");
            },
            () => trigger("sandbox.open").then(ask),
            async () => {
                for (const start of ["sandbox.open", "sandbox.newExperiment"]) {
                    await trigger(start);
                    await ask();
                    await trigger("write");
                }
            },
            incident,
            () => incident().then(() => trigger("real.leave")),
        ];
        const enabled = async () => (await tab.app("actions")).filter(({ id, isEnabled }) => isEnabled && left.has(id));
        for (const situation of situations) {
            assert.deepEqual(visit.errors, []);
            await visit.forget();
            tab = await visit.open("#lesson=1"); // a link turns on Study alone
            // One action may disable the next, so the situation is set up again until it enables nothing new.
            for (let some; await situation(), (some = await enabled()).length > 0;) {
                for (; some.length > 0; some = await enabled()) {
                    left.delete(some[0].id);
                    await trigger(some[0].id);
                }
                await tab.app("stopPresenting");
            }
        }
        // The test of a long run has the first. The second needs two screens.
        assert.deepEqual([...left], ["run.stop", "presenter.swap"]);
    });

    test("PageDown teaches a section of the study note", async (visit) => {
        const tab = await visit.open();
        await tab.hurry();
        await tab.app("trigger", "present");
        await tab.app("openLink", "#guide=note&section=1");
        const verdicts = new Set();
        for (let presses = 0; presses < 40 && !await tab.app("locate", "zab::CorrectionsDialog"); ++presses) {
            const { caption } = await tab.rest();
            if (caption.startsWith("This claim is")) verdicts.add(caption);
            await tab.press("PageDown");
            await tab.rest();
        }
        await tab.shows("Corrections to the study note");
        assert.ok(verdicts.size >= 3, [...verdicts].join("\n"));
    });

    test("a button's menu opens and closes", async (visit) => {
        const tab = await visit.open("#challenge=1");
        await tab.click("speed", "2×");
        await tab.shows("2×");
        await tab.click(["power", 3], "run.play");
        await tab.shows("You won");
    });

    test("a long run opens in slices, and can be stopped", async (visit) => {
        const tab = await visit.open("#lesson=1");
        const end = "36000s after 9000000";
        await drop(tab, "long.lab", `version 3\nshown 1\nfuture 1\n played ${end}\n cursor ${end}\n${longRun}`);
        const early = await tab.until((state) => state.waits && state.step > 1000);
        await tab.until((state) => state.waits && state.step > early.step);
        await tab.shows("Working"); // Esc does nothing until this message offers to stop.
        await tab.press("Escape");
        assert.ok((await tab.rest()).step < 9_000_000);
    });

    test("the search for the answers of a lesson can be stopped", async (visit) => {
        const tab = await visit.open("#lesson=1");
        const question = 'ask "Who?"\noption "S5" holds leader S5\noption "S1" holds leader S1\nrun 1s\nreveal "S5."\n';
        await drop(tab, "long.lab", longRun + question);
        await tab.shows("Working…");
        await tab.press("Escape");
        await tab.shows("stopped computing this lesson's answers");
    });

    test("a long step in the console can be stopped", async (visit) => {
        const tab = await visit.open();
        await tab.click("sandbox.open");
        await tab.rest();
        await tab.openConsole();
        for (const line of ["traffic on", "step event 1000000"]) {
            await tab.rest();
            await tab.page.keyboard.type(line);
            await tab.press("Enter");
        }
        const early = await tab.until((state) => state.waits && state.step > 1000);
        await tab.until((state) => state.waits && state.step > early.step);
        await tab.shows("Working"); // Esc does nothing until this message offers to stop.
        await tab.press("Escape");
        assert.ok((await tab.rest()).step < 1_000_000);
    });

    test("a long step of two branches can be stopped, and leaves them side by side", async (visit) => {
        const tab = await visit.open("#lesson=9&step=2");
        for (const id of ["write", "branch.compare"]) await tab.app("trigger", id).then(() => tab.rest());
        await tab.openConsole();
        for (const line of ["traffic on", "step event 1000000"]) {
            await tab.rest();
            await tab.page.keyboard.type(line);
            await tab.press("Enter");
        }
        await tab.shows("Working");
        await tab.press("Escape");
        assert.ok((await tab.rest()).step < 1_000_000);
        assert.ok((await tab.app("actions")).some(({ id, isEnabled }) => id === "compare.swap" && isEnabled));
    });

    test("reading logs can be canceled", async (visit) => {
        const tab = await visit.open("#lesson=1");
        const { title } = await tab.rest();
        const member = zlib.gzipSync(leaderLog.repeat(20_000));
        await drop(tab, "zookeeper.log.gz", Buffer.concat(Array(1000).fill(member)));
        await tab.shows("Reading zookeeper.log.gz");
        await tab.click("Cancel");
        assert.equal((await tab.until((state) => state.messages.length === 0)).title, title);
    });

    test("logs are read from an archive", async (visit) => {
        const tab = await visit.open("#lesson=1");
        const zip = "import glob, sys, zipfile\nwith zipfile.ZipFile(sys.stdout.buffer, 'w', zipfile.ZIP_DEFLATED) as z:\n"
            + "    for name in glob.glob('*.log'): z.write(name)";
        await drop(tab, "logs.zip", execFileSync("python3", ["-c", zip], { cwd: "../incidents/leader-paused/logs" }));
        await tab.shows("seems to have been frozen");
    });

    test("a search runs in slices, and finds a violation", async (visit) => {
        const tab = await visit.open("#lesson=1");
        await tab.app("trigger", "hunt");
        await tab.click("none (unmodified protocol)", "disabled: ");
        await tab.press("Escape");
        await tab.click("Start");
        await tab.click("Open run");
        await tab.shows("violated");
    });

    test("the manual downloads its images, and Chinese its font", async (visit) => {
        const tab = await visit.open("#lesson=1");
        for (const id of ["help.manual", "help.reference"]) await tab.app("trigger", id);
        await until(() => visit.server.served.some(({ name }) => name.includes("images/")));
        await tab.page.click(">>> .qt-window.has-title .image-button:last-of-type"); // its close button
        await until(async () => !await tab.app("locate", "zab::ManualWindow"));
        await tab.app("trigger", "faq");
        await tab.click("Half right");
        await until(async () => !(await tab.state()).isHome);
        await tab.app("trigger", "lesson.1");
        assert.ok(!visit.server.served.some(({ name }) => name.includes("chinese.ttc")));
        await tab.click("View", "Language", "简体中文");
        await tab.shows("下一步");
        assert.deepEqual((await tab.state()).messages, []);
        await tab.reload();
        await tab.shows("下一步");
    });

    for (const link of ["", "#lesson=5&step=2"]) test(`an idle tab draws nothing at ${link || "Home"}`, async (visit) => {
        const tab = await visit.open(link);
        const drawsIn = (frames) => tab.page.evaluate(async (left) => {
            let count = 0;
            const { prototype } = CanvasRenderingContext2D, put = prototype.putImageData;
            prototype.putImageData = function (...values) { return ++count, put.apply(this, values); };
            while (left-- > 0) await new Promise(requestAnimationFrame);
            prototype.putImageData = put;
            return count;
        }, frames);
        await until(async () => await drawsIn(120) === 0);
        assert.equal(await drawsIn(300), 0);
    });
});
