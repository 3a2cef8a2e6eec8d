// The words of the search. Only the build reads them.

import { defineMessages } from '#messages';

export const searchTexts = defineMessages('search', {
  field: {
    search: 'Search',
    results: 'Results',
    close: 'Close the search',
    scope: 'Search the glossary, the lessons, the stories and the docs.',
    searching: 'Searching…',
    foundOne: '1 result',
    /** It must fit any number above one, so don't use plural here. */
    found: '{count} results, the best first',
    notFound: 'Nothing found for “{query}”. Try other words.',
    notLoaded: 'The search could not be loaded. Reload the page.',
    kinds: { term: 'Glossary', lesson: 'Lesson', story: 'Story', docs: 'Docs' },
  },
  /** The English is only a sample. List all that your language has, with commas. */
  grammar: {
    /** Words that a query has but its answer need not. */
    fillers: 'a, is, means, of, the, what',
    /** Words that only say what kind of thing a term is, as in "AppendEntries message". */
    categories: 'algorithm, field, message, property',
    /** Endings of the plural. Write - if there are none. */
    endings: 'es, s',
    /** Words with which a question begins. */
    questionWords: 'can, how, when, why',
    /** Further words that say nothing about the subject of a question. */
    stopWords: 'also, but, their, this',
    /** Endings that leave the root which "elected" and "election" share. Write - if there are none. */
    suffixes: 'ed, ing, ion',
    /** Groups of words that can stand for each other in a question, with semicolons between the groups. */
    alike: 'server, node; majority, quorum',
    /** Words that show that a question is about this product rather than about Raft. */
    productWords: 'embed, lecture, print, room, story',
  },
  /** What else readers call this term of the glossary, with commas. List as many names as you know. */
  synonyms: {
    available: 'high availability',
    Byzantine: 'Byzantine fault, Byzantine failure, Byzantine generals',
    CAP: 'CAP theorem',
    committed: 'commitment, committed entry',
    election: 'leader election',
    entry: 'log entry',
    FLP: 'FLP impossibility',
    heartbeat: 'heartbeat message',
    learner: 'non-voting member',
    lease: 'leader lease',
    majority: 'more than half',
    partition: 'network partition, netsplit',
    replicate: 'log replication',
    stale: 'stale read',
    term: 'term number',
    'two-phase commit': '2PC',
  },
  /** What readers call the subject of this lesson, with commas. List as many names as you know. */
  topics: {
    commit: 'entry committed',
    'log-repair': 'log repair',
    'figure-8': 'Figure 8',
    partition: 'two leaders, read-only query, read-only request',
    retries: 'retry, exactly once, duplicate request',
    members: 'membership, membership change, reconfiguration, add a server, remove a server',
  },
});
