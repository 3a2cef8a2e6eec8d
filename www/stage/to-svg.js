// A picture as the text of an SVG element, for pages that must show it before any script runs.

import { showControls } from '../model/control-characters.js';
import { LAYERS } from './picture.js';

/** @typedef {import('./picture.js').Picture} Picture */

/** @type {Record<string, string>} */
const ENTITIES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
export const escapeXml = (/** @type {unknown} */ value) =>
  showControls(String(value)).replace(/[&<>"]/g, (character) => ENTITIES[character]);

/**
 * @param {string} tag
 * @param {Record<string, unknown>} attributes empty ones are left out
 * @param {string} content
 */
export function element(tag, attributes, content) {
  const set = Object.entries(attributes).filter(([, value]) => value !== '' && value !== undefined);
  const start = `<${tag}${set.map(([name, value]) => ` ${name}="${escapeXml(value)}"`).join('')}`;
  return content === '' ? `${start}/>` : `${start}>${content}</${tag}>`;
}

/**
 * The content of an SVG element.
 *
 * @param {Picture} picture
 * @param {(...path: string[]) => Record<string, string>} [paint] more attributes for a mark or a shape in it, by their
 *   tags and classes
 */
export const drawMarks = ({ marks }, paint = () => ({})) =>
  LAYERS.flatMap((layer) => marks.filter((mark) => mark.layer === layer))
    .map((mark) => {
      const group = `g ${mark.classes}`;
      const shapes = mark
        .draw()
        .map(([tag, attributes, text]) =>
          element(tag, { ...attributes, ...paint(group, `${tag} ${attributes.class ?? ''}`) }, escapeXml(text ?? '')),
        );
      const opacity = mark.opacity === 1 ? undefined : mark.opacity;
      return element(
        'g',
        { class: mark.classes, transform: mark.transform, opacity, ...paint(group) },
        shapes.join(''),
      );
    })
    .join('');

/**
 * @param {Picture} picture
 * @param {{ width: number, height: number }} size
 * @param {string} className
 */
export function toSvg(picture, { width, height }, className) {
  const attributes = { class: className, viewBox: `0 0 ${width} ${height}`, preserveAspectRatio: 'xMidYMax' };
  return element('svg', attributes, drawMarks(picture));
}
