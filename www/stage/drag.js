// Nodes can be dragged: away from the others, which cuts them off, or back to a group, which connects them.

import { columnCenters } from './layout.js';

/** @typedef {import('./layout.js').Layout} Layout */

/** A shorter way is a click, in pixels. */
const CLICK_TOLERANCE = 8;

/**
 * The partitions after a node was dropped.
 *
 * @param {string[][]} groups the partitions before
 * @param {string} id
 * @param {{ x: number, y: number }} place
 * @param {Layout} layout
 * @returns {string[][]} the same array if nothing changes
 */
export function groupsAfterDrop(groups, id, { x, y }, layout) {
  const { columnWidth, headY, u } = layout;
  const centers = columnCenters(layout, groups);
  const isBeside = Math.abs(y - headY) < 14 * u;
  if (isBeside && Math.abs(x - (centers.get(id) ?? x)) < columnWidth * 0.4) return groups;
  const others = groups.map((group) => group.filter((other) => other !== id)).filter((group) => group.length > 0);
  const isOver = (/** @type {string[]} */ group) => {
    const places = group.map((other) => centers.get(other) ?? 0);
    return x > Math.min(...places) - columnWidth / 2 && x < Math.max(...places) + columnWidth / 2;
  };
  const target = isBeside ? others.find(isOver) : undefined;
  const after = target
    ? others.map((group) => (group === target ? [...group, id].sort(byNumber) : group))
    : [...others, [id]];
  after.sort(([a], [b]) => byNumber(a, b));
  return after.join(' ') === [...groups].sort(([a], [b]) => byNumber(a, b)).join(' ') ? groups : after;
}

const byNumber = (/** @type {string} */ a, /** @type {string} */ b) => Number(a.slice(1)) - Number(b.slice(1));

/**
 * @param {SVGSVGElement} svg
 * @param {(target: EventTarget | null) => SVGElement | undefined} headAt the head of a node, if it can be dragged
 * @param {(head: SVGElement, place: { x: number, y: number }) => void} onDrop in pixels from the corner of the figure
 */
export function listenToDrags(svg, headAt, onDrop) {
  /** @type {{ head: SVGElement, x: number, y: number, isMoving: boolean } | undefined} */
  let drag;
  const end = () => {
    drag?.head.style.removeProperty('translate');
    drag = undefined;
  };
  svg.addEventListener('pointerdown', (event) => {
    const head = event.button === 0 ? headAt(event.target) : undefined;
    if (head) drag = { head, x: event.clientX, y: event.clientY, isMoving: false };
  });
  svg.addEventListener('pointermove', (event) => {
    if (!drag) return;
    const dx = event.clientX - drag.x;
    const dy = event.clientY - drag.y;
    if (!drag.isMoving && Math.hypot(dx, dy) < CLICK_TOLERANCE) return;
    // From now on the figure gets all events of this pointer, and the drag does not end with a click on something.
    if (!drag.isMoving) svg.setPointerCapture(event.pointerId);
    drag.isMoving = true;
    drag.head.style.translate = `${dx}px ${dy}px`;
  });
  svg.addEventListener('pointerup', (event) => {
    const dropped = drag;
    end();
    if (!dropped?.isMoving) return;
    const box = svg.getBoundingClientRect();
    // A presenter's window shows the figure smaller.
    const scale = svg.clientWidth / box.width || 1;
    onDrop(dropped.head, { x: (event.clientX - box.left) * scale, y: (event.clientY - box.top) * scale });
  });
  svg.addEventListener('pointercancel', end);
}
