// Loads the file of a scenario. A figure that only plays a recording never needs this.

import { decodeText } from '../model/decode-text.js';
import { texts } from './texts/en.js';

/**
 * @param {URL} url
 * @param {string} failure what to say if there is no such file
 */
export async function fetchText(url, failure) {
  const response = await fetch(url).catch((error) => {
    throw new Error(failure, { cause: error });
  });
  if (!response.ok) throw new Error(failure);
  const text = decodeText(await response.arrayBuffer());
  if (text === undefined) throw new Error(texts.noText(url.href));
  return text;
}
