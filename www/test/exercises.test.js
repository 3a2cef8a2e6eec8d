// The files with the exercises of the lessons.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { editions } from '../../tools/lessons/book.mjs';
import { readLessons } from '../../tools/lessons/lesson-files.mjs';
import { COUNT, KINDS, LEVELS, loadExercises } from '../../tools/lessons/exercises.mjs';
import { exercisesHtml, parsePractice } from '../../tools/lessons/lesson-end.mjs';
import { translateExercise } from '../../tools/lessons/translate-exercise.mjs';
import { loadSimulation } from '../../tools/shared/simulation.mjs';
import { extract } from '../../tools/translations/extractors/exercises.mjs';
import { isTranslated } from './translated.js';

const WASM = 'www/pkg/fast/fast_bg.wasm';
const generated = await loadExercises(WASM);
const simulation = await loadSimulation(WASM);

test('each file has exercises with right and wrong choices', () => {
  const read = (file) => JSON.parse(readFileSync(`dist/learn/exercises/${file}`, 'utf8'));
  const files = readdirSync('dist/learn/exercises', { recursive: true }).filter((name) => name.endsWith('.json'));
  assert.equal(files.length, Object.keys(KINDS).length * LEVELS.length * editions.length);
  for (const file of files) {
    const questions = read(file);
    assert.equal(questions.length, COUNT, file);
    for (const { text, choices } of questions) {
      assert.deepEqual(new Set(choices.map(({ is_right }) => is_right)), new Set([true, false]), `${file}: ${text}`);
    }
  }
});

test('in English, a keyed question is the same as the exercise', () => {
  for (const kind of Object.keys(KINDS)) {
    for (const level of LEVELS) {
      const translated = translateExercise(simulation.keyed_question(kind, 1, level), 'en');
      assert.deepEqual(translated, simulation.exercise(kind, 1, level).question);
    }
  }
});

test('the catalog has a key for each text with words, and placeholders for its values', () => {
  const catalog = new Map(extract().map(({ key, english }) => [key, english]));
  const messages = Object.values(generated)
    .flat()
    .flatMap(({ text, events, requests, choices }) =>
      [text, events, requests.map(({ answer }) => answer), choices.map(({ id, reason }) => [id, reason])].flat(3),
    );
  for (const { key, values, english } of messages) {
    if (key === undefined) {
      assert.doesNotMatch(english, /[a-z]{2}/i);
      continue;
    }
    assert.ok(catalog.has(key), key);
    const placeholders = new Set(catalog.get(key).match(/(?<=\{)[^}]*/g));
    assert.deepEqual(placeholders, new Set(Object.keys(values)), key);
  }
});

test('each language joins lists and sentences in its own way, and an untranslated message stays English', () => {
  const text = [
    { key: 'event.crash.several', values: { servers: { list: ['n1', 'n2', 'n3'] } }, english: 'n1, n2 and n3 crash.' },
    { key: 'untranslated', values: {}, english: 'What now?' },
  ];
  const textIn = (tag) => translateExercise({ text, events: [], requests: [], choices: [] }, tag).text;
  if (isTranslated('de', 'exercises', 'names')) assert.equal(textIn('de'), 'n1, n2 und n3 stürzen ab. What now?');
  if (isTranslated('zh-Hans', 'exercises', 'names')) assert.equal(textIn('zh-Hans'), 'n1、n2 和 n3 崩溃。What now?');
});

test('each lesson ends with three exercises, which no other lesson has', async () => {
  const lessons = await readLessons();
  const exercises = lessons.flatMap(({ name, practice }) => {
    const own = parsePractice(practice);
    assert.equal(own.length, 3, name);
    return own;
  });
  assert.equal(new Set(exercises.map((exercise) => Object.values(exercise).join(' '))).size, exercises.length);
});

test('a lesson cannot have an exercise to which no link leads', () => {
  assert.throws(
    () => exercisesHtml('coexist 1 2', { 'coexist-1': [{}] }, editions[0]),
    /Unknown exercise "coexist 1 2"/,
  );
});

test('an exercise in which logs do not matter shows only the servers and their roles', () => {
  const html = exercisesHtml('make-it-happen 1 1', generated, editions[0]);
  assert.match(html, /<b>n1<\/b> leads term 1/);
  assert.doesNotMatch(html, /<table/);
});
