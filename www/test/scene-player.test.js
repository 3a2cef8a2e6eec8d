// A scene can be frozen, stepped through, shown again elsewhere and continued, and its messages can be reached.

import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { ScenePlayer } from '../views/stage/scene-player.js';
import { ENGLISH } from '../core/texts/languages.js';
import { advance, fakeHost, isAnimating, media, send, setInView } from './fake-figure.js';
import { ROOMS } from './stage-boxes.js';
import { record } from './stage-runs.js';

const scriptOf = (leader, lines) => `num_nodes = 5\nscript = '''\ntimeout ${leader}\nsettle\nsay "Go."\n${lines}\n'''`;
const writeTo = (leader) => record(scriptOf(leader, `put c1 x 7 to ${leader}\nsettle`)).at(-1);
const WRITE = writeTo('n1');
const copiesIn = ({ messages }) => messages.filter(({ kind, isLost }) => kind === 'entry' && !isLost);
const SENT = WRITE.findIndex((frame) => copiesIn(frame).length === 4);
const PLAYING = { isPlaying: true, restsBetweenScenes: true };

function open(t, frames, room = ROOMS.laptop, options = {}) {
  const host = fakeHost(room);
  const calls = [];
  const handlers = {
    onSelect() {},
    onMenu: (thing) => calls.push(`menu ${thing.id ?? thing.kind}`),
    onPress: (isDown) => calls.push(isDown ? 'down' : 'up'),
    labelOf: () => '',
  };
  const controller = new AbortController();
  const callbacks = { onChange: () => calls.push('change'), onRest: () => calls.push('rest') };
  const player = new ScenePlayer(host, handlers, controller.signal, { language: ENGLISH, ...callbacks, ...options });
  t.after(() => controller.abort());
  player.show(frames, 'term');
  const elements = (prefix = '') =>
    host.descendants.filter((each) => each.getAttribute('data-key')?.startsWith(prefix));
  const places = (prefix) =>
    Object.fromEntries(elements(prefix).map((each) => [each.getAttribute('data-key'), each.getAttribute('transform')]));
  const playTo = (index) => {
    while (player.frame.step < frames[index].step) advance(20);
  };
  return { host, player, calls, elements, places, playTo };
}

const numbersOf = (transform) => transform.match(/-?[\d.]+/g).map(Number);

/** Rounding a share moves a message by a fraction of a pixel. */
function assertSamePlaces(actual, expected) {
  assert.deepEqual(Object.keys(actual).sort(), Object.keys(expected).sort());
  for (const [key, transform] of Object.entries(expected)) {
    const numbers = numbersOf(actual[key]);
    assert.ok(
      numbersOf(transform).every((number, i) => Math.abs(number - numbers[i]) < 0.3),
      `${key}: ${actual[key]} for ${transform}`,
    );
  }
}

test('out of view, a scene ends without animation frames, and the next one waits until the stage is back', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const pacing = { isPlaying: true, restsBetweenScenes: false };
  const { host, player, calls } = open(t, WRITE, ROOMS.laptop, { pacing });
  const waitAMinute = () => {
    for (let second = 0; second < 60; second += 1) {
      t.mock.timers.tick(1000);
      assert.equal(isAnimating(), false);
    }
  };
  player.cue(SENT, 0, () => calls.push('cue'));
  setInView(host, false);
  advance(20);
  waitAMinute();
  assert.deepEqual([player.frame, calls], [WRITE.at(-1), ['cue', 'change']]);

  // A key, a script or a room can still bring another scene.
  player.show(WRITE, 'term');
  waitAMinute();
  assert.deepEqual(calls, ['cue', 'change', 'change']);

  const timers = t.mock.method(globalThis, 'setTimeout');
  waitAMinute();
  assert.equal(timers.mock.callCount(), 0);
  timers.mock.restore();

  setInView(host, true);
  advance(20);
  assert.equal(calls.at(-1), 'rest');
});

test('a scene that comes back into view goes on at once, without a jump', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { host, player } = open(t, WRITE);
  setInView(host, false);
  advance(500);
  setInView(host, true);
  t.mock.timers.tick(1000);
  advance(120);
  assert.equal(player.position.time, 100);
});

test('a stage that something else follows plays on out of view', (t) => {
  const { host, player, calls } = open(t, WRITE, ROOMS.laptop, { isFollowed: () => true, pacing: PLAYING });
  setInView(host, false);
  player.finish();
  advance(2000);
  assert.equal(calls.at(-1), 'rest');
});

test('a frozen scene stands still, in its motion and in its rest, and goes on from there', (t) => {
  const { player, calls, places, playTo } = open(t, WRITE, ROOMS.laptop, { pacing: PLAYING });
  playTo(SENT);
  advance(500);
  player.isFrozen = true;
  const frozen = places('message');
  advance(9000);
  assert.deepEqual([places('message'), player.isMoving, calls], [frozen, true, []]);
  player.isFrozen = false;
  advance(20);
  assertSamePlaces(places('message'), frozen);
  while (player.isMoving) advance(20);
  player.isFrozen = true;
  advance(9000);
  assert.deepEqual(calls, ['change']);
  player.isFrozen = false;
  advance(1200);
  assert.equal(calls[1], 'rest');
});

test('a frozen scene steps from event to event, reaches its cue, and plays its rest', (t) => {
  const { player, calls, elements } = open(t, WRITE);
  player.isFrozen = true;
  player.cue(SENT, 0, () => calls.push('cue'));
  for (const index of player.events.filter((each) => each <= SENT)) {
    assert.deepEqual(calls, []);
    player.showFrame(index, { isAnimated: true });
    assert.equal(player.frame, WRITE[index]);
    advance(3000);
  }
  assert.deepEqual([player.frame, player.isMoving, calls], [WRITE[SENT], true, ['cue']]);
  assert.equal(elements('message').length, 4);
  assert.equal(elements('entry n1 2').length, 1);
  assert.equal(elements('entry n2 2').length, 0);

  player.showFrame(0);
  assert.deepEqual([player.frame, elements('entry n1 2').length], [WRITE[0], 0]);
  player.showFrame(SENT);
  player.isFrozen = false;
  advance(6000);
  assert.deepEqual([player.frame, player.isMoving, calls], [WRITE.at(-1), false, ['cue', 'change']]);
});

test('an entry that has only begun to fall is in its row once the picture is frozen, and stays there', (t) => {
  const { player, places, playTo } = open(t, WRITE);
  const rested = open(t, WRITE);
  rested.player.showFrame(SENT);
  playTo(SENT);
  for (const isFrozen of [true, false]) {
    player.isFrozen = isFrozen;
    advance(40);
    assert.deepEqual(Object.values(places('entry n1 2')), Object.values(rested.places('entry n1 2')));
  }
});

test('a falling entry passes in front of the count of its node', (t) => {
  const { elements, playTo } = open(t, WRITE);
  playTo(SENT);
  const backToFront = elements().map((each) => each.getAttribute('data-key'));
  const status = backToFront.indexOf('status n1');
  assert.ok(status >= 0 && status < backToFront.findIndex((key) => key.startsWith('entry n1 2')));
});

test('hidden heartbeats are no events', (t) => {
  const frames = record(scriptOf('n1', 'put c1 x 7\nat 200ms')).at(-1);
  const { player } = open(t, frames);
  const hasHeartbeat = ({ messages }) => messages.some(({ kind }) => kind === 'ping');
  const lastRound = frames.findLastIndex((frame, i) => i > 0 && hasHeartbeat(frame) && !hasHeartbeat(frames[i - 1]));
  assert.ok(lastRound > 0 && player.events[0] > 0 && player.events.at(-1) < lastRound);
});

test('with reduced motion, only a frozen scene shows its inside', (t) => {
  media.matches = true;
  t.after(() => (media.matches = false));
  const { player, elements } = open(t, WRITE);
  assert.equal(player.isMoving, false);
  player.isFrozen = true;
  player.show(WRITE, 'term');
  assert.equal(player.frame, WRITE[0]);
  player.showFrame(SENT, { isAnimated: true });
  assert.equal(elements('message').length, 4);
  player.isFrozen = false;
  advance(20);
  assert.deepEqual([player.frame, player.isMoving], [WRITE.at(-1), false]);
});

test('a position shows the same picture in another window, and its step in any case', (t) => {
  const { player, places, playTo } = open(t, WRITE);
  const same = open(t, WRITE);
  const small = open(t, WRITE, ROOMS.phone);
  const compare = () => {
    for (const other of [same, small]) {
      other.player.isFrozen = true;
      other.player.showPosition(JSON.parse(JSON.stringify(player.position)));
      assert.equal(other.player.frame, player.frame);
    }
    assert.deepEqual(same.places(), places());
  };
  playTo(SENT);
  advance(500);
  player.isFrozen = true;
  compare();
  player.showFrame(SENT + 1);
  compare();
  const { step } = WRITE[SENT];
  for (const rest of [{}, { time: 0 }, { time: 9, part: { from: 0, to: 999 } }, { time: 9, pins: null }]) {
    same.player.showPosition({ step, ...rest });
    assert.equal(same.player.frame, WRITE[SENT]);
  }
});

test('when copies are dropped one after the other, the others stay, and the focus goes to one of them', (t) => {
  const { host, player, elements, places, playTo } = open(t, WRITE);
  playTo(SENT);
  advance(650);
  player.isFrozen = true;
  const expected = places('message');
  for (const { id } of copiesIn(WRITE[SENT]).slice(0, 3)) {
    const before = player.frame;
    const messages = before.messages.map((message) => (message.id === id ? { ...message, isLost: true } : message));
    elements(`message ${id}`)[0].focus();
    player.show([before, { ...before, step: before.step + 1, messages }], 'term', { continuesPicture: true });
    assertSamePlaces(places('message'), expected);
    player.showFrame(1, { isAnimated: true });
    advance(40);
    assertSamePlaces(
      { id: places('lost')[`lost ${id}`].replace(/ scale.*/, '') },
      { id: expected[`message ${id}`].replace(/ scale.*/, '') },
    );
    advance(2000);
    delete expected[`message ${id}`];
    assertSamePlaces(places('message'), expected);
    const isInFigure = host.ownerDocument.activeElement.getAttribute('data-key')?.startsWith('message');
    assert.ok(isInFigure && host.ownerDocument.activeElement.getAttribute('tabindex') === '0');
  }
});

test('the focus goes to another copy also if the scene of the drop plays unfrozen, as that of an action does', (t) => {
  const before = WRITE[SENT];
  const [{ id }] = copiesIn(before);
  const messages = before.messages.map((message) => (message.id === id ? { ...message, isLost: true } : message));
  const { host, elements } = open(t, [before, { ...before, step: before.step + 1, messages }]);
  elements(`message ${id}`)[0].focus();
  advance(3000);
  assert.match(host.ownerDocument.activeElement.getAttribute('data-key') ?? 'the figure', /^message/);
});

test('a scene that continues the picture leaves out the replies that the picture has left out', (t) => {
  const reply = { id: 'reply', from: 'n2', to: 'n1', kind: 'yes', text: '', isLost: false };
  const frames = WRITE.slice(0, SENT + 1).map((frame) => ({ ...frame, messages: [...frame.messages, reply] }));
  const { player, elements } = open(t, frames);
  player.show([{ ...frames[0], messages: [] }], 'term');
  for (const scene of [frames, frames.slice(-1)]) {
    player.show(scene, 'term', { continuesPicture: true, isFinished: true });
    assert.deepEqual([elements('message').length, elements('message reply').length], [4, 0]);
  }
});

test('from the moment they are sent, each of four frozen copies takes a finger that is aimed at it', (t) => {
  for (const frames of [WRITE, writeTo('n3'), writeTo('n5')]) {
    const sent = frames.findIndex((frame) => copiesIn(frame).length === 4);
    for (const [size, room] of Object.entries(ROOMS)) {
      for (const wait of [0, 440, 500, 600, 800]) {
        const { host, player, calls, places, playTo } = open(t, frames, room);
        playTo(sent);
        advance(wait);
        player.isFrozen = true;
        const copies = Object.entries(places('message'));
        const withWords = copies.filter(([key]) => !key.endsWith('behind'));
        assert.equal(copies.length, 4, `${size}, ${wait} ms`);
        // The sky of the smallest figure is too low for four entries with their words.
        if (size !== 'figure on a phone') assert.equal(withWords.length, 4, `${size}, ${wait} ms`);
        for (const [key, transform] of copies) {
          const [clientX, clientY] = numbersOf(transform);
          calls.length = 0;
          send(host, 'pointerdown', host, { clientX, clientY, button: 0, pointerType: 'touch' });
          send(host, 'pointerup', host, { clientX, clientY });
          send(host, 'click', host, { detail: 1 });
          assert.deepEqual(calls, ['down', `menu ${key.split(' ')[1]}`, 'up'], `${size}, ${wait} ms`);
        }
      }
    }
  }
});

test('a press always ends, and opens a menu only if it is a click', (t) => {
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const { host, player, calls, elements } = open(t, record(scriptOf('n1', 'cut n2->n3')).at(-1));
  player.finish();
  const press = (key, ...events) => {
    const [target] = elements(key);
    calls.length = 0;
    send(host, 'pointerdown', target, { clientX: 0, clientY: 0, button: 0, pointerType: 'mouse' });
    for (const [type, clientX = 0] of events) send(host, type, target, { clientX, clientY: 0, detail: 1 });
    mock.timers.tick(1000);
    return [...calls];
  };
  assert.deepEqual(press('cut', ['pointerup'], ['click']), ['down', 'menu link', 'up']);
  assert.deepEqual(press('node n2', ['pointerup']), ['down', 'menu n2', 'up'], 'the browser sends no click');
  assert.deepEqual(press('node n2', ['pointerup', 90], ['click', 90]), ['down', 'up']);
  assert.deepEqual(press('node n2', ['pointercancel']), ['down', 'up']);
  assert.deepEqual(press('node n2', ['contextmenu'], ['pointerup']), ['down', 'menu n2', 'up']);

  calls.length = 0;
  const [head] = elements('node n2');
  for (const type of ['pointerdown', 'pointerup']) send(host, type, head, { clientX: 0, clientY: 0, button: 0 });
  host.ownerDocument.dispatchEvent(new Event('click'));
  mock.timers.tick(1000);
  assert.deepEqual(calls, ['down', 'up'], 'the page keeps the click for itself');
});
