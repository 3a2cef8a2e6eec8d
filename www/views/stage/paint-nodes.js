// Paints the middle of the picture: each node's head (the disc with its name) and election timer, and below that its
// role and its counts (tallies of votes or copies). In a membership change, two bands across the columns show the
// counts.

import { epochClass } from '../../core/model/epoch-colors.js';
import { changeAt } from './animation.js';
import { drawConfiguration, shownConfiguration } from './configurations.js';
import { clamp01 } from './curves.js';
import { shownVote } from './knowledge.js';
import { pointedIndex } from './pointers.js';
import {
  STATUS_SHARE,
  VOTER_GROUPS,
  countY,
  drawBand,
  drawCounts,
  drawHead,
  drawRole,
  drawTick,
  drawTimer,
  headClass,
} from './shapes.js';
import { smallFontSize } from './text.js';
import { timerAt } from './timers.js';
import { ROLE_CHANGE_MS } from './timing.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./curves.js').Point} Point */

/** A head swells by this share of its size when its node takes a new role. */
const SWELLING = 0.12;
/** The text of a count is at most this many columns wide. */
export const WIDE_COUNT_SHARE = 1.9;
/** The box of a question is this share of the radius right of and above the center of a head. */
const TICK_OFFSET = 0.8;

/**
 * Paints everything that belongs to the nodes, except for their logs and stores.
 *
 * @param {Canvas} canvas
 */
export function paintNodes(canvas) {
  const { animation, time, bandOwner } = canvas;
  for (const [id, track] of animation.nodes) {
    const head = canvas.heads.get(id);
    if (!head) continue;
    const change = changeAt(track, time);
    const node = change.value;
    paintHead(canvas, head, change);
    paintTick(canvas, head, id);
    paintStatus(canvas, head, node, node === bandOwner ? [] : node.counts);
    paintConfiguration(canvas, head, node);
  }
  if (bandOwner) paintBands(canvas, bandOwner.counts);
}

/**
 * Paints the head of a node, with the ring of its election timer if that runs. The head pulses when its role changes.
 *
 * @param {Canvas} canvas
 * @param {Point} head its center
 * @param {{ at: number, value: FrameNode, before: FrameNode }} change the last one of the node
 */
function paintHead(canvas, { x, y }, { at, value: node, before }) {
  const { time, layout } = canvas;
  const { id, name, isUp, isPaused, mark, epoch, isDeposed, isBroken } = node;
  const r = canvas.toUnits(layout.radius);
  const isNewRole = mark !== before.mark || isUp !== before.isUp;
  const scale = isNewRole ? 1 + SWELLING * Math.sin(Math.PI * clamp01((time - at) / ROLE_CHANGE_MS)) : 1;
  const transform = canvas.transformAt(x, y, scale);
  const timeLeft = timerAt(canvas.animation.timers.get(id) ?? [], time);
  if (timeLeft !== undefined) {
    canvas.add({
      key: `timer ${id}`,
      layer: 'paths',
      standsFor: `node ${id}`,
      transform,
      content: `${r} ${timeLeft.toFixed(3)}`,
      draw: () => drawTimer(r, timeLeft),
    });
  }
  canvas.add({
    key: `node ${id}`,
    layer: 'heads',
    thing: { kind: 'node', id },
    classes: `head ${headClass(node)} ${epochClass(epoch)}${isPaused ? ' paused' : ''}`,
    transform,
    content: [name, isUp, isPaused, mark, epoch?.text, isDeposed, isBroken, r].join(),
    draw: () => drawHead(node, r, canvas.pen),
  });
}

/**
 * Paints a checkbox on a node that a question offers as a choice.
 *
 * @param {Canvas} canvas
 * @param {Point} head
 * @param {string} id of the node
 */
function paintTick(canvas, { x, y }, id) {
  const tick = canvas.options.ticks?.get(id);
  if (!tick) return;
  const offset = TICK_OFFSET * canvas.layout.radius;
  canvas.add({
    key: `tick ${id}`,
    layer: 'clients',
    classes: `tick ${tick}`,
    transform: canvas.transformAt(x + offset, y - offset),
    content: tick,
    draw: () => drawTick(tick),
  });
}

/**
 * Paints the role of a node below its head, and its counts. A follower's vote, or the leader's nextIndex or matchIndex
 * for it, can take the place of the role.
 *
 * @param {Canvas} canvas
 * @param {Point} head
 * @param {FrameNode} node
 * @param {FrameNode['counts']} counts none if they are drawn as bands
 */
function paintStatus(canvas, head, node, counts) {
  const { layout, pen } = canvas;
  const width = canvas.toUnits(layout.columnWidth * STATUS_SHARE);
  const textWidth = counts.length === 1 ? canvas.toUnits(countTextWidth(canvas, head, node)) : width;
  const sizes = [width, textWidth, pen.configurationHeight];
  const vote = shownVote(node, [...canvas.nodes.values()]);
  const { role, isUp, isPaused, isDeposed, mark, repair } = node;
  const peerIndex = pointedIndex(canvas.frame, node.id) ?? (repair && { name: 'nextIndex', index: repair.next });
  canvas.add({
    key: `status ${node.id}`,
    layer: 'statuses',
    classes: 'status',
    transform: canvas.transformAt(head.x, head.y + layout.radius),
    content: JSON.stringify([role, isUp, isPaused, counts, isDeposed, mark, vote, peerIndex, sizes]),
    draw: () => [
      ...drawRole({ ...node, vote, peerIndex }, canvas.toUnits(layout.columnWidth), pen),
      ...drawCounts(counts, width, pen, textWidth),
    ],
  });
}

/**
 * Paints the cluster configuration that a node uses, below its role.
 *
 * @param {Canvas} canvas
 * @param {Point} head
 * @param {FrameNode} node
 */
function paintConfiguration(canvas, head, node) {
  const configuration = shownConfiguration(node, canvas.bandOwner);
  if (!configuration) return;
  const { layout, pen } = canvas;
  // Not rounded, because the lines must break exactly as the layout has counted them.
  const width = layout.columnWidth / layout.unit;
  const belowRole = 2.4 + smallFontSize(pen);
  canvas.add({
    key: `configuration ${node.id}`,
    layer: 'statuses',
    classes: 'status',
    transform: canvas.transformAt(head.x, head.y + layout.radius),
    content: JSON.stringify([configuration, width]),
    draw: () => drawConfiguration(configuration, belowRole, width, pen),
  });
}

/**
 * The width available for the text of a node's count, in pixels. It reaches into the neighboring columns, as far as the
 * edges of the stage and the counts of other nodes allow.
 *
 * @param {Canvas} canvas
 * @param {Point} head
 * @param {FrameNode} node
 */
function countTextWidth({ frame, heads, nodes, layout: { columnWidth, entryWidth, width } }, { x }, { id }) {
  // The text must not cross a highlight around a server, nor one above a neighbor's log.
  if (frame.pointers?.some(({ kind }) => kind === 'servers' || kind === 'nextIndex')) return entryWidth;

  const limits = [WIDE_COUNT_SHARE * columnWidth, 2 * x, 2 * (width - x)];
  for (const other of nodes.values()) {
    if (other.id === id) continue;
    const distance = Math.abs((heads.get(other.id)?.x ?? 0) - x);
    if (other.counts.length > 0) limits.push(distance * STATUS_SHARE);
  }
  // Columns that slide past each other come closer than a column is wide.
  return Math.max(columnWidth * STATUS_SHARE, Math.min(...limits));
}

/**
 * The two majorities of a membership change, each as a band across the columns of its voters.
 *
 * @param {Canvas} canvas
 * @param {FrameNode['counts']} counts of the old voters and of the new ones
 */
function paintBands(canvas, counts) {
  const { layout, pen } = canvas;
  const columns = [...canvas.heads].map(([id, { x }]) => ({ id, x: canvas.toUnits(x) }));
  columns.sort((a, b) => a.x - b.x);
  for (const [row, count] of counts.entries()) {
    canvas.add({
      key: `band ${row}`,
      layer: 'statuses',
      transform: canvas.transformAt(0, layout.headY + layout.radius + countY(row, counts.length, pen) * layout.unit),
      content: JSON.stringify([count, columns]),
      draw: () => drawBand(count, VOTER_GROUPS[row], columns, pen),
    });
  }
}
