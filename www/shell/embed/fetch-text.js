// Loads the file of a scenario. A figure that only plays a recording never needs this.

import { decodeOrThrow } from '../../core/model/decode-text.js';
import { texts } from './source-errors.js';

/**
 * @param {URL} url
 * @param {string} advice what to try if the server has no such file
 */
export async function fetchText(url, advice) {
  const response = await fetch(url).catch((error) => {
    throw new Error(texts.noResponse(url.href), { cause: error });
  });
  if (!response.ok) {
    const failure = texts.errorStatus(url.href, response.status);
    throw new Error(response.status === 404 ? `${failure} ${advice}` : failure);
  }
  return decodeOrThrow(await response.arrayBuffer(), url.href);
}
