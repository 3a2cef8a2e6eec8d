// The terms of a glossary are found as whole words, also in a script without spaces.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { splitAtTerms } from '../core/texts/find-terms.js';

function mark(text, lists, exceptions = '', joiners = '') {
  const terms = Object.fromEntries(lists.map((forms) => [forms, { name: forms, forms, meaning: '' }]));
  const parts = splitAtTerms(text, { terms, exceptions }, joiners);
  return parts.map((part) => (part.term ? `[${part.text}]` : part.text)).join('');
}

test('the longest form wins, and only as a whole word', () => {
  const lists = ['stale', 'stale leader', 'log, logs'];
  assert.equal(
    mark('Stale leaders, a stale leader, logic, logs.', lists),
    '[Stale] leaders, a [stale leader], logic, [logs].',
  );
  assert.equal(mark('pre-vote', ['vote']), 'pre-[vote]');
  assert.equal(mark('pre-vote', ['vote'], '', '-'), 'pre-vote');
});

test('a form with a capital needs it', () => {
  assert.equal(mark('Stimmen stimmen', ['Stimmen']), '[Stimmen] stimmen');
});

test('Chinese terms need no spaces, and an exception hides the form in it', () => {
  assert.equal(
    mark('预投票不是投票，n1在任期2用Raft。', ['选票、投票', '任期', 'Raft'], '预投票'),
    '预投票不是[投票]，n1在[任期]2用[Raft]。',
  );
});
