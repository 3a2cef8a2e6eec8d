// A configuration always names each of its servers, so a narrow place needs several lines for it.

/**
 * Spreads names evenly over at most `count` lines.
 *
 * @param {string[]} names
 * @param {number} count
 */
export function splitNames(names, count) {
  const perLine = Math.ceil(names.length / count);
  const lines = [];
  for (let at = 0; at < names.length; at += perLine) lines.push(names.slice(at, at + perLine).join(' '));
  return lines;
}
