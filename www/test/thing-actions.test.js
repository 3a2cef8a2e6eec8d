import assert from 'node:assert/strict';
import { test } from 'node:test';
import { actionsFor } from '../core/model/thing-actions.js';
import { KEYS } from '../core/widgets/keys.js';
import { cuts, message, node, samples, view, vocabulary } from './sample-views.js';

const { quiet, faulty, partitioned } = samples;

/**
 * @param {any} thing
 * @param {any} shown
 */
const menuOf = (thing, shown) => actionsFor(thing, shown, /** @type {any} */ (vocabulary));
/** @param {import('../core/model/thing-actions.js').Action[]} actions */
const possibleSteps = (actions) => actions.flatMap(({ step, disabledReason }) => (step && !disabledReason ? step : []));
/**
 * @param {any} thing
 * @param {any} shown
 * @param {string} label
 */
const reasonOf = (thing, shown, label) => menuOf(thing, shown).find((action) => action.label === label)?.disabledReason;
/** @param {string} id */
const nodeThing = (id) => ({ kind: 'node', id });

test('a running node can crash, time out, pause, and be isolated', () => {
  const actions = menuOf(nodeThing('n2'), quiet);
  assert.deepEqual(possibleSteps(actions).slice(0, 4), ['crash n2', 'timeout n2', 'pause n2', 'isolate n2']);
  assert.ok(possibleSteps(actions).includes('cut n2--n5'));
  assert.equal(actions.find(({ form }) => form === 'request')?.key, 'C');
});

test('a crashed node can restart', () => {
  assert.equal(menuOf(nodeThing('n2'), faulty)[0].step, 'restart n2');
  assert.equal(reasonOf(nodeThing('n2'), faulty, 'Fire election timer'), 'n2 is crashed');
  assert.equal(reasonOf(nodeThing('n2'), faulty, 'Pause server'), 'n2 is crashed');
});

test('only a running timer can fire', () => {
  const reason = reasonOf(nodeThing('n1'), quiet, 'Fire election timer');
  assert.equal(reason, 'the timer is not running');
  assert.ok(possibleSteps(menuOf(nodeThing('n1'), quiet)).includes('timeout n1 heartbeat'));
});

test('a paused node can resume, an isolated node can reconnect', () => {
  assert.ok(possibleSteps(menuOf(nodeThing('n3'), faulty)).includes('resume n3'));
  const reconnect = menuOf(nodeThing('n4'), faulty).find(({ key }) => key === 'P');
  assert.deepEqual([reconnect?.label, reconnect?.step], ['Reconnect', 'heal']);
  const withMoreCuts = { ...faulty, links: [...faulty.links, ...cuts('n1->n3')] };
  const healsMore = menuOf(nodeThing('n4'), withMoreCuts).find(({ key }) => key === 'P');
  assert.equal(healsMore?.label, 'Reconnect (heals all links)');
  assert.ok(possibleSteps(menuOf(nodeThing('n4'), faulty)).includes('heal n4--n1'));
});

test('a single node cannot be isolated, and some nodes take no requests', () => {
  assert.equal(reasonOf(nodeThing('n1'), samples.single, 'Isolate'), 'there is no other server');
  assert.ok(!menuOf(nodeThing('n1'), samples.paxos).some(({ form }) => form === 'request'));
});

test('the actions of a message depend on its state', () => {
  const messageThing = (/** @type {string} */ id) => ({ kind: 'message', id });
  const shown = view({
    nodes: [node('n1'), node('n2')],
    messages: [message('n1->n2#1'), message('n1->n2#2', { lost: 1 }), message('n1->n2#3', { held: true })],
  });
  assert.deepEqual(possibleSteps(menuOf(messageThing('n1->n2#1'), shown)), [
    'drop n1->n2#1',
    'duplicate n1->n2#1',
    'deliver n1->n2#1',
    'delay n1->n2#1 200ms',
  ]);
  const allHave = (/** @type {string} */ id, /** @type {string} */ reason) =>
    menuOf(messageThing(id), shown).every(({ disabledReason }) => disabledReason === reason);
  assert.ok(allHave('n1->n2#2', 'it is lost'));
  assert.ok(allHave('n1->n2#9', 'it has arrived'));
  assert.equal(reasonOf(messageThing('n1->n2#3'), shown, 'Deliver now'), 'n2 is paused');
  assert.deepEqual(possibleSteps(menuOf(messageThing('n1->n2#3'), shown)), ['drop n1->n2#3']);
});

test('a message cannot be delivered in a direction that is cut', () => {
  const shown = { ...partitioned, messages: [message('n3->n4#1'), message('n4->n3#1')] };
  assert.equal(reasonOf({ kind: 'message', id: 'n3->n4#1' }, shown, 'Deliver now'), 'the link is cut');
  assert.equal(reasonOf({ kind: 'message', id: 'n4->n3#1' }, shown, 'Deliver now'), undefined);
});

test('a link can be cut one way or both ways, and healed', () => {
  const link = { kind: 'link', from: 'n3', to: 'n4' };
  assert.deepEqual(possibleSteps(menuOf(link, quiet)), ['cut n3--n4', 'cut n3->n4', 'cut n4->n3']);
  assert.deepEqual(possibleSteps(menuOf(link, partitioned)), ['cut n3--n4', 'cut n4->n3', 'heal n3--n4']);
});

test('a client can send a new request, or one for the last key', () => {
  const actions = menuOf({ kind: 'client', id: 'c1' }, quiet);
  assert.deepEqual(
    actions.flatMap(({ operation }) => operation ?? []),
    ['put', 'get', 'delete'],
  );
  assert.deepEqual(possibleSteps(actions), ['get c1 a', 'delete c1 a']);
});

const things = [
  nodeThing('n2'),
  nodeThing('n4'),
  { kind: 'message', id: 'n1->n3#7' },
  { kind: 'link', from: 'n1', to: 'n3' },
  { kind: 'client', id: 'c1' },
];

test('no key has two actions in a menu', () => {
  for (const thing of things) {
    const keys = menuOf(thing, faulty).flatMap(({ key }) => key ?? []);
    assert.equal(new Set(keys).size, keys.length, keys.join(' '));
  }
});

test('a key does the same in a menu and on the page', () => {
  // On the page these commands run the entry of the selected thing, or do the same for all things.
  const shared = ['crash-node', 'spread-timers', 'request', 'pause-node', 'partition', 'recover-all'];
  for (const thing of things) {
    for (const { key } of menuOf(thing, faulty)) {
      const binding = KEYS.find(({ keys }) => key && keys.includes(key.toLowerCase()));
      if (binding) assert.ok(shared.includes(binding.command), `${key} of a ${thing.kind} is ${binding.command}`);
    }
  }
});

test('a missing node has no actions', () => {
  assert.deepEqual(menuOf(nodeThing('n77'), quiet), []);
});
