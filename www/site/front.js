// Decides when the front page loads what lies below its first heading, which must not take bandwidth from the cluster.

/** @param {Promise<unknown>} started settles when the cluster has loaded */
export function loadFrontLater(started) {
  /** @type {HTMLElement | null} see tools/site/front-page.mjs */
  const front = document.querySelector('.front');
  const load = () => {
    // Other views hide it.
    if (front?.offsetParent) import('./front-rest.js').then(({ showRest }) => showRest(front)).catch(() => {});
  };
  started.then(load, load);
  addEventListener('scroll', load);
  front?.addEventListener('focusin', load);
}
