// The marks of nodes and clients: heads, crowns, timers and counts, as SVG elements around their own origin.
//
// One rule holds for every mark: solid is settled by a majority, dashed or hollow is only claimed so far. Lengths are
// in units (see layout.js); the group of a mark scales them to pixels.

import { epochTexts, label, round, say, smallSize } from './text.js';

/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').Count} Count */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {import('./text.js').Pen} Pen */

const CROWN = 'M-18 0L-21 -22L-9.5 -12L0 -27L9.5 -12L21 -22L18 0Z';
/** From the rim of a head to the middle of its timer. */
const TIMER_GAP = 1.1;

/**
 * A crown that stands on a head of this radius.
 *
 * @param {string} kind `leader`, `seeking` or `deposed`
 * @param {number} radius
 * @returns {Shape}
 */
export const crown = (kind, radius) => [
  'path',
  { class: `crown ${kind}`, d: CROWN, transform: `translate(0 ${round(0.3 - radius)}) scale(0.23)` },
];

/**
 * The head of a node: a disc in the color of its epoch, with its name.
 *
 * @param {Pick<FrameNode, 'name' | 'isUp' | 'isPaused' | 'mark' | 'epoch' | 'isDeposed' | 'isBroken'>} node
 * @param {number} r
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawHead({ name, isUp, isPaused, mark, epoch, isDeposed, isBroken }, r, pen) {
  /** @type {Shape[]} */
  const shapes = [];
  if (isUp && mark === 'crown') shapes.push(crown(isDeposed ? 'deposed' : 'leader', r));
  if (isUp && mark === 'seeking') shapes.push(crown('seeking', r + 2.2));
  shapes.push(['circle', { class: 'disc', r: isUp ? r : round(r * 0.95) }]);
  const small = smallSize(pen);
  const y = 0.9 + 0.58 * small;
  // Letters that are not bold are narrower than estimated.
  const chord = 2.12 * Math.sqrt(Math.max(0, r ** 2 - (y + 0.3 * small) ** 2));
  const below = label('epoch', [...epochTexts(epoch, pen), ''], 0, y, 3, chord, pen);
  // `acceptor 2` becomes `A2`.
  const short = name.replace(/^(.)\S* (?=\d)/, (_, letter) => letter.toUpperCase());
  shapes.push(
    ...label('name', [name, short], 0, below.length > 0 ? -0.3 - 0.36 * small : 0, 5, 1.7 * r, pen),
    ...below,
  );
  if (isPaused && isUp) {
    const at = round(-0.8 * r);
    shapes.push(['circle', { class: 'answer-disc', cx: at, cy: at, r: 2.3 }]);
    shapes.push(['path', { class: 'answer-mark', d: `M${round(at - 0.7)} ${round(at - 0.9)}v1.8m1.4 0v-1.8` }]);
  }
  if (isBroken) {
    shapes.push(['circle', { class: 'broken', r: r + 1.2 }]);
    shapes.push(['path', { class: 'broken', d: `M${-r - 4} ${-r - 1}l3 2l-1 2.4l3.4 1.6` }]);
  }
  return shapes;
}

/**
 * The election timer around a head.
 *
 * @param {number} radius of the head
 * @param {number} left from 1 to 0
 * @returns {Shape[]}
 */
export function drawTimer(radius, left) {
  const r = round(radius + TIMER_GAP);
  const dashes = `${round(2 * Math.PI * r * left)} ${Math.ceil(2 * Math.PI * r)}`;
  return [
    ['circle', { class: 'timer-back', r }],
    ['circle', { class: 'timer-left', r, transform: 'rotate(-90)', 'stroke-dasharray': dashes }],
  ];
}

/**
 * A person, with a name below.
 *
 * @param {string[]} names from long to short
 * @param {number} width
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawClient(names, width, pen) {
  const small = smallSize(pen);
  return [
    // Paths pass behind the name.
    ['rect', { class: 'sky', x: round(-width / 2), y: 3.4, width: round(width), height: round(small + 1) }],
    ['circle', { class: 'person', cy: -1.7, r: 1.55 }],
    ['path', { class: 'person', d: 'M-2.8 3.2a2.8 2.9 0 0 1 5.6 0z' }],
    ...label('client-name', names, 0, 3.9 + small / 2, 3, width, pen),
  ];
}

/**
 * How a choice is marked: `open` and `chosen` before the answer is checked; after that `right` and `wrong` for what the
 * reader chose, and `missed` for what they should have chosen.
 *
 * @typedef {'open' | 'chosen' | 'right' | 'wrong' | 'missed'} Tick
 */

/**
 * A box to tick on a node, for a question.
 *
 * @param {Tick} tick
 * @returns {Shape[]}
 */
export function drawTick(tick) {
  const sign = tick === 'wrong' ? 'M-1.1 -1.1L1.1 1.1M1.1 -1.1L-1.1 1.1' : 'M-1.3 0L-0.3 1.1L1.4 -1.1';
  const d = tick === 'open' ? '' : sign;
  return [
    ['rect', { class: 'box', x: -2.2, y: -2.2, width: 4.4, height: 4.4, rx: 0.9 }],
    ['path', { class: 'sign', d }],
  ];
}

/**
 * The role of a node, from the rim of its head downwards.
 *
 * @param {FrameNode} node
 * @param {number} width of the column
 * @param {Pen} pen
 */
export function drawRole({ isUp, isPaused, role, mark, isDeposed }, width, pen) {
  const word = say(pen, !isUp ? 'crashed' : isPaused ? 'paused' : role);
  const isStrong = isUp && (mark === 'crown' || mark === 'seeking') && !isDeposed;
  const isUsual = isUp && !isPaused && mark === 'plain';
  const lengths = isUsual ? [] : [8, 4].filter((length) => length + 1 < word.length);
  const shorter = lengths.map((length) => `${word.slice(0, length).trim()}.`);
  return label(isStrong ? 'role strong' : 'role', [word, ...shorter, ''], 0, 2 + smallSize(pen) / 2, 3, width, pen);
}

/**
 * The middle of a row of discs or of a band, below the rim of a head.
 *
 * @param {number} row from 0
 * @param {number} rows
 * @param {Pen} pen
 */
export function countY(row, rows, pen) {
  const small = smallSize(pen);
  return round(rows > 1 ? 4.3 + 1.5 * small + row * (small + 3.2) : 4.3 + small);
}

/**
 * Where a disc of a count is.
 *
 * @param {Pick<Count, 'voters'>} count
 * @param {number} place from 0
 * @param {number} width
 */
export const discX = ({ voters }, place, width) =>
  round((place - (voters.length - 1) / 2) * Math.min(3.9, (width * 0.92) / voters.length));

/**
 * One disc for each voter: `●●○○○`.
 *
 * @param {Count} count
 * @param {number} y
 * @param {number} width
 * @param {number} [x] of the middle
 * @returns {Shape[]}
 */
export function drawCount(count, y, width, x = 0) {
  const { voters, granted, refused } = count;
  const r = round(Math.min(1.55, (width * 0.37) / voters.length));
  return voters.map((_, i) => {
    const kind = i < granted.length ? 'yes' : i >= voters.length - refused.length ? 'no' : 'open';
    return ['circle', { class: kind, cx: round(x + discX(count, i, width)), cy: y, r }];
  });
}

/** The two groups of voters during a change of members. */
export const GROUPS = ['old', 'new'];

/**
 * What a node counts, below its role.
 *
 * @param {Count[]} counts
 * @param {number} width of the column
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawCounts(counts, width, pen) {
  const small = smallSize(pen);
  return counts.flatMap((count, row) => {
    const y = countY(row, counts.length, pen);
    if (counts.length > 1) {
      const all = Math.min(width, 26);
      const name = say(pen, GROUPS[row]);
      const left = Math.min(2.4 * small, all / 2);
      const shapes = label('needs', [name, name.charAt(0)], (left - all) / 2, y, 3, left, pen);
      return [...shapes, ...drawCount(count, y, all - left, left / 2)];
    }
    const { granted, needed } = count;
    const text = say(pen, `needs ${needed}`);
    const texts = granted.length >= needed ? [`${text} ✓`, `≥${needed} ✓`, '✓'] : [text, `≥${needed}`];
    return [...drawCount(count, y, width), ...label('needs', texts, 0, y + 2.3 + small / 2, 3, width, pen)];
  });
}

/**
 * One group of voters as a band across their columns. It turns solid when the group has its majority.
 *
 * @param {Count} count
 * @param {string} name of the group
 * @param {[id: string, x: number][]} columns of all nodes, from left to right
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawBand({ voters, granted, refused, needed }, name, columns, pen) {
  const places = columns.flatMap(([id], at) => (voters.includes(id) ? [at] : []));
  // Its two texts need two gaps between columns.
  const first = Math.max(0, Math.min(places[0], columns.length - 3));
  const xs = columns.slice(first, Math.max(Math.max(...places), first + 2) + 1).map(([, x]) => x);
  const half = smallSize(pen) / 2 + 1.2;
  const r = round(half - 0.75);
  const box = { x: round(xs[0] - half), y: -half, width: round(Math.max(...xs) - xs[0] + 2 * half), height: 2 * half };
  /** @type {Shape[]} */
  const shapes = [['rect', { class: granted.length >= needed ? 'band settled' : 'band', ...box, rx: half }]];
  for (const [id, x] of places.map((at) => columns[at])) {
    const kind = granted.includes(id) ? 'yes' : refused.includes(id) ? 'no' : 'open';
    shapes.push(['circle', { class: kind, cx: round(x), r }]);
    if (kind === 'yes') shapes.push(['path', { class: 'band-mark', d: `M${round(x - 0.95)} .1l.7 .8l1.3 -1.7` }]);
  }
  const word = say(pen, name);
  const has = granted.length;
  const texts = [
    [say(pen, `${name} voters`), word, word.charAt(0)],
    [say(pen, `${has} of ${voters.length}`), `${has}/${voters.length}`, ''],
  ];
  xs.slice(1, 3).forEach((x, i) =>
    shapes.push(...label(i ? 'tally' : 'needs', texts[i], (xs[i] + x) / 2, 0, 3, x - xs[i] - 2 * r - 0.8, pen)),
  );
  return shapes;
}
