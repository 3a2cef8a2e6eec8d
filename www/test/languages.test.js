import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { linkLabel, nodeLabel } from '../core/model/labels.js';
import { Session } from '../core/session/session.js';
import { recordings } from '../pkg/recordings/index.js';
import { Scenes } from '../views/story/scenes.js';
import { reasonFor } from '../views/story/quiz.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { wasm } from './packages.js';
import { CAPTIONS, CLAIMS, isTranslated, needs } from './translated.js';

const readRecorded = async (path) => JSON.parse(await readFile(`www/pkg/recordings/${path}`, 'utf8'));

test('every answer to a question has a German reason', needs('de', ...CLAIMS, 'stories', 'generated'), async () => {
  const { translate } = await loadLanguage('de');
  const stories = await Promise.all(Object.keys(recordings).map((name) => readRecorded(`${name}.json`)));
  const questions = stories.flatMap(({ scenes }) => scenes.flatMap(({ question }) => question ?? []));
  const reasons = questions.flatMap((question) =>
    question.choices.map((_, at) => [reasonFor(question, at, ENGLISH.translate), reasonFor(question, at, translate)]),
  );
  assert.ok(reasons.length > 20);
  assert.deepEqual(
    reasons.filter(([english, german]) => german === english || /undefined/.test(german)),
    [],
  );
});

test('the recording of a story comes with the same German as a live cluster', async () => {
  const { translate } = await loadLanguage('de');
  for (const file of Object.keys(recordings)) {
    const [recording, german] = await Promise.all([`${file}.json`, `de/${file}.de.json`].map(readRecorded));
    const own = new Map(Object.entries(german));
    const recorded = (text) => own.get(text) ?? text;
    for (const { sentence, question } of recording.scenes) {
      assert.equal(recorded(sentence), translate(sentence));
      for (const at of question?.choices.keys() ?? [])
        assert.equal(reasonFor(question, at, recorded), reasonFor(question, at, translate), file);
    }
  }
});

test('a reason is translated by its claims, whatever its English is', needs('de', ...CLAIMS), async () => {
  const { translate } = await loadLanguage('de');
  const refusal = { event: 'vote-refused', node: 'n3', who: 'n2', candidate: 'n3', why: 'log-empty' };
  for (const [kind, values, german] of [
    ['cut-off', { nodes: ['n1', 'n3', 'n4'], node: 'n2' }, 'n1, n3 und n4 sind von n2 abgeschnitten.'],
    ['paused', { nodes: ['n1'] }, 'n1 ist angehalten.'],
    ['event', { event: 'paused', who: 'n4' }, 'n4 ist angehalten.'],
    ['would-refuse', refusal, 'n2 würde nicht für n3 stimmen: Das Log von n3 ist leer.'],
    ['role', { node: 'n1', role: 'witness', epoch: '2' }, 'English.'],
    ['crashed', {}, 'English.'],
  ]) {
    assert.equal(translate('English.', [{ kind, values }]), german);
  }
  assert.equal(reasonFor({ choices: [{ reason: 'Stored without claims.' }] }, 0, translate), 'Stored without claims.');
});

test('a scene’s event and a refusal are translated by their kinds', needs('de', ...CAPTIONS), async () => {
  const { translate } = await loadLanguage('de');
  const session = new Session(wasm, {});
  const scenes = new Scenes(session);
  const tell = async (step) => {
    assert.equal(session.apply(step), undefined);
    await scenes.catchUp();
    return translate('', scenes.current.event);
  };
  assert.equal(await tell('timeout n1'), 'n1 bittet in Amtszeit 1 um Stimmen, denn sein Wahl-Timer ist abgelaufen.');
  assert.equal(await tell('put c1 {who} n1 to n2'), 'Client 1 bittet n2, {who}=n1 zu speichern.');
  assert.equal(translate('', session.refusalOf(session.apply('restart n1'))), 'n1 läuft schon');
  assert.equal(session.refusalOf('another error'), undefined);
  await session.start({ protocol: 'multi_paxos' });
  scenes.resetIfOutdated();
  assert.equal(await tell('cut n1->n2'), 'Die Verbindung von Acceptor 1 nach Acceptor 2 ist getrennt.');
  session.close();
});

test('a regional tag gets its language; a user’s own words and other languages stay English', async () => {
  const { tag, translate } = await loadLanguage('de-CH');
  assert.equal(tag, 'de');
  if (isTranslated('de', 'stories')) assert.equal(translate('The leader crashes.'), 'Der Leader stürzt ab.');
  assert.equal(translate('My own sentence about n2. And one more.'), 'My own sentence about n2. And one more.');
  assert.equal((await loadLanguage('fr')).tag, 'en');
});

test(
  'a label says the same with other names and numbers',
  needs('de', 'labels', 'names', 'protocol-words'),
  async () => {
    const session = new Session(wasm, {});
    assert.match(linkLabel('n1', 'n4', session.view, 'de'), /^Verbindung zwischen n1 und n4/);
    await session.start({ protocol: 'multi_paxos' });
    const [card] = session.view.nodes;
    const promised = { ...card, node: { ...card.node, epoch: { text: '1.2' } } };
    assert.match(nodeLabel(promised, session.vocabulary, 'de'), /Acceptor, Ballot 1\.2/);
    session.close();
  },
);

test(
  'the buttons that change the cluster fit into a wide bar and into that of a phone',
  needs('de', 'stage'),
  async () => {
    const { texts } = await loadLanguage('de');
    for (const { label: wide, short: narrow } of Object.values(texts.things))
      assert.ok(wide.length <= 19 && narrow.length <= 9, wide);
  },
);
