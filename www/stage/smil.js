// Writes a piece with its keyframes as SVG elements that move by themselves (SMIL animations). All browsers play them,
// also in an image. Safari cannot change the shape of a path with CSS.

import { element, escapeXml } from './to-svg.js';

/** @typedef {import('./keyframes.js').Piece} Piece */
/** @typedef {import('./keyframes.js').Keyframe} Keyframe */

/** In this order, a mark turns and grows around its own origin. */
const TRANSFORMS = ['translate', 'scale', 'rotate'];

/**
 * @param {string} tag
 * @param {Record<string, string>} attributes
 * @param {Keyframe[]} keyframes the first at time 0
 * @param {number} total milliseconds until everything repeats
 */
function animation(tag, attributes, keyframes, total) {
  const keyTimes = keyframes.map(({ time }) => Math.round((time / total) * 1e4) / 1e4).join(';');
  const values = keyframes.map(({ text }) => text).join(';');
  return element(tag, { ...attributes, dur: `${total / 1000}s`, repeatCount: 'indefinite', keyTimes, values }, '');
}

/**
 * Fills the time before the first and after the last keyframe.
 *
 * @param {Keyframe[]} track
 * @param {number} total
 */
const fill = (track, total) => [
  ...(track[0].time > 0 ? [{ time: 0, text: track[0].text }] : []),
  ...track,
  { time: total, text: track[track.length - 1].text },
];

/**
 * When a piece is there.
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
  return [...(spans[0].from > 0 ? [{ time: 0, text: 'none' }] : []), ...changes].filter(({ time }) => time < total);
}

/**
 * @param {Piece} piece
 * @param {number} total milliseconds until everything repeats
 * @param {string} mask the ID of that of the ground
 * @returns {string}
 */
export function drawPiece(piece, total, mask) {
  const { mark, shapes, tracks } = piece;
  const trackOf = (/** @type {string} */ name) => tracks.get(name) ?? [];
  const moves = (/** @type {string} */ name) => trackOf(name).length > 1;
  const animate = (/** @type {string} */ name, attributeName = name) =>
    moves(name) ? animation('animate', { attributeName }, fill(trackOf(name), total), total) : '';

  const content = shapes.map(([tag, attributes, text = ''], i) => {
    const animations = Object.keys(attributes).map((name) => animate(`${i} ${name}`, name));
    return element(tag, attributes, escapeXml(text) + animations.join(''));
  });
  content.push(animate('opacity'));
  const transforms = TRANSFORMS.filter((name) => moves(name) || (trackOf(name)[0]?.text ?? '0') !== '0');
  // One animation replaces the whole attribute, so each part needs one.
  if (transforms.some(moves)) {
    transforms.forEach((type, i) => {
      const attributes = { attributeName: 'transform', type, additive: i === 0 ? 'replace' : 'sum' };
      content.push(animation('animateTransform', attributes, fill(trackOf(type), total), total));
    });
  }
  const seen = visibility(piece, total);
  if (seen.length > 1) {
    content.push(animation('animate', { attributeName: 'display', calcMode: 'discrete' }, seen, total));
  }
  const attributes = {
    class: mark.classes,
    transform: transforms.map((name) => `${name}(${trackOf(name)[0].text})`).join(' '),
    opacity: trackOf('opacity')[0].text === '1' ? undefined : trackOf('opacity')[0].text,
  };
  const drawn = element('g', attributes, content.join(''));
  // Only the part of a rising entry that is in the ground is visible.
  return mark.classes.includes('rising') ? `<g mask="url(#${mask})">${drawn}</g>` : drawn;
}
