// Paints the clients at the top of the stage: each is a person with a name, and a note with its request or its answer.

import { localName } from '../../core/model/names.js';
import { changeAt } from './animation.js';
import { boxAround } from './boxes.js';
import { drawPill } from './message-shapes.js';
import { paintPath } from './paint-paths.js';
import { HALF_PERSON, clientPlace, routeOf } from './routes.js';
import { drawClient } from './shapes.js';
import { smallFontSize } from './text.js';
import { answerText, failureText, requestText, textsOf } from './words.js';

/** @typedef {import('./boxes.js').Box} Box */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameClient} FrameClient */
/** @typedef {NonNullable<ReturnType<typeof clientPlace>>} Place */

/** The lower left corner of a note, from the middle of its client, in units. */
const NOTE_LEFT = 4;
const NOTE_BOTTOM = 3;
/** The path from a client to the node that it waits for is paler than that of a message. */
const WAITING_PATH_OPACITY = 0.6;

/** Strikes out a client that is disconnected. @type {import('./text.js').Shape} */
const SLASH = ['path', { class: 'slash', d: 'M-3 3L3 -3' }];

/** @param {FrameClient} client */
const isWaiting = ({ request, answer }) => request !== undefined && answer === undefined;

/** @param {FrameClient} client */
function stateOf(client) {
  if (client.isDisconnected) return 'disconnected';
  return isWaiting(client) ? 'busy' : 'idle';
}

/**
 * Whether the answer of a client belongs to an earlier scene, and so has left the picture.
 *
 * @param {Canvas} canvas
 * @param {{ at: number, value: FrameClient }} change the last one of the client
 */
export const hasOldAnswer = ({ options }, { at, value: { id, answer } }) =>
  answer !== undefined && at < 0 && !options.keptAnswers?.includes(id);

/**
 * Paints each client that takes part in the scene, with its note and a path to the node that it waits for.
 *
 * @param {Canvas} canvas
 * @returns {Box[]} the room that the clients and their notes take
 */
export function paintClients(canvas) {
  const { animation, time, options } = canvas;
  /** @type {Box[]} */
  const boxes = [];
  const [firstId] = animation.clients.keys();
  for (const [id, track] of animation.clients) {
    const change = changeAt(track, time);
    const client = change.value;
    const changesInScene = track.length > 1;
    const keepsAnswer = options.keptAnswers?.includes(id);
    // The front page always shows one client, but not the spare ones.
    const isAlwaysShown = options.showsClient && id === firstId;
    const takesPart =
      keepsAnswer ||
      client.isDisconnected ||
      isAlwaysShown ||
      changesInScene ||
      isWaiting(client) ||
      animation.flights.some(({ message }) => message.from === id || message.to === id);
    // A client that takes no part leaves its place empty, unless it is the only one.
    if (!takesPart && animation.clients.size > 1) continue;
    const place = clientPlace(canvas, id);
    const joinsLater = change.at > time;
    if (!place || joinsLater) continue;

    boxes.push(paintPerson(canvas, client, place));
    if (isWaiting(client) && client.to && !client.isDisconnected) {
      const route = routeOf(canvas, { from: id, to: client.to });
      if (route) paintPath(canvas, id, route, { opacity: WAITING_PATH_OPACITY });
    }
    if (client.request === undefined || hasOldAnswer(canvas, change)) continue;
    const noteBox = paintNote(canvas, client, place);
    if (noteBox) boxes.push(noteBox);
  }
  return boxes;
}

/**
 * Paints the icon of a client with its name, and strikes it out if the client is disconnected.
 *
 * @param {Canvas} canvas
 * @param {FrameClient} client
 * @param {Place} place
 * @returns {Box} the room that the person and the name below it take
 */
function paintPerson(canvas, client, { x, y, nameWidth }) {
  const { id, isDisconnected } = client;
  const { layout, pen, options } = canvas;
  const { unit } = layout;
  const number = id.slice(1);
  const names = options.clientName ? [options.clientName] : [localName(id, pen.tag), number];
  const halfLine = smallFontSize(pen) / 2;
  const box = {
    x,
    y: y + halfLine * unit,
    halfWidth: (nameWidth / 2) * unit,
    halfHeight: (HALF_PERSON + halfLine) * unit,
  };
  canvas.add({
    key: `client ${id}`,
    layer: 'clients',
    classes: `client ${stateOf(client)}`,
    thing: { kind: 'client', id },
    hitBox: box,
    transform: canvas.transformAt(x, y),
    content: `${names} ${nameWidth} ${isDisconnected}`,
    draw: () => [...drawClient(names, nameWidth, pen), ...(isDisconnected ? [SLASH] : [])],
  });
  return box;
}

/**
 * The wordings of what a client waits for, or of its answer, from long to short.
 *
 * @param {Canvas} canvas
 * @param {FrameClient} client
 */
function noteTexts({ pen, nodes }, client) {
  const { answer, failure, cause, read, value } = client;
  if (answer === undefined) {
    const command = requestText(client, pen);
    return [`${command} …`, command, '…'];
  }
  const words = textsOf(pen).client;
  if (read && value !== undefined) {
    const server = localName(nodes.get(read.node)?.name ?? read.node, pen.tag);
    return [words.readFrom({ pair: answer, server }), words.read({ pair: answer }), `← ${answer}`, `← ${value}`, '←'];
  }
  const translated = answerText(client, pen);
  if (!failure) return [`${translated} ✓`, '✓'];
  const texts = [translated, failureText(client, pen), '✗'];
  if (cause?.content?.type === 'key_exists') texts.unshift(words.keyExists({ answer: translated }));
  return texts;
}

/**
 * Paints the note beside a client, with its request or its answer in the longest wording that fits.
 *
 * @param {Canvas} canvas
 * @param {FrameClient} client
 * @param {Place} place of the client
 * @returns {Box | undefined} the room that the note takes; undefined if there is no room for it
 */
function paintNote(canvas, client, place) {
  const { unit } = canvas.layout;
  const texts = [...noteTexts(canvas, client), ''];
  const shapes = drawPill('client-box', 'client-name', texts, place.noteWidth, canvas.pen);
  if (shapes.length === 0) return undefined;
  const { halfWidth, halfHeight } = boxAround(shapes, place, unit);
  const x = place.x + NOTE_LEFT * unit + halfWidth;
  const y = place.y + NOTE_BOTTOM * unit - halfHeight;
  const [, , shownText] = shapes[1];
  canvas.add({
    key: `note ${client.id}`,
    layer: 'clients',
    classes: isWaiting(client) ? 'waiting' : '',
    standsFor: `client ${client.id}`,
    transform: canvas.transformAt(x, y),
    content: `${shownText} ${halfWidth}`,
    draw: () => shapes,
  });
  return { x, y, halfWidth, halfHeight };
}
