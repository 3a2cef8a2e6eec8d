// Lists of names and sets of links, in German.

/** @import { Values } from '../phrases.js' */

/**
 * `a, b und c`, or `a sowie b` if an item has an "und" of its own.
 *
 * @param {Values[string]} list
 */
export function listed(list) {
  const items = /** @type {string[]} */ (list);
  if (items.length === 1) return items[0];
  const and = items.some((item) => item.includes(' und ')) ? 'sowie' : 'und';
  return `${items.slice(0, -1).join(', ')} ${and} ${items.at(-1)}`;
}

/** @param {Values} values */
export function describeLinks({ links }) {
  if (links === 'all') return 'auf allen Verbindungen';
  const [from, arrow, to] = String(links).split(/(->|--)/);
  return arrow === '->' ? `von ${from} nach ${to}` : `zwischen ${from} und ${to}`;
}
