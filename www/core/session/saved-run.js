// Whether the browser keeps a run, for pages that offer it without loading the code that opens it.

export const KEY = 'raft-playground.work';

export function hasSavedRun() {
  try {
    return localStorage.getItem(KEY) !== null;
  } catch {
    // The storage is forbidden.
    return false;
  }
}
