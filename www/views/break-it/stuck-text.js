// Says why a cluster makes no progress. Links and shipped runs store that only in English, so it is read from there.

import { capitalize } from '../../core/model/format.js';
import { localName } from '../../core/model/names.js';
import { breakTexts } from './texts.js';
import { asSentence } from './words.js';

/** The parts of what `Stuck` in src/check/liveness.rs prints. */
const STUCK = /^(?:(?<client>c\d+) )?(?<missing>.*?)(?:, though (?<node>.+) reaches a majority)?$/s;

/**
 * @param {string} english from the story of a run
 * @param {string} tag of a language
 */
export function describeStuck(english, tag) {
  const { stuck, sentence } = breakTexts(tag).verdict;
  const { client = '', missing, node } = STUCK.exec(english)?.groups ?? {};
  const values = { client: capitalize(localName(client, tag)) };
  const cause = new Map([
    ['no node leads', stuck.noLeader],
    ['no write is committed', stuck.noCommit],
    ['has no answer', stuck.noAnswer(values)],
    ['got no result: session expired', stuck.expired(values)],
    ['got no result: consensus failed', stuck.failed(values)],
  ]).get(missing);
  if (cause === undefined) return asSentence(english);
  return sentence({ text: node ? stuck.despite({ cause, node: localName(node, tag) }) : cause });
}
