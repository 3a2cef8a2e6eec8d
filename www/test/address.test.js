import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withoutMarks } from '../core/widgets/address.js';

test('a mark after a link in a text is no part of it', () => {
  const addresses = [
    'https://example.org/raft/',
    'https://example.org/?story=partition&scene=3',
    'https://example.org/learn/practice.html?kind=who-can-win&level=2&seed=8',
    'https://example.org/learn/glossary.html#term',
    'https://example.org/#v1.eJxLLCxOVchN-_',
  ];
  for (const address of addresses) {
    for (const marks of ['', '.', ')', ').', '%22', '%E2%80%9D,', '**']) {
      assert.equal(withoutMarks(address + marks), address);
    }
  }
});
