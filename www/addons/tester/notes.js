// What the picture of a test run has beyond that of a story: the message of a scene stays in sight after it has
// arrived, a node says what it applies, and a log that the messages don't reveal is marked, so that nobody takes it
// for an empty one.

import { epochClass } from '../../core/model/epoch-colors.js';
import { courseOf, pointOnCourse } from '../../views/stage/barriers.js';
import { boxAround } from '../../views/stage/boxes.js';
import { Canvas } from '../../views/stage/canvas.js';
import { split } from '../../views/stage/curves.js';
import { progressOf } from '../../views/stage/flight-progress.js';
import { rowY } from '../../views/stage/layout.js';
import { drawMessage } from '../../views/stage/message-shapes.js';
import { paintPath } from '../../views/stage/paint-paths.js';
import { placeMessages } from '../../views/stage/resting-places.js';
import { smallFontSize, textAt, textWidth } from '../../views/stage/text.js';
import { LANDING_MS, LOSS_MS } from '../../views/stage/timing.js';

/** @typedef {import('../../views/stage/animation.js').Flight} Flight */
/** @typedef {import('./test-scenes.js').TestScenes} TestScenes */

/** A message that has arrived stays as close to this share of its route as there is room. */
const ARRIVED_SHARE = 0.75;
/** Between a message and its word, in units. */
const WORD_GAP = 1.2;
/** Between a head and the word above it, in units. */
const CROWN_ROOM = 9;

/**
 * The line above the picture.
 *
 * @param {TestScenes} scenes
 */
export function describeInference({ current, unknownLogs }) {
  const names = current.frames[0].nodes.filter(({ id }) => unknownLogs.includes(id)).map(({ name }) => name);
  if (names.length === 0) return 'Roles, terms and logs are inferred from the messages.';
  return `Inferred from messages. Logs not fully known: ${names.join(', ')}.`;
}

/**
 * @param {Canvas} canvas
 * @param {TestScenes} scenes
 */
export function paintNotes(canvas, { ending, deed, unknownLogs }) {
  const flight = canvas.animation.flights.find(({ message }) => message.id === ending?.id);
  if (flight && ending) paintEndedMessage(canvas, flight, { isLate: ending.is_late });
  for (const id of unknownLogs) paintUnknownLog(canvas, id);
  if (deed) paintDeed(canvas, deed);
}

/**
 * @param {Canvas} canvas
 * @param {NonNullable<TestScenes['deed']>} deed
 */
function paintDeed(canvas, { node, label }) {
  const head = canvas.heads.get(node);
  const { radius, unit } = canvas.layout;
  if (head) paintWord(canvas, `deed ${node}`, label, { x: head.x, y: head.y - radius - CROWN_ROOM * unit });
}

/**
 * Shows a message again once it has landed or fallen, with its path and a word for what became of it.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {{ isLate: boolean }} how
 */
function paintEndedMessage(canvas, flight, { isLate }) {
  const { message, end, isLost, isInFlightAtEnd } = flight;
  const goneAt = end + (isLost ? LOSS_MS : LANDING_MS);
  const course = courseOf(canvas, flight);
  if (!course || isInFlightAtEnd || canvas.time < goneAt) return;
  const { share: reached } = progressOf(canvas, flight);
  // A still has this path already.
  if (!canvas.options.isStill) paintPath(canvas, `ended ${message.id}`, split(course.route, reached)[0], { share: 1 });

  const { unit } = canvas.layout;
  const shapes = drawMessage(message, canvas.pen);
  const { halfWidth, halfHeight } = boxAround(shapes, course.route[0], unit);
  const place = pointOnCourse(course, isLost ? reached : freeShare(canvas, flight), halfWidth);
  canvas.add({
    key: `ended ${message.id}`,
    layer: 'messages',
    classes: `message ended ${message.kind} ${epochClass(message.epoch)}`,
    transform: canvas.transformAt(place.x, place.y),
    opacity: isLost ? 0.5 : 1,
    content: message.id,
    draw: () => shapes,
  });
  const arrival = isLate ? 'arrived late' : 'arrived';
  const word = isLost ? 'lost' : arrival;
  const halfWordWidth = (textWidth(word, smallFontSize(canvas.pen)) / 2) * unit;
  const above = { x: place.x, y: place.y - halfHeight - WORD_GAP * unit };
  const beside = { x: place.x + halfWidth + WORD_GAP * unit + halfWordWidth, y: place.y + halfHeight / 2 };
  // The clients and their name stand above the way of their messages.
  const concernsClient = message.kind === 'request' || message.kind === 'answer';
  paintWord(canvas, message.id, word, concernsClient ? beside : above);
}

/**
 * A place near the end of a message's route where it covers no head and no other message.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 */
function freeShare(canvas, flight) {
  const waiting = canvas.animation.flights.filter(({ isInFlightAtEnd }) => isInFlightAtEnd);
  const wanted = (/** @type {Flight} */ each) => (each === flight ? ARRIVED_SHARE : progressOf(canvas, each).share);
  // Placing paints the clients in order to measure them, so it gets a canvas that is never shown.
  const scratch = new Canvas(canvas.animation, canvas.time, canvas.sceneLayout, canvas.options);
  return placeMessages(scratch, [...waiting, flight], wanted).get(flight)?.share ?? ARRIVED_SHARE;
}

/**
 * Writes above the entries that a node is known to have.
 *
 * @param {Canvas} canvas
 * @param {string} id
 */
function paintUnknownLog(canvas, id) {
  const head = canvas.heads.get(id);
  const node = canvas.nodes.get(id);
  const { layout } = canvas;
  // A column that is full has no room for it.
  if (!head || !node || node.last + 1 >= layout.firstRow + layout.rows) return;
  const y = rowY(layout, node.last + 1) + 0.7 * layout.rowHeight;
  paintWord(canvas, id, node.last === 0 ? 'unknown' : 'more?', { x: head.x, y });
}

/**
 * @param {Canvas} canvas
 * @param {string} id of what it describes
 * @param {string} word
 * @param {import('../../views/stage/curves.js').Point} place the middle of its baseline, unless the picture ends too
 *   close by
 */
function paintWord(canvas, id, word, { x, y }) {
  const { width, unit } = canvas.layout;
  const size = smallFontSize(canvas.pen);
  const margin = (textWidth(word, size) / 2) * unit;
  canvas.add({
    key: `note ${id}`,
    layer: 'hints',
    transform: canvas.transformAt(Math.max(margin, Math.min(x, width - margin)), y),
    content: word,
    draw: () => [textAt('label-word note-word', word, 0, 0, size)],
  });
}
