// The orders of an operator in the menu of a node, and changes of members.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  changeAllStep,
  changeOneByOneSteps,
  jointMembers,
  jointTallies,
  markJoiningNodes,
  membershipsOf,
  nextSlotToCommit,
} from '../core/model/membership.js';
import { FULL_MEMBER, NON_MEMBER, PASSIVE_MEMBER } from '../core/model/membership.js';
import { nextNodeId } from '../core/model/operator-actions.js';
import { actionsFor } from '../core/model/thing-actions.js';
import { node, paxosVocabulary, peer, samples, view, vocabulary } from './sample-views.js';

/**
 * @param {string} id
 * @param {any} shown
 * @param {any} [words]
 */
const menuOf = (id, shown, words = vocabulary) => actionsFor({ kind: 'node', id }, shown, words);
/**
 * @param {string} id
 * @param {any} shown
 * @param {string} label
 */
const entryOf = (id, shown, label) => menuOf(id, shown).find((action) => action.label === label);
/**
 * @param {any} shown
 * @param {string} id
 */
const cardOf = (shown, id) => shown.nodes.find((/** @type {any} */ card) => card.id === id);

const members = { quorums: [['n1', 'n2', 'n3']], learners: ['n4'] };
const settled = view({
  nodes: [
    node('n1', { role: 'leader', mark: 'crown', ...members, peers: [peer('n2', 2)] }),
    node('n2', members),
    node('n3', members, { up: false }),
    node('n4', { role: 'learner', mark: 'passive', ...members }),
    node('n5', { role: 'outsider', mark: 'absent' }),
  ],
});

test('commands for the leader name the node whose menu it is', () => {
  const stepOf = (/** @type {string} */ id, /** @type {string} */ label) => entryOf(id, settled, label)?.step;
  assert.equal(stepOf('n2', 'Transfer leadership to n2'), 'tell n1 transfer n2');
  assert.equal(stepOf('n5', 'Make it a learner'), 'tell n1 learn n5');
  assert.equal(stepOf('n4', 'Make it a voter'), 'tell n1 add n4');
  assert.equal(stepOf('n2', 'Remove it'), 'tell n1 remove n2');
});

test('the leader can transfer leadership to voters', () => {
  const { form, step, choices } = entryOf('n1', settled, 'Transfer leadership…') ?? {};
  assert.deepEqual([form, step, choices], ['admin-command', 'tell n1 transfer', ['n2', 'n3']]);
});

test('an impossible order has a reason', () => {
  const reason = (/** @type {string} */ id, /** @type {string} */ label) => entryOf(id, settled, label)?.disabledReason;
  assert.equal(reason('n2', 'Make it a voter'), 'n2 already votes');
  assert.equal(reason('n4', 'Make it a learner'), 'n4 already learns');
  assert.equal(reason('n4', 'Transfer leadership to n4'), 'n4 learns');
  assert.equal(reason('n5', 'Remove it'), 'n5 already is not a member');
  assert.equal(reason('n4', 'Start an election'), 'n4 learns');
  assert.equal(reason('n1', 'Start an election'), 'n1 leads');
  assert.equal(reason('n1', 'Forget the leader'), 'n1 leads');
  assert.equal(reason('n3', 'Take a snapshot'), 'n3 is crashed');
  assert.equal(reason('n1', 'End the change'), 'no change is in progress');
  assert.equal(reason('n2', 'Take a snapshot'), undefined);
  const snapshot = { slot: 2, epoch: { number: 1, text: '1' }, bytes: 9 };
  const compacted = view({ nodes: [node('n1', { snapshot })] });
  assert.equal(entryOf('n1', compacted, 'Take a snapshot')?.disabledReason, 'n1 has applied nothing new');
  assert.equal(entryOf('n1', compacted, 'Remove it')?.disabledReason, 'no server leads');
});

test('only the leader can end a change', () => {
  assert.equal(entryOf('n2', samples.changing, 'End the change'), undefined);
  const end = entryOf('n1', samples.changing, 'End the change');
  assert.deepEqual([end?.step, end?.disabledReason], ['tell n1 leave', undefined]);
});

test('each order has a hint and a section', () => {
  for (const { label } of vocabulary.admin_commands) {
    const action = menuOf('n1', settled).find((each) => each.label.startsWith(label));
    if (action) assert.deepEqual([action.hint, action.section], [`${label}.`, '§1']);
  }
});

test('a new server gets the next number, up to the maximum', () => {
  assert.equal(entryOf('n2', settled, 'Start a new server, n6')?.step, 'start n6');
  const full = view({ nodes: Array.from({ length: 16 }, (_, i) => node(`n${i + 1}`)) });
  assert.equal(nextNodeId(full), undefined);
  assert.equal(entryOf('n1', full, 'Start a new server')?.disabledReason, '16 servers is the maximum');
});

test('a crash during a write needs a write', () => {
  assert.equal(entryOf('n1', samples.faulty, 'Crash during a write')?.disabledReason, 'no write is in progress');
  const { step, disabledReason } = entryOf('n4', samples.faulty, 'Crash during a write') ?? {};
  assert.deepEqual([step, disabledReason], ['tear n4', undefined]);
});

test('a protocol without admin commands has none in its menus', () => {
  const labels = menuOf('n4', samples.paxos, paxosVocabulary).map(({ label }) => label);
  assert.ok(!labels.some((label) => /leadership|Start|members|snapshot/.test(label)), labels.join());
});

test('each node has a membership according to an observer', () => {
  const memberships = [...membershipsOf(settled, cardOf(settled, 'n1')).values()];
  assert.deepEqual(memberships, [FULL_MEMBER, FULL_MEMBER, FULL_MEMBER, PASSIVE_MEMBER, NON_MEMBER]);
});

test('members change all at once, or one by one with the leader last', () => {
  const now = membershipsOf(settled, cardOf(settled, 'n1'));
  const wanted = new Map([...now, ['n1', NON_MEMBER], ['n2', NON_MEMBER], ['n4', FULL_MEMBER], ['n5', PASSIVE_MEMBER]]);
  assert.equal(changeAllStep('n1', wanted, false), 'tell n1 members n3 n4 learners n5');
  assert.equal(changeAllStep('n1', new Map([...wanted, ['n5', NON_MEMBER]]), true), 'tell n1 members n3 n4 stay');
  assert.deepEqual(changeOneByOneSteps('n1', now, wanted), [
    'tell n1 add n4',
    'tell n1 learn n5',
    'tell n1 remove n2',
    'tell n1 remove n1',
  ]);
  assert.deepEqual(changeOneByOneSteps('n1', now, now), []);
});

test('during a change two sets of members need a majority each', () => {
  const joint = jointMembers(samples.changing);
  assert.equal(joint?.observer.id, 'n1');
  assert.deepEqual(joint?.before, { voters: ['n1', 'n2', 'n3'], needed: 2 });
  assert.deepEqual(joint?.after, { voters: ['n3', 'n4', 'n5'], needed: 2 });
  assert.equal(jointMembers(settled), undefined);
});

test('a new member that does not know it yet is joining', () => {
  const outsider = (/** @type {string} */ id) => node(id, { role: 'outsider', mark: 'absent' });
  const leader = node('n1', { role: 'leader', mark: 'crown', quorums: [['n1', 'n2']], learners: ['n3'] });
  const cards = markJoiningNodes(view({ nodes: [leader, outsider('n2'), outsider('n3'), outsider('n4')] }));
  assert.deepEqual(
    cards.map((card) => `${card.node.role} ${card.node.mark}`),
    ['leader crown', 'joining plain', 'joining passive', 'outsider absent'],
  );
});

test('a leader counts in both sets who has the next slot, itself included when it is on disk', () => {
  const leader = cardOf(samples.changing, 'n1');
  assert.equal(nextSlotToCommit(leader), 3);
  const granted = (/** @type {any} */ card) => jointTallies(card).map((tally) => tally.granted);
  assert.deepEqual(granted(leader), [['n1', 'n2'], ['n4']]);
  assert.deepEqual(granted({ ...leader, node: { ...leader.node, durable: 2 } }), [['n2'], ['n4']]);
  assert.deepEqual(jointTallies(cardOf(samples.changing, 'n3')), []);
});

test('a candidate counts its votes in both sets', () => {
  const card = cardOf(samples.changing, 'n3');
  const tally = { voters: ['n1', 'n2', 'n3', 'n4', 'n5'], granted: ['n3', 'n4'], refused: ['n1'], needed: 3 };
  const tallies = jointTallies({ ...card, node: { ...card.node, mark: 'seeking', tally } });
  assert.deepEqual(
    tallies.map(({ granted, refused, needed }) => [granted, refused, needed]),
    [
      [['n3'], ['n1'], 2],
      [['n3', 'n4'], [], 2],
    ],
  );
});
