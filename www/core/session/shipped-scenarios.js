// Fetches the shipped scenarios. They lie next to the entry points.

import { errorMessage } from '../model/errors.js';
import { fileTexts } from '../model/texts/files.js';
import { loadWasm } from './wasm.js';

/**
 * @param {string} name
 * @param {string} [tag] of a language
 */
export async function fetchShipped(name, tag = 'en') {
  const response = await fetch(new URL(`./scenarios/${name}`, import.meta.url));
  if (!response.ok)
    throw new Error(fileTexts(tag).fetch.failed({ name, status: response.status }), { cause: response.status });
  return response;
}

/**
 * The text of a shipped scenario.
 *
 * @param {string} name
 * @param {string} [tag] of a language
 * @returns {Promise<string>}
 */
export async function fetchScenario(name, tag = 'en') {
  try {
    return await (await fetchShipped(`${name}.toml`, tag)).text();
  } catch (error) {
    const isMissing = error instanceof Error && error.cause === 404;
    const reason = isMissing ? fileTexts(tag).fetch.unknown({ name }) : errorMessage(error);
    throw new Error(reason + (await suggestScenario(name)), { cause: error });
  }
}

/**
 * The end of a sentence about an unknown scenario; empty if none has a similar name.
 *
 * @param {string} typed
 */
async function suggestScenario(typed) {
  try {
    /** @type {{ name: string }[]} */
    const all = await (await fetchShipped('index.json')).json();
    const names = all.map(({ name }) => name);
    if (names.includes(typed)) return '';
    return (await loadWasm()).did_you_mean(typed, names);
  } catch {
    return '';
  }
}
