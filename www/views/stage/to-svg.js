// A picture as the text of an SVG element, for pages that must show it before any script runs.

import { showControls } from '../../core/model/control-characters.js';
import { LAYERS } from './picture.js';

/** @typedef {import('./picture.js').Picture} Picture */

/** @type {Record<string, string>} */
const ENTITIES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** Makes a value safe as text or inside double quotes. Control characters, which XML forbids, become visible. */
export const escapeXml = (/** @type {unknown} */ value) =>
  showControls(String(value)).replace(/[&<>"]/g, (character) => ENTITIES[character]);

/**
 * @param {string} tag
 * @param {Record<string, unknown>} attributes empty ones are left out
 * @param {string} content as markup, which is not escaped
 */
export function element(tag, attributes, content) {
  const set = Object.entries(attributes).filter(([, value]) => value !== '' && value !== undefined);
  const start = `<${tag}${set.map(([name, value]) => ` ${name}="${escapeXml(value)}"`).join('')}`;
  return content === '' ? `${start}/>` : `${start}>${content}</${tag}>`;
}

/**
 * More attributes for a mark or for a shape in it, by the tags and classes that lead to it.
 *
 * @typedef {(...path: string[]) => Record<string, string>} Paint
 */

/**
 * A mark as the markup of an SVG group with its shapes.
 *
 * @param {import('./picture.js').Mark} mark
 * @param {Paint} paint
 */
function drawMark({ classes, transform, opacity, draw }, paint) {
  const group = `g ${classes}`;
  const shapes = draw().map(([tag, attributes, text]) => {
    const styles = paint(group, `${tag} ${attributes.class ?? ''}`);
    return element(tag, { ...attributes, ...styles }, escapeXml(text ?? ''));
  });
  const attributes = { class: classes, transform, opacity: opacity === 1 ? undefined : opacity, ...paint(group) };
  return element('g', attributes, shapes.join(''));
}

/**
 * The marks of a picture from back to front, as the content of an SVG element.
 *
 * @param {Picture} picture
 * @param {Paint} [paint]
 */
export function drawMarks({ marks }, paint = () => ({})) {
  const backToFront = LAYERS.flatMap((layer) => marks.filter((mark) => mark.layer === layer));
  return backToFront.map((mark) => drawMark(mark, paint)).join('');
}
