// What the diagrams are made of. Each function returns the markup of an SVG group. Lengths are in the stage's units.

import { ROLE_MARK } from '../../views/stage/role-marks.js';
import { drawHead, drawTimer, headClass } from '../../views/stage/shapes.js';
import { BASELINE, REGULAR_WIDTH, round, textAt, wrapText } from '../../views/stage/text.js';
import { element, escapeXml } from '../../views/stage/to-svg.js';

/** @import { Shape } from '../../views/stage/text.js' */

/** @typedef {ReturnType<typeof import('./texts.js').diagramTexts>} Words */
/** @typedef {{ height: number, groups: string[], description: string[] }} Drawing */
/** @typedef {{ x: number, y: number, width: number, height: number }} Box with its upper left corner */
/** @typedef {[x: number, y: number]} Point */

/** Every diagram is this wide, so that its text is legible on a phone as well as on half of a slide. */
export const WIDTH = 124;
export const TEXT_SIZE = 4.6;
export const HEAD_RADIUS = 7.4;

/** A long translation gets smaller letters, down to this size. */
const MIN_TEXT_SIZE = 3;
const LINE_HEIGHT = 1.15;
const ARROW_TIP = 'M0 0l-3 -1.5v3z';
/** The share of its time that every election timer has left. */
const TIME_LEFT = 0.7;

/**
 * @param {string} classes
 * @param {Shape[]} shapes
 * @param {string} [transform]
 */
export function group(classes, shapes, transform) {
  const content = shapes.map(([tag, attributes, text = '']) => element(tag, attributes, escapeXml(text)));
  return element('g', { class: classes, transform }, content.join(''));
}

/**
 * @param {string} className
 * @param {Box} box
 */
export const panel = (className, box) => group('', [['rect', { class: className, ...box, rx: 2 }]]);

/**
 * A server as the stage draws it. Without a term, it stands for any server in that role.
 *
 * @param {{ role: keyof typeof ROLE_MARK, name?: string, term?: number, isUp?: boolean }} state
 * @param {{ x: number, y: number, scale?: number }} center
 * @param {Words} words
 */
export function server({ role, name = '', term, isUp = true }, { x, y, scale = 1 }, words) {
  const epoch = term === undefined ? undefined : { number: term, text: String(term) };
  const node = { name, isUp, epoch, mark: ROLE_MARK[role], isPaused: false, isDeposed: false, isBroken: false };
  const head = drawHead(node, HEAD_RADIUS, { epochWord: words.term, minFontSize: 4 });
  const timer = isUp && role !== 'leader' ? drawTimer(HEAD_RADIUS, TIME_LEFT) : [];
  const classes = `head ${headClass(node)} epoch-${term ?? 1}`;
  return group(classes, [...timer, ...head], `translate(${x} ${y}) scale(${scale})`);
}

/**
 * A line through the points, with a tip at the last one.
 *
 * @param {Point[]} points
 */
export function arrow(...points) {
  const [[fromX, fromY], [x, y]] = points.slice(-2);
  const degrees = round((Math.atan2(y - fromY, x - fromX) * 180) / Math.PI);
  return group('', [
    ['path', { class: 'wire', d: `M${points.join('L')}` }],
    ['path', { class: 'arrow-tip', d: ARROW_TIP, transform: `translate(${x} ${y}) rotate(${degrees})` }],
  ]);
}

/**
 * Breaks a text into lines, at the largest size at which all of it fits.
 *
 * @param {string} text
 * @param {{ width: number, height: number }} room
 */
function fitLines(text, { width, height }) {
  let size = TEXT_SIZE;
  for (; size > MIN_TEXT_SIZE; size = round(size - 0.1)) {
    const lines = wrapText(text, size, width);
    const cutsWord = lines.some((line) => line.includes('…'));
    const isTooTall = lines.length * LINE_HEIGHT * size > height;
    if (!cutsWord && !isTooTall) break;
  }
  return { lines: wrapText(text, size, width), size };
}

/**
 * A text that is centered vertically in a box.
 *
 * @param {string} text
 * @param {Box} box
 * @param {{ align?: 'start' | 'middle' | 'end', tone?: 'strong' | 'quiet' }} [style]
 */
export function paragraph(text, box, { align = 'start', tone } = {}) {
  // Widths are estimated for bold letters.
  const width = tone === 'strong' ? box.width : box.width / REGULAR_WIDTH;
  const { lines, size } = fitLines(text, { width, height: box.height });

  const x = box.x + { start: 0, middle: box.width / 2, end: box.width }[align];
  const step = LINE_HEIGHT * size;
  const firstY = box.y + box.height / 2 - ((lines.length - 1) * step) / 2 + BASELINE * size;
  const shapes = lines.map((line, at) => textAt(align, line, x, firstY + at * step, size));
  return group(tone ? `is-${tone}` : '', shapes);
}
