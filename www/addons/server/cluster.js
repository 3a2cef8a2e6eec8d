// The page that watches a real cluster, which `raft-playground cluster` serves.
//
// It has no simulation and changes nothing: the user kills processes and writes keys in a terminal, and sees here what
// the nodes make of it. The program asks each node for the steps since its last report, and passes the answers on
// (report.d.ts). They then take this way to the same stage that plays stories:
//
//   nodes.json ──▶ causal-order.js ──▶ news.js ──▶ cluster-scenes.js ──▶ stage/
//   reports        one order           sentences   frames
//
// Two loops share the causal order. `poll` fills it at the pace of the cluster, and `advance` empties it at the pace of
// a reader. The page asks and no node pushes, so a slow or closed page never holds a node up.

import { html, render } from 'lit-html';
import { ScenePlayer } from '../../views/stage/scene-player.js';
import { drawRole } from '../../views/stage/shapes.js';
import { pictureTexts } from '../../views/stage/texts/picture.js';
import { tableTexts } from '../../views/stage/texts/table.js';
import { fitSentence } from '../../views/story/controls.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { isFullScreen, recedeWhenIdle } from '../../core/widgets/projector.js';
import { readerLanguage } from '../../core/widgets/reader-language.js';
import { applyTheme } from '../../core/widgets/theme.js';
import { translateHeader } from '../../core/widgets/translate-header.js';
import { ABSENT, formatNumber } from './news.js';
import { firstNews, nextScene } from './cluster-scenes.js';
import { CausalOrder } from './causal-order.js';

/** News waits for one more poll before it shows, so a kill should not wait long for two of them. */
const POLL_MS = 150;
/** While the program does not answer, there is no hurry. */
const RETRY_MS = 1000;
/** The program gives up on a node after half a second, so a much longer wait means that it hangs itself. */
const TIMEOUT_MS = 5000;
/** The shortest scene: time to read its sentence. */
const SCENE_MS = 2200;
/**
 * The longest motion, and the rest after it. The cluster goes on meanwhile, so a longer scene would let news pile up.
 */
const MOTION_MS = 2400;
const REST_MS = 500;
/** How often to see whether the next scene is due. Nobody notices so short a delay. */
const TICK_MS = 50;

const NEEDS_KEY = 'This cluster has a secret. Open the whole URL that the cluster command printed, with its “#key”.';
const NOT_RESPONDING = 'The cluster command is not responding. This page will resume when it is back.';

const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
const page = find('main');
const sentence = find('.sentence');
const note = find('.note');

// The simulator knows why a node is silent, and sees whole logs. This page does not.
pictureTexts('en').status.crashed = '';
Object.assign(tableTexts('en'), {
  crashed: 'no report; last known state',
  empty: 'no entry known',
  removed: (/** @type {{ index: number }} */ { index }) => `entry ${index} is no longer shown`,
});
const player = new ScenePlayer(find('.stage'), { onSelect() {}, onMenu() {} }, new AbortController().signal, {
  language: ENGLISH,
  onChange() {},
  onRest() {},
  onFrame: (frame) => listNodes(/** @type {import('./cluster-scenes.js').Frame} */ (frame)),
});

let order = new CausalOrder();
/** When the scene on the stage has had its time, by `performance.now()`. */
let nextSceneAt = 0;
/** A sample of the traffic only fills the time, so news interrupts it. */
let showsSample = false;
/** Whether this address has ever had a cluster. A hosted site has this page, too, but no nodes. */
let hasAnswered = false;

/**
 * Lists what a terminal needs: the process to kill, and the address to write to.
 *
 * @param {import('./cluster-scenes.js').Frame} frame
 */
function listNodes({ cards }) {
  const items = cards.map(({ id, state, pid, address, keys = 0, store, node }) => {
    const name = `${id}: ${pid && state !== 'down' ? `process ${pid}` : ABSENT[state]}`;
    const values = store?.map((pair) => pair.join('=')).join(' ') ?? `${formatNumber(keys)} keys`;
    const knowledge = node ? 'last known state' : 'state not known';
    const content = state === 'up' ? `store: ${values || 'empty'}` : knowledge;
    return html`<li><b>${name}</b> <span>${address}</span> <span>${content}</span></li>`;
  });
  render(items, find('.nodes'));
  const { address } = cards.find(({ state }) => state === 'up') ?? {};
  render(address && `curl -X PUT '${address}/v1/keys/x?overwrite=true' -d '{"value":"7"}'`, find('footer code'));
}

/**
 * Says why a node gives no report, and lets the list follow the columns.
 *
 * @param {import('../../views/stage/canvas.js').Canvas} canvas
 */
function paintMore(canvas) {
  const { columnWidth, radius, headY } = canvas.layout;
  page.style.setProperty('--column-width', `${columnWidth}px`);
  const width = canvas.toUnits(columnWidth);
  for (const node of [...canvas.nodes.values()].filter(({ isUp }) => !isUp)) {
    const transform = canvas.transformAt(canvas.heads.get(node.id)?.x ?? 0, headY + radius);
    // The stage writes a role only below a node that is up, and cluster-scenes.js has put the reason in its place.
    const draw = () => drawRole({ ...node, isUp: true, mark: 'absent' }, width, canvas.pen);
    canvas.add({ key: `absent ${node.id}`, layer: 'paths', transform, content: node.role + width, draw });
  }
}

/** @param {string} text */
function say(text) {
  // A screen reader would read the same sentence again.
  if (sentence.textContent !== text) sentence.textContent = text;
  fitSentence(sentence);
}

/** Shows the next scene, if it is time for one. */
function advance() {
  const now = performance.now();
  if (player.isMoving && !showsSample) nextSceneAt = Math.max(nextSceneAt, now + REST_MS);
  const isDue = now >= nextSceneAt || (showsSample && firstNews(order) !== undefined);
  const scene = order.polls > 0 && isDue ? nextScene(order) : undefined;
  if (!scene) return;

  nextSceneAt = now + SCENE_MS;
  showsSample = Boolean(scene.isSample);
  note.textContent = scene.note;
  page.dataset.live = '';
  page.style.setProperty('--nodes', `${Math.max(...scene.frames.map(({ nodes }) => nodes.length))}`);
  const look = { paintMore, showsAll: true, maxDuration: showsSample ? SCENE_MS : MOTION_MS };
  player.show(scene.frames, 'term', { look });
  say(scene.sentence);
}

/** The nodes stop recording while nobody asks, so after a pause their reports do not continue the causal order. */
function beginAnew() {
  order = new CausalOrder();
  nextSceneAt = 0;
}

/** A cluster with a secret prints this page's URL with a key. It may be pasted into an open tab, without a reload. */
function keyHeaders() {
  const key = new URLSearchParams(location.hash.slice(1)).get('key');
  return new Headers(key ? { authorization: `Bearer ${encodeURIComponent(key)}` } : {});
}

/** @param {string} [reason] */
function showNoCluster(reason) {
  beginAnew();
  delete page.dataset.live;
  if (reason) say(reason);
}

async function poll() {
  try {
    if (document.hidden) beginAnew();
    else {
      const request = { headers: keyHeaders(), signal: AbortSignal.timeout(TIMEOUT_MS) };
      const response = await fetch(`nodes.json?${order.times}`, request);
      // The sentence of index.html stays, which says how to start a cluster.
      if (response.status === 404 && !hasAnswered) return;
      if (response.status === 401) showNoCluster(NEEDS_KEY);
      else order.add((await response.json()).nodes);
      hasAnswered = true;
    }
  } catch {
    showNoCluster(hasAnswered ? NOT_RESPONDING : undefined);
  }
  setTimeout(poll, order.polls > 0 ? POLL_MS : RETRY_MS);
}

applyTheme(undefined);
translateHeader(readerLanguage());
recedeWhenIdle(isFullScreen);
setInterval(advance, TICK_MS);
poll();
