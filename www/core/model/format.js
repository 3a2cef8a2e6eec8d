// Numbers and names as text.

/**
 * A moment with three digits after the point, so that times in a column line up: `1.234 s`.
 *
 * @param {number} micros
 */
export const formatMoment = (micros) => `${(micros / 1e6).toFixed(3)} s`;

/**
 * A duration, as short as possible: `250 µs`, `12.3 ms`, `1.5 s`.
 *
 * @param {number} micros
 */
export function formatDuration(micros) {
  if (micros < 1000) return `${Math.round(micros)} µs`;
  if (micros < 1e6) return `${Number((micros / 1000).toFixed(micros < 1e5 ? 1 : 0))} ms`;
  return `${Number((micros / 1e6).toFixed(2))} s`;
}

/**
 * A count with its noun: `1 event`, `1,200 events`.
 *
 * @param {number} count
 * @param {string} noun
 */
export const formatCount = (count, noun) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

/**
 * `election-safety` as `election safety`.
 *
 * @param {string} name
 */
export const readableName = (name) => name.replaceAll('-', ' ');

/** @param {string} text */
export const capitalize = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * @param {string} text
 * @param {number} max
 */
export function truncate(text, max) {
  const letters = [...text];
  return letters.length > max ? `${letters.slice(0, max - 1).join('')}…` : text;
}
