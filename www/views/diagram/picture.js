// Computes the marks of the space-time diagram: a lane for each node, arrows for messages, and a footer with what is
// committed. The files paint-*.js draw these parts on one canvas.js.

import { Canvas, TOP } from './canvas.js';
import { lastUpTo } from './step-graph.js';
import { paintArrows } from './paint-arrows.js';
import { paintFooter } from './paint-footer.js';
import { paintClientLane, paintNodeLane } from './paint-lanes.js';
import { paintStep } from './paint-steps.js';

/** From back to front. */
export const LAYERS = ['lanes', 'arrows', 'notes', 'cover', 'heads', 'footer', 'playhead'];

/** Steps are painted from this share of the width before the left edge on. */
const LEFT_OVERSCAN = 0.25;

/**
 * @param {import('./step-graph.js').StepGraph} graph
 * @param {import('./canvas.js').Viewpoint} camera
 * @param {import('./canvas.js').Options} options
 */
export function drawDiagram(graph, camera, options) {
  const { left, span } = camera;
  const stepIndexAt = (/** @type {number} */ position) => lastUpTo(graph.steps, (step) => step.x, position);
  const steps = graph.steps.slice(stepIndexAt(left - span * LEFT_OVERSCAN), stepIndexAt(left + span) + 1);

  // The order matters: a label is left out if an earlier one has taken its room.
  const canvas = new Canvas(graph, camera, options);
  for (const id of options.clients) paintClientLane(canvas, id);
  for (const periods of graph.lanes.values()) paintNodeLane(canvas, periods);
  for (const step of steps) paintStep(canvas, step);
  paintArrows(canvas);
  paintFooter(canvas, steps);
  paintPlayhead(canvas);
  const { marks, targets, gutter, scale } = canvas;
  return { marks, targets, gutter, scale };
}

/**
 * The line of the moment on screen, and a veil over what comes after it.
 *
 * @param {Canvas} canvas
 */
function paintPlayhead(canvas) {
  const { camera, gutter, floor } = canvas;
  const { width, causes } = canvas.options;
  // A playhead out of view counts as one pixel out of view, so that the veil covers everything or nothing.
  const x = Math.max(gutter - 1, Math.min(width + 1, canvas.x(camera.now)));
  // While a step is selected, all but its causes are pale anyway.
  const needsVeil = camera.now < camera.end && !causes;
  if (needsVeil) canvas.add({ layer: 'cover', key: 'future', x }, [['rect', { class: 'veil', width, height: floor }]]);
  if (x < gutter || x > width) return;
  canvas.add({ layer: 'playhead', key: 'playhead', x }, [
    ['path', { class: 'now-line', d: `M0 ${TOP - 3}V${floor}` }],
    ['circle', { class: 'now-knob', cy: floor, r: 4.5 }],
  ]);
}
