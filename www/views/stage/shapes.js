// The SVG shapes of nodes and clients, each around its own origin: heads (the disc of a node), crowns, timers and
// counts (tallies of votes or copies). A list of texts holds alternative wordings from long to short, of which the
// first that fits is drawn.
//
// One rule holds for every mark: solid is settled by a majority, dashed or hollow is only claimed so far. While
// verdicts are hidden, a thin gray outline says neither. Lengths are in units (see layout.js); the group of a mark
// scales them to pixels.

import { localName, shortName } from '../../core/model/names.js';
import { roleName } from '../../core/model/protocol-words.js';
import { isFull } from './counts.js';
import { ROLE_MARK } from './role-marks.js';
import { BASELINE, label, round, smallFontSize } from './text.js';
import { epochTexts, textsOf } from './words.js';

/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').Count} Count */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {import('./text.js').Pen} Pen */

/** The outline of a crown, which `CROWN_SCALE` converts to units. Its origin is the middle of its base. */
const CROWN = 'M-18 0L-21 -22L-9.5 -12L0 -27L9.5 -12L21 -22L18 0Z';
const CROWN_SCALE = 0.23;
/** A crown sinks this far into the disc that it stands on. */
const CROWN_OVERLAP = 0.3;
/** From the rim of a head to the middle of its timer. */
const TIMER_GAP = 1.1;
const NAME_SIZE = 5;
/** The discs of a count: their radius and the distance between their centers, unless the column is too narrow. */
const DISC_RADIUS = 1.55;
const DISC_SPACING = 3.9;
/** A square looks as large as a disc if its side is this share of the diameter. */
const SQUARE_SHARE = 0.9;
/** A row with the name of a group of voters and its discs is no wider than this. */
const MAX_GROUP_WIDTH = 26;

/** The share of a column's width that the role and the counts below a head may take. */
export const STATUS_SHARE = 0.96;

/**
 * A crown that stands on a circle of this radius.
 *
 * @param {'leader' | 'seeking' | 'deposed'} kind
 * @param {number} radius
 * @returns {Shape}
 */
function drawCrown(kind, radius) {
  const transform = `translate(0 ${round(CROWN_OVERLAP - radius)}) scale(${CROWN_SCALE})`;
  return ['path', { class: `crown ${kind}`, d: CROWN, transform }];
}

/**
 * The class that styles the head of a node.
 *
 * @param {Pick<FrameNode, 'isUp' | 'isDeposed' | 'mark'>} node
 */
export function headClass({ isUp, isDeposed, mark }) {
  if (!isUp) return 'crashed';
  return isDeposed ? 'deposed' : mark;
}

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
  if (isUp && mark === ROLE_MARK.leader) shapes.push(drawCrown(isDeposed ? 'deposed' : 'leader', r));
  // A candidate has a timer, and its crown floats above that.
  if (isUp && mark === ROLE_MARK.candidate) shapes.push(drawCrown('seeking', r + 2 * TIMER_GAP));
  shapes.push(['circle', { class: 'disc', r: isUp ? r : round(r * 0.95) }]);
  shapes.push(...drawNameAndEpoch(name, epoch, r, pen));
  if (isPaused && isUp) {
    // A pause sign on a small disc, at the upper left.
    const at = round(-0.8 * r);
    shapes.push(['circle', { class: 'answer-disc', cx: at, cy: at, r: 2.3 }]);
    shapes.push(['path', { class: 'answer-mark', d: `M${round(at - 0.7)} ${round(at - 0.9)}v1.8m1.4 0v-1.8` }]);
  }
  if (isBroken) {
    // A ring around the head, and a zigzag at its upper left.
    shapes.push(['circle', { class: 'broken', r: r + 1.2 }]);
    shapes.push(['path', { class: 'broken', d: `M${-r - 4} ${-r - 1}l3 2l-1 2.4l3.4 1.6` }]);
  }
  return shapes;
}

/**
 * The text on a head. If the epoch has no room, the name stands in the middle.
 *
 * @param {string} name
 * @param {FrameNode['epoch']} epoch
 * @param {number} r of the head
 * @param {Pen} pen
 */
function drawNameAndEpoch(name, epoch, r, pen) {
  const small = smallFontSize(pen);
  const epochY = 0.9 + 0.58 * small;
  // The disc is narrowest at the bottom of the letters. The chord there is twice `halfChord`, but the epoch may take a
  // little more, because its letters are not bold and so narrower than estimated.
  const textBottom = epochY + 0.3 * small;
  const halfChord = Math.sqrt(Math.max(0, r ** 2 - textBottom ** 2));
  const epochShapes = label('epoch', [...epochTexts(epoch, pen), ''], { y: epochY, width: 2.12 * halfChord }, pen);
  // The name moves up to make room for the epoch.
  const nameY = epochShapes.length > 0 ? -0.3 - BASELINE * small : 0;
  // Captions say `L1` in every language, so only a name without a number is translated.
  const longName = /\d/.test(name) ? name : localName(name, pen.tag ?? 'en');
  return [
    ...label('name', [longName, shortName(name)], { y: nameY, size: NAME_SIZE, width: 1.7 * r }, pen),
    ...epochShapes,
  ];
}

/**
 * The election timer around a head.
 *
 * @param {number} radius of the head
 * @param {number} left the share of its time that is left, from 1 to 0
 * @returns {Shape[]}
 */
export function drawTimer(radius, left) {
  const r = round(radius + TIMER_GAP);
  const circumference = 2 * Math.PI * r;
  // One dash for what is left, and a gap that is too long for a second dash. The rotation makes it start at the top.
  const dashes = `${round(circumference * left)} ${Math.ceil(circumference)}`;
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
  const small = smallFontSize(pen);
  return [
    // A rectangle in the background color, so that paths pass behind the name.
    ['rect', { class: 'sky', x: round(-width / 2), y: 3.4, width: round(width), height: round(small + 1) }],
    ['circle', { class: 'person', cy: -1.7, r: 1.55 }],
    ['path', { class: 'person', d: 'M-2.8 3.2a2.8 2.9 0 0 1 5.6 0z' }],
    ...label('client-name', names, { y: 3.9 + small / 2, width }, pen),
  ];
}

/**
 * How a choice is marked: `open` and `chosen` before the answer is checked; after that `right` and `wrong` for what the
 * reader chose, and `missed` for what they should have chosen.
 *
 * @typedef {'open' | 'chosen' | 'right' | 'wrong' | 'missed'} Tick
 */

/**
 * The checkbox on a node that a question offers as a choice.
 *
 * @param {Tick} tick
 * @returns {Shape[]}
 */
export function drawTick(tick) {
  const cross = 'M-1.1 -1.1L1.1 1.1M1.1 -1.1L-1.1 1.1';
  const checkMark = 'M-1.3 0L-0.3 1.1L1.4 -1.1';
  const sign = tick === 'wrong' ? cross : checkMark;
  return [
    ['rect', { class: 'box', x: -2.2, y: -2.2, width: 4.4, height: 4.4, rx: 0.9 }],
    ['path', { class: 'sign', d: tick === 'open' ? '' : sign }],
  ];
}

/** @typedef {{ name: string, index: number }} PeerIndex a leader's nextIndex or matchIndex for a node */

/**
 * The wordings to show in place of a follower's role: the leader's nextIndex or matchIndex for it, or else its vote.
 * Empty if there is neither.
 *
 * @param {{ vote?: string, peerIndex?: PeerIndex }} status
 * @param {Pen} pen
 */
function followerStatusTexts({ vote, peerIndex }, pen) {
  const { voted, votedShort, nextIndexShort, matchIndexShort } = textsOf(pen).status;
  if (peerIndex) {
    const { name, index } = peerIndex;
    if (name === 'nextIndex') return [`nextIndex ${index}`, nextIndexShort({ index }), `▸${index}`];
    return [`matchIndex ${index}`, matchIndexShort({ index }), `=${index}`];
  }
  if (!vote) return [];
  return [voted({ candidate: vote }), votedShort({ candidate: vote }), `✓${vote}`];
}

/**
 * The text below a node's head: its role, or `crashed` or `paused`. A follower's vote or index takes precedence.
 *
 * @param {FrameNode & { peerIndex?: PeerIndex }} node with a vote only if that is to be shown
 * @param {number} width of the column
 * @param {Pen} pen
 */
export function drawRole({ isUp, isPaused, role, mark, isDeposed, vote, peerIndex }, width, pen) {
  const place = { y: 2 + smallFontSize(pen) / 2, width };
  const isRunningFollower = isUp && !isPaused && mark === ROLE_MARK.follower;
  const statusTexts = isRunningFollower ? followerStatusTexts({ vote, peerIndex }, pen) : [];
  if (statusTexts.length > 0) return label('role news', [...statusTexts, ''], place, pen);

  const { status } = textsOf(pen);
  if (!isUp) return label('role', [status.crashed, status.crashedShort, ''], place, pen);

  const word = isPaused ? status.paused : roleName(role, pen.tag ?? 'en');
  // A paused head has a pause sign, and a follower needs no word. Any other role is worth an abbreviation.
  const texts = [word, ...(isPaused || isRunningFollower ? [] : abbreviations(word)), ''];
  const leadsOrCampaigns = (mark === ROLE_MARK.leader || mark === ROLE_MARK.candidate) && !isDeposed;
  return label(leadsOrCampaigns ? 'role strong' : 'role', texts, place, pen);
}

/**
 * A word cut to eight letters and to four. A cut must save at least two letters, since the period takes room too.
 *
 * @param {string} word
 */
const abbreviations = (word) =>
  [8, 4].filter((length) => length + 1 < word.length).map((length) => `${word.slice(0, length).trim()}.`);

/**
 * The y of the center of a count's row of discs, or of its band, measured from the lower rim of the head.
 *
 * @param {number} row from 0
 * @param {number} rows 2 during a membership change, and otherwise 1
 * @param {Pen} pen
 */
export function countY(row, rows, pen) {
  const small = smallFontSize(pen);
  const top = 4.3 + (pen.configurationHeight ?? 0);
  if (rows <= 1) return round(top + small);
  // Each of several rows has a text in it, and so needs more room than discs alone.
  const rowHeight = small + 3.2;
  return round(top + 1.5 * small + row * rowHeight);
}

/**
 * The x of a disc of a count, from the middle of the row.
 *
 * @param {Pick<Count, 'voters'>} count
 * @param {number} place from 0
 * @param {number} width available for the row
 */
export function discX({ voters }, place, width) {
  const spacing = Math.min(DISC_SPACING, (width * 0.92) / voters.length);
  return round((place - (voters.length - 1) / 2) * spacing);
}

/**
 * What one voter has answered. A vote is a disc, and a copy is a square, like the entry that it stands for.
 *
 * @param {'yes' | 'no' | 'open'} className
 * @param {{ x: number, y: number, r: number }} place
 * @param {boolean} isVote
 * @returns {Shape}
 */
function drawAnswer(className, { x, y, r }, isVote) {
  if (isVote) return ['circle', { class: className, cx: round(x), cy: y, r }];
  const half = SQUARE_SHARE * r;
  const side = round(2 * half);
  return ['rect', { class: className, x: round(x - half), y: round(y - half), width: side, height: side, rx: 0.2 }];
}

/**
 * One mark for each voter: `●●○○○` or `■■□□□`. Yeses fill the row from the left, and noes from the right.
 *
 * @param {Count} count
 * @param {number} y
 * @param {number} width
 * @param {number} [x] of the middle
 * @returns {Shape[]}
 */
export function drawCount(count, y, width, x = 0) {
  const { voters, granted, refused, isCopies } = count;
  const r = round(Math.min(DISC_RADIUS, (width * 0.37) / voters.length));
  return voters.map((_, place) => {
    /** @type {'yes' | 'no' | 'open'} */
    let className = 'open';
    if (place < granted.length) className = 'yes';
    else if (place >= voters.length - refused.length) className = 'no';
    return drawAnswer(className, { x: x + discX(count, place, width), y, r }, !isCopies);
  });
}

/** @type {(count: Count, pen: Pen) => ReturnType<typeof textsOf>['votes']} */
const countWords = ({ isCopies }, pen) => textsOf(pen)[isCopies ? 'copies' : 'votes'];

/**
 * `2 of 5 votes`, from long to short.
 *
 * @param {Count} count
 * @param {Pen} pen
 */
function tallyTexts(count, pen) {
  const numbers = { count: count.granted.length, total: count.voters.length };
  const inWords = [countWords(count, pen).tally(numbers), textsOf(pen).tallyShort(numbers)];
  return [...inWords, `${numbers.count}/${numbers.total}`, ''];
}

/**
 * The wordings below a count, from long to short: `needs 3 votes` until it has its majority, and then `3 votes ✓`.
 * While a question hides the threshold, they only give the tally.
 *
 * @param {Count} count
 * @param {Pen} pen
 */
function countTexts(count, pen) {
  const { granted, needed } = count;
  if (needed === undefined) return tallyTexts(count, pen);
  const { has, needs } = countWords(count, pen);
  if (isFull(count)) return [`${has({ count: granted.length })} ✓`, `${granted.length} ✓`, '✓'];
  // Without the word "needs", any number reads as what the node has. So the shortest wordings say just that.
  return [needs({ count: needed }), textsOf(pen).needsShort({ count: needed }), ...tallyTexts(count, pen)];
}

/** The names of the two groups of voters during a membership change, in the order of a node's counts. */
export const VOTER_GROUPS = /** @type {const} */ (['old', 'new']);

/**
 * What a node counts, below its role: a row of discs with the number that it needs, or a named row for each group of
 * voters.
 *
 * @param {Count[]} counts
 * @param {number} width of the column
 * @param {Pen} pen
 * @param {number} [textWidth] if the text below a row may be wider than the column
 * @returns {Shape[]}
 */
export function drawCounts(counts, width, pen, textWidth = width) {
  const small = smallFontSize(pen);
  if (counts.length === 1) {
    const [count] = counts;
    const y = countY(0, 1, pen);
    const text = label('needs', countTexts(count, pen), { y: y + 2.3 + small / 2, width: textWidth }, pen);
    return [...drawCount(count, y, width), ...text];
  }

  const rowWidth = Math.min(width, MAX_GROUP_WIDTH);
  const nameWidth = Math.min(2.4 * small, rowWidth / 2);
  return counts.flatMap((count, row) => {
    const y = countY(row, counts.length, pen);
    const { short, initial } = textsOf(pen).voters[VOTER_GROUPS[row]];
    return [
      ...label('needs', [short, initial], { x: (nameWidth - rowWidth) / 2, y, width: nameWidth }, pen),
      ...drawCount(count, y, rowWidth - nameWidth, nameWidth / 2),
    ];
  });
}

/**
 * The centers of the columns that a band (the bar for a group of voters) crosses: from its first voter to its last one.
 * It crosses at least three, because its name and its tally each need a gap between two columns.
 *
 * @param {string[]} voters
 * @param {{ id: string, x: number }[]} columns of all nodes, from left to right
 */
function bandSpan(voters, columns) {
  const voterIndexes = [...columns.keys()].filter((i) => voters.includes(columns[i].id));
  const first = Math.max(0, Math.min(voterIndexes[0], columns.length - 3));
  const last = Math.max(...voterIndexes, first + 2);
  return columns.slice(first, last + 1).map(({ x }) => x);
}

/** @param {Count} count */
function bandClass(count) {
  if (count.needed === undefined) return 'band undecided';
  return isFull(count) ? 'band settled' : 'band';
}

/**
 * One group of voters as a band across their columns. It turns solid when the group has its majority.
 *
 * @param {Count} count
 * @param {(typeof VOTER_GROUPS)[number]} name of the group
 * @param {{ id: string, x: number }[]} columns of all nodes, from left to right
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawBand(count, name, columns, pen) {
  const { voters, granted, refused, isCopies } = count;
  const xs = bandSpan(voters, columns);
  const halfHeight = smallFontSize(pen) / 2 + 1.2;
  const box = {
    x: round(xs[0] - halfHeight),
    y: -halfHeight,
    width: round(Math.max(...xs) - xs[0] + 2 * halfHeight),
    height: 2 * halfHeight,
    rx: halfHeight,
  };
  /** @type {Shape[]} */
  const shapes = [['rect', { class: bandClass(count), ...box }]];

  // A mark in the column of each voter, with a check mark for a yes.
  const r = round(halfHeight - 0.75);
  for (const { id, x } of columns) {
    if (!voters.includes(id)) continue;
    if (granted.includes(id)) {
      shapes.push(drawAnswer('yes', { x, y: 0, r }, !isCopies));
      shapes.push(['path', { class: 'band-mark', d: `M${round(x - 0.95)} .1l.7 .8l1.3 -1.7` }]);
    } else {
      shapes.push(drawAnswer(refused.includes(id) ? 'no' : 'open', { x, y: 0, r }, !isCopies));
    }
  }

  // The name of the group stands in the first gap between two columns, and the tally in the second.
  const gapAfter = (/** @type {number} */ i) => ({
    x: (xs[i] + xs[i + 1]) / 2,
    width: xs[i + 1] - xs[i] - 2 * r - 0.8,
  });
  const { long, short, initial } = textsOf(pen).voters[name];
  if (xs.length > 1) shapes.push(...label('needs', [long, short, initial], gapAfter(0), pen));
  if (xs.length > 2) shapes.push(...label('tally', tallyTexts(count, pen), gapAfter(1), pen));
  return shapes;
}
