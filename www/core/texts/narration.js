// The captions with which the stage tells a run that has none of its own. src/story/ chooses the kind, and narrate.js
// its variant. An event whose kind is not here keeps the sentence of the simulation, and so does one whose
// caption a translation leaves empty.

import { defineMessages } from '#messages';

export const narrationTexts = defineMessages('narration', {
  /** Noun phrases that other captions contain. */
  parts: {
    /** The placeholder {what}, mostly as an object. */
    command:
      '{verb, select, put {{key}={value}} get {a read of {key}} delete {the deletion of {key}} other {an empty command}}',
    /** The placeholders {entry} and {item} are this, or else a command. */
    entry: 'entry {index}',
    /** The placeholder {entries}, as an object. */
    entries: '{length, plural, =1 {entry {first}} =2 {entries {first} and {last}} other {entries {first} to {last}}}',
    /** The {role} in Multi-Paxos, where the servers that wait for their turn are leaders, too. */
    activeLeader: 'active leader',
  },

  // Faults and repairs.
  crashed: '{who} crashes.',
  /** `plainRole` is the word for leader, primary or coordinator. */
  'leader-crashed': 'The {plainRole} {who} crashes.',
  'several-crashed': '{nodes} crash.',
  restarted: '{who} restarts with what is on its disk.',
  'several-restarted': '{nodes} restart with what is on their disks.',
  started: 'A new server, {who}, starts with an empty disk.',
  'several-started': 'The new servers {nodes} start with empty disks.',
  'several-resumed': '{nodes} resume.',
  'disk-wiped': '{who}’s disk is wiped, and all its data is lost.',
  'disk-backed-up': '{who}’s disk is backed up.',
  'disk-restored': '{who}’s disk is restored from its backup.',
  'disk-latency-set': 'A write to {nodes, select, all {a disk} other {{nodes}’s disk}} now takes {value}.',
  split: {
    two: 'The network splits: {few} cannot reach {rest}.',
    many: 'The network splits into {sides} parts.',
    none: 'All servers can reach each other.',
  },
  isolated: '{node} is cut off from all other servers.',
  'links-healed': 'The network works again.',
  'client-disconnected': '{who} is disconnected, so no retry will reach a server.',
  'client-reconnected': '{who} is connected again.',
  'several-links-cut': 'The links {links} are cut.',
  'several-links-healed': 'The links {links} work again.',
  lost: '{count, plural, one {A message} other {{count} messages}}{hasFrom, select, true { from {from}} other {}}{hasTo, select, true { to {to}} other {}} {count, plural, one {is} other {are}} lost.',
  'message-delayed': 'A message from {from} to {to} is delayed by {by}.',
  'message-duplicated': 'A message from {from} to {to} is duplicated.',
  'message-received': '{who} receives {message} from {from}.',
  'timer-triggered': {
    named: '{who}’s {timer} timer runs out.',
    unnamed: '{who}’s timer runs out.',
  },
  'admin-command-received': 'An operator gives {who} the command `{command}`.',
  'heartbeats-sent': '{who} sends {count, plural, one {a heartbeat} other {a round of heartbeats}}.',
  'asks-again': '{who} hasn’t heard from {nodes}, so it asks again.',
  'disk-written': '{who} finishes a write to its disk.',
  later: 'This takes effect later.',

  // What happens to messages whose content has words.
  /** {messages} is one of the payloads. isFor is true for copies and votes, which are meant for {to}. */
  cargo: {
    delivered: '{messages} reaches {to}.',
    lost: '{messages} {isFor, select, true {for} other {to}} {to} {count, plural, one {is} other {are}} lost.',
    duplicated:
      '{messages} {isFor, select, true {for} other {to}} {to} {count, plural, one {is} other {are}} duplicated.',
    delayed:
      '{messages} {isFor, select, true {for} other {to}} {to} {count, plural, one {is} other {are}} delayed by {by}.',
  },
  /** Messages by what they carry, as the subject at the start of a sentence. */
  payloads: {
    copy: '{count, plural, one {the copy} other {the copies}} of {verb, select, put {{key}={value}} get {a read of {key}} other {the deletion of {key}}}',
    request:
      '{from}’s {count, plural, one {request} other {requests}} for {verb, select, put {{key}={value}} get {a read of {key}} other {the deletion of {key}}}',
    command:
      '{from}’s {count, plural, one {message} other {messages}} with {verb, select, put {{key}={value}} get {a read of {key}} other {the deletion of {key}}}',
    'no-op': '{count, plural, one {the copy} other {the copies}} of the no-op',
    members: '{count, plural, one {the copy} other {the copies}} of the membership change',
    entries: '{count, plural, one {the message} other {the messages}} with entries from {from}',
    heartbeat: '{from}’s {count, plural, one {heartbeat} other {heartbeats}}',
    acknowledgment: '{from}’s {count, plural, one {acknowledgment} other {acknowledgments}}',
    refusal: '{from}’s {count, plural, one {refusal} other {refusals}}',
    'vote-request': '{from}’s {count, plural, one {vote request} other {vote requests}}',
    'pre-vote-request': '{from}’s {count, plural, one {pre-vote request} other {pre-vote requests}}',
    vote: '{from}’s {count, plural, one {vote} other {votes}}',
    'pre-vote': '{from}’s {count, plural, one {pre-vote} other {pre-votes}}',
    snapshot: '{from}’s {count, plural, one {snapshot message} other {snapshot messages}}',
    answer: '{from}’s {count, plural, one {answer} other {answers}}',
  },

  // Broken guarantees.
  'not-linearizable': 'Linearizability is broken: no order of the requests explains all answers.',
  broken: {
    /** {text} has no full stop, so add one. A translation can also name the {guarantee}. */
    detailed: '{guarantee, select, other {A guarantee is broken: {text}}}',
    named: 'The guarantee “{guarantee}” is broken.',
  },
  'leads-without-write':
    'A guarantee is broken: {who} leads term {term} without the committed {verb, select, put {{key}={value}} other {deletion of {key}}}.',

  // What an injected bug makes a node do, and the rule that it breaks.
  /** {act} is one of the messages below, with its final punctuation. */
  bug: 'Bug: {act}{isFatal, select, true { This breaks a guarantee.} other {}}',
  'bug-forgets-vote':
    '{who} restarts without its vote for {isOwn, select, true {itself} other {{other}}}. A vote must survive a crash.',
  'bug-second-vote': '{who} votes again in term {term}, now for {other}. It has only one vote per term.',
  'bug-clears-vote': '{who} hears from {other} and forgets its vote. A vote must last the whole term.',
  'bug-vote-for-shorter-log': '{who} votes for {other}, whose log is shorter than its own. It must refuse.',
  'bug-vote-for-older-log': '{who} votes for {other}, whose log ends in an older term. It must refuse.',
  'bug-leads-without-majority': '{who} leads term {term} with too few votes. It needs more than half.',
  'bug-counts-vote-twice':
    '{who} counts {other}’s vote twice{wins, select, true {, and wins} other {}}. Each voter counts only once.',
  'bug-counts-old-vote':
    '{who} counts an old vote from {other}{wins, select, true {, and wins} other {}}. Only votes from term {term} count.',
  'bug-stays-leader': '{who} hears of term {term} but keeps leading. It must step down.',
  'bug-timer-reset': '{who} resets its election timer without voting for {other}. The timer must keep running.',
  'bug-ignores-pre-vote': '{who} ignores {other}’s pre-vote request. It must answer with its term.',
  'bug-term-and-vote-apart': '{who} saves term {term} now and its own vote later. Both must be saved before it asks.',
  'bug-insists-on-priority': '{who} refuses {other} again over its priority. After two refusals it must yield.',
  'bug-commits-old-term': '{who} commits {entry} from an old term. It must first commit an entry of term {term}.',
  'bug-stops-at-old-term':
    '{who}’s commit loop stops at {entry} from an old term. It must go on to the entries of term {term}.',
  'bug-commits-without-majority': '{who} commits {entry} with too few copies. It needs more than half.',
  'bug-counts-learner': '{who} commits {entry} by counting a learner. Only voters count.',
  'bug-counts-itself': '{who} commits {entry} by counting itself. It is no longer a voter.',
  'bug-follows-old-leader': '{who} follows {other}, the leader of a past term. It must refuse.',
  'bug-deletes-without-conflict': '{who} deletes {entry} over a late message. Only conflicts may be deleted.',
  'bug-keeps-conflict': '{who} keeps {entry}, where {other}’s log differs. It must delete it.',
  'bug-skips-term-check': '{who} overlooks that its entry {index} differs from the leader’s. It must refuse.',
  'bug-commits-unchecked': '{who} commits {entry} unchecked. It must first match the leader’s log.',
  'bug-commit-falls': '{who} takes back its commit of {entry}. A commit is final.',
  'bug-assumes-copy': '{who} assumes that {other} has {entry}. Only acknowledged copies count.',
  'bug-acks-unchecked': '{who} acknowledges {entry} unchecked. It must first match the leader’s log.',
  'bug-acks-before-disk': '{who} acknowledges {entry} before it is on disk. It must wait.',
  'bug-snapshot-deletes': '{who} deletes {entry} for a snapshot. Later entries must stay.',
  'bug-local-read': '{who} answers a read at once. It must first check that it still leads.',
  'bug-early-read': '{who} serves a read before any commit in term {term}. It must wait for one.',
  'bug-late-read-ack': '{who} confirms a read with a reply to an earlier one. Only new replies count.',
  'bug-late-refusal': '{who} counts a refusal from {other} toward a read. It may be from an old term.',
  'bug-long-lease': '{who} asks for a lease of a whole election timeout. It must allow for clock drift.',
  'bug-no-session': '{who} appends {entry} as a new request. It must recognize a retry.',
  'bug-filter-misses-retry':
    '{who} treats {entry} as new, since the first copy isn’t applied yet. It must filter when it applies.',
  'bug-one-step-change': '{who} changes several voters in one step. That needs joint consensus.',
  'bug-early-change': '{who} changes membership before any commit in term {term}. It must wait for one.',
  'bug-trusts-old-acks': '{who} adds {other} again and still trusts its old replies. It must ignore them.',
  'bug-forgets-promise': '{who} restarts without its promise. A promise must survive a crash.',
  'bug-ignores-accepted': '{who} leads, and ignores the command accepted for slot {index}. It must propose it.',
  'bug-never-steps-down': '{who} can’t reach a majority, but keeps leading. It must step down.',
  'bug-applies-rejected-put': '{who} overwrites a value with {entry}. It must reject this put.',

  // Elections.
  'election-started': {
    timeout: '{who}’s election timer runs out, so it asks for votes in term {term}.',
    retry: '{who} has not won in time, so it asks for votes in term {term}.',
    operator: 'On an operator’s command, {who} asks for votes in term {term}.',
    'pre-vote-won': 'Enough servers would vote for {who}, so it asks for votes in term {term}.',
    transfer: '{leader} hands over, so {who} asks for votes in term {term}.',
  },
  'asks-too': '{who} asks for votes in term {term}, too.',
  'several-ask': '{nodes} ask for votes at the same moment.',
  'pre-vote-started': '{who} first asks who would vote for it in term {term}.',
  'asks-in-vain': '{who} tries in vain to win a majority.',
  'vote-counted': '{who} has {votes} of the {needed} votes it needs.',
  'joint-vote-counted':
    '{who} has {votes} of the {needed} new votes it needs, and {old_votes} of the {old_needed} old ones.',
  /** pre is true for a pre-vote. */
  'vote-refused': {
    'log-empty': '{who} {pre, select, true {would not} other {does not}} vote for {candidate}, whose log is empty.',
    'log-shorter':
      '{who} {pre, select, true {would not} other {does not}} vote for {candidate}, whose log is shorter than its own.',
    'log-older':
      '{who} {pre, select, true {would not} other {does not}} vote for {candidate}, whose log ends in an older term.',
    'already-voted':
      '{who} {pre, select, true {would not} other {does not}} vote for {candidate}: it has voted for {other}.',
    own: '{who} {pre, select, true {would not} other {does not}} vote for {candidate}: it has voted for itself.',
    'leader-heard':
      '{who} {pre, select, true {would not} other {does not}} vote for {candidate}: it has just heard from a leader.',
    started: '{who} {pre, select, true {would not} other {does not}} vote for {candidate}: it has only just started.',
    'is-leader':
      '{who} {pre, select, true {would not} other {does not}} vote for {candidate}, because it is the leader.',
    'old-term':
      '{who} {pre, select, true {would not} other {does not}} vote for {candidate}, which asked in the old term {term}.',
    'lower-priority':
      '{who} {pre, select, true {would not} other {does not}} vote for {candidate}, whose priority is lower.',
  },
  won: {
    alone: '{who} needs no other server, so it leads term {term}.',
    elected:
      '{isJoint, select, true {Both majorities vote} other {A majority votes}} for {who}, so it leads term {term}.',
  },
  'stepped-down': '{who} hears of term {new} and {led, select, true {steps down} other {abandons its election}}.',
  'quorum-lost': '{who} has not heard from a majority for too long, and steps down.',
  'leader-retired': '{who} is no longer a voter, so it steps down.',

  // Requests and entries.
  'client-asks': {
    put: '{who} asks {to} to store {key}={value}.',
    get: '{who} asks {to} for the value of {key}.',
    delete: '{who} asks {to} to delete {key}.',
  },
  appended: '{who} appends {what} to its log.',
  /** content is "put" or "command" (then {what} names it), "empty", "members" or "entry". */
  committed: {
    refused: '{who} commits {key}={value}, but its store refuses it: {key} already has a value.',
    withoutMajority: '{who} commits {entries} without a majority.',
    alone:
      '{who} needs no other server to commit {content, select, empty {the no-op} members {the membership change} entry {entry {last}} other {{what}}}.',
    one: '{joint, select, true {Both majorities store} other {A majority stores}} {content, select, empty {the no-op} members {the membership change} entry {entry {last}} other {{what}}}, so {who} commits it.',
    several:
      '{joint, select, true {Both majorities store} other {A majority stores}} {content, select, empty {the no-op} members {the membership change} entry {entry {last}} other {{what}}}, so {who} commits {entries}.',
  },
  answered: {
    exists: '{who} hears that {key}={value} was refused: {key} already has a value.',
    missing: '{who} hears that {key} has no value.',
    found: '{who} hears that {key} is {found}.',
    stored: '{who} hears that {key}={value} is stored.',
    deleted: '{who} hears that {key} is deleted.',
  },
  /** It follows the sentence about an answer. */
  moreWaiting: '{queued, plural, one {One more request is waiting.} other {{queued} more requests are waiting.}}',
  'burst-answered': {
    stored: 'All {of} waiting writes are stored and answered.',
    all: 'All {of} waiting requests are answered: {tally}.',
    some: '{count} of {of} waiting requests are answered: {tally}.',
  },
  /** The items of {tally}: how many requests have ended in each way. */
  tally: {
    stored: '{count} stored',
    deleted: '{count} deleted',
    read: '{count} read',
    refused: '{count} refused',
    unknown: '{count} in doubt',
  },
  queued: '{who} sends one request at a time, so {what} must wait.',
  'request-expired': '{who} hears that its session has expired.',
  'request-failed': '{who} hears that a server has stopped waiting for `{command}` to be chosen.',
  'request-timed-out': '{who} gets no answer from {node}, and tries again.',
  'request-redirected': '{node} isn’t the {role}, so it redirects {who} to {leader}.',
  'request-rejected': {
    inactive: '{node} isn’t active, so it turns {who} away.',
    unknown: '{node} doesn’t know of a leader, so it turns {who} away.',
  },
  'turned-away': {
    leader: '{node} knows of no {hasActiveLeader, select, true {active } other {}}leader, so it turns {who} away.',
    ownRole: '{node} knows of no {role}, so it turns {who} away.',
  },
  'request-throttled': '{node} is overloaded, so it turns {who} away.',
  'read-round-started': 'Before it answers the read, {who} checks that it still leads.',
  uncommitted: {
    onMajority: 'A majority stores entry {last}, but {leader} has not committed it.',
    joint: 'Entry {last} still lacks a majority of {lacking}.',
    onMinority: 'Only {holders} store entry {last}, so it is not committed.',
  },
  'caught-up': '{who} catches up: it copies {entries} from {leader}.',
  'entries-removed': '{who} removes {entries}, where {leader}’s log differs.',
  'log-mismatch': {
    differs: '{who} refuses entries from {from}: their logs differ at entry {index}.',
    missing: '{who} refuses entries from {from}: it lacks entry {index}.',
  },
  'entry-skipped': '{who} skips entry {index}: it has applied this request before.',

  // The outcomes of the classic experiments.
  'split-vote': {
    resolved: 'After a split vote in term {term}, {winner} wins term {wonTerm}.',
    open: 'Split vote: {nodes} get {isTie, select, true {} other {at most }}{votes} {votes, plural, one {vote} other {votes}} each, too few to win term {term}.',
  },
  /** isWinner is true if {who} wins its election in this scene. */
  'two-lead': {
    ownRole: '{who} is the {role} now, while {old} still believes that it is.',
    active: '{who} is the active leader now, while {old} still believes that it is.',
    two: 'Two leaders: {isWinner, select, true {{who} wins term {wonTerm}, while {old} still believes that it leads} other {{who} leads now, while {old} still believes that it does}}.',
    more: '{count} leaders: {who} {isWinner, select, true {wins term {wonTerm}} other {leads now}}, while {old} still believe that they lead.',
  },
  'cannot-commit':
    '{who} reaches only {count} of {of} servers, so it can’t commit {item}{isRetry, select, true { or its retry} other {}}.',
  'uncommitted-on-majority': {
    afterElection:
      '{winner} wins term {wonTerm}. A majority stores {item} from term {oldTerm}, but it isn’t committed.',
    oldTerm: 'A majority stores {item}, but it isn’t committed: it is from the old term {oldTerm}.',
  },
  'write-removed': {
    withOthers:
      '{who} discards the {isCommitted, select, true {committed} other {uncommitted}} {verb, select, put {{key}={value}} delete {deletion of {key}} other {entry {index}}} from term {oldTerm}, and {others} more {others, plural, one {entry} other {entries}}.',
    retried:
      '{who} discards the {isCommitted, select, true {committed} other {uncommitted}} {verb, select, put {{key}={value}} delete {deletion of {key}} other {entry {index}}} from term {oldTerm}. Its retry was committed instead.',
    onMajority:
      '{who} discards the {isCommitted, select, true {committed} other {uncommitted}} {verb, select, put {{key}={value}} delete {deletion of {key}} other {entry {index}}} from term {oldTerm}, although a majority stored it.',
    differs:
      '{who} discards the {isCommitted, select, true {committed} other {uncommitted}} {verb, select, put {{key}={value}} delete {deletion of {key}} other {entry {index}}} from term {oldTerm}, where {leader}’s log differs.',
  },
  'follows-but-rejects': {
    differs: '{who} follows {from}, but rejects its AppendEntries: their logs differ at entry {index}.',
    missing: '{who} follows {from}, but rejects its AppendEntries: it lacks entry {index}.',
  },
  'log-repaired':
    '{who} {hasRejected, select, true {rejects an AppendEntries, so} other {catches up:}} {leader} repairs its log with {entries}.',
  'retry-skipped': '{who} recognizes the retry of {what}, and doesn’t apply it twice.',
  'late-copy': 'A late copy reaches {who} and changes nothing: {who} keeps its later entries.',
  'commit-index-lost':
    '{count, plural, one {{nodes} restarts. Its log survived, but its commit index didn’t.} other {{nodes} restart. Their logs survived, but the commit index didn’t.}}',
  'leads-without-commit-index':
    '{who} leads with a complete log, but its commit index stays {index} until a new write.',
  deposed: '{from}’s higher term {new} deposes the healthy leader {who}.',
  'pre-vote-kept-term': '{who} follows {leader} again. Pre-vote kept it in term {term}, so it deposes nobody.',
  'stale-read': {
    entry: 'Stale read: {who} answers as of entry {index}, but entry {committed} is already committed.',
    value:
      'Stale read: {who} {isMissing, select, true {finds no value} other {answers {found}}}, but {key} is already {isDeleted, select, true {deleted} other {{value}}}.',
  },

  // A write whose leader is gone before it is committed. Its `verb` is `put` or `delete`.
  'leader-crashed-early': 'The leader {who} crashes before {what} is committed.',
  'leader-isolated-early': 'The leader {node} is cut off before {what} is committed.',
  'won-with-write':
    '{who} wins term {term} and has {verb, select, put {{key}={value}} other {the deletion of {key}}}, so the entry lives on, still uncommitted.',
  'won-without-write': {
    unknown: '{who} wins term {term} without {what}, because its voters lack that entry, too.',
    uncommitted: '{who} wins term {term} without {what}, which was never committed.',
  },
  'retry-appended':
    'The client sends {what} again, and {who} appends it {hasOriginal, select, true {as a retry} other {as a new entry}}.',
  'write-committed-late':
    '{who} commits an entry of its own term {term}, and with it the {verb, select, put {{key}={value}} other {deletion of {key}}} from term {oldTerm}.',
  'write-ruled-out': {
    retried:
      '{who} commits the retry of {verb, select, put {{key}={value}} other {the deletion of {key}}}. The first attempt can never be committed.',
    replaced:
      '{who} commits an entry of term {term}, so the {verb, select, put {{key}={value}} other {deletion of {key}}} from term {oldTerm} can never be committed.',
  },
  'write-survived': {
    withoutRetry:
      '{verb, select, put {The entry {key}={value}} other {The deletion of {key}}} survived: {who} had it and won. A later entry got it committed.',
    appliedTwice:
      '{verb, select, put {The entry {key}={value}} other {The deletion of {key}}} survived: {who} had it and won. The client’s retry ran it a second time.',
    retrySkipped:
      '{verb, select, put {The entry {key}={value}} other {The deletion of {key}}} survived: {who} had it and won. The retry {isCommittedByRetry, select, true {got it committed, but } other {}}wasn’t applied again.',
  },
  'write-lost': {
    cutOff:
      'Without a majority, {oldLeader} never committed or acknowledged {verb, select, put {{key}={value}} other {the deletion of {key}}}.{isRetried, select, true { The client’s retry at {who} succeeded.} other {}}',
    /** The logs may show the same value, so the sentence says which entry it means. */
    retried:
      'The committed {verb, select, put {{key}={value}} other {deletion of {key}}} is the client’s retry. The entry from term {oldTerm} was lost: {who} won without it.',
    withoutRetry:
      '{verb, select, put {The entry {key}={value}} other {The deletion of {key}}} from term {oldTerm} was lost: {who} won without it. It was never committed.',
  },

  // Members and snapshots.
  'joint-change-started': '{who} now needs two majorities: of {old}, and of {new}.',
  'new-members': {
    withLearners: '{who} changes the membership: {voters} can vote, but {learners} can’t.',
    agreed: 'Both majorities agree, so {who} needs only a majority of {voters}.',
    direct: '{who} changes the membership to {voters}{hasNeeded, select, true {: a majority is {needed}} other {}}.',
  },
  'member-removed': '{who} learns that its removal is committed.',
  'snapshot-taken': '{who} takes a snapshot of its store up to entry {index}.',
  'snapshot-sent': '{who} has discarded entries that {to} needs, so it sends its snapshot.',
  'snapshot-installed': '{who} installs {from}’s snapshot, up to entry {index}.',
  'snapshot-part-received': '{who} has {received} of the snapshot’s {total} bytes.',

  // Multi-Paxos.
  'prepare-sent': '{who} asks the acceptors to promise ballot {ballot}.',
  'ballot-promised': '{who} promises ballot {ballot}.',
  'ballot-rejected': '{who} rejects ballot {ballot}: it has promised {promised}.',
  'ballot-won': 'A majority promises ballot {ballot}, so {who} leads.',
  'ballot-preempted': '{who} hears of the higher ballot {higher}, and gives up its own.',
  'ballot-abandoned': '{who} doesn’t hear from a majority, so it gives up ballot {ballot}.',
  proposed: '{who} proposes {what} for slot {slot}.',
  'slot-accepted': '{who} accepts the proposal for slot {slot}.',
  'slot-chosen': 'A majority accepts {who}’s proposal, so slot {slot} is chosen.',
  'slot-failed': '{who} stops waiting for a majority, although `{command}` may still be chosen.',
  'slot-applied': '{who} applies slot {slot} to its store.',
  'slots-requested': '{who} asks for the commands that it lacks, from slot {first} on.',

  // Two-phase commit and Viewstamped Replication.
  'needs-all-votes': {
    waiting: 'The coordinator {who} must wait for every server’s vote, but can’t reach {nodes}.',
    idle: 'The coordinator {who} can’t reach {nodes}, but a write needs every server’s vote.',
  },
  'aborted-without-vote':
    '{coordinator} waited in vain for a vote and aborted {what}. With no answer, {who} tries again.',
  'coordinator-absent': {
    blocking:
      'The coordinator {who} is {isPaused, select, true {paused} other {down}}. Without its decision, {blocked} can neither commit nor abort.',
    idle: 'The coordinator {who} is {isPaused, select, true {paused} other {down}}, and no server can take its place.',
  },
  'view-change-open': 'A view change is under way: view {view} has no primary yet.',

  // How things stand. `hasOwnRole` says that the protocol has a word of its own, so that "leads" does not fit.
  'none-runs': 'No server is running, so {hasClient, select, true {{client} must wait} other {nothing can happen}}.',
  /** result says what cannot go on: a "client", a "commit" or an "election". */
  'no-majority': {
    count:
      'Only {running} of {of} servers {running, plural, one {is} other {are}} running: no majority, so {result, select, client {{client} must wait} commit {nothing can be committed} other {no election can be won}}.',
    role: 'No server can reach a majority of the acceptors, so {result, select, client {{client} must wait} commit {nothing can be chosen} other {no election can be won}}.',
    network:
      'No server can reach a majority, so {result, select, client {{client} must wait} commit {nothing can be committed} other {no election can be won}}.',
  },
  'client-waits': '{who} is still waiting for its answer.',
  'nobody-leads': {
    ownRole: 'There is no {role} at the moment{hasClient, select, true {, and {client} is still waiting} other {}}.',
    leader:
      'There is no {hasActiveLeader, select, true {active } other {}}leader at the moment{hasClient, select, true {, and {client} is still waiting} other {}}.',
  },
  'election-due': 'The servers need to elect a leader.',
  'stores-equal': 'All running servers hold the same values.',
  'stores-differ': 'The servers hold different values.',
  believes: '{who} still believes that it {hasOwnRole, select, true {is the {role}} other {leads}}.',
  'leads-minority':
    '{who} {hasOwnRole, select, true {is still the {role}} other {still leads}}, but can’t reach a majority.',
  'leads-despite':
    '{who} leads, while {seeker} asks for {isRaft, select, true {votes} other {promises}}{isInVain, select, true { in vain} other {}}.',
  'leads-enough':
    '{who} {hasOwnRole, select, true {is the {role}} other {leads}} with {count} of {of} servers, which is still a majority.',
  'leads-equal': '{who} {hasOwnRole, select, true {is the {role}} other {leads}}, and all logs are equal.',
  'leads-all': '{who} {hasOwnRole, select, true {is the {role}} other {leads}} and can reach all other servers.',
  'leads-some':
    '{who} {hasOwnRole, select, true {is the {role}} other {leads}} and can reach {count} of the other servers.',
  'leads-members': '{who} leads and can reach all other members.',
  'runs-alone': '{who} is up and waiting for requests.',
});
