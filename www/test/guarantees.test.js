import assert from 'node:assert/strict';
import { test } from 'node:test';
import { guaranteeRows, guaranteeSummary } from '../views/lab/model/guarantees.js';

const check = (invariant, steps) => ({ invariant, violation: steps && { steps } });
const gap = (invariant, cause) => ({ invariant, cause, text: cause });

test('a guarantee holds only if its check has left nothing out', () => {
  for (const [checks, gaps, states, summary] of [
    [[check('a'), check('b')], [], 'a intact, b intact', 'All 2 guarantees hold.'],
    [
      [check('a'), check('b')],
      [gap('b', 'too-many-states'), gap('b', 'weak-reads')],
      'b unchecked too-many-states weak-reads, a intact',
      'No violation was found, but 1 of 2 was not fully checked.',
    ],
    [
      [check('a', 9), check('b', 4)],
      [gap('a', 'broken'), gap('b', 'broken'), gap('off', 'not-promised')],
      'b broken, a broken, off unchecked not-promised',
      '2 of 3 guarantees are broken.',
    ],
  ]) {
    const rows = guaranteeRows(checks, gaps);
    assert.equal(
      rows.map((row) => [row.invariant, row.state, ...row.gaps.map(({ text }) => text)].join(' ')).join(', '),
      states,
    );
    assert.equal(guaranteeSummary(rows, 'en'), summary);
  }
});
