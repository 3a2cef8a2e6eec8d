// What the handout of a lecture contains, and what it keeps away from a question.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LECTURES } from '../core/model/lectures.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { playStories } from '../teaching/lecture/handout-content.js';
import { arrangeRows, groupBlocks } from '../teaching/lecture/handout-rows.js';
import { loadLecture } from '../teaching/lecture/load-lecture.js';
import { wasm } from './packages.js';
import { textOf } from './stories.js';
import { isTranslated } from './translated.js';

async function playLecture(text, language = ENGLISH) {
  const { parts } = await loadLecture(text, wasm, async (name) => textOf(name));
  const stories = [];
  for await (const story of playStories(parts, wasm, language)) stories.push(story);
  return { parts, stories };
}

/** A part of a lecture file with a story of its own. */
const partWith = (script, settings = 'num_nodes = 5') =>
  `[[part]]\ntext = '''\n${settings}\nscript = """\n${script}\n"""\n'''\n`;

const ELECTION = partWith(`say "n1 asks <b>first</b>."
note "A note."
timeout n1
say "n2 votes."
deliver n1->n2
ask "Does n1 lead now?" now leader n1
say "All votes arrive."
settle
ask "Will n1 still lead?" leader n1
say "n1 crashes."
crash n1`);

for (const name of Object.keys(LECTURES)) {
  test(`${name} has a picture for each scene, and each of its questions`, async () => {
    const { parts, stories } = await playLecture(readFileSync(`www/teaching/lecture/lectures/${name}.toml`, 'utf8'));
    assert.equal(stories.length, parts.length);
    for (const [at, { slide, text, questions = [] }] of parts.entries()) {
      const { scenes, error, isShortened } = stories[at];
      assert.ok(!error && !isShortened, error);
      if (slide) continue;

      const outline = wasm.read_outline(text);
      assert.deepEqual(
        scenes.map(({ caption }) => caption),
        outline.scenes.map(({ sentence }) => sentence),
      );
      const ownCount = questions.filter(({ after }) => after > 0).length;
      assert.equal(scenes.flatMap((scene) => scene.questions).length, outline.questions.length + ownCount);
      for (const { picture } of scenes) assert.doesNotMatch(picture, /NaN|undefined/);
    }
  });
}

test('questions are graded, also by the next scene, and those of the lecturer come first', async () => {
  const own = '[[part.question]]\nscene = 2\ntext = "Mine?"\nchoices = ["x", "y"]\nright = "B"';
  const [{ scenes }] = (await playLecture(ELECTION + own)).stories;
  const rightOf = ({ choices }) => choices.find((choice) => choice.is_right).id;
  assert.deepEqual(
    scenes.map(({ questions }) => questions.map(rightOf)),
    [[], ['B', 'no'], ['no'], []],
  );
  assert.deepEqual(scenes[0].notes, ['A note.']);
});

test('scenes have the numbers that the projector shows, also with inserted and skipped ones', async () => {
  const numbersOf = async (lecture) =>
    (await playLecture(lecture)).stories[0].scenes.map(({ number }) => number).join(' ');
  const script = 'say "A."\nsay 1a "B."\nsay "C."\nsay "D."';
  assert.equal(await numbersOf(partWith(script)), '1 1a 2 3');
  assert.equal(await numbersOf(`${partWith(script)}skip = [2]`), '1 1a 2');
  assert.equal(await numbersOf(partWith('say 0a "A."\nsay 0b "B."')), '1 2');
});

test('without answers, no picture up to a question says how many votes are needed', async () => {
  const [{ scenes }] = (await playLecture(ELECTION)).stories;
  for (const { picture, pictureWithoutClues } of scenes.slice(0, 2)) {
    assert.match(picture, /needs 3/);
    assert.doesNotMatch(pictureWithoutClues, /needs 3/);
  }
  assert.doesNotMatch(scenes[1].pictureWithoutClues, /candidate/);
  assert.equal(scenes[3].pictureWithoutClues, scenes[3].picture);
});

test('the words in a picture are translated, and the values in it stay text', async () => {
  const write = partWith('say "A write."\ntimeout n1\nsettle\nput x "<b>"\nsettle', 'num_nodes = 1');
  const [election, written] = (await playLecture(ELECTION + write, await loadLanguage('de'))).stories;
  if (isTranslated('de', 'protocol-words')) assert.match(election.scenes[0].picture, /Kandidat/);
  assert.match(written.scenes[0].picture, /&lt;b&gt;/);
  assert.doesNotMatch(written.scenes[0].picture, /<b>/);
});

test('a story brings the legend of its protocol, in the language of the handout', async () => {
  const [{ legend }] = (await playLecture(ELECTION, await loadLanguage('de'))).stories;
  assert.equal(legend.length, 10);
  if (isTranslated('de', 'protocol-words', 'basic-legend')) assert.ok(legend.some(({ name }) => name === 'bestätigt'));
});

test('a broken story says why, and the next one is still played', async () => {
  const failing = partWith('say "One."\nsay "Two."\nexpect leader n1\nsay "Three."');
  const { stories } = await playLecture(`[[part]]\ntext = "no scenario"\n${failing}${ELECTION}`);
  assert.deepEqual(
    stories.map(({ scenes, error }) => [scenes.length, Boolean(error)]),
    [
      [0, true],
      [2, true],
      [4, false],
    ],
  );
});

test('a run without captions is cut into scenes, and a long one is shortened', async () => {
  const writes = Array.from({ length: 50 }, (_, at) => `put x ${at}\nsettle`).join('\n');
  const [short, long] = (await playLecture(partWith('timeout n1\nsettle') + partWith(`timeout n1\nsettle\n${writes}`)))
    .stories;
  assert.ok(short.scenes.length > 0 && !short.isShortened);
  assert.deepEqual([long.scenes.length, long.isShortened], [40, true]);
});

test('without answers, the scene after a question starts a page, and the title waits for the last one', () => {
  const scenes = [1, 2, 3, 4, 5, 6, 7, 8].map((number) => ({ number, questions: [3, 5].includes(number) ? [{}] : [] }));
  const describe = (row) =>
    [row.startsPage && 'page', row.mayShowTitle && 'title', ...row.scenes.map(({ number }) => number)]
      .filter(Boolean)
      .join(' ');
  const rowsOf = (hasAnswers) => arrangeRows(scenes, { hasAnswers }).map(describe);
  assert.deepEqual(rowsOf(false), ['1 2', '3', 'page 4 5', 'page title 6 7', 'title 8']);
  assert.deepEqual(rowsOf(true), ['title 1 2', 'title 3', 'title 4 5', 'title 6 7', 'title 8']);
});

test('the last two blocks before a page break or the end stay together, and a single one is marked', () => {
  const blocks = [...'abcDEfGhi'].map((name) => ({ name, startsPage: name === name.toUpperCase() }));
  const describe = ({ blocks, isAlone }) => blocks.map(({ name }) => name).join('') + (isAlone ? ' alone' : '');
  assert.deepEqual(groupBlocks(blocks).map(describe), ['a', 'bc', 'D alone', 'Ef', 'G', 'hi']);
});
