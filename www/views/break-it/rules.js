// Each bug that can be injected, as the rule that it breaks.

import { breakTexts } from './texts.js';

/** @typedef {import('../../core/model/types.js').BugRule} Rule */

/** The rules that a reader of the paper knows best. */
const FIRST = [
  ...['ignore_voted_for', 'forget_vote', 'skip_up_to_date', 'half_quorum'],
  ...['skip_prev_log_term', 'commit_old_term', 'ack_before_fsync', 'local_read'],
];

/**
 * @param {string} tag of a language
 * @returns {Record<string, Record<string, Record<string, string>>>} by protocol, group and bug
 */
const labelsIn = (tag) => breakTexts(tag).rules;

/**
 * The rules of the built-in protocols, each with the name of its bug.
 *
 * @param {string} tag of a language
 */
export function wordedRules(tag) {
  return Object.entries(labelsIn(tag)).flatMap(([protocol, groups]) =>
    Object.entries(groups).flatMap(([group, rules]) =>
      Object.entries(rules).map(([name, rule]) => ({ protocol, group, name, rule })),
    ),
  );
}

/**
 * The label of a switch. `serve` can add a user's protocol, whose bugs have only their own words.
 *
 * @param {Pick<Rule, 'protocol' | 'group' | 'name' | 'label'>} bug
 * @param {string} tag of a language
 */
export const ruleLabel = ({ protocol, group, name, label }, tag) =>
  labelsIn(tag)[protocol]?.[group]?.[name] ?? breakTexts(tag).ownRule({ bug: label });

/**
 * @param {import('../../core/session/wasm.js').Wasm} wasm
 * @returns {Rule[]} in the order of the list, and in English, as the title of a stored run has them
 */
export const listRules = (wasm) =>
  wasm.protocols().flatMap(({ protocol, title }) => {
    const worded = wordedRules('en').filter((each) => each.protocol === protocol);
    const placeOf = (/** @type {{ name: string }} */ bug) => worded.findIndex(({ name }) => name === bug.name);
    return wasm
      .bugs(protocol)
      .sort((one, other) => placeOf(one) - placeOf(other))
      .map((bug) => {
        const group = worded[placeOf(bug)]?.group ?? title;
        const rule = ruleLabel({ ...bug, protocol, group }, 'en');
        return { ...bug, protocol, group, rule, isFirst: FIRST.includes(bug.name) };
      });
  });

/**
 * The rules that the bugs of a run switch off.
 *
 * @param {Rule[]} rules
 * @param {import('../../core/session/session.js').Session} session
 */
export function rulesOffIn(rules, { activeBugs, vocabulary }) {
  return rules.filter(({ name, protocol }) => protocol === vocabulary.protocol && activeBugs.includes(name));
}
