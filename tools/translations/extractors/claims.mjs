// The claims of answers and of the reasons of questions. www/core/texts/claim-facts.js derives the facts named here.
import { claimMessages, requireKinds } from '../claim-messages.mjs';
import { scanSentences } from '../rust-sentences.mjs';
import { findBlocks, stringsIn } from '../rust-wording.mjs';

/** @import { Guide } from '../claim-messages.mjs' */
/** @import { Message } from '../po-files.mjs' */
/** @import { Kind } from '../rust-sentences.mjs' */

const ELECTIONS = 'src/playground/explain/wording/elections.rs';
const ENTRIES = 'src/playground/explain/wording/entries.rs';
const PHRASES = 'src/playground/explain/wording/phrases.rs';
const SENTENCES = 'src/playground/explain/wording/sentences.rs';

/** These quote a text that is translated elsewhere or not at all, or answer a question that the page never asks. */
const WITHOUT_MESSAGE = ['event', 'mechanism', 'note', 'rule', 'no-violation'];

/** Where each protocol states its general rules. Those of `any` hold for all. */
const MECHANISMS = {
  any: ['src/playground/explain/mechanisms/cite.rs', 'fn common_rule'],
  raft: ['src/raft/show/why/rules.rs', 'fn rule_for'],
  multi_paxos: ['src/protocols/multi_paxos/why.rs', 'fn rule_for'],
  viewstamped: ['src/protocols/viewstamped.rs', 'fn rule_for'],
  two_phase_commit: ['src/protocols/two_phase_commit.rs', 'fn rule_for'],
  eventual: ['src/protocols/eventual.rs', 'fn rule_for'],
};
/** An arm for the mechanisms that a protocol doesn't have. */
const NO_RULE = /=>[\s{]*(return )?None\b/;
/** What an arm can have before its rule, such as `Raft §5.2`. */
const SECTION = /§[\d.]*\d$/;

const PROTOCOL =
  'raft, multi_paxos, viewstamped, two_phase_commit, eventual or single_server, for words such as term, ballot and ' +
  'view, leader and primary, or entry and slot. It can be absent, so `other` must fit every protocol';

const LOSS = { facts: { is_total: 'whether every message is lost; otherwise `loss` is like 30%' } };
const REGAINED = { regained: 'whether `node` has lost the lead and won it back, or else taken over from `before`' };
const OTHERS = { others: 'the servers of the list without `node`' };
const LENGTH = { length: 'how many the range has, to choose between "3", "3 and 4" and "3 to 5"' };
const RESTARTS = {
  restarts: 'whether `node` restarts first, and no voter does',
  restarted: 'all servers that restart first, or none if no voter does',
};
const GUARANTEE = { guarantee: 'the translated name of `invariant`' };
const VIOLATION = { ...GUARANTEE, text: 'what happened, without final punctuation', has_text: 'whether that is known' };
const MESSAGE = { note: '`message` is a name such as AppendEntries, or else request, answer or message.' };
const ABSENCE = '`how` is down, paused or cut_off.';
const IS_PAST = { has_at: 'whether the sentence is about the past' };

/** @type {(name: string, facts?: Guide['facts']) => Guide} */
const silence = (name, facts) => ({ wording: [ELECTIONS, 'fn leader_unheard', `Silence::${name}`], facts });
/** @type {(name: string) => Guide} */
const lostTerms = (name) => ({ wording: [ELECTIONS, 'fn terms_lost', `TermFailure::${name}`] });
/** @type {(note: string) => Guide} */
const comparison = (note) => ({ note: `One of the comparisons: ${note}`, facts: { nodes: 'the voters' } });

/** @type {Record<string, Guide>} */
const GUIDES = {
  // Nodes, links and messages.
  'link-lossy': LOSS,
  'links-lossy': LOSS,
  'network-lossy': LOSS,
  'message-sent': { facts: { has_message: 'false if the network has duplicated a message' } },
  'in-flight': MESSAGE,
  'message-held': MESSAGE,
  'message-lost': MESSAGE,
  'message-slow': MESSAGE,
  role: {
    facts: { has_epoch: 'whether the server has a term, a ballot or a view' },
    variants: {
      'awaits-view': 'In Viewstamped Replication, during a view change.',
      process:
        'In Multi-Paxos, whose names say what a process is. `role` is leader, preparing, waiting, acceptor or replica.',
      ...Object.fromEntries(
        `leader follower candidate pre-candidate learner outsider primary backup coordinator participant replica server`
          .split(' ')
          .map((role) => [role, `For the role ${role}.`]),
      ),
    },
  },

  // Leaders.
  leads: {
    note: '"n1 leads term 2", and then possibly "it took over from n3 at 1s".',
    facts: { ...REGAINED, has_epoch: 'whether the protocol has epochs', has_before: 'whether another leader preceded' },
  },
  'earlier-takeover': {
    wording: [PHRASES, 'fn took_over'],
    note: 'Begins with "Before that, {node}".',
    facts: REGAINED,
  },
  takeovers: {
    wording: [ELECTIONS, 'fn takeovers'],
    variants: {
      one: { note: '"n1 took over from n3 at 1s."', facts: REGAINED },
      several: { note: 'The leader has changed `count` times.', facts: { is_instant: 'whether `since` equals `at`' } },
    },
  },
  'no-leader': { facts: { has_since: 'whether a server has led before' } },
  'other-leader': {
    note: '`leader` leads the epoch `latest`, and `node` believes that it leads `epoch`.',
    facts: { has_epoch: 'whether the protocol has epochs', has_latest: 'the same' },
  },
  'leader-unheard': {
    note: 'Why `nodes` heard nothing from their `leader`, which sends heartbeats in Raft and messages elsewhere.',
    variants: {
      crashed: silence('Crashed =>'),
      'lost-quorum': silence('LostQuorum'),
      retired: silence('Retired'),
      paused: silence('Paused'),
      writing: silence('Writing'),
      'cut-off': silence('CutOff'),
      removed: silence('Removed'),
      refused: silence('Refused'),
      lost: silence('Lost(count) =>'),
      delayed: silence('Delayed'),
      'not-yet': silence('NotYet'),
      gap: silence('Gap(span) =>'),
    },
  },
  'transfer-failed': {
    wording: [ELECTIONS, 'fn transfer_failed'],
    note: '`how` is lost, down, paused, cut_off, behind or late.',
  },
  'leader-without-majority': { facts: { command: 'the command that waits', has_command: 'whether one does' } },
  'commit-stalled': { note: 'Ends with ", and {writing} are still writing to disk", if that list has servers.' },
  'reaches-minority': {
    facts: { ...OTHERS, ...IS_PAST, is_over_half: 'whether they are a majority, though no quorum' },
  },
  'reaches-majority': { facts: OTHERS },
  'no-majority-reachable': { facts: OTHERS },

  // Elections.
  voted: {
    note: '`logs` says how the log of the candidate compares: behind, equal, own_empty, longer or later.',
    facts: { is_own: 'whether it votes for itself' },
  },
  tally: { wording: [ELECTIONS, 'fn tally'] },
  campaigning: {
    note: 'Then: who has `granted` a vote, who has `refused` this or an earlier request, and who is `silent`.',
  },
  'has-votes': { facts: OTHERS },
  'terms-lost': {
    note: 'Begins with "Terms {first} to {last} had no winner:", or with "have" if `open`.',
    facts: LENGTH,
    variants: {
      'no-majority': lostTerms('NoMajority'),
      split: lostTerms('Split'),
      unanswered: lostTerms('Unanswered'),
      'old-log': lostTerms('OldLog'),
    },
  },
  'no-elections': { facts: { has_since: 'whether earlier events are unknown' } },
  'turn-missed': { note: ABSENCE },
  'would-win': { wording: [ELECTIONS, 'fn would_win'], note: '`node` would win an election, under these conditions.' },
  'would-lose': { note: '`node` would not win an election now.' },
  'would-refuse': {
    wording: [ELECTIONS, 'fn would_refuse'],
    note: '`who` would refuse to support the candidate `node`.',
    variants: {
      vote: { facts: { why: 'the translated reason' } },
      later: 'It would refuse its vote, for a reason that only arises during the election.',
      support: {
        facts: { promised: 'the higher ballot that an acceptor has promised', has_promised: 'whether it has' },
      },
    },
  },

  // Entries.
  committed: { note: '`replacement` selects the second form.' },
  'not-committed': {
    facts: { safe: 'true, false or absent', is_unknown: 'whether it is only "not known to be committed"' },
  },
  'can-be-committed': { note: '`node` wins with `votes`, if that list has servers.', facts: RESTARTS },
  'can-be-overwritten': {
    note: 'The condition is "if a crash hits {crashes} before it is on disk there", if that list has servers.',
    facts: {
      ...RESTARTS,
      interim: 'otherwise it can be "if {interim} first leads and sends only part of its log"',
      has_interim: 'whether it is',
    },
    variants: { elected: 'The first form.', leading: 'The second form.', unelected: 'The third form.' },
  },
  'winners-log': {
    facts: {
      is_empty: 'whether its log is empty',
      is_bug: 'whether the logs of some voters are ahead',
      comparisons: 'the messages winners-log.*',
    },
  },
  'electable-holders': {
    note: '`tried` selects "would" instead of "can".',
    variants: { 'no-winner': 'The first form.', none: 'The second form.', some: 'The third form.' },
  },
  'copies-missing': {
    wording: ['src/raft/show/why/replicas.rs', 'fn shortfall'],
    note: 'The entry needs `needed` copies among `voters`. Unless `all_count`, say who these are.',
    variants: {
      exact: 'Only the servers in `have` have it.',
      acknowledged: {
        note: 'The leader `node` knows only of acknowledgments, and only of those in its term if `inherited`.',
        facts: {
          followers: 'who has acknowledged it',
          own: 'the copy of the leader is counted, unwritten or no_voter',
        },
      },
    },
  },
  'held-by-minority': { facts: { ...IS_PAST, all_vote: 'whether all of `nodes` are voters' } },
  'other-entry': { facts: { term: 'of the other entry', has_term: 'whether only the terms differ' } },
  replaced: { facts: { has_first: 'whether that command is known' } },
  'committed-by': {
    facts: { is_last: 'whether `slot` is `last`', needs_own_term: 'whether to say that `last` is of its own term' },
  },
  'committed-again': { note: 'The entries are 1 to `last`.', facts: LENGTH },
  'commit-withheld': { facts: { next: 'the entry that is not acknowledged' } },
  'caught-up': { facts: LENGTH },
  behind: {
    facts: { ...LENGTH, first: 'the first committed entry that it lacks; `committed` is the last' },
    variants: {
      unaware: 'It has all committed entries.',
      lacking: 'In Raft, it lacks some. `up` says whether it is running.',
      running: 'In another protocol, it is running.',
      down: 'In another protocol, it is down.',
    },
  },
  'missed-commit': { note: `"When {leader} committed entry {slot} at {at}, {node} was down." ${ABSENCE}` },
  'write-wins': { facts: { is_tie: 'whether the counters are equal, so that the higher server number wins' } },

  // Requests.
  queued: { facts: { has_last: 'whether it waits behind an entry' } },
  'attempt-failed': { wording: [SENTENCES, 'AttemptFailed {'], note: '`how` is timed_out, throttled or rejected.' },

  // Guarantees.
  violation: { facts: VIOLATION },
  'answer-broke-guarantee': { facts: VIOLATION },
  'not-checked': { facts: GUARANTEE },
  guarantee: { facts: { ...GUARANTEE, statement: 'what the guarantee says, as a whole sentence' } },
};

/** @type {Guide} */
const COMPARISONS = {
  wording: [ENTRIES, 'fn winners_log', 'let comparisons = if'],
  variants: {
    earlier: comparison('"the logs of {nodes} end in an earlier term".'),
    same: comparison('they end in the same term and are not longer.'),
    empty: comparison('they are empty.'),
    later: comparison('they end in a later term.'),
    longer: comparison('they end in the same term and are longer.'),
    'not-empty': comparison('the log of the winner is empty, but theirs are not.'),
    and: {
      wording: [ENTRIES, 'fn winners_log', 'comparisons.join'],
      facts: { first: 'a comparison', second: 'the next' },
    },
  },
};

/**
 * The messages for the general rules of a protocol.
 *
 * @param {[string, string[]]} entry of `MECHANISMS`
 * @returns {Message[]}
 */
function mechanismMessages([protocol, [file, anchor]]) {
  const arms = findBlocks(/Mechanism::.*=>/, file, anchor).filter((arm) => !NO_RULE.test(arm.join(' ')));
  return arms.flatMap((arm) => {
    const variants = [...arm[0].matchAll(/Mechanism::(\w+)/g)].map(([, variant]) => variant);
    const english = stringsIn(arm).at(-1);
    if (!english || SECTION.test(english)) throw new Error(`${file}: the rule for ${variants[0]} is no string literal`);

    return variants.map((variant) => {
      const name = variant.replace(/\B[A-Z]/g, '-$&').toLowerCase();
      return { key: `mechanism.${protocol}.${name}`, english, values: [], sources: [file] };
    });
  });
}

/**
 * @param {string} name
 * @param {Kind} kind
 */
function hasMessage(name, { sources }) {
  // experiments.mjs extracts the claims about experiments.
  const isAboutExperiment = sources.every((file) => file.includes('/explain/experiments/'));
  return !WITHOUT_MESSAGE.includes(name) && !isAboutExperiment;
}

/**
 * @param {string} name
 * @param {Kind} kind
 */
function kindMessages(name, kind) {
  const { facts, ...guide } = GUIDES[name] ?? {};
  const hasOneProtocol = kind.sources.length === 1 && /^src\/(raft|protocols)\//.test(kind.sources[0]);
  return claimMessages(name, kind, { ...guide, facts: hasOneProtocol ? facts : { ...facts, protocol: PROTOCOL } });
}

/** @returns {Message[]} */
export function extract() {
  const kinds = scanSentences().claim;
  requireKinds(kinds, GUIDES);
  return [
    ...[...kinds].flatMap(([name, kind]) => (hasMessage(name, kind) ? kindMessages(name, kind) : [])),
    ...claimMessages('winners-log', {}, COMPARISONS),
    ...Object.entries(MECHANISMS).flatMap(mechanismMessages),
  ];
}
