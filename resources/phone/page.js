// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the lab once a second what there is to show. Polls and votes go one after the other, so no reply overtakes another.
'use strict';

const POLL_MS = 1000, PATIENCE_MS = 6000;
const part = id => document.getElementById(id);

let ticket = '';
let state = {version: 0, picture: 0, mine: -1};
let shown = null;        // words, sentence and question
let tap = null;          // {round, option}, until the lab has replied to it
let refused = null;      // the last tap, if it was not counted
let pictureShown = 0, pictureLoading = false;
let wake = () => {};

// All tabs of a browser share one ticket, and so one vote. A browser may forbid that memory: then the ticket lives as long as the page.
function recall() {
  try { ticket = localStorage.getItem(location.pathname) || ticket; } catch (forbidden) { /* see above */ }
}

function keep(newTicket) {
  ticket = newTicket;
  try { localStorage.setItem(location.pathname, ticket); } catch (forbidden) { /* see above */ }
}

// Only what has changed: a screen reader would say it again.
function write(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

function addOption(index) {
  const add = (parent, tag) => parent.appendChild(document.createElement(tag));
  const button = add(part('options'), 'button');
  button.type = 'button';
  add(button, 'b').textContent = index + 1;
  const texts = add(button, 'span');
  add(texts, 'span');
  add(texts, 'small');
  button.addEventListener('click', () => {
    if (!shown.question.open) return;
    tap = {round: shown.question.round, option: index};
    draw();
    wake();
  });
}

function drawOptions(question, words) {
  const buttons = part('options').children, options = question ? question.options : [];
  while (buttons.length > options.length) buttons[buttons.length - 1].remove();
  while (buttons.length < options.length) addOption(buttons.length);
  options.forEach((text, index) => {
    const button = buttons[index], mine = index === state.mine, right = index === question.right;
    write(button.querySelector('span span'), text);
    // While votes are taken no option changes its height under the finger.
    write(button.querySelector('small'), [right && '✓ ' + words.right, mine && !question.open && words.yours].filter(Boolean).join(' · '));
    button.setAttribute('aria-pressed', mine);
    button.setAttribute('aria-disabled', !question.open);
    button.classList.toggle('sending', tap !== null && tap.option === index);
    button.classList.toggle('revealed', 'right' in question);
    button.classList.toggle('right', right);
  });
}

function statusOf(question, words) {
  if (!question || question.options.length === 0) return '';
  if ('right' in question) return question.right === state.mine ? words.wasRight : words.rightIs.replace('%1', question.right + 1);
  if (tap) return words.sending;
  if (refused && refused.round === question.round && refused.option !== state.mine) return words.late;
  if (!question.open) return words.closed;
  return state.mine < 0 ? words.choose : words.counted;
}

function draw() {
  const {words, question} = shown, asked = question ? question.text : '', why = (question && question.why) || '';
  document.documentElement.lang = shown.language;
  document.body.classList.toggle('asking', Boolean(question));
  part('picture').alt = words.picture;
  part('stage').hidden = shown.blank || pictureShown === 0;
  write(part('zoom'), part('frame').classList.contains('large') ? words.shrink : words.enlarge);
  write(part('sentence'), shown.blank ? words.blank : [asked, why].includes(shown.sentence) ? '' : shown.sentence);
  write(part('question'), asked);
  drawOptions(question, words);
  write(part('status'), statusOf(question, words));
  write(part('why'), why);
}

// One at a time, and shown when it is whole: a slow phone sees fewer pictures, and votes do not wait for them.
function loadPicture() {
  if (pictureLoading || state.picture === 0 || state.picture === pictureShown) return;
  pictureLoading = true;
  const version = state.picture, image = new Image();
  const done = () => {
    clearTimeout(patience);
    image.onload = image.onerror = null;
    pictureLoading = false;
  };
  const patience = setTimeout(done, 4 * PATIENCE_MS);
  image.onerror = done;
  image.onload = () => {
    done();
    image.id = 'picture';
    const frame = part('frame'), {scrollLeft, scrollTop} = frame;
    part('picture').replaceWith(image);
    frame.scrollTo(scrollLeft, scrollTop);
    pictureShown = version;
    draw();
  };
  image.src = 'picture?version=' + version;
}

async function ask(method, path) {
  const abort = new AbortController(), patience = setTimeout(() => abort.abort(), PATIENCE_MS);
  try {
    const reply = await fetch(path, {method, signal: abort.signal});
    const text = await reply.text();
    if (reply.status === 404) throw new Error('gone');
    return {status: reply.status, ok: reply.ok, text};
  } finally {
    clearTimeout(patience);
  }
}

// True if there is more to ask at once.
async function exchange() {
  recall();
  if (!ticket) keep((await ask('POST', 'ticket')).text);
  const sent = tap, query = `?ticket=${encodeURIComponent(ticket)}&seen=${state.version}`;
  const reply = await (sent ? ask('POST', `vote${query}&round=${sent.round}&option=${sent.option}`) : ask('GET', 'state' + query));
  if (reply.status === 403) keep('');
  if (reply.status === 403 || (!reply.ok && !sent)) throw new Error('refused');
  if (sent) refused = reply.ok ? null : sent;
  if (tap === sent) tap = null;
  if (!reply.ok) return true;
  state = JSON.parse(reply.text);
  shown = state.shown || shown;
  draw();
  loadPicture();
  return tap !== null;
}

async function follow() {
  for (let failures = 0; ;) {
    try {
      const more = await exchange();
      failures = 0;
      write(part('trouble'), '');
      if (more) continue;
    } catch (error) {
      // One lost request is the everyday life of a full lecture hall.
      if (++failures > 1) write(part('trouble'), !shown ? part('trouble').dataset.lost : error.message === 'gone' ? shown.words.gone : shown.words.lost);
    }
    await new Promise(resolve => {
      wake = resolve;
      setTimeout(resolve, POLL_MS * (0.8 + 0.4 * Math.random()));  // not all phones at once
    });
  }
}

function zoom() {
  const frame = part('frame');
  frame.classList.toggle('large');
  frame.scrollLeft = (frame.scrollWidth - frame.clientWidth) / 2;
  draw();
}

part('zoom').addEventListener('click', zoom);
part('frame').addEventListener('click', zoom);
document.addEventListener('visibilitychange', () => wake());
follow();
