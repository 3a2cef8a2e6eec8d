// The Lab as it opens: its bar, timeline, caption and tabs, and the headings of its sections.

import { defineMessages } from '#messages';

export const labTexts = defineMessages('lab', {
  cluster: 'The cluster',
  side: 'More about the cluster',
  picture: 'Picture',
  pictures: {
    columns: 'Columns',
    ring: 'Ring',
    diagram: 'Diagram',
  },
  diagramFailed: 'The diagram could not be loaded: {error}.',
  sectionFailed: 'This section could not be loaded: {error}.',
  tabList: 'Panels',
  /** All five must fit side by side on a phone. */
  tabs: {
    state: 'State',
    events: 'Events',
    clients: 'Clients',
    setup: 'Setup',
    why: 'Why?',
  },
  sections: {
    stores: 'Servers',
    inspector: 'Details',
    log: 'Logs as a table',
    checks: 'Guarantees',
    legend: 'Legend',
    /** The list of events. */
    events: 'List',
    diagram: 'Diagram',
    script: 'Script',
    plots: 'Plots',
    clients: 'Requests',
    /** The requests of all clients, which are checked for linearizability. */
    history: 'History',
    rules: 'Options',
    header: 'Cluster',
    network: 'Network',
    members: 'Members',
    bugs: 'Injected bugs',
    find: 'Find bugs',
    causes: 'Causes',
    'figure-2': 'Rules',
  },
  selected: 'Selected: {thing}',
  /** A tooltip with its keyboard shortcut. */
  withKey: '{label} ({key})',
  /** A few words beside the heading of a folded section. {slot} is what the protocol calls a place in its log. */
  summary: {
    leads: '{name} leads',
    noLeader: 'no leader',
    crashed: '{count} crashed',
    logsDiffer: 'differ at {slot} {index}',
    logsEnd: 'up to {slot} {index}',
    logsEmpty: 'empty',
    guarantees: {
      intact: '✓ all {count} hold',
      broken: '✗ {count} broken',
      unchecked: '? {count} not fully checked',
    },
    events: '{count, plural, one {# event} other {# events}}',
    script: '{count, plural, =0 {none} one {# line} other {# lines}}',
    plots: 'messages, commits, latency',
    requests: '{count, plural, =0 {none waiting} other {# waiting}}',
    answers: '{count, plural, one {# answer} other {# answers}}',
    cluster: '{protocol}, {count, plural, one {# server} other {# servers}}',
    split: 'split: {sides}',
    cuts: '{count, plural, one {# link} other {# links}} cut',
    defaults: 'defaults',
    changed: '{count} changed',
    changing: 'changing',
    voters: '{count, plural, one {# voter} other {# voters}}',
    noBugs: 'none',
    /** A rule of the paper has just been applied. */
    fired: 'just fired on {node}',
    figure2: 'Figure 2 of the paper',
  },
  /** The values of an option that is a switch. */
  switch: {
    on: 'on',
    off: 'off',
  },
  guarantees: {
    someBroken: '{count} of {total} guarantees are broken.',
    allHold: 'All {total} guarantees hold.',
    someUnchecked:
      'No violation was found, but {count} of {total} {count, plural, one {was} other {were}} not fully checked.',
  },
  bar: {
    back: 'Previous event',
    next: 'Next event',
    position: 'event {number}',
    undo: 'Undo',
    /** {step} is a line of a script, which stays English. */
    undoStep: 'Undo: {step}',
    redo: 'Redo',
    branches: '{count, plural, other {# branches}}',
    branchesHint: 'Branches of this run',
    backwards: 'Play backwards',
    previousKeyEvent: 'Previous key event',
    nextKeyEvent: 'Next key event',
    seek: 'Go to an event…',
  },
  timeline: {
    label: 'Time in the run',
    virtualTime: 'Virtual time',
    pastHint: 'A change here starts a new branch',
    pastNote: 'In the past',
    /** These two are parts of a description for screen readers: "1.20 s of 3.00 s, term 2, in the past". */
    position: '{time} of {end}',
    past: 'in the past',
    /** The tooltip of a mark, which stands for one event or for several that are close together. */
    marks: {
      leader: '{count, plural, =1 {new leader at {time}} other {# new leaders near {time}}}',
      commit: '{count, plural, =1 {commit at {time}} other {# commits near {time}}}',
      crash: '{count, plural, =1 {crash or restart at {time}} other {# crashes or restarts near {time}}}',
      network: '{count, plural, =1 {network change at {time}} other {# network changes near {time}}}',
      violation: '{count, plural, =1 {violation at {time}} other {# violations near {time}}}',
    },
  },
  caption: {
    restartOne: 'No server runs: restart it',
    restartAll: 'No majority is left: restart all servers',
    guarantee: '{name}: {statement}',
  },
  /** Several protocols run side by side, and what the user does to one cluster happens to all. */
  comparison: {
    ended: 'A story is for one protocol, so the comparison has ended.',
    noLeader: 'This cluster stays as it is, because it has no leader.',
    noCounterpart: 'This cluster stays as it is, because none of its servers has the role of {name}.',
    oneSide: 'This cluster stays as it is, because all its servers are on one side.',
  },
  /** A new leader has refused a membership change. */
  blockedChange: {
    waits:
      '{leader} can’t {verb, select, add {add {target}} remove {remove {target}} other {change the members}} until it commits an entry of term {term}.',
    write: 'Write a value',
    committed: '{leader} has now committed an entry of term {term}.',
    retry: '{verb, select, add {Add {target}} remove {Remove {target}} other {Change the members}}',
  },
  store: {
    overwrites: 'This store overwrites: a write replaces the value of its key.',
    refuses: 'This store refuses a write to a key that it has, until the key is deleted.',
    useRefusing: 'Start over with a store that refuses',
    useOverwriting: 'Start over with a store that overwrites',
    refused: '{command} was refused, because this store does not overwrite.',
  },
  progress: {
    title: 'Simulating…',
    label: 'Progress',
    note: 'The current run stays until this is done.',
    cancel: 'Cancel',
  },
  /** The menu "Backup and recovery". {id} is a server. */
  recovery: {
    backup: 'Back up the disk',
    backupHint: 'Replaces the last backup.',
    restore: 'Restore the backup',
    restoreHint: 'Data written after the backup is lost.',
    wipe: 'Wipe the disk',
    wipeHint: 'All data on this disk is lost.',
    cancel: 'Cancel the membership change',
    cancelHint: 'Works until the change is committed.',
    force: 'Force a new cluster',
    forceHint: 'This server becomes the only member. Data can be lost.',
    running: '{id} is running, crash it first',
    crashed: '{id} is crashed',
  },
});
