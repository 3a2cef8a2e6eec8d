// The diagram as an SVG file that needs nothing else. Its colors are attributes, so every program shows it alike.

import { oneLine } from '../../core/model/control-characters.js';
import { plainStyles } from '../stage/plain-styles.js';
import { splitAtBreaks, textAt, textWidth } from '../stage/text.js';
import { drawMarks, element, escapeXml } from '../stage/to-svg.js';
import { LAYERS } from './picture.js';

const TEXT = 13;
const LINE = 18;

/**
 * A word in parts that fit into a line.
 *
 * @param {string} word
 * @param {number} width
 * @param {number} size
 */
const splitWord = (word, width, size) =>
  textWidth(word, size) <= width
    ? [word]
    : (word.match(new RegExp(`.{1,${Math.max(1, Math.floor(width / size))}}`, 'gu')) ?? []);

/**
 * @param {string} text
 * @param {number} width
 * @param {number} [size] of the letters
 */
export function breakLines(text, width, size = TEXT) {
  const lines = [''];
  for (const word of splitAtBreaks(text)) {
    const longer = `${lines.at(-1)}${word}`.trim();
    if (textWidth(longer, size) <= width) lines[lines.length - 1] = longer;
    else lines.push(...splitWord(word.trimStart(), width, size));
  }
  return lines.filter(Boolean);
}

/**
 * @param {import('./canvas.js').Mark[]} marks
 * @param {{ width: number, height: number }} size
 * @param {{ title: string, caption: string, css: string }} options `css` is the text of
 *   views/diagram/styles/diagram-file.css
 */
export function diagramFile(marks, { width, height }, { title, caption, css }) {
  const lines = breakLines(oneLine(caption), width - 16);
  const top = lines.length * LINE + 6;
  const stylesOf = plainStyles(css);
  const paint = (/** @type {string[]} */ ...path) => stylesOf(['svg playground', 'g stage space-time', ...path]);
  const draw = () => lines.map((line, i) => textAt('lane-name start', line, 8, (i + 1) * LINE - top, TEXT));
  // A file has no moment, so neither a playhead nor a pale future.
  const all = [...LAYERS.flatMap((layer) => marks.filter((mark) => mark.layer === layer)), { classes: '', draw }]
    .filter((mark) => !('key' in mark) || !['playhead', 'future'].includes(mark.key))
    .map((mark) => ({ ...mark, layer: 'messages' }));
  const size = { width: Math.round(width), height: Math.round(height + top) };
  const sky = element('rect', { y: -top, ...size, ...paint('rect sky') }, '');
  return element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', role: 'img', ...size, viewBox: `0 ${-top} ${size.width} ${size.height}` },
    `<title>${escapeXml(title)}</title>${element('g', paint(), sky + drawMarks(/** @type {any} */ ({ marks: all }), paint))}`,
  );
}
