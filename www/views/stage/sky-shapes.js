// Caches the shapes of each message, because every picture of its flight measures them.

import { drawMessage, flyingRowHeight } from './message-shapes.js';
import { heightBelowClients } from './sky-obstacles.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameMessage} FrameMessage */
/** @typedef {import('./text.js').Shape} Shape */

/**
 * @typedef {object} Drawings
 * @property {string} style of the canvas
 * @property {boolean} isFlat
 * @property {Shape[]} [withText]
 * @property {Shape[]} [chip]
 */

/** @type {WeakMap<FrameMessage, Drawings>} */
const cache = new WeakMap();

/**
 * The shapes of a message, with its text or as a chip (without). They are drawn again only if the text style changes.
 *
 * @param {Canvas} canvas
 * @param {FrameMessage} message
 * @param {{ isChip: boolean }} options
 */
export function shapesOf(canvas, message, { isChip }) {
  const { animation, style, pen } = canvas;
  // If two lines cannot pass between the clients and the nodes' names, an entry uses one rather than hide its text.
  const isFlat = animation.clients.size > 0 && heightBelowClients(canvas) < flyingRowHeight(pen);
  let drawings = cache.get(message);
  if (drawings?.style !== style || drawings.isFlat !== isFlat) {
    drawings = { style, isFlat };
    cache.set(message, drawings);
  }
  const form = isChip ? 'chip' : 'withText';
  drawings[form] ??= drawMessage(message, pen, { isChip, isFlat });
  return drawings[form];
}
