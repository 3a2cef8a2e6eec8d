// Turns the bytes of a user's file into text, by the rule of the command line (`src/host/input.rs`): a file is UTF-8,
// unless a byte order mark says that it is UTF-16.

/**
 * `TextDecoder` removes a byte order mark, but doesn't choose the encoding by it.
 *
 * @param {ArrayBuffer | Uint8Array} buffer
 * @param {TextDecoderOptions} [options]
 */
function decode(buffer, options) {
  const bytes = new Uint8Array(buffer);
  let encoding = 'utf-8';
  if (bytes[0] === 0xff && bytes[1] === 0xfe) encoding = 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) encoding = 'utf-16be';
  return new TextDecoder(encoding, options).decode(bytes).replace(/\r\n?/g, '\n');
}

/**
 * @param {string} text
 * @param {RegExp} pattern
 */
const firstLineWith = (text, pattern) => text.slice(0, text.search(pattern)).split('\n').length;

/**
 * @param {ArrayBuffer | Uint8Array} bytes
 * @returns {{ text: string, invalidLine?: undefined } | { text?: undefined, invalidLine: number }} the text with `\n`
 *   at the ends of its lines, or the first line that is not text
 */
export function decodeText(bytes) {
  let text;
  try {
    text = decode(bytes, { fatal: true });
  } catch {
    return { invalidLine: firstLineWith(decode(bytes), /[\0\ufffd]/) };
  }
  // Zeros are valid UTF-8, but only binary files and UTF-16 without a byte order mark have them.
  if (text.includes('\0')) return { invalidLine: firstLineWith(text, /\0/) };
  // Files that were joined have a byte order mark at the start of a line.
  return { text: text.replace(/^\ufeff/gm, '') };
}

/**
 * Like `decodeText`, but throws an error in English.
 *
 * @param {ArrayBuffer | Uint8Array} bytes
 * @param {string} name of the file
 */
export function decodeOrThrow(bytes, name) {
  const { text, invalidLine } = decodeText(bytes);
  if (text === undefined) {
    throw new Error(`${name}, line ${invalidLine}: this is not UTF-8 text. Save the file as UTF-8.`);
  }
  return text;
}

/**
 * The start of a file, from which to recognize its kind. It may end within a character, so nothing is rejected.
 *
 * @param {Blob} file
 * @param {number} size in bytes
 * @returns {Promise<string>} empty if the file can't be read, which its reader will report
 */
export const readStart = (file, size) =>
  file
    .slice(0, size)
    .arrayBuffer()
    .then(decode, () => '');
