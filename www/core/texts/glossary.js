// The terms that explain themselves in a caption, in one sentence each. The course has more.

import { defineMessages } from '#messages';

export const glossaryTexts = defineMessages('glossary', {
  /** Not a translation: list, with commas, the phrases of your language in which a term's form means something else. */
  exceptions: 'in terms of',
  /**
   * `name` is the glossary's heading. `forms` lists, with commas, every form of the word that explains itself in a
   * text: add or drop forms as your language needs. A form in lowercase also matches with capitals.
   */
  terms: {
    term: {
      name: 'term',
      forms: 'term, terms',
      meaning: 'A term is a period with at most one leader. Each election starts a new one.',
    },
    quorum: {
      name: 'quorum',
      forms: 'quorum, quorums',
      meaning: 'A quorum is enough servers to decide. In Raft, that is more than half of them.',
    },
    majority: {
      name: 'majority',
      forms: 'majority, majorities',
      meaning: 'A majority is more than half of all servers. Two majorities always share a server.',
    },
    committed: {
      name: 'committed',
      forms: 'commit, commits, committed',
      meaning: 'A committed entry is final. In Raft, a majority stores it, and no later leader can remove it.',
    },
    leader: {
      name: 'leader',
      forms: 'leader, leaders',
      meaning: 'The leader takes all writes and copies them to the other servers.',
    },
    follower: {
      name: 'follower',
      forms: 'follower, followers',
      meaning: 'A follower copies what the leader sends.',
    },
    candidate: {
      name: 'candidate',
      forms: 'candidate, candidates',
      meaning: 'A candidate asks the other servers for their votes to become leader.',
    },
    vote: {
      name: 'vote',
      forms: 'vote, votes',
      meaning: 'In Raft, each server has one vote per term. A candidate needs a majority of them.',
    },
    log: {
      name: 'log',
      forms: 'log, logs',
      meaning: 'A log lists the writes in order. Each server has its own, and the leader keeps them in step.',
    },
    entry: {
      name: 'entry',
      forms: 'entry, entries',
      meaning: 'An entry is one item in the log, usually a write.',
    },
    heartbeat: {
      name: 'heartbeat',
      forms: 'heartbeat, heartbeats',
      meaning: 'A heartbeat is an empty message that tells a follower the leader is alive.',
    },
    partition: {
      name: 'partition',
      forms: 'partition, partitions, partitioned',
      meaning: 'A partition splits the network: servers on one side cannot reach the other side.',
    },
    election: {
      name: 'election',
      forms: 'elect, elects, elected, election, elections',
      meaning: 'In an election, servers vote for a new leader.',
    },
    stale: {
      name: 'stale',
      forms: 'stale',
      meaning: 'A stale read misses a write that was complete before the read began.',
    },
    node: {
      name: 'node',
      forms: 'node, nodes',
      meaning: 'A node is one server in the cluster.',
    },
    client: {
      name: 'client',
      forms: 'client, clients',
      meaning: 'A client is a program that reads and writes data.',
    },
    crash: {
      name: 'crash',
      forms: 'crash, crashes, crashed',
      meaning: 'A crashed server does nothing. When it restarts, it still has what is on its disk.',
    },
  },
});
