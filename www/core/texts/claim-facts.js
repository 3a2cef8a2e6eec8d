// What the message of a claim needs beyond the claim's values, because ICU can neither compare nor compute.
//
// Nothing here depends on a language. tools/translations/extractors/claims.mjs explains each fact to translators.

import { guaranteeName, guaranteeStatement, wordViolation } from './violations.js';

/** @import { Value, Values } from './messages.js' */

/**
 * @typedef {object} Translator
 * @property {string} tag of its language
 * @property {(key: string, values?: Values) => string} say words a part of the sentence
 * @property {(part: string | undefined) => string} need takes a part from another catalog, which may lack it
 */
/**
 * A `variant` selects the message `KIND.VARIANT`.
 *
 * @typedef {Record<string, ((values: Values, translator: Translator) => Values) | undefined>} FactsByKind
 */

/** @param {Value} nodes absent in some claims of a kind */
export const listOf = (nodes) => /** @type {string[]} */ (nodes ?? []);

/**
 * @param {Value} nodes
 * @param {Value} node
 */
const without = (nodes, node) => listOf(nodes).filter((other) => other !== node);

/**
 * @param {Value} first
 * @param {Value} last
 */
const range = (first, last) => ({ length: Number(last) - Number(first) + 1 });

/** The cases of a `select` can't have hyphens. @param {Value} word */
const selectable = (word) => `${word}`.replaceAll('-', '_');

/** @param {Values} values */
const manner = ({ how }) => ({ how: selectable(how) });

/** @param {Values} values */
const loss = ({ loss }) => ({ is_total: loss === '100%' });

/** @param {Values} values */
const takeover = ({ node, before }) => ({ regained: node === before });

/** @type {(values: Values, translator: Translator) => Values} */
const violation = (values, { tag }) => ({
  guarantee: guaranteeName(`${values.invariant}`, tag),
  text: wordViolation(values, tag),
});

/**
 * Who restarts in a future. Only one with an election has the value `restarted`.
 *
 * @param {Values} values
 */
function restarts({ node, restarts, restarted }) {
  const hasRestartingVoters = without(restarted, node).length > 0;
  const restartsAlone = listOf(restarted).length > 0 && !hasRestartingVoters;
  return { restarts: Boolean(restarts) || restartsAlone, restarted: hasRestartingVoters ? restarted : [] };
}

/** @param {Values} values */
function overwriting(values) {
  // Only a node that does not lead yet and needs no votes has the value `restarts`.
  if (values.restarts !== undefined) return 'unelected';
  return listOf(values.votes).length > 0 ? 'elected' : 'leading';
}

/** @param {Values} values */
function role({ role, epoch, awaits_view: awaitsView, protocol }) {
  if (awaitsView) return 'awaits-view';
  // Only the panel supplies the protocol, but only a ballot has a dot.
  return protocol === 'multi_paxos' || `${epoch}`.includes('.') ? 'process' : role;
}

/** @param {Values} values */
function lag({ stored, committed, protocol, up }) {
  if (Number(stored) >= Number(committed)) return 'unaware';
  if (protocol === 'raft') return 'lacking';
  return up ? 'running' : 'down';
}

/**
 * A poll that an earlier release stored lacks `exact`, `all_count` and `inherited`, so their defaults claim the least.
 *
 * @param {Values} values
 */
function missingCopies({ node, voters, have, exact, inherited = true }) {
  let own = listOf(voters).includes(`${node}`) ? 'unwritten' : 'no_voter';
  if (listOf(have).includes(`${node}`)) own = 'counted';
  return { variant: exact ? 'exact' : 'acknowledged', followers: without(have, node), own, inherited };
}

/**
 * Why the voters accept the log of a future's winner. Only a bug makes those vote for it whose logs are ahead.
 *
 * @type {(values: Values, translator: Translator) => Values}
 */
function winnersLog(values, { say }) {
  const isEmpty = Number(values.last_term) === 0;
  const isBug = listOf(values.later).length + listOf(values.longer).length > 0;
  const groups = (isBug ? ['later', 'longer'] : ['earlier', 'same', 'empty']).filter(
    (group) => listOf(values[group]).length > 0,
  );
  const clauses = groups.map((group) =>
    say(`winners-log.${isEmpty && group === 'later' ? 'not-empty' : group}`, { nodes: values[group] }),
  );
  const [start = '', ...rest] = clauses;
  const comparisons = rest.reduce((first, second) => say('winners-log.and', { first, second }), start);
  return { is_empty: isEmpty, is_bug: isBug, comparisons };
}

/** @type {FactsByKind} */
export const CLAIM_FACTS = {
  // Nodes and links.
  'link-lossy': loss,
  'links-lossy': loss,
  'network-lossy': loss,
  role: (values) => ({ variant: role(values) }),

  // Leaders.
  leads: takeover,
  'earlier-takeover': takeover,
  takeovers: (values) => ({
    ...takeover(values),
    variant: values.count === 1 ? 'one' : 'several',
    is_instant: values.since === values.at,
  }),
  'leader-unheard': ({ how }) => ({ variant: how }),
  'transfer-failed': manner,
  'reaches-minority': ({ node, reached, voters }) => ({
    others: without(reached, node),
    is_over_half: 2 * listOf(reached).length > listOf(voters).length,
  }),
  'reaches-majority': ({ node, reached }) => ({ others: without(reached, node) }),
  'no-majority-reachable': ({ node, reached }) => ({ others: without(reached, node) }),

  // Elections.
  voted: ({ node, candidate, logs }) => ({ is_own: node === candidate, logs: selectable(logs) }),
  'turn-missed': manner,
  'has-votes': ({ node, votes }) => ({ others: without(votes, node) }),
  'terms-lost': ({ first, last, how }) => ({ ...range(first, last), variant: how }),
  'would-refuse': ({ event, later }) => {
    if (event !== 'vote-refused') return { variant: 'support' };
    return { variant: later ? 'later' : 'vote' };
  },

  // Entries.
  'can-be-committed': restarts,
  'can-be-overwritten': (values) => ({ ...restarts(values), variant: overwriting(values) }),
  'winners-log': winnersLog,
  'electable-holders': ({ nodes, winners }) => {
    if (listOf(winners).length === 0) return { variant: 'no-winner' };
    return { variant: listOf(nodes).length === 0 ? 'none' : 'some' };
  },
  'copies-missing': missingCopies,
  'held-by-minority': ({ nodes, voters }) => ({
    all_vote: listOf(nodes).every((node) => listOf(voters).includes(node)),
  }),
  'not-committed': ({ given, safe }) => ({ is_unknown: Boolean(given) && safe !== false }),
  // Earlier releases have no `own_term`.
  'committed-by': ({ slot, last, inherited, own_term: isOwnTerm = true }) => ({
    is_last: slot === last,
    needs_own_term: Boolean(inherited && isOwnTerm),
  }),
  'committed-again': ({ last }) => range(1, last),
  'commit-withheld': ({ matched }) => ({ next: Number(matched) + 1 }),
  'missed-commit': manner,
  'caught-up': ({ first, last }) => range(first, last),
  behind: (values) => {
    const first = Number(values.stored) + 1;
    return { ...range(first, values.committed), first, variant: lag(values) };
  },
  'write-wins': ({ counter, rival_counter: rivalCounter }) => ({ is_tie: counter === rivalCounter }),

  // Requests.
  'attempt-failed': manner,

  // Guarantees.
  violation,
  'answer-broke-guarantee': violation,
  'not-checked': violation,
  guarantee: (values, translator) => ({
    ...violation(values, translator),
    statement: translator.need(guaranteeStatement(`${values.invariant}`, translator.tag)),
  }),
};
