// SPDX-License-Identifier: GPL-3.0-or-later
// `./lab test web budgets`: the download, the time to the first picture and to a problem, and a frame's time beside the
// native one.
import { native, Visit } from "./site.js";

const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
const desktop = JSON.parse(native("zab", "bench", "ui", "--events", "100000")).views;
let isOver = false;

function show(what, value, budget) {
    isOver ||= value > budget;
    console.log(`${what}: ${value.toFixed(2)}${budget ? ` (budget: ${budget})` : ""}`);
}

function noteFirstPicture() {
    const { prototype } = CanvasRenderingContext2D, put = prototype.putImageData;
    window.pictures = [];
    prototype.putImageData = function (...values) {
        window.pictures.push(performance.now());
        return put.apply(this, values);
    };
}

/** Each visit has a new browser, so that nothing is cached. */
async function firstVisit(name, then) {
    const visit = new Visit();
    await visit.start(name);
    const tab = await visit.open("", { prepare: noteFirstPicture });
    const seconds = await tab.page.evaluate(() => window.pictures[0] / 1000);
    await then?.(tab, visit);
    await visit.end();
    return seconds;
}

/** The time runs from the request until the picture after the problem's title has appeared. */
async function measureProblems(name, tab) {
    const skills = (await tab.app("actions")).filter(({ id }) => /^problem\.(?!here|skip)/.test(id));
    const medians = [];
    for (const { id } of skills) {
        const times = [];
        while (times.length < 5) {
            times.push(await tab.page.evaluate(async (action) => {
                const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
                const before = await window.zablab("state"), start = performance.now();
                await window.zablab("trigger", action);
                for (let now = before; now.title === before.title || now.waits; now = await window.zablab("state")) await frame();
                return performance.now() - start;
            }, id));
            await tab.rest();
        }
        medians.push(median(times));
    }
    show(`${name}, ms to a problem of the slowest skill`, Math.max(...medians), 200);
}

async function measureFrames(name, tab, visit) {
    show(`${name}, MB before the first picture`, visit.server.served.reduce((sum, { bytes }) => sum + bytes / 1e6, 0), 8.5);
    await tab.click("sandbox.open");
    await tab.rest();
    await tab.app("benchViews", 100); // a browser optimizes code only once it has run
    for (const [view, { milliseconds }] of Object.entries(await tab.app("benchViews", 100))) {
        const own = desktop[view].traffic.milliseconds.median;
        show(`${name}, ${view}: ${milliseconds.median.toFixed(1)} ms against ${own.toFixed(1)}, ratio`, milliseconds.median / own, 2.5);
    }
    await tab.click("traffic");
    show(`${name}, frames per second under traffic`, await tab.page.evaluate(async () => {
        const wait = (ms) => new Promise((done) => setTimeout(done, ms));
        await wait(3000);
        window.pictures = [];
        await wait(5000);
        return window.pictures.length / 5;
    }));
}

for (const name of ["chromium", "firefox"]) {
    const seconds = [await firstVisit(name), await firstVisit(name, measureProblems.bind(null, name)),
        await firstVisit(name, measureFrames.bind(null, name))];
    show(`${name}, seconds to the first picture`, median(seconds), 3);
}
process.exitCode = isOver ? 1 : 0;
