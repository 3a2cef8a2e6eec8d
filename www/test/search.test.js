// What the site's search finds in the index that the build has written.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { editions } from '../../tools/lessons/book.mjs';
import { figuresOf, readLessons } from '../../tools/lessons/lesson-files.mjs';
import { plainQuestions } from '../../tools/lessons/lesson-questions.mjs';
import { isLessonCurrent } from '../../tools/lessons/lesson-translations.mjs';
import { SUBJECTS } from '../../tools/search/section-subjects.mjs';
import { LANGUAGES } from '../../tools/shared/languages.mjs';
import { createSearch } from '../site/search/engine.js';
import { searchTexts } from '../site/search/texts.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { isTranslated, needs } from './translated.js';

const readIndex = (name) => JSON.parse(readFileSync(`dist/search/${name}.json`, 'utf8'));
const entriesIn = (tag) => [...readIndex(tag).entries, ...readIndex('docs')];
const searches = {};
for (const tag of LANGUAGES) searches[tag] = await createSearch(entriesIn(tag), readIndex(tag).grammar);

/** The catalogs that supply a translation's index and its grammar. */
const INDEXED = ['search', 'glossary', 'course-terms', 'course', 'stories'];

const FAVORED = ['lesson', 'story', 'docs'];
const hrefsOf = (results) => results.map(({ href }) => href);
const term = (id) => `learn/glossary.html#${id}`;
const germanTerm = (id) => `learn/de/glossary.html#${id}`;

/** Each query has these first results, in the course, on Stories and in the docs. */
function assertFirst(tag, expected) {
  for (const favored of FAVORED) {
    const firstOf = ([query, hrefs]) => [query, hrefsOf(searches[tag](query, favored).slice(0, hrefs.length))];
    assert.deepEqual(Object.fromEntries(Object.entries(expected).map(firstOf)), expected);
  }
}

test('a term finds its entry in the glossary, and then the section that explains it', () => {
  assertFirst('en', {
    partition: [term('partition'), 'learn/no-majority.html#making-do-with-two'],
    linearizable: [term('linearizable'), 'learn/retries.html#what-clients-may-expect'],
    'What is a term': [term('term'), 'learn/election.html#numbering-the-elections'],
    'matchIndex nextIndex': [term('matchindex'), term('nextindex'), 'learn/commit.html#keeping-count'],
    quorum: [term('quorum'), 'learn/majority.html'],
    'split brain': [term('split-brain'), 'learn/majority.html#would-two-be-enough'],
    'commit index': [term('commitindex'), 'learn/commit.html#keeping-count'],
    snapshot: [term('snapshot'), 'learn/snapshots.html#keep-the-result'],
    'leader election': [term('election'), 'learn/election.html#asking-for-votes'],
    'commit vs apply': [term('committed'), term('apply')],
    'append entries RPC': [term('appendentries')],
    'log matching property': [term('log-matching')],
    'Raft term': [term('term')],
    redirect: [term('redirect'), 'learn/a-write.html#how-a-client-finds-the-leader'],
    prevLogIndex: [term('prevlogindex'), 'learn/log-repair.html#the-consistency-check'],
    Wahl: [term('election')],
  });
});

test('so does a plural, another spelling, a typo or the beginning of a term', () => {
  assertFirst('en', {
    snapshots: [term('snapshot')],
    entries: [term('entry')],
    'Split-brain': [term('split-brain')],
    PreVote: [term('pre-vote')],
    linearizability: [term('linearizable')],
    linearisable: [term('linearizable')],
    partiton: [term('partition')],
    quorom: [term('quorum')],
    lineariz: [term('linearizable')],
  });
});

test('other subjects find their lesson or story', () => {
  assertFirst('en', {
    'What is Raft?': ['learn/'],
    'lesson 7': ['learn/no-majority.html'],
    'figure 8': ['learn/figure-8.html'],
    'membership changes': ['learn/members.html'],
    'how many servers do I need': ['learn/majority.html#how-many-servers'],
    'leader crashes': ['?story=leader_crash'],
  });
});

test('what learners often ask finds its section among the first two results, from each part of the site', () => {
  const sections = {
    'duplicate reply': 'learn/commit.html#duplicate-and-late-replies',
    'find the leader': 'learn/a-write.html#how-a-client-finds-the-leader',
  };
  for (const [query, section] of Object.entries(sections)) {
    for (const favored of FAVORED) {
      const first = hrefsOf(searches.en(query, favored).slice(0, 2));
      assert.ok(first.includes(section), `${query}, ${favored}: ${first}`);
    }
  }
});

test('questions from forums find an answer among the first three results', () => {
  const { questions } = JSON.parse(readFileSync('www/test/forum-questions.json', 'utf8'));
  for (const favored of FAVORED) {
    const isAnswered = ({ question, answeredBy }) =>
      searches
        .en(question, favored)
        .slice(0, 3)
        .some(({ href }) => answeredBy.includes(href));
    assert.deepEqual(
      questions.filter((question) => !isAnswered(question)),
      [],
    );
  }
});

test('only the first 40 words of a query count', () => {
  const start = 'leader '.repeat(40);
  assert.deepEqual(searches.en(`${start} snapshot`), searches.en(start));
});

test('a question finds the answering sentence despite synonyms, inflections, typos and unknown words', async () => {
  const quoteFor = (tag, question) =>
    searches[tag](question)[0]
      .passage.map(({ text }) => text)
      .join('');
  assert.match(quoteFor('en', 'Is my zzzzqq log replayed after rebooting?'), /log is applied again after a restart/);
  assert.match(quoteFor('en', 'can folowers serve queries'), /^Followers can serve reads/);
  if (isTranslated('de', ...INDEXED) && (await isLessonCurrent('de', 'partition')))
    assert.match(quoteFor('de', 'Können Follower Leseanfragen beantworten?'), /^Auch Follower können/);
});

test('"not" in a question does not favor the titles that contain it', () => {
  assert.deepEqual(hrefsOf(searches.en('Why not break ties by ID?')), hrefsOf(searches.en('Why break ties by ID?')));
});

test('each list of subjects belongs to a section', () => {
  const hrefs = hrefsOf(LANGUAGES.flatMap(entriesIn));
  assert.deepEqual(
    Object.keys(SUBJECTS).filter((href) => !hrefs.includes(href)),
    [],
  );
});

test('the tools find their docs', () => {
  assertFirst('en', {
    install: ['docs/install.html'],
    embed: ['docs/embedding.html'],
    'how do I embed a figure': ['docs/embedding.html'],
    'How do students join a room?': ['docs/classroom.html'],
    'how do I run a real cluster': ['docs/real-cluster.html'],
    '--json': ['docs/command-line.html#json'],
    swarm: ['docs/swarm.html'],
    fuzzer: ['docs/swarm.html'],
    'model checker': ['docs/exploring.html'],
    mdbook: ['docs/embedding/mdbook.html'],
    'qr code': ['docs/classroom.html'],
    porcupnie: ['docs/histories/reference.html#jepsen-and-porcupine-events'],
  });
});

test('German pages find their course and stories, and the English docs', needs('de', ...INDEXED), async () => {
  if (await isLessonCurrent('de', 'election'))
    assertFirst('de', { Wahl: [germanTerm('wahl'), 'learn/de/election.html#um-stimmen-bitten'] });
  assertFirst('de', {
    Wahlen: [germanTerm('wahl')],
    'Was ist eine Amtszeit?': [germanTerm('amtszeit')],
    term: [germanTerm('amtszeit')],
    Mehrhiet: [germanTerm('mehrheit')],
    bestaetigt: [germanTerm('bestätigt')],
    'Leader stürzt ab': ['?story=leader_crash&lang=de'],
    install: ['docs/install.html'],
  });
});

test('Chinese is split into words, in queries and in texts', needs('zh-Hans', ...INDEXED), async () => {
  const firstTitle = (query) => searches['zh-Hans'](query)[0]?.title;
  for (const query of ['任期', '什么是任期？', '任期是什么意思', 'term'])
    assert.equal(firstTitle(query), '任期', query);
  assert.equal(firstTitle('选主'), '选举');
  assert.equal(firstTitle('多数'), '多数派');

  // The segmenter knows neither 多数派 nor 超时 as one word.
  assert.equal(firstTitle('多数派'), '多数派');
  assert.equal(firstTitle('选举超时'), '选举定时器');

  if (!(await isLessonCurrent('zh-Hans', 'split-vote'))) return;
  assert.match(searches['zh-Hans']('超时')[0].href, /split-vote\.html/);
  const [{ passage }] = searches['zh-Hans']('随机超时').filter(({ href }) => href.endsWith('#breaking-the-tie'));
  assert.ok(passage.some(({ text, isMatch }) => isMatch && text === '随机'));
  assert.ok(passage.map(({ text }) => text).join('').length < 220);
});

test('each name in the glossary finds its own entry first', () => {
  for (const { tag, glossary } of editions) {
    for (const { meaning, name } of Object.values(glossary.terms))
      assert.equal(searches[tag](name)[0].text, meaning, `${tag}: ${name}`);
  }
});

test('words from textbooks find the story that shows them before other stories', () => {
  const best = {
    partitions: ['partition'],
    'Split-brain': ['partition', 'small_quorum'],
    'one way': ['one_way_cut'],
    'stale reads': ['stale_read'],
    failover: ['leader_crash'],
    'leader election': ['election'],
    'log compaction': ['figure_12', 'install_snapshot'],
    'exactly once': ['exactly_once'],
    livelock: ['duel', 'equal_timeouts'],
    'clock skew': ['lease_read_drift'],
    'duplicate reply': ['duplicate_reply'],
    'find the leader': ['finding_the_leader'],
    'replicated state machine': ['same_order'],
    'figure 8': ['figure_8_overwritten', 'figure_8_committed', 'figure_8_b'],
  };
  const firstStory = (query) => searches.en(query, 'story').find(({ kind }) => kind === 'story').href;
  const isWrong = ([query, names]) => !names.includes(firstStory(query).replace('?story=', ''));
  const wrong = Object.entries(best)
    .filter(isWrong)
    .map(([query]) => `${query}: ${firstStory(query)}`);
  assert.deepEqual(wrong, []);
});

test('each story is in the index once, and no task is', () => {
  const stories = shippedScenarios.filter(({ text }) => !/^goal /m.test(text));
  assert.deepEqual(
    hrefsOf(entriesIn('en').filter(({ kind }) => kind === 'story')),
    stories.map(({ name }) => `?story=${name}`),
  );
});

test('each result has its target', () => {
  const isBroken = (href) => {
    const { pathname, hash } = new URL(href, 'http://page/');
    const file = `dist${pathname.replace(/\/$/, '/index.html')}`;
    if (!existsSync(file)) return true;
    return hash !== '' && !readFileSync(file, 'utf8').includes(` id="${decodeURIComponent(hash.slice(1))}"`);
  };
  const hrefs = new Set(hrefsOf(LANGUAGES.flatMap(entriesIn)));
  assert.deepEqual([...hrefs].filter(isBroken), []);
});

test('each synonym belongs to a term, and each topic to a lesson', async () => {
  const terms = Object.keys(editions[0].glossary.terms);
  const lessons = (await readLessons()).map(({ name }) => name);
  const { synonyms, topics } = searchTexts('en');
  for (const name of Object.keys(synonyms)) assert.ok(terms.includes(name), name);
  for (const name of Object.keys(topics)) assert.ok(lessons.includes(name), name);
});

test('the index has no question of a lesson, and no reason for a choice', async () => {
  for (const { tag } of editions) {
    const index = JSON.stringify(readIndex(tag).entries.filter(({ kind }) => kind === 'lesson'));
    const questions = (await readLessons(tag)).flatMap(({ text }) => plainQuestions(text));
    assert.ok(questions.length > 40);
    const texts = questions.flatMap(({ text, choices }) => [text, ...choices.map(({ why }) => why)]);
    assert.deepEqual(
      texts.filter((text) => index.includes(text)),
      [],
    );
  }
});

test('no result tells how a figure goes on that asks the reader to predict it', async () => {
  const figures = (await readLessons()).flatMap(({ text }) => figuresOf(text));
  const asked = figures.filter(({ questions }) => questions !== undefined).map(({ scenario }) => `?story=${scenario}`);
  const stories = entriesIn('en').filter(({ href }) => asked.includes(href));
  assert.ok(stories.length > 20);
  assert.deepEqual(new Set(stories.map(({ text }) => text)), new Set(['']));

  // These words are in the paragraph after such a figure.
  const [section] = searches.en('engineers repairing');
  assert.equal(section.href, 'learn/majority.html#would-two-be-enough');
  assert.match(section.passage.map(({ text }) => text).join(''), /^Two looks like a good bargain/);
});

test('a query without a known word finds nothing', () => {
  for (const query of ['', 'zzzzqq', 'what is zzzzqq?', '--', '<']) assert.deepEqual(searches.en(query), []);
});

test('an option is not the word in it, and a result shows the line with the match', async () => {
  const section = (href, text) => ({ kind: 'docs', href, title: 'Heading', context: 'Page', text });
  const long = `Another line.\n${'before '.repeat(20)}--json${' after'.repeat(30)}`;
  const sections = [section('word', 'It prints JSON.'), section('option', long)];
  const [result, ...others] = (await createSearch(sections, readIndex('en').grammar))('--json');
  assert.deepEqual([result.href, others], ['option', []]);
  const passage = result.passage.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join('');
  assert.match(passage, /^… (before ){1,7}\[--json\]( after)+ …$/);
});
