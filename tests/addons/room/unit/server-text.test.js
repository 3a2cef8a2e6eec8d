import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorText } from '../../../../www/addons/room/server-text.js';
import { messageCells } from '../../../../www/addons/room/steer-messages.js';
import { ENGLISH, loadLanguage } from '../../../../www/core/texts/languages.js';
import { CAPTIONS, needs } from '../../../../www/test/translated.js';
import { fakePage } from './fake-room-server.js';

const german = await loadLanguage('de');

/** The error of a command that gets this reply. */
function rejectionBy(t, reply) {
  const page = fakePage(t);
  const connection = page.connect();
  page.socket.greet();
  const sent = connection.send({ do: 'next' });
  page.socket.reply(reply);
  return sent.catch((error) => error);
}

test('an error is translated by its kind, and not by its text', needs('de', 'room-server'), async (t) => {
  const errorKind = { kind: 'room.no-free-text', values: { what: 'key' } };
  const error = await rejectionBy(t, { error: 'any wording', errorKind });
  assert.match(errorText(error, german), /Wähle den Schlüssel aus der Liste/);
  assert.equal(errorText(error, ENGLISH), 'any wording');
});

test('a step that the simulation rejects is translated as on the stage', needs('de', ...CAPTIONS), async (t) => {
  const errorKind = { kind: 'already-leader', values: { node: 'n1' } };
  const error = await rejectionBy(t, { error: 'n1 leads already', errorKind });
  assert.equal(errorText(error, german), 'n1 ist schon Leader');
});

for (const [description, errorKind] of [
  ['without a kind', undefined],
  ['of an unknown kind', { kind: 'room.new-rule', values: {} }],
]) {
  test(`an error ${description} stays English`, async (t) => {
    const error = await rejectionBy(t, { error: 'this question is closed', errorKind });
    assert.equal(errorText(error, german), 'this question is closed');
  });
}

test('a message without kinds stays English', () => {
  const message = { at: 0, from: 'n1', to: 'n2', text: 'Ping: term 1', fate: 'on its way' };
  assert.deepEqual(messageCells(message, 'de').slice(1), ['n1 → n2', 'Ping: term 1', 'on its way']);
});
