// Translates claims by their kinds. Their English comes from the simulation, and stays wherever a message is missing.

import { localName } from '../model/names.js';
import { joinSentences } from '../model/punctuation.js';
import { claimTexts } from '../model/texts/claims.js';
import { localValues } from './by-kind.js';
import { translateStoreOutput } from './store-output.js';
import { CLAIM_FACTS } from './claim-facts.js';
import { tidySpaces } from './names.js';
import { roundTime } from './times.js';
import { wordEventKind, wordReason } from './translate-event.js';

/** @import { BareClaim } from '../model/types.js' */
/** @import { Translator } from './claim-facts.js' */
/** @import { Values } from './messages.js' */

/** The values that can name the only server of a cluster. */
const SERVERS = ['who', 'node', 'nodes', 'leader', 'holder', 'from', 'to'];
/** The values that are a moment or a duration. */
const TIMES = ['at', 'since', 'until', 'due', 'took', 'waited', 'gap', 'stored', 'undone'];
/** These kinds tell their times exactly, and all others round them. */
const WITH_EXACT_TIMES = `abandoned aborted applied cluster-forced data-lost dueling elections-counted in-flight
  message-arrived message-sent no-cause no-elections read-from-store snapshots-only unanswered violation`.split(/\s+/);

/**
 * The values with the names of servers and clients in a language.
 *
 * @param {BareClaim['values']} values
 * @param {string} tag
 */
function withLocalNames(values, tag) {
  const named = translateStoreOutput(localValues({ values, who: `${values.who ?? ''}` }, tag), tag);
  // A server that is named after its role has no number, so its name can't be told from other words by its form.
  const nameOf = (/** @type {string} */ name) => localName(name, tag);
  for (const name of SERVERS) {
    const value = named[name];
    if (value) named[name] = Array.isArray(value) ? value.map(nameOf) : nameOf(`${value}`);
  }
  return named;
}

/**
 * The values of a claim as its sentence shows them.
 *
 * @param {BareClaim} claim
 * @param {string} tag
 */
export function shownValues({ kind, values }, tag) {
  /** @type {Values} */
  const shown = withLocalNames(values, tag);
  if (WITH_EXACT_TIMES.includes(kind)) return shown;
  for (const name of TIMES) shown[name] = roundTime(shown[name]);
  return shown;
}

/**
 * Adds `has_NAME` for each value, by which a message leaves out what only some claims of a kind have.
 *
 * @param {Values} values
 */
function withPresence(values) {
  const flags = Object.entries(values).map(([name, value]) => [`has_${name}`, value !== undefined && value !== '']);
  return { ...values, ...Object.fromEntries(flags) };
}

/**
 * Lets `word` put a claim together from the messages of a catalog.
 *
 * @param {BareClaim} claim
 * @param {typeof claimTexts} catalog
 * @param {string} tag
 * @param {(values: Values, translator: Translator) => string} word
 * @returns {string | undefined} undefined if any part has no translation, because half a sentence would be no help
 */
export function wordFromCatalog(claim, catalog, tag, word) {
  let isComplete = true;
  /** @type {Translator['need']} */
  const need = (part) => {
    isComplete &&= part !== undefined;
    return part ?? '';
  };
  /** @type {Translator['say']} */
  const say = (key, values = {}) => need(catalog(tag)[key]?.(withPresence(values)));
  const why = claim.values.why ? need(wordReason(withLocalNames(claim.values, tag), tag)) : '';
  const text = word({ ...shownValues(claim, tag), why }, { tag, say, need });
  return isComplete ? tidySpaces(text, tag) : undefined;
}

/**
 * @param {BareClaim} claim
 * @param {string} tag
 */
function translateClaim(claim, tag) {
  const { kind, values: own } = claim;
  if (kind === 'event') {
    const values = withLocalNames(own, tag);
    return wordEventKind({ kind: `${own.event}`, values, who: `${values.who}` }, tag);
  }
  if (kind === 'mechanism') {
    const texts = claimTexts(tag);
    return (texts[`mechanism.${own.protocol}.${own.name}`] ?? texts[`mechanism.any.${own.name}`])?.();
  }
  return wordFromCatalog(claim, claimTexts, tag, (values, translator) => {
    const { variant, ...facts } = CLAIM_FACTS[kind]?.(values, translator) ?? {};
    return translator.say(variant ? `${kind}.${variant}` : kind, { ...values, ...facts });
  });
}

/**
 * @param {BareClaim[]} claims
 * @param {string} tag of a translation
 * @returns {string | undefined} undefined if one of them has no translation
 */
export function translateClaims(claims, tag) {
  const sentences = claims.flatMap((claim) => translateClaim(claim, tag) ?? []);
  return sentences.length === claims.length ? joinSentences(sentences, tag) : undefined;
}
