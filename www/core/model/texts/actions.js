// The entries in the menus of servers, messages, clients and links.

import { defineMessages } from '#messages';

export const actionTexts = defineMessages('actions', {
  node: {
    crash: 'Crash',
    restart: 'Restart',
    request: 'Send a request…',
    writeHere: 'Write {what} here',
    readHere: 'Read {key} here',
    pause: 'Pause server',
    resume: 'Resume server',
    isolate: 'Isolate',
    reconnect: 'Reconnect',
    reconnectAll: 'Reconnect (heals all links)',
    /** "It" is the election timer. */
    overtake: 'Fire it {count} times, to reach term {term}',
    transfer: 'Transfer leadership to {node}',
    /** The label of a command that asks for more. */
    withForm: '{label}…',
    start: 'Start a new server',
    startNamed: 'Start a new server, {node}',
    tear: 'Crash during a write',
    disk: 'Set disk speed…',
    recovery: 'Backup and recovery…',
    faster: 'Clock 5% faster',
    slower: 'Clock 5% slower',
    resetClock: 'Reset clock speed',
    links: 'Cut or heal a link…',
    cutLink: 'Cut link to {to}',
    healLink: 'Heal link to {to}',
  },
  timer: {
    election: 'Fire election timer',
    heartbeat: 'Fire heartbeat timer',
    other: 'Fire {timer} timer',
  },
  message: {
    drop: 'Drop',
    duplicate: 'Duplicate',
    deliver: 'Deliver now',
    delayBriefly: 'Delay by 200ms',
    delay: 'Delay…',
  },
  link: {
    cut: 'Cut both ways',
    cutOneWay: 'Cut from {from} to {to}',
    heal: 'Heal',
    latency: 'Set latency…',
  },
  client: {
    writeForm: 'Write…',
    readForm: 'Read…',
    deleteForm: 'Delete…',
    write: 'Write {what}',
    read: 'Read {key}',
    delete: 'Delete {key}',
    disconnect: 'Disconnect',
    reconnect: 'Reconnect',
  },
  hint: {
    pause: 'It keeps its state but does nothing, while the others go on. Messages wait for it.',
    tear: 'Only part of the write reaches the disk.',
    disk: 'How long a write takes.',
    start: 'It has an empty disk and is not a member yet.',
  },
  /** Why an entry is disabled. It stands beside the entry, or after "not possible because". */
  reason: {
    crashed: '{node} is crashed',
    paused: '{node} is paused',
    timerStopped: 'the timer is not running',
    notWriting: 'no write is in progress',
    sameDrift: 'it is at {drift} already',
    noDrift: 'the clock runs at normal speed',
    alone: 'there is no other server',
    /** About a message. */
    arrived: 'it has arrived',
    /** About a message. */
    lost: 'it is lost',
    linkCut: 'the link is cut',
    /** About a link. */
    cut: 'it is cut',
    /** About a link. */
    notCut: 'it is not cut',
    full: '{count} servers is the maximum',
    leaderless: 'no server leads',
    onlyMember: 'there is no other member',
    leads: '{node} leads',
    knowsNoLeader: '{node} knows no leader',
    nothingApplied: '{node} has applied nothing new',
    noChange: 'no change is in progress',
    /** {membership} is "votes", "learns" or "is not a member". */
    membership: '{node} {membership}',
    /** {membership} is "votes", "learns" or "is not a member". */
    sameMembership: '{node} already {membership}',
    unsupported: 'this view does not support it',
  },
});
