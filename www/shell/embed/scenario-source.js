// Gets the scenario of a live figure: a built-in one, a file, or the text between the element's tags.

import { errorMessage, isRefusal } from '../../core/model/errors.js';
import { scenarioUrls } from '../../pkg/scenario-urls.js';
import { fetchText } from './fetch-text.js';
import { intactText } from './inline-damage.js';
import { findInlineScenario } from './inline-scenario.js';
import { texts } from './texts/en/source.js';

/**
 * A site may have added its own files to the built-in ones.
 *
 * @param {string} name
 */
function urlOfScenario(name) {
  // After bundling, this URL can be relative.
  const wasm = new URL(new URL('./raft_bg.wasm', import.meta.url), document.baseURI);
  return scenarioUrls.get(name) ?? new URL(`scenarios/${encodeURIComponent(name)}.toml`, wasm);
}

/**
 * @template T
 * @param {HTMLElement} element
 * @param {string | null | undefined} name of a built-in scenario
 * @param {(text?: string) => Promise<T>} open gets no text if the attributes describe a cluster
 */
export async function withScenarioText(element, name, open) {
  if (name) {
    const url = urlOfScenario(name);
    return open(await fetchText(url, texts.checkName(name)));
  }
  const src = element.getAttribute('src');
  if (src) return open(await fetchText(new URL(src, document.baseURI), texts.checkPath(document.baseURI)));

  const inline = findInlineScenario(element);
  if (!inline) return open();
  const text = intactText(inline, element);
  try {
    return await open(text);
  } catch (error) {
    // The author's file may be right, and only its formatted version wrong.
    if (!inline.isBare || !isRefusal(error)) throw error;
    throw new Error(`${errorMessage(error)}\n\n${texts.protectLines}`, { cause: error });
  }
}
