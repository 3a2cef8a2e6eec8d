// The fields of RequestVote and AppendEntries, and of their replies, by their names in Figure 2 of the paper.

import { WIDTH, arrow, panel, paragraph, server } from './marks.js';

/** @import { Drawing, Words } from './marks.js' */

const RPCS = /** @type {const} */ ([
  { name: 'RequestVote', sender: 'candidate' },
  { name: 'AppendEntries', sender: 'leader' },
]);

const HEADING_HEIGHT = 13;
const ROW_HEIGHT = 5.6;
/** Above and below the rows of a message. */
const PADDING = 0.7;
/** Between a request and its reply. */
const GAP = 0.8;
const COLUMNS = {
  direction: { x: 1.5, width: 19 },
  field: { x: 21, width: 36 },
  meaning: { x: 57.5, width: 66 },
};

/**
 * The sender and the name of an RPC, with an arrow to its receivers.
 *
 * @param {typeof RPCS[number]} rpc
 * @param {number} top
 * @param {Words} words
 */
function drawHeading({ name, sender }, top, words) {
  const y = top + 8;
  const line = { y: y - ROW_HEIGHT / 2, height: ROW_HEIGHT };
  const nameBox = { x: 42, y: y - 3.7, width: 42, height: 7.4 };
  return [
    server({ role: sender }, { x: 5, y, scale: 0.48 }, words),
    paragraph(words[sender], { ...line, x: 10.5, width: 26 }),
    arrow([36, y], [91, y]),
    panel('client-pill', nameBox),
    paragraph(name, nameBox, { align: 'middle', tone: 'strong' }),
    paragraph(words.rpcs.receivers, { ...line, x: 93, width: 31 }),
  ];
}

/**
 * A request or a reply, with one row for each field.
 *
 * @param {string} direction the word for either
 * @param {Record<string, string>} meanings by field
 * @param {number} top
 */
function drawMessage(direction, meanings, top) {
  const fields = Object.entries(meanings);
  const height = fields.length * ROW_HEIGHT + 2 * PADDING;
  const row = (/** @type {number} */ at) => ({ y: top + PADDING + at * ROW_HEIGHT, height: ROW_HEIGHT });
  const groups = [
    panel('shaft', { x: 0, y: top, width: WIDTH, height }),
    paragraph(direction, { ...COLUMNS.direction, ...row(0) }, { tone: 'quiet' }),
    ...fields.flatMap(([field, meaning], at) => [
      paragraph(field, { ...COLUMNS.field, ...row(at) }, { tone: 'strong' }),
      paragraph(meaning, { ...COLUMNS.meaning, ...row(at) }),
    ]),
  ];
  return { height, groups };
}

/**
 * @param {Words} words
 * @returns {Drawing}
 */
export function drawRpcs(words) {
  const { rpcs } = words;
  const groups = [];
  const description = [];
  let top = 0;
  for (const rpc of RPCS) {
    groups.push(...drawHeading(rpc, top, words));
    description.push(rpcs[rpc.name].sends);
    top += HEADING_HEIGHT;

    for (const direction of /** @type {const} */ (['request', 'reply'])) {
      const meanings = rpcs[rpc.name][direction];
      const message = drawMessage(rpcs[direction], meanings, top);
      groups.push(...message.groups);
      for (const [field, meaning] of Object.entries(meanings))
        description.push(rpcs.field({ direction: rpcs[direction], field, meaning }));
      top += message.height + GAP;
    }
  }
  return { height: Math.round(top), groups, description };
}
