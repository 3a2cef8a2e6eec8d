// Where the element gets its scenario from, and what it tells an author if that fails.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fetchText } from '../shell/embed/fetch-text.js';
import { isCutOff } from '../shell/embed/inline-scenario.js';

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

/** An element at the end of its parent. */
const lastIn = (localName, textContent) => ({ textContent, parentElement: { localName }, nextSibling: null });

test('a scenario is cut off if its paragraph ends before or inside its script', () => {
  for (const text of ["\nscript = '''\ntimeout n1", 'seed = 2\nscript = """', '\ntitle = "Ours"\nnum_nodes = 3']) {
    assert.ok(isCutOff(lastIn('p', text)), text);
    assert.ok(!isCutOff(lastIn('pre', text)), text);
    assert.ok(!isCutOff({ ...lastIn('p', text), nextSibling: {} }), text);
  }
  for (const text of ['', 'An election.', 'script = "crash n1"', `script = '''\nsay """\n'''`]) {
    assert.ok(!isCutOff(lastIn('p', text)), text);
  }
});
