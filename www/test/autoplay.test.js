import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readingTime } from '../views/story/autoplay.js';

test('a Chinese caption stays about as long as the English one', () => {
  const english = readingTime(
    'n2 refuses to vote for n1, because its own log is more up to date than the candidate’s.',
  );
  const chinese = readingTime('n2 拒绝投票给 n1，因为它自己的日志比这位候选者的日志更加新。');
  assert.ok(Math.abs(chinese / english - 1) < 0.2, `${chinese} ms and ${english} ms`);
});

test('a Chinese character counts as three letters, and even a short caption stays for two seconds', () => {
  assert.equal(readingTime('日志'.repeat(20)), readingTime('log'.repeat(40)));
  assert.equal(readingTime('n1 崩溃。'), 2000);
});
