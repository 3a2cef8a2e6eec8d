// The foot of the stage, below the logs: a row with each node's commitIndex, a row with its store, and the words that
// explain them.
//
// A wide stage has the labels of the rows on the left and the key on the right. A narrow one needs that width for its
// columns, so the labels share a line between the two rows, and the key gets a line below them.

import { linesForStore, stripHeight } from './store-shapes.js';
import { smallFontSize } from './text.js';

/** @typedef {{ y: number, height: number }} FooterRow its upper edge and its height in pixels; 0 if it is left out */

/**
 * @typedef {object} Footer
 * @property {boolean} isWide whether the labels and the key stand beside the columns
 * @property {FooterRow} commitIndex
 * @property {FooterRow} labels
 * @property {FooterRow & { lines: number }} store
 * @property {FooterRow} legend
 * @property {FooterRow} note for a sentence below the columns
 */

/**
 * @typedef {object} FooterContent
 * @property {boolean} hasCommits whether the protocol commits entries
 * @property {import('./store-shapes.js').Store[]} stores all that the scene shows
 * @property {number} maxStoreLines
 * @property {boolean} hasNote whether there is room for the sentence
 * @property {boolean} hasLegendLine whether a narrow stage has room for the key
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
 * @param {FooterContent} content
 * @param {{ bottom: number, isWide: boolean, unit: number, entryWidth: number }} place `bottom` is the y of that edge
 * @param {{ minFontSize: number }} pen
 * @returns {Footer}
 */
export function layoutFooter(content, { bottom, isWide, unit, entryWidth }, pen) {
  const { hasCommits, stores, maxStoreLines, hasNote, hasLegendLine, hasLabels } = content;
  const hasStores = stores.length > 0;
  const line = TEXT_LINE * smallFontSize(pen) * unit;
  const margin = hasStores ? STORE_MARGIN * unit : 0;
  let lines = 0;
  // A busy scene has many stores, and none needs more than the limit.
  for (const store of stores) {
    lines = Math.max(lines, linesForStore(store, entryWidth / unit, maxStoreLines, pen));
    if (lines === maxStoreLines) break;
  }

  let y = bottom - STORE_MARGIN * unit;
  const stack = (/** @type {number} */ height, marginBelow = 0) => {
    y -= height + marginBelow;
    return { y, height };
  };
  const note = stack(hasCommits && hasNote ? line : 0);
  const legend = stack(hasCommits && hasLegendLine && !isWide ? line : 0);
  const hasLinesBelow = note.height + legend.height > 0;
  const store = stack(hasStores ? stripHeight(lines, pen) * unit : 0, hasLinesBelow ? margin : 0);
  const labels = stack((hasCommits || hasStores) && hasLabels && !isWide ? line : 0);
  const commitIndex = stack(hasCommits ? COMMIT_ROW * smallFontSize(pen) * unit : 0, isWide ? margin : 0);
  return { isWide, commitIndex, labels, store: { ...store, lines }, legend, note };
}

/** @param {FooterRow} band */
export const middleOf = ({ y, height }) => y + height / 2;
