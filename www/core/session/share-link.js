// A scenario in a link: its text, compressed, in the part of the URL that no server sees.
//
//   #v1.eJxLLCxOVchN…
//
// The text is compressed with zlib, whose checksum detects a damaged link, and written as base64url. Anybody can write
// a link, so each problem becomes an error message, and unpacking stops at the size limit.

import { fileTexts } from '../model/texts/files.js';

/** The largest text in a link, in bytes. Anybody can send one, and a larger text could block the page. */
export const MAX_BYTES = 400_000;
/** The version that this page writes, and the newest that it reads. */
const FORMAT = 1;
/** Data is unpacked in pieces of this size, because a browser finishes a piece before it can stop. */
const PIECE_SIZE = 1024;

/** @typedef {{ text: string, error?: undefined } | { error: string, text?: undefined }} TextOrError */
/** @typedef {keyof ReturnType<typeof fileTexts>['link']} Problem */
/** @typedef {{ text: string, problem?: undefined } | { problem: Problem, text?: undefined }} TextOrProblem */

/** @type {(result: TextOrProblem, tag: string) => TextOrError} */
const wordProblem = (result, tag) => (result.problem ? { error: fileTexts(tag).link[result.problem] } : result);

/**
 * The fragment of a link, with its `#`.
 *
 * @param {string} text
 * @param {string} [tag] of a language
 * @returns {Promise<string>}
 * @throws {Error} if no link is possible
 */
export async function encodeLink(text, tag = 'en') {
  const texts = fileTexts(tag).link;
  if (typeof CompressionStream === 'undefined') throw new Error(texts.cannotWrite);
  const bytes = new TextEncoder().encode(text);
  if (bytes.length > MAX_BYTES) throw new Error(texts.tooLong);
  const packed = await pipe(new CompressionStream('deflate'), bytes, Infinity);
  return `#v${FORMAT}.${toBase64Url(packed)}`;
}

/**
 * The text in the fragment of a link.
 *
 * @param {string} fragment with its `#`
 * @param {string} [tag] of a language
 * @returns {Promise<TextOrError | undefined>} undefined for other fragments
 */
export async function decodeLink(fragment, tag = 'en') {
  const result = await readFragment(fragment);
  return result && wordProblem(result, tag);
}

/**
 * @param {string} fragment
 * @returns {Promise<TextOrProblem | undefined>}
 */
async function readFragment(fragment) {
  const format = /^#v(\d+)/.exec(fragment)?.[1];
  if (format === undefined) return undefined;
  if (Number(format) > FORMAT) return { problem: 'newer' };
  // Compression makes no text much longer.
  if (fragment.length > 2 * MAX_BYTES) return { problem: 'tooLarge' };
  // Programs may add a full stop, a bracket or a quotation mark after the link.
  const [, letters] = /^#v1\.([\w-]+)/.exec(fragment) ?? [];
  if (!letters) return { problem: 'damaged' };
  if (typeof DecompressionStream === 'undefined') return { problem: 'cannotRead' };
  let result = await unpack(letters);
  // "_" and "-" may be marks around the link, `_link_`, or part of its checksum, which has at most six letters.
  const start = /^.*[^_-]/.exec(letters)?.[0].length ?? 0;
  for (let end = start; result.problem === 'damaged' && end < letters.length && end <= start + 6; end += 1) {
    result = await unpack(letters.slice(0, end));
  }
  return result;
}

/**
 * @param {string} letters
 * @returns {Promise<TextOrProblem>}
 */
async function unpack(letters) {
  const packed = fromBase64Url(letters);
  if (!packed) return { problem: 'damaged' };
  try {
    const bytes = await pipe(new DecompressionStream('deflate'), packed, MAX_BYTES);
    return { text: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes) };
  } catch (error) {
    return { problem: error instanceof RangeError ? 'tooLarge' : 'damaged' };
  }
}

/**
 * The scenario in a text that the user pasted or dropped: a link, or the scenario itself.
 *
 * @param {string} pasted
 * @param {string} [tag] of a language
 * @returns {Promise<TextOrError>}
 */
export async function readPastedText(pasted, tag = 'en') {
  // Links often stand in brackets or quotation marks.
  const trimmed = pasted.trim().replace(/^[<("“'‘[*_]+/, '');
  const isUrl = /^(https?|file):\/\//i.test(trimmed);
  // A scenario may start with a comment such as `#v1. first try`. But it also has a line with "=".
  const isFragment = /^#v\d+\./.test(trimmed) && !(trimmed.includes('\n') && trimmed.includes('='));
  if (!isUrl && !isFragment) return { text: pasted };

  const [fragment = ''] = /#[^]*$/.exec(trimmed) ?? [];
  // Mail programs break links into lines. But a text may also follow after a space.
  const whole = await readFragment(fragment.replace(/\s+/g, ''));
  const firstWord = whole?.problem === 'damaged' ? await readFragment(fragment.split(/\s/)[0]) : undefined;
  return wordProblem(firstWord ?? whole ?? { problem: 'withoutRun' }, tag);
}

/**
 * Sends bytes through a stream.
 *
 * @param {CompressionStream | DecompressionStream} stream
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @param {number} maxSize of the result
 * @returns {Promise<Uint8Array<ArrayBuffer>>}
 * @throws {RangeError} if the result is too large
 * @throws {Error} if the bytes are damaged
 */
async function pipe(stream, bytes, maxSize) {
  const reader = stream.readable.getReader();
  const writer = stream.writable.getWriter();
  const write = async () => {
    for (let at = 0; at < bytes.length; at += PIECE_SIZE) await writer.write(bytes.subarray(at, at + PIECE_SIZE));
    await writer.close();
  };
  // The reader gets the same errors, and reports them.
  write().catch(() => {});
  /** @type {Uint8Array[]} */
  const pieces = [];
  let size = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    size += value.length;
    if (size > maxSize) {
      reader.cancel().catch(() => {});
      throw new RangeError('too large');
    }
    pieces.push(value);
  }
  const whole = new Uint8Array(size);
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

/** @param {Uint8Array} bytes */
function toBase64Url(bytes) {
  let binary = '';
  for (let at = 0; at < bytes.length; at += PIECE_SIZE) {
    binary += String.fromCharCode(...bytes.subarray(at, at + PIECE_SIZE));
  }
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/**
 * @param {string} letters
 * @returns {Uint8Array<ArrayBuffer> | undefined} undefined if it is not base64url
 */
function fromBase64Url(letters) {
  // Four letters are three bytes. One letter alone is no byte.
  if (letters.length % 4 === 1) return undefined;
  const binary = atob(letters.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
}
