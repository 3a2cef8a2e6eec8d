// Nodes can be dragged: away from the others, which cuts them off, or back to a group, which connects them.
//
// It loads when a node is first pressed. It imports nothing, since the bundler would put what it shares into a further file.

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
 * @param {Map<string, number>} centers of the columns before
 * @returns {string[][]} the same array if nothing changes
 */
export function groupsAfterDrop(groups, id, { x, y }, { columnWidth, headY, u }, centers) {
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
  const isSame = after.every((group) => groups.some((old) => `${old}` === `${group}`));
  return isSame ? groups : after;
}

const byNumber = (/** @type {string} */ a, /** @type {string} */ b) => Number(a.slice(1)) - Number(b.slice(1));

/**
 * Lets a head follow the pointer that has pressed it.
 *
 * @param {SVGSVGElement} svg
 * @param {SVGElement} head
 * @param {PointerEvent} press
 * @param {(place: { x: number, y: number }) => void} onDrop in pixels from the corner of the figure
 */
export function followDrag(svg, head, press, onDrop) {
  const drag = new AbortController();
  /** @type {(type: `pointer${'down' | 'move' | 'up' | 'cancel'}`, listener: (event: PointerEvent) => void) => void} */
  const on = (type, listener) => svg.addEventListener(type, listener, { signal: drag.signal });
  let isMoving = false;
  const end = () => {
    head.style.removeProperty('translate');
    drag.abort();
  };
  on('pointermove', (event) => {
    // The press can have ended before this file was there.
    if (event.buttons === 0) return end();
    const [dx, dy] = [event.clientX - press.clientX, event.clientY - press.clientY];
    if (!isMoving && Math.hypot(dx, dy) < CLICK_TOLERANCE) return;
    // From now on the figure gets all events of this pointer, and the drag does not end with a click on something.
    if (!isMoving) svg.setPointerCapture(event.pointerId);
    isMoving = true;
    head.style.translate = `${dx}px ${dy}px`;
  });
  on('pointerup', (event) => {
    end();
    if (!isMoving) return;
    const box = svg.getBoundingClientRect();
    // A presenter's window shows the figure smaller.
    const scale = svg.clientWidth / box.width || 1;
    onDrop({ x: (event.clientX - box.left) * scale, y: (event.clientY - box.top) * scale });
  });
  on('pointercancel', end);
  on('pointerdown', end);
}
