// What moves in a series of pictures, with as few keyframes as possible.
//
// Each piece is one element that is there for some time. Its tracks say how each attribute changes. Between two
// keyframes a program that shows the file interpolates, so moments that it would compute anyway are left out.

import { mix } from './curves.js';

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

/**
 * How much a value may differ from the real one. A picture is about 800 wide, and lengths in a mark are larger on
 * screen.
 */
const TOLERANCES = { translate: 0.4, rotate: 0.5, scale: 0.04, opacity: 0.03 };
const IN_PICTURE = 0.8;
const IN_MARK = 0.08;

/**
 * The moments at which a movement changes its direction: all others lie between them on a line, or nearly so (the
 * algorithm of Ramer, Douglas and Peucker).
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
  let distance = tolerance;
  for (let i = first + 1; i < last; i++) {
    const share = (moments[i].time - moments[first].time) / (moments[last].time - moments[first].time);
    const away = values[i].map((value, k) => Math.abs(value - mix(values[first][k], values[last][k], share)));
    if (Math.max(...away) > distance) [farthest, distance] = [i, Math.max(...away)];
  }
  if (farthest === first) return first === last ? [first] : [first, last];
  const before = corners(moments, values, tolerance, first, farthest);
  return [...before, ...corners(moments, values, tolerance, farthest, last).slice(1)];
}

/**
 * The attributes of a mark and its shapes whose numbers can change.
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
 * Equal for shapes that differ only in numbers.
 *
 * @param {Mark} mark
 * @param {Shape[]} shapes
 */
const formOf = ({ key, classes }, shapes) =>
  JSON.stringify([
    ...[key, classes],
    shapes.map(([tag, attributes, text]) => [
      ...[tag, text, attributes.class, attributes.transform],
      ...Object.entries(attributes).map(([name, value]) => `${name} ${String(value).replace(NUMBER, '0')}`),
    ]),
  ]);

/**
 * Adds a keyframe. A value that stays needs only two.
 *
 * @param {Keyframe[]} track
 * @param {number} time
 * @param {string} text
 */
function add(track, time, text) {
  const [before, last] = track.slice(-2);
  if (last && before.text === text && last.text === text) last.time = time;
  else track.push({ time, text });
}

/**
 * @param {Sample[]} samples in the order of their time
 * @returns {Piece[]} from back to front in each layer
 */
export function findPieces(samples) {
  /** @type {Map<string, Piece & { last: number }>} */
  const pieces = new Map();
  /** What was drawn last for each mark. @type {Map<string, { mark: Mark, shapes: Shape[], form: string }>} */
  const drawn = new Map();
  samples.forEach(({ time, picture }, at) => {
    const until = samples[at + 1]?.time ?? Infinity;
    for (const mark of picture.marks) {
      let known = drawn.get(mark.key);
      if (known?.mark.content !== mark.content || known.mark.classes !== mark.classes) {
        const shapes = mark.draw();
        known = { mark, shapes, form: formOf(mark, shapes) };
        drawn.set(mark.key, known);
      }
      const { shapes, form } = known;
      /** @type {Piece & { last: number }} */
      const piece = pieces.get(form) ?? { mark, shapes, spans: [], tracks: new Map(), last: -1 };
      pieces.set(form, piece);
      const isNew = piece.last !== at - 1 || piece.spans.length === 0;
      if (isNew) piece.spans.push({ from: time, until });
      else piece.spans[piece.spans.length - 1].until = until;
      piece.last = at;
      for (const [name, text] of Object.entries(valuesOf(mark, shapes))) {
        const track = piece.tracks.get(name) ?? [];
        piece.tracks.set(name, track);
        // While it was away, it went nowhere.
        if (isNew && track.length > 0) add(track, time - 1, track[track.length - 1].text);
        add(track, time, text);
      }
    }
  });
  for (const { mark, tracks } of pieces.values()) {
    const inShape = mark.transform ? IN_MARK : IN_PICTURE;
    for (const [name, track] of tracks) {
      const numbers = track.map(({ text }) => numbersOf(text));
      const tolerance = TOLERANCES[/** @type {keyof typeof TOLERANCES} */ (name)] ?? inShape;
      const keyframes = corners(track, numbers, tolerance).map((i) => track[i]);
      const isStill = keyframes.every(({ text }) => text === track[0].text);
      tracks.set(name, isStill ? [track[0]] : keyframes);
    }
  }
  // What belongs to the same mark has the same place between the others.
  return [...drawn.keys()].flatMap((key) => [...pieces.values()].filter(({ mark }) => mark.key === key));
}
