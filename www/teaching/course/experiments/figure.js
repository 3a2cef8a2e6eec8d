// Redraws the figure of an experiment when a slider moves. tools/lessons/experiments.mjs bundles this with the results.

import { encodeLink } from '../../../core/session/share-link.js';
import { experiments } from './list.js';

/**
 * @param {HTMLElement} figure
 * @param {unknown} results
 * @param {string} tag of the lesson's language
 * @param {string} formatLine goes before the scenario in the link
 */
export function connectSliders(figure, results, tag, formatLine) {
  const show = experiments[figure.dataset.experiment ?? ''];
  const sliders = [...figure.querySelectorAll('input')];
  const [picture, result] = figure.querySelectorAll('.picture, .outcome');
  const link = /** @type {HTMLAnchorElement} */ (figure.querySelector('a'));
  let latest = '';
  const draw = async () => {
    const positions = sliders.map((slider) => slider.valueAsNumber);
    const shown = show(results, positions, tag);
    picture.innerHTML = shown.marks.join('');
    // A screen reader would repeat an unchanged sentence.
    if (result.textContent !== shown.result) result.textContent = shown.result;
    for (const [at, value] of figure.querySelectorAll('label b').entries()) {
      value.textContent = shown.values[at];
      sliders[at].setAttribute('aria-valuetext', shown.values[at]);
    }
    latest = shown.scenario;
    // The oldest browsers can neither write nor open such a link.
    const hash = await encodeLink(formatLine + latest).catch(() => '');
    if (latest !== shown.scenario) return;
    link.hash = hash;
    link.hidden = hash === '';
  };
  figure.addEventListener('input', draw);
  draw();
}
