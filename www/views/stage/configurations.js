// The cluster configuration that a node uses, written below its role: `needs 2 of` and `n1 n2 n3`. A joint
// configuration continues with `and 3 of` and the new voters, unless the bands (the two bars of voters across the
// columns) show them.

import { splitNames } from '../../core/model/name-lines.js';
import { LINE_HEIGHT } from './log-shapes.js';
import { sameData } from './same-data.js';
import { label, textWidth } from './text.js';
import { textsOf } from './words.js';

/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').Configuration | 'as the bands'} Configuration */

/** More lines of names would crowd out the logs, so such a group of voters is only counted. */
const MAX_NAME_LINES = 3;
/** The rest of a column's width keeps its names apart from those of its neighbors. */
const WIDTH_SHARE = 0.88;

/**
 * @param {FrameNode} node
 * @param {FrameNode | undefined} bandOwner
 * @returns {Configuration | undefined}
 */
export function shownConfiguration({ configuration }, bandOwner) {
  if (!configuration || !bandOwner) return configuration;
  const votersOf = (/** @type {{ voters: string[] }[]} */ groups) => groups.map(({ voters }) => voters);
  return sameData(votersOf(configuration), votersOf(bandOwner.counts)) ? 'as the bands' : configuration;
}

/**
 * Breaks a configuration into lines: for each group of voters a heading, and their names on as few lines as fit the
 * column.
 *
 * @param {Configuration} configuration
 * @param {number} columnWidth in units
 * @param {number} size of the text
 * @param {{ tag?: string }} [pen] the number of lines is the same in every language
 * @returns {{ texts: string[], isNames?: boolean }[]} for each line, its wordings from long to short
 */
function linesOf(configuration, columnWidth, size, pen = {}) {
  const { configuration: words, entry } = textsOf(pen);
  if (configuration === 'as the bands') return [{ texts: [words.both, words.bothShort, entry.joint, ''] }];
  return configuration.flatMap(({ voters, needed }, group) => {
    const { long, short, withoutCount } = group === 0 ? words.first : words.second;
    // A number without its verb would read as the votes that the node has.
    const wordings = needed === undefined ? [withoutCount] : [long({ count: needed }), short({ count: needed })];
    const heading = { texts: [...wordings, group === 0 ? '' : '+'] };

    for (let count = 1; count <= MAX_NAME_LINES; count++) {
      const lines = splitNames(voters, count);
      const fits = lines.every((line) => textWidth(line, size) <= WIDTH_SHARE * columnWidth);
      if (fits) return [heading, ...lines.map((line) => ({ texts: [line], isNames: true }))];
    }
    return [heading, { texts: [words.voters({ count: voters.length }), ''] }];
  });
}

/**
 * The height of the longest of some configurations, in units.
 *
 * @param {Configuration[]} configurations
 * @param {number} columnWidth in units
 * @param {number} size of the text
 */
export const configurationHeight = (configurations, columnWidth, size) =>
  LINE_HEIGHT * size * Math.max(0, ...configurations.map((each) => linesOf(each, columnWidth, size).length));

/**
 * The text shapes of a configuration, one for each line, in the longest wording that fits.
 *
 * @param {Configuration} configuration
 * @param {number} top of its first line
 * @param {number} width of the column
 * @param {import('./text.js').Pen} pen
 */
export function drawConfiguration(configuration, top, width, pen) {
  const size = pen.minFontSize ?? 0;
  return linesOf(configuration, width, size, pen).flatMap(({ texts, isNames }, line) => {
    const place = { y: top + (line + 0.5) * LINE_HEIGHT * size, size, width };
    return label(isNames ? 'role strong' : 'role', texts, place, pen);
  });
}
