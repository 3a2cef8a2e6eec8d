// The sections of the tab "State". {epoch} and {slot} are words of the protocol, such as term and index.

import { defineMessages } from '#messages';

export const stateTexts = defineMessages('lab-state', {
  /** The heading of a table's first column. */
  server: 'server',
  servers: {
    role: 'role',
    store: 'store',
    emptyStore: 'empty',
    noStore: 'none',
    differs: 'Differs from other servers',
  },
  resize: {
    add: 'Add a server',
    remove: 'Remove a server…',
    removeOne: 'Remove {name} ({role})',
    noLeader: 'There is no leader, and only a leader can change the membership.',
    refused: 'The members can’t change now, because {reason}.',
  },
  inspector: {
    invitation: 'Select a server, a message, a link or a client to see its details.',
    compared: '{protocol}: {thing}',
    /** The placeholders are links with the next three texts. */
    hint: 'Three things to try: {write}, {crash}, or {goBack} and change something.',
    write: 'write a key',
    crash: 'crash the leader',
    goBack: 'go back in time',
    dismiss: 'Do not show this again',
    why: 'Why?',
    actions: 'Actions for {thing}',
    more: 'More',
    impossible: '{action}: not possible because {reason}',
  },
  /** The label of the one field that an action needs. */
  form: {
    latency: 'Delay, both ways',
    disk: 'Time for a write',
    /** The server that gets the leadership. */
    target: 'To',
    delay: 'Delay by',
    cancel: 'Cancel',
  },
  /** The facts about the selected client. */
  client: {
    waiting: 'waiting',
    idle: 'idle',
    request: 'request',
    numbered: '{command} (number {number})',
    sentTo: 'sent to',
    notSent: 'not sent yet',
    attempts: 'attempts',
    retry: 'tries again at',
    lastAnswer: 'last answer',
    leader: 'believed leader',
    queue: 'queue',
    answered: 'answered',
  },
  link: {
    open: 'open',
    cutOneWay: 'cut one way',
    cut: 'cut',
    quality: '{latency}, loses {loss}, duplicates {duplication}, reorders {reordering}',
  },
  message: {
    inFlight: 'in flight',
    lost: 'lost',
    arrived: 'arrived',
    held: 'waits for a paused server',
    from: 'from',
    to: 'to',
    sentAt: 'sent',
    lostAt: 'lost',
    arrivesAt: 'arrives',
    id: 'id',
    contents: 'Contents:',
  },
  node: {
    last: 'last {slot}',
    leader: 'leader',
    clock: 'clock',
    unflushed: 'not on disk yet',
    writes: '{count, plural, one {# write} other {# writes}}',
    /** When a timer fires. */
    due: 'in {duration}',
    timer: '{name} timer',
    store: 'store',
    tally: 'Yes: {granted}. No: {refused}. Needed: {needed} of {total}.',
    nobody: 'none',
    /** The count in one set of members of a joint configuration. {first} and {second} below are two of these. */
    set: '{count} of {servers}, needs {needed}',
    jointVotes: 'Votes: {first}; and {second}.',
    jointCopies: 'Servers with {slot} {index}: {first}; and {second}.',
  },
  /** The table of what a leader knows about the other servers. */
  peers: {
    label: 'Peers',
    peer: 'peer',
    state: 'state',
    stateHint: 'How the leader sends missing entries',
    inFlight: 'in flight',
    inFlightHint: 'Messages without a reply yet',
    noMessages: 'none',
    messages: '{count}{bytes, plural, =0 {} one {, # byte} other {, # bytes}}',
    snapshot: 'snapshot',
    sent: '{sent} of {total} bytes',
  },
  log: {
    caption: 'For each server the {epoch} and the command of each {slot}',
    server: '{name}: {role}',
    inSnapshot: 'in a snapshot',
    snapshot: 'snapshot',
    snapshotRange: '{name}: {slot} {range} in a snapshot',
    bytes: '{count} bytes',
    /** {index} is nextIndex or matchIndex. */
    marker: '{index} of {name}',
    /** A tooltip starts with this, and lists some of the following facts. */
    entry: '{name}, {slot} {index}: {command}',
    committed: 'committed',
    uncommitted: 'not committed',
    unaware: 'but {name} does not know it',
    applied: 'applied',
    unflushed: 'not on disk yet',
    differs: 'differs from other servers',
    contradiction: 'contradiction: {fact}',
    refused: 'refused',
    /** In a cell, which has room for about ten Latin letters. */
    ballot: 'ballot {number}',
    endsAt: '{name} ends at {slot} {index}',
    isEmpty: 'The {log} of {name} is empty',
    empty: 'empty',
    scroll: 'Scroll the {log}',
    first: 'First {slot}',
    earlier: 'Earlier {slot}',
    later: 'Later {slot}',
    follow: 'Follow the last {slot}',
  },
  guarantees: {
    states: {
      broken: 'broken',
      unchecked: 'not fully checked',
      intact: 'holds',
    },
    checked:
      'checked {count, plural, one {# time} other {# times}}{isBroken, select, true {, until it broke} other {}}',
    explore: 'Explore from here',
    exploreOne: '{name}: explore from here',
    /** Only adds the final punctuation. */
    violation: '{text}.',
    isNow: 'This is the moment.',
    goTo: 'Go to {time}',
    facts: 'Contradicting facts',
    fact: 'fact',
  },
});
