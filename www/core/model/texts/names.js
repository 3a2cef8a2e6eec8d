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
  join: {
    /** Two sentences, each with its final punctuation. */
    sentences: '{first} {second}',
    /** Two facts in a description such as "n1, leader, term 2". */
    items: '{first}, {second}',
  },
});
