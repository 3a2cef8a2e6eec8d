// What a step shows besides its arrows: events of the whole cluster, crashes, timeouts, and a dot on a lane.

import { timerName } from '../../core/model/protocol-words.js';
import { round, textWidth } from '../stage/text.js';
import { TEXT, TOP } from './canvas.js';
import { diagramTexts } from './texts.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./step-graph.js').Step} Step */

const CRASHES = ['crashed', 'write-torn', 'panicked'];
const BOLT = 'M2 -9L-5 2H0L-2 9L5 -2H0Z';
/** One tooth of the zigzag line of a violation, and its height. */
const ZIGZAG = 'l4 6l-4 6';
const ZIGZAG_HEIGHT = 12;
const MAX_WEDGE_HEIGHT = 14;
/** Lanes that are closer together than this have no room for the word "timeout" above a wedge. */
const MIN_LANE_FOR_TIMEOUT = 30;
const DOT_RADIUS = 3.5;
const SELECTED_DOT_RADIUS = 7;

/**
 * @param {Canvas} canvas
 * @param {Step} step
 */
export function paintStep(canvas, step) {
  for (const [i, event] of step.events.entries()) {
    const { who, kind, weight } = event;
    const key = `event ${step.number} ${i}`;
    if (!who) {
      if (weight === 'key') paintClusterEvent(canvas, step, event, key);
    } else if (CRASHES.includes(kind)) {
      const place = { x: canvas.x(step.x), y: canvas.y(who) };
      canvas.add({ layer: 'notes', key, classes: canvas.shade(who, step), ...place }, [
        ['path', { class: 'bolt', d: BOLT }],
      ]);
    } else if (kind === 'timer-fired' && !step.isQuiet) {
      paintTimeout(canvas, step, who, key);
    }
  }
  paintDots(canvas, step);
}

/**
 * An event that belongs to no lane, such as a partition, is a line across all lanes with a note on top. That of a
 * violation zigzags.
 *
 * @param {Canvas} canvas
 * @param {Step} step
 * @param {Step['events'][number]} event
 * @param {string} key
 */
function paintClusterEvent(canvas, step, { kind, landmark }, key) {
  const { width, tag } = canvas.options;
  const x = canvas.x(step.x);
  const height = canvas.floor - TOP;
  const isViolation = landmark === 'violation';
  const d = isViolation ? `M0 0${ZIGZAG.repeat(Math.floor(height / ZIGZAG_HEIGHT))}` : `M0 0v${height}`;
  const classes = isViolation ? 'violated' : 'outside';
  canvas.add({ layer: 'lanes', key, classes, x, y: TOP }, [['path', { class: 'across', d }]]);
  if (x >= canvas.gutter) {
    /** @type {Record<string, string>} */
    const labels = diagramTexts(tag).events;
    const text = labels[kind] ?? labels.other;
    const left = Math.min(Math.max(x - 4, canvas.gutter), width - textWidth(text, TEXT));
    canvas.addNote({ key: `${key} note`, classes, x: left, y: TOP / 2 }, text);
  }
  canvas.targets.push({ step, x1: x, y1: 0, x2: x, y2: TOP });
}

/**
 * A wedge above a lane, which narrows from the start of the main timer to the step in which it runs out.
 *
 * @param {Canvas} canvas
 * @param {Step} step
 * @param {string} id of the node
 * @param {string} key
 */
function paintTimeout(canvas, step, id, key) {
  // Only the main timer has a start.
  if (!step.timerStart) return;
  const { tag, vocabulary } = canvas.options;
  const x = canvas.x(step.x);
  const y = canvas.y(id);
  const length = round(x - canvas.x(step.timerStart.x));
  const height = Math.min(MAX_WEDGE_HEIGHT, round(canvas.laneHeight / 4));
  const d = `M0 -5H${-length}v${-height}Z`;
  canvas.add({ layer: 'lanes', key, classes: canvas.shade(id, step), x, y }, [['path', { class: 'wedge', d }]]);
  if (canvas.laneHeight < MIN_LANE_FOR_TIMEOUT) return;
  const timer = vocabulary.main_timer ?? '';
  const text = diagramTexts(tag).timeout({ timer: timerName(timer, tag), isElection: timer === 'election' });
  canvas.addNote({ key: `${key} note`, x: x - textWidth(text, TEXT) - 6, y: y - 17 }, text);
}

/**
 * Makes a step selectable on each of its lanes, and gives it a dot there if it is selected or nothing else marks it.
 *
 * @param {Canvas} canvas
 * @param {Step} step
 */
function paintDots(canvas, step) {
  const { showsHeartbeats, causes } = canvas.options;
  const isSelected = step === causes?.step;
  if (step.isQuiet && !showsHeartbeats && !isSelected) return;
  // An arrow marks its own ends, and a bolt a crash.
  const isMarked = step.arrow || step.sends || step.events.some(({ kind }) => CRASHES.includes(kind));
  const x = canvas.x(step.x);
  for (const id of step.who) {
    const y = canvas.y(id);
    canvas.targets.push({ step, x1: x, y1: y - 2, x2: x, y2: y + 2 });
    if (isMarked && !isSelected) continue;
    const classes = isSelected ? 'chosen' : canvas.shade(id, step);
    const r = isSelected ? SELECTED_DOT_RADIUS : DOT_RADIUS;
    canvas.add({ layer: 'arrows', key: `dot ${id} ${step.number}`, classes, x, y }, [['circle', { class: 'dot', r }]]);
  }
}
