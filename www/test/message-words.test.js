// What the menu and the name of a message say, and that the menus of the stage work.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { App } from '../core/session/app.js';
import { headingOf, stageMenuOf } from '../core/session/menus.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { thingLabel } from '../core/model/labels.js';
import { wasm } from './packages.js';
import { isTranslated } from './translated.js';

const takeStep = (session) => session.travel('event', 0, '', Infinity);
const apply = (session, ...steps) => steps.forEach((step) => assert.equal(session.apply(step), undefined, step));

/** The last message in flight on a link. Time passes until there is one, since a server first writes to its disk. */
function messageOn(session, from, to) {
  const find = () => session.view.messages.findLast((each) => each.from === from && each.to === to);
  for (let i = 0; i < 20 && !find(); i += 1) takeStep(session);
  return { kind: 'message', id: find().id };
}

/** Delivers the message on a link, and returns the title of its menu. */
function deliver(session, from, to) {
  const thing = messageOn(session, from, to);
  const { title } = headingOf(session, thing);
  apply(session, `deliver ${thing.id}`);
  return title;
}

/** n1 leads term 1, and n2 has its no-op. */
function elect(session) {
  apply(session, 'timeout n1');
  const links = [0, 1].flatMap(() => ['n1 n2', 'n2 n1']);
  return links.map((link) => deliver(session, ...link.split(' ')));
}

test('the messages of an election and a write say what they are', () => {
  const session = new Session(wasm, { nodes: 3 });
  assert.deepEqual(elect(session), [
    'n1 asks n2 for its vote in term 1',
    'n2 → n1: yes, you have my vote in term 1',
    'n1 → n2: a copy of a no-op (entry 1, term 1)',
    'n2 → n1: yes, my log matches yours up to entry 1',
  ]);
  apply(session, 'put c1 x 5 to n1');
  assert.equal(deliver(session, 'c1', 'n1'), 'client 1 asks n1 to store x=5');

  const copy = messageOn(session, 'n1', 'n2');
  if (isTranslated('de', 'labels', 'protocol-words', 'names', 'vocabulary')) {
    assert.deepEqual(headingOf(session, copy, 'de'), {
      title: 'n1 → n2: eine Kopie von x=5 (Eintrag 2, Amtszeit 1)',
      facts: 'AppendEntries\nterm: 1, leaderCommit: 0\nprevLogIndex: 1, prevLogTerm: 1\nentries: [x=5]',
    });
    assert.equal(thingLabel(copy, session.view, session.vocabulary, 'de'), 'Kopie von x=5, von n1 an n2, Amtszeit 1');
  }
  const name = thingLabel(copy, session.view, session.vocabulary);
  assert.equal(name, 'copy of x=5, from n1 to n2, term 1');

  assert.equal(deliver(session, 'n1', 'n2'), 'n1 → n2: a copy of x=5 (entry 2, term 1)');
  deliver(session, 'n2', 'n1');
  assert.equal(deliver(session, 'n1', 'c1'), 'n1 tells client 1 that its request has succeeded');
  apply(session, 'timeout n1 heartbeat');
  assert.equal(deliver(session, 'n1', 'n2'), 'n1 → n2: a heartbeat');
});

test('a menu shows the fields that decide what becomes of a message', () => {
  const session = new Session(wasm, { nodes: 3 });
  const factsOn = (from, to) => {
    const { facts } = headingOf(session, messageOn(session, from, to));
    deliver(session, from, to);
    return facts;
  };
  apply(session, 'timeout n1');
  assert.equal(factsOn('n1', 'n2'), 'RequestVote\nterm: 1\nlastLogIndex: 0, lastLogTerm: 0');
  assert.equal(factsOn('n2', 'n1'), 'RequestVoteReply\nterm: 1, voteGranted: true');
  assert.match(factsOn('n1', 'n2'), /prevLogIndex: 0, prevLogTerm: 0\nentries: \[no-?op\]$/);
  assert.equal(factsOn('n2', 'n1'), 'AppendEntriesReply\nterm: 1, success: true');
  apply(session, 'timeout n1 heartbeat');
  assert.match(factsOn('n1', 'n2'), /prevLogIndex: 1, prevLogTerm: 1\nentries: \[\]$/);
});

test('a copy gets no term from a log that a later leader may have changed', () => {
  const session = new Session(wasm, { nodes: 3 });
  elect(session);
  const copy = messageOn(session, 'n1', 'n3');
  apply(session, 'timeout n2');
  deliver(session, 'n2', 'n1');
  assert.equal(headingOf(session, copy).title, 'n1 → n3: a copy of a no-op (entry 1)');
});

/** Calls `visit` after each step of a run with requests and a crash, in every protocol. */
function inEveryProtocol(visit) {
  for (const { protocol } of wasm.protocols()) {
    const session = new Session(wasm, { protocol, seed: 1 });
    const app = new App(session, new SessionPlayer(session, false));
    for (const step of ['put c1 x 5', 'get c1 x', 'put c1 x 6', 'get c1 y', 'delete c1 x', 'crash n1']) {
      apply(session, step);
      for (let i = 0; i < 40; i += 1) {
        takeStep(session);
        visit(app, i);
      }
    }
    session.close();
  }
}

test('every message has a heading in every language', () => {
  const titles = new Set();
  inEveryProtocol(({ session }) => {
    for (const { id } of session.view.messages) {
      const thing = { kind: 'message', id };
      const english = headingOf(session, thing);
      titles.add(english.title);
      const translated = ['de', 'zh-Hans'].map((tag) => headingOf(session, thing, tag));
      assert.doesNotMatch(JSON.stringify([english, translated]), /undefined|NaN|\{\w+\}/);
    }
  });
  for (const expected of [/Accept with x=5 \(slot 1\)$/, /that the value is 5$/, /that x exists already$/]) {
    assert.ok(
      [...titles].some((title) => expected.test(title)),
      String(expected),
    );
  }
});

test('every entry of a menu on the stage has a label, promises no form, and is accepted', () => {
  inEveryProtocol((app, stepsSinceAction) => {
    if (stepsSinceAction !== 3) return;
    const { session } = app;
    const { nodes, messages: flying, steps } = session.view;
    const things = [
      { kind: 'client', id: 'c1' },
      ...[nodes[0], nodes.at(-1)].map(({ id }) => ({ kind: 'node', id })),
      ...nodes.slice(1, 2).map(({ id }) => ({ kind: 'link', from: 'n1', to: id })),
      ...flying.slice(0, 1).map(({ id }) => ({ kind: 'message', id })),
    ];
    for (const thing of things) {
      for (const action of stageMenuOf(app, thing).flatMap((each) => [each, ...(each.submenu ?? [])])) {
        assert.doesNotMatch(action.label, /undefined|^$/);
        if (action.submenu) continue;
        assert.doesNotMatch(action.label, /…/);
        if (action.disabledReason) continue;
        app.runAction(thing, action);
        assert.equal(app.feedback('caption'), '', `${session.vocabulary.protocol}: ${action.label}`);
        session.travel('steps', steps, '', Infinity);
      }
    }
  });
});
