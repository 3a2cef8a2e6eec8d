// Takes the file of a test run from the page on which it was dropped to test.html, and keeps it for a reload.
//
// It can have many megabytes, for which only IndexedDB has room. Only the last file is kept.

import { readStart } from '../../core/model/decode-text.js';
import { randomId } from '../../core/widgets/random-id.js';

const DATABASE = 'raft-playground.test-run';
const STORE = 'files';
/** The file names its format within so many bytes. */
const SAMPLE = 1024;

/**
 * @template T
 * @param {IDBRequest<T>} request
 * @returns {Promise<T>}
 */
const resultOf = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

/** @param {IDBTransactionMode} mode */
async function openStore(mode) {
  const request = indexedDB.open(DATABASE);
  request.onupgradeneeded = () => request.result.createObjectStore(STORE);
  return (await resultOf(request)).transaction(STORE, mode).objectStore(STORE);
}

/**
 * @param {File} file
 * @returns {Promise<string>} the address that opens it, or that asks for it if the browser stores nothing
 */
export async function keepRun(file) {
  const id = randomId();
  try {
    const store = await openStore('readwrite');
    store.clear();
    store.put(file, id);
    await new Promise((done) => (store.transaction.oncomplete = store.transaction.onabort = done));
  } catch {
    // test.html then says that it lacks the file.
  }
  return `./test.html?dropped=${id}`;
}

/**
 * @param {string} id
 * @returns {Promise<File | undefined>}
 */
export const findRun = (id) =>
  openStore('readonly')
    .then((store) => resultOf(store.get(id)))
    .catch(() => undefined);

/**
 * Whether `raft-playground test` has written a file. It begins as a history in JSON does.
 *
 * @param {File} file
 */
export const isTestRun = async (file) => (await readStart(file, SAMPLE)).includes('"raft-playground-test"');
