// The worker's side of the dialog "Check a history". The history stays open from one job to the next.

import { decodeOrThrow } from '../../core/model/decode-text.js';
import { takePanicText } from '../../core/model/errors.js';

/** The bytes, the text and its copy in wasm must fit into a tab, and a text ends at 512 MB in Chrome. */
const MAX_MEGABYTES = 256;

/**
 * A job opens a file, searches for the conflict, or neither. Its status is the `report` of src/wasm/history.rs.
 *
 * @param {new (name: string, text: string, model: string | undefined, effort: number) => any} JudgedHistory
 * @param {(file: File) => ArrayBuffer} readBytes
 * @returns {(options: any) => import('../../core/session/job-runner.js').Job}
 */
export function historyJobs(JudgedHistory, readBytes) {
  /** @type {any} */
  let history;
  return ({ open, findsConflict, key, from, size, all = false }) => {
    try {
      if (open) history = new JudgedHistory(open.file.name, readText(open.file, readBytes), open.model, open.effort);
      if (findsConflict) history.find_conflict();
    } catch (cause) {
      if (!(cause instanceof WebAssembly.RuntimeError || cause instanceof RangeError)) throw cause;
      if (takePanicText(cause)) throw cause;
      throw new Error('The check stopped, probably because it ran out of memory. Try `raft-playground check`.', {
        cause,
      });
    }
    return { advance: () => false, status: () => history.report(key, from, size, all) };
  };
}

/**
 * @param {File} file
 * @param {(file: File) => ArrayBuffer} readBytes
 */
function readText(file, readBytes) {
  const name = `“${file.name}”`;
  if (file.size > MAX_MEGABYTES * 2 ** 20) {
    throw new Error(`${name} is too large: the limit is ${MAX_MEGABYTES} MB. Move some of the keys to another file.`);
  }
  let bytes;
  try {
    bytes = readBytes(file);
  } catch (cause) {
    throw new Error(`Cannot read ${name}. It may be a directory, or it may have changed. Try opening it again.`, {
      cause,
    });
  }
  return decodeOrThrow(bytes, name);
}
