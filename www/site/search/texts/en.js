// The words of the search, in English, and what it must know about that language.

export const texts = {
  field: {
    search: 'Search',
    results: 'Results',
    close: 'Close the search',
    scope: 'Search the glossary, the lessons, the stories and the docs.',
    searching: 'Searching…',
    foundOne: '1 result',
    found: '{count} results, the best first',
    notFound: 'Nothing found for “{query}”. Try other words.',
    notLoaded: 'The search could not be loaded. Reload the page.',
    kinds: { term: 'Glossary', lesson: 'Lesson', story: 'Story', docs: 'Docs' },
  },
  /** @type {import('../words.js').Grammar} */
  grammar: {
    fillers: `a an and are be between can define definition did difference do does explain for happen happens how i if in is it
      mean meaning means my need needs of on or s the there to versus vs was we what when which who why with work works you`,
    categories: 'algorithm field mechanism message property RPC theorem variable',
    endings: [
      ['ies$', 'y'],
      ['(ch|sh|ss|x)es$', '$1'],
      ['([^s])s$', '$1'],
    ],
  },
  /**
   * What else readers call a term of the glossary, by its name.
   *
   * @type {Record<string, string[]>}
   */
  synonyms: {
    available: ['high availability'],
    Byzantine: ['Byzantine fault', 'Byzantine failure', 'Byzantine generals'],
    committed: ['commitment', 'committed entry'],
    election: ['leader election'],
    entry: ['log entry'],
    FLP: ['FLP impossibility'],
    learner: ['non-voting member'],
    lease: ['leader lease'],
    partition: ['network partition', 'netsplit'],
    replicate: ['log replication'],
    stale: ['stale read'],
    term: ['term number'],
    'two-phase commit': ['2PC'],
  },
  /**
   * What readers call the subject of a lesson, by its name.
   *
   * @type {Record<string, string[]>}
   */
  topics: {
    commit: ['entry committed'],
    'log-repair': ['log repair'],
    'figure-8': ['Figure 8'],
    partition: ['two leaders', 'read-only query', 'read-only request'],
    retries: ['retry', 'exactly once', 'duplicate request'],
    members: ['membership', 'membership change', 'reconfiguration', 'add a server', 'remove a server'],
  },
};
