// Each translation of the lessons says the same as the original.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { editions } from '../../tools/lessons/book.mjs';
import { figuresOf, readLessons } from '../../tools/lessons/lesson-files.mjs';
import { ruleListsOf } from '../../tools/lessons/lesson-end.mjs';

/**
 * What must be equal in all languages.
 *
 * @param {import('../../tools/lessons/book.mjs').Lesson} lesson
 */
const shapeOf = (lesson) => ({
  headings: lesson.text.match(/^## /gm)?.length,
  figures: figuresOf(lesson.text),
  rules: ruleListsOf(lesson).map((rules) => rules.length),
  // An empty line of the quotation separates a question and its choices.
  questions: [...lesson.text.matchAll(/^>\n((?:^>.*\n)+)/gm)].map(([, choices]) => choices.match(/\[[ x]\]/g)),
});

const originals = await readLessons();

for (const { tag } of editions.filter((edition) => edition.tag !== 'en')) {
  test(`${tag}: the same lessons, figures, questions and right answers`, async () => {
    const lessons = await readLessons(tag);
    const names = originals.map(({ name }) => name);
    assert.deepEqual(
      lessons.map(({ name }) => name),
      names,
    );
    for (const [at, name] of names.entries()) assert.deepEqual(shapeOf(lessons[at]), shapeOf(originals[at]), name);
  });
}
