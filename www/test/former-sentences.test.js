// A stored copy of a story keeps its English wording, so whatever was translated once must stay translated.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { FormerSentences, sentenceChecksum } from '../core/texts/former-sentences.js';
import { onMissingTranslation } from '../core/texts/catalogs.js';
import { loadFormerSentences, loadLanguage } from '../core/texts/languages.js';
import { storyTexts } from '../core/texts/stories.js';
import { formerSentences } from '../pkg/archive.de.js';
import { loadLecture } from '../teaching/lecture/load-lecture.js';
import { wasm } from './packages.js';

/** Has a line `[tag, story, sentence]` for everything that was translated before the archive was a PO file. */
const GOLDEN = 'tests/golden/translated-sentences.jsonl';
const lines = readFileSync(GOLDEN, 'utf8').trim().split('\n');
const translatedIn = (tag) => lines.map((line) => JSON.parse(line)).filter(([own]) => own === tag);

const FORMER_CAPTION = 'n1 votes for itself, and n2 for n1: two of five.';
const FORMER_STORY = `script = '''\nsay "${FORMER_CAPTION}"\ntimeout n1\n'''`;

test('a sentence is recognized however deeply it is quoted', () => {
  for (const sentence of ['It is plain.', 'It says "no" to a rival.', 'It has\ntwo paragraphs.']) {
    const former = new FormerSentences([sentenceChecksum(sentence)]);
    const script = `say ${JSON.stringify(sentence)}`;
    assert.ok(former.isMissingFor(script), sentence);
    assert.ok(former.isMissingFor(JSON.stringify({ script })), sentence);
    assert.ok(!former.isMissingFor('say "no"'), sentence);
  }
});

test('neither a built-in story nor a user’s own one loads the former sentences', async () => {
  await loadLanguage('de');
  for (const folder of ['www/scenarios', 'www/teaching/lecture/lectures']) {
    for (const file of readdirSync(folder))
      assert.equal(loadFormerSentences(readFileSync(`${folder}/${file}`, 'utf8')), undefined, file);
  }
  assert.equal(loadFormerSentences('say "These are my own words."'), undefined);
});

test('if they fail to load, a lecture still opens, and the reader is told once', async (t) => {
  await loadLanguage('de');
  t.mock.method(formerSentences, 'load', () => Promise.reject(new TypeError('offline')));
  const listener = t.mock.fn();
  t.after(onMissingTranslation(listener));
  const lecture = `title = "Mine"\n[[part]]\ntext = ${JSON.stringify(FORMER_STORY)}`;
  assert.equal((await loadLecture(lecture, wasm)).parts.length, 1);
  await loadLecture(lecture, wasm);
  assert.equal(listener.mock.callCount(), 1);
});

// This comes last, because the sentences then stay loaded.
test('a story with a former caption is in German as soon as it is open, like everything that a release translated', async () => {
  const { translate } = await loadLanguage('de');
  const session = new Session(wasm, {});
  assert.equal(await session.open(FORMER_STORY), undefined);
  session.close();
  assert.equal(translate(FORMER_CAPTION), 'n1 stimmt für sich selbst, n2 für n1: zwei von fünf.');

  const untranslated = translatedIn('de').filter(([, , text]) => !storyTexts('de')[text] && translate(text) === text);
  assert.deepEqual(untranslated, []);
});
