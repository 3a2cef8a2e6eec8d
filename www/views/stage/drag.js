// Nodes can be dragged: away from the others, which cuts them off, or back to a group, which connects them.

import { columnCenters } from './layout.js';

/** @typedef {import('./layout.js').Layout} Layout */

/** A pointer that moves fewer pixels than this clicks, and does not drag. */
const CLICK_TOLERANCE = 8;
/** A node that is dropped this many units above or below the heads joins no group. */
const ROW_TOLERANCE = 14;
/** A node that is dropped within this share of a column's width from its old place stays there. */
const COLUMN_TOLERANCE = 0.4;

/**
 * The partitions after a node was dropped. It joins the group on whose heads it lands, and is isolated if it lands
 * anywhere else.
 *
 * @param {string[][]} groups the partitions before
 * @param {string} id
 * @param {{ x: number, y: number }} place
 * @param {Layout} layout
 * @returns {string[][]} the same array if nothing changes
 */
export function groupsAfterDrop(groups, id, { x, y }, layout) {
  const { columnWidth, headY, unit } = layout;
  const centers = columnCenters(layout, groups);
  const isAmongHeads = Math.abs(y - headY) < ROW_TOLERANCE * unit;
  const isInOwnColumn = Math.abs(x - (centers.get(id) ?? x)) < columnWidth * COLUMN_TOLERANCE;
  if (isAmongHeads && isInOwnColumn) return groups;

  const isUnderPointer = (/** @type {string[]} */ group) => {
    const xs = group.map((other) => centers.get(other) ?? 0);
    return x > Math.min(...xs) - columnWidth / 2 && x < Math.max(...xs) + columnWidth / 2;
  };
  const withoutNode = groups.map((group) => group.filter((other) => other !== id));
  const after = withoutNode.filter((group) => group.length > 0);
  const target = isAmongHeads ? after.find(isUnderPointer) : undefined;
  if (target) {
    target.push(id);
    target.sort(byNumber);
  } else {
    after.push([id]);
  }

  // The groups come in the order of the screen, so both lists need the same order before they can be compared.
  const before = [...groups].sort(byFirstNode);
  after.sort(byFirstNode);
  return after.join(' ') === before.join(' ') ? groups : after;
}

/** Puts `n2` before `n10`. */
const byNumber = (/** @type {string} */ a, /** @type {string} */ b) => Number(a.slice(1)) - Number(b.slice(1));
const byFirstNode = (/** @type {string[]} */ a, /** @type {string[]} */ b) => byNumber(a[0], b[0]);

/**
 * Where a pointer is, in pixels from the corner of the figure.
 *
 * @param {SVGSVGElement} svg
 * @param {PointerEvent} event
 */
export function placeInFigure(svg, { clientX, clientY }) {
  const box = svg.getBoundingClientRect();
  // A presenter's window shows the figure smaller.
  const scale = svg.clientWidth / box.width || 1;
  return { x: (clientX - box.left) * scale, y: (clientY - box.top) * scale };
}

/**
 * Lets a head follow the pointer, and reports where it is dropped.
 *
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
    if (dropped?.isMoving) onDrop(dropped.head, placeInFigure(svg, event));
  });
  svg.addEventListener('pointercancel', end);
}
