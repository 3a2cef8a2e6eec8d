// The terms that only the lessons have, so that the first visit does not load them. core/texts/glossary.js has the rest.

import { defineMessages } from '#messages';

export const termTexts = defineMessages('course-terms', {
  /**
   * Not a translation: list, with commas, the phrases of your lessons in which a term's form means something else. For
   * example, etcd's keys have leases of another kind.
   */
  exceptions: 'tied to a lease, configuration file',
  /**
   * `name` is the glossary's heading. `forms` lists, with commas, every form of the word that explains itself in a
   * text: add or drop forms as your language needs. A form in lowercase also matches with capitals.
   */
  terms: {
    AppendEntries: {
      name: 'AppendEntries',
      forms: 'AppendEntries',
      meaning:
        'AppendEntries is the message that a leader uses to send entries to a follower. Without entries, it is a heartbeat.',
    },
    RequestVote: {
      name: 'RequestVote',
      forms: 'RequestVote',
      meaning: 'RequestVote is the message that a candidate sends to ask for a vote.',
    },
    InstallSnapshot: {
      name: 'InstallSnapshot',
      forms: 'InstallSnapshot',
      meaning:
        'With InstallSnapshot, a leader sends its snapshot to a follower that needs entries the leader has discarded.',
    },
    currentTerm: {
      name: 'currentTerm',
      forms: 'currentTerm',
      meaning: 'currentTerm is the highest term that a server knows of. It is kept on disk.',
    },
    votedFor: {
      name: 'votedFor',
      forms: 'votedFor',
      meaning: 'votedFor is the candidate that a server has voted for in its current term. It is kept on disk.',
    },
    nextIndex: {
      name: 'nextIndex',
      forms: 'nextIndex',
      meaning: 'nextIndex is the index of the entry that the leader will send to a follower next.',
    },
    matchIndex: {
      name: 'matchIndex',
      forms: 'matchIndex',
      meaning:
        'matchIndex is the highest index up to which the leader knows that a follower’s log matches its own. It starts at 0 in each term, and only grows.',
    },
    commitIndex: {
      name: 'commitIndex',
      forms: 'commitIndex',
      meaning: 'commitIndex is the highest index that a server knows to be committed.',
    },
    lastApplied: {
      name: 'lastApplied',
      forms: 'lastApplied',
      meaning: 'lastApplied is the highest index that a server has applied to its state machine.',
    },
    prevLogIndex: {
      name: 'prevLogIndex',
      forms: 'prevLogIndex',
      meaning: 'prevLogIndex is the AppendEntries field that holds the index of the entry just before the new ones.',
    },
    prevLogTerm: {
      name: 'prevLogTerm',
      forms: 'prevLogTerm',
      meaning: 'prevLogTerm is the AppendEntries field that holds the term of the entry just before the new ones.',
    },
    leaderCommit: {
      name: 'leaderCommit',
      forms: 'leaderCommit',
      meaning: 'leaderCommit is the AppendEntries field that carries the leader’s commitIndex.',
    },
    lastLogIndex: {
      name: 'lastLogIndex',
      forms: 'lastLogIndex',
      meaning: 'lastLogIndex is the RequestVote field that holds the index of the candidate’s last entry.',
    },
    lastLogTerm: {
      name: 'lastLogTerm',
      forms: 'lastLogTerm',
      meaning: 'lastLogTerm is the RequestVote field that holds the term of the candidate’s last entry.',
    },
    'split brain': {
      name: 'split brain',
      forms: 'split brain, split-brain',
      meaning:
        'In a split brain, two parts of a cluster both make decisions, which can contradict each other. Raft prevents it by requiring a majority.',
    },
    'stale leader': {
      name: 'stale leader',
      forms: 'stale leader, stale leaders',
      meaning:
        'A stale leader has been replaced by a leader of a later term, but doesn’t know it yet. It can’t commit new writes.',
    },
    redirect: {
      name: 'redirect',
      forms: 'redirect, redirects, redirected, redirecting',
      meaning:
        'In a redirect, a server that doesn’t lead rejects a client’s request and names the leader, if it knows one.',
    },
    'leadership transfer': {
      name: 'leadership transfer',
      forms: 'leadership transfer',
      meaning:
        'In a leadership transfer, the leader brings a chosen server’s log up to date and tells it to start an election at once.',
    },
    'log compaction': {
      name: 'log compaction',
      forms: 'compaction, log compaction',
      meaning: 'Log compaction shortens a log by discarding the entries that a snapshot covers.',
    },
    lease: {
      name: 'lease',
      forms: 'lease, leases',
      meaning:
        'A lease is a period in which a leader answers reads without asking a majority, because no other leader can be elected yet. It is safe only if clock drift is bounded.',
    },
    ReadIndex: {
      name: 'ReadIndex',
      forms: 'ReadIndex',
      meaning:
        'With ReadIndex, a leader that has committed an entry from its own term notes its commitIndex when a read arrives. It answers once a majority has accepted a new round of heartbeats, and it has applied its log up to that index.',
    },
    CheckQuorum: {
      name: 'CheckQuorum',
      forms: 'CheckQuorum',
      meaning: 'With CheckQuorum, a leader steps down when it has not heard from a majority for an election timeout.',
    },
    'Election Safety': {
      name: 'Election Safety',
      forms: 'election safety',
      meaning: 'Election Safety says that no term has more than one leader.',
    },
    'Leader Append-Only': {
      name: 'Leader Append-Only',
      forms: 'leader append-only',
      meaning: 'Leader Append-Only says that a leader changes its own log only by adding entries at the end.',
    },
    'Log Matching': {
      name: 'Log Matching',
      forms: 'log matching',
      meaning:
        'Log Matching says that if two logs have an entry with the same index and term, they are identical up to that entry.',
    },
    'Leader Completeness': {
      name: 'Leader Completeness',
      forms: 'leader completeness',
      meaning:
        'Leader Completeness says that once an entry is committed in some term, the leader of every later term has it.',
    },
    'State Machine Safety': {
      name: 'State Machine Safety',
      forms: 'state machine safety',
      meaning: 'State Machine Safety says that no two servers apply different entries at the same index.',
    },
    'election timer': {
      name: 'election timer',
      forms: 'election timer, election timers, election timeout, election timeouts',
      meaning:
        'A follower or candidate starts an election when its election timer runs out. The time that it waits is the election timeout.',
    },
    'election restriction': {
      name: 'election restriction',
      forms: 'election restriction',
      meaning:
        'Under the election restriction, a server votes only for a candidate whose log is at least as up to date as its own.',
    },
    'up to date': {
      name: 'up to date',
      forms: 'up to date, up-to-date',
      meaning:
        'Of two logs, the one whose last entry has the higher term is more up to date. If these terms are equal, the longer one is.',
    },
    'consistency check': {
      name: 'consistency check',
      forms: 'consistency check',
      meaning:
        'In the consistency check, a follower accepts entries only if it has the entry before them, with the same index and term.',
    },
    'eventual consistency': {
      name: 'eventual consistency',
      forms: 'eventual consistency',
      meaning:
        'Eventual consistency promises only that the copies become equal once writes stop and messages get through.',
    },
    'two-phase commit': {
      name: 'two-phase commit',
      forms: 'two-phase commit',
      meaning:
        'Two-phase commit makes a transaction take effect on all participants or on none. It can block while its coordinator is down.',
    },
    'joint consensus': {
      name: 'joint consensus',
      forms: 'joint consensus, joint configuration',
      meaning:
        'In joint consensus, each election and each commit needs a majority of the old servers and a majority of the new ones.',
    },
    configuration: {
      name: 'configuration',
      forms: 'configuration, configurations',
      meaning: 'The configuration lists the servers whose votes and copies count.',
    },
    'split vote': {
      name: 'split vote',
      forms: 'split vote, split votes',
      meaning:
        'In a split vote, the votes are divided so that no candidate gets a majority, and the term ends without a leader.',
    },
    'pre-vote': {
      name: 'pre-vote',
      forms: 'pre-vote',
      meaning: 'With pre-vote, a server asks whether it could win before it raises its term and starts an election.',
    },
    'state machine': {
      name: 'state machine',
      forms: 'state machine, state machines',
      meaning:
        'A state machine is a program whose state changes only through commands. Here it is a table of keys and values.',
    },
    'no-op': {
      name: 'no-op',
      forms: 'no-op, no-ops',
      meaning:
        'A no-op is an entry that changes nothing. A new leader appends one, so that it has an entry from its own term to commit.',
    },
    'step down': {
      name: 'step down',
      forms: 'step down, steps down, stepped down',
      meaning: 'A leader that steps down becomes a follower, as it does when it sees a higher term.',
    },
    cluster: {
      name: 'cluster',
      forms: 'cluster, clusters',
      meaning: 'A cluster is a group of servers that work together as one service.',
    },
    consensus: {
      name: 'consensus',
      forms: 'consensus',
      meaning:
        'Consensus is the problem of getting servers to agree in spite of failures, here on the order of the commands.',
    },
    replicate: {
      name: 'replicate',
      forms: 'replicate, replicates, replicated, replication',
      meaning: 'To replicate data means to keep copies of it on several servers.',
    },
    index: {
      name: 'index',
      forms: 'index, indexes',
      meaning: 'An entry’s index is its position in the log, counted from 1.',
    },
    apply: {
      name: 'apply',
      forms: 'apply, applies, applied',
      meaning: 'A server applies a committed entry by running its command on the state machine.',
    },
    conflict: {
      name: 'conflict',
      forms: 'conflict, conflicts, conflicting',
      meaning: 'Two entries conflict if they have the same index but different terms.',
    },
    snapshot: {
      name: 'snapshot',
      forms: 'snapshot, snapshots',
      meaning: 'A snapshot holds the state machine’s state after some entry, and replaces the log up to that entry.',
    },
    session: {
      name: 'session',
      forms: 'session, sessions',
      meaning:
        'A session is what the state machine keeps for a client: the serial number of its latest request, and the answer.',
    },
    learner: {
      name: 'learner',
      forms: 'learner, learners',
      meaning: 'A learner receives the log like a follower, but counts toward no majority.',
    },
    linearizable: {
      name: 'linearizable',
      forms: 'linearizable, linearizability',
      meaning:
        'A store is linearizable if each request seems to take effect at one instant between being sent and being answered, as on a single server.',
    },
    available: {
      name: 'available',
      forms: 'available, availability',
      meaning: 'A service is available while its clients get answers.',
    },
    safety: {
      name: 'safety',
      forms: 'safety',
      meaning: 'A safety property says that something bad never happens, such as two leaders in one term.',
    },
    liveness: {
      name: 'liveness',
      forms: 'liveness',
      meaning: 'A liveness property says that something good happens eventually, such as a leader being elected.',
    },
    Byzantine: {
      name: 'Byzantine',
      forms: 'Byzantine',
      meaning:
        'A server with a Byzantine fault does not follow the protocol, and may send anything. Raft does not tolerate this.',
    },
    Paxos: {
      name: 'Paxos',
      forms: 'Paxos, Multi-Paxos',
      meaning:
        'Paxos is an older consensus protocol. Any proposer can become its leader, and then learns from a majority what may have been chosen.',
    },
    CAP: {
      name: 'CAP',
      forms: 'CAP',
      meaning:
        'The CAP theorem says that if messages can be lost, no store is both linearizable and available at every running server.',
    },
    FLP: {
      name: 'FLP',
      forms: 'FLP',
      meaning:
        'The FLP theorem says that with unbounded delays and one possible crash, no safe deterministic consensus protocol is sure to finish.',
    },
    batching: {
      name: 'batching',
      forms: 'batching',
      meaning:
        'With batching, a leader sends several entries in one AppendEntries, or a server saves several in one disk write.',
    },
    pipelining: {
      name: 'pipelining',
      forms: 'pipelining',
      meaning:
        'With pipelining, a leader sends a follower the next AppendEntries without waiting for the reply to the previous one.',
    },
    volatile: {
      name: 'volatile',
      forms: 'volatile',
      meaning:
        'Volatile state, such as commitIndex, is kept in memory and lost in a crash. Persistent state is on disk: currentTerm, votedFor and the log.',
    },
    sharding: {
      name: 'sharding',
      forms: 'sharding, multi-raft',
      meaning:
        'Sharding splits the data among several Raft groups, each with its own leader and log, so that a system can scale beyond one leader.',
    },
  },
});
