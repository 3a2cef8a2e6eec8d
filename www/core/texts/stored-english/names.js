// Translates the stored texts that are no sentences.

import { joinItems } from '../../model/punctuation.js';
import { storedTexts } from './texts.js';

/**
 * A saved run stores the default name of a branch as if the user had typed it, so only its form tells it apart.
 *
 * @param {string} name
 * @param {string} tag of a translation
 */
export function translateBranchName(name, tag) {
  const texts = storedTexts(tag).branch;
  if (name === 'first run') return texts.first;
  const [, step, time] = /^(?:from|(.+) at) ([\d.]+[um]?s)$/.exec(name) ?? [];
  if (!time) return name;
  return step ? texts.step({ step, time }) : texts.empty({ time });
}

/**
 * A citation is free text: the author of a protocol writes it, and a poll stores it with each reason.
 *
 * @param {string} section for example `Raft §5.4.2, Figure 8`
 * @param {string} tag of a translation
 */
export function translateCitation(section, tag) {
  const texts = storedTexts(tag).citation;
  return joinItems(section.split(', '), tag)
    .replace(/\bFigure (\d+)/g, (_, number) => texts.figure({ number }))
    .replace('dissertation', texts.dissertation)
    .replace('Herlihy and Wing 1990', texts.herlihyAndWing)
    .replace('any protocol', texts.anyProtocol)
    .replace('state machine safety', texts.stateMachineSafety)
    .replace('election safety', texts.electionSafety)
    .replace(/^unsafe$/, texts.unsafe);
}
