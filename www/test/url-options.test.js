import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseOptions } from '../core/session/url-options.js';
import { createFakeWasm } from './fake-wasm.js';
import { wasm } from './packages.js';

const PANEL_NAMES = ['header', 'log', 'events'];
const [raft] = createFakeWasm().wasm.protocols();
const protocols = [raft, { ...raft, protocol: 'other', title: 'Other', counts: [] }];
/** @param {string} query */
const parseQuery = (query) => {
  const params = new URLSearchParams(query);
  return parseOptions((name) => params.get(name), { ...wasm, protocols: () => protocols }, PANEL_NAMES);
};

test('an empty query means the defaults', () => {
  assert.deepEqual(parseQuery(''), {
    settings: { protocol: 'raft', seed: '1', traffic: false, num_nodes: 5, num_clients: 3 },
    ...{ speed: 0.05, theme: undefined, panels: PANEL_NAMES, compared: [], errors: [] },
  });
});

test('a query can contain every option', () => {
  const { settings, speed, theme, panels, errors } = parseQuery(
    'protocol=raft&seed=7&nodes=3&num_clients=1&speed=1/5&theme=dark&panels=log,events&traffic=on',
  );
  assert.deepEqual(settings, { protocol: 'raft', seed: '7', traffic: true, num_nodes: 3, num_clients: 1 });
  assert.deepEqual([speed, theme, panels, errors], [0.2, 'dark', ['log', 'events'], []]);
  assert.equal(parseQuery('protocol=other').settings.protocol, 'other');
  assert.deepEqual(parseQuery('panels=none').panels, []);
  assert.equal(parseQuery('bug=forget_vote').settings.bug, 'forget_vote');
});

test('a protocol can be compared with other protocols', () => {
  assert.deepEqual(parseQuery('beside=other').compared, ['other']);
  const { compared, errors } = parseQuery('beside=raft,paxos');
  assert.deepEqual(compared, []);
  assert.match(errors[0], /cannot be compared with “raft”, “paxos”/);
});

test('a seed keeps all its digits', () => {
  assert.equal(parseQuery('seed=18446744073709551615').settings.seed, '18446744073709551615');
});

test('each wrong value is one error, and its default is used', () => {
  const errorsByQuery = {
    'seed=banana': /^Seed/,
    'seed=-1': /^Seed/,
    'seed=1e3': /^Seed/,
    'nodes=0': /^Nodes .* 1 to 9/,
    'nodes=five': /^Nodes .* 1 to 9/,
    'speed=fast': /^Speed/,
    'speed=100': /^Speed/,
    'speed=1/0': /^Speed/,
    'theme=pink': /^Theme/,
    'panels=logs': /Unknown panel “logs”/,
    'protocol=zab': /Unknown protocol “zab”/,
    'traffic=maybe': /^Traffic/,
  };
  for (const [query, error] of Object.entries(errorsByQuery)) {
    const { errors, settings, speed, theme } = parseQuery(query);
    assert.equal(errors.length, 1, query);
    assert.match(errors[0], error);
    assert.deepEqual([settings, speed, theme], [parseQuery('').settings, 0.05, undefined], query);
  }
});
