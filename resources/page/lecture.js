// SPDX-License-Identifier: GPL-3.0-or-later
// Shows one slide of a lecture at a time. Both languages have the same slides, so one number says where the reader is.
"use strict";
const root = document.documentElement;
const pages = [...document.querySelectorAll(".page")];
const chosen = new Map();  // the option of each question, by its slide
let page, slides, at = 0, playing = 0, touched = null;

function remembered(key, value) {
  try {
    return value ? localStorage.setItem("zablab-" + key, value) : localStorage.getItem("zablab-" + key);
  } catch {
    return null;  // a browser may keep nothing for a file
  }
}

const isText = i => !slides[i].classList.contains("step");
const button = deed => page.querySelector(`[data-do=${deed}]`);

function nextText(from, way) {
  for (let i = from + way; i >= 0 && i < slides.length; i += way) if (isText(i)) return i;
  return from;
}

// The steps between two results are passed over, unless the reader has asked for them.
function neighbor(way) {
  const passesSteps = isText(at) && slides[at + way]?.parentNode.classList.contains("results");
  return passesSteps ? nextText(at, way) : at + way;
}

function draw(slide) {
  for (const svg of slide.querySelectorAll("svg[data-parts]:empty"))
    for (const part of svg.dataset.parts.split(" ")) svg.appendChild(document.createElementNS(svg.namespaceURI, "use")).setAttribute("href", "#_" + part);
}

function markChoice() {
  const slide = slides[at];
  let asked = at;
  while (slides[asked - 1]?.parentNode === slide.parentNode && !slides[asked].classList.contains("question")) --asked;  // a future may begin behind its question
  slide.querySelectorAll(".verdict").forEach((verdict, i) => verdict.classList.toggle("chosen", chosen.get(asked) === i));
  slide.querySelectorAll(".options li").forEach((item, i) => {
    item.classList.toggle("chosen", chosen.get(asked) === i);
    item.querySelector("button")?.setAttribute("aria-pressed", chosen.get(asked) === i);
  });
}

// A caption's own number outlasts new asides, unlike its slide's. But it names only the first slide that has it.
function addressOf(slide) {
  const {text, stop} = slide.dataset;
  return text && slides.find(each => each.dataset.text === text) === slide ? "#text" + text : "#slide" + stop;
}

function show(index) {
  clearTimeout(playing);
  if (!slides.length) return;
  at = Math.max(0, Math.min(index, slides.length - 1));
  const slide = slides[at], stop = slides[isText(at) ? at : nextText(at, -1)].dataset.stop ?? 0;
  const hadFocus = slides.some(each => each.contains(document.activeElement));
  draw(slide);
  markChoice();
  for (const part of page.querySelectorAll("article, section")) part.classList.toggle("shown", part.contains(slide));
  page.querySelector(".place").textContent = `${stop}${isText(at) ? "" : "…"} / ${slides[slides.length - 1].dataset.stop}`;
  button("back").disabled = button("previous-text").disabled = at === 0;
  button("on").disabled = button("next-text").disabled = at === slides.length - 1;
  if (hadFocus && !slide.contains(document.activeElement)) button("on").focus({preventScroll: true});
  page.querySelector(".spoken").textContent = [...[...slide.querySelectorAll(".verdict.chosen, .says, .note, .earlier")].map(part => part.innerText), ...[...slide.querySelectorAll(".options li")].map((item, i) => `${i + 1}. ${item.innerText}`)].join("\n");
  try {
    if (isText(at)) history.replaceState(null, "", addressOf(slide));
  } catch {
    // some viewers of attachments have no history
  }
  scrollTo(0, 0);
}

// From a question to its answer in about eight seconds, with a rest at each text on the way.
function choose(option) {
  if (!slides[at].querySelector(`[data-option="${option}"]`)) return;
  chosen.set(at, option);
  markChoice();
  const end = nextText(at, 1), pause = Math.min(900, 8000 / (end - at));
  const step = () => {
    show(matchMedia("(prefers-reduced-motion: reduce)").matches ? end : at + 1);
    if (at < end) playing = setTimeout(step, pause);
  };
  clearTimeout(playing);
  playing = setTimeout(step, 500);
}

function speak(language) {
  page = pages.find(each => each.lang === language) ?? pages[0];
  for (const each of pages) each.classList.toggle("shown", each === page);
  root.lang = page.lang;
  document.title = page.querySelector("h1").textContent;
  slides = [...page.querySelectorAll("section")];
  show(at);
}

function followAddress(address) {
  const [, kind, number] = address.match(/^#(text|slide)(\d+(?:\.\d+)?)$/) ?? [];
  const index = slides.findIndex(slide => number && slide.dataset[kind === "text" ? "text" : "stop"] === number);
  if (index >= 0) show(index);
}

const deeds = {
  "on": () => show(neighbor(1)),
  "back": () => show(neighbor(-1)),
  "steps": () => {
    let first = at;
    while (first > 0 && !isText(first - 1)) --first;
    show(first);
  },
  "next-text": () => show(nextText(at, 1)),
  "previous-text": () => show(nextText(at, -1)),
  "first": () => show(0),
  "last": () => show(slides.length),
  "language": () => {
    speak(pages.find(each => each !== page).lang);
    remembered("language", page.lang);
    button("language").focus();
  },
  "theme": () => {
    const theme = getComputedStyle(root).colorScheme === "dark" ? "light" : "dark";
    root.className = "live " + theme;
    remembered("theme", theme);
  },
};
const keys = {ArrowRight: "on", " ": "on", ArrowLeft: "back", PageDown: "next-text", PageUp: "previous-text", Home: "first", End: "last"};

// On a small screen nobody should pass a question, or what was wrong with an answer, unseen.
function act(deed) {
  const options = slides[at]?.querySelector(".options"), hidden = options ? options.getBoundingClientRect().bottom - button("on").getBoundingClientRect().top : 0;
  const mustSee = deed === "on" || (deed === "next-text" && slides[at].classList.contains("question"));
  if (mustSee && hidden > 0 && scrollY === 0) scrollBy(0, hidden + 16);
  else deeds[deed]?.();
}

addEventListener("click", event => {
  const {do: deed, option} = event.target.closest("button")?.dataset ?? {};
  const entry = event.target.closest(".contents a");
  if (entry) {
    entry.closest("details").open = false;
    followAddress(entry.hash);  // Among the steps of a result, the address already names that result.
  }
  if (option) choose(Number(option));
  else act(deed);
});
addEventListener("keydown", event => {
  if (!slides.length || event.ctrlKey || event.altKey || event.metaKey || (event.key === " " && event.target.closest("button, summary, a"))) return;
  if (/^[1-6]$/.test(event.key)) choose(event.key - 1);
  else if (keys[event.key]) act(keys[event.key]);
  else return;
  event.preventDefault();
});
addEventListener("touchstart", event => { touched = event.touches.length === 1 ? event.touches[0] : null; }, {passive: true});
addEventListener("touchend", event => {
  if (!touched || (window.visualViewport?.scale ?? 1) > 1.05) return;  // whoever has zoomed in moves the picture
  const x = event.changedTouches[0].clientX - touched.clientX, y = event.changedTouches[0].clientY - touched.clientY;
  if (Math.abs(x) > 50 && Math.abs(x) > 2 * Math.abs(y)) act(x < 0 ? "on" : "back");
});
addEventListener("beforeprint", () => page.querySelectorAll(".faq, .answer details").forEach(each => { each.open = true; }));
addEventListener("hashchange", () => followAddress(location.hash));

const address = location.hash;
root.className = "live " + (remembered("theme") ?? "");
speak(remembered("language") ?? (navigator.language.startsWith("zh") ? "zh-CN" : root.lang));
if (slides[0]?.matches(".results .step")) show(nextText(0, 1));
followAddress(address);
