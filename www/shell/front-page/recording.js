// Plays the recording that tools/bundle/first-picture.mjs has put into index.html, and keeps the visitor's clicks,
// until front-page.js takes over. This is a part of first-paint.js, so the two share only attributes of the document.
//
// SVG's own animations would need no script, but they begin only when the whole page has loaded.

import { watchInView } from '../../core/widgets/in-view.js';
import { prefersStillness } from '../../core/widgets/motion.js';

/**
 * For each attribute its keyframes: a time, and the value then.
 *
 * @typedef {Record<string, [number, string][]>} Tracks
 */

export const NUMBER = /-?\d*\.?\d+/g;
/** In this order, a mark turns and grows around its own origin. */
export const TRANSFORMS = ['translate', 'scale', 'rotate'];
/** The longest time between two frames that counts, in milliseconds. */
const MAX_FRAME = 50;

/**
 * Numbers change evenly between two keyframes, and words at once.
 *
 * @param {Tracks[string]} track
 * @param {number} time
 */
function valueAt(track, time) {
  const next = track.findIndex(([at]) => at > time);
  if (next <= 0) return track[next === 0 ? 0 : track.length - 1][1];
  const [[start, from], [end, to]] = track.slice(next - 1);
  const goals = (to.match(NUMBER) ?? []).map(Number);
  const share = (time - start) / (end - start);
  let i = 0;
  return from.replace(NUMBER, (number) => (Number(number) + (goals[i++] - Number(number)) * share).toFixed(2));
}

/**
 * @param {Element} element
 * @param {Tracks} tracks
 * @param {number} time
 */
function draw(element, tracks, time) {
  const transforms = TRANSFORMS.filter((name) => name in tracks);
  for (const [name, track] of Object.entries(tracks)) {
    if (!transforms.includes(name)) element.setAttribute(name, valueAt(track, time));
  }
  const transform = transforms.map((name) => `${name}(${valueAt(tracks[name], time)})`).join(' ');
  if (transform) element.setAttribute('transform', transform);
}

/** @param {HTMLElement} recording its `data-time` says how far it has played */
function play(recording) {
  const moving = [...recording.querySelectorAll('[data-tracks]')].map((element) => ({
    element,
    tracks: JSON.parse(element.getAttribute('data-tracks') ?? ''),
  }));
  let time = 0;
  let last = performance.now();
  let request = 0;
  const watching = new AbortController();
  const tick = () => {
    if (!recording.isConnected) return watching.abort();
    const now = performance.now();
    if (!document.documentElement.hasAttribute('data-paused')) {
      time = (time + Math.min(MAX_FRAME, now - last)) % Number(recording.dataset.duration);
      for (const { element, tracks } of moving) draw(element, tracks, time);
      recording.dataset.time = String(time);
    }
    last = now;
    request = requestAnimationFrame(tick);
  };
  tick();
  watchInView(/** @type {Element} */ (recording.closest('.stage')), watching.signal, (isInView) => {
    cancelAnimationFrame(request);
    if (isInView) tick();
  });
}

export function playRecording() {
  const root = document.documentElement;
  root.dataset.frontPage = 'loading';
  root.toggleAttribute('data-paused', prefersStillness());
  const begin = () => {
    // The browser may still be reading the recording. These buttons come after it.
    const isRead = document.querySelector('.stage + .stage-controls') !== null;
    if (!isRead || root.hasAttribute('data-translating')) return void requestAnimationFrame(begin);
    const recording = document.querySelector('.hero-recording');
    if (recording instanceof HTMLElement) play(recording);
  };
  requestAnimationFrame(begin);
  document.addEventListener('click', ({ target, detail }) => {
    const clicked = /** @type {Element} */ (target).closest('[data-do]');
    const action = clicked?.getAttribute('data-do');
    if (!action || action === 'back' || root.dataset.frontPage !== 'loading') return;
    // Without its callout, nothing says that a click on the leader would crash it.
    if (root.dataset.path === 'dismissed' && clicked?.closest('.hero-recording')) return;
    if (action === 'play') {
      const state = root.toggleAttribute('data-paused') ? 'paused' : 'running';
      // The bar of that state has taken the place of this one.
      const button = document.querySelector(`.hero .if-${state} [data-do="play"]`);
      if (detail === 0) /** @type {HTMLElement | null} */ (button)?.focus();
    }
    // An impatient visitor clicks again, and means the same.
    else if (!root.dataset.kept?.includes(action)) root.dataset.kept = `${root.dataset.kept ?? ''} ${action}`.trim();
  });
}
