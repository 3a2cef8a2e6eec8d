// The words of Break it, which the Lab's panels for bugs and searches use, too.

import { defineMessages } from '#messages';

// tests/native/docs.rs reads the groups of `rules` from this text, to sort the bugs in the manual by topic.
export const breakTexts = defineMessages('break-it', {
  /** The label of a switch: what a correct server does. Switching it off injects the bug that the key names. */
  rules: {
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
  },
  groups: {
    Elections: 'Elections',
    Replication: 'Replication',
    Clients: 'Clients',
    Membership: 'Membership',
  },
  /** The rule for a bug in a user's own protocol. {bug} is English, such as "forget the vote". */
  ownRule: 'Do not {bug}',

  view: {
    search: 'Search',
    rules: 'Rules',
    heading: 'Switch off a rule',
    searchFinds: 'A search finds a run that fails without it.',
    onlyOne: 'Only one rule is off at a time.',
    checkHistory: 'Check your own history',
    options: 'Search options and statistics',
    several: 'Switch off several rules at once',
    /** A button that starts the run again. */
    restart: 'Restart',
    /** A button that plays the run that the search has found. */
    playFound: 'Play it',
    unknownBug: 'Unknown bug “{name}”. Choose a rule from the list.',
    changedRecorded: 'You have changed a recorded run.',
    watchingRecorded: 'You are watching a recorded run.',
    watchingEarlier: 'You are watching the run that was found before.',
    byHand: 'The switches change this run. Cause the faults yourself.',
    fromHere: 'The search tries all schedules from the moment on screen.',
    rulesOff: '{count, plural, =0 {All rules are on.} =1 {One rule is off: “{rule}”} other {# rules are off.}}',
    /** The visitor has typed in the logs with which the servers start. */
    typedLogs: {
      kept: 'The switches act on your logs.',
      dropped: 'This search starts without your logs.',
      back: 'Back to your logs',
    },
  },

  list: {
    fewer: 'Fewer rules',
    all: 'All {count} rules',
    filter: 'Guarantee to break',
    anyGuarantee: 'any',
    /** {sentence} says what the servers do without the rule. In a translation it is a whole sentence. */
    now: 'Now {sentence}',
    showCode: 'Show the code',
    hideCode: 'Hide the code',
    /** The rows of a table about a bug. */
    facts: {
      right: 'correct',
      wrong: 'now',
      breaks: 'breaks',
      needs: 'needs',
      options: 'options',
      /** Names a real implementation that had this bug. */
      seenIn: 'seen in',
    },
    /** What a bug needs to do harm. */
    needs: {
      crash: 'a crash',
      loss: 'lost messages',
      reorder: 'late or reordered messages',
      duplicate: 'duplicate messages',
      skew: 'different clock speeds',
      admin_command: 'an admin command',
    },
    needsNothing: 'only time',
    needsBoth: '{first}; {second}',
  },

  title: {
    broken: '“{guarantee}” is broken',
    /** {rules} are the labels of switches, each in the quotation marks of `quoted`. */
    without: 'Without {rules}',
    quoted: '“{rule}”',
    both: '{first} and {second}',
    recorded: '{title} (recorded run)',
  },

  /** The last caption of a run that breaks a guarantee. */
  verdict: {
    /** Ends the text of a violation. */
    sentence: '{text}.',
    /** In a translation, {statement} is a whole sentence. */
    guarantees: '{protocol} guarantees that {statement}',
    liveness: 'While a majority can communicate, a leader should be elected and answer clients.',
    /** Why a cluster makes no progress. */
    stuck: {
      noLeader: 'No server leads',
      noCommit: 'No write is committed',
      noAnswer: '{client} has no answer',
      expired: '{client} got no result: session expired',
      failed: '{client} got no result: consensus failed',
      /** {cause} is one of the other messages of this group. */
      despite: '{cause}, though {node} reaches a majority',
    },
  },

  /** What a broken guarantee does to a write. An entry is a write such as x=1, or one of the messages in `entry`. */
  harm: {
    entry: {
      members: 'a membership change',
      read: 'a read of {key}',
      noop: 'a no-op',
    },
    lostWrite: '{leader} leads term {term} without {write}, which is committed.',
    lostEntry: '{leader} leads term {term} without entry {index}, which is committed.',
    staleValue: '{server} answers that {key} is {value}, although {write} was committed before the read.',
    staleAbsence: '{server} answers that {key} has no value, although {write} was committed before the read.',
    sameTerm: 'As entry {index} of term {term}, {server} has {ownEntry} and {otherServer} has {otherEntry}.',
    laterEntry:
      'Two logs share a later entry, but at index {index}, {server} has {ownEntry} and {otherServer} has {otherEntry}.',
    committedTwice: '{server} takes {ownEntry} as committed at index {index}, where {otherEntry} was committed before.',
    learnedTwice: 'For slot {index}, {server} learns {ownEntry}, although {otherServer} has learned {otherEntry}.',
    noMajority: '{server} commits {entry}, although no majority has it on disk.',
    appliedTwice: '{server} applies {entry} twice, at index {first} and at index {again}.',
  },

  /** To explore is to try all schedules, as a model checker does. */
  methods: {
    fuzz: 'Random faults',
    explore: 'Explore a new cluster',
    here: 'Explore from here',
    hand: 'By hand',
  },

  search: {
    method: 'How to search',
    start: 'Search',
    another: 'Find another run',
    stop: 'Stop',
    resume: 'Resume',
    continueUpTo: 'Continue up to {states, plural, other {#}}',
    /** The label of a field for the number of the run with which the search begins. */
    firstRun: 'First run',
    firstRunHelp: 'Each run has its own random faults, and the same number gives the same run.',
    firstRunError: 'First run must be a whole number from 0 to {max}.',
    foundAnother: 'The search has found another run.',
    searchingAnother: 'Searching for another run…',
    /** Stands before the progress of the search. */
    forAnother: 'Search for another run:',
  },

  /** The items of {counts} in "no failure in {counts}". */
  count: {
    runs: '{count, plural, one {# run} other {# runs}}',
    steps: '{count, plural, one {# step} other {# steps}}',
    states: '{count, plural, one {# state} other {# states}}',
  },

  /** The first words of a line about a search, in bold. A message of `progress` follows. */
  phase: {
    searching: 'Searching:',
    exploring: 'Exploring:',
    stopped: 'Stopped:',
    found: 'Found',
    /** To shrink a run is to leave out the steps that the failure doesn't need. */
    shrinking: 'Shrinking:',
    shrunk: 'Shrunk',
    noFailure: 'No failure',
    atLimit: 'At the limit:',
  },

  /** Follows a message of `phase`. */
  progress: {
    noRun: 'no run yet',
    noState: 'no state yet',
    /** {counts} are messages of `count`: "3 runs, 800 steps". */
    noFailure: 'no failure in {counts}',
    /** After "Found". */
    byExploring: 'by exploring all schedules',
    /** After "Found". */
    inRun: 'in run {seed}',
    /** After "Found". */
    schedule:
      'a schedule of {steps, plural, one {# step} other {# steps}} among {states, plural, one {# state} other {# states}}',
    /** After "Shrunk". */
    shrunk: 'from {from, plural, other {#}} to {left, plural, one {# step} other {# steps}}',
    left: '{left, plural, other {#}} of {from, plural, one {# step} other {# steps}} left',
    /** After "No failure". */
    exhausted: 'in all {states, plural, one {# state} other {# states}} within these bounds',
    /** After "No failure". */
    mayMiss: 'in {states, plural, one {# state} other {# states}}, but this order may miss some',
  },

  /** The rows of a table about a search. */
  figures: {
    runs: 'runs',
    rate: 'per second',
    steps: 'steps',
    seed: 'run number',
    explored: 'explored',
    exploredValue:
      '{states, plural, one {# state} other {# states}}, up to {depth, plural, one {# step} other {# steps}}',
    bounds: 'bounds',
    states: 'states',
    statesValue: '{states, plural, other {#}} of at most {max, plural, other {#}}',
    /** States that are yet to be explored. */
    waiting: 'waiting',
    moves: 'steps tried',
    depth: 'depth',
    depthValue: '{depth, plural, one {# step} other {# steps}}',
    memory: 'memory',
    gaps: 'not checked',
  },

  /** The form for an exploration. */
  bounds: {
    legend: 'What may happen in a schedule',
    invariant: 'Guarantee to test',
    allInvariants: 'all',
    /** Stands after a field for a number. */
    depth: 'steps at most',
    depthHelp: 'Empty means no limit.',
    inOrder: 'links keep the order',
    inOrderHelp: 'No message overtakes another one.',
    noLate: 'no late messages',
    /** {epoch} is the protocol's word for a term. */
    noLateHelp: 'Drops messages of an old {epoch}.',
    /** Stands before a field for further steps, each of which may happen once. */
    extra: 'Also, once each',
    extraHelp: 'Steps as in scripts, separated by semicolons.',
    order: 'Order',
    /** Stands after a field for a random seed. */
    seed: 'shuffle number',
    states: 'Limit of states',
    statesHelp: 'At the limit you can double it.',
  },
  orders: {
    breadth: { label: 'shortest first', sentence: 'Finds the shortest violation.' },
    depth: { label: 'deepest first', sentence: 'Finds long violations early.' },
    random: { label: 'random walks', sentence: 'Goes far, but never finishes.' },
  },
  /** The items of one line that sums up the bounds. */
  summary: {
    limit: '{label}: {value}',
    inOrder: 'links in order',
    noLate: 'no late messages',
    depth: 'at most {steps, plural, one {# step} other {# steps}}',
    extra: 'once each: {steps}',
    none: 'only messages in flight',
  },
});
