// The built-in diagrams of slides and lessons. They are markup, because the pages of the lessons are written without a
// browser. src/story/lecture/slide.rs has the same names.

import { element, escapeXml } from '../../views/stage/to-svg.js';
import { drawMajorities } from './majorities.js';
import { WIDTH } from './marks.js';
import { drawRoles } from './roles.js';
import { drawRpcs } from './rpcs.js';
import { diagramTexts } from './texts.js';

/** @import { SlideDiagram } from '../../core/model/types.js' */

/** @type {Record<SlideDiagram, (words: import('./marks.js').Words) => import('./marks.js').Drawing>} */
export const DIAGRAMS = { roles: drawRoles, rpcs: drawRpcs, majorities: drawMajorities };

/**
 * A diagram as a `<figure>`, which needs diagrams.css and core/styles/picture.css. A screen reader gets a list of
 * sentences in place of the picture, whose labels mean nothing without their positions.
 *
 * @param {SlideDiagram | undefined} name
 * @param {string} tag of a language
 * @returns {string} empty without a name
 */
export function diagramHtml(name, tag) {
  if (!name) return '';
  const words = diagramTexts(tag);
  const { height, groups, description } = DIAGRAMS[name](words);

  const attributes = { class: 'stage-marks', viewBox: `0 0 ${WIDTH} ${height}`, 'aria-hidden': 'true' };
  const picture = element('svg', attributes, groups.join(''));
  const items = description.map((sentence) => element('li', {}, escapeXml(sentence)));
  const list = element('ul', {}, items.join(''));
  return element('figure', { class: 'slide-diagram', 'aria-label': words[name].title }, picture + list);
}
