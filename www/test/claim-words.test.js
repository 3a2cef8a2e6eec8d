// The translations of claims: what their catalogs cover, and what is particular to a language.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readTemplate } from '../../tools/translations/templates.mjs';
import { CLAIM_FACTS } from '../core/texts/claim-facts.js';
import { loadLanguage } from '../core/texts/languages.js';
import { pageNames } from '../core/texts/names.js';
import { translateClaim } from '../views/why/claim-words.js';
import { CLAIMS, needs } from './translated.js';

const german = await loadLanguage('de');
const chinese = await loadLanguage('zh-Hans');

const word = (language, kind, values, experiment) => translateClaim('English.', { kind, values, experiment }, language);

/** Claims that quote a text, one that the page never shows, and those that it words as faults or from shared parts. */
const WITHOUT_OWN_MESSAGE = `event note no-violation bug-injected crashes drift-beyond-bound read-chosen setting
  step-taken timeout-forced cause-replayed schedules-agree`.split(/\s+/);

test('every kind of claim has a message that can be translated', () => {
  const [, lists] = readFileSync('docs/kinds.md', 'utf8').split('<!-- generated: claims -->');
  const kinds = new Set([...lists.matchAll(/^- `([\w-]+)`/gm)].map(([, kind]) => kind));
  const messages = ['claims', 'experiments'].flatMap(readTemplate);
  const offered = new Set(messages.map(({ key }) => key.split('.')[0]));

  assert.deepEqual([...kinds.difference(offered)].sort(), WITHOUT_OWN_MESSAGE.toSorted());
  assert.deepEqual([...new Set(Object.keys(CLAIM_FACTS)).difference(kinds)], []);
  assert.equal(new Set(messages.map(({ key }) => key)).size, messages.length);
  for (const { key, english } of messages) assert.ok(english, `${key} has no English`);
});

test('a claim stays English as a whole if a part of it has no translation', () => {
  assert.equal(word(german, 'would-refuse', { event: 'vote-refused', who: 'n1', node: 'n2', why: 'new' }), 'English.');
  assert.equal(word(german, 'bug-acted', { act: 'new', nodes: ['n1'], since: '1s', at: '1s' }), 'English.');
  assert.equal(word(german, 'rule', { name: '' }), 'English.');
});

test('a claim that an earlier release stored lacks some values', needs('de', ...CLAIMS), () => {
  const values = { node: 'n1', slot: 2, needed: 2, voters: ['n1', 'n2', 'n3'], have: ['n1'] };
  assert.equal(
    word(german, 'copies-missing', values),
    'Für diese Mehrheit zählen n1, n2 und n3. In dieser Amtszeit hat von diesen noch kein Follower dem Leader n1 ' +
      'Eintrag 2 quittiert. Nötig sind zwei Kopien, seine eigene mitgezählt.',
  );
});

test('Chinese has spaces around IDs, and nowhere else', needs('zh-Hans', ...CLAIMS, 'stage'), () => {
  assert.equal(word(chinese, 'follows', { node: 'n1', leader: 'n2' }), 'n1 认为 n2 是领导者。');
  assert.equal(word(chinese, 'follows', { node: 'replica 1', leader: 'leader 2' }), '副本 1 认为领导者 2 是领导者。');
  const claims = ['down', 'paused'].map((kind) => ({ kind, values: { nodes: ['n1'] } }));
  assert.equal(chinese.translate('English.', claims), 'n1 已宕机。n1 已暂停。');
  assert.equal(pageNames('向 c1 发送 `heal` 之后', chinese), '向客户端 1 发送“heal”之后');
});

test('the cause that an experiment has found is worded from its faults', needs('de', ...CLAIMS, 'experiments'), () => {
  const crash = (node, at, sustains = false) => ({ kind: 'crashes', values: { node, at, sustains } });
  const isolation = { kind: 'event', values: { event: 'isolated', node: 'n2', at: '250.4ms', sustains: false } };
  const result = { agreed: 4, failing: 4, schedules: 5, why: 'leads-at', node: 'n3', at: '2s' };
  const repair = { place: 'first', lasts: true, steps: 'restart n1', why: 'takes-lead', after: '1s' };
  const cause = (kind, values, faults, others = []) =>
    word(german, kind, { ...result, ...values }, { faults, other_faults: others });

  assert.equal(
    cause('cause-replayed', { place: 'first' }, [crash('n4', '1s')], [crash('n1', '1s'), isolation]),
    'Die Ursachen sind das Abschneiden von n2 bei 250ms sowie die Abstürze von n1 und n4 bei 1s.',
  );
  assert.equal(
    cause('cause-undone', repair, [crash('n1', '1s', true)], [isolation]),
    'Der Absturz von n1 bei 1s hält diesen Zustand aufrecht. Am Anfang stand das Abschneiden von n2 bei 250ms. ' +
      'Wenn du jetzt `restart n1` ausführen würdest, wäre n3 1s später stabiler Leader.',
  );
  assert.equal(
    cause('cause-replayed', { place: 'first', delays_commit: true }, [crash('n1', '1s', true)], [isolation]),
    'Das Abschneiden von n2 bei 250ms und der Absturz von n1 bei 1s halten die Bestätigung auf.',
  );
  assert.equal(
    cause('cause-replayed', { place: 'further', steps: 'crash n1' }, [crash('n1', '1s')]),
    'Ohne `crash n1` wäre n3 bei 2s Leader gewesen; das macht in 4 von 5 Abläufen den Unterschied.',
  );
});
