// Decides when the front page loads what lies below its first heading, which must not take bandwidth from the cluster.

/** @param {HTMLElement} front */
function showFailure(front) {
  const heading = front.querySelector('.front-head');
  const sentence = Object.assign(document.createElement('p'), { textContent: heading?.getAttribute('data-failed') });
  // The style sheet of this part has probably failed, too.
  sentence.style.margin = 'var(--page-margin)';
  front.querySelector('.overview')?.replaceChildren(sentence);
}

/** @param {Promise<unknown>} started settles when the cluster has loaded */
export function loadFrontLater(started) {
  /** @type {HTMLElement | null} see tools/site/front-page.mjs */
  const front = document.querySelector('.front');
  const load = () => {
    // Other views hide it.
    if (!front?.offsetParent) return;
    import('./front-rest.js').then(({ showRest }) => showRest(front)).catch(() => showFailure(front));
  };
  started.then(load, load);
  addEventListener('scroll', load);
  front?.addEventListener('focusin', load);
}
