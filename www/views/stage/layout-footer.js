// Lays out the footer of the stage, below the logs: a row with each node's commitIndex, a row with its store, the
// labels of these rows, a legend for dashed and solid entries, and a note.
//
// A wide stage has the labels on the left and the legend on the right. A narrow one needs that width for its columns,
// so the labels share a line between the two rows, and the legend gets a line below them.

import { linesForStore, stripHeight } from './store-shapes.js';
import { smallFontSize } from './text.js';

/** @typedef {{ y: number, height: number }} FooterRow its upper edge and its height in pixels; 0 if it is left out */

/**
 * @typedef {object} Footer
 * @property {boolean} isWide whether the labels and the legend stand beside the columns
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
 * @property {boolean} hasLegendLine whether a narrow stage has room for the legend
 * @property {boolean} hasLabels whether there is room to label the rows
 */

// Heights as multiples of the size of the text.
const COMMIT_ROW = 1.3;
const TEXT_LINE = 1.25;

/** Above and below a store, in units. */
const STORE_MARGIN = 0.7;

/**
 * Stacks the rows of the footer from the lower edge of the stage upward. A row that is left out gets the height 0.
 *
 * @param {FooterContent} content
 * @param {{ bottom: number, isWide: boolean, unit: number, entryWidth: number }} place `bottom` is the y of that edge
 * @param {{ minFontSize: number }} pen
 * @returns {Footer}
 */
export function layoutFooter(content, { bottom, isWide, unit, entryWidth }, pen) {
  const { hasCommits, stores, maxStoreLines, hasNote, hasLegendLine, hasLabels } = content;
  const hasStores = stores.length > 0;
  const lineHeight = TEXT_LINE * smallFontSize(pen) * unit;
  const storeMargin = hasStores ? STORE_MARGIN * unit : 0;
  let storeLines = 0;
  for (const store of stores) {
    storeLines = Math.max(storeLines, linesForStore(store, entryWidth / unit, maxStoreLines, pen));
    // A busy scene has many stores, and none needs more than the limit.
    if (storeLines === maxStoreLines) break;
  }

  // A wide stage has the legend and the labels beside the columns, so they need no rows of their own.
  const hasLegendRow = !isWide && hasLegendLine && hasCommits;
  const hasLabelRow = !isWide && hasLabels && (hasCommits || hasStores);

  let y = bottom - STORE_MARGIN * unit;
  const stack = (/** @type {number} */ height, marginBelow = 0) => {
    y -= height + marginBelow;
    return { y, height };
  };
  const note = stack(hasCommits && hasNote ? lineHeight : 0);
  const legend = stack(hasLegendRow ? lineHeight : 0);
  const hasLinesBelow = note.height + legend.height > 0;
  const store = stack(hasStores ? stripHeight(storeLines, pen) * unit : 0, hasLinesBelow ? storeMargin : 0);
  const labels = stack(hasLabelRow ? lineHeight : 0);
  const commitIndex = stack(hasCommits ? COMMIT_ROW * smallFontSize(pen) * unit : 0, isWide ? storeMargin : 0);
  return { isWide, commitIndex, labels, store: { ...store, lines: storeLines }, legend, note };
}

/** @param {FooterRow} band */
export const middleOf = ({ y, height }) => y + height / 2;
