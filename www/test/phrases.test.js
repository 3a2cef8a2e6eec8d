// The simulation's short texts come with a kind and values, by which the page translates them.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { labelText } from '../core/model/protocol-words.js';
import { check_linearizability as checkLinearizability, initSync } from '../pkg/fast/fast.js';
import { claimText, conflictText, excuseText, fieldValue, gapNote } from '../views/lab/model/local-facts.js';
import { frameMessage, frameOf } from '../views/stage/frame.js';
import { answerText, localWords } from '../views/stage/words.js';
import { openText } from './packages.js';
import { needs } from './translated.js';

const GERMAN = needs('de', 'protocol-words', 'picture', 'names', 'lab-facts', 'violations');
const PEN = { tag: 'de' };

/** The cluster at the end of a script. */
function runOf(settings, script) {
  const core = openText(`num_nodes = 3\n${settings}\nscript = '''\n${script.replaceAll('; ', '\n')}\n'''`);
  core.start_seek('scene', 0);
  while (core.continue_seek(1000) === undefined);
  return core;
}

/** Runs until a message of this kind is in flight. */
function nextMessage(core, kind) {
  const find = () => core.view(undefined).messages.find((message) => message.kind === kind);
  for (let events = 0; events < 20 && !find(); events++) {
    core.start_seek('event', 0);
    while (core.continue_seek(1000) === undefined);
  }
  return find();
}

test('a label is translated by its phrase, whatever its English is', GERMAN, () => {
  const message = nextMessage(runOf('', 'timeout n1'), 'RequestVote');
  const { label, phrase } = message;
  assert.equal(labelText('reworded', 'de', phrase), 'Stimme?');
  assert.equal(labelText(label, 'de', undefined), 'vote?');
  assert.equal(localWords(frameMessage(message), PEN).text, 'Stimme?');
});

test('a frame says what the words of its entries and answers stand for', GERMAN, () => {
  const frame = frameOf(runOf('', 'timeout n1; settle; delete c1 x; settle').view(undefined));
  const entry = frame.nodes[0].entries.at(-1);
  assert.equal(localWords(entry, {}).text, 'delete x');
  assert.equal(localWords({ ...entry, text: 'reworded' }, PEN).text, 'x löschen');
  assert.equal(answerText(frame.clients[0], {}), 'x not found');
  assert.equal(answerText(frame.clients[0], PEN), 'x nicht gefunden');
});

test('the values of fields are translated', GERMAN, () => {
  const core = runOf('', 'timeout n1; settle; put c1 x 1 to n1; when log n1 = 1 1');
  const view = core.view(undefined);
  const valueIn = (facts, name, tag) =>
    fieldValue(
      facts.find((fact) => fact.name === name),
      tag,
    );
  assert.equal(valueIn(view.nodes[0].node.facts, 'last entry', 'de'), '2 (Amtszeit 1)');

  const { facts } = core.message(nextMessage(core, 'AppendEntries').id);
  assert.equal(valueIn(facts, 'entries', 'en'), 'x=1 (term 1)');
  assert.equal(valueIn(facts, 'entries', 'de'), 'x=1 (Amtszeit 1)');
});

test('the facts of a violation are translated', GERMAN, () => {
  const core = runOf('bug = "half_quorum"', 'timeout n1; timeout n2; settle; expect violation election-safety');
  const { claims } = core.checks().find(({ violation }) => violation).violation;
  assert.equal(claimText(claims[0], 'en'), 'leads term 1');
  assert.equal(claimText(claims[0], 'de'), 'führt Amtszeit 1');
});

test('a gap has its reason', GERMAN, () => {
  const [gap] = runOf('reads = "local"', 'settle').gaps();
  assert.match(gapNote(gap, 'en'), /^Linearizability is not checked, because any server answers/);
  assert.match(gapNote(gap, 'de'), /^Linearisierbarkeit wird nicht geprüft: Jeder Server beantwortet/);
});

test('the reason why answers are not linearizable is translated', GERMAN, () => {
  initSync({ module: readFileSync(new URL('../pkg/fast/fast_bg.wasm', import.meta.url)) });
  const script = 'timeout n1\nsettle\nisolate n3\nput c1 x 1 to n1\nsettle\nget c2 x to n3\nsettle';
  const report = checkLinearizability([
    ['num_nodes', '3', false],
    ['reads', 'local', true],
    ['opens_at', '5s', true],
    ['script', script, true],
  ]);
  const [{ phrases }] = report.keys;
  assert.equal(conflictText(phrases, 'en'), undefined);
  assert.equal(
    conflictText(phrases, 'de'),
    'x=? von Client 2 fand nichts, aber x hatte die ganze Zeit einen Wert, egal, wo man x=1 von Client 1 einordnet.',
  );
  assert.match(excuseText(report.not_guaranteed_because, report.phrase, 'de'), /^Jeder Server beantwortet/);
  assert.equal(report.requests[1].phrase.kind, 'key-not-found');
});
