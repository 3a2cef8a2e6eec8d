// Events and claims quote the store in English, and a translation gets that in its own words.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { translateStoreOutput } from '../core/texts/store-output.js';
import { needs } from './translated.js';

test('a result has the command as the page writes it, and the answer', needs('de', 'protocol-words'), () => {
  for (const [command, outcome, error, expected] of [
    ['put x 1', 'OK', 'none', 'x=1 → OK'],
    ['put x 1', 'key already exists: x', 'exists', 'x=1 → Schlüssel vorhanden'],
    ['get x', '"1"', 'none', 'x=? → "1"'],
    ['delete x', 'key not found: x', 'missing', 'delete x → Schlüssel nicht gefunden'],
  ]) {
    assert.equal(translateStoreOutput({ result: 'English', command, outcome, error }, 'de').result, expected);
  }
});

test('a failed outcome is translated, but no outcome without the value `error`', needs('de', 'protocol-words'), () => {
  const failed = { outcome: 'key not found: x', error: 'missing' };
  assert.equal(translateStoreOutput(failed, 'de').outcome, 'Schlüssel nicht gefunden');
  assert.deepEqual(translateStoreOutput({ outcome: 'missing' }, 'de'), { outcome: 'missing' });
});
