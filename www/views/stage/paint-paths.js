// The path of a message, and the cross at which it ends if the message cannot get through.

import { curvePath, endOf, split } from './curves.js';
import { round } from './text.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */

// Lengths in units.
const PATH_WIDTH = 0.55;
const DOT_SPACING = 1.6;
const CROSS = 'M-.8 -.8l1.6 1.6m0 -1.6l-1.6 1.6';

/**
 * A text that changes when a curve moves by a tenth of a pixel. It is much quicker to make than its path, which a
 * message that rests does not need again.
 *
 * @param {import('./curves.js').Curve} curve
 */
function fingerprint(curve) {
  let text = '';
  for (const { x, y } of curve) text += `${Math.round(10 * x)} ${Math.round(10 * y)} `;
  return text;
}

/**
 * Paints a route as a line that is solid behind a message and dotted ahead of it, with a cross at its end if it is
 * blocked.
 *
 * @param {Canvas} canvas
 * @param {string} id of the message, or of a client that waits
 * @param {import('./curves.js').Curve} route
 * @param {object} [options]
 * @param {number} [options.share] how much of the route is behind the message
 * @param {number} [options.opacity]
 * @param {import('./curves.js').Curve[]} [options.detour] the parts behind and ahead of a message that has left its
 *   route
 * @param {number} [options.blocked] see `Course` in barriers.js
 */
export function paintPath(canvas, id, route, { share = 0, opacity = 1, detour, blocked = 0 } = {}) {
  if (opacity === 0) return;
  const [behind, ahead] = detour ?? split(route, share);
  const { unit } = canvas.layout;
  const line = { class: 'path', 'stroke-width': round(PATH_WIDTH * unit) };
  canvas.add({
    key: `path ${id}`,
    layer: 'paths',
    opacity: round(opacity),
    content: fingerprint(behind) + fingerprint(ahead),
    draw: () => [
      ['path', { ...line, d: curvePath(behind) }],
      ['path', { ...line, d: curvePath(ahead), 'stroke-dasharray': `0 ${round(DOT_SPACING * unit)}` }],
    ],
  });
  if (blocked === 0) return;
  canvas.add({
    key: `stop ${id}`,
    layer: 'paths',
    opacity: round(opacity * blocked),
    transform: canvas.transformAt(endOf(route).x, endOf(route).y),
    content: '',
    draw: () => [['path', { class: 'path', d: CROSS, 'stroke-width': PATH_WIDTH }]],
  });
}
