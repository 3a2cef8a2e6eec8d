// The part of the tab's storage that belongs to one entry of the browser's history, as a storage for `AutosaveStore`.

import { KEY } from '../../../core/session/saved-run.js';

const PREFIX = `${KEY}.entry.`;
/** Back finds the runs of this many entries. An older one opens from its address. */
const MAX_ENTRIES = 20;

/**
 * @param {string | undefined} id of the entry; earlier releases had none, and kept one run for the whole tab
 * @returns {Storage}
 */
export function storageOfEntry(id) {
  const own = id ? PREFIX + id : KEY;
  /** @param {string} value */
  const write = (value) => {
    const others = Object.keys(sessionStorage).filter((key) => key.startsWith(PREFIX) && key !== own);
    for (const oldest of others.sort().splice(0, others.length + 1 - MAX_ENTRIES)) sessionStorage.removeItem(oldest);
    for (;;) {
      try {
        return sessionStorage.setItem(own, value);
      } catch (error) {
        // The storage is full, and the run on screen matters most.
        const oldest = others.shift();
        if (!oldest) throw error;
        sessionStorage.removeItem(oldest);
      }
    }
  };
  return {
    getItem: (key) => (key === KEY ? sessionStorage.getItem(own) : null),
    setItem: (key, value) => void (key === KEY && write(value)),
    removeItem: (key) => void (key === KEY && sessionStorage.removeItem(own)),
    // It has no backups to list.
    length: 0,
    key: () => null,
    clear() {},
  };
}
