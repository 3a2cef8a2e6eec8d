// Names the functions of a wasm module so that `wasm-opt --reorder-functions-by-name` puts similar ones next to each
// other. gzip looks back only 32 KB, so it finds the copies of a generic function only if they are close.
//
//   node tools/bundle/function-order.mjs FILE    FILE has no names yet, and its most used functions come first
import { appendFileSync, readFileSync } from 'node:fs';

const CODE_SECTION = 10;
const FUNCTION_NAMES = 1;
/** A call of one of the first functions has an index of one byte, so these keep their place. */
const SHORT_INDICES = 128;

// Functions are similar if they share pieces. These numbers gave the smallest packages.
const PIECE_BYTES = 6;
/** A piece in more functions says little about them, and would take most of the time. */
const MAX_OWNERS = 200;
/** After so many bytes of other code, a piece is worth 1/e of what it was. */
const FADING_BYTES = 16_000;
/** Added to the worth of each function, so that a tiny one does not win with a few pieces. */
const BASE_WORTH = 20;

/** @typedef {{ owners: number[], worth: number, freshness: number }} Piece */

/**
 * @param {Buffer} wasm
 * @returns {Buffer[]} the code of each function
 */
function readFunctions(wasm) {
  let at = 8;
  const readNumber = () => {
    let number = 0;
    for (let shift = 0; ; shift += 7) {
      number |= (wasm[at] & 127) << shift;
      if (wasm[at++] < 128) return number;
    }
  };
  const readSized = () => {
    const size = readNumber();
    at += size;
    return wasm.subarray(at - size, at);
  };
  while (readNumber() !== CODE_SECTION) readSized();
  // The size of the section.
  readNumber();
  return Array.from({ length: readNumber() }, readSized);
}

/**
 * @param {Buffer[]} functions
 * @returns {Piece[][]} for each function, the pieces that it shares with others
 */
function findSharedPieces(functions) {
  /** @type {Map<number, number[]>} */
  const ownersOf = new Map();
  for (const [index, code] of functions.entries()) {
    for (let at = 0; at + PIECE_BYTES <= code.length; at += 1) {
      const bytes = code.readUIntLE(at, PIECE_BYTES);
      const owners = ownersOf.get(bytes);
      if (!owners) ownersOf.set(bytes, [index]);
      else if (owners.at(-1) !== index) owners.push(index);
    }
  }
  /** @type {Piece[][]} */
  const pieces = functions.map(() => []);
  for (const owners of ownersOf.values()) {
    if (owners.length < 2 || owners.length > MAX_OWNERS) continue;
    const piece = { owners, worth: 1 / Math.sqrt(owners.length), freshness: 0 };
    for (const owner of owners) pieces[owner].push(piece);
  }
  return pieces;
}

/**
 * Always takes next the function of which the largest part has appeared lately.
 *
 * @param {Buffer[]} functions
 * @param {number} fixed how many keep their place
 * @returns {number[]} the new place of each function
 */
function placeBySimilarity(functions, fixed) {
  const pieces = findSharedPieces(functions);
  const worths = pieces.map((own) => own.reduce((sum, piece) => sum + piece.worth, BASE_WORTH));
  const scores = new Float64Array(functions.length);
  /** @type {number[]} */
  const places = [];
  const open = [...functions.keys()];
  // Instead of letting all old pieces fade, each new one counts more.
  let freshness = 1;
  for (const place of functions.keys()) {
    const next = place < fixed ? place : open.reduce((best, other) => (scores[other] > scores[best] ? other : best));
    open.splice(open.indexOf(next), 1);
    places[next] = place;
    freshness *= 1 + functions[next].length / FADING_BYTES;
    for (const piece of pieces[next]) {
      const gain = (freshness - piece.freshness) * piece.worth;
      for (const owner of piece.owners) scores[owner] += gain / worths[owner];
      piece.freshness = freshness;
    }
  }
  return places;
}

/**
 * @param {number} number
 * @returns {number[]} in LEB128
 */
const encodeNumber = (number) => (number < 128 ? [number] : [(number & 127) | 128, ...encodeNumber(number >> 7)]);
/** @param {number[] | Buffer} bytes */
const encodeSized = (bytes) => [...encodeNumber(bytes.length), ...bytes];
/** @param {string} text */
const encodeText = (text) => encodeSized(Buffer.from(text));

const file = process.argv[2];
const wasm = readFileSync(file);
// Imported functions have the first indices.
const imported = WebAssembly.Module.imports(new WebAssembly.Module(wasm)).filter(({ kind }) => kind === 'function');
const places = placeBySimilarity(readFunctions(wasm), SHORT_INDICES - imported.length);
const names = places.flatMap((place, index) => [
  ...encodeNumber(imported.length + index),
  ...encodeText(String(place).padStart(6, '0')),
]);
const section = [...encodeText('name'), FUNCTION_NAMES, ...encodeSized([...encodeNumber(places.length), ...names])];
appendFileSync(file, Buffer.from([0, ...encodeSized(section)]));
