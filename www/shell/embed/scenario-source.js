// Gets the scenario of a live figure: a built-in one, a file, or the text between the element's tags.

import { errorMessage, isRefusal } from '../../core/model/errors.js';
import { loadWasm } from '../../core/session/wasm.js';
import { fetchText } from './fetch-text.js';
import { checkInlineText } from './inline-damage.js';
import { urlOfScenario } from './package-files.js';
import { texts } from './source-errors.js';

/**
 * @param {HTMLElement} element
 * @param {string | null | undefined} name of a built-in scenario
 * @returns {Promise<string | undefined>} undefined if the attributes name no scenario
 */
export async function fetchScenario(element, name) {
  if (name) return fetchText(urlOfScenario(name), texts.checkName(name));
  const src = element.getAttribute('src');
  return src ? fetchText(new URL(src, document.baseURI), texts.checkPath(document.baseURI)) : undefined;
}

/**
 * Like `checkInlineText`, with the simulator's parser.
 *
 * @param {import('./inline-scenario.js').InlineScenario} scenario
 * @param {HTMLElement} element
 */
export async function readInlineScenario(scenario, element) {
  const { Playground } = await loadWasm();
  return checkInlineText(scenario, element, (text) => {
    try {
      Playground.open_text(text, () => {}).free();
      return undefined;
    } catch (error) {
      if (!isRefusal(error)) throw error;
      return /** @type {{ pageMessage?: string }} */ (error).pageMessage ?? errorMessage(error);
    }
  });
}
