// A current translation of a lesson has the structure of the original, and any other yields to the English.

import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { ruleListsOf } from '../../tools/lessons/lesson-end.mjs';
import { figuresOf, readLessons } from '../../tools/lessons/lesson-files.mjs';
import { sectionsOfLesson } from '../../tools/lessons/lesson-sections.mjs';
import { lessonStatuses, startLesson } from '../../tools/lessons/lesson-translations.mjs';
import { TRANSLATIONS } from '../../tools/shared/languages.mjs';

/** What a translator does with the line that the report gives. */
async function markCurrent({ path, checksum }) {
  const source = await readFile(path, 'utf8');
  await writeFile(path, source.replace(/^translates:.*\n/m, '').replace('---\n', `---\ntranslates: ${checksum}\n`));
}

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

for (const tag of TRANSLATIONS) {
  test(`${tag}: the same lessons, figures, questions and right answers`, async () => {
    const lessons = await readLessons(tag);
    for (const [at, original] of originals.entries())
      assert.deepEqual(shapeOf(lessons[at]), shapeOf(original), lessons[at].file);
  });
}

const ORIGINAL = `---
title: Votes
opener: election
rules:
  - One vote
---

See [a story](../?story=election) and [the manual](../docs/a.html).

## One vote each
`;

/** A course of one lesson, whose Chinese translation has been started. */
async function startCourse(context) {
  const root = await mkdtemp(join(tmpdir(), 'lessons-'));
  context.after(() => rm(root, { recursive: true }));
  const edit = async (path, from, to) => writeFile(path, (await readFile(path, 'utf8')).replace(from, to));
  const statusOf = async () => (await lessonStatuses('zh-Hans', root))[0];
  const shown = async () => (await readLessons('zh-Hans', root))[0];
  await writeFile(join(root, '01-votes.md'), ORIGINAL);
  const missing = await statusOf();
  await startLesson(missing, 'zh-Hans');
  return { missing, edit, statusOf, shown };
}

test('a lesson is English until its translation is marked, and again once the English words change', async (context) => {
  const { missing, edit, statusOf, shown } = await startCourse(context);
  const { path, originalPath } = missing;
  assert.equal(missing.status, 'missing');
  assert.match(await readFile(path, 'utf8'), /^---\ntitle: Votes\nrules:\n {2}- One vote\n---\n/);

  await edit(path, 'Votes', '选票');
  assert.equal((await shown()).tag, 'en');
  await markCurrent(await statusOf());
  assert.partialDeepStrictEqual(await shown(), { tag: 'zh-Hans', title: '选票', opener: 'election' });

  await edit(originalPath, ' and ', '\nand ');
  await edit(originalPath, 'opener: election', 'opener: gap');
  assert.equal((await statusOf()).status, 'current');

  await edit(originalPath, 'See', 'Watch');
  assert.equal((await statusOf()).status, 'stale');
  const english = await shown();
  assert.partialDeepStrictEqual(english, { tag: 'en', title: 'Votes' });
  assert.deepEqual(english.text.match(/\(.*?\)/g), ['(../../?story=election&lang=zh-Hans)', '(../../docs/a.html)']);

  await markCurrent(await statusOf());
  assert.equal((await statusOf()).status, 'current');
});

test('a lesson counts as an editor on Windows saves it', async (context) => {
  const { missing, shown } = await startCourse(context);
  await markCurrent(missing);
  const expected = await shown();
  await writeFile(missing.path, `\ufeff${(await readFile(missing.path, 'utf8')).replaceAll('\n', '\r\n')}`);
  assert.deepEqual(await shown(), expected);
});

test('a Chinese heading has the anchor of its original, and short Chinese terms count', async (context) => {
  const { missing, edit, shown } = await startCourse(context);
  await edit(missing.path, 'One vote each\n', '每台 1 票\n\n*任期*和 *f*。\n\n> **选举安全性**。至多一个。\n');
  await markCurrent(missing);
  const [, { href, introduced }] = sectionsOfLesson({ ...(await shown()), rules: undefined });
  assert.equal(href, 'votes.html#one-vote-each');
  assert.deepEqual(introduced, ['任期', '选举安全性']);
});
