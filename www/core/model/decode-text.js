// Turns the bytes of a user's file into text, by the rules of the command line (`src/host/input.rs`).

/** How many bytes decide whether a file without a byte order mark is UTF-16. */
const SAMPLE_SIZE = 1024;
const LINE_FEED = 10;
const [UTF_8, WINDOWS_1252] = ['utf-8', 'windows-1252'].map((name) => new TextDecoder(name));

/**
 * @param {Uint8Array} bytes
 * @returns {string | undefined} the encoding that the file names, or shows by its zeros
 */
function encodingOf(bytes) {
  const [first, second, third] = bytes;
  if (first === 0xef && second === 0xbb && third === 0xbf) return 'utf-8';
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const sample = bytes.subarray(0, SAMPLE_SIZE);
  const hasZeros = (/** @type {number} */ parity) =>
    sample.filter((byte, at) => byte === 0 && at % 2 === parity).length * 8 > sample.length;
  if (hasZeros(1)) return 'utf-16le';
  return hasZeros(0) ? 'utf-16be' : undefined;
}

/**
 * Each line has its own encoding, because a file may have been joined from several.
 *
 * @param {Uint8Array} line
 */
function decodeLine(line) {
  const text = UTF_8.decode(line);
  return text.includes('\ufffd') ? WINDOWS_1252.decode(line) : text;
}

/**
 * @param {ArrayBuffer} buffer
 * @param {(line: number) => void} [warn] gets the first line whose encoding is a guess
 * @returns {string | undefined} with `\n` at the ends of lines; undefined if the file is damaged, or no text
 */
export function decodeText(buffer, warn) {
  const bytes = new Uint8Array(buffer);
  const encoding = encodingOf(bytes);
  let text;
  try {
    text = new TextDecoder(encoding ?? 'utf-8', { fatal: true }).decode(bytes);
  } catch {
    if (encoding) return undefined;
    const line = UTF_8.decode(bytes)
      .split('\ufffd', 1)[0]
      .split(/\r\n?|\n/).length;
    warn?.(line);
    text = '';
    for (let start = 0, end; start < bytes.length; start = end) {
      end = bytes.indexOf(LINE_FEED, start) + 1 || bytes.length;
      text += decodeLine(bytes.subarray(start, end));
    }
  }
  // Files that were joined have a byte order mark at the start of a line.
  return text.includes('\0') ? undefined : text.replace(/\r\n?/g, '\n').replace(/^\ufeff/gm, '');
}
