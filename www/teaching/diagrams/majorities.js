// The majority that stored a committed entry, and one that a candidate without that entry would need (§5.4.3).

import { drawEntry } from '../../views/stage/log-shapes.js';
import { TEXT_SIZE, WIDTH, arrow, group, panel, paragraph, server } from './marks.js';

/** @import { Drawing, Words } from './marks.js' */

/** The story `figure_9`, after n5 has lost its first election. All entries are from term 1, and committed. */
export const SERVERS = /** @type {const} */ ([
  { name: 'n1', role: 'follower', term: 1, isUp: false, log: ['x=1', 'y=2'] },
  { name: 'n2', role: 'follower', term: 2, isUp: true, log: ['x=1', 'y=2'] },
  { name: 'n3', role: 'follower', term: 2, isUp: true, log: ['x=1', 'y=2'] },
  { name: 'n4', role: 'follower', term: 2, isUp: true, log: ['x=1'] },
  { name: 'n5', role: 'candidate', term: 2, isUp: true, log: ['x=1'] },
]);

const COLUMN_WIDTH = 24;
const HEAD_Y = 36;
const LOG_BOTTOM = 64;
const ENTRY = { width: 19, height: 8.5 };

/** @param {number} column from 0 */
const centerOf = (column) => WIDTH / 2 + (column - 2) * COLUMN_WIDTH;

/**
 * The outline of three servers.
 *
 * @param {number} first the leftmost column
 * @param {number} top
 */
const majorityBox = (first, top) => ({
  x: centerOf(first) - COLUMN_WIDTH / 2,
  y: top,
  width: 3 * COLUMN_WIDTH,
  height: 53,
});

/**
 * A log, which grows upward as on the stage.
 *
 * @param {readonly string[]} commands
 * @param {number} x
 */
function drawLog(commands, x) {
  const pen = { epochWord: '', minFontSize: TEXT_SIZE };
  return commands.map((text, at) => {
    const top = LOG_BOTTOM - (at + 1) * ENTRY.height;
    const shapes = drawEntry({ text }, ENTRY.width, ENTRY.height, pen);
    return group('entry committed epoch-1', shapes, `translate(${x} ${top})`);
  });
}

/**
 * @param {Words} words
 * @returns {Drawing}
 */
export function drawMajorities(words) {
  const { cluster, crashed, stored, needed, shared } = words.majorities;
  const groups = [
    // As on the stage, a solid outline is settled, and a dashed one is only claimed.
    panel('majority settled', majorityBox(0, 13)),
    panel('majority', majorityBox(2, 17.5)),
    ...SERVERS.flatMap((state, column) => [
      server(state, { x: centerOf(column), y: HEAD_Y }, words),
      ...drawLog(state.log, centerOf(column)),
    ]),
    paragraph(crashed, { x: centerOf(0) - 11.5, y: 21, width: 23, height: 6 }, { align: 'middle', tone: 'quiet' }),
    paragraph(stored, { x: 2, y: 0.5, width: 72, height: 11.5 }),
    paragraph(needed, { x: 65, y: 71.5, width: 57, height: 11.5 }, { align: 'end' }),
    arrow([centerOf(2), 85.5], [centerOf(2), 71.5]),
    paragraph(shared, { x: 2, y: 86, width: WIDTH - 4, height: 17 }, { align: 'middle', tone: 'strong' }),
  ];
  return { height: 104, groups, description: [cluster, stored, needed, shared] };
}
