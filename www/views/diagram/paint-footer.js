// The footer below the lanes of the diagram: a solid chip for each commit, and under those the times.

import { epochClass } from '../../core/model/epoch-colors.js';
import { truncate } from '../../core/model/format.js';
import { frameEntry } from '../stage/frame.js';
import { round, textAt, textWidth } from '../stage/text.js';
import { localWords } from '../stage/words.js';
import { FOOTER, TEXT } from './canvas.js';
import { formatTime } from './describe.js';
import { diagramTexts } from './texts.js';

/** @typedef {import('./canvas.js').Canvas} Canvas */
/** @typedef {import('./step-graph.js').Step} Step */

const CHIP_HEIGHT = 18;
/** From the top of the footer down to a chip. */
const CHIP_TOP = 4;
const MAX_CHIP_LETTERS = 16;
/** From the top of the footer down to the baseline of the times. */
const TIMES_BASELINE = FOOTER - 6;
/** Steps that share one time get a bracket if they span this many pixels, and a longer text from this many on. */
const MIN_BRACKET = 24;
const WIDE_BRACKET = 110;
/** Round times are at least this many pixels apart. */
const MIN_TIME_SPACING = 60;

/**
 * @param {Canvas} canvas
 * @param {Step[]} steps those in view
 */
export function paintFooter(canvas, steps) {
  const { graph, camera, floor, gutter } = canvas;
  const { width, tag } = canvas.options;
  const words = diagramTexts(tag);
  // These two hide whatever reaches into the gutter or into the footer.
  canvas.add({ layer: 'cover', key: 'gutter' }, [['rect', { class: 'sky', width: gutter, height: floor }]]);
  canvas.add({ layer: 'cover', key: 'footer', y: floor }, [['rect', { class: 'footer-back', width, height: FOOTER }]]);

  const commits = graph.commits.filter(({ step }) => step.x >= camera.left && step.x <= camera.left + camera.span);
  for (const commit of commits) paintCommit(canvas, commit);
  const hasRoomForWord = commits.length === 0 || canvas.x(commits[0].step.x) > textWidth(words.committed, TEXT) + 10;
  if (hasRoomForWord && graph.commits.length > 0) {
    const word = textAt('footer-text start', words.committed, 0, 17, TEXT);
    canvas.add({ layer: 'footer', key: 'committed', x: 6, y: floor }, [word]);
  }

  const bracketedTimes = paintBrackets(canvas, steps);
  for (const step of steps) paintRoundTimes(canvas, step, bracketedTimes);
}

/**
 * `3: x=7`, or `3–5` for several entries.
 *
 * @param {import('./step-graph.js').Commit} commit
 * @param {string} tag of a language
 */
function commitText({ first, last, slot }, tag) {
  if (first < last) return `${first}–${last}`;
  return slot ? `${last}: ${truncate(localWords(frameEntry(slot), { tag }).text, MAX_CHIP_LETTERS)}` : String(last);
}

/**
 * A chip in the footer, with a line up to the node that committed. Without room for its text, the chip is a tick.
 *
 * @param {Canvas} canvas
 * @param {import('./step-graph.js').Commit} commit
 */
function paintCommit(canvas, commit) {
  const { step, last, slot } = commit;
  const { floor } = canvas;
  const x = canvas.x(step.x);
  const text = commitText(commit, canvas.options.tag);
  const width = round(textWidth(text, TEXT) + 6);
  // At the right edge, the chip moves left to stay in view.
  const shift = round(Math.min(0, canvas.options.width - x - width - 1));
  const middleY = floor + CHIP_TOP + CHIP_HEIGHT / 2;
  const hasRoom = canvas.claim(x + shift, middleY, width + 1);
  /** @type {import('../../core/widgets/svg.js').Shape[]} */
  const shapes = hasRoom
    ? [
        ['rect', { class: 'chip', x: shift, width, height: CHIP_HEIGHT, rx: 3 }],
        textAt('chip-text', text, round(shift + width / 2), 13, TEXT),
      ]
    : [['rect', { class: 'chip', y: CHIP_HEIGHT + 1, width: 2, height: 4 }]];
  const isInFuture = step.x > canvas.camera.now;
  const classes = `${epochClass(slot?.epoch)} ${isInFuture ? 'pale' : ''}`;
  canvas.add({ layer: 'footer', key: `commit ${last}`, classes, x, y: floor + CHIP_TOP }, shapes);

  const [node] = step.who;
  const y = canvas.y(node);
  canvas.add({ layer: 'lanes', key: `commit line ${last}`, classes: canvas.shade(node, step), x, y }, [
    ['path', { class: 'drop', d: `M0 0V${floor - y}` }],
  ]);
  canvas.targets.push({ step, x1: x, y1: middleY, x2: hasRoom ? x + width : x, y2: middleY });
}

/**
 * Writes a time at the bottom, if it has room.
 *
 * @param {Canvas} canvas
 * @param {string} key
 * @param {string} text
 * @param {number} x its middle, unless it would reach into the gutter
 */
function paintTime(canvas, key, text, x) {
  if (x < canvas.gutter) return;
  const y = canvas.floor + TIMES_BASELINE;
  const width = textWidth(text, TEXT) + 12;
  const middle = Math.max(x, canvas.gutter + width / 2);
  const hasRoom = canvas.claim(middle - width / 2, y, width);
  if (hasRoom) canvas.add({ layer: 'footer', key, x: middle, y }, [textAt('footer-text', text, 0, 0, TEXT)]);
}

/**
 * Steps that share one time are drawn apart (see step-graph.js). A bracket below them says that no time passes there.
 *
 * @param {Canvas} canvas
 * @param {Step[]} steps
 * @returns {Set<number>} the times that have a bracket
 */
function paintBrackets(canvas, steps) {
  const { width, tag } = canvas.options;
  /** The positions of the first and the last step at each time. @type {Map<number, { first: number, last: number }>} */
  const spans = new Map();
  for (const { at, x } of steps) spans.set(at, { first: spans.get(at)?.first ?? x, last: x });

  const bracketedTimes = new Set();
  const y = canvas.floor + TIMES_BASELINE - 13;
  for (const [time, { first, last }] of spans) {
    const left = Math.max(canvas.gutter, canvas.x(first));
    const right = Math.min(width, canvas.x(last));
    if (right - left < MIN_BRACKET) continue;
    const key = `instant ${time}`;
    const d = `M0 -3v3h${round(right - left)}v-3`;
    canvas.add({ layer: 'footer', key, x: left, y }, [['path', { class: 'bracket', d }]]);
    bracketedTimes.add(time);
    const text = right - left > WIDE_BRACKET ? diagramTexts(tag).allAt({ time: formatTime(time) }) : formatTime(time);
    paintTime(canvas, `${key} text`, text, (left + right) / 2);
  }
  return bracketedTimes;
}

/**
 * The smallest of 1, 2, 5, 10, 20, 50 and so on that is at least `minimum`.
 *
 * @param {number} minimum
 */
function roundInterval(minimum) {
  const power = 10 ** Math.floor(Math.log10(minimum));
  const factor = [1, 2, 5].find((each) => each * power >= minimum) ?? 10;
  return power * factor;
}

/**
 * Writes the round times between a step and the next one. Each such stretch has its own scale.
 *
 * @param {Canvas} canvas
 * @param {Step} step
 * @param {Set<number>} bracketedTimes which are written already
 */
function paintRoundTimes(canvas, step, bracketedTimes) {
  const { graph, camera } = canvas;
  const next = graph.step(step.number + 1);
  const isLast = next === step;
  // The length of a microsecond here, in positions.
  const stretch = isLast ? graph.pace.stretch : (next.x - step.x) / (next.at - step.at);
  const until = isLast ? step.at + (camera.end - step.x) / stretch + 1 : next.at;
  if (until === step.at) return;
  const interval = roundInterval(MIN_TIME_SPACING / canvas.scale / stretch);
  for (let time = Math.ceil(step.at / interval) * interval; time < until; time += interval) {
    const position = graph.position(time, step);
    const isInView = position >= camera.left && position <= camera.left + camera.span;
    if (isInView && !bracketedTimes.has(time)) paintTime(canvas, `time ${time}`, formatTime(time), canvas.x(position));
  }
}
