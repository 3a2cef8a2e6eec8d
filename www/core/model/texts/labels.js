// The accessible names and tooltips of servers, messages, clients and links, and the headings of their menus.

import { defineMessages } from '#messages';

export const labelTexts = defineMessages('labels', {
  /** The title of a server's menu. */
  heading: {
    crashed: '{name} has crashed',
    /** {epoch} is such as "term 2". */
    inEpoch: {
      leads: '{name} leads in {epoch}',
      running: '{name} is running in {epoch}',
      joining: '{name} is joining in {epoch}',
      preparing: '{name} is preparing in {epoch}',
      waiting: '{name} is waiting in {epoch}',
      outsider: '{name} is an outsider in {epoch}',
      'pre-candidate': '{name} is a pre-candidate in {epoch}',
      /** For a role such as "voting". */
      activity: '{name} is {role} in {epoch}',
      sole: '{name} is the {role} in {epoch}',
      shared: '{name} is {startsWithVowel, select, true {an} other {a}} {role} in {epoch}',
    },
    plain: {
      running: '{name} is running',
      waiting: '{name} is waiting',
      replica: '{name} is a replica',
      activity: '{name} is {role}',
      sole: '{name} is the {role}',
      shared: '{name} is {startsWithVowel, select, true {an} other {a}} {role}',
    },
  },
  /** Parts of a description such as "n1, candidate, term 2, has 1 of 5 votes". */
  node: {
    withId: '{name} ({id})',
    membersBefore: 'has {granted} of {voters} members before the change, needs {needed}',
    membersAfter: 'has {granted} of {voters} members after the change, needs {needed}',
    votes: 'has {granted} of {voters} votes, needs {needed}, {refused} refused',
    votedFor: 'voted for {candidate}',
    follows: 'follows {leader}',
    /** {slot} is the word "index", "slot" or "position". */
    last: 'last {slot} {number}',
    store: 'store {pairs}',
    unflushed: '{count, plural, one {# write} other {# writes}} not on disk yet',
    clock: 'clock {drift}',
    /** What a leader knows about the others. {next} and {matched} are nextIndex and matchIndex. */
    peers: '{next}: {nextValues}; {matched}: {matchedValues}',
  },
  /** A description without a full stop, and further facts. */
  continued: '{first}. {second}',
  entry: {
    place: '{node}: entry {index}',
    noop: 'noop',
    members: 'members {names}',
    learners: '{count, plural, one {learner} other {learners}} {names}',
    committed: 'committed',
    uncommitted: 'not committed',
  },
  client: {
    idle: 'no request',
    sent: 'sent to {node}',
    unsent: 'not sent yet',
    attempt: 'attempt {number}',
    busy: 'rejected because the server is overloaded',
    queued: '{count} more in the queue',
    answer: 'last answer to {request}: {answer}',
    disconnected: 'disconnected',
  },
  link: {
    name: 'link between {a} and {b}',
    cut: 'cut',
    /** {state} is "cut", or such as "loses 5%". */
    oneWay: '{state} from {from} to {to}',
    /** The units of latencies, as in scripts. */
    latency: '{millis}ms',
    latencyRange: '{least}ms..{most}ms',
    loss: 'loses {share}',
    duplication: 'duplicates {share}',
    reordering: 'reorders {share}',
  },
  /** The title of a message's menu. {what} is a command such as x=5. */
  wording: {
    write: '{from} asks {to} to store {what}',
    read: '{from} asks {to} for the value of {key}',
    delete: '{from} asks {to} to delete {key}',
    done: '{from} tells {to} that its request has succeeded',
    value: '{from} tells {to} that the value is {value}',
    keyExists: '{from} tells {to} that {key} exists already',
    keyNotFound: '{from} tells {to} that {key} does not exist',
    answer: '{from} answers {to}: “{what}”',
    voteRequest: '{from} asks {to} for its vote in term {term}',
    voteYes: '{from} → {to}: yes, you have my vote in term {term}',
    voteNo: '{from} → {to}: no, you do not get my vote',
    preVoteRequest: '{from} asks {to} whether it would get its vote',
    preVoteYes: '{from} → {to}: yes, you would get my vote',
    preVoteNo: '{from} → {to}: no, you would not get my vote',
    heartbeat: '{from} → {to}: a heartbeat',
    copy: '{from} → {to}: a copy of {what}',
    noop: '{from} → {to}: a copy of a no-op',
    members: '{from} → {to}: a copy of a membership change',
    copies: '{from} → {to}: copies of {count} entries',
    matches: '{from} → {to}: yes, my log matches yours up to entry {match}',
    accepts: '{from} → {to}: yes, I accept your message',
    rejects: '{from} → {to}: no, I reject your message',
    snapshot: '{from} → {to}: snapshot data for the entries up to {index}',
    snapshotReply: '{from} tells {to} how much of the snapshot it has',
    takeOver: '{from} asks {to} to start an election at once',
    forward: '{from} passes the request {what} on to {to}',
    readIndex: '{from} asks {to} which entry a read must wait for',
    readIndexReply: '{from} tells {to} which entry a read must wait for',
    withCommand: '{from} → {to}: {name} with {what}',
    other: '{from} → {to}: {name}',
  },
  /** The start of a description such as "heartbeat, from n3 to n1, term 1". */
  noun: {
    voteRequest: 'request for a vote',
    preVoteRequest: 'request for a pre-vote',
    heartbeat: 'heartbeat',
    noop: 'copy of a no-op',
    members: 'copy of a membership change',
    snapshot: 'snapshot',
  },
  /** Further parts of the description of a message. */
  message: {
    copy: 'copy of {what}',
    copies: 'copies of {count} entries',
    request: 'request {what}',
    answer: 'answer',
    yes: 'yes',
    no: 'no',
    route: 'from {from} to {to}',
    kindAndRoute: '{kind} from {from} to {to}',
    /** {place} is such as "entry 4, term 1". */
    withPlace: '{sentence} ({place})',
    entry: 'entry {index}',
    slot: 'slot {index}',
    /** The name of one that has arrived. */
    gone: 'message',
    duplicate: 'duplicate',
    lost: 'lost',
    held: 'waits until {node} resumes',
  },
  /** A request in the chart that checks linearizability. */
  request: {
    sent: '{client} {request}: sent at {time}',
    open: 'no answer yet',
    abandoned: 'given up at {time}, outcome unknown',
    answered: 'answered {answer} at {time}',
    ordered: 'number {number} in the order',
    withoutEffect: 'never took effect',
    keyExists: 'already exists',
    keyNotFound: 'not found',
  },
  verdict: {
    violated: 'Not linearizable: {why}',
    undecided: 'Undecided: too many requests for {key} overlap.',
    linearizable:
      'Linearizable: one server, in the order of the numbers, gives the same {count, plural, one {# answer} other {# answers}}.',
    withoutEffect: '{count, plural, one {# request} other {# requests}} without an answer never took effect.',
  },
});
