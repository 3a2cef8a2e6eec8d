// The words of the basic legend (legend.js). Roles and the states of an entry are named by the protocol.

import { defineMessages } from '#messages';

export const legendTexts = defineMessages('basic-legend', {
  server: 'server',
  /** `epoch` is "term", "ballot" or "view", in the reader's language, and `kind` is that word in English. */
  color: '{kind, select, other {The color stands for its {epoch}.}}',
  column: 'The column below it shows what it stores.',
  timer: 'The ring is its election timer.',
  candidate: 'It asks to lead. Each filled dot is a yes.',
  leader: 'The crown marks the server that takes writes.',
  crashed: 'The server is down, and only its disk is left.',
  uncommitted: 'A dashed entry may still be lost.',
  committed: 'A solid entry is final, even if its server doesn’t know that yet.',
  commitIndex: 'The server holds 3 final entries, but has learned of only 2.',
  overwritten: { name: 'overwritten', meaning: 'A struck-out entry has just been removed from its log.' },
  partition: { name: 'partition', meaning: 'No message between servers crosses the wall.' },
  frame: { name: 'frame', meaning: 'It surrounds what the caption is about.' },
});
