import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reasonsOf } from '../teaching/lecture/poll-reasons.js';
import { Quiz } from '../views/story/quiz.js';
import { ENGLISH } from '../core/texts/languages.js';

/** The reasons as lines, with a star before that for the most common mistake. */
const linesOf = (question, votes = [], maxLetters = undefined) =>
  reasonsOf(question, votes, ENGLISH, maxLetters).map(({ text, letters, isCommonMistake }) =>
    [isCommonMistake && '*', letters && `${letters}:`, text].filter(Boolean).join(' '),
  );

/** A lecturer's question with the choices A to E. `right` has the letters of the right ones. */
const own = (right, reasons) => ({
  kind: right.length > 1 ? 'several' : 'one',
  after: 1,
  choices: reasons.map((reason, at) => ({
    id: 'ABCDE'[at],
    label: '…',
    is_right: right.includes('ABCDE'[at]),
    reason,
  })),
});

const VOTERS = {
  kind: 'nodes',
  choices: [
    { id: 'n1', is_right: false, reason: 'n1 is down.' },
    { id: 'n2', is_right: false, reason: 'n2 refuses, since its log is longer.' },
    { id: 'n3', is_right: true, reason: 'n3 votes for itself.' },
    { id: 'n4', is_right: true, reason: 'n4 votes for n3, whose log is longer.' },
  ],
};
const [DOWN, REFUSES, ITSELF, VOTES] = VOTERS.choices.map(({ reason }) => reason);

test('without a count, a story explains its most telling right choice and its most telling wrong one', () => {
  assert.deepEqual(linesOf(VOTERS), [VOTES, REFUSES]);
  assert.deepEqual(linesOf({ ...VOTERS, because: 'Logs decide.' }), ['Logs decide.', REFUSES]);
});

test('the last vote decides which wrong choice is explained, and which right one', () => {
  const first = { counts: [0, 9, 10, 10], answered: 10 };
  assert.deepEqual(linesOf(VOTERS, [first]), [VOTES, `* ${REFUSES}`]);
  assert.deepEqual(linesOf(VOTERS, [first, { counts: [4, 1, 10, 10], answered: 10 }]), [VOTES, `* ${DOWN}`]);
  assert.deepEqual(linesOf(VOTERS, [{ counts: [2, 1, 3, 10], answered: 10 }]), [ITSELF, `* ${DOWN}`]);
  assert.deepEqual(linesOf(VOTERS, [{ counts: [0, 0, 10, 10], answered: 10 }]), [VOTES, REFUSES]);
});

test('a right choice is never called the mistake, even if everybody has left it out', () => {
  const votes = [{ counts: [0, 2, 0], answered: 2 }];
  assert.deepEqual(linesOf(own('AC', ['One.', 'Two.', 'Three.']), votes), ['A: One.', 'C: Three.', '* B: Two.']);
});

test('yes and no share one reason, which is the author’s if there is one', () => {
  const choices = ['yes', 'no'].map((id) => ({ id, is_right: id === 'no', reason: DOWN }));
  const votes = [{ counts: [7, 3], answered: 10 }];
  assert.deepEqual(linesOf({ kind: 'yes-no', choices }, votes), [DOWN]);
  assert.deepEqual(linesOf({ kind: 'yes-no', choices, because: 'No copy is left.' }, votes), ['No copy is left.']);
});

test('a lecturer’s reasons have their letters, and that of the most popular wrong choice is never left out', () => {
  const question = own('ACD', ['One.', 'Two.', 'Three.', 'Three.', 'Five.']);
  const votes = [{ counts: [10, 2, 10, 10, 5], answered: 10 }];
  assert.deepEqual(linesOf(question, votes), ['A: One.', 'C, D: Three.', 'B: Two.', '* E: Five.']);
  assert.deepEqual(linesOf(question, votes, 10), ['A: One.', 'C, D: Three.', '* E: Five.']);
  assert.deepEqual(linesOf(question, [], 10), ['A: One.', 'C, D: Three.', 'B: Two.']);
});

test('a single reason needs no letters, and a missing one no line', () => {
  assert.deepEqual(linesOf(own('B', ['So.', 'So.'])), ['So.']);
  assert.deepEqual(linesOf(own('B', ['', ''])), []);
  assert.deepEqual(linesOf(own('B', ['', 'So.', '']), [{ counts: [5, 1, 0] }]), ['B: So.']);
});

test('a student reads the reason for their own mistake, or else the most telling one', () => {
  const reasonAfter = (chosen, question = VOTERS) => {
    const quiz = new Quiz(question);
    for (const id of chosen) quiz.toggle(id);
    quiz.check();
    return quiz.reason(ENGLISH);
  };
  assert.equal(reasonAfter([]), VOTES);
  assert.equal(reasonAfter(['n3', 'n4']), VOTES);
  assert.equal(reasonAfter(['n4']), ITSELF);
  assert.equal(reasonAfter(['n3', 'n4'], { ...VOTERS, because: 'Logs decide.' }), 'Logs decide.');
  assert.equal(reasonAfter(['n2'], { ...VOTERS, because: 'Logs decide.' }), `Logs decide. ${REFUSES}`);
});
