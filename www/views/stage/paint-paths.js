// The lines in the sky: the path of a message, and links that are cut.

import { bendThrough, curvePath, split } from './curves.js';
import { canyonOpenness } from './ground.js';
import { routeOf } from './routes.js';
import { round } from './text.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */

/** More cut links than this would fill the sky, so then none is drawn. */
const MAX_CUTS = 8;

// Lengths in units.
const PATH_WIDTH = 0.55;
const DOT_SPACING = 1.6;
/** Half the width of the cross at which a cut link ends. */
const CROSS_ARM = 1.1;
/** From one bend of a crack to the next: upward, and from its middle to each side. In units. */
const CRACK_STEP = 4;
const CRACK_SWING = 1.2;

/**
 * A route as a line that is solid behind a message and dotted ahead of it.
 *
 * @param {Canvas} canvas
 * @param {string} id of the message, or of a client that waits
 * @param {import('./curves.js').Curve} route
 * @param {object} [how]
 * @param {number} [how.share] how much of the route is behind the message
 * @param {number} [how.opacity]
 * @param {import('./curves.js').Point} [how.through] where the message is, if it has left its route
 */
export function paintPath(canvas, id, route, { share = 0, opacity = 1, through } = {}) {
  if (opacity === 0) return;
  const parts = through ? bendThrough(route, through) : split(route, share);
  const [behind, ahead] = parts.map(curvePath);
  const { u } = canvas.layout;
  const line = { class: 'path', 'stroke-width': round(PATH_WIDTH * u) };
  canvas.add({
    key: `path ${id}`,
    layer: 'paths',
    opacity: round(opacity),
    content: behind + ahead,
    draw: () => [
      ['path', { ...line, d: behind }],
      ['path', { ...line, d: ahead, 'stroke-dasharray': `0 ${round(DOT_SPACING * u)}` }],
    ],
  });
}

/**
 * A crack from the ground up to the heads, between two partitions. Without verdicts the ground is flat, and so has no
 * canyon to show them.
 *
 * @param {Canvas} canvas
 */
export function paintCracks(canvas) {
  const { layout, network, heads } = canvas;
  const { u, floor, headY, radius } = layout;
  // While the network heals, the cracks that close are those of the partitions before.
  const { groups } = network.now.groups.length > 1 ? network.now : network.before;
  const opacity = round(canyonOpenness(network));
  if (opacity === 0) return;
  const xOf = (/** @type {string | undefined} */ id) => heads.get(id ?? '')?.x ?? 0;
  const bends = Math.round((floor - headY + radius) / (CRACK_STEP * u));
  const points = Array.from(
    { length: bends },
    (_, i) => `${i % 2 ? -CRACK_SWING : CRACK_SWING} ${-(i + 1) * CRACK_STEP}`,
  );
  const d = `M0 0L${points.join('L')}`;
  for (let i = 1; i < groups.length; i++) {
    canvas.add({
      key: `crack ${i}`,
      layer: 'columns',
      opacity,
      transform: canvas.at((xOf(groups[i - 1].at(-1)) + xOf(groups[i][0])) / 2, floor),
      content: d,
      draw: () => [['path', { class: 'crack', d }]],
    });
  }
}

/**
 * A link that is cut inside a partition is a path that ends halfway, at a cross. Between partitions, the canyon shows
 * the cuts.
 *
 * @param {Canvas} canvas
 */
export function paintCuts(canvas) {
  const { groups, cuts } = canvas.network.now;
  const links = cuts.map((cut) => cut.split('->'));
  const inside = links.filter(([from, to]) => groups.some((ids) => ids.includes(from) && ids.includes(to)));
  if (inside.length > MAX_CUTS) return;
  const arm = round(CROSS_ARM * canvas.layout.u);
  const size = 2 * arm;
  for (const [from, to] of inside) {
    const route = routeOf(canvas, { from, to });
    if (!route) continue;
    const [firstHalf, [middle]] = split(route, 0.5);
    const cross = `M${round(middle.x - arm)} ${round(middle.y - arm)}l${size} ${size}m0 ${-size}l${-size} ${size}`;
    const d = curvePath(firstHalf) + cross;
    canvas.add({
      key: `cut ${from} ${to}`,
      layer: 'paths',
      thing: { kind: 'link', from, to },
      target: { ...middle, halfWidth: arm, halfHeight: arm },
      content: d,
      draw: () => [['path', { class: 'path', d, 'stroke-width': round(arm * 0.4) }]],
    });
  }
}
