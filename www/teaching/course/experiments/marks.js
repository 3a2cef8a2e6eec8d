// What the pictures of the experiments are made of. `x` is in percent of the width and `y` in pixels, so a picture fits
// any width and its text keeps its size.

const percent = (/** @type {number} */ x) => `"${Number(x.toFixed(1))}%"`;

/**
 * @param {string} kind its classes
 * @param {number} x
 * @param {number} y
 * @param {number} radius
 */
export const dot = (kind, x, y, radius) => `<circle class="${kind}" cx=${percent(x)} cy="${y}" r="${radius}"/>`;

/**
 * @param {string} kind
 * @param {number} x1
 * @param {number} y1
 * @param {number} x2
 * @param {number} y2
 */
export const line = (kind, x1, y1, x2, y2) =>
  `<line class="${kind}" x1=${percent(x1)} y1="${y1}" x2=${percent(x2)} y2="${y2}"/>`;

/**
 * @param {string} kind
 * @param {number} x
 * @param {number} y
 * @param {number} width
 * @param {number} height
 */
export const box = (kind, x, y, width, height) =>
  `<rect class="${kind}" x=${percent(x)} y="${y}" width=${percent(width)} height="${height}" rx="2"/>`;

/**
 * @param {string} kind
 * @param {number} x
 * @param {number} y
 * @param {string | number} text
 * @param {number} [dx] in pixels
 */
export const label = (kind, x, y, text, dx = 0) =>
  `<text class="${kind}" x=${percent(x)} y="${y}" dx="${dx}" dy=".35em">${text}</text>`;

/**
 * A label in the margin.
 *
 * @param {number} y
 * @param {string | number} text
 * @param {string} [kind]
 */
export const rowLabel = (y, text, kind = '') => label(`before ${kind}`, 0, y, text, -8);

/**
 * @param {number} ms
 * @param {string} tag of a language
 */
export const formatTime = (ms, tag) =>
  ms < 1000 ? `${Math.round(ms)}\u00a0ms` : `${(Math.round(ms / 100) / 10).toLocaleString(tag)}\u00a0s`;

/**
 * @param {number} share
 * @param {string} tag
 * @param {number} [digits]
 */
export const formatShare = (share, tag, digits = 0) =>
  share.toLocaleString(tag, { style: 'percent', maximumFractionDigits: digits });

/**
 * What a figure shows for one position of its sliders.
 *
 * @typedef {object} Shown
 * @property {string[]} marks
 * @property {string[]} values of the sliders, in words
 * @property {string} result
 * @property {string} scenario one of the runs
 */
