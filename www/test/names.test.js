// The names of the page, in the texts of the simulation and above the menu of a server.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { menuHeading } from '../core/model/menu-heading.js';
import { Session } from '../core/session/session.js';
import { reword, rewordValue } from '../core/model/names.js';
import { wasm } from './packages.js';

/** @param {Session} session */
const wait = (session, millis = 1000) => session.travel('until', session.view.now + millis * 1000, '', Infinity);

test('a sentence gets the names of the page', () => {
  for (const [text, expected] of [
    ['c2 sends `put x 2` to n1 (attempt 2)', 'client 2 sends x=2 to n1 (attempt 2)'],
    ['c1 is answered: get x → "2"', 'client 1 is answered: x=? → "2"'],
    ['applies entry 2: PUT "x" = "1" -> OK', 'applies entry 2: x=1 → OK'],
    ['slot 5: GET "y" -> NOT FOUND', 'slot 5: y=? → not found'],
    ['applies entry 3, get x: "1"', 'applies entry 3, x=?: "1"'],
    ["c1's `get x` found nothing", "client 1's x=? found nothing"],
    ['sends `get x by lease` to n1', 'sends x=? by lease to n1'],
    ['Nodes elect a leader, and no node lies.', 'Servers elect a leader, and no server lies.'],
    ['n1 cannot get a majority', 'n1 cannot get a majority'],
  ]) {
    assert.equal(reword(text), expected);
  }
});

test('English that begins like a command stays as it is', () => {
  for (const text of ['n1 waits: get a majority first', 'n1 must wait, get votes', 'put it first (get help)']) {
    assert.equal(reword(text), text);
  }
  assert.equal(rewordValue('get a majority first'), 'get a majority first');
});

test('the commands in a value get the names of the page', () => {
  for (const [value, expected] of [
    ['get x', 'x=?'],
    ['put x 7, term 1', 'x=7, term 1'],
    ['put x 1 (term 1), delete y (term 2)', 'x=1 (term 1), delete y (term 2)'],
    ['request: put node c2', 'request: node=c2'],
  ]) {
    assert.equal(rewordValue(value), expected);
  }
});

test('keys, values, steps of scripts and the IDs of messages stay as they are', () => {
  for (const [text, expected = text] of [
    ['sends `put node c2` to n1', 'sends node=c2 to n1'],
    ['is answered: put c1 node → key already exists: c1', 'is answered: c1=node → key already exists: c1'],
    ['is answered: delete node → OK'],
    ['GET "c2" -> "node"', 'c2=? → "node"'],
    ['PUT "$1" = "$&" -> OK', '$1=$& → OK'],
    ['The last change of `node` was `put c1 a 1`'],
    ['n5->c2#1 has arrived'],
  ]) {
    assert.equal(reword(text), expected);
  }
  assert.equal(
    reword('c1 found nothing, but node had a value', ['node']),
    'client 1 found nothing, but node had a value',
  );
});

test('no event of any protocol keeps a name of scripts', () => {
  for (const { protocol } of wasm.protocols()) {
    const session = new Session(wasm, { protocol, seed: 1, traffic: true });
    wait(session, 2000);
    const texts = session.events.map(({ text }) => reword(text));
    assert.ok(
      texts.some((text) => /\w=\S/.test(text)),
      protocol,
    );
    assert.deepEqual(
      texts.filter((text) => /\b(c\d|put|get \w\b|PUT|GET|DELETE|nodes?)\b/.test(text)),
      [],
      protocol,
    );
  }
});

test('the menu of a server begins with a sentence, in every protocol', () => {
  const headings = (/** @type {Session} */ { view, vocabulary }) =>
    view.nodes.map(({ id }) => menuHeading({ kind: 'node', id }, view, vocabulary));
  const titles = new Set();
  for (const { protocol } of wasm.protocols()) {
    const session = new Session(wasm, { protocol, seed: 1 });
    const collect = () => headings(session).forEach(({ title }) => titles.add(title));
    for (let i = 0; i < 50; i += 1) collect(wait(session, 10));
    if (protocol === 'raft') {
      const facts = 'voted for n5, follows n5, last index 1, commitIndex 1';
      assert.deepEqual(headings(session)[3], { title: 'n4 is a follower in term 1', facts });
    }
    for (const { id } of session.view.nodes) session.apply(`crash ${id}`);
    collect();
  }
  for (const title of ['n5 is the leader in term 1', 'leader 1 leads in ballot 1.1', 'n1 has crashed']) {
    assert.ok(titles.has(title), title);
  }
});
