// Each cluster of a comparison has an app of its own. The panels find them here.

/** @typedef {import('../../../core/session/app.js').App} App */

/** @param {App} first */
export function appsOnScreen(first) {
  const comparison = /** @type {import('./comparison.js').Comparison | undefined} */ (first.player.comparison);
  return [first, ...(comparison?.apps ?? [])];
}
