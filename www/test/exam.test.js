// The result of the exam in a link.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resultTexts } from '../../tools/lessons/book.mjs';
import { readLessons } from '../../tools/lessons/lesson-files.mjs';
import { parsePractice, parseRules } from '../../tools/lessons/lesson-end.mjs';
import { parseResult, resultHash, summaryHtml } from '../course/exam.js';
import { resultOf, saveProgress } from '../course/progress.js';
import { texts } from '../course/texts/en/book.js';
import { useStorage } from './fake-storage.js';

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
  const html = summaryHtml(['One vote', 'A <majority>'], [true, false], resultTexts(texts).exam);
  assert.match(html, /1 of 2 right/);
  assert.match(html, /Rules mastered<\/h3><ul><li>One vote<\/li>/);
  assert.match(html, /Rules to practice<\/h3><ul><li>A &lt;majority&gt;<\/li>/);
  assert.doesNotMatch(summaryHtml(['One vote'], [true], resultTexts(texts).exam), /to practice/);
  assert.doesNotMatch(summaryHtml(['One vote'], [undefined], resultTexts(texts).exam), /One vote/, 'not yet tried');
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
