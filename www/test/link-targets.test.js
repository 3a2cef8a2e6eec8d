// Links keep their meaning when stories, lessons and exercises change.
// docs/teaching/authoring.md has the rules for authors.

import assert from 'node:assert/strict';
import { appendFile, cp, mkdir, mkdtemp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { readLessons } from '../../tools/lessons/lesson-files.mjs';
import { loadExercises } from '../../tools/lessons/exercises.mjs';
import { ruleListsOf } from '../../tools/lessons/lesson-end.mjs';
import { recordStories } from '../../tools/bundle/recordings.mjs';
import { parseResult } from '../teaching/course/exam.js';
import { rightAnswers } from '../teaching/course/progress.js';
import { findScene } from '../core/model/scene-ids.js';
import { useStorage } from './fake-storage.js';
import * as targets from './link-targets.js';
import { releasedFiles } from './released-files.js';
import { applyPart, wasm } from './packages.js';

/** What has come since the last release. */
const GOLDEN = 'tests/golden/link-targets.txt';

const exercises = await loadExercises('www/pkg/fast/fast_bg.wasm');
const stories = await targets.storyTargets('www');
const lessons = await targets.lessonTargets('www', 'www/teaching/course/lessons');

const folders = [];
after(() => Promise.all(folders.map((folder) => rm(folder, { recursive: true }))));

async function makeFolder() {
  const folder = await mkdtemp(join(tmpdir(), 'link-targets-'));
  folders.push(folder);
  return folder;
}

test('whatever a link could ever name means the same today', async () => {
  const texts = [...releasedFiles('link-targets.txt').map(({ text }) => text), await readFile(GOLDEN, 'utf8')];
  const recorded = texts.flatMap(targets.parseTargets);
  const others = [...(await targets.lectureTargets('www')), ...targets.exerciseTargets(exercises)];
  const current = [...stories, ...lessons, ...others];
  assert.deepEqual(targets.findChanges(recorded, current), []);

  const known = new Set(recorded.map(([name]) => name));
  const added = targets.writeTargets(current.filter(([name]) => !known.has(name)));
  if (process.env.ACCEPT_GOLDEN) await appendFile(GOLDEN, added);
  else assert.equal(added, '', 'these are new; record them: ACCEPT_GOLDEN=1 node --test www/test/link-targets.test.js');
});

test('a story can get scenes and other words, but only in a way that keeps its numbers', async () => {
  const original = await readFile('www/scenarios/election.toml', 'utf8');
  const before = stories.filter(([name]) => name.split(' ')[1] === 'election');
  const folder = await makeFolder();
  await mkdir(join(folder, 'scenarios'));
  await mkdir(join(folder, 'pkg'));
  for (const name of ['pkg/raft', 'pkg/fast']) await symlink(resolve('www', name), join(folder, name));
  const changesOf = async (text) => {
    await writeFile(join(folder, 'scenarios/election.toml'), text);
    await recordStories(folder);
    return targets.findChanges(before, await targets.storyTargets(folder)).join('\n');
  };
  const { scenes } = wasm.read_outline(original);
  const positionOf = (all, id) =>
    findScene(
      all.map(({ name }) => name),
      id,
    );
  const third = `say "${scenes[positionOf(scenes, '3') - 1].sentence}"`;

  assert.match(await changesOf(original.replace(third, `say "New."\n${third}`)), /“scene election 3”.*say 2a/);
  assert.match(
    await changesOf(original.replace(third, `${third}\ncrash n5`).replace(/^expect .*\n/gm, '')),
    /election 3”/,
  );
  const edited = original.replace(third, 'say 2z "New."\nsay "Other words."');
  assert.equal(await changesOf(edited), '');

  const now = wasm.read_outline(edited).scenes;
  assert.equal(now[positionOf(now, '3') - 1].sentence, 'Other words.');
  const sentencesOf = (part) => wasm.read_outline(applyPart(edited, part)).scenes.map(({ sentence }) => sentence);
  const all = sentencesOf({});
  assert.deepEqual(
    sentencesOf({ say: { 3: 'Mine.' } }),
    all.map((each) => each.replace('Other words.', 'Mine.')),
  );
  assert.deepEqual(
    sentencesOf({ skip: ['2z', 3] }),
    all.filter((each) => !['New.', 'Other words.'].includes(each)),
  );
});

test('lessons can be added, moved and rewritten, and progress and results still mean the same', async () => {
  const folder = await makeFolder();
  const [first, ...rest] = await readLessons();
  const exam = rest.find(({ rules }) => rules);
  const pathOf = ({ number, name }) => join(folder, `${String(number).padStart(2, '0')}-${name}.md`);
  await cp('www/teaching/course/lessons', folder, { recursive: true });
  const edit = async (old, text) => writeFile(pathOf(exam), (await readFile(pathOf(exam), 'utf8')).replace(old, text));
  const changes = async (renamed = {}) =>
    targets.findChanges(lessons, await targets.lessonTargets('www', folder), renamed).join('\n');

  await rename(pathOf(first), join(folder, '00-new.md'));
  assert.match(await changes(), new RegExp(`“lesson ${first.name}” is gone. Keep the name`));
  await cp(join(folder, '00-new.md'), join(folder, `99-${first.name}.md`));
  await edit(/^## /m, '> A new first question?\n>\n> - [x] Yes. It is.\n\n## ');
  assert.equal(await changes(), '');

  const [question, dropped] = exam.questions;
  await edit(`> ${question.slice(0, 20)}`, `> Now: ${question.slice(0, 20)}`);
  assert.match(await changes(), /is gone. Add its name to www\/teaching\/course\/renamed-questions.js/);
  const renamed = { [exam.name]: { 'question-1': question, [question]: `Now: ${question}`, [dropped]: '' } };
  assert.equal(await changes(renamed), '');
  useStorage({ 'raft-playground.lessons': JSON.stringify({ [exam.name]: { right: ['question-1', dropped] } }) });
  assert.deepEqual(rightAnswers(exam.name, renamed), new Set([`Now: ${question}`]));

  const lists = ruleListsOf(exam);
  const rules = lists[lists.length - 1];
  await edit('\nrules:', '\nrules:\n  - A new rule');
  assert.match(await changes(renamed), /“exam \d+” has changed. Keep this list/);
  await edit('\nrules:', `\nrules_${lists.length}:${exam.rules?.replace(/^\n?/, '\n')}\nrules:`);
  assert.equal(await changes(renamed), '');
  const now = (await readLessons('en', folder)).flatMap(ruleListsOf);
  const answers = rules.map((_, at) => at === 0);
  assert.deepEqual(parseResult(`#result=${answers.map(Number).join('')}&format=${lists.length}`, now), {
    rules,
    answers,
  });
});

test('a generator that makes other exercises is noticed', () => {
  const other = { ...exercises, 'legal-log-1': exercises['legal-log-1'].with(-1, exercises['legal-log-1'][0]) };
  const [before, now] = [exercises, other].map(targets.exerciseTargets);
  assert.match(targets.findChanges(before, now)[0], /“exercises legal-log 1” has changed. Keep the generator/);
});
