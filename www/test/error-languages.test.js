// Scripts may compare the errors of a session or a player, so these are English in every language. Only the
// reader gets a translation.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { App } from '../core/session/app.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { loadLanguage } from '../core/texts/languages.js';
import { wasm } from './packages.js';
import { CAPTIONS, needs } from './translated.js';

const GERMAN = needs('de', ...CAPTIONS, 'session', 'files', 'generated');
const TOO_LARGE = '#'.repeat(wasm.max_scenario_megabytes() * 2 ** 20 + 1);
/** Its hash is wrong, and the terms of its servers are inferred. */
const WITH_NOTICES = `length = "0ms"
hash = "0123456789abcdef"
${wasm.read_logs('n1: 1 1 2 4\nn2: 1 1 2\nn3: 1 1 3 3').scenario}`;

async function createApp(tag) {
  const session = new Session(wasm, { num_nodes: 1 });
  const app = new App(session, new SessionPlayer(session));
  app.language = await loadLanguage(tag);
  return app;
}

test('a player that has nowhere to go', GERMAN, async () => {
  const app = await createApp('de');
  const expectError = (method, command, english, german) => {
    assert.equal(app.player[method](), english);
    app.run(command);
    assert.equal(app.feedback('caption'), german);
  };
  expectError('previousEvent', 'previous-event', 'This is the start.', 'Das ist der Anfang.');

  app.apply('caption', 'crash n1');
  expectError('nextEvent', 'next-event', 'No more events.', 'Keine weiteren Ereignisse.');
  const idle = ['Nothing new happens: the cluster is idle.', 'Es geschieht nichts Neues: Der Cluster ruht.'];
  expectError('skipDetails', 'skip-details', ...idle);
});

test('a session during a long travel', GERMAN, async () => {
  const app = await createApp('de');
  const travel = app.session.travel('time', 60e6, '', 0);
  assert.equal(app.session.apply('crash n1'), 'Wait until the simulation is done, or cancel it.');
  app.apply('caption', 'crash n1');
  assert.equal(app.feedback('caption'), 'Warte, bis die Simulation fertig ist, oder brich sie ab.');
  await travel;
});

test('a text that is too large', GERMAN, async () => {
  const app = await createApp('de');
  assert.match(await app.session.open(TOO_LARGE), /^This text is too large/);
  await app.open('open', TOO_LARGE);
  assert.match(app.feedback('open'), /^Dieser Text ist zu groß/);
});

for (const tag of ['de', 'zh-Hans']) {
  test(`the notices about a run, in ${tag}`, needs(tag, 'names', 'files', 'generated'), async () => {
    const app = await createApp(tag);
    await app.open('open', WITH_NOTICES);
    assert.match(app.session.notice, /^This run differs from the saved one\..* in term 4, because/);
    assert.match(app.feedback('caption'), /n[23]/);
    assert.doesNotMatch(app.feedback('caption'), /differs|because/);
  });
}
