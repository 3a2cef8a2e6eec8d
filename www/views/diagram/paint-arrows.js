// The messages of the diagram: an arrow from lane to lane, with the mark that the message has on the stage as a label.

import { messageKindName } from '../../core/model/protocol-words.js';
import { epochClass } from '../../core/model/epoch-colors.js';
import { truncate } from '../../core/model/format.js';
import { frameMessage } from '../stage/frame.js';
import { drawMessage } from '../stage/message-shapes.js';
import { round } from '../stage/text.js';
import { localWords } from '../stage/words.js';
import { PEN, UNIT } from './canvas.js';
import { lastUpTo } from './step-graph.js';
import { halfThickness } from './paint-lanes.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./canvas.js').Target} Target */
/** @typedef {import('./step-graph.js').Arrow} Arrow */
/** @typedef {import('../../core/widgets/svg.js').Shape} Shape */

/** How much an arrow stands out. Lower ranks are painted first, and so get the room for their labels first. */
const RANK = { chosen: 0, normal: 1, pale: 2 };
/** The class of an arrow, by its rank. */
const RANK_CLASSES = ['chosen', '', 'pale'];

/** With fewer pixels of width than this for each arrow, only requests and calls for votes have labels. */
const ROOM_FOR_LABELS = 11;
const MAX_LABEL_LETTERS = 14;
/** The pixels in a unit of a label without text, which can be smaller than one with text. */
const SIGN_UNIT = 2.2;
/** The height of every label, and the width of a round one, in units. */
const LABEL_SIZE = 6;

/** A message that the network loses ends this share of a lane's height before its receiver: between two lanes. */
const LOSS_GAP = 0.45;
/** A message that is still on its way ends this far before its receiver, and at least this far after the last step. */
const OPEN_GAP = 6;
const OPEN_OVERHANG = 20;

/** @param {Canvas} canvas */
export function paintArrows(canvas) {
  const { causes, width } = canvas.options;
  const arrows = canvas.graph.arrows.filter((arrow) => isShown(canvas, arrow));
  arrows.sort((a, b) => rankOf(a, causes) - rankOf(b, causes));
  const prominent = arrows.filter((arrow) => rankOf(arrow, causes) !== RANK.pale);
  const hasRoom = prominent.length * ROOM_FOR_LABELS < width;

  /** The broadcasts that have a label. A message to several nodes needs only one. @type {Set<string>} */
  const labeled = new Set();
  for (const arrow of arrows) {
    const line = lineOf(canvas, arrow);
    paintArrow(canvas, arrow, line);
    canvas.targets.push(line);

    const broadcast = `${arrow.start.number} ${arrow.message.kind} ${arrow.message.label}`;
    const needsLabel = !labeled.has(broadcast) && line.x1 < width && deservesLabel(arrow, causes, { hasRoom });
    if (!needsLabel) continue;
    const foundRoom = paintLabel(canvas, arrow, line);
    if (foundRoom) labeled.add(broadcast);
  }
}

/**
 * Whether an arrow is in view, and is not a hidden heartbeat. Even while heartbeats are hidden, the last one on each
 * link shows if it is a cause of the selected step.
 *
 * @param {Canvas} canvas
 * @param {Arrow} arrow
 */
function isShown({ camera: { left, span }, options: { showsHeartbeats, causes } }, arrow) {
  const isInView = arrow.start.x < left + span && (!arrow.end || arrow.end.x > left);
  const isHidden = arrow.isHeartbeat && !showsHeartbeats && !causes?.latest.has(arrow);
  return isInView && !isHidden;
}

/**
 * @param {Arrow} arrow
 * @param {import('./step-graph.js').Causes | undefined} causes of the selected step
 */
function rankOf(arrow, causes) {
  if (!causes) return RANK.normal;
  if (arrow === causes.step.arrow) return RANK.chosen;
  return causes.arrows.has(arrow) ? RANK.normal : RANK.pale;
}

/**
 * @param {Arrow} arrow
 * @param {import('./step-graph.js').Causes | undefined} causes of the selected step
 * @param {{ hasRoom: boolean }} diagram whether it has few enough arrows to label them all
 */
function deservesLabel(arrow, causes, { hasRoom }) {
  const rank = rankOf(arrow, causes);
  if (rank !== RANK.normal) return rank === RANK.chosen;
  const { reply, shape } = arrow.message;
  const isClientRequest = !reply && shape === 'tag';
  const isCallForVotes = !reply && shape === 'triangle';
  if (isClientRequest || isCallForVotes) return true;
  // A heartbeat is of interest only as a cause of the selected step.
  return hasRoom && (!arrow.isHeartbeat || causes !== undefined);
}

/**
 * Half the height of a lane's bar just after a step. The lane of a client is a line.
 *
 * @param {Canvas} canvas
 * @param {string} id
 * @param {import('./step-graph.js').Step} step
 */
function halfThicknessAt({ graph }, id, step) {
  const periods = graph.lanes.get(id);
  if (!periods) return 0;
  return halfThickness(periods[lastUpTo(periods, ({ start }) => start.number, step.number)].card);
}

/**
 * The line of an arrow, from the edge of one bar to that of another, and the step that a click on it selects.
 *
 * @param {Canvas} canvas
 * @param {Arrow} arrow
 * @returns {Target}
 */
function lineOf(canvas, { message: { from, to, arrives }, start, end, loss }) {
  const direction = Math.sign(canvas.y(to) - canvas.y(from));
  const x1 = canvas.x(start.x);
  const y1 = canvas.y(from) + direction * halfThicknessAt(canvas, from, start);
  if (!end) {
    const x2 = Math.max(canvas.x(canvas.graph.position(arrives)), canvas.x(canvas.camera.end) + OPEN_OVERHANG);
    return { step: start, x1, y1, x2, y2: canvas.y(to) - direction * OPEN_GAP };
  }
  // A message to a node that is down reaches its lane, and is lost there.
  const isLostInNetwork = loss !== undefined && loss !== 'down';
  const gap = isLostInNetwork ? canvas.laneHeight * LOSS_GAP : halfThicknessAt(canvas, to, end);
  return { step: end, x1, y1, x2: canvas.x(end.x), y2: canvas.y(to) - direction * gap };
}

/**
 * An arrow ends in a tip if it has arrived, in a cross if it was lost, and in nothing while it is on its way.
 *
 * @param {Canvas} canvas
 * @param {Arrow} arrow
 * @param {Target} line
 */
function paintArrow(canvas, arrow, { x1, y1, x2, y2 }) {
  const { causes } = canvas.options;
  const dx = round(x2 - x1);
  const dy = round(y2 - y1);
  /** @type {Shape[]} */
  const shapes = [['path', { class: 'shaft-line', d: `M0 0L${dx} ${dy}` }]];
  let style = '';
  if (arrow.loss) {
    style = 'was-lost';
    shapes.push(['path', { class: 'cross', d: `M${round(dx - 4)} ${round(dy - 4)}l8 8m0 -8l-8 8` }]);
  } else if (arrow.end) {
    if (arrow.isHeartbeat && !causes) style = 'beat';
    const degrees = Math.round((Math.atan2(dy, dx) * 180) / Math.PI);
    const transform = `translate(${dx} ${dy}) rotate(${degrees})`;
    shapes.push(['path', { class: 'tip', d: 'M0 0l-8 3.2v-6.4Z', transform }]);
  } else {
    style = 'under-way';
  }
  const classes = `${RANK_CLASSES[rankOf(arrow, causes)]} ${style}`;
  canvas.add({ layer: 'arrows', key: `arrow ${arrow.message.id}`, classes, x: x1, y: y1 }, shapes);
}

/**
 * The mark that a message has on the stage, but never more than one line high.
 *
 * @param {Arrow['message']} card
 * @param {string} tag of a language
 */
function drawLabel(card, tag) {
  const message = frameMessage(card);
  // Entries and snapshots have two lines, which no gap between lanes has room for. They get the pill of a question.
  const kind = message.kind === 'entry' || message.kind === 'snapshot' ? 'ask' : message.kind;
  // A pill without a text of its own names the type of its message.
  const fallback = kind === 'ask' || kind === 'other' ? messageKindName(card.kind, tag) : '';
  const text = message.text || fallback;
  const labels = localWords({ ...message, text }, { tag }).labels.map((each) => truncate(each, MAX_LABEL_LETTERS));
  return drawMessage({ kind, text, labels }, PEN);
}

/**
 * Puts a label on an arrow, in the first gap between two lanes that has room for it.
 *
 * @param {Canvas} canvas
 * @param {Arrow} arrow
 * @param {Target} line
 * @returns {boolean} whether it found room
 */
function paintLabel(canvas, { message }, { step, x1, y1, x2, y2 }) {
  const { laneHeight } = canvas;
  const shapes = drawLabel(message, canvas.options.tag);
  const hasText = shapes.some(([tag]) => tag === 'text');
  const scale = hasText ? UNIT : SIGN_UNIT;
  const [, outline] = shapes[0];
  const width = Number(outline.width ?? LABEL_SIZE) * scale;
  const height = LABEL_SIZE * scale;
  if (height + 10 > laneHeight) return false;

  const senderY = canvas.y(message.from);
  const reach = Math.abs(y2 - senderY) - 4;
  for (let lanes = 0.5; lanes * laneHeight < reach; lanes += 1) {
    const y = senderY + Math.sign(y2 - y1) * lanes * laneHeight;
    const x = x1 + ((x2 - x1) * (y - y1)) / (y2 - y1);
    if (!canvas.claim(x - width / 2 - 1, y, width + 2, height)) continue;
    const classes = `${epochClass(message.epoch)} ${frameMessage(message).kind === 'entry' ? 'copy' : ''}`;
    canvas.add({ layer: 'notes', key: `label ${message.id}`, classes, x, y, scale }, shapes);
    canvas.targets.push({ step, x1: x - width / 3, y1: y, x2: x + width / 3, y2: y });
    return true;
  }
  return false;
}
