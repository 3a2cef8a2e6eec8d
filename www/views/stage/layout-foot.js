// The foot of the stage, below the logs: a row with each node's commitIndex, a row with its store, and the words that
// explain them.
//
// A wide stage has the labels of the rows on the left and the key on the right. A narrow one needs that width for its
// columns, so the labels share a line between the two rows, and the key gets a line below them.

import { linesForStore, stripHeight } from './store-shapes.js';
import { smallSize } from './text.js';

/** @typedef {{ y: number, height: number }} Band its upper edge and its height in pixels; 0 if it is left out */

/**
 * @typedef {object} Foot
 * @property {boolean} isWide whether the labels and the key stand beside the columns
 * @property {Band} commitIndex
 * @property {Band} labels
 * @property {Band & { lines: number }} store
 * @property {Band} key
 * @property {Band} note for a sentence below the columns
 */

/**
 * @typedef {object} FootContent
 * @property {boolean} hasCommits whether the protocol commits entries
 * @property {import('./store-shapes.js').Store[]} stores all that the scene shows
 * @property {number} maxStoreLines
 * @property {boolean} hasNote whether there is room for the sentence
 * @property {boolean} hasKeyLine whether a narrow stage has room for the key
 * @property {boolean} hasLabels whether there is room to label the rows
 */

// Heights as multiples of the size of the text.
const COMMIT_ROW = 1.3;
const TEXT_LINE = 1.25;

/** Above and below a store, in units. */
const STORE_MARGIN = 0.7;

/**
 * Stacks the bands from the lower edge of the stage upward.
 *
 * @param {FootContent} content
 * @param {{ bottom: number, isWide: boolean, u: number, blockWidth: number }} place `bottom` is the y of that edge
 * @param {{ min: number }} pen
 * @returns {Foot}
 */
export function layoutFoot(content, { bottom, isWide, u, blockWidth }, pen) {
  const { hasCommits, stores, maxStoreLines, hasNote, hasKeyLine, hasLabels } = content;
  const hasStores = stores.length > 0;
  const line = TEXT_LINE * smallSize(pen) * u;
  const margin = hasStores ? STORE_MARGIN * u : 0;
  let lines = 0;
  // A busy scene has many stores, and none needs more than the limit.
  for (const store of stores) {
    lines = Math.max(lines, linesForStore(store, blockWidth / u, maxStoreLines, pen));
    if (lines === maxStoreLines) break;
  }

  let y = bottom - STORE_MARGIN * u;
  const stack = (/** @type {number} */ height, marginBelow = 0) => {
    y -= height + marginBelow;
    return { y, height };
  };
  const note = stack(hasCommits && hasNote ? line : 0);
  const key = stack(hasCommits && hasKeyLine && !isWide ? line : 0);
  const hasLinesBelow = note.height + key.height > 0;
  const store = stack(hasStores ? stripHeight(lines, pen) * u : 0, hasLinesBelow ? margin : 0);
  const labels = stack((hasCommits || hasStores) && hasLabels && !isWide ? line : 0);
  const commitIndex = stack(hasCommits ? COMMIT_ROW * smallSize(pen) * u : 0, isWide ? margin : 0);
  return { isWide, commitIndex, labels, store: { ...store, lines }, key, note };
}

/** @param {Band} band */
export const middleOf = ({ y, height }) => y + height / 2;
