// Each bug that can be injected, as the rule that it breaks.

/** @typedef {import('../../core/model/types.js').BugRule} Rule */

/**
 * The groups of each protocol, with their rules by the name of the bug. tests/native/docs.rs reads the groups from
 * this text, to sort the bugs in the manual by topic.
 *
 * @type {Record<string, Record<string, Record<string, string>>>}
 */
export const RULES = {
  raft: {
    Elections: {
      ignore_voted_for: 'Vote only once in a term',
      forget_vote: 'Remember the vote after a crash',
      skip_up_to_date: 'Vote only for an up-to-date log',
      half_quorum: 'Need more than half of the votes',
      clear_vote: 'Keep the vote until the term ends',
      term_and_vote_apart: 'Write term and vote to disk together',
      length_only: 'Compare last terms before log lengths',
      last_term_only: 'Compare lengths if last terms are equal',
      count_duplicate_votes: 'Count each server’s vote once',
      count_votes_of_old_term: 'Count only votes of the current term',
      higher_term_stay_leader: 'Step down on seeing a higher term',
      timer_reset_on_any_rpc: 'Let the timer run on after refusing a vote',
      pre_vote_answers_dropped: 'Answer a pre-vote of a lower term',
      priority_never_decays: 'Stop insisting on priority after a while',
    },
    Replication: {
      skip_prev_log_term: 'Check the term of the previous entry',
      commit_old_term: 'Count copies only of the current term',
      commit_stops_at_old_term: 'Look past old entries to commit',
      ack_before_fsync: 'Write to disk before answering',
      accept_old_term_appends: 'Refuse a leader of an earlier term',
      always_truncate: 'Delete entries only if they conflict',
      never_truncate: 'Replace entries that conflict',
      commit_without_minimum: 'Commit only what matches the leader’s log',
      commit_falls: 'Never lower the commit index',
      match_is_leader_last: 'Count only what a follower acknowledged',
      ack_own_last: 'Acknowledge only what matches the leader’s log',
      snapshot_overwrites_newer: 'Keep the entries after a matching snapshot',
    },
    Clients: {
      local_read: 'Ask a majority before a read',
      read_index_before_own_term_commit: 'Commit in the new term before a read',
      read_index_acks_keyed_by_caller: 'Confirm each read with new heartbeats',
      late_refusal_confirms_read: 'Confirm no read with a late refusal',
      lease_without_drift_bound: 'Shorten a lease for clock drift',
      no_sessions: 'Apply a retried request only once',
      filter_on_arrival: 'Filter retries when applying them',
    },
    Membership: {
      one_step_swap: 'Replace members by joint consensus',
      single_server_before_own_term: 'Commit in the new term before a change',
      learners_in_quorum: 'Leave learners out of a majority',
      removed_leader_counts_itself: 'Leave a removed leader out of a majority',
      late_ack_after_rejoin: 'Ignore replies from before a server rejoined',
    },
  },
  multi_paxos: {
    'Multi-Paxos': {
      ignore_phase_1: 'Propose again what Phase 1 reports as accepted',
      forget_promise: 'Remember a promise after a crash',
      lead_without_quorum: 'Stop leading without a majority',
      apply_rejected_put: 'Apply no write that was refused',
    },
  },
};

/** The rules that a reader of the paper knows best. */
const FIRST = [
  ...['ignore_voted_for', 'forget_vote', 'skip_up_to_date', 'half_quorum'],
  ...['skip_prev_log_term', 'commit_old_term', 'ack_before_fsync', 'local_read'],
];

/**
 * @param {import('../../core/session/wasm.js').Wasm} wasm
 * @returns {Rule[]} in the order of the list
 */
export const listRules = (wasm) =>
  wasm.protocols().flatMap(({ protocol, title }) => {
    const worded = Object.entries(RULES[protocol] ?? {}).flatMap(([group, rules]) =>
      Object.entries(rules).map(([name, rule]) => ({ name, group, rule })),
    );
    const placeOf = (/** @type {{ name: string }} */ bug) => worded.findIndex(({ name }) => name === bug.name);
    return wasm
      .bugs(protocol)
      .sort((one, other) => placeOf(one) - placeOf(other))
      .map((bug) => {
        // `serve` can add a user's protocol, whose bugs have only their own words.
        const { group = title, rule = `Do not ${bug.label}` } = worded[placeOf(bug)] ?? {};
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
