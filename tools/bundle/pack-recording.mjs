// Makes a recording small. www/views/story/recording.js describes the changes, and applies them.
import { isDeepStrictEqual as isEqual } from 'node:util';
import { unpackRecording } from '../../www/views/story/recording.js';

/**
 * @param {any} old
 * @param {any} now
 * @returns {any}
 */
function findChange(old, now) {
  if (typeof old !== 'object' || typeof now !== 'object') return now;
  if (Array.isArray(old)) {
    if (typeof old[0] !== 'object') return now;
    return now.map((/** @type {any} */ item) => {
      // A new message is often much like the last one.
      const changes = old.map((other, at) => (isEqual(other, item) ? at : [at, findChange(other, item)]));
      const length = (/** @type {unknown} */ change) => JSON.stringify(change).length;
      return changes.reduce((best, change) => (length(change) < length(best) ? change : best), item);
    });
  }
  const names = Object.keys({ ...old, ...now }).filter((name) => !isEqual(old[name], now[name]));
  return Object.fromEntries(names.map((name) => [name, name in now ? findChange(old[name], now[name]) : null]));
}

/**
 * @param {import('../../www/views/story/recording.js').Recording} recording
 * @returns {string} JSON
 */
export function packRecording(recording) {
  /** @type {typeof recording} */
  const plain = JSON.parse(JSON.stringify(recording));
  /** @type {import('../../www/views/stage/frame.js').Frame | undefined} */
  let last;
  const pack = (/** @type {NonNullable<typeof last>} */ frame) => {
    const change = findChange(last && { ...last, step: last.step + 1 }, frame);
    last = frame;
    return change;
  };
  const small = { ...plain, scenes: plain.scenes.map((scene) => ({ ...scene, frames: scene.frames.map(pack) })) };
  if (!isEqual(unpackRecording(small), plain)) throw new Error(`packing changed the frames of “${plain.title}”`);
  return JSON.stringify(small);
}
