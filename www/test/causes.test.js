// "Why?" beside the stage: its questions, the names in its answers, and the rule that fired last.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { explain } from '../app/explain.js';
import { questionsAt, wordAnswer } from '../rules/causes.js';
import { lastReport } from '../rules/stage-rules.js';
import { texts } from '../rules/texts/en.js';
import { ENGLISH, loadLanguage } from '../texts/languages.js';
import { pageNames } from '../texts/names.js';
import { openStage, textOf } from './stories.js';

async function openAt(story, scene) {
  const stage = await openStage(textOf(story));
  await stage.move(() => stage.scenes.goTo(scene));
  return stage;
}

const labelsOf = (view, entry) => questionsAt(view, texts.why, entry).map(({ label }) => label);
const linesOf = ({ reasons, events }) => [...reasons, ...events].map(({ text }) => text);

test('the most pressing question comes first', async () => {
  const { view } = (await openAt('partition', 6)).session;
  assert.deepEqual(labelsOf(view), ['Why this leader?', 'Why is entry 2 committed?', 'Why does client 1 wait?']);
  assert.equal(labelsOf(view, { node: 'n1', index: 2 })[0], 'Is entry 2 of n1 safe?');
  assert.equal(labelsOf((await openAt('figure_8_overwritten', 3)).session.view)[0], 'Why is entry 2 not committed?');
  assert.equal(labelsOf((await openAt('any_log_wins', 99)).session.view)[0], 'Why is the guarantee broken?');
});

test('each question has an answer with the names of the page, in English and in German', async () => {
  const german = await loadLanguage('de');
  for (const [story, scene] of Object.entries({
    partition: 6,
    figure_8_overwritten: 4,
    any_log_wins: 99,
    election: 2,
  })) {
    const { session } = await openAt(story, scene);
    for (const { question } of questionsAt(session.view, texts.why)) {
      const answer = explain(session, question);
      const [english, translated] = [ENGLISH, german].map((language) => linesOf(wordAnswer(answer, session, language)));
      assert.ok(english.length > 0);
      assert.doesNotMatch([...english, ...translated].join('\n'), /\bnodes?\b|\bc\d|\bput\b|undefined/i);
      assert.deepEqual(
        translated.filter((line) => english.includes(line)),
        [],
      );
    }
  }
});

test('the names of the page leave the keys and values of a user alone', () => {
  const rename = (text) => pageNames(text, ENGLISH);
  assert.equal(rename('c2 sends `put node c1` to another node'), 'client 2 sends node=c1 to another server');
  assert.equal(rename('Nodes answer `get c1`'), 'Servers answer c1=?');
  assert.equal(rename('n1 applies entry 1: PUT "x" = "1" -> OK'), 'n1 applies entry 1: x=1 → OK');
});

test('the rule that fired last outlasts scenes in which none fires', async () => {
  const { scenes } = await openAt('figure_8_overwritten', 4);
  assert.match(scenes.current.sentence, /n1 crashes and restarts/);
  const report = lastReport([...scenes.earlier, scenes.current]);
  assert.deepEqual([report.node, report.records.append.length], ['n2', 1]);
});
