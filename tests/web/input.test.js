// SPDX-License-Identifier: GPL-3.0-or-later
// Keys, touch, input methods, and dense screens.
import assert from "node:assert/strict";
import { inBrowsers, until } from "./site.js";

async function swipeUp(tab, x, y, rest = () => {}) {
    await tab.page.touchscreen.touchStart(x, y);
    await rest();
    for (let moved = 10; moved <= 80; moved += 10) await tab.page.touchscreen.touchMove(x, y - moved);
    await tab.page.touchscreen.touchEnd();
}

inBrowsers((test) => {
    test("the browser keeps its keys", async (visit) => {
        const tab = await visit.open("#lesson=1");
        const shared = /^(Ctrl\+([CVZYSOF]|Shift\+Z|Return|Enter)|F2|F4)$/;
        const keys = (await tab.app("actions")).flatMap((action) => action.keys.split("; "));
        assert.deepEqual(keys.filter((key) => /Ctrl|Alt|Meta|F\d/.test(key) && !shared.test(key)), []);
        const isTaken = (init) => tab.page.evaluate((key) => !document.activeElement.dispatchEvent(
            new KeyboardEvent("keydown", { bubbles: true, cancelable: true, ...key })), init);
        for (const key of [{ key: "F5" }, { key: "l", ctrlKey: true }, { key: "ArrowLeft", altKey: true }]) {
            assert.equal(await isTaken(key), false, key.key);
        }
        await tab.press("Shift+O");
        await tab.press("l");
        await tab.until((state) => state.view === "logs");
    });

    test("keys work after a submenu has closed", async (visit) => {
        const tab = await visit.open("#lesson=1");
        await tab.click("View", "Appearance");
        await tab.place("Theme");
        for (let menus = 3; menus > 0; --menus) {
            await tab.press("Escape");
            await tab.drawn();
        }
        await tab.press("ArrowRight");
        await tab.until((state) => state.step > 0);
    });

    test("a student types a story's command without a click", async (visit) => {
        const tab = await visit.open("#lesson=registry&step=2");
        const before = await tab.until((state) => state.caption.endsWith("create /shops"));
        await tab.page.keyboard.type("create /shops");
        await tab.press("Enter");
        await tab.until((state) => state.lessonStep === before.lessonStep + 1);
        await tab.shows("Created /shops");
    });

    test("a dense screen gets all its pixels", async (visit) => {
        const tab = await visit.open("#lesson=1", { viewport: { deviceScaleFactor: 2 } });
        const width = await tab.page.$eval(">>> canvas", (canvas) => canvas.width);
        assert.equal(width, 2 * 1366);
    });
});

// Only Chromium lets a test act as a touch screen and as an input method.
inBrowsers((test) => {
    test("a tap clicks, and a long press opens the context menu", async (visit) => {
        const tab = await visit.open("#challenge=two-leaders", { viewport: { width: 1180, height: 820, hasTouch: true } });
        const { touchscreen } = tab.page;
        await tab.hurry();
        await touchscreen.touchStart(...await tab.place(["power", 3]));
        await tab.shows("Freeze S3");
        await touchscreen.touchEnd();
        assert.deepEqual((await tab.rest()).leaders, [3]); // it was no click on the power button
        await touchscreen.tap(...await tab.place("Freeze S3"));
        await tab.shows("Moves: 1");
        await touchscreen.tap(...await tab.place("run.play"));
        await tab.shows("You won");
        assert.equal(await tab.page.evaluate(() => document.activeElement.inputMode), "none"); // no keyboard pops up
    });

    for (const [width, height] of [[390, 780], [820, 1100]]) {
        test(`Home, a lesson and its question work by touch at ${width}x${height}`, async (visit) => {
            const tab = await visit.open("", { viewport: { width, height, hasTouch: true, isMobile: true } });
            const placeOnScreen = async (name) => {
                const [x, y] = await tab.place(name);
                assert.ok(x > 0 && x < width && y > 0 && y < height, `${name} is at ${x}, ${y}`);
                return [x, y];
            };
            const tap = async (name) => tab.page.touchscreen.tap(...await placeOnScreen(name));
            await tab.hurry();
            await placeOnScreen("path");
            await tab.app("trigger", "lesson.0"); // On a phone, the tour's card is further down.
            await tab.shows("Which one will become the leader?");
            for (const option of ["option1", "option2", "option3"]) await placeOnScreen(option);
            await tap("option2");
            await tap("run.next");
            await tab.until((state) => state.caption.includes("S5 is the leader"));
            await tap("home");
            await tab.until((state) => state.isHome);
        });
    }

    test("a problem of each skill works by touch on a phone", async (visit) => {
        const [width, height] = [390, 780];
        const tab = await visit.open("#problem=election&seed=1", { viewport: { width, height, hasTouch: true, isMobile: true } });
        const tap = async (name) => {
            const [x, y] = await tab.place(name);
            assert.ok(x > 0 && x < width && y > 0 && y < height, `${name} is at ${x}, ${y}`);
            await tab.page.touchscreen.tap(x, y);
            await tab.drawn();
            return tab.rest();
        };
        await tab.hurry();
        await tap(["server", 2]);
        await tab.until((state) => state.messages.some((text) => /^(Correct|Not quite)/.test(text)));

        const skills = (await tab.app("actions")).filter(({ id }) => /^problem\.(?!here|skip)/.test(id));
        assert.equal(skills.length, 11);
        for (const { id } of skills) {
            await tab.app("trigger", id);
            const asked = await tab.rest();
            await tap("option1");
            await tab.until((state) => state.title === asked.title && state.lessonStep > asked.lessonStep);
        }
    });

    test("a swipe scrolls a text or a list, and a drag of selected text does not hang", async (visit) => {
        const phone = await visit.open("#guide=old-leader-never", { viewport: { width: 360, height: 640, hasTouch: true, isMobile: true } });
        const texts = () => phone.app("texts");
        const before = await texts();
        for (const name of ["QTextBrowser", "QTextBrowser", "QTreeWidget"]) {
            const [x, y] = await phone.place(name);
            const shown = await phone.page.screenshot();
            await swipeUp(phone, x, y + 40);
            if (name === "QTreeWidget") await until(async () => String(shown) !== String(await phone.page.screenshot()), "the list to scroll");
        }
        assert.deepEqual(await texts(), before); // The same entry is still chosen.

        await phone.app("trigger", "home");
        await swipeUp(phone, ...await phone.place("path"));
        assert.ok((await phone.rest()).isHome); // The card under the finger was not clicked.

        const laptop = await visit.open("#guide=old-leader-never");
        const [x, y] = await laptop.place("QTextBrowser");
        await laptop.click("QTextBrowser");
        await laptop.press("Control+a");
        await laptop.page.mouse.move(x - 100, y - 170);
        await laptop.page.mouse.down();
        await laptop.page.mouse.move(x, y, { steps: 5 });
        await laptop.page.mouse.up();
        await laptop.rest();
    });

    // This needs a page of its own, because Qt ignores a swipe while an earlier one still glides in the same place.
    test("a swipe scrolls a panel, which is built before the app adapts its widgets to the page", async (visit) => {
        const phone = await visit.open("", { viewport: { width: 360, height: 640, hasTouch: true, isMobile: true } });
        await phone.app("trigger", "sandbox.open");
        await phone.rest();
        await phone.app("trigger", "show.plot");
        const [, top] = await phone.place("QCustomPlot");
        await swipeUp(phone, ...await phone.place("zab::PlotPanel"));
        await until(async () => (await phone.place("QCustomPlot"))[1] < top, "the plots to scroll");
    });

    test("Home scrolls even if the finger has rested first", async (visit) => {
        const phone = await visit.open("", { viewport: { width: 360, height: 640, hasTouch: true, isMobile: true } });
        // The right click that a long press becomes does not leave Qt's shadow tree.
        await phone.page.evaluate(() => addEventListener("pointerdown", (down) => {
            down.composedPath()[0].addEventListener("pointerup", (up) => window.isLongPress = up.button === 2, true);
        }, true));
        const [x, top] = await phone.place("path");
        await swipeUp(phone, x, top, () => until(() => phone.page.evaluate(() => window.isLongPress), "a long press"));
        await until(async () => (await phone.place("path"))[1] < top, "Home to scroll");
        assert.ok((await phone.rest()).isHome);
    });

    for (const [hour, stops] of [["first", 10], ["second", 11]]) {
        test(`the ${hour} hour works by touch on a phone, and a reload keeps the place`, async (visit) => {
            const [width, height] = [390, 780];
            const tab = await visit.open("", { viewport: { width, height, hasTouch: true, isMobile: true } });
            const tap = async (name) => {
                const [x, y] = await tab.place(name);
                assert.ok(x > 0 && x < width && y > 0 && y < height, `${name} is at ${x}, ${y}`);
                await tab.page.touchscreen.tap(x, y);
                await tab.drawn();
                return tab.rest();
            };
            await tab.app("trigger", "speed.16×");
            if (hour === "second") {
                await tab.app("trigger", "path.second");
                await tab.rest();
                await tab.app("trigger", "home");
            }
            let state = await tap("path");
            const titles = new Set();
            for (let taps = 0, option = 0; !state.isHome; ++taps) {
                assert.ok(taps < 400, state.caption);
                if (state.title.startsWith("Your turn")) {
                    state = await tap("problem.skip");
                    continue;
                }
                if (!titles.has(state.title) && titles.add(state.title).size === 3) {
                    const before = await tap("run.next");
                    // A reload resumes from the journal, which is written only a few times a second.
                    const isJournaled = (step) => localStorage.keys().some((key) =>
                        new RegExp(`played \\S+ after ${step}\\b`).test(localStorage.getItem(key)));
                    await until(() => tab.page.evaluate(isJournaled, before.step), "the journal");
                    state = await tab.reload();
                    assert.equal(state.caption, before.caption);
                    await tab.app("trigger", "speed.16×");
                }
                assert.notEqual(await tab.page.evaluate(() => document.activeElement.inputMode), "text", state.caption);
                const mustAnswer = state.messages.some((text) => /^(Choose an answer|Think again)/.test(text));
                if (mustAnswer) state = await tap(`option${1 + option++ % 2}`);
                else state = await tap(state.caption.endsWith("Turn S1 off.") ? ["power", 1] : "run.next");
            }
            assert.equal(titles.size, stops);
            await tab.shows(`That was the ${hour} hour`);
        });
    }

    test("an input method writes Chinese", async (visit) => {
        const tab = await visit.open("#lesson=1");
        await tab.press("Control+f");
        await until(() => tab.page.evaluate(() => document.activeElement.inputMode === "text"));
        const session = await tab.page.createCDPSession();
        await session.send("Input.imeSetComposition", { text: "xuanju", selectionStart: 6, selectionEnd: 6 });
        await session.send("Input.insertText", { text: "选举" });
        await until(async () => (await tab.app("texts")).includes("选举"));
        await until(() => visit.server.served.some(({ name }) => name.includes("chinese.ttc")));
    });
}, ["chromium"]);
