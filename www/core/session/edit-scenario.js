// Changes some entries of a scenario file, and keeps the others.

/** The changes with which a saved run opens at its start. */
export const WITHOUT_MOMENT = { opens_at: undefined, opens_hash: undefined, length: undefined, hash: undefined };

/**
 * @param {import('./wasm.js').Wasm} wasm
 * @param {string} text as the program has written it
 * @param {Record<string, string | undefined>} changes texts by their names; undefined removes an entry
 * @throws {Error} if the result is no scenario
 */
export function editScenario(wasm, text, changes) {
  const entries = wasm.scenario_entries(text).filter(([name]) => !Object.hasOwn(changes, name));
  for (const [name, value] of Object.entries(changes)) if (value !== undefined) entries.push([name, value, true]);
  return wasm.write_scenario(entries);
}
