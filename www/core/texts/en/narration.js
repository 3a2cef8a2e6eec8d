// The sentences with which the stage tells a run that has none of its own; src/story/ chooses among them.
//
// An event whose kind is not here keeps the sentence of the simulation. A translation has it in its narration.js or
// kinds.js.

/** @typedef {import('../phrases.js').Values} Values */

/** A command as a noun. */
const command = (/** @type {Values} */ { verb }) =>
  ({ put: '{key}={value}', get: 'a read of {key}', delete: 'the deletion of {key}' })[`${verb}`] ?? 'an empty command';

/** A put or a delete after an adjective. */
const write = (/** @type {Values} */ { verb }) => (verb === 'put' ? '{key}={value}' : 'deletion of {key}');

/** A sentence must not begin with a key, which would get a capital letter. */
const writeAsSubject = (/** @type {Values} */ { verb }) =>
  verb === 'put' ? 'The entry {key}={value}' : 'The deletion of {key}';

const entries = (/** @type {Values} */ { first, last }) =>
  first === last ? 'entry {first}' : `entries {first} ${Number(last) - Number(first) > 1 ? 'to' : 'and'} {last}`;

/** Raft's captions have no `leaderRole`. In Multi-Paxos, the servers that wait for their turn are leaders, too. */
const role = (/** @type {Values} */ { leaderRole = '' }) =>
  leaderRole === 'leader' ? 'active leader' : `${leaderRole}` || 'leader';

/** Whether the protocol has a word of its own, so that "leads" does not fit. */
const hasOwnRole = (/** @type {Values} */ { leaderRole = 'leader' }) => leaderRole !== 'leader';

const leads = (/** @type {Values} */ values) => (hasOwnRole(values) ? 'is the {leaderRole}' : 'leads');

/** @param {Values} values */
function committed(values) {
  const { content, first, last, joint, isRefused, lacking } = values;
  if (isRefused) return '{who} commits {key}={value}, but its store refuses it: {key} already has a value.';
  const what = { command: command(values), empty: 'the no-op', '': 'entry {last}' }[`${content}`];
  if (lacking) return `{who} commits ${entries(values)} without a majority.`;
  if (values.isAlone) return `{who} needs no other server to commit ${what ?? 'the membership change'}.`;
  const stores = joint ? 'Both majorities store' : 'A majority stores';
  return `${stores} ${what ?? 'the membership change'}, so {who} commits ${first === last ? 'it' : entries(values)}.`;
}

/** @param {Values} values */
function answered({ verb, outcome }) {
  if (outcome === 'exists') return '{who} hears that {key}={value} was refused: {key} already has a value.';
  if (outcome === 'missing') return '{who} hears that {key} has no value.';
  if (outcome === 'found') return '{who} hears that {key} is {found}.';
  return verb === 'put' ? '{who} hears that {key}={value} is stored.' : '{who} hears that {key} is deleted.';
}

/** @param {Values} values */
function burstAnswered(values) {
  const { count, of, stored } = values;
  if (stored === of) return 'All {of} waiting writes are stored and answered.';
  const outcomes = ['stored', 'deleted', 'read', 'refused', 'unknown'].filter((name) => values[name]);
  const tally = outcomes.map((name) => `{${name}} ${name === 'unknown' ? 'in doubt' : name}`).join(', ');
  return `${count === of ? 'All' : '{count} of'} {of} waiting requests are answered: ${tally}.`;
}

/** @param {Values} values */
function staleRead({ key, found, value }) {
  if (!key) return 'Stale read: {who} answers as of entry {index}, but entry {committed} is already committed.';
  const answer = found === false ? 'finds no value' : 'answers {found}';
  return `Stale read: {who} ${answer}, but {key} is already ${value === false ? 'deleted' : '{value}'}.`;
}

/** @param {Values} values */
function noMajority({ cause, running, client, hasLeader, leaderRole }) {
  const why = `Only {running} of {of} servers ${running === 1 ? 'is' : 'are'} running: no majority`;
  const undecided = `nothing can be ${cause === 'role' ? 'chosen' : 'committed'}`;
  const result = client ? '{client} must wait' : hasLeader || leaderRole ? undecided : 'no election can be won';
  return `${cause === 'count' ? why : `No server can reach a majority${cause === 'role' ? ' of the acceptors' : ''}`}, so ${result}.`;
}

/**
 * Whether an answer to a candidate is a real vote that fits into “2 of the 3 votes”.
 *
 * @param {Values} values
 */
function isVoteNeeded({ granted, pre, votes, needed, old_votes: oldVotes = 0, old_needed: oldNeeded = 0 }) {
  return granted && !pre && votes <= needed && oldVotes <= oldNeeded;
}

/** The entry that a bug concerns: a put by its value, and any other by its index. */
const entry = (/** @type {Values} */ { verb }) => (verb === 'put' ? '{key}={value}' : 'entry {index}');

/** @param {Values} values */
function survived(values) {
  const verdict = `${writeAsSubject(values)} survived: {who} had it and won.`;
  if (!values.isRetried) return `${verdict} A later entry got it committed.`;
  if (!values.isSkipped) return `${verdict} The client’s retry ran it a second time.`;
  return `${verdict} The retry ${values.isCommittedByRetry ? 'got it committed, but ' : ''}wasn’t applied again.`;
}

/** @param {Values} values */
function lost(values) {
  if (values.oldLeader) {
    const retry = values.isRetried ? ' The client’s retry at {who} succeeded.' : '';
    return `Without a majority, {oldLeader} never committed or acknowledged ${command(values)}.${retry}`;
  }
  // The logs may show the same value, so the sentence says which entry it means.
  const verdict = 'from term {oldTerm} was lost: {who} won without it.';
  if (values.isRetried) return `The committed ${write(values)} is the client’s retry. The entry ${verdict}`;
  return `${writeAsSubject(values)} ${verdict} It was never committed.`;
}

/** A client's command, or any other entry by its index. */
const commandOrEntry = (/** @type {Values} */ values) => (values.key === false ? 'entry {index}' : command(values));

/** @param {Values} values */
function splitVote({ votes, isTie, winner }) {
  if (winner) return 'After a split vote in term {term}, {winner} wins term {wonTerm}.';
  const count = `${isTie ? '' : 'at most '}{votes} ${votes === 1 ? 'vote' : 'votes'}`;
  return `Split vote: {nodes} get ${count} each, too few to win term {term}.`;
}

/** @param {Values} values */
function twoLeaders(values) {
  const { count = 2, who, winner, leaderRole } = values;
  if (leaderRole) return `{who} is the ${role(values)} now, while {old} still believes that it is.`;
  const latest = winner === who ? '{who} wins term {wonTerm}' : '{who} leads now';
  if (count !== 2) return `{count} leaders: ${latest}, while {old} still believe that they lead.`;
  return `Two leaders: ${latest}, while {old} still believes that it ${winner === who ? 'leads' : 'does'}.`;
}

/** @param {Values} values */
function discarded(values) {
  const { verb, others, isCommitted, isRetryCommitted, wasOnMajority } = values;
  const what = verb === 'put' || verb === 'delete' ? write(values) : 'entry {index}';
  const start = `{who} discards the ${isCommitted ? 'committed' : 'uncommitted'} ${what} from term {oldTerm}`;
  if (others) return `${start}, and {others} more ${others === 1 ? 'entry' : 'entries'}.`;
  if (isRetryCommitted) return `${start}. Its retry was committed instead.`;
  return wasOnMajority ? `${start}, although a majority stored it.` : `${start}, where {leader}’s log differs.`;
}

/**
 * Messages by what they carry, unless that is a command or a single entry. `(s)` marks where the plural differs.
 *
 * @type {Record<string, string>}
 */
const PAYLOADS = {
  entries: 'the message(s) with entries from {from}',
  heartbeat: '{from}’s heartbeat(s)',
  acknowledgment: '{from}’s acknowledgment(s)',
  refusal: '{from}’s refusal(s)',
  'vote-request': '{from}’s vote request(s)',
  'pre-vote-request': '{from}’s pre-vote request(s)',
  vote: '{from}’s vote(s)',
  'pre-vote': '{from}’s pre-vote(s)',
  snapshot: '{from}’s snapshot message(s)',
  answer: '{from}’s answer(s)',
};

/** @param {Values} values */
function payload(values) {
  const isOne = values.count === 1;
  const copies = isOne ? 'the copy' : 'the copies';
  const withContent = {
    copy: `${copies} of ${command(values)}`,
    'no-op': `${copies} of the no-op`,
    members: `${copies} of the membership change`,
    request: `{from}’s request(s) for ${command(values)}`,
    command: `{from}’s message(s) with ${command(values)}`,
  };
  const noun = { ...PAYLOADS, ...withContent }[`${values.cargo}`] ?? '';
  const subject = noun.replace('(s)', isOne ? '' : 's');
  if (values.fate === 'delivered') return `${subject} reaches {to}.`;
  const preposition = ['copy', 'no-op', 'members', 'vote'].includes(`${values.cargo}`) ? 'for' : 'to';
  const fate = values.fate === 'delayed' ? 'delayed by {by}' : values.fate;
  return `${subject} ${preposition} {to} ${isOne ? 'is' : 'are'} ${fate}.`;
}

/**
 * What an injected bug makes a node do, and the rule that it breaks.
 *
 * @type {Record<string, string | ((values: Values) => string)>}
 */
const BREACHES = {
  'forgets-vote': ({ isOwn }) =>
    `{who} restarts without its vote for ${isOwn ? 'itself' : '{other}'}. A vote must survive a crash.`,
  'second-vote': '{who} votes again in term {term}, now for {other}. It has only one vote per term.',
  'clears-vote': '{who} hears from {other} and forgets its vote. A vote must last the whole term.',
  'vote-for-shorter-log': '{who} votes for {other}, whose log is shorter than its own. It must refuse.',
  'vote-for-older-log': '{who} votes for {other}, whose log ends in an older term. It must refuse.',
  'leads-without-majority': '{who} leads term {term} with too few votes. It needs more than half.',
  'counts-vote-twice': ({ wins }) =>
    `{who} counts {other}’s vote twice${wins ? ', and wins' : ''}. Each voter counts only once.`,
  'counts-old-vote': ({ wins }) =>
    `{who} counts an old vote from {other}${wins ? ', and wins' : ''}. Only votes from term {term} count.`,
  'stays-leader': '{who} hears of term {term} but keeps leading. It must step down.',
  'timer-reset': '{who} resets its election timer without voting for {other}. The timer must keep running.',
  'ignores-pre-vote': '{who} ignores {other}’s pre-vote request. It must answer with its term.',
  'term-and-vote-apart': '{who} saves term {term} now and its own vote later. Both must be saved before it asks.',
  'insists-on-priority': '{who} refuses {other} again over its priority. After two refusals it must yield.',
  'commits-old-term': (values) =>
    `{who} commits ${entry(values)} from an old term. It must first commit an entry of term {term}.`,
  'stops-at-old-term': (values) =>
    `{who}’s commit loop stops at ${entry(values)} from an old term. It must go on to the entries of term {term}.`,
  'commits-without-majority': (values) =>
    `{who} commits ${entry(values)} with too few copies. It needs more than half.`,
  'counts-learner': (values) => `{who} commits ${entry(values)} by counting a learner. Only voters count.`,
  'counts-itself': (values) => `{who} commits ${entry(values)} by counting itself. It is no longer a voter.`,
  'follows-old-leader': '{who} follows {other}, the leader of a past term. It must refuse.',
  'deletes-without-conflict': (values) =>
    `{who} deletes ${entry(values)} over a late message. Only conflicts may be deleted.`,
  'keeps-conflict': (values) => `{who} keeps ${entry(values)}, where {other}’s log differs. It must delete it.`,
  'skips-term-check': '{who} overlooks that its entry {index} differs from the leader’s. It must refuse.',
  'commits-unchecked': (values) => `{who} commits ${entry(values)} unchecked. It must first match the leader’s log.`,
  'commit-falls': (values) => `{who} takes back its commit of ${entry(values)}. A commit is final.`,
  'assumes-copy': (values) => `{who} assumes that {other} has ${entry(values)}. Only acknowledged copies count.`,
  'acks-unchecked': (values) => `{who} acknowledges ${entry(values)} unchecked. It must first match the leader’s log.`,
  'acks-before-disk': (values) => `{who} acknowledges ${entry(values)} before it is on disk. It must wait.`,
  'snapshot-deletes': (values) => `{who} deletes ${entry(values)} for a snapshot. Later entries must stay.`,
  'local-read': '{who} answers a read at once. It must first check that it still leads.',
  'early-read': '{who} serves a read before any commit in term {term}. It must wait for one.',
  'late-read-ack': '{who} confirms a read with a reply to an earlier one. Only new replies count.',
  'late-refusal': '{who} counts a refusal from {other} toward a read. It may be from an old term.',
  'long-lease': '{who} asks for a lease of a whole election timeout. It must allow for clock drift.',
  'no-session': (values) => `{who} appends ${entry(values)} as a new request. It must recognize a retry.`,
  'filter-misses-retry': (values) =>
    `{who} treats ${entry(values)} as new, since the first copy isn’t applied yet. It must filter when it applies.`,
  'one-step-change': '{who} changes several voters in one step. That needs joint consensus.',
  'early-change': '{who} changes membership before any commit in term {term}. It must wait for one.',
  'trusts-old-acks': '{who} adds {other} again and still trusts its old replies. It must ignore them.',
  'forgets-promise': '{who} restarts without its promise. A promise must survive a crash.',
  'ignores-accepted': '{who} leads, and ignores the command accepted for slot {index}. It must propose it.',
  'never-steps-down': '{who} can’t reach a majority, but keeps leading. It must step down.',
  'applies-rejected-put': (values) => `{who} overwrites a value with ${entry(values)}. It must reject this put.`,
};

/**
 * @param {(typeof BREACHES)[string]} words
 * @returns {(values: Values) => string}
 */
const breach = (words) => (values) =>
  `Bug: ${typeof words === 'string' ? words : words(values)}${values.isFatal ? ' This breaks a guarantee.' : ''}`;

/** @type {Record<string, string>} */
const REFUSALS = {
  'log-empty': ', whose log is empty',
  'log-shorter': ', whose log is shorter than its own',
  'log-older': ', whose log ends in an older term',
  'already-voted': ': it has voted for {other}',
  own: ': it has voted for itself',
  'leader-heard': ': it has just heard from a leader',
  started: ': it has only just started',
  'is-leader': ', because it is the leader',
  'old-term': ', which asked in the old term {term}',
  'lower-priority': ', whose priority is lower',
};

/** @type {Record<string, string>} */
const CAMPAIGNS = {
  timeout: '{who}’s election timer runs out, so it asks for votes in term {term}.',
  retry: '{who} has not won in time, so it asks for votes in term {term}.',
  operator: 'On an operator’s command, {who} asks for votes in term {term}.',
  'pre-vote-won': 'Enough servers would vote for {who}, so it asks for votes in term {term}.',
  transfer: '{leader} hands over, so {who} asks for votes in term {term}.',
};

/** @type {import('../phrases.js').Kinds} */
export const narration = {
  // Faults and repairs.
  crashed: ({ lost }) => (lost ? undefined : '{who} crashes.'),
  'leader-crashed': ({ leaderRole = 'leader' }) => `The ${leaderRole} {who} crashes.`,
  'several-crashed': '{nodes} crash.',
  restarted: '{who} restarts with what is on its disk.',
  'several-restarted': '{nodes} restart with what is on their disks.',
  started: 'A new server, {who}, starts with an empty disk.',
  'several-started': 'The new servers {nodes} start with empty disks.',
  'several-resumed': '{nodes} resume.',
  'disk-wiped': '{who}’s disk is wiped, and all its data is lost.',
  'disk-backed-up': '{who}’s disk is backed up.',
  'disk-restored': '{who}’s disk is restored from its backup.',
  'disk-latency-set': ({ nodes }) => `A write to ${nodes === 'all' ? 'a disk' : '{nodes}’s disk'} now takes {value}.`,
  split: ({ sides }) =>
    sides === 2
      ? 'The network splits: {few} cannot reach {rest}.'
      : Number(sides) > 2
        ? 'The network splits into {sides} parts.'
        : 'All servers can reach each other.',
  isolated: '{node} is cut off from all other servers.',
  'links-healed': ({ links }) => (links === 'all' ? 'The network works again.' : undefined),
  'client-disconnected': '{who} is disconnected, so no retry will reach a server.',
  'client-reconnected': '{who} is connected again.',
  'several-links-cut': 'The links {links} are cut.',
  'several-links-healed': 'The links {links} work again.',
  lost: ({ count, from, to }) =>
    `${count === 1 ? 'A message' : '{count} messages'}${from ? ' from {from}' : ''}${to ? ' to {to}' : ''} ${count === 1 ? 'is' : 'are'} lost.`,
  'message-delayed': 'A message from {from} to {to} is delayed by {by}.',
  'message-duplicated': 'A message from {from} to {to} is duplicated.',
  'message-received': '{who} receives {message} from {from}.',
  'timer-triggered': ({ why }) => `{who}’s ${why ? '' : '{timer} '}timer runs out.`,
  'admin-command-received': 'An operator gives {who} the command `{command}`.',
  cargo: payload,
  'heartbeats-sent': ({ count }) => `{who} sends ${count === 1 ? 'a heartbeat' : 'a round of heartbeats'}.`,
  'asks-again': '{who} hasn’t heard from {nodes}, so it asks again.',
  'disk-written': '{who} finishes a write to its disk.',
  later: 'This takes effect later.',
  'not-linearizable': 'Linearizability is broken: no order of the requests explains all answers.',
  broken: 'A guarantee is broken: {text}',
  'leads-without-write': (values) =>
    `A guarantee is broken: {who} leads term {term} without the committed ${write(values)}.`,
  ...Object.fromEntries(Object.entries(BREACHES).map(([act, words]) => [`bug-${act}`, breach(words)])),

  // Elections.
  'election-started': ({ why }) => CAMPAIGNS[`${why}`],
  'asks-too': '{who} asks for votes in term {term}, too.',
  'several-ask': '{nodes} ask for votes at the same moment.',
  'pre-vote-started': '{who} first asks who would vote for it in term {term}.',
  'asks-in-vain': '{who} tries in vain to win a majority.',
  'vote-counted': (values) => (isVoteNeeded(values) ? '{who} has {votes} of the {needed} votes it needs.' : undefined),
  'joint-vote-counted': (values) =>
    isVoteNeeded(values)
      ? '{who} has {votes} of the {needed} new votes it needs, and {old_votes} of the {old_needed} old ones.'
      : undefined,
  'vote-refused': ({ why, pre, isOwn, started }) =>
    `{who} ${pre ? 'would not' : 'does not'} vote for {candidate}${REFUSALS[isOwn ? 'own' : `${started ? 'started' : why}`] ?? ''}.`,
  won: ({ isAlone, isJoint }) =>
    isAlone
      ? '{who} needs no other server, so it leads term {term}.'
      : `${isJoint ? 'Both majorities vote' : 'A majority votes'} for {who}, so it leads term {term}.`,
  'stepped-down': ({ led }) => `{who} hears of term {new} and ${led ? 'steps down' : 'abandons its election'}.`,
  'quorum-lost': '{who} has not heard from a majority for too long, and steps down.',
  'leader-retired': '{who} is no longer a voter, so it steps down.',

  // Requests and entries.
  'client-asks': ({ verb }) =>
    `{who} asks {to} ${{ put: 'to store {key}={value}', get: 'for the value of {key}' }[`${verb}`] ?? 'to delete {key}'}.`,
  appended: (values) => `{who} appends ${command(values)} to its log.`,
  committed,
  answered: (values) =>
    answered(values) +
    (['', ' One more request is waiting.'][Number(values.queued)] ?? ' {queued} more requests are waiting.'),
  'burst-answered': burstAnswered,
  queued: (values) => `{who} sends one request at a time, so ${command(values)} must wait.`,
  'request-expired': '{who} hears that its session has expired.',
  'request-failed': '{who} hears that a server has stopped waiting for `{command}` to be chosen.',
  'request-timed-out': '{who} gets no answer from {node}, and tries again.',
  'request-redirected': (values) => `{node} isn’t the ${role(values)}, so it redirects {who} to {leader}.`,
  'request-rejected': ({ node }) =>
    `{node} ${/^leader/.test(`${node}`) ? 'isn’t active' : 'doesn’t know of a leader'}, so it turns {who} away.`,
  'turned-away': (values) => `{node} knows of no ${role(values)}, so it turns {who} away.`,
  'request-throttled': '{node} is overloaded, so it turns {who} away.',
  'read-round-started': 'Before it answers the read, {who} checks that it still leads.',
  uncommitted: ({ lacking, isJoint }) => {
    if (!lacking) return 'A majority stores entry {last}, but {leader} has not committed it.';
    return isJoint
      ? 'Entry {last} still lacks a majority of {lacking}.'
      : 'Only {holders} store entry {last}, so it is not committed.';
  },
  'caught-up': (values) => `{who} catches up: it copies ${entries(values)} from {leader}.`,
  'entries-removed': (values) => `{who} removes ${entries(values)}, where {leader}’s log differs.`,
  'log-mismatch': ({ why }) =>
    `{who} refuses entries from {from}: ${why === 'entry-differs' ? 'their logs differ at' : 'it lacks'} entry {index}.`,
  'entry-skipped': ({ why }) =>
    why === 'duplicate' ? '{who} skips entry {index}: it has applied this request before.' : undefined,

  // The outcomes of the classic experiments.
  'split-vote': splitVote,
  'two-lead': twoLeaders,
  'cannot-commit': (values) =>
    `{who} reaches only {count} of {of} servers, so it can’t commit ${commandOrEntry(values)}${values.isRetry ? ' or its retry' : ''}.`,
  'uncommitted-on-majority': (values) =>
    values.winner
      ? `{winner} wins term {wonTerm}. A majority stores ${commandOrEntry(values)} from term {oldTerm}, but it isn’t committed.`
      : `A majority stores ${commandOrEntry(values)}, but it isn’t committed: it is from the old term {oldTerm}.`,
  'write-removed': discarded,
  'follows-but-rejects': ({ why }) =>
    `{who} follows {from}, but rejects its AppendEntries: ${why === 'entry-differs' ? 'their logs differ at' : 'it lacks'} entry {index}.`,
  'log-repaired': (values) =>
    `{who} ${values.hasRejected ? 'rejects an AppendEntries, so' : 'catches up:'} {leader} repairs its log with ${entries(values)}.`,
  'retry-skipped': (values) => `{who} recognizes the retry of ${command(values)}, and doesn’t apply it twice.`,
  'late-copy': 'A late copy reaches {who} and changes nothing: {who} keeps its later entries.',
  'commit-index-lost': ({ count }) =>
    count === 1
      ? '{nodes} restarts. Its log survived, but its commit index didn’t.'
      : '{nodes} restart. Their logs survived, but the commit index didn’t.',
  'leads-without-commit-index':
    '{who} leads with a complete log, but its commit index stays {index} until a new write.',
  deposed: '{from}’s higher term {new} deposes the healthy leader {who}.',
  'pre-vote-kept-term': '{who} follows {leader} again. Pre-vote kept it in term {term}, so it deposes nobody.',
  'stale-read': staleRead,

  // A write whose leader is gone before it is committed.
  'leader-crashed-early': (values) => `The leader {who} crashes before ${command(values)} is committed.`,
  'leader-isolated-early': (values) => `The leader {node} is cut off before ${command(values)} is committed.`,
  'won-with-write': (values) =>
    `{who} wins term {term} and has ${command(values)}, so the entry lives on, still uncommitted.`,
  'won-without-write': (values) =>
    values.isUnknownToVoters
      ? `{who} wins term {term} without ${command(values)}, because its voters lack that entry, too.`
      : `{who} wins term {term} without ${command(values)}, which was never committed.`,
  'retry-appended': (values) =>
    `The client sends ${command(values)} again, and {who} appends it ${values.hasOriginal ? 'as a retry' : 'as a new entry'}.`,
  'write-committed-late': (values) =>
    `{who} commits an entry of its own term {term}, and with it the ${write(values)} from term {oldTerm}.`,
  'write-ruled-out': (values) =>
    values.isRetry
      ? `{who} commits the retry of ${command(values)}. The first attempt can never be committed.`
      : `{who} commits an entry of term {term}, so the ${write(values)} from term {oldTerm} can never be committed.`,
  'write-survived': survived,
  'write-lost': lost,

  // Members and snapshots.
  'joint-change-started': '{who} now needs two majorities: of {old}, and of {new}.',
  'new-members': ({ isAgreed, learners, needed }) =>
    learners
      ? '{who} changes the membership: {voters} can vote, but {learners} can’t.'
      : isAgreed
        ? 'Both majorities agree, so {who} needs only a majority of {voters}.'
        : `{who} changes the membership to {voters}${needed ? ': a majority is {needed}' : ''}.`,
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
  proposed: (values) => `{who} proposes ${command(values)} for slot {slot}.`,
  'slot-accepted': '{who} accepts the proposal for slot {slot}.',
  'slot-chosen': 'A majority accepts {who}’s proposal, so slot {slot} is chosen.',
  'slot-failed': '{who} stops waiting for a majority, although `{command}` may still be chosen.',
  'slot-applied': '{who} applies slot {slot} to its store.',
  'slots-requested': '{who} asks for the commands that it lacks, from slot {first} on.',

  // Two-phase commit and Viewstamped Replication.
  'needs-all-votes': ({ hasRequest }) =>
    hasRequest
      ? 'The coordinator {who} must wait for every server’s vote, but can’t reach {nodes}.'
      : 'The coordinator {who} can’t reach {nodes}, but a write needs every server’s vote.',
  'aborted-without-vote': (values) =>
    `{coordinator} waited in vain for a vote and aborted ${command(values)}. With no answer, {who} tries again.`,
  'coordinator-absent': ({ isPaused, blocked }) =>
    `The coordinator {who} is ${isPaused ? 'paused' : 'down'}` +
    (blocked
      ? '. Without its decision, {blocked} can neither commit nor abort.'
      : ', and no server can take its place.'),
  'view-change-open': 'A view change is under way: view {view} has no primary yet.',

  // How things stand.
  'none-runs': ({ client }) => `No server is running, so ${client ? '{client} must wait' : 'nothing can happen'}.`,
  'no-majority': noMajority,
  'client-waits': '{who} is still waiting for its answer.',
  'nobody-leads': (values) =>
    `There is no ${role(values)} at the moment${values.client ? ', and {client} is still waiting' : ''}.`,
  'election-due': 'The servers need to elect a leader.',
  'stores-equal': 'All running servers hold the same values.',
  'stores-differ': 'The servers hold different values.',
  believes: (values) => `{who} still believes that it ${leads(values)}.`,
  'leads-minority': (values) =>
    `{who} ${hasOwnRole(values) ? 'is still the {leaderRole}' : 'still leads'}, but can’t reach a majority.`,
  'leads-despite': ({ isInVain, leaderRole }) =>
    `{who} leads, while {seeker} asks for ${leaderRole ? 'promises' : 'votes'}${isInVain ? ' in vain' : ''}.`,
  'leads-enough': (values) => `{who} ${leads(values)} with {count} of {of} servers, which is still a majority.`,
  'leads-equal': (values) => `{who} ${leads(values)}, and all logs are equal.`,
  'leads-all': (values) => `{who} ${leads(values)} and can reach all other servers.`,
  'leads-some': (values) => `{who} ${leads(values)} and can reach {count} of the other servers.`,
  'leads-members': '{who} leads and can reach all other members.',
  'runs-alone': '{who} is up and waiting for requests.',
};
