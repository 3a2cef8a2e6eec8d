// The German sentences whose shape depends on the values of a claim.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadLanguage } from '../core/texts/languages.js';
import { translateClaim } from '../views/why/claim-words.js';
import { CLAIMS, needs } from './translated.js';

const language = await loadLanguage('de');
const german = (kind, values) => translateClaim('English.', { kind, values }, language);

const COPIES = { node: 'n2', term: 1, slot: 2, needed: 3, voters: ['n1', 'n2', 'n3', 'n4', 'n5'], have: ['n1', 'n2'] };

test('too few copies are a fact only if the leader knows of all', needs('de', ...CLAIMS), () => {
  const word = (exact) => german('copies-missing', { ...COPIES, exact, all_count: true, inherited: false });
  assert.equal(word(true), 'Eintrag 2 haben nur n1 und n2, nötig sind drei Kopien.');
  assert.equal(
    word(false),
    'Bisher hat nur n1 dem Leader n2 Eintrag 2 quittiert. Nötig sind drei Kopien, seine eigene mitgezählt.',
  );
});

test('a poll that an earlier release stored says only what the leader knew', needs('de', ...CLAIMS), () => {
  assert.match(
    german('copies-missing', COPIES),
    /zählen n1, n2, n3, n4 und n5\. In dieser Amtszeit hat von diesen nur n1 dem Leader n2 /,
  );
});

test('a refusal in a tally may answer an earlier request', needs('de', ...CLAIMS), () => {
  const values = { node: 'n1', term: 2, voters: ['n1', 'n2'], granted: ['n1'], refused: ['n2'], silent: [] };
  for (const kind of ['tally', 'campaigning']) assert.match(german(kind, values), /eine frühere Anfrage: n2\./);
});

test('a replay names the first step that it leaves out', needs('de', ...CLAIMS, 'experiments'), () => {
  const replay = { steps: 'crash n1', omitted: true, frozen: true, cutoff_step: 'heal', cutoff: '2s' };
  assert.match(german('schedules-agree', replay), /ohne `heal` bei 2s und alle späteren Schritte/);
});

test('a role is worded in the terms of its protocol', needs('de', ...CLAIMS), () => {
  const word = (protocol, node, role, epoch) => german('role', { protocol, node, role, epoch });
  assert.equal(word('raft', 'n1', 'follower', '2'), 'n1 ist in Amtszeit 2 Follower.');
  assert.equal(word('multi_paxos', 'acceptor 3', 'acceptor', '2.2'), 'Acceptor 3 läuft in Ballot 2.2.');
  assert.equal(word('multi_paxos', 'replica 1', 'replica', ''), 'Replikat 1 läuft.');
  assert.equal(word('multi_paxos', 'leader 2', 'waiting', ''), 'Leader 2 wartet.');
  assert.equal(word('viewstamped', 'n1', 'primary', '1'), 'n1 ist in View 1 Primary.');
  assert.equal(word('two_phase_commit', 'n1', 'coordinator', ''), 'n1 ist der Koordinator.');
  assert.equal(word('single_server', 'server', 'server', ''), 'Der Server läuft.');
});
