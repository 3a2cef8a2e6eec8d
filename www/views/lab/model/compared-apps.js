// Each cluster of a comparison has an app of its own. The panels find them here.

/** @typedef {import('../../../core/session/app.js').App} App */

/** The apps that run beside the first one. @type {WeakMap<App, App[]>} */
export const comparedApps = new WeakMap();

/** @param {App} first */
export const appsOnScreen = (first) => [first, ...(comparedApps.get(first) ?? [])];
