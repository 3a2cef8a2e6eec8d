// The names of clients and servers, by their role.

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
});
