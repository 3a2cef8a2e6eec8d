// What the build makes for the front page: its recording.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const DIST = new URL('../../dist/', import.meta.url);

test('the recording has a heartbeat for each follower, timers that move, and no empty entry', () => {
  const [picture] = /<svg class="wide".*?<\/svg>/s.exec(readFileSync(new URL('index.html', DIST), 'utf8'));
  assert.equal(picture.match(/class="message ping[^>]*data-tracks/g).length, 4);
  assert.equal(picture.match(/<circle[^>]*data-tracks/g).length, 4);
  assert.match(picture, />client 1</);
  assert.doesNotMatch(picture, /no-op/);
});
