// Names the faults that an experiment has found, in a translation: `the crashes of n2 and n4 at 1s`.

import { localName } from '../../core/model/names.js';
import { joinItems } from '../../core/model/punctuation.js';
import { readMicros } from '../../core/texts/times.js';
import { shownValues } from '../../core/texts/translate-claims.js';

/** @import { BareClaim } from '../../core/model/types.js' */
/** @import { Translator } from '../../core/texts/claim-facts.js' */
/** @import { Values } from '../../core/texts/messages.js' */

/** The faults that begin a state, rather than happen at a moment. */
const STATES = ['link-rule-set', 'disk-latency-set', 'drift-set', 'drift-beyond-bound', 'bug-injected', 'setting'];

/** @param {BareClaim} fault */
const timeOf = ({ values }) => readMicros(values.at ?? '0ms');

/** @param {BareClaim[]} faults */
export const inOrderOfTime = (faults) => [...faults].sort((one, other) => timeOf(one) - timeOf(other));

/**
 * A fault that quotes an event has the kind of that event.
 *
 * @param {BareClaim} fault
 */
const kindOf = ({ kind, values }) => (kind === 'down' ? 'crashes' : `${values.event ?? kind}`);

/**
 * Faults that differ only in their victims and their times have the same key, and can share a phrase.
 *
 * @param {BareClaim} fault
 */
function groupKeyOf(fault) {
  const { action, from, message } = fault.values;
  if (action === 'drop') return `${from} ${message}`;
  return ['crashes', 'paused', 'timeout-forced'].find((kind) => kind === kindOf(fault));
}

/** @param {BareClaim[]} faults */
function groupNeighbors(faults) {
  /** @type {BareClaim[][]} */
  const groups = [];
  for (const fault of faults) {
    const last = groups.at(-1);
    const key = groupKeyOf(fault);
    if (last && key !== undefined && key === groupKeyOf(last[0])) last.push(fault);
    else groups.push([fault]);
  }
  return groups;
}

/**
 * @param {string} fault its phrase so far
 * @param {Values} times `at` and `until`
 * @param {boolean} isState
 * @param {Translator} translator
 */
function withTime(fault, { at = '0ms', until = at }, isState, { say }) {
  if (at !== until) return say('fault-time.between', { fault, at, until });
  return at === '0ms' ? fault : say(isState ? 'fault-time.from' : 'fault-time.at', { fault, at });
}

/**
 * @param {BareClaim[]} group faults that are alike
 * @param {Translator} translator
 * @returns {{ phrase: string, hasAnd: boolean }} `hasAnd` if it joins names or times itself
 */
function nameGroup(group, translator) {
  const { say, tag } = translator;
  const kind = kindOf(group[0]);
  const all = group.map((fault) => shownValues(fault, tag));
  const [values] = all;
  const victims = [...new Set(all.map(({ nodes, node, to }) => String(nodes ?? node ?? to)))].sort();
  const isAll = values.links === 'all' || values.nodes === 'all';

  // One link is `n1->n2`, or `n1--n2` for both ways.
  const [from, arrow, to] = `${values.links}`.split(/(->|--)/).map((part) => localName(part, tag));
  const links = values.links && say('fault-links', { is_all: isAll, is_one_way: arrow === '->', from, to });
  const facts = { ...values, count: group.length, victims, is_all: isAll, links };
  const name = say(`fault.${values.rule ?? values.action ?? kind}`, facts);
  const fault = values.partial ? say('fault-partial', { fault: name }) : name;

  const until = all[all.length - 1].at;
  const phrase = withTime(fault, { at: values.at, until }, STATES.includes(kind), translator);
  return { phrase, hasAnd: victims.length > 1 || arrow === '--' || values.at !== until };
}

/**
 * @param {BareClaim[][]} lists of faults, each in the order of time. Faults of different lists share no phrase.
 * @param {Translator} translator
 */
export function nameFaults(lists, translator) {
  const groups = lists.flatMap(groupNeighbors).map((group) => nameGroup(group, translator));
  const phrases = groups.map(({ phrase }) => phrase);
  if (phrases.length < 2) return phrases.join('');
  return translator.say('fault-list', {
    first: joinItems(phrases.slice(0, -1), translator.tag),
    last: phrases.at(-1),
    is_nested: groups.some(({ hasAnd }) => hasAnd),
  });
}
