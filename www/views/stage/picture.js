// Computes the picture of an animation at a time. It remembers nothing, so a scene can play, jump, run backwards or be
// exported.

import { toAnimationTime } from './animation.js';
import { Canvas } from './canvas.js';
import { paintCommitIndexes, paintFooterText } from './paint-footer.js';
import { paintLogs } from './paint-logs.js';
import { paintNodes } from './paint-nodes.js';
import { paintPointers } from './paint-pointers.js';
import { paintSky } from './paint-sky.js';
import { paintStores } from './paint-stores.js';

/** @typedef {import('../../core/model/labels.js').Thing} Thing */
/** @typedef {import('../../core/model/labels.js').StoredEntry} StoredEntryThing */

/**
 * Something on the stage. Its shapes are drawn again only if `content` changes.
 *
 * @typedef {object} Mark
 * @property {string} key
 * @property {Layer} layer
 * @property {string} classes
 * @property {string} transform
 * @property {number} opacity
 * @property {string} content
 * @property {() => import('./text.js').Shape[]} draw
 * @property {Thing | StoredEntryThing} [thing] what a click selects
 * @property {import('./boxes.js').Box} [hitBox] of a small thing: a pointer that misses it narrowly still gets it
 * @property {string} [standsFor] the key of the mark that gets its clicks
 */

/**
 * From back to front. A new entry falls past the role and the counts of its node, and must hide them meanwhile.
 *
 * @typedef {(typeof LAYERS)[number]} Layer
 */
export const LAYERS = /** @type {const} */ ([
  'columns',
  'statuses',
  'entries',
  'pointers',
  'paths',
  'heads',
  'clients',
  'messages',
  'hints',
]);

/** @typedef {{ marks: Mark[] }} Picture */

/**
 * @typedef {object} Drawing
 * @property {string} epochWord as the protocol has it: `term` in Raft
 * @property {boolean} [isStill] whether the paths of all messages are visible, for reduced motion
 * @property {number} [frozenAt] when the picture was last frozen, on the clock of the animation. Entries that were
 *   falling then are in their rows, since they would be behind a head or cover a count. Columns that were sliding
 *   are in their places, beside their wall.
 * @property {import('./flight-progress.js').Pins} [pins] where a frozen picture has put messages
 * @property {import('./paused-messages.js').PausedMessages} [pausedMessages] while the reader has paused
 * @property {boolean} [isFreezeFrame] whether the picture is frozen, and not on its way to the next event
 * @property {Map<string, import('./shapes.js').Tick>} [ticks] marks on the nodes that a question offers
 * @property {string} [tag] of the reader's language; English by default
 */
/** @typedef {Drawing & import('./animation.js').Look} PictureOptions */

/**
 * Paints all parts of the stage at one time, and returns their marks: the groups of SVG shapes to render.
 *
 * @param {import('./animation.js').Animation} animation
 * @param {number} time milliseconds from the start of the scene
 * @param {import('./layout.js').Layout} layout
 * @param {PictureOptions} options
 * @returns {Picture}
 */
export function drawPicture(animation, time, layout, options) {
  const canvas = new Canvas(animation, toAnimationTime(animation, time), layout, options);
  paintLogs(canvas);
  paintCommitIndexes(canvas);
  paintStores(canvas);
  paintNodes(canvas);
  const hasTagBelow = paintPointers(canvas);
  paintFooterText(canvas, { hasNote: !hasTagBelow });
  paintSky(canvas);
  options.paintMore?.(canvas);
  return { marks: canvas.marks };
}
