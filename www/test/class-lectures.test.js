// The two 75-minute lectures keep the schedule and the instructions that their speaker notes give.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { loadLecture } from '../teaching/lecture/load-lecture.js';
import { wasm } from './packages.js';

/** The estimate that docs/teaching.md describes. */
const SECONDS = { scene: 20, slide: 180, question: 150, experiment: 300 };
const EXPERIMENT = 'Experiment: ';

const read = (path) => readFileSync(path, 'utf8');

/** One page for a slide, or one for each scene of a story. */
function pagesOf({ title, slide, note, text }) {
  if (slide) return [{ note, seconds: title.startsWith(EXPERIMENT) ? SECONDS.experiment : SECONDS.slide }];

  const { scenes, lines } = wasm.read_outline(text);
  return scenes.map(({ line, notes }, at) => {
    const asks = lines.slice(line, scenes[at + 1]?.line).some(({ kind }) => kind === 'ask');
    return { note: notes.join(' '), asks, seconds: SECONDS.scene + (asks ? SECONDS.question : 0) };
  });
}

function scheduleOf(parts) {
  const pages = [];
  let elapsed = 0;
  for (const part of parts) {
    for (const [at, page] of pagesOf(part).entries()) {
      pages.push({ ...page, minute: elapsed / 60, startsPart: at === 0 });
      elapsed += page.seconds;
    }
  }
  return { pages, length: elapsed / 60 };
}

/** The manual's instructions for an experiment, which tests/e2e/classics.spec.js follows in a browser. */
function instructionsFor(title) {
  const paragraph = read('docs/experiments.md')
    .split('\n\n')
    .find((each) => each.includes(`. ${title}.**`));
  assert.ok(paragraph, `docs/experiments.md has no experiment “${title}”`);
  return paragraph.split('.**')[1].replaceAll('\n', ' ');
}

for (const name of ['how_raft_works', 'building_on_raft']) {
  const text = read(`www/teaching/lecture/lectures/${name}.toml`);
  const { parts } = await loadLecture(text, wasm, async (story) => read(`www/scenarios/${story}.toml`));
  const { pages, length } = scheduleOf(parts);

  test(`${name} fills 75 minutes, and each part's first note says when it starts`, () => {
    assert.ok(Math.abs(length - 75) <= 2, `${length} minutes`);
    for (const { note, minute } of pages.filter(({ startsPart }) => startsPart)) {
      assert.match(note, new RegExp(`^Minute ${Math.round(minute)}\\. `));
    }
  });

  test(`${name} has a question about every ten minutes, and the notes announce each`, () => {
    const questions = pages.filter(({ asks }) => asks);
    for (const [at, { note }] of questions.entries()) {
      assert.match(note, new RegExp(`^Question ${at + 1} of ${questions.length}: `));
    }
    const times = [0, ...questions.map(({ minute }) => minute), length];
    const gaps = times.slice(1).map((time, at) => time - times[at]);
    assert.ok(Math.max(...gaps) < 15, `minutes between questions: ${gaps}`);
  });

  test(`${name} poses and answers two experiments, with the manual's clicks and captions`, () => {
    const experiments = parts.filter(({ title }) => title.startsWith(EXPERIMENT));
    assert.equal(experiments.length, 2);
    for (const { title, note, answer } of experiments) {
      assert.ok(answer, `${title} has no answer`);
      const instructions = instructionsFor(title.replace(EXPERIMENT, ''));
      const steps = note.match(/^\d\. .*/gm).join(' ');
      const clicks = [...instructions.matchAll(/\*(.+?)\*/g)].map(([, label]) => label.replace(/[()]/g, '\\$&'));
      assert.match(steps, new RegExp(clicks.join('.+')));
      for (const [, caption] of steps.matchAll(/“(.+?)”/g)) assert.ok(instructions.includes(caption), caption);
    }
  });
}
