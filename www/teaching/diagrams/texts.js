// The words of the diagrams. A label shrinks until it fits, so keep it about as short as the English.

import { defineMessages } from '#messages';

export const diagramTexts = defineMessages('slide-diagrams', {
  /** Precedes the number of a term in a server. */
  term: 'term',
  follower: 'follower',
  candidate: 'candidate',
  leader: 'leader',
  roles: {
    title: 'The three roles and their transitions',
    /** The labels of the arrows. */
    causes: {
      start: 'starts or restarts',
      timeout: 'times out, and starts an election in the next term',
      retry: 'times out, and tries the next term',
      majority: 'gets the votes of a majority',
      defeat: 'hears from this term’s leader, or sees a higher term',
      higherTerm: 'sees a higher term',
    },
    /** For screen readers. `cause` is the label of that arrow. */
    sentences: {
      start: 'A server becomes a follower when it {cause}.',
      timeout: 'A follower becomes a candidate when it {cause}.',
      retry: 'A candidate remains a candidate when it {cause}.',
      majority: 'A candidate becomes a leader when it {cause}.',
      defeat: 'A candidate becomes a follower when it {cause}.',
      higherTerm: 'A leader becomes a follower when it {cause}.',
    },
  },
  rpcs: {
    title: 'The fields of RequestVote and AppendEntries',
    request: 'request',
    reply: 'reply',
    receivers: 'all others',
    /** For screen readers. `direction` is the word for request or reply. */
    field: '{direction}, {field}: {meaning}',
    RequestVote: {
      sends: 'A candidate sends RequestVote to all other servers.',
      request: {
        term: 'the candidate’s term',
        candidateId: 'who asks for the vote',
        lastLogIndex: 'index of its last entry',
        lastLogTerm: 'term of its last entry',
      },
      reply: {
        term: 'the voter’s term',
        voteGranted: 'yes or no',
      },
    },
    AppendEntries: {
      sends: 'A leader sends AppendEntries to all other servers.',
      request: {
        term: 'the leader’s term',
        leaderId: 'where to send clients',
        prevLogIndex: 'index before the new entries',
        prevLogTerm: 'term of the entry there',
        entries: 'to store; none in a heartbeat',
        leaderCommit: 'the leader’s commitIndex',
      },
      reply: {
        term: 'the follower’s term',
        success: 'accepted or rejected',
      },
    },
  },
  majorities: {
    title: 'The overlapping majorities behind Leader Completeness',
    /** For screen readers. */
    cluster: 'Of five servers, n1, n2 and n3 have the entry y=2. n1 has crashed, and n5 is a candidate in term 2.',
    crashed: 'crashed',
    stored: 'n1 committed y=2 once n1, n2 and n3 had stored it.',
    needed: 'n5 needs a majority, such as n3, n4 and n5.',
    shared: 'Two majorities always share a server. Here it is n3, which has y=2 and refuses n5’s outdated log.',
  },
});
