// Writes a piece (a group of SVG shapes with keyframes; see keyframes.js) as elements that move by themselves: SMIL
// animations. All browsers play them, even in an image. Safari cannot change the shape of a path with CSS.

import { element, escapeXml } from './to-svg.js';

/** @typedef {import('./keyframes.js').Piece} Piece */
/** @typedef {import('./keyframes.js').Keyframe} Keyframe */

/** In this order, a mark turns and grows around its own origin. */
const TRANSFORMS = ['translate', 'scale', 'rotate'];

/**
 * An element such as `<animate>` that runs through keyframes, again and again.
 *
 * @param {string} tag
 * @param {Record<string, string>} attributes
 * @param {Keyframe[]} keyframes the first at time 0
 * @param {number} total milliseconds until everything repeats
 */
function animationElement(tag, attributes, keyframes, total) {
  // SMIL wants shares of the duration. Four decimals keep the file small.
  const keyTimes = keyframes.map(({ time }) => Math.round((time / total) * 1e4) / 1e4).join(';');
  const values = keyframes.map(({ text }) => text).join(';');
  return element(tag, { ...attributes, dur: `${total / 1000}s`, repeatCount: 'indefinite', keyTimes, values }, '');
}

/**
 * Holds the first and the last value, because an interpolated SMIL animation needs keyframes at its start and its end.
 *
 * @param {Keyframe[]} track
 * @param {number} total
 */
const padTrack = (track, total) => [
  ...(track[0].time > 0 ? [{ time: 0, text: track[0].text }] : []),
  ...track,
  { time: total, text: track[track.length - 1].text },
];

/**
 * The keyframes of a piece's `display`. There is only one if it is always visible.
 *
 * @param {Piece} piece
 * @param {number} total
 * @returns {Keyframe[]}
 */
function visibility({ spans }, total) {
  const changes = spans.flatMap(({ from, until }) => [
    { time: from, text: 'inline' },
    { time: until, text: 'none' },
  ]);
  if (spans[0].from > 0) changes.unshift({ time: 0, text: 'none' });
  return changes.filter(({ time }) => time < total);
}

/**
 * A piece as a group with the first values of its attributes, and an animation for each attribute that changes.
 *
 * @param {Piece} piece
 * @param {number} total milliseconds until everything repeats
 * @returns {string}
 */
export function drawPiece(piece, total) {
  const { mark, shapes, tracks } = piece;
  const trackOf = (/** @type {string} */ name) => tracks.get(name) ?? [];
  const moves = (/** @type {string} */ name) => trackOf(name).length > 1;
  const animate = (/** @type {string} */ name, attributeName = name) =>
    moves(name) ? animationElement('animate', { attributeName }, padTrack(trackOf(name), total), total) : '';

  const content = shapes.map(([tag, attributes, text = ''], i) => {
    const animations = Object.keys(attributes).map((name) => animate(`${i} ${name}`, name));
    return element(tag, attributes, escapeXml(text) + animations.join(''));
  });
  content.push(animate('opacity'));

  // A part of the transform that is missing or always 0, as most rotations are, is left out.
  const firstValue = (/** @type {string} */ name) => trackOf(name)[0]?.text ?? '0';
  const transforms = TRANSFORMS.filter((name) => moves(name) || firstValue(name) !== '0');
  // One animation replaces the whole attribute, so each part needs one.
  if (transforms.some(moves)) {
    transforms.forEach((type, i) => {
      const attributes = { attributeName: 'transform', type, additive: i === 0 ? 'replace' : 'sum' };
      content.push(animationElement('animateTransform', attributes, padTrack(trackOf(type), total), total));
    });
  }

  const display = visibility(piece, total);
  if (display.length > 1) {
    content.push(animationElement('animate', { attributeName: 'display', calcMode: 'discrete' }, display, total));
  }
  const attributes = {
    class: mark.classes,
    transform: transforms.map((name) => `${name}(${firstValue(name)})`).join(' '),
    opacity: firstValue('opacity') === '1' ? undefined : firstValue('opacity'),
  };
  return element('g', attributes, content.join(''));
}
