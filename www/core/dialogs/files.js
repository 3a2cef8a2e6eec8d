// Files on the user's computer: their names, and reading one that was chosen or dropped.

import { fileTexts } from '../model/texts/files.js';
import { sizeError, textSizeError } from '../session/open-scenario.js';
import { readPastedText } from '../session/share-link.js';
import { decodeText, readStart } from '../model/decode-text.js';
import { failureTexts } from './texts/failures.js';

/** @typedef {import('../session/share-link.js').TextOrError} TextOrError */
/** @typedef {import('../session/wasm.js').Wasm} Wasm */

/** In characters, without the time. */
const MAX_NAME = 40;

/**
 * A title in the name of a file: `figure-8-e`.
 *
 * @param {string} title
 */
export function titleAsName(title) {
  const plain = title.normalize('NFKD').replace(/\p{M}/gu, '').normalize('NFC').toLowerCase();
  const words = plain.replace(/[^\p{L}\p{N}]+/gu, '-').replace(/^-|-$/g, '');
  const end = words.length > MAX_NAME ? words.lastIndexOf('-', MAX_NAME) : words.length;
  const name = words.slice(0, end > 0 ? end : MAX_NAME);
  return name || 'raft-playground';
}

/**
 * The name of a file for a moment: `figure-8-e-1.234s.toml`.
 *
 * @param {string} title
 * @param {number} now in virtual microseconds
 */
export const fileName = (title, now) => `${titleAsName(title)}-${(now / 1e6).toFixed(3)}s.toml`;

/**
 * The text of a file that the user chose.
 *
 * @param {Wasm} wasm
 * @param {File} file
 * @param {string} [tag] of a language
 * @returns {Promise<TextOrError>}
 */
export async function readScenarioFile(wasm, file, tag = 'en') {
  const texts = failureTexts(tag).file;
  const name = texts.name({ name: file.name });
  const error = sizeError(wasm, name, file, tag);
  if (error) return { error };
  /** @type {ArrayBuffer} */
  let bytes;
  try {
    bytes = await file.arrayBuffer();
  } catch {
    return { error: texts.unreadable({ name }) };
  }
  const { text, invalidLine } = decodeText(bytes);
  if (text === undefined) return { error: fileTexts(tag).file.notUtf8({ name: file.name, line: invalidLine }) };
  // The file may contain a link.
  return readPastedText(text, tag);
}

/** A log of Jepsen can have this many bytes before its first request. */
const HISTORY_SAMPLE = 2 ** 18;

/**
 * What was dropped, if it is a history and no scenario. The content decides, and else the name.
 *
 * @param {import('../widgets/drop.js').Dropped} dropped
 * @returns {Promise<File | undefined>}
 */
export async function findHistory({ files, text }) {
  if (files.length > 1) return undefined;
  const file = files[0] ?? new File([text], 'dropped text');
  const start = (await readStart(file, HISTORY_SAMPLE)).trimStart();
  const hasData = /^(;|([[(]\s*)?(\{|;|#jepsen\.\S+\{))/.test(start);
  const hasSetting = /^[ \t]*[\w.]+ *=/m.test(start);
  const isLikely = /\s:invoke\s/.test(start) || /\.(edn|jsonl?|ndjson|log)$/i.test(file.name);
  return hasData || (isLikely && !hasSetting) ? file : undefined;
}

/**
 * The text that was dropped, as a file or directly.
 *
 * @param {Wasm} wasm
 * @param {import('../widgets/drop.js').Dropped} dropped
 * @param {string} [tag] of a language
 * @returns {Promise<TextOrError>}
 */
export async function readDropped(wasm, { files, text }, tag = 'en') {
  const texts = failureTexts(tag).file;
  if (files.length > 1) return { error: texts.several({ count: files.length }) };
  if (files.length === 1) return readScenarioFile(wasm, files[0], tag);
  if (text.trim() === '') return { error: texts.nothing };
  const error = textSizeError(wasm, text, tag);
  return error ? { error } : readPastedText(text, tag);
}
