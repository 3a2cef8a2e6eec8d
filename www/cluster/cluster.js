// The page that watches a real cluster: it asks for the reports of the nodes, and plays their scenes.

import { html, render } from 'lit-html';
import { ScenePlayer } from '../stage/scene-player.js';
import { drawRole } from '../stage/shapes.js';
import { fitSentence } from '../story/controls.js';
import { ENGLISH } from '../texts/languages.js';
import { tableTexts } from '../stage/texts.js';
import { applyTheme } from '../ui/theme.js';
import { ABSENT, number } from './news.js';
import { firstNews, nextScene } from './scenes.js';
import { Timeline } from './timeline.js';

/** Milliseconds: between questions, the longest motion, the rest after it, and the shortest scene. */
const [POLL, MOTION, REST, SCENE] = [150, 2400, 500, 2200];
const part = (/** @type {string} */ name) => /** @type {HTMLElement} */ (document.querySelector(name));
const [page, sentence, note] = ['main', '.sentence', '.note'].map(part);
// The simulator knows why a node is silent, and sees whole logs. This page does not.
const language = { ...ENGLISH, translate: (/** @type {string} */ word) => (word === 'crashed' ? '' : word) };
const removed = (/** @type {number} */ index) => `entry ${index} is no longer shown`;
Object.assign(tableTexts('en'), { crashed: 'no report; last known state', empty: 'no entry known', removed });
const options = { language, onChange() {}, onRest() {}, onFrame: (/** @type {any} */ frame) => listNodes(frame) };
const player = new ScenePlayer(part('.stage'), { onSelect() {}, onMenu() {} }, new AbortController().signal, options);
let [timeline, due, isSample] = [new Timeline(), 0, false];

/** @param {import('./scenes.js').Frame} frame */
function listNodes({ cards }) {
  const items = cards.map(({ id, state, pid, address, keys = 0, store, node }) => {
    const name = `${id}: ${pid && state !== 'down' ? `process ${pid}` : ABSENT[state]}`;
    const values = store?.map((pair) => pair.join('=')).join(' ') ?? `${number(keys)} keys`;
    const more = state === 'up' ? `store: ${values || 'empty'}` : node ? 'last known state' : 'state not known';
    const commit = state === 'up' ? `commit index: ${number(node?.committed ?? 0)}` : '';
    return html`<li><b>${name}</b> <span>${address}</span> <span>${more}</span> <span>${commit}</span></li>`;
  });
  render(items, part('.nodes'));
  const { address } = cards.find(({ state }) => state === 'up') ?? {};
  render(address && `curl -X PUT '${address}/v1/keys/x?overwrite=true' -d '{"value":"7"}'`, part('footer code'));
}

/** Says why a node gives no report, and lets the list follow the columns. @param {import('../stage/canvas.js').Canvas} canvas */
function paintMore(canvas) {
  const { columnWidth, radius, headY } = canvas.layout;
  page.style.setProperty('--column-width', `${columnWidth}px`);
  for (const node of [...canvas.nodes.values()].filter(({ isUp }) => !isUp)) {
    const [width, transform] = [
      canvas.units(columnWidth),
      canvas.at(canvas.heads.get(node.id)?.x ?? 0, headY + radius),
    ];
    const draw = () => drawRole({ ...node, isUp: true, mark: 'absent' }, width, canvas.pen);
    canvas.add({ key: `absent ${node.id}`, layer: 'paths', transform, content: node.role + width, draw });
  }
}

/** @param {string} text */
function say(text) {
  if (sentence.textContent !== text) sentence.textContent = text;
  fitSentence(sentence);
}

function advance() {
  const now = performance.now();
  if (player.isMoving && !isSample) due = Math.max(due, now + REST);
  const scene = timeline.polls > 0 && (now >= due || (isSample && firstNews(timeline))) && nextScene(timeline);
  if (!scene) return;
  [due, isSample, note.textContent, page.dataset.live] = [now + SCENE, Boolean(scene.isSample), scene.note, ''];
  page.style.setProperty('--nodes', `${Math.max(...scene.frames.map(({ nodes }) => nodes.length))}`);
  player.show(scene.frames, 'term', false, { paintMore, showsAll: true, maxDuration: isSample ? SCENE : MOTION });
  say(scene.sentence);
}

async function poll(hasAnswered = false) {
  try {
    // The nodes stop recording while nobody asks, so the page begins anew after it was hidden.
    if (document.hidden) [timeline, due] = [new Timeline(), 0];
    else {
      const response = await fetch(`nodes.json?${timeline.times}`, { signal: AbortSignal.timeout(5000) });
      if (response.status === 404 && !hasAnswered) return;
      timeline.add((await response.json()).nodes);
    }
  } catch {
    [timeline, due] = [new Timeline(), 0];
    delete page.dataset.live;
    if (hasAnswered) say('The program does not answer. This page goes on when it is back.');
  }
  setTimeout(poll, timeline.polls > 0 ? POLL : 1000, hasAnswered || timeline.polls > 0);
}

applyTheme(undefined);
setInterval(advance, 50);
poll();
