// The setting `overwrite` on its way through the page: from the address to the run, and to the write that it suggests.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseOptions, writeSettings } from '../core/session/url-options.js';
import { suggestWrite } from '../core/model/selectors.js';
import { wasm } from './packages.js';

/** @param {string} query */
const parse = (query) => parseOptions((name) => new URLSearchParams(query).get(name), wasm, []);

test('the address names the store only if it overwrites', () => {
  const url = new URL('https://example.org/?overwrite=true');
  writeSettings(url, parse(url.search).settings);
  assert.equal(url.searchParams.get('overwrite'), 'on');
  url.search = '';
  writeSettings(url, parse('overwrite=off').settings);
  assert.equal(url.searchParams.has('overwrite'), false);
  assert.deepEqual(parse('overwrite=maybe').errors, ['Overwrite must be “on” or “off”, not “maybe”.']);
});

test('suggested writes succeed in both stores, and replace a value if they can', () => {
  for (const [query, store] of Object.entries({ '': 'a,1,b,2', 'overwrite=on': 'x,2' })) {
    const run = new wasm.Playground(parse(`protocol=single_server&${query}`).settings);
    for (let count = 0; count < 2; count += 1) {
      const { key, value } = suggestWrite(run.view(), run.settings());
      run.apply(`put c1 ${key} ${value}`);
      run.tick(1_000_000);
    }
    assert.equal(String(run.view().nodes[0].node.store), store);
  }
});
