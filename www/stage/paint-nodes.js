// The middle of the picture: the heads with their timers, and below them the roles and what the nodes count.

import { epochClass } from '../model/epoch-colors.js';
import { changeAt } from './animation.js';
import { clamp } from './curves.js';
import { GROUPS, countY, drawBand, drawCounts, drawHead, drawRole, drawTick, drawTimer } from './shapes.js';
import { timerAt } from './timers.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameNode} FrameNode */

/** @param {Canvas} canvas */
export function paintNodes(canvas) {
  const { animation, time, layout, pen, bandOwner } = canvas;
  const { u, radius, headY } = layout;
  for (const [id, track] of animation.nodes) {
    const head = canvas.heads.get(id);
    if (!head) continue;
    const change = changeAt(track, time);
    paintHead(canvas, head, change);
    const node = change.value;
    const counts = node === bandOwner ? [] : node.counts;
    const width = canvas.units(layout.columnWidth * 0.96);
    canvas.add({
      key: `status ${id}`,
      layer: 'paths',
      classes: 'status',
      transform: canvas.at(head.x, head.y + radius),
      content: JSON.stringify([node.role, node.isUp, node.isPaused, counts, node.isDeposed, node.mark, width]),
      draw: () => [...drawRole(node, width, pen), ...drawCounts(counts, width, pen)],
    });
  }
  bandOwner?.counts.forEach((count, row) => {
    const columns = [...canvas.heads].map(([id, { x }]) => /** @type {[string, number]} */ ([id, canvas.units(x)]));
    columns.sort((a, b) => a[1] - b[1]);
    canvas.add({
      key: `band ${row}`,
      layer: 'paths',
      transform: canvas.at(0, headY + radius + countY(row, 2, pen) * u),
      content: JSON.stringify([count, columns]),
      draw: () => drawBand(count, GROUPS[row], columns, pen),
    });
  });
}

/**
 * @param {Canvas} canvas
 * @param {import('./curves.js').Point} head
 * @param {{ at: number, value: FrameNode, before: FrameNode }} change
 */
function paintHead(canvas, { x, y }, { at, value: node, before }) {
  const { time, layout } = canvas;
  const { id, name, isUp, isPaused, mark, epoch, isDeposed, isBroken } = node;
  const r = canvas.units(layout.radius);
  const isNewRole = mark !== before.mark || isUp !== before.isUp;
  const pop = isNewRole ? 1 + 0.12 * Math.sin(Math.PI * clamp((time - at) / 350)) : 1;
  const transform = canvas.at(x, y, pop);
  const left = timerAt(canvas.animation.timers.get(id) ?? [], time);
  if (left !== undefined) {
    canvas.add({
      key: `timer ${id}`,
      layer: 'paths',
      standsFor: `node ${id}`,
      transform,
      content: `${r} ${left.toFixed(3)}`,
      draw: () => drawTimer(r, left),
    });
  }
  canvas.add({
    key: `node ${id}`,
    layer: 'heads',
    thing: { kind: 'node', id },
    classes: `head ${!isUp ? 'crashed' : isDeposed ? 'deposed' : mark} ${epochClass(epoch)}${isPaused ? ' paused' : ''}`,
    transform,
    content: [name, isUp, isPaused, mark, epoch?.text, isDeposed, isBroken, r].join(),
    draw: () => drawHead(node, r, canvas.pen),
  });
  const tick = canvas.options.ticks?.get(id);
  if (!tick) return;
  canvas.add({
    key: `tick ${id}`,
    layer: 'clients',
    classes: `tick ${tick}`,
    transform: canvas.at(x + 0.8 * layout.radius, y - 0.8 * layout.radius),
    content: tick,
    draw: () => drawTick(tick),
  });
}
