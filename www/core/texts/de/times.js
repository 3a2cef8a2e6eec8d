// Times and durations in the German answers to "Why?".

import { readMicros } from '../phrases.js';

/**
 * In whole milliseconds, unless it is shorter than one.
 *
 * @param {import('../phrases.js').Values[string]} time
 */
export function rounded(time) {
  const micros = readMicros(time);
  if (Number.isNaN(micros) || micros < 1000) return `${time}`;
  const millis = Math.round(micros / 1000);
  return millis < 1000 ? `${millis}ms` : `${millis / 1000}s`;
}
