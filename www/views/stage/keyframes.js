// What moves in a series of pictures, with as few keyframes as possible.
//
// A piece is one SVG element that is visible for some time, and its tracks say how each attribute changes. A viewer
// interpolates between two keyframes, so the moments that it would compute anyway are left out.

import { lerp } from './curves.js';

/** @typedef {import('./picture.js').Picture} Picture */
/** @typedef {import('./picture.js').Mark} Mark */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {{ time: number, picture: Picture }} Sample */
/** @typedef {{ time: number, text: string }} Keyframe */

/**
 * @typedef {object} Piece
 * @property {Mark} mark as it was at first
 * @property {Shape[]} shapes
 * @property {{ from: number, until: number }[]} spans when it is there
 * @property {Map<string, Keyframe[]>} tracks `opacity`, `translate`, `scale`, `rotate`, and `0 d` for an attribute of
 *   the first shape
 */

const NUMBER = /-?\d*\.?\d+/g;
const numbersOf = (/** @type {string} */ text) => (text.match(NUMBER) ?? []).map(Number);

/** How far an interpolated value may be from the real one. A picture is about 800 pixels wide. */
const TOLERANCES = { translate: 0.4, rotate: 0.5, scale: 0.04, opacity: 0.03 };
/** The same for the attributes of a shape. In a mark with a transform they are in units of several pixels. */
const PIXEL_TOLERANCE = 0.8;
const UNIT_TOLERANCE = 0.08;

/**
 * Simplifies a series of samples with the Ramer–Douglas–Peucker algorithm. Returns the samples to keep, so that linear
 * interpolation reproduces all others within the tolerance.
 *
 * @param {{ time: number }[]} moments
 * @param {number[][]} values at each moment
 * @param {number} tolerance
 * @param {number} [first] index of a moment
 * @param {number} [last]
 * @returns {number[]} indices
 */
export function corners(moments, values, tolerance, first = 0, last = moments.length - 1) {
  let farthest = first;
  let largestError = tolerance;
  for (let i = first + 1; i < last; i++) {
    const share = (moments[i].time - moments[first].time) / (moments[last].time - moments[first].time);
    const errors = values[i].map((value, k) => Math.abs(value - lerp(values[first][k], values[last][k], share)));
    const error = Math.max(...errors);
    if (error > largestError) {
      farthest = i;
      largestError = error;
    }
  }
  if (farthest === first) return first === last ? [first] : [first, last];
  const before = corners(moments, values, tolerance, first, farthest);
  const after = corners(moments, values, tolerance, farthest, last);
  // Both halves include `farthest`.
  return [...before, ...after.slice(1)];
}

/**
 * The animatable values of a mark, by track name: its opacity, the parts of its transform, and the attributes of each
 * shape, which are prefixed with the shape's index.
 *
 * @param {Mark} mark
 * @param {Shape[]} shapes
 */
function valuesOf({ transform, opacity }, shapes) {
  /** @type {Record<string, string>} */
  const values = { opacity: String(opacity) };
  if (transform) {
    values.rotate = '0';
    for (const [, name, text] of transform.matchAll(/(\w+)\((.*?)\)/g)) values[name] = text;
  }
  shapes.forEach(([, attributes], i) => {
    for (const [name, value] of Object.entries(attributes)) {
      if (name !== 'class' && name !== 'transform') values[`${i} ${name}`] = String(value);
    }
  });
  return values;
}

/**
 * A key that two drawings of a mark share if they differ only in numbers, so that one can be animated into the other.
 *
 * @param {Mark} mark
 * @param {Shape[]} shapes
 */
const structureKey = ({ key, classes }, shapes) =>
  JSON.stringify([
    key,
    classes,
    shapes.map(([tag, attributes, text]) => [
      tag,
      text,
      attributes.class,
      attributes.transform,
      ...Object.entries(attributes).map(([name, value]) => `${name} ${String(value).replace(NUMBER, '0')}`),
    ]),
  ]);

/**
 * Adds a keyframe. A value that stays the same needs only two: its first and its last moment.
 *
 * @param {Keyframe[]} track
 * @param {number} time
 * @param {string} text
 */
function addKeyframe(track, time, text) {
  const [before, last] = track.slice(-2);
  if (last && before.text === text && last.text === text) last.time = time;
  else track.push({ time, text });
}

/**
 * Removes the keyframes that a viewer can interpolate. A track that does not move keeps a single one.
 *
 * @param {Piece} piece
 */
function simplifyTracks({ mark, tracks }) {
  const shapeTolerance = mark.transform ? UNIT_TOLERANCE : PIXEL_TOLERANCE;
  for (const [name, track] of tracks) {
    const numbers = track.map(({ text }) => numbersOf(text));
    const tolerance = TOLERANCES[/** @type {keyof typeof TOLERANCES} */ (name)] ?? shapeTolerance;
    const keyframes = corners(track, numbers, tolerance).map((i) => track[i]);
    const isStill = keyframes.every(({ text }) => text === track[0].text);
    tracks.set(name, isStill ? [track[0]] : keyframes);
  }
}

/**
 * Records that a piece is visible from one sample to the next.
 *
 * @param {Piece} piece
 * @param {Record<string, string>} values of its attributes in this sample
 * @param {{ from: number, until: number }} span
 * @param {{ wasVisible: boolean }} options whether it was in the previous sample too
 */
function extendPiece({ spans, tracks }, values, span, { wasVisible }) {
  if (wasVisible) spans[spans.length - 1].until = span.until;
  else spans.push(span);
  for (const [name, text] of Object.entries(values)) {
    const track = tracks.get(name) ?? [];
    tracks.set(name, track);
    // A piece that returns keeps its old value until just before that, and then jumps.
    if (!wasVisible && track.length > 0) addKeyframe(track, span.from - 1, track[track.length - 1].text);
    addKeyframe(track, span.from, text);
  }
}

/**
 * Turns a series of pictures into pieces. A mark starts another piece whenever more than its numbers change.
 *
 * @param {Sample[]} samples in the order of their time
 * @returns {Piece[]} from back to front in each layer
 */
export function findPieces(samples) {
  /** By `structureKey`. @type {Map<string, Piece>} */
  const pieces = new Map();
  /** The index of the last sample that had each piece. @type {Map<Piece, number>} */
  const lastSamples = new Map();
  /** The latest drawing of each mark, by key. @type {Map<string, { mark: Mark, shapes: Shape[], form: string }>} */
  const drawings = new Map();
  for (const [i, { time, picture }] of samples.entries()) {
    const until = samples[i + 1]?.time ?? Infinity;
    for (const mark of picture.marks) {
      let drawing = drawings.get(mark.key);
      if (drawing?.mark.content !== mark.content || drawing.mark.classes !== mark.classes) {
        const shapes = mark.draw();
        drawing = { mark, shapes, form: structureKey(mark, shapes) };
        drawings.set(mark.key, drawing);
      }
      const { shapes, form } = drawing;
      const piece = pieces.get(form) ?? { mark, shapes, spans: [], tracks: new Map() };
      pieces.set(form, piece);
      const wasVisible = lastSamples.get(piece) === i - 1;
      extendPiece(piece, valuesOf(mark, shapes), { from: time, until }, { wasVisible });
      lastSamples.set(piece, i);
    }
  }
  const allPieces = [...pieces.values()];
  for (const piece of allPieces) simplifyTracks(piece);
  // The pieces of one mark stay together, so that the mark keeps its place in the order from back to front.
  return [...drawings.keys()].flatMap((key) => allPieces.filter(({ mark }) => mark.key === key));
}
