// Says why a cluster makes no progress.

import { capitalize } from '../../core/model/format.js';
import { localName } from '../../core/model/names.js';
import { readStuck } from '../../core/texts/stored-english/stuck.js';
import { breakTexts } from './texts.js';
import { asSentence } from './words.js';

/**
 * @param {string} english from the story of a run
 * @param {string} tag of a language
 */
export function describeStuck(english, tag) {
  const found = readStuck(english);
  if (!found) return asSentence(english);

  const { kind, client, node } = found;
  const { stuck, sentence } = breakTexts(tag).verdict;
  const message = stuck[kind];
  const cause = typeof message === 'string' ? message : message({ client: capitalize(localName(client, tag)) });
  return sentence({ text: node ? stuck.despite({ cause, node: localName(node, tag) }) : cause });
}
