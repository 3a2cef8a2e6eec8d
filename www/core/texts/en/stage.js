/**
 * What the words of a sentence mean, in one sentence each, and their names in a list. The course has more.
 *
 * @type {[pattern: RegExp, meaning: string, name: string][]}
 */
export const glossary = [
  [/terms?/i, 'A term is a period with at most one leader. Each election starts a new one.', 'term'],
  [/quorums?/i, 'A quorum is enough servers to decide. In Raft, that is more than half of them.', 'quorum'],
  [
    /majorit(?:y|ies)/i,
    'A majority is more than half of all servers. Two majorities always share a server.',
    'majority',
  ],
  [
    /commit(?:s|ted)?/i,
    'A committed entry is final. In Raft, a majority stores it, and no later leader can remove it.',
    'committed',
  ],
  [/leaders?/i, 'The leader takes all writes and copies them to the other servers.', 'leader'],
  [/followers?/i, 'A follower copies what the leader sends.', 'follower'],
  [/candidates?/i, 'A candidate asks the other servers for their votes to become leader.', 'candidate'],
  [/votes?/i, 'In Raft, each server has one vote per term. A candidate needs a majority of them.', 'vote'],
  [/logs?/i, 'A log lists the writes in order. Each server has its own, and the leader keeps them in step.', 'log'],
  [/entr(?:y|ies)/i, 'An entry is one item in the log, usually a write.', 'entry'],
  [/heartbeats?/i, 'A heartbeat is an empty message that tells a follower the leader is alive.', 'heartbeat'],
  [
    /partition(?:s|ed)?/i,
    'A partition splits the network: servers on one side cannot reach the other side.',
    'partition',
  ],
  [/elect(?:s|ed|ions?)?/i, 'In an election, servers vote for a new leader.', 'election'],
  [/stale/i, 'A stale read misses a write that was complete before the read began.', 'stale'],
  [/nodes?/i, 'A node is one server in the cluster.', 'node'],
  [/clients?/i, 'A client is a program that reads and writes data.', 'client'],
  [/crash(?:es|ed)?/i, 'A crashed server does nothing. When it restarts, it still has what is on its disk.', 'crash'],
];
