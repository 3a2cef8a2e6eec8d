// Fetches the shipped scenarios. They lie next to the entry points.

import { errorMessage } from '../model/errors.js';
import { loadWasm } from './wasm.js';

/** @param {string} name */
export async function fetchShipped(name) {
  const response = await fetch(new URL(`./scenarios/${name}`, import.meta.url));
  if (!response.ok)
    throw new Error(`the request for ${name} failed (HTTP ${response.status})`, { cause: response.status });
  return response;
}

/**
 * The text of a shipped scenario.
 *
 * @param {string} name
 * @returns {Promise<string>}
 */
export async function fetchScenario(name) {
  try {
    return await (await fetchShipped(`${name}.toml`)).text();
  } catch (error) {
    const isMissing = error instanceof Error && error.cause === 404;
    const reason = isMissing ? `there is no story named “${name}”` : errorMessage(error);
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
