// The lanes of the diagram: a line for each client, and for each node a bar that changes with its role and its epoch.

import { epochClass } from '../../core/model/epoch-colors.js';
import { localName } from '../../core/model/names.js';
import { epochName, roleName } from '../../core/model/protocol-words.js';
import { joinItems } from '../../core/model/punctuation.js';
import { HEAD_RADIUS } from '../stage/layout.js';
import { drawClient, drawHead, headClass } from '../stage/shapes.js';
import { round, textAt, textWidth } from '../stage/text.js';
import { BASELINE, PEN, TEXT } from './canvas.js';
import { lastUpTo } from './step-graph.js';
import { diagramTexts } from './texts.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./step-graph.js').Period} Period */
/** @typedef {import('../../core/model/types.js').NodeCard} NodeCard */
/** @typedef {{ shade: string, x: number, width: number }} Segment a part of a lane on screen */

/** Half the height of a bar. Only a thick one has room for text. */
const THIN_BAR = 3;
const THICK_BAR = 8;
/** What a text inside a bar needs besides its own width. */
const BAR_PADDING = 6;
/** Lanes that are closer together than this have no room for notes between them. */
const MIN_LANE_FOR_NOTES = 28;

/**
 * Half the height of a node's bar. That of a leader or a candidate is thick, and that of a crashed node is a line.
 *
 * @param {NodeCard} card
 */
export function halfThickness({ up, node }) {
  if (!up) return 0;
  return node.mark === 'crown' || node.mark === 'seeking' ? THICK_BAR : THIN_BAR;
}

/**
 * The visible part of a lane between two positions. If a step is selected, the lane is pale after its last cause of
 * that step, so there can be two segments.
 *
 * @param {Canvas} canvas
 * @param {string} id
 * @param {number} from
 * @param {number} to
 * @returns {Segment[]}
 */
function visibleSegments(canvas, id, from, to) {
  const { causes, width } = canvas.options;
  const left = Math.max(canvas.gutter, canvas.x(from));
  const right = Math.min(width, canvas.x(to));
  const paleFrom = causes ? canvas.x(causes.upTo.get(id)?.x ?? -Infinity) : Infinity;
  const split = Math.min(right, Math.max(left, paleFrom));
  const segments = [
    { shade: '', x: left, width: round(split - left) },
    { shade: 'pale', x: split, width: round(right - split) },
  ];
  return segments.filter((segment) => segment.width > 0);
}

/**
 * @param {Canvas} canvas
 * @param {string} id
 */
export function paintClientLane(canvas, id) {
  const y = canvas.y(id);
  for (const { shade, x, width } of visibleSegments(canvas, id, 0, canvas.camera.end)) {
    canvas.add({ layer: 'lanes', key: `lane ${id} ${shade}`, classes: shade, x, y }, [
      ['path', { class: 'client-line', d: `M0 0h${width}` }],
    ]);
  }
  canvas.add({ layer: 'heads', key: `head ${id}`, x: canvas.gutter - 11, y, scale: 2.4 }, drawClient([''], 0, PEN));
  const name = textAt('lane-name end', canvas.clientName(id), 0, BASELINE, TEXT);
  canvas.add({ layer: 'heads', key: `name ${id}`, x: canvas.gutter - 20, y }, [name]);
}

/**
 * @param {Canvas} canvas
 * @param {Period[]} periods of one node
 */
export function paintNodeLane(canvas, periods) {
  const { now, end } = canvas.camera;
  for (const [i, period] of periods.entries()) paintPeriod(canvas, period, periods[i + 1]?.start.x ?? end);
  const atPlayhead = periods[lastUpTo(periods, ({ start }) => start.x, now)];
  paintHead(canvas, atPlayhead.card);
}

/**
 * The head of a node in the gutter, with its name.
 *
 * @param {Canvas} canvas
 * @param {NodeCard} card
 */
function paintHead(canvas, { id, name, up: isUp, paused: isPaused, node: { mark, epoch } }) {
  const { headRadius, options } = canvas;
  const { isDeposed = false, isBroken = false } = options.heads?.find((each) => each.id === id) ?? {};
  // The text on a head of the stage would be too small here, so the name is a mark of its own.
  const face = { name: '', mark, isUp, isPaused, isDeposed, isBroken };
  const classes = `head ${headClass(face)} ${epochClass(epoch)}`;
  const place = { layer: 'heads', x: canvas.gutter - headRadius - 7, y: canvas.y(id) };
  canvas.add(
    { ...place, key: `head ${id}`, classes, scale: headRadius / HEAD_RADIUS },
    drawHead(face, HEAD_RADIUS, PEN),
  );
  if (canvas.hasNamesBeside) {
    const text = textAt('lane-name end', localName(name, options.tag), round(-headRadius - 5), BASELINE, TEXT);
    canvas.add({ ...place, key: `name ${id}` }, [text]);
  } else {
    canvas.add({ ...place, key: `name ${id}`, classes }, [textAt('name', name, 0, 4.5, TEXT + 1)]);
  }
}

/**
 * The class that styles a bar.
 *
 * @param {NodeCard} card
 */
function barClass({ up, paused, node }) {
  if (!up) return 'stopped';
  return paused ? 'halted' : `is-${node.mark}`;
}

/**
 * The bar of a node for as long as its state stays the same, with the texts that name that state.
 *
 * @param {Canvas} canvas
 * @param {Period} period
 * @param {number} end the position at which it ends
 */
function paintPeriod(canvas, { start, card }, end) {
  const { tag, vocabulary } = canvas.options;
  const { id, node } = card;
  const segments = visibleSegments(canvas, id, start.x, end);
  if (segments.length === 0) return;

  const key = `lane ${id} ${start.number}`;
  const y = canvas.y(id);
  const half = halfThickness(card);
  for (const { shade, x, width } of segments) {
    const classes = `${barClass(card)} ${epochClass(node.epoch)} ${shade}`;
    /** @type {import('../../core/widgets/svg.js').Shape} */
    const bar = card.up
      ? ['rect', { class: 'bar', y: -half, width, height: 2 * half }]
      : ['path', { class: 'bar', d: `M0 0h${width}` }];
    canvas.add({ layer: 'lanes', key: `${key} ${shade}`, classes, x, y }, [bar]);
  }

  const word = epochName(vocabulary.epoch, tag);
  const epoch = node.epoch ? diagramTexts(tag).epoch({ word, number: node.epoch.text }).trim() : '';
  const widest = segments.reduce((a, b) => (a.width >= b.width ? a : b));
  const bar = { key, card, epoch, left: segments[0].x, widest };
  const textInside = paintTextInside(canvas, bar);
  // Each epoch is named once, and its color tells it on the other lanes.
  if (textInside.includes(epoch)) canvas.namedEpochs.add(epoch);
  const textAbove = paintTextAbove(canvas, bar);
  if (textAbove.includes(epoch)) canvas.namedEpochs.add(epoch);
}

/**
 * The visible part of the bar of one period.
 *
 * @typedef {object} Bar
 * @property {string} key
 * @property {NodeCard} card
 * @property {string} epoch such as `term 2`; empty if the protocol has none
 * @property {number} left
 * @property {Segment} widest of its one or two segments
 */

/**
 * Writes `leader, term 2` into a thick bar, or only the role if the bar is too short for both.
 *
 * @param {Canvas} canvas
 * @param {Bar} bar
 * @returns {string} the text that fits into the bar, or an empty one
 */
function paintTextInside(canvas, { key, card, epoch, widest }) {
  if (halfThickness(card) < THICK_BAR || card.paused) return '';
  const { tag } = canvas.options;
  const role = roleName(card.node.role, tag);
  const widthOf = (/** @type {string} */ text) => textWidth(text, TEXT) + BAR_PADDING;
  const roleAndEpoch = joinItems([role, epoch].filter(Boolean), tag);
  const text = [roleAndEpoch, role].find((each) => widthOf(each) < widest.width);
  if (!text) return '';
  const y = canvas.y(card.id);
  if (canvas.claim(widest.x, y, widthOf(text))) {
    const classes = widest.shade ? 'on-pale' : epochClass(card.node.epoch);
    canvas.add({ layer: 'notes', key: `${key} role`, classes, x: widest.x, y }, [
      textAt('bar-text start', text, 4, BASELINE, TEXT),
    ]);
  }
  return text;
}

/**
 * What to say above a bar: that its node is not running, or else an unusual role and an epoch that is new.
 *
 * @param {Canvas} canvas
 * @param {Bar} bar
 * @returns {string} empty if there is nothing to say, or if the bar is too short for it
 */
function chooseTextAbove({ options: { tag }, namedEpochs }, { card, epoch, widest }) {
  if (!card.up) return diagramTexts(tag).crashed;
  if (card.paused) return diagramTexts(tag).paused;
  const { mark, role } = card.node;
  const parts = [];
  const isUnusualRole = mark === 'passive' || mark === 'absent';
  // A name such as "learner 1" tells the role already.
  if (isUnusualRole && !card.name.startsWith(role)) parts.push(roleName(role, tag));
  if (!namedEpochs.has(epoch)) parts.push(epoch);
  const text = joinItems(parts.filter(Boolean), tag);
  return textWidth(text, TEXT) < widest.width ? text : '';
}

/**
 * @param {Canvas} canvas
 * @param {Bar} bar
 * @returns {string} the text that was written, or an empty one
 */
function paintTextAbove(canvas, bar) {
  const { key, card, left } = bar;
  const text = chooseTextAbove(canvas, bar);
  if (text === '' || canvas.laneHeight < MIN_LANE_FOR_NOTES) return '';
  // After a crash, the text leaves room for the bolt.
  const x = left + (card.up ? 3 : 9);
  const y = canvas.y(card.id) - halfThickness(card) - 8;
  const hasRoom = canvas.addNote({ key: `${key} state`, x, y }, text);
  return hasRoom ? text : '';
}
