// Paints the pointers of a scene: outlines that highlight what its caption is about. Dimming the rest would not do,
// because a faded log means a crashed node. A pointer at the copies of an entry also gets a tag, such as `on 3 of 5
// servers`.

import { middleOf } from './layout-footer.js';
import { rowY } from './layout.js';
import { WIDE_COUNT_SHARE } from './paint-nodes.js';
import { drawPointerFrame, drawTag, tagSize } from './pointer-shapes.js';
import { findCopies, hasPointer } from './pointers.js';
import { ROLE_MARK } from './role-marks.js';
import { SMALL_TEXT, round, smallFontSize } from './text.js';
import { textsOf } from './words.js';
import { POINTER_MS } from './timing.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').FramePointer} FramePointer */
/** @typedef {{ top: number, bottom: number }} Span in pixels */
/** @typedef {Span & { left: number, right: number }} Area */

// Lengths in units.
/** From an entry or a store to its outline, sideways. */
const PADDING = 0.85;
/** An outline reaches this far beyond its rows, so that it shows whether the entries in it are dashed. */
const BEYOND_ROWS = 0.35;
/** From the rim of a head to its outline: above a crown, above a timer, and the room below it for the role. */
const ABOVE_CROWN = 9.6;
const ABOVE_TIMER = 2.6;
const AROUND_ROLE = 3.2;

/** Columns closer than this many column widths have no wall between them, and can share an outline. */
const NEIGHBOR_DISTANCE = 1.01;

/**
 * Paints the outlines of all pointers, and the tag of the first one that counts copies. The tag goes above an outline
 * if there is room, and otherwise below the columns.
 *
 * @param {Canvas} canvas
 * @returns {boolean} whether a tag has taken the line below the columns
 */
export function paintPointers(canvas) {
  let hasTag = false;
  let hasTagBelow = false;
  for (const [number, pointer] of (canvas.frame.pointers ?? []).entries()) {
    const firstShown = canvas.animation.frames.find(({ value }) => hasPointer(value, pointer));
    if (!firstShown) continue;
    const opacity = round(canvas.progress(firstShown.at, POINTER_MS));
    const copies =
      pointer.kind === 'copies' ? findCopies(pointer, firstShown.value, [...canvas.nodes.values()]) : undefined;
    // A pointer at nextIndex or matchIndex names the leader, but highlights the followers for which it has `indexes`.
    const ids = copies?.holders ?? (pointer.indexes ? Object.keys(pointer.indexes) : pointer.nodes);
    const areas = joinNeighbors(canvas, pointer, ids);
    for (const [at, area] of areas.entries()) paintOutline(canvas, `frame ${number} ${at}`, area, opacity);

    if (!copies || areas.length === 0 || hasTag) continue;
    hasTag = true;
    const tally = { ...copies.tally, opacity };
    const fitsAbove = paintTagAbove(canvas, areas, tally);
    if (!fitsAbove) hasTagBelow = paintTagBelow(canvas, pointer, tally);
  }
  return hasTagBelow;
}

/**
 * The lower edge of the texts below a head.
 *
 * @param {Canvas} canvas
 * @param {FrameNode} node
 */
function statusBottom(canvas, { counts }) {
  const { headY, radius, statusHeight } = canvas.layout;
  const hasCount = counts.length > 0 || canvas.bandOwner !== undefined;
  return hasCount ? headY + radius + statusHeight : roleBottom(canvas);
}

/**
 * The lower edge of a node's role and configuration, above its counts.
 *
 * @param {Canvas} canvas
 */
function roleBottom({ layout: { headY, radius, configurationHeight, unit }, pen }) {
  return headY + radius + (AROUND_ROLE + smallFontSize(pen) + configurationHeight) * unit;
}

/**
 * The vertical range that a pointer highlights in a node's column. Undefined if that part is not visible.
 *
 * @param {Canvas} canvas
 * @param {FramePointer} pointer
 * @param {FrameNode} node
 * @returns {Span | undefined}
 */
function spanOf(canvas, { kind, first = 0, last = first, indexes = {} }, node) {
  const { footer, headY, radius, unit } = canvas.layout;
  switch (kind) {
    case 'servers': {
      const hasCrown = node.isUp && (node.mark === ROLE_MARK.leader || node.mark === ROLE_MARK.candidate);
      // The bands of a membership change cross several columns, so the outline ends above them.
      const bottom = canvas.bandOwner ? roleBottom(canvas) : statusBottom(canvas, node);
      return { top: headY - radius - (hasCrown ? ABOVE_CROWN : ABOVE_TIMER) * unit, bottom };
    }
    case 'stores':
      return node.store && { top: footer.store.y, bottom: footer.store.y + footer.store.height };
    case 'commitIndex':
      if (node.commitIndex === undefined || footer.commitIndex.height === 0) return undefined;
      return { top: footer.commitIndex.y, bottom: footer.commitIndex.y + footer.commitIndex.height };
    case 'nextIndex':
      return spanOfRows(canvas, node, indexes[node.id], indexes[node.id]);
    case 'matchIndex':
      return spanOfRows(canvas, node, 1, indexes[node.id]);
    default:
      return spanOfRows(canvas, node, first, last);
  }
}

/**
 * The vertical range of the log rows from `first` to `last`, clipped to the visible ones.
 *
 * @param {Canvas} canvas
 * @param {FrameNode} node
 * @param {number} first
 * @param {number} last
 * @returns {Span | undefined}
 */
function spanOfRows(canvas, node, first, last) {
  const { layout } = canvas;
  if (last < layout.firstRow) return undefined;
  // A nextIndex can be above all logs, where the row may be cut short by the role.
  const top = Math.max(rowY(layout, last), statusBottom(canvas, node)) - BEYOND_ROWS * layout.unit;
  const bottom = Math.min(rowY(layout, first - 1), layout.logBottom) + BEYOND_ROWS * layout.unit;
  return bottom > top ? { top, bottom } : undefined;
}

/**
 * The rectangles to outline for a pointer. Neighboring columns with the same vertical range share one.
 *
 * @param {Canvas} canvas
 * @param {FramePointer} pointer
 * @param {string[]} ids of the nodes that it points at
 * @returns {Area[]}
 */
function joinNeighbors(canvas, pointer, ids) {
  const { layout, heads, nodes } = canvas;
  // The texts below a head can take its whole column.
  const halfWidth = pointer.kind === 'servers' ? layout.columnWidth / 2 : layout.entryWidth / 2 + PADDING * layout.unit;
  const columns = [...heads].filter(([id]) => ids.includes(id)).sort(([, a], [, b]) => a.x - b.x);
  /** @type {Area[]} */
  const areas = [];
  for (const [id, { x }] of columns) {
    const node = nodes.get(id);
    const span = node && spanOf(canvas, pointer, node);
    if (!span) continue;
    const before = areas.at(-1);
    const isNeighbor = before && x + halfWidth - before.right <= NEIGHBOR_DISTANCE * layout.columnWidth;
    if (isNeighbor && before.top === span.top && before.bottom === span.bottom) before.right = x + halfWidth;
    else areas.push({ ...span, left: x - halfWidth, right: x + halfWidth });
  }
  return areas;
}

/**
 * Paints the outline around a highlighted area.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {Area} area
 * @param {number} opacity
 */
function paintOutline(canvas, key, { left, right, top, bottom }, opacity) {
  // Like text, the line must not get too thin where a unit is small.
  const scale = smallFontSize(canvas.pen) / SMALL_TEXT;
  const box = {
    x: 0,
    y: 0,
    width: canvas.toUnits((right - left) / scale),
    height: canvas.toUnits((bottom - top) / scale),
  };
  canvas.add({
    key,
    layer: 'pointers',
    opacity,
    transform: canvas.transformAt(left, top, scale),
    content: `${box.width} ${box.height}`,
    draw: () => drawPointerFrame(box),
  });
}

/** @typedef {ReturnType<typeof findCopies>['tally'] & { opacity: number }} Tally */

/**
 * Paints the tag on top of an outline, at the first place where it covers no entry and no count.
 *
 * @param {Canvas} canvas
 * @param {Area[]} areas
 * @param {Tally} tally
 * @returns {boolean} whether there was such a place
 */
function paintTagAbove(canvas, areas, tally) {
  const { layout, pen, heads, nodes, animation } = canvas;
  const text = textsOf(pen).holders[tally.among](tally);
  const { width, height } = tagSize(text, smallFontSize(pen) * layout.unit);
  const [{ top }] = areas;

  // Entries that arrive later in the scene count, too, so that the tag need not make way for them.
  const reachesAbove = (/** @type {FrameNode} */ node) =>
    animation.entries.some((stored) => stored.node === node.id && rowY(layout, stored.entry.index) < top);
  // How wide an obstacle each column is at the height of the tag. With -Infinity, no distance is too close.
  const blockedWidth = (/** @type {FrameNode} */ node) => {
    if (statusBottom(canvas, node) > top - height) return WIDE_COUNT_SHARE * layout.columnWidth;
    return reachesAbove(node) ? layout.entryWidth : -Infinity;
  };
  const obstacles = [...nodes.values()].map((node) => ({ x: heads.get(node.id)?.x ?? 0, width: blockedWidth(node) }));
  const isFree = (/** @type {number} */ x) =>
    x - width / 2 >= canvas.margin &&
    x + width / 2 <= layout.width &&
    obstacles.every((other) => Math.abs(other.x - x) >= (width + other.width) / 2);

  const places = areas.flatMap(({ left, right }) => [(left + right) / 2, left + width / 2, right - width / 2]);
  const x = places.find(isFree);
  if (x !== undefined) paintTag(canvas, text, { x, y: top - height / 2 }, tally.opacity);
  return x !== undefined;
}

/**
 * Paints the tag below the columns. So far from its outline, it has to name the entry.
 *
 * @param {Canvas} canvas
 * @param {FramePointer} pointer
 * @param {Tally} tally
 * @returns {boolean} whether the stage has a line there
 */
function paintTagBelow(canvas, { first }, tally) {
  const { layout, pen } = canvas;
  const { note } = layout.footer;
  if (note.height === 0) return false;
  const text = textsOf(pen).entryHolders[tally.among]({ ...tally, index: first });
  paintTag(canvas, text, { x: layout.width / 2, y: middleOf(note) }, tally.opacity, pen.minFontSize);
  return true;
}

/**
 * Paints the tag with the number of copies, centered on a point.
 *
 * @param {Canvas} canvas
 * @param {string} text
 * @param {import('./curves.js').Point} middle
 * @param {number} opacity
 * @param {number} [size] of the text
 */
function paintTag(canvas, text, { x, y }, opacity, size = smallFontSize(canvas.pen)) {
  const draw = () => drawTag(text, size);
  canvas.add({
    key: 'tag copies',
    layer: 'pointers',
    opacity,
    transform: canvas.transformAt(x, y),
    content: `${text} ${size}`,
    draw,
  });
}
