import assert from 'node:assert/strict';
import { test } from 'node:test';
import { STAYS, eventSentence, eventsToAnnounce, nextCaption } from '../core/model/captions.js';
import { paperUrl } from '../views/why/citation.js';

/**
 * Events by their weights: d is detail, s is story, k is key.
 *
 * @param {string} weights
 */
const eventsOf = (weights) =>
  [...weights].map((letter, i) => ({
    number: i + 1,
    at: i,
    text: '',
    section: '',
    weight: /** @type {'detail' | 'story' | 'key'} */ ({ d: 'detail', s: 'story', k: 'key' }[letter]),
  }));
/**
 * The number of the event in the caption after some frames.
 *
 * @param {[wall: number, weights: string][]} frames
 */
function captionAfter(frames, isPlaying = true) {
  /** @type {import('../core/model/captions.js').ShownEvent | undefined} */
  let caption;
  for (const [wall, weights] of frames) caption = nextCaption(caption, eventsOf(weights), wall, isPlaying);
  return caption?.event.number;
}

test('details never become captions', () => {
  assert.equal(captionAfter([[0, 'ddd']]), undefined);
  assert.equal(captionAfter([[0, 'dsd']]), 2);
});

test('a key event wins over ordinary events in the same frame', () => {
  assert.equal(captionAfter([[0, 'sks']]), 2);
});

test('each caption stays as long as the table says', () => {
  for (const first of /** @type {const} */ (['key', 'story'])) {
    for (const next of /** @type {const} */ (['key', 'story'])) {
      const time = STAYS[first][next];
      const after = (/** @type {number} */ wall) =>
        captionAfter([
          [0, first[0]],
          [wall, first[0] + next[0]],
        ]);
      assert.deepEqual([after(time - 1), after(time)], [1, 2], `${next} after ${first}`);
    }
  }
  assert.ok(STAYS.key.story > STAYS.key.key && STAYS.story.story > STAYS.story.key);
});

test('the next caption is the latest key event, or else the latest event', () => {
  const later = STAYS.key.story;
  const after = (/** @type {string} */ weights) =>
    captionAfter([
      [0, 'k'],
      [later, weights],
    ]);
  assert.equal(after('ksksds'), 3);
  assert.equal(after('ksdsd'), 4);
});

test('while paused, each event replaces the caption at once', () => {
  /** @type {[number, string][]} */
  const frames = [
    [0, 'k'],
    [1, 'ks'],
  ];
  assert.equal(captionAfter(frames, false), 2);
});

test('screen readers hear of each new leader, even if another event has its caption', () => {
  const events = eventsOf('kskskk').map((event) => ({
    ...event,
    landmark: [1, 3, 6].includes(event.number) ? /** @type {const} */ ('leader') : undefined,
  }));
  const numbers = (/** @type {number} */ caption, /** @type {number} */ last) =>
    eventsToAnnounce(events, events[caption - 1], last).map(({ number }) => number);
  assert.deepEqual(numbers(5, 1), [3, 5]);
  assert.deepEqual(numbers(6, 5), [6]);
  assert.deepEqual(numbers(2, 6), [2], 'after a jump back');
});

test('a text that starts with a capital letter follows a colon', () => {
  const name = (/** @type {string} */ id) => (id === 'n4' ? 'leader 1' : id);
  const sentence = (/** @type {string | undefined} */ who, /** @type {string} */ text) =>
    eventSentence({ who, text }, name);
  assert.equal(sentence('n5', 'becomes leader'), 'n5 becomes leader');
  assert.equal(sentence('n4', 'Phase 2 for slot 8: 2/3 accepted'), 'leader 1: Phase 2 for slot 8: 2/3 accepted');
  assert.equal(sentence('n4', 'Éclair'), 'leader 1: Éclair');
  assert.equal(sentence('n4', '3 of 5 agree'), 'leader 1 3 of 5 agree');
  assert.equal(sentence(undefined, 'All links are healed'), 'All links are healed');
});

test('a section of a paper that is online is a link', () => {
  assert.equal(paperUrl('Raft §5.4.1'), 'https://raft.github.io/raft.pdf');
  assert.equal(paperUrl('Paxos Made Simple §3'), undefined);
});
