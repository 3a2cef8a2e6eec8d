// Lecture files: what they contain, what is refused, and the scenarios that result.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { LECTURES } from '../core/model/lectures.js';
import { writeLecture } from '../teaching/lecture/lecture-file.js';
import { isNewerLecture, loadLecture } from '../teaching/lecture/load-lecture.js';
import { copyQuestion } from '../teaching/lecture/question-editor.js';
import { applyPart, wasm } from './packages.js';

/** @param {string} path */
const read = (path) => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');

test('the shipped lectures consist of slides, and of scenarios that are told in scenes', () => {
  const files = Object.keys(LECTURES).map((name) => `${name}.toml`);
  assert.deepEqual(readdirSync(new URL('../teaching/lecture/lectures', import.meta.url)).sort(), files.sort());
  for (const [name, title] of Object.entries(LECTURES)) {
    const text = read(`teaching/lecture/lectures/${name}.toml`);
    assert.equal(wasm.read_lecture(text).title, title);
    assert.ok(wasm.is_lecture(text), name);
    const stories = wasm.read_lecture(text).part.filter(({ slide }) => !slide);
    for (const { scenario, skip = [] } of stories) {
      const { scenes } = wasm.read_outline(read(`scenarios/${scenario}.toml`));
      assert.ok(scenes.length > skip.length, `${name}: ${scenario}`);
    }
  }
});

test('the first lecture teaches the election restriction before Figure 8, which relies on it', () => {
  const parts = wasm
    .read_lecture(read('teaching/lecture/lectures/ten_minutes.toml'))
    .part.map(({ scenario }) => scenario);
  assert.deepEqual(
    parts.filter((name) => /restriction|figure_8/.test(name)),
    ['election_restriction', 'figure_8_overwritten', 'figure_8_committed'],
  );
});

test('a short lecture fits into about ten minutes, at seven seconds for a scene or a line of a slide', async () => {
  for (const name of ['ten_minutes', 'in_practice']) {
    const { parts } = await load(read(`teaching/lecture/lectures/${name}.toml`));
    const minutes = (parts.flatMap(({ text, slide }) => slide ?? wasm.read_outline(text).scenes).length * 7) / 60;
    assert.ok(minutes <= 11, `${name} takes ${minutes} minutes: leave out scenes with \`skip\``);
  }
});

test('a part can leave out scenes, and say something else', () => {
  const text = read('scenarios/election.toml');
  const { scenes } = wasm.read_outline(text);
  const changed = applyPart(text, { skip: [2], say: { 3: 'My "own"\nsentence. \\o/' }, note: { 1: 'Welcome!' } });
  assert.deepEqual(
    wasm.read_outline(changed).scenes.map(({ sentence }) => sentence),
    [scenes[0].sentence, 'My "own" sentence. \\o/', ...scenes.slice(3).map(({ sentence }) => sentence)],
  );
  assert.deepEqual(wasm.read_outline(changed).scenes[0].notes, ['Welcome!']);
  // What happens in a scene that is left out still happens.
  const stepsOf = (/** @type {string} */ scenario) =>
    wasm.read_outline(scenario).lines.filter(({ kind }) => !['say', 'note', 'point'].includes(kind));
  assert.deepEqual(stepsOf(changed), stepsOf(text));
});

test('a lecture is the same after it was saved', () => {
  const lecture = wasm.read_lecture(`title = "T"\nend = "E"
    [[part]]\nscenario = "election"\nskip = [2]\nsay = { 3 = "Hello." }
    [[part]]\ntext = "script = 'say \\"x\\"'"`);
  assert.deepEqual(wasm.read_lecture(writeLecture(lecture)), lecture);
  assert.ok(wasm.is_lecture(writeLecture(lecture)));
  assert.match(writeLecture(lecture), /^format = 1\n/);
});

test('any text of a lecturer survives saving', () => {
  const typed = "a \"b\" \\ ''' \n\t\0\x7f 😀";
  const part = [{ scenario: 'x', title: typed, skip: [2, '2a'], say: { '1a': typed }, note: { 3: typed } }];
  const lecture = { title: typed, subtitle: '', end: 'half \ud83d', part };
  assert.deepEqual(wasm.read_lecture(writeLecture(lecture)), { ...lecture, end: 'half \ufffd' });
});

test('a wrong lecture is refused with a sentence', () => {
  for (const [text, expected] of [
    ['title = "T"', /has no part/],
    ['title = [5]\n[[part]]\nscenario = "x"', /`title` must be a string/],
    ['[[part]]', /Missing scenario in part 1 of this lecture/],
    ['[[part]]\nscenario = "../secret"', /Missing scenario .*: “..\/secret” is not a valid name/],
    ['[[part]]\nscenario = "x"\nskip = ["two"]', /`skip` in part 1/],
    ['[[part]]\nscenario = "x"\nsay = { two = "x" }', /`say` in part 1/],
    ['format = 4\nchapters = []', /^A newer version of this page wrote this lecture/],
    ['format = "new"\n[[part]]\nscenario = "x"', /`format` must be/],
    ['format = { a = 1 }\n[[part]]\nscenario = "x"', /`format` must be/],
    ['[[part]]\nscenario = { a = 1 }', /Missing scenario/],
    ['[[part]]\nscenario = "x"\nskip = { 1 = 2 }', /`skip` in part 1/],
    ['[[part]', /Cannot read line 1 of this lecture/],
    ['[[part]]\nscenario = "x"\n'.repeat(51), /too many parts \(51\)\. The limit is 50/],
  ]) {
    assert.throws(() => wasm.read_lecture(String(text)), { message: expected });
  }
});

const load = (text) => loadLecture(text, wasm, async (name) => read(`scenarios/${name}.toml`));

test('a lecture as people type it is the clean lecture', async () => {
  const clean = `title = "2024"
[[part]]
scenario = "leader_crash"
skip = [2]
say = { 3 = "Hello, you." }
[[part]]
text = """script = 'say "Mine."'"""
say = { 1 = "Yours." }`;
  const resultOf = ({ parts, ...rest }) => ({ ...rest, parts: parts.map(({ text }) => wasm.read_outline(text)) });
  const expected = resultOf(await load(clean));
  assert.deepEqual([expected.warnings, expected.parts[1].scenes[0].sentence], [[], 'Yours.']);
  for (const [from, to] of [
    ['\n', '\r'],
    [' = ', '\u00a0=\u00a0'],
    ['title = "2024"', '\ufeffformat = "1"\nTitle = 2024'],
    ['"leader_crash"', 'Leader-Crash'],
    ['"leader_crash"', '"leader_crash.toml"'],
    ['[2]', '["2"]'],
    ['"leader_crash"', '"ｌeader_crash."'],
    ['[2]', '2'],
    ['[2]', '0.2e1'],
    ['title =', 'format = true\ntitle ='],
    ['"leader_crash"', '"𝐥eader_crash"'],
    ['"Hello, you."', '“Hello, you.”'],
    ['say "Mine."', 'Say “Mine.” # mine'],
  ]) {
    assert.deepEqual(resultOf(await load(clean.replaceAll(from, to))), expected, to);
  }
});

test('a scenario that is not shipped is refused with its part', () =>
  assert.rejects(
    load('[[part]]\nscenario = "election"\n[[part]]\nscenario = "leader_crsh"'),
    /Part 2 uses the built-in story “leader_crsh”/,
  ));

test('a lecture with a misspelt key or a missing scene opens, and says so', async () => {
  const text = '[[part]]\nscenario = "election"\nnotes = { 1 = "Remember" }\nsay = { 40 = "No such scene" }';
  const { warnings } = await load(text);
  assert.equal(warnings.length, 2);
  assert.match(warnings[0], /^`notes` in part 1 is ignored: .*Did you mean `note`\?$/);
  assert.match(warnings[1], /^Scene 40 in `say` of part 1 is ignored: the story has scenes 1 to \d+\.$/);
});

test('a wrong story spoils only its part, and the title page says so', async () => {
  const { parts, warnings } = await load('[[part]]\ntext = "num_nodes = 99"\n[[part]]\nscenario = "election"');
  assert.deepEqual([parts[0].text, parts[1].story], ['num_nodes = 99', 'election']);
  assert.match(warnings.join('\n'), /^Error in the text of part 1, line 1, column 13: .*out of range.*$/);
});

test('a lecture is known as one, and as a newer one, even if it cannot be read', () => {
  assert.ok(wasm.is_lecture('title = [1 2]\n[[part]]\nscenario = "x"'));
  assert.deepEqual(
    ['format = 4', 'format = 3', 'format = 0', null].map((text) => isNewerLecture(text, wasm)),
    [true, false, false, false],
  );
});

test('a shipped or a stored lecture gets no warning', async () => {
  const shipped = Object.keys(LECTURES).map((name) => `teaching/lecture/lectures/${name}.toml`);
  for (const path of [...shipped, '../tests/released/ceef027/page/lecture.toml']) {
    assert.deepEqual((await load(read(path))).warnings, [], path);
  }
});

const rightLetters = ({ choices }) => choices.flatMap((choice) => (choice.is_right ? choice.id : [])).join('');

// src/addons/room/definitions_tests.rs gives the same files to the room server.
test('the page reads a lecture as the room server does', async () => {
  const { story, cases } = JSON.parse(read('test/lecture-files.json'));
  for (const { text, error, ...expected } of cases) {
    const loading = load(text.replaceAll('STORY', story));
    if (error) {
      await assert.rejects(loading, ({ message }) => message.includes(error), text);
      continue;
    }
    const { parts, ...rest } = await loading;
    const scriptOf = (part) => wasm.read_outline(part.text).lines.map((line) => line.text);
    const shown = parts.map((part, at) =>
      'story' in expected.parts[at]
        ? { story: part.story ?? null }
        : { title: part.title, script: scriptOf(part).join(' | ') },
    );
    const right = parts.flatMap((part) => part.questions ?? []).map(rightLetters);
    const defaults = { title: '', subtitle: '', end: '', right: [], warnings: [] };
    assert.deepEqual({ ...rest, parts: shown, right }, { ...defaults, ...expected }, text);
  }
});

test('the editor writes a question whose choices are letters so that it gets no warning', async () => {
  const typed = `[[part]]\nscenario = 'election'\n[[part.question]]\ntext = 'Who?'\nchoices = ['B', 'C', 'D']\n`;
  for (const right of [['B'], ['A', 'B'], ['B', 'C'], ['A', 'C']]) {
    const lecture = wasm.read_lecture(`${typed}right = ${JSON.stringify(right)}`);
    const { parts, warnings } = await load(writeLecture(lecture));
    assert.deepEqual(warnings, []);
    assert.equal(rightLetters(parts[0].questions[0]), right.join(''));
  }
});

test('a lecture can ask every question of the lessons, in both languages, and the editor writes it back as it was', async () => {
  for (const path of ['learn/questions.json', 'learn/de/questions.json']) {
    const originals = JSON.parse(read(`../dist/${path}`)).flatMap(({ questions }) => questions);
    assert.ok(originals.length > 15, path);
    const question = originals.map(copyQuestion);
    question[0].scene = '2';
    const part = { scenario: 'election', skip: [], say: {}, note: {}, question };
    const text = writeLecture({ title: '', subtitle: '', end: '', part: [part] });
    const { parts, warnings } = await load(text);
    assert.deepEqual(warnings, []);
    const asked = parts[0].questions.map(({ text, choices }) => ({
      text,
      choices: choices.map(({ label, is_right: isRight, reason }) => ({ text: label, isRight, why: reason })),
    }));
    assert.deepEqual(asked, originals);
    assert.deepEqual([parts[0].questions[0].after, parts[0].questions[1].after], [2, 0]);
    assert.equal(writeLecture(wasm.read_lecture(text)), text);
  }
});
