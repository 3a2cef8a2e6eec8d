// Each press of "One event forward" or "One event back" changes the picture, and the caption says what has happened.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { SvgRenderer } from '../core/widgets/svg.js';
import { RUN } from '../shell/front-page/run.js';
import { compareMessages } from '../views/stage/frame-changes.js';
import { RecordedScenes } from '../views/story/recorded-scenes.js';
import { unpackRecording } from '../views/story/recording.js';
// This comes first, because lit-html must load before there is a fake document.
import { openLive, openPlayer } from './paused-player.js';
import { media } from './fake-figure.js';
import { textOf } from './stories.js';
import { CAPTIONS, needs } from './translated.js';

const GERMAN = await loadLanguage('de');

// With reduced motion, each press shows its result at once.
media.matches = true;

/** What was drawn last. */
let marks = [];
SvgRenderer.prototype.render = (drawn) => (marks = drawn);

/** Draining timers, and messages that only make room for each other, don't count as a change. */
function readPicture() {
  const messages = marks.filter(({ thing }) => thing?.kind === 'message').map(({ thing }) => thing.id);
  const others = marks.filter(({ layer }) => layer !== 'paths' && layer !== 'messages');
  return JSON.stringify([messages.sort(), others.map((mark) => [mark.key, mark.classes, mark.draw()])]);
}

async function openFrontPage(t, actions, language) {
  const player = await openLive(t, RUN, language);
  player.playback.keepsRunning = true;
  for (const action of actions) {
    const { app } = player.scenes;
    const idOf = (link) => player.frame.messages.find(({ id }) => id.startsWith(link)).id;
    const steps = [action].flat().map((step) => step.replace(/n\d->n\d/, idOf));
    assert.ok(app.apply('caption', ...steps), app.feedback('caption'));
    await player.whenReady();
    player.finishMotion();
  }
  return player;
}

/** Presses once, and checks what the reader sees. */
async function press(player, direction = 1) {
  const before = { picture: readPicture(), sentence: player.sentence, step: player.frame.step };
  await player.navigation.stepEvent(direction);
  const { sentence, frame } = player;
  const where = `from step ${before.step} to ${frame.step}: ${sentence}`;
  assert.equal(Math.sign(frame.step - before.step), direction, where);
  assert.notEqual(sentence, before.sentence, where);
  assert.ok(readPicture() !== before.picture, where);
  assert.doesNotMatch(sentence, /^$|undefined|[{}]|takes effect later/, where);

  // The last press in a scene also takes the unseen steps after its event.
  const { frames } = player.scenes.current;
  const index = frames.indexOf(frame);
  if (index > 0 && index < frames.length - 1 && sentence !== player.scene.sentence) {
    const { arrivals, lost, sent } = compareMessages(frames[index - 1], frame);
    const actor = arrivals[0]?.to ?? sent[0]?.from ?? lost[0]?.to;
    if (actor?.startsWith('n')) assert.ok(sentence.includes(actor), `${actor} acts ${where}`);
  }
  return sentence;
}

async function pressOften(player, count, direction = 1) {
  const sentences = [];
  while (sentences.length < count) sentences.push(await press(player, direction));
  return sentences;
}

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const SITUATIONS = {
  heartbeats: [[], /n3 sends a round of heartbeats\. n3’s heartbeat reaches n\d\./],
  'an election': [['crash n3'], /votes for n\d in term 2\..* A majority votes for/],
  'a split vote': [
    ['crash n3', 'timeout n1', 'timeout n5', 'deliver n1->n2', 'deliver n5->n4'],
    /n4 does not vote for n1: it has voted for n5\..* hasn’t heard from n3, so it asks again\..* A majority votes/,
  ],
  'a write': [['put c1 a 4 to n3'], /n3 appends a=4 .* commits it\..* hears that a=4 is stored\./],
  'a partition': [['partition n3 n4 | n1 n2 n5', 'put c1 a 4 to n3'], /The copy of a=4 for n1 is lost\./],
  duplicates: [['duplication all 100%', 'put c1 a 4 to n3'], /The copy of a=4 reaches/],
  'a stuck leader': [['crash n1', 'crash n2', 'crash n4', 'put c1 a 4 to n3'], /gets no answer|asks n\d/],
  'stuck candidates': [['crash n1', 'crash n2', 'crash n3'], /vote request to n3 is lost\./],
};

for (const [name, [actions, expected]] of Object.entries(SITUATIONS)) {
  test(`${name}: each press changes the picture and the caption, in both directions`, async (t) => {
    const player = await openFrontPage(t, actions);
    assert.match((await pressOften(player, 45)).join(' '), expected);
    while (player.scenes.number > actions.length + 1) await press(player, -1);
  });
}

test('each event has a German caption', needs('de', ...CAPTIONS), async (t) => {
  const [actions] = SITUATIONS['a partition'];
  const sentences = await pressOften(await openFrontPage(t, actions, GERMAN), 45);
  assert.doesNotMatch(sentences.join(' '), /\b(the|to|for|of|its?|is|from|reaches|event)\b/i);
});

test('the retries of a disconnected client get no press', async (t) => {
  const player = await openFrontPage(t, ['put c1 a 4 to n3']);
  await press(player);
  assert.ok(player.scenes.app.apply('caption', ...SERVERS.map((id) => `loss c1--${id} 100%`)));
  await player.whenReady();
  player.finishMotion();
  const sentences = await pressOften(player, 35);
  assert.ok(player.scenes.app.session.view.clients[0].running.attempts > 1);
  assert.doesNotMatch(sentences.join(' '), /Client 1/);
});

test('a press ends even if nothing can happen any more', async (t) => {
  const player = await openFrontPage(t, [SERVERS.map((id) => `crash ${id}`)]);
  await player.navigation.stepEvent(1);
  assert.equal(player.sentence, 'No server is running, so nothing can happen.');
});

test('a recording tells its events as the live story does', async (t) => {
  const read = (path) => JSON.parse(readFileSync(new URL(`../pkg/recordings/${path}.json`, import.meta.url)));
  for (const language of [ENGLISH, GERMAN]) {
    const importSteps = async (tag) => ({ default: read(`${tag}/partition.steps.${tag}`) });
    const scenes = new RecordedScenes(unpackRecording(read('partition')), importSteps);
    const recorded = await pressOften(await openPlayer(t, scenes, language), 20);
    assert.deepEqual(recorded, await pressOften(await openLive(t, textOf('partition'), language), 20));
  }
});

test('the author’s sentence comes back with Play, Next and Back', async (t) => {
  for (const move of ['resume', 'next', 'back']) {
    const player = await openLive(t, textOf('election'));
    await pressOften(player, 3);
    assert.notEqual(player.sentence, player.scene.sentence);
    await (move === 'resume' ? player.playback : player.navigation)[move]();
    assert.equal(player.sentence, player.scene.sentence, move);
    player.playback.pauseNow();
  }
});

test('another window that shows the same position tells the same event', async (t) => {
  const player = await openLive(t, textOf('election'));
  await pressOften(player, 3);
  const other = await openLive(t, textOf('election'));
  await other.navigation.goTo(player.scenes.number);
  other.playhead.showPosition(player.position);
  assert.equal(other.sentence, player.sentence);
});

test('before a question, captions tell only what arrives, and the presses stop at the question', async (t) => {
  const player = await openLive(
    t,
    `num_nodes = 3
script = '''
say "Three servers."
say "Something happens."
timeout n1
settle
put c1 x 7 to n1
settle
ask "Who leads?" now leader ?
say "The end."
crash n2
'''`,
  );
  player.setControls('step', true);
  do assert.doesNotMatch(await press(player), /lead|major|commit|needs/);
  while (player.isMoving);
  await player.navigation.stepEvent(1);
  await player.navigation.stepEvent(1);
  assert.equal(player.scenes.number, 2);
});
