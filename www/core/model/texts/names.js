// The names of clients and servers, by their role, and the punctuation between texts.

import { defineMessages } from '#messages';

export const nameTexts = defineMessages('names', {
  numbered: {
    client: 'client {number}',
    acceptor: 'acceptor {number}',
    leader: 'leader {number}',
    replica: 'replica {number}',
  },
  /** A server that is the only one with its role. */
  single: {
    coordinator: 'coordinator',
    server: 'server',
  },
  route: 'message from {from} to {to}',
  /** What is wrong with a server. */
  problem: {
    crashed: 'crashed',
    paused: 'paused',
    isolated: 'isolated',
  },
  /** The role of a new member that has not heard of its membership yet. */
  joining: 'joining',
  /** The space bar, in a list of keys. */
  spaceKey: 'Space',
  join: {
    /** Two sentences, each with its final punctuation. */
    sentences: '{first} {second}',
    /** Two facts in a description such as "n1, leader, term 2". */
    items: '{first}, {second}',
    /** Two names in a list without "and", such as "n1, n2, n3". */
    names: '{first}, {second}',
  },
});
