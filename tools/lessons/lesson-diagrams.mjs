// Replaces each `<figure data-diagram="NAME"></figure>` of a lesson with that built-in diagram.
import { DIAGRAMS, diagramHtml } from '../../www/teaching/diagrams/diagrams.js';

const FIGURE = /<figure data-diagram="(.*?)"><\/figure>/g;

/**
 * @param {string} html of a lesson
 * @param {string} tag of its language
 */
export function addDiagrams(html, tag) {
  return html.replace(FIGURE, (_, name) => {
    const names = Object.keys(DIAGRAMS);
    if (!names.includes(name)) throw new Error(`There is no diagram “${name}”. Use one of ${names.join(', ')}.`);
    return diagramHtml(name, tag);
  });
}
