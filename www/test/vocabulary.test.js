// The page runs any protocol. So its code names no message, variable or phase of one: the simulation sends these words.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sources } from './sources.js';

/** Words of the papers. General words such as `leader`, `vote`, `term` and `heartbeat` are fine. */
const PROTOCOL_WORDS =
  /appendentries|requestvote|nextindex|matchindex|commitindex|lastapplied|currentterm|ballot|acceptor|proposer|\bprepare\b|phase ?[12]/i;
/** Comments may give examples. */
const COMMENT = /^\s*(\/\/|\/?\*)/;

test('the code of the page contains no word of a protocol', () => {
  // The sentences for readers, the rules, the teams and the exercises explain the words of Raft. The narration ranks kinds of
  // events, and falls back on the weight of a kind that it does not know.
  const code = sources.filter(
    ({ path }) => !/(^|\/)texts\/|^(rules\/|room\/team|course\/|story\/highlights)/.test(path),
  );
  const found = code.flatMap(({ path, text }) =>
    text
      .split('\n')
      .flatMap((line, i) =>
        !COMMENT.test(line) && PROTOCOL_WORDS.test(line) ? [`www/${path}:${i + 1}: ${line.trim()}`] : [],
      ),
  );
  assert.deepEqual(found, []);
});
