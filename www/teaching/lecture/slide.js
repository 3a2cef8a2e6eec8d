// A slide of a lecture: a title, a few lines and perhaps a diagram. The projector and the phones draw it alike, with a
// room or without.

import { html, nothing } from 'lit-html';
import { withInlineCode } from './inline-code.js';

/** @import { SlideLine } from '../../core/model/types.js' */

/** No slide gets smaller letters, in percent of their usual size. One that is still too long scrolls. */
const SMALLEST = 30;

/**
 * Puts bullets that follow each other into one group. Every other line is a group of its own.
 *
 * @param {SlideLine[]} lines
 */
function groupBullets(lines) {
  /** @type {SlideLine[][]} */
  const groups = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (line.is_bullet && last?.[0].is_bullet) last.push(line);
    else groups.push([line]);
  }
  return groups;
}

/**
 * @param {object} slide
 * @param {string} slide.title
 * @param {SlideLine[]} slide.lines
 * @param {string} slide.diagram the result of `diagramHtml`, which is not imported here because a phone loads it late
 * @param {import('../../core/texts/languages.js').Language} language translates the slides of the shipped lectures
 */
export function slideTemplate({ title, lines, diagram }, { translate }) {
  const words = (/** @type {string} */ text) => withInlineCode(translate(text));
  const groupTemplate = (/** @type {SlideLine[]} */ group) => {
    if (!group[0].is_bullet) return html`<p>${words(group[0].text)}</p>`;
    return html`<ul>
      ${group.map(({ text }) => html`<li>${words(text)}</li>`)}
    </ul>`;
  };
  const layoutWithDiagram = lines.length > 0 ? 'columns' : 'diagram';
  return html`<article class="slide" data-layout=${diagram ? layoutWithDiagram : nothing}>
    ${title ? html`<h2>${words(title)}</h2>` : nothing}
    ${lines.length > 0 ? html`<div class="slide-lines">${groupBullets(lines).map(groupTemplate)}</div>` : nothing}
    ${diagram ? html`<div class="slide-picture" .innerHTML=${diagram}></div>` : nothing}
  </article>`;
}

/**
 * Makes the letters of a slide smaller until it fits.
 *
 * @param {Element} area contains the slide, if there is one
 */
export function fitSlide(area) {
  const slide = area.querySelector('.slide');
  if (!(slide instanceof HTMLElement)) return;
  for (let percent = 100; percent >= SMALLEST; percent -= 5) {
    slide.style.fontSize = `${percent}%`;
    if (slide.scrollHeight <= slide.clientHeight) return;
  }
}
