// What nodes, messages, clients and cuts look like, as SVG elements around their center.
//
// Heads, timers, counts, messages and people are the marks of the stage. This file adds what only the Lab shows;
// views/lab/styles/ring.css has its colors, and shows some texts only on hover.

import { drawEntry } from '../../stage/log-shapes.js';
import { drawMessage as drawStageMessage } from '../../stage/message-shapes.js';
import { drawClient as drawPerson, drawCount, drawHead, drawTimer } from '../../stage/shapes.js';
import { fit, textWidth as stageTextWidth } from '../../stage/text.js';
import { localWords, textsOf } from '../../stage/words.js';
import { cutToLength, lengthOf } from '../../../core/model/text-length.js';
import { ringTexts } from '../texts/ring.js';
import { RIM_WIDTH, round } from './geometry.js';

/** @typedef {import('../../../core/model/types.js').RoleMark} RoleMark */
/** @typedef {import('../../../core/model/types.js').Tally} Tally */
/** @typedef {import('../../../core/widgets/svg.js').Shape} ElementSpec */

/**
 * What a node shows.
 *
 * @typedef {object} NodeFace
 * @property {string} shortName on the disc
 * @property {string} name empty if it is the id
 * @property {string} role with the name, if there is one
 * @property {RoleMark} mark
 * @property {string} epoch
 * @property {string} epochWord stands before the epoch if there is room
 * @property {string} value
 * @property {boolean} hasValue whether there is room for a value: then nothing moves when the node gets one
 * @property {string} votedFor
 * @property {string} drift
 * @property {boolean} isUp
 * @property {boolean} isPaused
 * @property {boolean} isDeposed
 * @property {boolean} isIsolated
 * @property {boolean} isContradicting
 * @property {boolean} hasTimer
 * @property {Tally[]} tallies two if two sets of members must agree
 * @property {number} writes on their way to the disk
 */

/** A disc below this radius has room only for the short name and the number of the epoch. */
const SMALL_RADIUS = 40;
/** Font sizes fit a disc of this radius. Larger discs have larger text. */
const NORMAL_RADIUS = 58;
export const FONT_SIZE = { name: 28, body: 22, small: 20 };
/** The average width of a letter, as a share of the font size. */
const LETTER = 0.55;
const BOLD_LETTER = 0.64;
/** Text that is too long becomes this much smaller at most, and is then cut. */
const MIN_SCALE = 0.8;
const BOLD_CLASSES = /\b(name|value|waiting-text|strong)\b/;

/** How long a unit of the stage is. */
const UNIT = 4.4;
/**
 * In a dense ring, a whole crown would cover the text of a neighbor.
 *
 * @param {number} r
 * @param {boolean} isDense
 */
const headUnit = (r, isDense) => round(Math.min(6.3, r / (isDense ? 14 : 8.5)));
const PEN = { epochWord: '', minFontSize: 19 / UNIT };

/**
 * Shapes of the stage in the lengths of the ring.
 *
 * @param {ElementSpec[]} shapes
 * @param {number} unit
 * @param {string} [move]
 * @returns {ElementSpec[]}
 */
const scaled = (shapes, unit, move = '') =>
  shapes.map(([tag, attributes, ...text]) => {
    const transform = `${move} scale(${unit}) ${attributes.transform ?? ''}`.trim();
    return [tag, { ...attributes, transform }, ...text];
  });

/**
 * How far a crown reaches above a disc.
 *
 * @param {number} r
 * @param {boolean} isDense
 */
export const crownHeight = (r, isDense) => 8.1 * headUnit(r, isDense);

/**
 * @param {NodeFace} face
 * @param {{ r: number, textWidth?: number }} disc
 * @param {boolean} isDense
 * @param {string} tag
 * @returns {ElementSpec[]}
 */
export function drawNode(face, { r, textWidth = 280 }, isDense, tag) {
  const unit = headUnit(r, isDense);
  const timer = face.hasTimer ? drawTimer(r / unit, 1) : [];
  // ring.js sets which share of it is left.
  if (face.hasTimer) timer[1][1].pathLength = 1;
  const head = drawHead({ ...face, name: '', epoch: undefined, isBroken: face.isContradicting }, r / unit, PEN);
  /** @type {ElementSpec[]} */
  const parts = [
    ['circle', { class: 'halo', r: r + RIM_WIDTH + (face.isIsolated ? 11 : 6) }],
    ...scaled([...timer, ...head], unit),
  ];
  if (face.isIsolated) parts.push(['circle', { class: 'isolation-ring', r: r + RIM_WIDTH + 4 }]);
  if (face.writes > 0) parts.push(...drawDisk(face.writes, r));
  const width = isDense ? Math.min(textWidth, 118) : textWidth;
  parts.push(...drawTextOnDisc(face, r, isDense, tag), ...drawTextBelow(face, r, width, isDense, tag));
  return parts;
}

/**
 * A disk at the upper right of the rim, with the number of writes.
 *
 * @param {number} writes
 * @param {number} r
 */
function drawDisk(writes, r) {
  const x = round(r * 0.78);
  const y = round(-r * 0.78);
  /** @type {ElementSpec[]} */
  const parts = [
    ['path', { class: 'disk', d: `M${x - 13} ${y - 9}v18a13 6 0 0 0 26 0v-18` }],
    ['ellipse', { class: 'disk', cx: x, cy: y - 9, rx: 13, ry: 6 }],
  ];
  if (writes > 1) parts.push(drawText('disk-count', String(writes), x, y + 11, FONT_SIZE.small * 0.9, 26));
  return parts;
}

/**
 * @param {NodeFace} face
 * @param {number} r
 * @param {boolean} isDense
 * @param {string} tag
 * @returns {ElementSpec[]}
 */
function drawTextOnDisc(face, r, isDense, tag) {
  const isSmall = r < SMALL_RADIUS;
  const tally = isDense && !isSmall ? tallyText(face.tallies, tag) : '';
  const lines = [
    { kind: 'on-disc name', text: face.shortName, size: FONT_SIZE.name },
    { kind: 'on-disc epoch', text: face.epoch, word: isSmall ? '' : face.epochWord, size: FONT_SIZE.body },
    { kind: 'on-disc value', text: tally || (isSmall ? '' : face.value), size: FONT_SIZE.small },
  ];
  // For a disc of the normal radius. The first two lines move up if there is a third.
  let baselines = [-4, 22, 22];
  if (isSmall) baselines = [-4, 27, 27];
  else if (face.hasValue || tally) baselines = [-14, 11, 35];
  return lines.flatMap(({ kind, text, word, size }, i) => {
    if (!text) return [];
    const y = (baselines[i] * Math.max(r, SMALL_RADIUS)) / NORMAL_RADIUS;
    // The disc is narrowest at the edge of the line that is farther from its center.
    const farthest = Math.max(Math.abs(y - size * 0.7), Math.abs(y));
    const width = 2 * Math.sqrt(Math.max(r * r - farthest * farthest, 100)) - 4;
    const long = `${word} ${text}`;
    const hasRoom = word && lengthOf(long) <= maxLetters(size * textScale(r), width);
    return [drawText(kind, hasRoom ? long : text, 0, round(y), size * textScale(r), width)];
  });
}

/**
 * `2 of 5` voters, as on the stage, or `2/3 + 1/3` for two sets.
 *
 * @param {Tally[]} tallies
 * @param {string} tag
 */
function tallyText(tallies, tag) {
  const counts = tallies.map(({ granted, voters }) => ({ count: granted.length, total: voters.length }));
  if (counts.length === 1) return ringTexts(tag).count(counts[0]);
  return counts.map(({ count, total }) => `${count}/${total}`).join(' + ');
}

/** @param {number} r */
const textScale = (r) => Math.max(1, r / NORMAL_RADIUS);

/**
 * What a node is doing: its role, unless it has crashed or is paused.
 *
 * @param {NodeFace} face
 * @param {number} r
 * @param {boolean} isDense
 * @param {string} tag
 */
function stateText({ role, isUp, isPaused, isIsolated, tallies }, r, isDense, tag) {
  const texts = ringTexts(tag);
  if (!isUp) return texts.crashed;
  if (isPaused) return isDense || isIsolated || role === '' ? texts.paused : texts.pausedAs({ role });
  // A dense ring writes a tally on the disc, but a small disc has no room for it.
  const needsTally = tallies.length > 0 && isDense && r < SMALL_RADIUS;
  return needsTally ? `${role} ${tallyText(tallies, tag)}` : role;
}

/**
 * The line below a node: its state, its vote, whether it is isolated, and the drift of its clock. A dense ring has room
 * for less.
 *
 * @param {NodeFace} face
 * @param {number} r
 * @param {boolean} isDense
 * @param {string} tag
 */
function statusLine(face, r, isDense, tag) {
  const { votedFor, isIsolated, drift } = face;
  const texts = ringTexts(tag);
  if (isIsolated && isDense) return texts.isolated;
  const state = stateText(face, r, isDense, tag);
  const showsVote = votedFor !== '' && !isDense && !isIsolated;
  const parts = [showsVote ? `${state} ✓${votedFor}` : state, isIsolated ? texts.isolated : '', drift];
  return parts.filter(Boolean).join(isDense ? ' ' : ' · ');
}

/**
 * The status line of a node, and below it the discs of its tallies if there is room for a second line.
 *
 * @param {NodeFace} face
 * @param {number} r
 * @param {number} width
 * @param {boolean} isDense
 * @param {string} tag
 * @returns {ElementSpec[]}
 */
function drawTextBelow(face, r, width, isDense, tag) {
  const size = FONT_SIZE.body * textScale(r);
  const isolationRing = face.isIsolated ? 6 : 0;
  const y = round(r + RIM_WIDTH + isolationRing + size * 0.9);
  let text = statusLine(face, r, isDense, tag);
  // If name and role together are too long, the name stays, because the rim shows the role as well.
  const isNameAndRole = face.name !== '' && text === face.role;
  if (isNameAndRole && lengthOf(text) > maxLetters(size, width)) text = face.name;

  /** @type {ElementSpec[]} */
  const parts = [];
  const leadsOrCampaigns = face.isUp && !face.isDeposed && (face.mark === 'crown' || face.mark === 'seeking');
  if (text) parts.push(drawText(leadsOrCampaigns ? 'role strong' : 'role', text, 0, y, size, width));
  if (face.tallies.length > 0 && !isDense) parts.push(...drawTallies(face.tallies, y + 24, width, r, tag));
  return parts;
}

/**
 * A disc for each node that was asked. Two sets of members have a plus between them.
 *
 * @param {Tally[]} tallies
 * @param {number} y
 * @param {number} width
 * @param {number} r of the disc
 * @param {string} tag
 * @returns {ElementSpec[]}
 */
function drawTallies(tallies, y, width, r, tag) {
  const count = tallies.reduce((sum, { voters }) => sum + voters.length, tallies.length - 1);
  // Then the legend in the middle of the ring has these numbers.
  const hasNoRoom = tallies.length > 1 && (r < 50 || count > 12);
  const text = hasNoRoom ? '' : ringTexts(tag).needs({ count: tallies.map(({ needed }) => needed).join(' + ') });
  const textWidth = text ? lengthOf(text) * FONT_SIZE.small * LETTER + 8 : 0;
  const step = Math.min(18, (width - textWidth) / count);
  const total = count * step + textWidth;
  let left = -total / 2;
  const parts = tallies.flatMap((tally, i) => {
    const size = tally.voters.length * step;
    const plus = i > 0 ? [drawText('needs', '+', round(left - step / 2), y, FONT_SIZE.small, 40)] : [];
    const move = `translate(${round(left + size / 2)} ${y - 6})`;
    left += size + step;
    return [...plus, ...scaled(drawCount(tally, 0, size / UNIT), UNIT, move)];
  });
  if (text) parts.push(drawText('needs', text, round(total / 2 - textWidth / 2 + 4), y, FONT_SIZE.small, 120));
  return parts;
}

/** @typedef {Omit<import('../../stage/frame.js').FrameMessage, 'id' | 'from' | 'to' | 'isHeld'>} MessageFace */

/**
 * A message as on the stage, and half of its width and height.
 *
 * @param {MessageFace} message
 * @param {'words' | 'plain' | 'small'} size how much room there is
 * @param {string} tag
 */
export function messageMark(message, size, tag) {
  const unit = size === 'small' ? 3 : UNIT;
  const hasWords = size === 'words' && !message.isLost;
  let shapes = drawStageMessage(message, { ...PEN, tag }, { isChip: !hasWords });
  if (hasWords && message.kind === 'entry') {
    // One line is enough, since the color tells the epoch.
    const { labels } = localWords(message, { tag });
    const { text } = fit(message.text ? labels : [textsOf({ tag }).entry.any], PEN.minFontSize, 28, PEN);
    const entry = drawEntry({ text }, stageTextWidth(text, PEN.minFontSize) + 3, 7.6, PEN);
    shapes = entry.map(([element, at, ...rest]) => [element, { ...at, y: round(Number(at.y) - 3.8) }, ...rest]);
  }
  const { r, width = 2 * Number(r), height = width } = shapes[0][1];
  return { shapes: scaled(shapes, unit), x: round((Number(width) * unit) / 2), y: round((Number(height) * unit) / 2) };
}

/**
 * @param {ReturnType<typeof messageMark>} mark
 * @param {string} title visible on hover
 * @param {boolean} isLost
 * @returns {ElementSpec[]}
 */
export function drawMessage({ shapes, x, y }, title, isLost) {
  const around = (/** @type {number} */ by) => ({
    x: -x - by,
    y: -y - by,
    width: 2 * (x + by),
    height: 2 * (y + by),
    rx: y + by,
  });
  /** @type {ElementSpec[]} */
  const parts = [['rect', { class: 'hit-area', ...around(10) }], ['rect', { class: 'halo', ...around(8) }], ...shapes];
  parts.push(drawText('full-label', title, 0, -y - 14, FONT_SIZE.small, 400));
  if (isLost) parts.push(['path', { class: 'lost-mark', d: crossPath(y + 3) }]);
  return parts;
}

/** @param {number} half */
const crossPath = (half) => `M${-half} ${-half}L${half} ${half}M${-half} ${half}L${half} ${-half}`;

/**
 * @typedef {{ name: string, number: string, target: string, request: string, isWaiting: boolean, answer: string }}
 *   ClientFace
 */

/**
 * @param {ClientFace} face
 * @param {{ width: number, height: number }} box
 * @param {boolean} isShort whether there is only one line
 * @param {string} tag
 * @returns {ElementSpec[]}
 */
export function drawClient(face, { width, height }, isShort, tag) {
  const left = -width / 2 + 11;
  const room = width - 22;
  const baseline = isShort ? 7 : 26 - height / 2;
  const hasAnswer = !face.isWaiting && face.request;
  const answerClass = hasAnswer ? 'answer' : 'muted';
  const requestClass = face.isWaiting ? 'waiting-text' : 'muted';
  /** @type {ElementSpec[]} */
  const parts = [
    ['rect', { class: 'halo', x: -width / 2 - 6, y: -height / 2 - 6, width: width + 12, height: height + 12, rx: 16 }],
    ['rect', { class: 'card', x: -width / 2, y: -height / 2, width, height, rx: 8 }],
    ...scaled(drawPerson([''], 0, PEN), 3, `translate(${left + 7} ${baseline - 9})`),
    // On one line, the figure of a person stands for the word.
    drawText('name', isShort ? face.number : face.name, left + 21, baseline, FONT_SIZE.body, room),
  ];
  if (isShort) {
    const className = face.isWaiting ? requestClass : answerClass;
    const text = face.isWaiting ? face.request : face.answer;
    parts.push(drawText(className, text, left + 55, baseline, FONT_SIZE.small, room - 55));
    return parts;
  }
  if (face.target) {
    parts.push(drawText('muted right', face.target, width / 2 - 11, baseline, FONT_SIZE.small, room - 115));
  }
  const request = face.request || ringTexts(tag).client.noRequest;
  parts.push(drawText(requestClass, request, left, baseline + 26, FONT_SIZE.small, room));
  parts.push(drawText(answerClass, face.answer, left, baseline + 50, FONT_SIZE.small, room));
  return parts;
}

/**
 * Scissors in the middle of a cut, with an arrow for each cut direction.
 *
 * @param {boolean} isBothWays
 * @param {boolean} hasArrows
 * @returns {ElementSpec[]}
 */
export function drawCut(isBothWays, hasArrows) {
  /** @type {ElementSpec[]} */
  const parts = [
    ['circle', { class: 'cut-plate', r: 17 }],
    ['path', { class: 'cut-mark', d: 'M-5 -3L10 7M-5 3L10 -7' }],
    ['circle', { class: 'cut-mark', cx: -8, cy: -6, r: 4 }],
    ['circle', { class: 'cut-mark', cx: -8, cy: 6, r: 4 }],
  ];
  if (hasArrows) parts.push(['path', { class: 'cut-arrow', d: 'M38 0L21 -11V11Z' }]);
  if (hasArrows && isBothWays) parts.push(['path', { class: 'cut-arrow', d: 'M-38 0L-21 -11V11Z' }]);
  return parts;
}

/**
 * Text that fits into a width: first it becomes smaller, then it is cut.
 *
 * @param {string} className
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {number} size
 * @param {number} width
 * @returns {ElementSpec}
 */
export function drawText(className, text, x, y, size, width) {
  const letter = BOLD_CLASSES.test(className) ? BOLD_LETTER : LETTER;
  const fitting = Math.max(size * MIN_SCALE, Math.min(size, width / (Math.max(lengthOf(text), 1) * letter)));
  const shown = cutToLength(text, Math.max(maxLetters(size, width, letter), 3));
  return ['text', { class: className, x, y, 'font-size': round(fitting) }, shown];
}

/**
 * How many letters fit at the smallest size.
 *
 * @param {number} size
 * @param {number} width
 * @param {number} [letter]
 */
const maxLetters = (size, width, letter = LETTER) => Math.floor(width / (size * MIN_SCALE * letter));
