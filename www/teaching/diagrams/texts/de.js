// The words of the diagrams, in German.

/** @type {typeof import('./en.js').texts} */
export const texts = {
  term: 'Amtszeit',
  follower: 'Follower',
  candidate: 'Kandidat',
  leader: 'Leader',

  roles: {
    title: 'Die drei Rollen und ihre Übergänge',
    causes: {
      start: 'Start oder Neustart',
      timeout: 'Timeout: beginnt eine Wahl in der nächsten Amtszeit',
      retry: 'Timeout: nächste Amtszeit',
      majority: 'erhält die Stimmen einer Mehrheit',
      defeat: 'hört vom Leader dieser Amtszeit oder sieht eine höhere',
      higherTerm: 'sieht höhere Amtszeit',
    },
    becomes: (from, to, cause) => `Ein ${from ?? 'Server'} ${from === to ? 'bleibt' : 'wird'} ${to} (${cause}).`,
  },

  rpcs: {
    title: 'Die Felder von RequestVote und AppendEntries',
    request: 'Anfrage',
    reply: 'Antwort',
    receivers: 'alle anderen',
    sends: (sender, rpc) => `Ein ${sender} sendet ${rpc} an alle anderen Server.`,
    RequestVote: {
      request: {
        term: 'Amtszeit des Kandidaten',
        candidateId: 'wer um die Stimme bittet',
        lastLogIndex: 'Index des letzten Eintrags',
        lastLogTerm: 'Amtszeit dieses Eintrags',
      },
      reply: { term: 'Amtszeit des Wählers', voteGranted: 'ja oder nein' },
    },
    AppendEntries: {
      request: {
        term: 'Amtszeit des Leaders',
        leaderId: 'Adresse für Clients',
        prevLogIndex: 'Index vor neuen Einträgen',
        prevLogTerm: 'Amtszeit des Eintrags dort',
        entries: 'Einträge; im Heartbeat leer',
        leaderCommit: 'commitIndex des Leaders',
      },
      reply: { term: 'Amtszeit des Followers', success: 'angenommen oder nicht' },
    },
  },

  majorities: {
    title: 'Die sich überschneidenden Mehrheiten hinter Leader Completeness',
    cluster:
      'Von fünf Servern haben n1, n2 und n3 den Eintrag y=2. n1 ist abgestürzt, und n5 kandidiert in Amtszeit 2.',
    crashed: 'abgestürzt',
    stored: 'n1 hat y=2 bestätigt, als n1, n2 und n3 es hatten.',
    needed: 'n5 braucht eine Mehrheit, etwa n3, n4 und n5.',
    shared: 'Zwei Mehrheiten überschneiden sich immer, hier in n3. Er hat y=2 und lehnt das veraltete Log von n5 ab.',
  },
};
