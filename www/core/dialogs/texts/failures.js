// What to say about a file that cannot be read, and about a simulation that has panicked.

import { defineMessages } from '#messages';

export const failureTexts = defineMessages('failures', {
  file: {
    name: '“{name}”',
    unreadable: 'Cannot read {name}. It may be a directory, or it may have been deleted.',
    several: 'Drop one file, not {count}.',
    nothing: 'Drop a story file or its text.',
  },
  panic: {
    title: 'The simulation has stopped',
    text: 'This is a bug in Raft Playground. A developer can reproduce it from this report.',
    report: 'Settings and steps',
    copy: 'Copy the report',
    restart: 'Start again',
  },
});
