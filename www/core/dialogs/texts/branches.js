// The words of the dialog "Branches".

import { defineMessages } from '#messages';

export const branchTexts = defineMessages('branches', {
  title: 'Branches of this run',
  introduction: 'A change in the past starts a new branch. The original run is kept.',
  shown: 'shown',
  facts: {
    fromStart: 'from the start',
    starts: 'starts at {time}',
    startsInDeleted: 'starts at {time} of a deleted branch',
    length: '{time} long',
    changes: '{count, plural, =0 {no changes} one {# change} other {# changes}}',
  },
  /** The label of a button, and its name for screen readers, which must contain the label. */
  actions: {
    Show: {
      label: 'Show',
      name: 'Show {title}',
    },
    Rename: {
      label: 'Rename',
      name: 'Rename {title}',
    },
    Delete: {
      label: 'Delete',
      name: 'Delete {title}',
    },
    Undo: {
      label: 'Undo',
      name: 'Undo deleting {title}',
    },
  },
  disabledAction: '{name}: {reason}',
  alreadyShown: '“{title}” is already shown.',
  cannotDelete: '“{title}” is the current branch. Switch to another branch before you delete it.',
  nowShown: '“{title}” is shown now.',
  deleted: '“{title}” is deleted.',
  nameField: 'Name of the branch',
  save: 'Save',
  compare: {
    title: 'Compare two branches',
    /** Each of these two stands before a list of the branches. */
    left: 'Compare',
    right: 'with',
    same: 'Choose two different branches.',
    impossible: 'These branches cannot be compared.',
    equal: '“{left}” and “{right}” are equal: {count, plural, one {# event} other {# events}}.',
    ends: '“{title}” ends after {count, plural, one {# event} other {# events}}, equal so far.',
    noneShared: 'They differ from the first event on.',
    shared: '{count, plural, one {The first event is the same.} other {The first # events are the same.}}',
    /** What happens on one branch. `step` is in the syntax of scripts. */
    step: 'on “{title}” at {time} {step}{isByUser, select, true { (by you)} other {}}',
    event: 'Event {number, plural, other {#}}: {first}.',
    eventOnBoth: 'Event {number, plural, other {#}}: {first}; {second}.',
  },
  table: {
    title: 'What differs',
    caption: 'Differences just after that event',
    server: 'server',
    what: 'what',
    /** What differs. The protocol names the rest. */
    names: {
      machine: 'machine',
      role: 'role',
      leader: 'leader',
      length: 'length',
    },
    values: {
      crashed: 'crashed',
      paused: 'paused',
      runs: 'runs',
      none: 'none',
    },
  },
});
