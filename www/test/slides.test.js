// Slides and removed questions in a lecture file, as the editor writes them and as the page reads them.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { withInlineCode } from '../teaching/lecture/inline-code.js';
import { writeLecture } from '../teaching/lecture/lecture-file.js';
import { loadLecture } from '../teaching/lecture/load-lecture.js';
import { isTooLong, newSlide } from '../teaching/lecture/slide-editor.js';
import { storyQuestions } from '../teaching/lecture/story-question-editor.js';
import { wasm } from './packages.js';

const readStory = (name) => readFileSync(new URL(`../scenarios/${name}.toml`, import.meta.url), 'utf8');
const storyPart = (scenario, changes = {}) => ({ scenario, skip: [], say: {}, note: {}, ...changes });
const slidePart = (text, more = {}) => ({ ...newSlide('en'), slide: { text, note: '', ...more } });
const write = (...part) => writeLecture({ title: 'T', subtitle: '', end: '', part });
const load = (...parts) => loadLecture(write(...parts), wasm, async (name) => readStory(name));

test('a lecture gets the oldest format that it needs', () => {
  const story = storyPart('partition', { skip: [2, '7a'], say: { 1: 'Hello.' } });
  const head = 'title = "T"\nsubtitle = ""\nend = ""\n\n[[part]]\nscenario = "partition"\nskip = [2, "7a"]\n';
  assert.equal(write(story), `format = 1\n${head}say.1 = "Hello."\n`);
  assert.equal(
    write({ ...story, skip_questions: ['4'] }),
    `format = 1\n${head}skip_questions = [4]\nsay.1 = "Hello."\n`,
  );
  assert.match(write(story, newSlide('en')), /^format = 2\n/);
  assert.match(write(story, slidePart('', { diagram: 'roles' })), /^format = 3\n/);
  assert.match(write(story, slidePart('', { answer: 'Yes.' })), /^format = 3\n/);
});

test('any text of a slide survives saving', () => {
  const typed = "- a \"b\" \\ ''' “c” <i>d</i>\n[[part]]\n# \0\x7f\u00a0😀";
  for (const part of [
    slidePart(typed, { note: typed, answer: typed }),
    slidePart(''),
    slidePart('', { diagram: 'rpcs' }),
  ]) {
    assert.deepEqual(wasm.read_lecture(write(part)).part, [part]);
  }
});

test('the editor warns of exactly the slides that the title page warns of', async () => {
  const texts = ['x\n'.repeat(12).trim(), 'x\n'.repeat(13).trim(), '😀'.repeat(800), '😀'.repeat(801)];
  const lectures = await Promise.all(texts.map((text) => load(slidePart(text))));
  const expected = [false, true, false, true];
  assert.deepEqual(texts.map(isTooLong), expected);
  assert.deepEqual(
    lectures.map(({ warnings }) => warnings.length > 0),
    expected,
  );
});

test('the editor ticks exactly the questions of a story that the lecture asks', async () => {
  const outline = wasm.read_outline(readStory('figure_8_overwritten'));
  const asking = storyQuestions(storyPart(''), outline).map(({ scene }) => scene);
  assert.equal(asking.length, outline.questions.length);
  const skips = outline.scenes.map(({ id }) => ({ skip: [id] }));
  const removals = asking.map((id) => ({ skip_questions: [id] }));
  for (const changes of [...skips, ...removals]) {
    const part = storyPart('figure_8_overwritten', changes);
    const { parts } = await load(part);
    const ticked = storyQuestions(part, outline).filter(({ isAsked }) => isAsked);
    assert.deepEqual(
      wasm.read_outline(parts[0].text).questions,
      ticked.map(({ text }) => text),
      JSON.stringify(changes),
    );
  }
});

test('a link to a scene of a shortened story has the number that the whole story gives it', async () => {
  const { parts } = await load(storyPart('election', { skip: [1, 3] }));
  assert.equal(parts[0].story, 'election');
  assert.deepEqual(parts[0].scene_ids.slice(0, 2), ['2', '4']);
});

test('only a pair of backticks makes code', () => {
  const describe = (piece) => (typeof piece === 'string' ? piece : { code: piece.values[0] });
  assert.deepEqual(withInlineCode('`<b>` or `` alone').map(describe), ['', { code: '<b>' }, ' or `` alone']);
  assert.deepEqual(withInlineCode('a `x`, b ` c').map(describe), ['a ', { code: 'x' }, ', b ` c']);
});
