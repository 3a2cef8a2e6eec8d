// The upper part of the picture: clients, messages with their paths, and links that are cut.

import { epochClass } from '../model/epoch-colors.js';
import { LANDING, changeAt } from './animation.js';
import { between, clamp, curvePath, ease, mix, pointAt, split } from './curves.js';
import { drawMessage, drawPill } from './message-shapes.js';
import { REST_SHARES, clientPlace, halfSize, overlap, restsOf, routeOf } from './routes.js';
import { countY, discX, drawClient } from './shapes.js';
import { round, say, smallSize } from './text.js';

/** @typedef {import('./animation.js').Flight} Flight */
/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./curves.js').Curve} Curve */
/** @typedef {import('./routes.js').Box} Box */

/** The path of a lost message stays in sight a little longer, in milliseconds. */
const LOST_PATH_FADES = 700;
/** With more messages at a time than this, they are small and have no words. */
const MAX_LARGE_MESSAGES = 16;
/** The scale of a message without words. */
const SMALL = 0.6;
/** More cut links than this would fill the sky. */
const MAX_CUTS = 8;

/** @param {Canvas} canvas */
export function paintSky(canvas) {
  const { animation, time, options } = canvas;
  paintCuts(canvas);
  canvas.clientBoxes = paintClients(canvas);
  const active = animation.flights.filter(
    ({ from, end, isWaiting, isLost }) => from <= time && (isWaiting || isLost || time < end + LANDING),
  );
  const flying = active.filter(({ isLost, end }) => !isLost || time < end + LANDING);
  const isBusy = animation.isCrowded || flying.length > MAX_LARGE_MESSAGES;
  for (const flight of options.isStill ? animation.flights : active) {
    const curve = routeOf(canvas, flight.message, flight.isLost);
    if (!curve) continue;
    if (options.isStill && !flight.isWaiting) paintPath(canvas, flight.message.id, curve, 0, 1);
    else paintFlight(canvas, flight, curve, isBusy);
  }
}

/**
 * A link that is cut inside a partition is a path that breaks off.
 *
 * @param {Canvas} canvas
 */
function paintCuts(canvas) {
  const { groups, cuts } = canvas.network.now;
  const links = cuts.map((cut) => cut.split('->'));
  const inside = links.filter((ends) => groups.some((ids) => ends.every((id) => ids.includes(id))));
  for (const [from, to] of inside.length > MAX_CUTS ? [] : inside) {
    const curve = routeOf(canvas, { from, to });
    if (!curve) continue;
    const [part] = split(curve, 0.5);
    const { x, y } = part[3];
    const arm = round(1.1 * canvas.layout.u);
    const d = `${curvePath(part)}M${round(x - arm)} ${round(y - arm)}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`;
    canvas.add({
      key: `cut ${from} ${to}`,
      layer: 'paths',
      content: d,
      draw: () => [['path', { class: 'path', d, 'stroke-width': round(arm * 0.4) }]],
    });
  }
}

/**
 * What a client waits for, or the answer that it got in this scene.
 *
 * @param {Canvas} canvas
 * @param {string} id
 * @param {number} width
 */
function drawNote({ animation, time, pen }, id, width) {
  const { at, value } = changeAt(animation.clients.get(id) ?? [], time);
  const { request, answer, failure } = value;
  if (request === undefined || (answer !== undefined && at < 0)) return [];
  let texts = [`${request} …`, '…'];
  if (answer !== undefined && failure) {
    const text = answer.replace(failure, say(pen, failure));
    texts = [...(failure === 'refused' ? [`${text}: ${say(pen, 'key exists')}`] : []), text, say(pen, failure), '✗'];
  } else if (answer !== undefined) texts = [`${answer} ✓`, '✓'];
  return drawPill('client-box', 'client-name', [...texts, ''], width, pen);
}

/**
 * @param {Canvas} canvas
 * @returns {Box[]} the room that they take
 */
function paintClients(canvas) {
  const { animation, time, layout, pen, options } = canvas;
  const { u } = layout;
  const word = say(pen, 'client');
  return [...animation.clients].flatMap(([id, track]) => {
    const place = clientPlace(canvas, id);
    const { to, request, answer } = changeAt(track, time).value;
    const isWaiting = request !== undefined && answer === undefined;
    // Of several clients, those that have no part in the scene only keep their place.
    const hasPart =
      track.length > 1 || isWaiting || animation.flights.some(({ message }) => [message.from, message.to].includes(id));
    if (!place || (animation.clients.size > 1 && !hasPart)) return [];
    const names = options.clientName ? [options.clientName] : [`${word} ${id.slice(1)}`, id.slice(1)];
    const key = `client ${id}`;
    canvas.add({
      key,
      layer: 'clients',
      classes: 'client',
      thing: { kind: 'client', id },
      transform: canvas.at(place.x, place.y),
      content: `${names} ${place.name}`,
      draw: () => drawClient(names, place.name, pen),
    });
    /** @type {Box} */
    const figure = [place.x, place.y + (smallSize(pen) / 2) * u, (place.name / 2) * u, (4 + smallSize(pen) / 2) * u];
    const curve = isWaiting && to && routeOf(canvas, { from: id, to });
    if (curve) paintPath(canvas, id, curve, 0, 0.6);
    const note = drawNote(canvas, id, place.note);
    if (note.length === 0) return [figure];
    const [dx, dy] = [note[0][1].x, note[0][1].y].map((edge) => -Number(edge) * u);
    const x = place.x + 4 * u + dx;
    const y = place.y + 3 * u - dy;
    canvas.add({
      key: `note ${id}`,
      layer: 'clients',
      classes: isWaiting ? 'waiting' : '',
      standsFor: key,
      transform: canvas.at(x, y),
      content: `${note[1][2]} ${dx}`,
      draw: () => note,
    });
    return [figure, /** @type {Box} */ ([x, y, dx, dy])];
  });
}

/**
 * @param {Canvas} canvas
 * @param {string} id
 * @param {Curve} curve
 * @param {number} share how much of it is behind the message
 * @param {number} opacity
 */
function paintPath(canvas, id, curve, share, opacity) {
  if (opacity === 0) return;
  const [behind, ahead] = split(curve, share).map(curvePath);
  const { u } = canvas.layout;
  const line = { class: 'path', 'stroke-width': round(0.55 * u) };
  canvas.add({
    key: `path ${id}`,
    layer: 'paths',
    opacity: round(opacity),
    content: behind + ahead,
    draw: () => [
      ['path', { ...line, d: behind }],
      ['path', { ...line, d: ahead, 'stroke-dasharray': `0 ${round(1.6 * u)}` }],
    ],
  });
}

/**
 * @param {Canvas} canvas
 * @param {Flight} flight
 * @param {Curve} route
 * @param {boolean} isBusy
 */
function paintFlight(canvas, flight, route, isBusy) {
  const { time } = canvas;
  const { message, start, end, isLost, isWaiting, isResumed, isCounted } = flight;
  const rests = isResumed || isWaiting ? restsOf(canvas, paintClients) : undefined;
  const first = rests?.[0].get(flight);
  const last = rests?.[1].get(flight);
  const flown = clamp((time - start) / Math.max(end - start, 1));
  // Until it is lost, a message that rests is on its usual way.
  const usual = isResumed && isLost && routeOf(canvas, message);
  const curve = usual ? /** @type {Curve} */ (usual.map((point, i) => between(point, route[i], ease(flown)))) : route;
  // A lost message falls into a canyon, or else ends on its way.
  const arrives = isLost && route[3].y < canvas.layout.headY ? 0.6 : 1;
  const from = isResumed ? (first ?? REST_SHARES[0]) : 0;
  const share = mix(from, isWaiting ? (last ?? REST_SHARES[0]) : arrives, ease(flown));
  const landed = isWaiting ? 0 : clamp((time - end) / LANDING);
  if (!isBusy)
    paintPath(canvas, message.id, curve, share, 1 - (isLost ? clamp((time - end) / LOST_PATH_FADES) : landed));
  let place = pointAt(curve, share);
  let scale = isResumed ? 1 : Math.min(1, 0.25 + flown * 4);
  let hasNoPlace = (isResumed && flown === 0 && !first) || (isWaiting && flown > 0 && !last);
  if (isBusy || hasNoPlace) scale *= SMALL;
  if (isLost) scale *= 1 - 0.4 * landed;
  else if (landed > 0) {
    const target = isCounted ? discOf(canvas, flight) : canvas.heads.get(message.to);
    if (target) place = between(place, target, isCounted ? landed : landed * 0.6);
    scale = isCounted ? mix(scale, 0.52, landed) : scale * (1 - landed);
  }
  if (landed === 1) return;
  if (!claimRoom(canvas, drawMessage(message, canvas.pen, isBusy || hasNoPlace), place, scale)) {
    if (canvas.animation.isCrowded) return;
    hasNoPlace = true;
    scale *= SMALL;
  }
  const isSmall = isBusy || hasNoPlace;
  const angle = isLost ? round(40 * (share - from) ** 2) : 0;
  canvas.add({
    key: `message ${message.id}${hasNoPlace ? ' behind' : ''}`,
    layer: hasNoPlace ? 'paths' : 'messages',
    thing: { kind: 'message', id: message.id },
    classes: `message ${message.kind} ${epochClass(message.epoch)}`,
    opacity: isLost ? round(1 - landed) : 1,
    transform: `${canvas.at(place.x, place.y, scale)}${angle ? ` rotate(${angle})` : ''}`,
    content: `${message.kind} ${message.text} ${message.epoch?.text} ${isSmall}`,
    draw: () => drawMessage(message, canvas.pen, isSmall),
  });
}

/**
 * Older messages come first. A label must not cover another one, and in a crowd no message may cover any other.
 *
 * @param {Canvas} canvas
 * @param {import('./text.js').Shape[]} shapes
 * @param {import('./curves.js').Point} place
 * @param {number} scale
 * @returns {boolean} whether the room was free
 */
function claimRoom({ animation, layout, messages }, shapes, { x, y }, scale) {
  const [dx, dy] = halfSize(shapes, scale * layout.u);
  /** @type {Box} */
  const box = [x, y, dx, dy];
  const label = shapes.map(([, , text]) => text).join('');
  if (!label && !animation.isCrowded) return true;
  // The copies of one message leave a node together, and then part.
  if (messages.some(([other, text]) => (!label || text !== label) && overlap(other, box))) return false;
  messages.push([box, label]);
  return true;
}

/**
 * Where a counted yes lands: on the next free disc, or in a band in the column of the voter.
 *
 * @param {Canvas} canvas
 * @param {Flight} flight
 */
function discOf(canvas, { message: { from, to }, place }) {
  const { u, radius, columnWidth, headY } = canvas.layout;
  const { counts = [] } = canvas.nodes.get(to) ?? {};
  const row = counts.findIndex(({ voters }) => voters.includes(from));
  const head = canvas.heads.get(canvas.bandOwner ? from : to);
  if (!head || row < 0) return head;
  const dx = counts.length > 1 ? 0 : discX(counts[0], place, (columnWidth * 0.96) / u);
  return { x: head.x + dx * u, y: headY + radius + countY(row, counts.length, canvas.pen) * u };
}
