// The verdict on typed logs, and the story of how they came about. src/scenario/log_history/tests.rs plays many more.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadLanguage } from '../core/texts/languages.js';
import { wasm } from './packages.js';
import { openStage, textOf } from './stories.js';
import { isTranslated } from './translated.js';

const historyOf = (logs) => wasm.history_of_logs(wasm.read_logs(logs).scenario);

test('typed logs get a verdict, and unreachable ones a warning at the line of the impossible winner', () => {
  assert.equal(wasm.read_logs('1\n1\n2').verdict, 'reachable');
  assert.equal(wasm.read_logs('2 1').verdict, undefined);
  assert.equal(wasm.read_logs(Array.from({ length: 200 }, (_, at) => at + 1).join(' ')).verdict, 'undecided');

  const { verdict, problems } = wasm.read_logs('1\n3\n2');
  const [{ line, severity, text }] = problems;
  assert.deepEqual([verdict, line, severity], ['unreachable', 2, 'warning']);
  assert.match(text, /nobody could have won term 3/);
  assert.throws(() => historyOf('1\n3\n2'), /no history/);
});

test('a history plays to its end on the stage, and each caption has a translation', async () => {
  const { translate } = await loadLanguage('de');
  // Between them, these have every form of sentence.
  const typed = ['3 3 3 / 3 / 5', '1 / 1 / 1 / 2 / 3', '1 1 / 1 / 1'];
  for (const story of [wasm.history_of_logs(textOf('figure_7')), ...typed.map(historyOf)]) {
    const { session, scenes, move } = await openStage(story);
    const texts = [scenes.current.sentence];
    while (!scenes.isOver) {
      await move(() => scenes.next());
      texts.push(scenes.current.sentence);
    }
    assert.match(texts.at(-1), /have the given logs/);
    // A caption is matched sentence by sentence, and the description as a whole.
    const sentences = texts.flatMap((text) => text.split(/(?<=\.) /));
    const untranslated = [session.scenario.title, session.scenario.story, ...sentences].filter(
      (text) => translate(text) === text,
    );
    if (isTranslated('de', 'generated')) assert.deepEqual(untranslated, []);
    session.close();
  }
});
