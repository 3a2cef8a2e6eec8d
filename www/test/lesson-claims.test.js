// The claims of the lessons that no figure asserts. Each is a scenario in tests/lesson-claims/, whose first line quotes
// its lesson.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { oneLine, readLessons } from '../../tools/lessons/lesson-files.mjs';
import { play } from './packages.js';

const FOLDER = 'tests/lesson-claims';
const lessons = await readLessons();

for (const file of readdirSync(FOLDER)) {
  const text = readFileSync(`${FOLDER}/${file}`, 'utf8');
  const [, name, claim] =
    /^# ([\w-]+): (.+)/.exec(text) ?? assert.fail(`${file} must begin with “# lesson: its words”.`);
  test(`${file}: ${claim}`, () => {
    const lesson = lessons.find((each) => each.name === name);
    assert.ok(oneLine(lesson?.text ?? '').includes(claim), `The lesson ${name} no longer says this.`);
    assert.equal(play(text), undefined);
  });
}
