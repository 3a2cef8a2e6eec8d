// What the exam counts, and its result in a link.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listQuestions } from '../../tools/lessons/book.mjs';
import { readLessons } from '../../tools/lessons/lesson-files.mjs';
import { parsePractice, parseRules } from '../../tools/lessons/lesson-end.mjs';
import { parseResult, resultHash, summaryHtml } from '../teaching/course/exam.js';
import { FirstAnswers } from '../teaching/course/first-answers.js';
import { currentName, resultOf, saveProgress } from '../teaching/course/progress.js';
import { resultTexts } from '../teaching/course/texts/results.js';
import { useStorage } from './fake-storage.js';
import { releasedFiles } from './released-files.js';

test('a link has one answer for each question', () => {
  const answers = [true, false, true];
  const rules = ['a', 'b', 'c'];
  assert.equal(resultHash(answers, 1), '#result=101&format=1');
  assert.deepEqual(parseResult('#result=101&format=1', [rules]), { rules, answers });
  assert.equal(parseResult('#result=1010&format=2', [rules]), 'newer');
  for (const wrong of [
    '#result=',
    '#result=10',
    '#result=1010',
    '#result=12x',
    '#result',
    '#101',
    '#result=101&format=x',
  ]) {
    assert.equal(parseResult(wrong, [rules]), 'invalid', wrong);
  }
});

test('the summary separates the rules', () => {
  const html = summaryHtml(['One vote', 'A <majority>'], [true, false], resultTexts('en').exam);
  assert.match(html, /1 of 2 right/);
  assert.match(html, /Rules mastered<\/h3><ul><li>One vote<\/li>/);
  assert.match(html, /Rules to practice<\/h3><ul><li>A &lt;majority&gt;<\/li>/);
  assert.doesNotMatch(summaryHtml(['One vote'], [true], resultTexts('en').exam), /to practice/);
  assert.doesNotMatch(summaryHtml(['One vote'], [undefined], resultTexts('en').exam), /One vote/, 'not yet tried');
  assert.match(summaryHtml(['a', 'b'], [false, undefined], resultTexts('en').exam), /0 of 2 right.* 1 unanswered/);
});

test('each question of the exam is about one rule', async () => {
  const exams = (await readLessons()).filter(({ rules }) => rules);
  assert.equal(exams.length, 1);
  const [{ text, rules, practice }] = exams;
  const questions = (text.match(/^> - \[x\]/gm)?.length ?? 0) + parsePractice(practice).length;
  assert.equal(new Set(parseRules(rules)).size, questions);
});

test('a task is no question, and an exam with all answers right is done', () => {
  useStorage();
  const after = (...right) => {
    saveProgress('exam', () => ({ isDone: false, right }));
    return resultOf('exam', 2, ['Do it.']);
  };
  assert.deepEqual(after('Why?', 'Do it.'), { right: 1, isSolved: true, isDone: false });
  assert.deepEqual(after('Why?', 'How?'), { right: 2, isSolved: false, isDone: true });
});

/** What each load of the exam's page makes. */
const openExam = () => new FirstAnswers(['Why?', 'How?', 'broken-rule 2 7']);

test('only the first answer counts, also after a reload or in another tab', () => {
  useStorage();
  const exam = openExam();
  const otherTab = openExam();
  exam.record(0, false);
  exam.record(1, true);
  for (const page of [exam, otherTab, openExam()]) {
    page.record(0, true);
    page.record(1, false);
    assert.deepEqual(page.read(), [false, true, undefined]);
  }
  assert.equal(resultOf('exam', 3, []).right, 1);
});

test('starting again clears the answers, but neither the task nor the other lessons', () => {
  useStorage();
  saveProgress('election', () => ({ isDone: true, right: ['Why?'] }));
  saveProgress('exam', () => ({ isDone: false, right: ['Do it.', 'How?'], wrong: ['Why?'] }));
  const exam = openExam();
  exam.startAgain();
  assert.deepEqual(openExam().read(), [undefined, undefined, undefined]);
  exam.record(0, true);
  assert.deepEqual(resultOf('exam', 3, ['Do it.']), { right: 1, isSolved: true, isDone: false });
  assert.equal(resultOf('election', 1, []).right, 1);
});

test('each attempt can be restored, also after a reload, and restoring keeps the current one', () => {
  useStorage();
  saveProgress('exam', () => ({ isDone: false, right: ['Do it.', 'How?'], wrong: ['Why?'] }));
  openExam().startAgain();
  openExam().startAgain();
  openExam().record(0, true);
  openExam().startAgain();
  openExam().record(2, false);

  const exam = openExam();
  const [first] = exam.attempts;
  // The second tab's list is out of date.
  for (const tab of [exam, openExam()]) tab.continueAttempt(first);
  assert.deepEqual(exam.read(), [false, true, undefined]);
  assert.deepEqual(
    exam.attempts.map((attempt) => exam.read(attempt)),
    [
      [true, undefined, undefined],
      [undefined, undefined, false],
    ],
  );
  assert.equal(resultOf('exam', 3, ['Do it.']).isSolved, true);
});

test('answers that a full storage refused are stored later, beside those of another tab', () => {
  const storage = useStorage();
  const exam = openExam();
  storage.room = 0;
  exam.record(0, true);
  assert.equal(exam.isSaved, false);
  storage.room = Infinity;
  openExam().record(1, false);
  exam.record(2, true);
  assert.equal(exam.isSaved, true);
  assert.deepEqual(openExam().read(), [true, false, true]);
});

test('first answers count until the reload if the storage is full or newer', () => {
  const newer = '{"format":2,"value":"?"}';
  for (const makeStorage of [() => (useStorage().room = 0), () => useStorage({ 'raft-playground.lessons': newer })]) {
    makeStorage();
    const exam = openExam();
    exam.record(0, false);
    exam.record(0, true);
    exam.record(1, true);
    assert.deepEqual(exam.read(), [false, true, undefined]);
    exam.startAgain();
    assert.deepEqual(exam.read(), [undefined, undefined, undefined]);
    exam.continueAttempt(exam.attempts[0]);
    assert.deepEqual(exam.read(), [false, true, undefined]);
  }
  assert.equal(localStorage.getItem('raft-playground.lessons'), newer);
});

for (const { release, text } of releasedFiles('storage.json')) {
  const { storage, meant } = JSON.parse(text);
  if (!meant.right?.exam) continue;
  test(`${release}: the stored answers to the exam stay right until the reader starts again`, async () => {
    useStorage(storage);
    const lesson = (await readLessons()).find(({ rules }) => rules);
    const questions = await listQuestions('www', lesson);
    const stored = meant.right.exam.map((name) => currentName('exam', name));
    const expected = questions.map((name) => stored.includes(name));
    assert.ok(expected.includes(true));
    const exam = new FirstAnswers(questions);
    for (const at of questions.keys()) exam.record(at, false);
    assert.deepEqual(exam.read(), expected);
    exam.startAgain();
    assert.deepEqual(new Set(exam.read()), new Set([undefined]));
  });
}
