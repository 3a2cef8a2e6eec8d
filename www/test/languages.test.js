import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { recordings } from '../pkg/recordings/index.js';
import { Scenes } from '../views/story/scenes.js';
import { reasonFor } from '../views/story/quiz.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { claims as stageClaims, faults } from '../core/texts/de/live.js';
import { bugClaims } from '../views/why/texts/de/bugs.js';
import { wasm } from './packages.js';

const readRecorded = async (path) => JSON.parse(await readFile(`www/pkg/recordings/${path}`, 'utf8'));

test('so has every answer to a question', async () => {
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
    for (const { sentence, question } of recording.scenes) {
      assert.equal(own.get(sentence), translate(sentence));
      for (const at of question?.choices.keys() ?? [])
        assert.equal(
          reasonFor(question, at, (text) => own.get(text)),
          reasonFor(question, at, translate),
          file,
        );
    }
  }
});

test('a reason is translated by its claims, whatever its English is', async () => {
  const { translate } = await loadLanguage('de');
  const refusal = { event: 'vote-refused', node: 'n3', who: 'n2', candidate: 'n3', why: 'log-empty' };
  for (const [kind, values, german] of [
    ['cut-off', { nodes: ['n1', 'n3', 'n4'], node: 'n2' }, 'n1, n3 und n4 sind von n2 abgeschnitten.'],
    ['paused', { nodes: ['n1'] }, 'n1 ist angehalten.'],
    ['event', { event: 'paused', who: 'n4' }, 'n4 ist angehalten.'],
    ['would-refuse', refusal, 'n2 würde nicht für n3 stimmen: Das Log von n3 ist leer.'],
    ['role', { node: 'n1', role: 'backup', epoch: '2' }, 'English.'],
    ['crashed', {}, 'English.'],
  ]) {
    assert.equal(translate('English.', [{ kind, values }]), german);
  }
  assert.equal(reasonFor({ choices: [{ reason: 'Stored without claims.' }] }, 0, translate), 'Stored without claims.');
});

test('the cause that an experiment has found is worded from its faults', async () => {
  const { translate } = await loadLanguage('de');
  const crash = (node, at, sustains = false) => ({ kind: 'crashes', values: { node, at, sustains } });
  const isolation = { kind: 'event', values: { event: 'isolated', node: 'n2', at: '250.4ms', sustains: false } };
  const result = { agreed: 4, failing: 4, schedules: 5, why: 'leads-at', node: 'n3', at: '2s' };
  const repair = { place: 'first', lasts: true, steps: 'restart n1', why: 'takes-lead', after: '1s' };
  const word = (kind, values, faults, others = []) =>
    translate('English.', [{ kind, values: { ...result, ...values }, experiment: { faults, other_faults: others } }]);

  assert.equal(
    word('cause-replayed', { place: 'first' }, [crash('n4', '1s')], [crash('n1', '1s'), isolation]),
    'Die Ursachen sind das Abschneiden von n2 bei 250ms sowie die Abstürze von n1 und n4 bei 1s.',
  );
  assert.equal(
    word('cause-undone', repair, [crash('n1', '1s', true)], [isolation]),
    'Der Absturz von n1 bei 1s hält diesen Zustand aufrecht. Am Anfang stand das Abschneiden von n2 bei 250ms. ' +
      'Wenn du jetzt `restart n1` ausführen würdest, wäre n3 1s später stabiler Leader.',
  );
  assert.equal(
    word('cause-replayed', { place: 'first', delays_commit: true }, [crash('n1', '1s', true)], [isolation]),
    'Das Abschneiden von n2 bei 250ms und der Absturz von n1 bei 1s halten die Bestätigung auf.',
  );
  assert.equal(
    word('cause-replayed', { place: 'further', steps: 'crash n1' }, [crash('n1', '1s')]),
    'Ohne `crash n1` wäre n3 bei 2s Leader gewesen; das macht in 4 von 5 Abläufen den Unterschied.',
  );
});

/** The kinds in a section of docs/kinds.md that are in use, each with the names of its values. */
async function documentedKinds(section) {
  const manual = await readFile(new URL('../../docs/kinds.md', import.meta.url), 'utf8');
  const [lists] = manual.split(`<!-- generated: ${section} -->`)[1].split(/### Retired|<!-- end -->/);
  return [...lists.matchAll(/^- `([\w-]+)`(?:: (.*))?/gm)].map(([, kind, values]) => [kind, values?.split(', ') ?? []]);
}

/**
 * Claims that quote an event or a text of the protocol, and those of questions that the stage never asks or rewords.
 */
const CLAIMS_NOT_TRANSLATED = ['event', 'note', 'rule', 'no-violation'];

test('every claim that the stage can show has a translation, which uses only values that its kind has', async () => {
  const documented = new Map(await documentedKinds('claims'));
  const claims = { ...stageClaims, ...bugClaims };
  const needed = [...documented.keys()].filter((kind) => !CLAIMS_NOT_TRANSLATED.includes(kind));
  // Some kinds occur only as the faults of an experiment.
  const translated = new Set([...Object.keys(claims), ...Object.keys(faults).filter((kind) => documented.has(kind))]);
  assert.deepEqual([...translated].sort(), needed.sort());
  // The value `why` of a refusal comes with the event that the claim quotes.
  documented.get('would-refuse').push('why');
  // Only some claims of these kinds have the value, so the manual describes it above the generated list.
  documented.get('leader-without-majority').push('command');
  documented.get('can-be-overwritten').push('interim');
  documented.get('other-entry').push('term');
  documented.get('bug-acted').push('other');
  for (const [kind, text] of Object.entries(claims)) {
    for (const [, name] of String(text).matchAll(/(?<!\$)\{(\w+)\}/g))
      assert.ok(documented.get(kind).includes(name), `${kind}: ${name}`);
  }
});

test('a scene that an event tells, and a refusal, are translated whatever their English is', async () => {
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
  assert.equal(translate('acceptor, ballot 1.2'), 'Acceptor, Ballot 1.2');
  session.close();
});

test('a translation says the same with other names and numbers; other languages stay English', async () => {
  const { translate } = await loadLanguage('de-CH');
  assert.equal(translate('The leader crashes.'), 'Der Leader stürzt ab.');
  assert.equal(translate('link between n1 and n4'), 'Verbindung zwischen n1 und n4');
  assert.equal(translate('My own sentence about n2. And one more.'), 'My own sentence about n2. And one more.');
  assert.equal((await loadLanguage('fr')).tag, 'en');
});

test('the buttons that change the cluster fit into a wide bar and into that of a phone', async () => {
  const { texts } = await loadLanguage('de');
  for (const { label: wide, short: narrow } of Object.values(texts.things))
    assert.ok(wide.length <= 19 && narrow.length <= 9, wide);
});
