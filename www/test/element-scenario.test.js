// Where the element gets its scenario from, and what it tells an author if that fails.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { Playground } from '../../dist/raft.js';
import { createCluster } from '../../dist/sim.js';
import { fetchText } from '../shell/embed/fetch-text.js';
import { findIgnoredAttributes } from '../shell/embed/ignored-attributes.js';
import { checkInlineText } from '../shell/embed/inline-damage.js';
import { looksLikeScenario } from '../shell/embed/inline-scenario.js';

const FILE = new URL('https://docs.example/guide/failover/ours.toml');

test('a file that does not load is named with its status, and CORS only if there is no response', async (context) => {
  const failWith = (respond) => {
    context.mock.method(globalThis, 'fetch', respond);
    return fetchText(FILE, 'Check the path.').catch(({ message }) => message);
  };
  const status = (code) => async () => new Response('', { status: code });
  const start = `${FILE} could not be loaded`;
  assert.equal(await failWith(status(404)), `${start}: the server responded with HTTP status 404. Check the path.`);
  assert.equal(await failWith(status(503)), `${start}: the server responded with HTTP status 503.`);
  assert.match(await failWith(() => Promise.reject(new TypeError('Failed to fetch'))), /ours\.toml.*CORS/);
});

// This loads the wasm.
await createCluster();

function findError(text) {
  try {
    Playground.open_text(text, () => {}).free();
    return undefined;
  } catch ({ message }) {
    return message;
  }
}

/** An element at the end of its parent. */
const lastIn = (localName) => ({ parentElement: { localName }, nextSibling: null });
const read = (text, element = lastIn('div')) =>
  checkInlineText({ text, isBare: true }, { textContent: text, ...element }, findError);

test('a scenario is cut off if its paragraph ends before or inside its script', () => {
  const settings = '\ntitle = "Ours"\nnum_nodes = 3';
  for (const text of ["\nscript = '''\ntimeout n1", 'seed = 2\nscript = """', settings]) {
    assert.throws(() => read(text, lastIn('p')), /incomplete/);
  }
  assert.deepEqual(read(settings, lastIn('pre')), settings);
  assert.deepEqual(read(settings, { ...lastIn('p'), nextSibling: {} }), settings);
  for (const text of ['script = "crash n1"', `script = '''\n# """\n'''`]) {
    assert.deepEqual(read(text, lastIn('p')), text);
  }
});

test('every built-in scenario is recognized, and does not play once its lines are joined', () => {
  for (const name of readdirSync('www/scenarios').filter((name) => name.endsWith('.toml') && name !== 'list.toml')) {
    const text = readFileSync(`www/scenarios/${name}`, 'utf8').trim();
    const joined = text.replace(/\s+/g, ' ');
    const refilled = joined.replace(/(.{1,72}) /g, '$1\n  ');
    assert.ok([text, joined, refilled].every(looksLikeScenario), name);
    assert.equal(read(text), text);
    // Settings alone are left to the parser, which rejects two on one line.
    assert.throws(() => read(joined), /^script/m.test(text) ? /line breaks/ : Error, name);
  }
});

test('a valid script does not play if a comment may have swallowed lines', () => {
  for (const text of ["script = ''' crash n1 # first crash n2 '''", "script = ''' timeout n1 # first\n settle '''"]) {
    assert.throws(() => read(text), /line breaks/);
  }
  for (const text of [
    'seed = 2\n# script = "crash n1"',
    'title = "x = 1"',
    'network = { loss = "5%" }',
    "script = ''' drop n1->n2#7 '''",
  ]) {
    assert.equal(read(text), text);
  }
});

test('a broken scenario is recognized, and is an error', () => {
  for (const [text, reason] of [
    ['script = "crahs n1"', /crahs/],
    ["scirpt = '''\ncrash n1\n'''", /`scirpt`/],
    ['[given]\nn12.log = "1"', /n12/],
    ['num_nodes = 30', /out of range/],
    ['nmu_nodes = 3', /`nmu_nodes`.*fallback text/s],
    ['protocol = paxos', /paxos/],
    ['num_nodes: 3', /num_nodes/],
    ['title = “Ours” script = ‘’’ crash n1 ‘’’', /line breaks/],
    ['title = Ours num_nodes = 3', /line breaks/],
    ['num_nodes = 3 # small seed = 4', /line breaks/],
    ["script = ''' crash n1 # first crash n2\n  '''", /line breaks/],
    ["Loading…\nscirpt = '''\ncrash n1\n'''", /Loading/],
    ['# Small num_nodes = 3', /line breaks/],
    ['timeout n1 settle crash n1', /need a line script/],
    ['at 150ms crash n1', /need a line script/],
  ]) {
    assert.ok(looksLikeScenario(text), text);
    assert.throws(() => read(text), reason, text);
  }
});

test('a scenario may be spread over several children', () => {
  const textContent = "script = '''\ncrash n1\n'''";
  assert.equal(read("script = '''", { ...lastIn('div'), textContent }), textContent);
});

test('settings or steps alone are meant as a scenario, and a caption is not', () => {
  for (const text of ['num_nodes = 3', 'seed = 2 traffic = true', '[network]\nloss = "5%"', 'say "One."\ncrash n1']) {
    assert.ok(looksLikeScenario(text), text);
  }
  const captions = [
    '',
    'Loading…',
    'x=1 is committed.',
    'term = 2 on all servers',
    'Enable JavaScript.',
    '#3: n1 wins',
    'crash n1 to see a new election',
    'at 150ms the first timer fires',
  ];
  for (const text of captions) assert.ok(!looksLikeScenario(text), text);
});

test('attributes without an effect get a warning, and those of HTML and frameworks do not', async () => {
  globalThis.HTMLElement = { prototype: { id: '', tabIndex: 0 } };
  const quiet = 'id tabindex class role aria-label data-v-1a x-show :scene @ready _ngcontent-c1 client:load nodes';
  assert.deepEqual(await findIgnoredAttributes(quiet.split(' '), false), []);
  assert.match((await findIgnoredAttributes(['src'], true)).join(), /inline scenario is ignored/);
  for (const name of ['story', 'pre_vote', 'pre-vote', 'senario', 'src', 'seed']) {
    assert.match(
      (await findIgnoredAttributes(['scenario', name], false)).join(),
      new RegExp(`^The attribute “${name}”`),
    );
  }
});
