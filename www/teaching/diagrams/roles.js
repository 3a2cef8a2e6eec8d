// The three roles from top to bottom, and the transitions between them (§5.1 of the paper).

import { arrow, panel, paragraph, server } from './marks.js';

/** @import { Box, Drawing, Point, Words } from './marks.js' */
/** @typedef {'follower' | 'candidate' | 'leader'} Role */

const BOX = { x: 36, width: 48, height: 18 };
/** @type {[Role, top: number][]} */
const ROLES = [
  ['follower', 1],
  ['candidate', 43],
  ['leader', 85],
];

/**
 * @typedef {object} Transition
 * @property {keyof Words['roles']['causes']} cause
 * @property {Role} [from] none for the start
 * @property {Role} to
 * @property {Point[]} path
 * @property {Box} label
 * @property {'start' | 'end'} align
 */

// prettier-ignore
/** @type {Transition[]} */
export const TRANSITIONS = [
  {
    cause: 'start', to: 'follower',
    path: [[28, 10], [35.5, 10]],
    label: { x: 0, y: 1, width: 26.5, height: 18 }, align: 'end',
  },
  {
    cause: 'timeout', from: 'follower', to: 'candidate',
    path: [[55, 19], [55, 42.5]],
    label: { x: 0, y: 20, width: 52.5, height: 22 }, align: 'end',
  },
  {
    cause: 'retry', from: 'candidate', to: 'candidate',
    path: [[36, 48], [29, 48], [29, 56], [35.5, 56]],
    label: { x: 0, y: 43, width: 27, height: 18 }, align: 'end',
  },
  {
    cause: 'majority', from: 'candidate', to: 'leader',
    path: [[55, 61], [55, 84.5]],
    label: { x: 0, y: 62, width: 52.5, height: 22 }, align: 'end',
  },
  {
    cause: 'defeat', from: 'candidate', to: 'follower',
    path: [[65, 43], [65, 19.5]],
    label: { x: 67.5, y: 20, width: 53, height: 22 }, align: 'start',
  },
  {
    cause: 'higherTerm', from: 'leader', to: 'follower',
    path: [[84, 94], [123, 94], [123, 10], [84.5, 10]],
    label: { x: 86, y: 81, width: 35, height: 12 }, align: 'end',
  },
];

/**
 * @param {Words} words
 * @returns {Drawing}
 */
export function drawRoles(words) {
  const { causes, sentences } = words.roles;
  const boxes = ROLES.flatMap(([role, top]) => [
    panel('shaft', { ...BOX, y: top }),
    // A follower has no crown to leave room for.
    server({ role }, { x: BOX.x + 8, y: top + (role === 'follower' ? 9 : 11), scale: 0.62 }, words),
    paragraph(words[role], { x: BOX.x + 16, y: top, width: BOX.width - 17, height: BOX.height }, { tone: 'strong' }),
  ]);
  const arrows = TRANSITIONS.flatMap(({ cause, path, label, align }) => [
    arrow(...path),
    paragraph(causes[cause], label, { align }),
  ]);
  const description = TRANSITIONS.map(({ cause }) => sentences[cause]({ cause: causes[cause] }));
  return { height: 104, groups: [...boxes, ...arrows], description };
}
