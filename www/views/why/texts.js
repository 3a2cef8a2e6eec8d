// The words of the panel "The rules".

import { defineMessages } from '#messages';

export const rulesTexts = defineMessages('rules', {
  title: 'The rules',
  source: 'based on Figure 2 of the Raft paper',
  close: 'Close the rules',
  /** Stands before the name of a server, if the lit rule is from an earlier step. */
  earlier: 'earlier',
  hidden: 'The rules light up again once the question is answered.',
  noRule: 'The next rule that fires will light up here.',
  notRaft: 'These are Raft’s rules. This run uses another protocol, so none of them lights up.',
  beyond: 'Beyond Figure 2:',
  deviates: 'This breaks the rule: an option or an injected bug has changed it.',
  /** For screen readers, before the values of a rule. */
  fired: 'fired:',
  /** For screen readers, before the values of a rule that was checked and did not fire. */
  checked: 'checked:',
  figure: 'Figure 2',
  sections: {
    all: 'Every server',
    follower: 'Followers',
    requestVote: 'RequestVote',
    candidate: 'Candidates',
    appendEntries: 'AppendEntries',
    leader: 'Leaders',
    state: 'State',
  },
  /** Figure 2 of the paper, as a server would say it. */
  rules: {
    apply: 'While commitIndex is ahead of lastApplied, apply the next entry to my state machine.',
    newerTerm: 'If any request or response has a newer term, make it my currentTerm and become a follower.',
    respond: 'Answer requests from candidates and leaders.',
    followerTimeout:
      'If my election timer runs out before the current leader sends AppendEntries or I grant a vote, become a candidate.',
    voteTerm: 'Refuse if its term is older than mine.',
    vote: 'Grant my vote if votedFor is null or this candidate, and its log is at least as up to date as mine: a later last term, or the same one and no shorter.',
    startElection:
      'Start an election: raise currentTerm by one, vote for myself, restart my timer, and send RequestVote to all others.',
    countVotes: 'With a majority’s votes in this term, become the leader.',
    leaderFound: 'If a new leader sends AppendEntries, follow it.',
    candidateTimeout: 'If my timer runs out, start a new election.',
    appendTerm: 'Refuse if its term is older than mine.',
    previousEntry: 'Refuse unless I have the entry that comes before the new ones, with the same term.',
    conflict: 'If one of my entries differs in term from the new one at its index, drop it and all after it.',
    append: 'Append the entries that I lack.',
    followCommit: 'Raise my commitIndex to leaderCommit, but not past the last entry of this message.',
    heartbeat: 'Once elected, and whenever idle, send heartbeats.',
    command: 'Append a client’s command; answer once applied.',
    sendEntries: 'Send each follower my log from its nextIndex on.',
    accepted: 'Ignore a response from an older term. Otherwise, if it accepts, update its nextIndex and matchIndex.',
    rejected: 'If the logs differ, lower its nextIndex and try again.',
    commit: 'Commit up to a new index N if a majority has matchIndex ≥ N and log[N] is from my currentTerm.',
  },
  /** Where each group of variables lives. */
  places: {
    disk: 'On disk before I answer a request',
    memory: 'In memory, 0 at first',
    leader: 'In a leader’s memory, reset after each election',
  },
  /** What a variable means. */
  variables: {
    currentTerm: 'the latest term that I have seen; 0 at first',
    votedFor: 'who has my vote in this term, or null',
    log: 'commands, each with the term in which a leader received it; the first index is 1',
    commitIndex: 'the last entry that I know to be committed',
    lastApplied: 'the last entry that I have applied',
    nextIndex: 'the next entry to send to each server; at first one past my last',
    matchIndex: 'the last entry that I know each server to have; 0 at first',
  },
  /** Parts of the lines of values under a rule, which have little room. Asterisks make a value bold. */
  words: {
    /** So many voters of all voters. */
    of: '{some} of {all}',
    /** Two counts, for the new and the old members of a joint configuration. */
    both: '{first} and {second}',
    needs: '*{votes}*, needs {needed}',
    votes: 'votes: *{nodes}*',
    /** Stands before the last term and index of the voter’s own log. */
    mine: 'mine',
    drop: 'drop {entries}',
    answer: 'answer {answers}',
    lastIndex: 'last index',
    missing: 'my log ends at *{last}*',
    compacted: 'entry *{index}* is in my snapshot',
    start: 'the start of every log',
    noEntries: 'none sent',
    noneNew: '{entries}: none appended',
    noneDropped: 'none dropped',
  },
  /** What a server has just done. `votes` and `stored` read like "2 of 3". */
  said: {
    apply: '{node} applies the entries up to {index}.',
    newerTerm: '{node} enters term {term} as a {follows, select, true {follower} other {leader}}.',
    termAccepted: '{node} accepts a request from term {term}.',
    termRefused: '{node} is in term {own}, so it refuses a request from term {term}.',
    vote: {
      granted: '{node} votes for {from}.',
      taken: '{node} refuses {from}: in this term it has voted for {voted}.',
      behind: '{node} refuses {from}, whose log is less up to date.',
      refused: '{node} refuses {from}.',
    },
    previousEntry: {
      passed: '{node} accepts the leader’s message.',
      missing: '{node} refuses: it has no entry {index}.',
      differs: '{node} refuses: its entry {index} is from term {own}, not {term}.',
    },
    conflict: '{node} replaces its entries from {index} on with the leader’s.',
    append: '{isOne, select, true {{node} appends entry {first}.} other {{node} appends entries {first} to {last}.}}',
    followCommit: '{node} moves its commitIndex from {before} to {after}.',
    followerTimeout: '{node}’s election timer runs out, so it becomes a candidate.',
    startElection: '{node} starts an election for term {term}.',
    counts: '{node} has {votes} votes, which is not enough.',
    wins: '{node} has {votes} votes, and becomes the leader.',
    leaderFound: '{node} abandons its election and follows {from}.',
    candidateTimeout: '{node} has not won term {term} in time, and tries the next.',
    heartbeat: '{node} sends heartbeats, so that nobody starts an election.',
    command:
      '{isOne, select, true {{node} appends entry {first} for a client.} other {{node} appends entries {first} to {last} for a client.}}',
    sendEntries:
      '{isOne, select, true {{node} sends entry {first} to {to}.} other {{node} sends entries {first} to {last} to {to}.}}',
    accepted: '{node} learns that {from} has the entries up to {index}.',
    knownBefore: '{from} has accepted, but that tells {node} nothing new.',
    rejected: '{from} has refused, so {node} tries again from entry {next}.',
    outdated: '{node} ignores an outdated refusal from {from}.',
    commit: {
      done: '{node} commits up to entry {index}, which {stored} servers store.',
      oldTerm: 'A majority stores entry {index}, but it is from an earlier term: {node} must wait.',
      stuck: 'A majority stores entry {index} from the current term, but {node} doesn’t commit it.',
      waits: '{node} knows that entry {index} is on {stored} servers, which is not enough.',
    },
  },
  /** What the simulation does beyond Figure 2. */
  notes: {
    bug: 'This server has an injected bug, so it may break rules in ways that these values do not show.',
    noop: 'A new leader first appends an empty entry of its own term (§8).',
    preVote: 'In a pre-vote, a server asks whether it could win before it raises its term (dissertation, §9.6).',
    voteWithheld: 'A server that knows of a working leader refuses candidates without adopting their term (§6).',
    askAgain: 'A candidate repeats its request to the servers that have not answered (§5.1).',
    electionLost: 'A candidate that can no longer get a majority becomes a follower at once.',
    resend: 'The leader assumes that earlier entries were lost, and starts again after matchIndex.',
    snapshot: 'A snapshot replaces applied entries, and is sent to a follower that lacks them (§7).',
    read: 'This read needs no entry in the log (§8).',
    redirect:
      'A server that does not lead passes the request on (dissertation, §6.2), or tells the client to ask another (§8).',
    checkQuorum: 'A leader steps down if it doesn’t hear from a majority (dissertation, §6.2).',
    transfer: 'The leader hands over, so this server does not wait for its timer (dissertation, §3.10).',
    members: 'The cluster’s membership changes through log entries, and removed servers can be ignored (§6).',
    operator: 'An operator has given this server a command.',
    invalid: 'The server refuses a message that no correct server sends.',
    joint: 'During a membership change, decisions need a majority of both the old and the new members (§6).',
    compacted: 'Entries in a snapshot are committed, so they match every leader’s (§7).',
    neverLower: 'The minimum is below commitIndex, which never decreases.',
    heartbeat:
      'Heartbeats are sent at fixed intervals, and can carry missing entries. Once the logs match, an empty one starts after matchIndex.',
    pipeline: 'The leader already raised nextIndex when it sent the entries (dissertation, §10.2.2).',
    jumps: 'The leader goes straight to where the refusal says that the logs may match (§5.3).',
  },
});
