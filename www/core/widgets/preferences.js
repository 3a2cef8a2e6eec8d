// The user's preferences, such as the theme, in the browser's storage. If the browser forbids it, nothing is
// remembered.
//
// Each is stored with its version: {"format":1,"value":"dark"}. One of a newer version is neither used nor replaced.

import { FORMATS, isNewer } from '../model/formats.js';

const PREFIX = 'raft-playground.';

/**
 * @typedef {'theme' | 'language' | 'text' | 'keys' | 'hint' | 'path' | 'lecture' | 'lecture-drafts'
 *   | 'lessons'} Preference
 */

/**
 * @param {Preference} name
 * @returns {{ format?: unknown, value?: unknown }}
 */
function read(name) {
  let value;
  try {
    value = localStorage.getItem(PREFIX + name);
    const content = JSON.parse(value ?? '');
    if (content.format) return content;
  } catch {
    // The storage is forbidden, or has the bare value, as the first releases stored it.
  }
  return { value };
}

/** @param {Preference} name */
export const isNewerPreference = (name) => isNewer('preference', read(name).format);

/** @param {Preference} name */
export function readPreference(name) {
  const { format, value } = read(name);
  return typeof value === 'string' && !isNewer('preference', format) ? value : null;
}

/**
 * @param {Preference} name
 * @param {string | undefined} value undefined restores the default
 */
export function savePreference(name, value) {
  if (isNewerPreference(name)) return;
  try {
    if (value === undefined) localStorage.removeItem(PREFIX + name);
    else localStorage.setItem(PREFIX + name, JSON.stringify({ format: FORMATS.preference, value }));
  } catch {
    // The storage is forbidden or full.
  }
}
