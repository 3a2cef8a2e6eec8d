// Puts in the front page below its first heading; see tools/site/front-page.mjs.

import { loadOverviewStyles } from '../../core/widgets/styles.js';
import './footer.js';

/** @type {Promise<void> | undefined} */
let shown;

/** @param {Element} host */
async function load(host) {
  const address = new URL(`./front-${document.documentElement.lang}.json`, import.meta.url);
  const [response] = await Promise.all([fetch(address), loadOverviewStyles()]);
  host.innerHTML = await response.json();
}

/** @param {HTMLElement} front */
export function showRest(front) {
  shown ??= load(/** @type {Element} */ (front.querySelector('.overview'))).catch((error) => {
    // The next scrolling tries again.
    shown = undefined;
    throw error;
  });
  return shown;
}
