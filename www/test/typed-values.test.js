// The page's fields and addresses take the forms that scripts take. tests/native/typed_forms.rs has the long tables.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseOptions } from '../core/session/url-options.js';
import { commandText } from '../core/model/commands.js';
import { formatDuration, formatMoment } from '../core/model/format.js';
import { parsePlainMoment, readMoment } from '../core/model/moment.js';
import { withAsciiSigns } from '../views/lab/model/typed-request.js';
import { wasm } from './packages.js';

test('a request is read as it is written', () => {
  const partsOf = (/** @type {string} */ text) =>
    Object.values({ ...wasm.read_request(text), warning: '' }).filter(Boolean);
  assert.deepEqual(partsOf(' x = 5 '), ['put', 'x', '5']);
  assert.deepEqual(partsOf('x=a=b'), ['put', 'x', 'a=b']);
  assert.deepEqual(partsOf('name=7 ✓'), ['put', 'name', '7']);
  assert.deepEqual(partsOf(commandText('get x by lease')), ['get', 'x', 'lease']);
  assert.deepEqual(partsOf('delete x'), ['delete', 'x']);
  assert.deepEqual(partsOf('put a=b ?'), ['put', 'a=b', '?']);
  assert.deepEqual(partsOf('put c1 5'), ['put', 'c1', '5']);
  assert.deepEqual(partsOf('put c2 x=1 to n3'), ['put', 'x', '1', 'c2', 'n3']);
  for (const text of ['', 'x', 'x=', '=5', 'delete']) assert.equal(wasm.read_request(text), undefined, text);
});

test('a request can have full-width signs, which stay in keys and values', () => {
  const changed = {
    'a=？': 'a=?',
    'a＝3': 'a=3',
    '键 ＝ ？ by lease': '键 = ? by lease',
    'a＝b＝c': 'a=b＝c',
    'a＝好吗？': 'a=好吗？',
    'put c2 x＝１': 'put c2 x=１',
  };
  for (const [text, ascii] of Object.entries(changed)) assert.equal(withAsciiSigns(text, wasm), ascii);
  for (const text of [
    'a＝b=c',
    'a=？？',
    'a=b=？',
    'put a ？',
    'put x a＝b',
    'put x a=？',
    'get a＝b',
    '＝',
    'crash n1',
  ]) {
    assert.equal(withAsciiSigns(text, wasm), text);
  }
});

test('a typed request or step that looks like a mistake gets a warning', () => {
  for (const text of ['x>=1', 'x=1,y=2', 'put c1 5', 'delete n1--n2']) {
    assert.match(wasm.read_request(text).warning, /is read as the request/, text);
  }
  for (const text of ['n=3', 't=2s', 'c1=5', 'get x', 'put c1 x> 1']) {
    assert.equal(wasm.read_request(text).warning, undefined, text);
  }
  const core = wasm.Playground.open_text('seed = 1', assert.fail);
  assert.match(core.step_warning('set election 150-300m'), /means minutes/);
  assert.match(core.step_warning('set reads lease'), /no lease is used/);
  core.apply('set withhold_votes true');
  for (const text of ['set reads lease', 'crash n1', 'nonsense']) assert.equal(core.step_warning(text), undefined);
  core.free();
});

test('a time is read as it is shown, with or without the wasm', () => {
  for (const time of [250_000, 1_500_000, 90_000_000]) {
    for (const text of [formatDuration(time), formatMoment(time), String(time / 1e6)]) {
      assert.deepEqual(readMoment(text, wasm), { time }, text);
      assert.deepEqual(parsePlainMoment(text), { time }, text);
    }
  }
  assert.deepEqual(readMoment('1:30', wasm), { time: 90_000_000 });
  assert.deepEqual(readMoment('#312', wasm), { step: 312 });
  assert.throws(() => readMoment('1,500 ms', wasm), /decimals or thousands/);
});

test('a switch in the address takes the words of a file', () => {
  const optionsWith = (/** @type {string} */ text) =>
    parseOptions((name) => (name === 'traffic' ? text : null), wasm, []);
  for (const text of ['on', 'True', 'yes']) assert.equal(optionsWith(text).settings.traffic, true, text);
  for (const text of ['OFF', 'false', 'no']) assert.deepEqual(optionsWith(text), optionsWith(''), text);
  assert.equal(optionsWith('much').errors.length, 1);
});
