// Paints the hints for a first visit: gray labels that name the parts of the picture, and a callout (a speech bubble)
// that invites the user to click a node.

import { courseOf } from './barriers.js';
import { clamp01, ease, pointAt } from './curves.js';
import { rowY } from './layout.js';
import { ROLE_MARK } from './role-marks.js';
import { BASELINE, fit, round, smallFontSize, textAt, textWidth } from './text.js';
import { textsOf } from './words.js';
import { LANDING_MS } from './timing.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */

/** The label of a heartbeat fades in and out in this time. */
const LABEL_FADE_MS = 200;
/** It stands beside this share of the heartbeat's route. */
const LABEL_SHARE = 0.75;
/** On a phone that place belongs to the client, so the label stands further down. */
const PORTRAIT_LABEL_SHARE = 0.93;

// The bubble of the invitation, in units.
const BUBBLE_TEXT = 3.6;
const BUBBLE_PADDING_X = 1.5;
const BUBBLE_PADDING_Y = 1.7;
/** From the rim of the leader to the tip of the bubble's tail, which leaves room for the crown. */
const TIP_GAP = 7;
/** What the role below a head takes besides its letters. */
const ROLE_GAP = 2.2;
/** The length of the tail: at least, and if there is room, so that heartbeats pass below the bubble. */
const MIN_TAIL = 1.5;
const TAIL = 4.5;
const PORTRAIT_TAIL = 9.5;
/** The middle of the tail stays this far from the ends of the bubble, which keeps it off the round corners. */
const TAIL_INSET = 3.6;

/** Rounding must not make two boxes overlap that only touch, in pixels. */
const EPSILON = 0.01;

/**
 * Paints the labels and the callout that the options ask for. Callers pass this as `Look.paintMore`, so that stories
 * need not load this file.
 *
 * @param {Canvas} canvas
 */
export function paintHints(canvas) {
  const { hasLabels, callout } = canvas.options;
  if (hasLabels) {
    labelLog(canvas);
    labelTimer(canvas);
    labelHeartbeat(canvas);
  }
  if (callout) paintCallout(canvas, callout);
}

/**
 * Paints a gray label, and moves it sideways as far as needed to keep it inside the picture.
 *
 * @param {Canvas} canvas
 * @param {'log' | 'timer' | 'heartbeat'} name
 * @param {{ x: number, y: number, opacity?: number }} place of the middle of its baseline
 */
function paintLabel(canvas, name, { x, y, opacity }) {
  const { layout, pen } = canvas;
  const size = smallFontSize(pen);
  const { hints } = textsOf(pen);
  const text = name === 'timer' && layout.isPortrait ? hints.timerShort : hints[name];
  const halfWidth = (textWidth(text, size) / 2) * layout.unit;
  canvas.add({
    key: `hint ${name}`,
    layer: 'hints',
    opacity,
    transform: canvas.transformAt(Math.max(halfWidth, Math.min(x, layout.width - halfWidth)), y),
    content: text,
    draw: () => [textAt('label-word', text, 0, 0, size)],
  });
}

/**
 * Paints a thin line from a label to what it names.
 *
 * @param {Canvas} canvas
 * @param {string} name
 * @param {import('./curves.js').Point} origin
 * @param {string} d its path, in units
 */
function paintLabelLine(canvas, name, { x, y }, d) {
  canvas.add({
    key: `pointer ${name}`,
    layer: 'hints',
    transform: canvas.transformAt(x, y),
    content: d,
    draw: () => [['path', { class: 'path', d, 'stroke-width': 0.3 }]],
  });
}

/**
 * Names the logs above the numbers of the rows, once there is an entry.
 *
 * @param {Canvas} canvas
 */
function labelLog(canvas) {
  const { layout } = canvas;
  const topRow = Math.ceil(layout.topRow);
  if (topRow < layout.firstRow) return;
  paintLabel(canvas, 'log', {
    x: canvas.margin - layout.numbersWidth / 2,
    y: rowY(layout, topRow) - 1.6 * layout.unit,
  });
}

/**
 * Labels one election timer: that of the last node that has one when the scene begins. The label goes to the upper
 * right of its head, with a short line to the ring.
 *
 * @param {Canvas} canvas
 */
function labelTimer(canvas) {
  const { unit, radius, isPortrait } = canvas.layout;
  const { nodes, timers } = canvas.animation.frames[0].value;
  const node = nodes.filter(({ id }) => timers[id]).at(-1);
  const head = node && canvas.heads.get(node.id);
  if (!head) return;
  paintLabel(canvas, 'timer', {
    x: head.x + radius + (isPortrait ? -2 : 1) * unit,
    y: head.y - radius - 3.4 * unit,
  });
  paintLabelLine(canvas, 'timer', { x: head.x + 0.6 * radius, y: head.y - radius }, 'M0 0l1.2 -2.4');
}

/**
 * Names the heartbeat that flies farthest to the left, for as long as it flies.
 *
 * @param {Canvas} canvas
 */
function labelHeartbeat(canvas) {
  const { animation, time, layout, pen } = canvas;
  const targetX = (/** @type {import('./animation.js').Flight} */ { message }) => canvas.heads.get(message.to)?.x ?? 0;
  const [leftmost] = animation.flights
    .filter(({ message, start, end }) => message.kind === 'ping' && start <= time && time < end + LANDING_MS)
    .sort((a, b) => targetX(a) - targetX(b));
  const route = leftmost && courseOf(canvas, leftmost)?.route;
  if (!route) return;
  const sinceStart = time - leftmost.start;
  const untilGone = leftmost.end + LANDING_MS - time;
  const opacity = round(ease(clamp01(Math.min(sinceStart, untilGone) / LABEL_FADE_MS)));
  // The word is centered, so it moves left by about half its width to be clear of the route.
  const { x, y } = pointAt(route, layout.isPortrait ? PORTRAIT_LABEL_SHARE : LABEL_SHARE);
  paintLabel(canvas, 'heartbeat', { x: x - 3.4 * smallFontSize(pen) * layout.unit, y: y - 1.2 * layout.unit, opacity });
}

/**
 * Moves a box sideways until it is inside the picture and clear of the clients. It tries its own place first, and then
 * the place right of each client and note.
 *
 * @param {Canvas} canvas
 * @param {import('./boxes.js').Box} box
 * @returns {number | undefined} the x of its middle, or undefined if there is no room
 */
function findFreeX({ clientBoxes, layout: { width } }, { x, y, halfWidth, halfHeight }) {
  const obstacles = clientBoxes.filter((other) => Math.abs(other.y - y) < other.halfHeight + halfHeight);
  const keepInside = (/** @type {number} */ middle) => Math.max(halfWidth, Math.min(middle, width - halfWidth));
  const isFree = (/** @type {number} */ middle) =>
    obstacles.every((other) => Math.abs(other.x - middle) + EPSILON >= other.halfWidth + halfWidth);
  const candidates = [x, ...obstacles.map((other) => other.x + other.halfWidth + halfWidth)];
  return candidates.map(keepInside).find(isFree);
}

/**
 * Where a bubble is. `middleX` and the tip of its tail are in pixels. `tail` is the way from the tip down to the
 * bubble, in units.
 *
 * @typedef {{ middleX: number, tipY: number, tail: number }} BubblePlace
 */

/**
 * @callback PlaceBubble
 * @param {Canvas} canvas
 * @param {import('./curves.js').Point} head
 * @param {number} halfWidth of the bubble with its margin, in pixels
 * @param {number} height in units
 * @returns {BubblePlace | undefined} undefined if there is no room
 */

/**
 * Places the bubble above a node's crown and the heartbeats, clear of the clients.
 *
 * @type {PlaceBubble}
 */
function placeAbove(canvas, head, halfWidth, height) {
  const { unit, radius, top, isPortrait } = canvas.layout;
  const tipY = head.y - radius - TIP_GAP * unit;
  const roomForTail = (tipY - top) / unit - height;
  const tail = round(Math.max(MIN_TAIL, Math.min(isPortrait ? PORTRAIT_TAIL : TAIL, roomForTail)));
  const y = tipY - (tail + height / 2) * unit;
  const middleX = findFreeX(canvas, { x: head.x, y, halfWidth, halfHeight: (height / 2) * unit });
  return middleX === undefined ? undefined : { middleX, tipY, tail: -tail };
}

/**
 * Places the bubble below a node's role, where no message flies, unless it would cover the tally of any node.
 *
 * @type {PlaceBubble}
 */
function placeBelow({ layout: { unit, radius, width }, pen, heads, nodes }, head, halfWidth) {
  const middleX = Math.max(halfWidth, Math.min(head.x, width - halfWidth));
  const coversCount = [...heads].some(
    ([id, { x }]) => nodes.get(id)?.counts.length && Math.abs(x - middleX) < halfWidth + radius,
  );
  if (coversCount) return undefined;
  return { middleX, tipY: head.y + radius + (ROLE_GAP + smallFontSize(pen)) * unit, tail: MIN_TAIL };
}

/**
 * Paints a bubble that points down at the leader, or up at the `calloutNode`. If that side has no room, it takes the
 * other.
 *
 * @param {Canvas} canvas
 * @param {string} callout its text
 */
function paintCallout(canvas, callout) {
  const { unit, width } = canvas.layout;
  const { calloutNode } = canvas.options;
  const leader = [...canvas.nodes.values()].find(
    ({ isUp, mark, isDeposed }) => isUp && mark === ROLE_MARK.leader && !isDeposed,
  );
  const id = calloutNode ?? leader?.id ?? '';
  const head = canvas.heads.get(id);
  if (!head) return;

  const { text, size } = fit([callout], BUBBLE_TEXT, width / unit - 4 * BUBBLE_PADDING_X, canvas.pen);
  const halfWidth = round(textWidth(text, size) / 2 + BUBBLE_PADDING_X);
  const height = round(size + 2 * BUBBLE_PADDING_Y);
  const placeBy = (/** @type {PlaceBubble} */ placeBubble) => placeBubble(canvas, head, (halfWidth + 1) * unit, height);
  const [preferred, other] = calloutNode ? [placeBelow, placeAbove] : [placeAbove, placeBelow];
  const place = placeBy(preferred) ?? placeBy(other);
  if (!place) return;

  // The mark has its origin at the tip of the tail.
  const { middleX, tipY, tail } = place;
  const x = round((middleX - head.x) / unit);
  const isAboveTip = tail < 0;
  const y = round(isAboveTip ? tail - height : tail);
  // The tail is upright if the bubble is in line with the head, and leans otherwise.
  const tailX = round(Math.max(x - halfWidth + TAIL_INSET, Math.min(0, x + halfWidth - TAIL_INSET)));
  const box = { x: round(x - halfWidth), y, width: 2 * halfWidth, height, rx: 1.6 };
  // A triangle from a base that reaches slightly into the bubble to the origin.
  const tailPath = `M${round(tailX - 2)} ${round(tail + 0.2 * Math.sign(tail))}h4L0 0z`;
  canvas.add({
    key: 'callout',
    layer: 'hints',
    classes: 'callout',
    standsFor: `node ${id}`,
    content: `${text} ${size} ${x} ${tail}`,
    transform: canvas.transformAt(head.x, tipY),
    draw: () => [
      ['rect', { class: 'bubble', ...box }],
      ['path', { class: 'bubble', d: tailPath }],
      textAt('bubble-text', text, x, y + height / 2 + BASELINE * size, size),
    ],
  });
}
