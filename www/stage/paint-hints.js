// What helps on a first visit: grey words that name the marks, and an invitation above a node.

import { LANDING } from './animation.js';
import { clamp, ease, pointAt } from './curves.js';
import { rowY } from './layout.js';
import { routeOf } from './routes.js';
import { fit, round, say, smallSize, textAt, textWidth } from './text.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */

/**
 * The `paintMore` of a look with `hasLabels` or a `callout`. Stories do without this file.
 *
 * @param {Canvas} canvas
 */
export function paintHints(canvas) {
  const { hasLabels, callout } = canvas.options;
  if (hasLabels) paintLabels(canvas);
  if (callout) paintCallout(canvas, callout);
}

/** @param {Canvas} canvas */
function paintLabels(canvas) {
  const { animation, time, layout, pen } = canvas;
  const { u, width, radius, numbersX } = layout;
  const size = smallSize(pen);
  /** @type {(word: string, x: number, y: number, opacity?: number) => void} */
  const add = (word, x, y, opacity = 1) => {
    // A narrow picture has room only for the last word.
    const text = say(pen, word).replace(layout.isTall ? /.*[ -]/ : '', '');
    const half = (textWidth(text, size) / 2) * u;
    const transform = canvas.at(Math.max(half, Math.min(x, width - half)), y);
    const draw = () => [textAt('label-word', text, 0, 0, size)];
    canvas.add({ key: `hint ${word}`, layer: 'hints', opacity, transform, content: text, draw });
  };
  const { nodes, timers } = animation.frames[0].value;
  const top = Math.ceil(layout.topRow);
  if (top >= layout.firstRow) add('log', numbersX, rowY(layout, top) - 1.6 * u);
  const timed = canvas.heads.get(nodes.filter(({ id }) => timers[id]).at(-1)?.id ?? '');
  if (timed) add('election timer', timed.x + radius + (layout.isTall ? -2 : 1) * u, timed.y - radius - 3.4 * u);
  // The heartbeat that flies farthest to the left has the label.
  const xOf = (/** @type {import('./animation.js').Flight} */ { message }) => canvas.heads.get(message.to)?.x ?? 0;
  const flying = animation.flights
    .filter(({ message, start, end }) => message.kind === 'ping' && start <= time && time < end + LANDING)
    .sort((a, b) => xOf(a) - xOf(b));
  const curve = flying[0] && routeOf(canvas, flying[0].message);
  if (!curve) return;
  const { start, end } = flying[0];
  const { x, y } = pointAt(curve, 0.75);
  const opacity = round(ease(clamp(Math.min(time - start, end + LANDING - time) / 200)));
  add('heartbeat', x - 3.4 * size * u, y - 1.2 * u, opacity);
}

/**
 * The middle of a box that moves sideways until it is in the picture and clear of the clients. Undefined if there is no
 * room.
 *
 * @param {Canvas} canvas
 * @param {import('./routes.js').Box} box
 */
function findRoom({ clientBoxes, layout: { width } }, [x, y, dx, dy]) {
  const beside = clientBoxes.filter((box) => Math.abs(box[1] - y) < box[3] + dy);
  const places = [x, ...beside.map((box) => box[0] + box[2] + dx)].map((each) =>
    Math.max(dx, Math.min(each, width - dx)),
  );
  return places.find((place) => beside.every((box) => Math.abs(box[0] - place) + 0.01 >= box[2] + dx));
}

/**
 * A bubble that points at a node, by default at the leader.
 *
 * @param {Canvas} canvas
 * @param {string} callout
 */
function paintCallout(canvas, callout) {
  const { u, width, radius, top, isTall } = canvas.layout;
  const leader = [...canvas.nodes.values()].find(({ isUp, mark, isDeposed }) => isUp && mark === 'crown' && !isDeposed);
  const id = canvas.options.calloutNode ?? leader?.id ?? '';
  const head = canvas.heads.get(id);
  if (!head) return;
  const { text, size } = fit([callout], 3.6, width / u - 6, canvas.pen);
  const half = round(textWidth(text, size) / 2 + 1.5);
  const height = round(size + 3.4);
  const tip = head.y - radius - (id === leader?.id ? 7 : 2.5) * u;
  // Heartbeats pass below it.
  const lift = round(Math.max(1.5, Math.min(isTall ? 9.5 : 4.5, (tip - top) / u - height)));
  const middle = findRoom(canvas, [head.x, tip - (lift + height / 2) * u, (half + 1) * u, (height / 2) * u]);
  if (middle === undefined) return;
  const x = round((middle - head.x) / u);
  const base = round(Math.max(x - half + 3.6, Math.min(0, x + half - 3.6)));
  canvas.add({
    key: 'callout',
    layer: 'hints',
    classes: 'callout',
    standsFor: `node ${id}`,
    content: `${text} ${size} ${x} ${lift}`,
    transform: canvas.at(head.x, tip),
    draw: () => [
      ['rect', { class: 'bubble', x: round(x - half), y: round(-lift - height), width: 2 * half, height, rx: 1.6 }],
      ['path', { class: 'bubble', d: `M${round(base - 2)} ${round(-lift - 0.2)}h4L0 0z` }],
      textAt('bubble-text', text, x, -lift - height / 2 + 0.36 * size, size),
    ],
  });
}
