// Times and durations among the values of claims, which the simulation writes as `1.5s`, `250ms` or `80us`.

/** @import { Value } from './messages.js' */

/**
 * @param {Value} time
 * @returns {number} microseconds, or NaN for any other value
 */
export function readMicros(time) {
  const [, amount, unit] = /^([\d.]+)([um]?s)$/.exec(`${time}`) ?? [];
  return Math.round(Number(amount) * ({ s: 1e6, ms: 1e3 }[unit] ?? 1));
}

/**
 * In whole milliseconds, unless it is shorter than one. Any other value stays as it is.
 *
 * @param {Value} time
 */
export function roundTime(time) {
  const micros = readMicros(time);
  if (Number.isNaN(micros) || micros < 1000) return time;
  const millis = Math.round(micros / 1000);
  return millis < 1000 ? `${millis}ms` : `${millis / 1000}s`;
}
