// Events and claims quote the store in English, and a translation gets that in its own words.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labelText } from '../core/model/protocol-words.js';
import { translateStoreOutput } from '../core/texts/store-output.js';

const TAG = 'zh-Hans';
const exists = labelText('key already exists: x', TAG);
const missing = labelText('key not found: x', TAG);

test('a result has the command as the page writes it, and the answer', () => {
  for (const [result, expected] of [
    ['PUT "x" = "1" -> OK', 'x=1 → OK'],
    ['PUT "x" -> REJECTED (key exists)', `x=… → ${exists}`],
    ['GET "x" -> "1"', 'x=? → "1"'],
    ['GET "x" -> NOT FOUND', `x=? → ${missing}`],
    ['DELETE "x" -> NOT FOUND', `delete x → ${missing}`],
    ['NOOP', 'NOOP'],
  ]) {
    assert.deepEqual(translateStoreOutput({ result }, TAG), { result: expected });
  }
});

test('a failed outcome is translated, but not a value that looks like a label', () => {
  assert.deepEqual(translateStoreOutput({ outcome: 'key not found: x' }, TAG), { outcome: missing });
  assert.deepEqual(translateStoreOutput({ outcome: 'yes' }, TAG), { outcome: 'yes' });
});
