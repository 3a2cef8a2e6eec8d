// A picture of a scene as small JSON, so that another window or a later visit can show it again.

/**
 * Only `step` is required. The rest does not depend on the size of the figure.
 *
 * @typedef {object} Position
 * @property {number} step of the frame on screen
 * @property {number} [time] milliseconds since the start of the scene, or of `part`
 * @property {import('./animation.js').Shares} [carried]
 * @property {import('./animation.js').Part} [part]
 * @property {import('./flight-progress.js').Pins} [pins]
 * @property {boolean} [tellsEvent] whether the caption is that of the event on screen, and not that of the scene
 */

/** @param {unknown} value */
const isShare = (value) => typeof value === 'number' && value >= 0 && value <= 1;

/** @param {any} pin */
const isPin = (pin) => isShare(pin?.share) && Number.isFinite(pin.at);

/**
 * @param {unknown} record
 * @param {(value: unknown) => boolean} isValid
 */
const isRecordOf = (record, isValid) =>
  typeof record === 'object' && record !== null && Object.values(record).every(isValid);

/**
 * @param {import('./animation.js').Part} part
 * @param {number} frameCount
 */
function isPart(part, frameCount) {
  if (!Number.isInteger(part?.from) || !Number.isInteger(part.to)) return false;
  const { from, to, shares } = part;
  return from >= 0 && from <= to && to < frameCount && isRecordOf(shares, isShare);
}

/**
 * Whether a position, which may come from storage, describes a picture of a scene with so many frames.
 *
 * @param {Position} position
 * @param {number} frameCount
 */
export function describesPicture({ time, carried = {}, part, pins = {} }, frameCount) {
  const hasTime = Number.isFinite(time) && Number(time) >= 0;
  const partFits = part === undefined || isPart(part, frameCount);
  return hasTime && partFits && isRecordOf(carried, isShare) && isRecordOf(pins, isPin);
}
