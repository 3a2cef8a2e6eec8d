// The legend, after its first marks. Each entry has a name and a meaning.

import { defineMessages } from '#messages';

export const legendTexts = defineMessages('lab-legend', {
  more: 'More roles and marks',
  messages: 'Messages',
  inLab: 'Symbols in the Lab',
  marks: {
    no: {
      name: 'no',
      meaning: 'A reply that refuses. One with a check mark agrees.',
    },
    paused: {
      name: 'paused',
      meaning: 'It does nothing, and loses nothing.',
    },
    deposed: {
      name: 'gray crown',
      meaning: 'It still leads, but cannot reach a majority or has a successor.',
    },
    timer: {
      name: '{name} timer',
      meaning: 'The dark part is the time that is left.',
    },
    votes: {
      name: 'votes',
      meaning: 'Filled is yes, hollow is no answer yet, dashed is no.',
    },
    client: {
      name: 'client',
      meaning: 'Its box is dashed while it waits for an answer.',
    },
    snapshot: {
      name: 'snapshot',
      meaning: 'It has replaced the first entries.',
    },
  },
  /** The placeholders are words of the protocol, such as term, commitIndex, nextIndex and matchIndex. */
  symbols: {
    vote: {
      name: '✓ with a name',
      meaning: 'the server that this server voted for in this {epoch}',
    },
    outlines: {
      name: 'two outlines',
      meaning: 'the old (dashed) and the new (solid) members during a change; both majorities must agree',
    },
    disk: {
      name: 'small disk',
      meaning: 'writes that are not on disk yet',
    },
    isolated: {
      name: 'dotted circle',
      meaning: 'isolated',
    },
    cut: {
      name: 'scissors',
      meaning: 'a cut link; an arrow shows a one-way cut',
    },
    partition: {
      name: 'shaded area',
      meaning: 'servers that can reach each other',
    },
    held: {
      name: 'pale message',
      meaning: 'waits for a paused server',
    },
    lost: {
      name: 'crossed-out message',
      meaning: 'it was lost here',
    },
    committed: {
      name: 'bold line in a log',
      meaning: 'the {committed}: what this server knows to be committed',
    },
    applied: {
      name: 'dot in a log cell',
      meaning: 'applied to the store',
    },
    unflushed: {
      name: 'dotted base of a log cell',
      meaning: 'not on disk yet',
    },
    members: {
      name: 'log cell with a bar',
      meaning: 'a change of members',
    },
    progress: {
      name: 'arrow and ring',
      meaning: 'the leader’s {next} and {matched} for this server',
    },
    differs: {
      name: '≠ in a log',
      meaning: 'differs from other servers',
    },
    broken: {
      name: 'red',
      meaning: 'contradicts other servers: a guarantee is broken',
    },
  },
});
