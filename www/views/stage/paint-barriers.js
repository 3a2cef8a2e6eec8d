// Paints a zigzag wall between partitions, and a broken wire above the nodes for a link that is cut inside a partition.
// Both have straight lines and sharp corners, so that neither looks like the path of a message.

import { wallPositions } from './barriers.js';
import { wallTop } from './routes.js';
import { round } from './text.js';
import { cutBox, wiresOf } from './wires.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./curves.js').Point} Point */

/** More wires than this would fill the sky, so then only their cuts are drawn. */
const MAX_WIRES = 8;

// Lengths in units.
/** From one bend of a wall to the next: downward, and from its middle to each side. */
const WALL_STEP = 4;
const WALL_SWING = 1;
/** A cut is a short piece of wall, in a gap of its wire. */
const CUT = 'M.8 -2.1l-1.6 1.4l1.6 1.4l-1.6 1.4';
const HALF_GAP = 2.4;

/**
 * Paints a zigzag line between each two partitions, from above the nodes down past their stores.
 *
 * @param {Canvas} canvas
 */
export function paintWalls(canvas) {
  const { layout, network } = canvas;
  const opacity = round(canvas.wallOpacity);
  if (opacity === 0) return;
  const top = wallTop(canvas);
  const height = canvas.toUnits(layout.footer.store.y + layout.footer.store.height - top);
  const steps = Math.max(1, Math.round(height / WALL_STEP));
  // Even in a narrow gap between partitions, the wall must not touch the logs.
  const swing = Math.min(WALL_SWING, canvas.toUnits(layout.partitionGap / 6));
  const bends = Array.from({ length: steps + 1 }, (_, i) => `${i % 2 ? -swing : swing} ${round((i * height) / steps)}`);
  const d = `M${bends.join('L')}`;
  // While the network heals, the walls that fade are those of the partitions before.
  const { groups } = network.now.groups.length > 1 ? network.now : network.before;
  for (const [i, x] of wallPositions(canvas, groups).entries()) {
    canvas.add({
      key: `wall ${i + 1}`,
      layer: 'columns',
      opacity,
      transform: canvas.transformAt(x, top),
      content: d,
      draw: () => [['path', { class: 'wall', d }]],
    });
  }
}

/**
 * The SVG path of one half of a wire, relative to its cut. It rises from a node's head, and then runs horizontally to
 * the cut. An arrowhead there shows the direction that is blocked.
 *
 * @param {Canvas} canvas
 * @param {Point} head
 * @param {Point} cut
 * @param {{ hasArrow: boolean }} options
 */
function halfWire(canvas, head, cut, { hasArrow }) {
  const { radius } = canvas.layout;
  const side = Math.sign(head.x - cut.x);
  // With these shares of the radius, it starts on the rim of the head.
  const x = canvas.toUnits(head.x - side * 0.8 * radius - cut.x);
  const y = canvas.toUnits(head.y - 0.6 * radius - cut.y);
  const wire = `M${x} ${y}V0H${side * HALF_GAP}`;
  return hasArrow ? `${wire}m${2 * side} -1.6l${-2 * side} 1.6l${2 * side} 1.6` : wire;
}

/**
 * Paints a broken wire for each link that is cut inside a partition. If only one direction is cut, an arrow shows
 * which.
 *
 * @param {Canvas} canvas
 */
export function paintCuts(canvas) {
  const wires = wiresOf(canvas.network.now);
  for (const { from, to, isBothWays } of wires) {
    const sender = canvas.heads.get(from);
    const receiver = canvas.heads.get(to);
    if (!sender || !receiver) continue;
    const cut = cutBox(canvas, canvas.network.now, { from, to });
    let wire = '';
    if (wires.length <= MAX_WIRES) {
      wire += halfWire(canvas, sender, cut, { hasArrow: !isBothWays });
      wire += halfWire(canvas, receiver, cut, { hasArrow: false });
    }
    canvas.add({
      key: `cut ${from} ${to}`,
      layer: 'paths',
      thing: { kind: 'link', from, to },
      hitBox: cut,
      transform: canvas.transformAt(cut.x, cut.y),
      content: wire,
      draw: () => [
        ['path', { class: 'wire', d: wire }],
        ['path', { class: 'wall', d: CUT }],
      ],
    });
  }
}
