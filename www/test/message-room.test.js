// No message covers another's words, a client or a name: in motion, at rest or paused, in the built-in stories and in
// random runs with faults. Words don't flicker, and don't simply stay away either.
//
// A third of the scenes play, each at one size. MESSAGE_RUNS=40 plays every scene at every size and at 60 pictures a
// second, with that many random runs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { animate, toAnimationTime } from '../views/stage/animation.js';
import { Canvas } from '../views/stage/canvas.js';
import { isInFlight, pinMessages, routeSharesOf } from '../views/stage/flight-progress.js';
import { layoutScene } from '../views/stage/layout.js';
import { PausedMessages } from '../views/stage/paused-messages.js';
import { LAYERS, drawPicture } from '../views/stage/picture.js';
import { seededPicker } from './seeded-picker.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { ROOMS, boxOf, contains, overlaps } from './stage-boxes.js';
import { record, recordRandomly } from './stage-runs.js';

const IS_LONG = 'MESSAGE_RUNS' in process.env;
const RUNS = Number(process.env.MESSAGE_RUNS ?? 8);
const CLUSTERS = [
  ...[3, 5, 9].map((count) => `num_nodes = ${count}`),
  ...['eventual', 'multi_paxos', 'single_server', 'two_phase_commit', 'viewstamped'].map((id) => `protocol = "${id}"`),
];

/** Milliseconds between two pictures. This divides none of the stage's own times. */
const FINE_FRAME_MS = 17;
const FRAME_MS = IS_LONG ? FINE_FRAME_MS : 37;
/** Words that come or go for less than this flicker. */
const FLICKER_MS = 120;

const german = await loadLanguage('de');
const SCREENS = Object.keys(ROOMS).map((size, i) => ({ size, language: i % 2 ? german : ENGLISH }));

const faults = {
  "no message covers another's words": [],
  'no message covers a client': [],
  'no message covers a name': [],
  'no moving words cover a yes or a no': [],
  'words do not flicker': [],
  'with up to five servers, every paused message can be clicked': [],
};
const [coveredWords, coveredClients, coveredNames, coveredSigns, flickers, unreachable] = Object.values(faults);
/** By size, for each scene of a narrated story with up to five servers: the share of messages that can be read. */
const readableShares = new Map(SCREENS.map(({ size }) => [size, []]));
let pictureCount = 0;

const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;
const isMostlyReadable = (share) => share > 0.5;

/** The box around a rectangle that is turned about the origin of its mark. */
function turned({ left, right, top, bottom }, [x, y, , degrees = 0]) {
  const sin = Math.sin((degrees * Math.PI) / 180);
  const cos = Math.cos((degrees * Math.PI) / 180);
  const corners = [left - x, right - x].flatMap((dx) => [top - y, bottom - y].map((dy) => [dx, dy]));
  const xs = corners.map(([dx, dy]) => x + dx * cos - dy * sin);
  const ys = corners.map(([dx, dy]) => y + dx * sin + dy * cos);
  return { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) };
}

/** Where the shapes and the words of a mark are. */
function measure({ key, layer, transform, draw, thing }) {
  const place = transform.match(/-?[\d.]+/g).map(Number);
  const shapes = draw().filter(([tag]) => tag !== 'path');
  const boxes = shapes.map((shape) => (place.length > 3 ? turned(boxOf(shape, place), place) : boxOf(shape, place)));
  return {
    key,
    id: thing?.id ?? key.split(' ')[1],
    depth: LAYERS.indexOf(layer),
    scale: place[2],
    boxes,
    words: boxes.filter((_, i) => shapes[i][0] === 'text'),
    isSign: shapes[0][1].class.startsWith('answer-disc'),
  };
}

/** The last measurement of each mark, by key. Most marks stay as they are from one picture to the next. */
const measured = new Map();
function measureOnce(mark) {
  const { key, content, transform } = mark;
  const last = measured.get(key);
  if (last?.content === content && last.transform === transform) return last.result;
  const result = measure(mark);
  measured.set(key, { content, transform, result });
  return result;
}

/** Within a layer, the order depends on which element came first, so either may be in front. */
const covers = (mark, other, boxes) =>
  mark !== other && mark.depth >= other.depth && mark.boxes.some((box) => boxes.some((each) => overlaps(box, each)));

/** @returns the messages of the picture, measured */
function checkPicture({ marks }, where) {
  pictureCount += 1;
  const find = (pattern) => marks.filter(({ key, opacity }) => pattern.test(key) && opacity > 0).map(measureOnce);
  const messages = find(/^(message|lost) /);
  if (messages.length === 0) return messages;
  const clients = find(/^(client|note) /);
  const heads = find(/^node /);
  for (const message of messages) {
    const report = (list, other) => other && list.push({ ...where, problem: `${message.key} covers ${other.key}` });
    const findCovered = (others, part) => others.find((other) => covers(message, other, other[part]));
    report(coveredWords, findCovered(messages, 'words'));
    report(coveredClients, findCovered(clients, 'boxes'));
    report(coveredNames, findCovered(heads, 'words'));
  }
  return messages;
}

/** A scene on a stage, which draws as `Stage.draw` does. */
class Screen {
  constructor(frames, how, { size, language: { tag }, frameMs = FRAME_MS }) {
    this.frameMs = frameMs;
    this.animation = animate(frames, {}, how);
    this.layout = layoutScene(frames, this.animation, ROOMS[size]);
    this.options = { epochWord: 'term', tag };
  }

  canvasAt(time) {
    return new Canvas(this.animation, toAnimationTime(this.animation, time), this.layout, this.options);
  }

  draw(time, options) {
    return drawPicture(this.animation, time, this.layout, { ...this.options, ...options });
  }

  freeze(time, options) {
    this.options = { ...this.options, frozenAt: toAnimationTime(this.animation, time) };
    this.options.pins = pinMessages(this.canvasAt(time));
    return this.draw(time, { ...options, isFreezeFrame: true });
  }
}

/** Plays the moments that have messages, and returns those messages for each. */
function checkMotion(screen, where, { from = 0, until = Infinity, ...options } = {}) {
  const { animation } = screen;
  const moments = [];
  let isEmpty = false;
  for (let time = from; time < Math.min(until, animation.duration); time += screen.frameMs) {
    const clock = toAnimationTime(animation, time);
    const staysEmpty = isEmpty && !animation.flights.some((flight) => flight.appearsAt <= clock && clock < flight.end);
    const messages = staysEmpty ? [] : checkPicture(screen.draw(time, options), { ...where, time });
    isEmpty = messages.length === 0;
    moments.push({ time, clock, messages });
  }
  checkFlicker(moments, where);
  return moments;
}

function checkFlicker(moments, where) {
  /** By message: whether it has words, and the last moment before that changed. */
  const states = new Map();
  for (const [i, { time, messages }] of moments.entries()) {
    for (const { id, words } of messages) {
      const hasWords = words.length > 0;
      const state = states.get(id) ?? { hasWords, changedAfter: -Infinity };
      states.set(id, state);
      if (state.hasWords === hasWords) continue;
      if (time - state.changedAfter < FLICKER_MS) flickers.push({ ...where, time, problem: id });
      states.set(id, { hasWords, changedAfter: moments[i - 1].time });
    }
  }
}

/** A sign that has found no place to rest is small, and may lie behind others. */
function checkSigns({ animation, layout }, moments, where) {
  for (const { time, clock, messages } of moments) {
    const signs = messages.filter(
      ({ key, isSign, scale }) => isSign && scale > 0.9 * layout.unit && !/^lost/.test(key),
    );
    for (const message of messages.filter(({ words }) => words.length > 0)) {
      const { start, end } = animation.flights.find((flight) => flight.message.id === message.id);
      const sign = start < clock && clock < end && signs.find((each) => covers(message, each, each.boxes));
      if (sign) coveredSigns.push({ ...where, time, problem: `${message.key} covers ${sign.key}` });
    }
  }
}

/** The copies of a broadcast count as one message, which can be read while any of them can. */
function findReadableShares({ animation, layout }, moments) {
  const hasWords = ({ message: { kind, text } }) => !/yes|no|ping/.test(kind) && text !== 'OK' && text !== '';
  const broadcasts = new Map();
  for (const flight of animation.flights.filter(hasWords)) {
    const key = `${flight.message.from} ${flight.message.text} ${flight.sentAt}`;
    broadcasts.set(key, [...(broadcasts.get(key) ?? []), flight]);
  }
  return [...broadcasts.values()].flatMap((copies) => {
    const isCopy = (id) => copies.some(({ message }) => message.id === id);
    const isReadable = ({ id, words, scale }) => isCopy(id) && words.length > 0 && scale > 0.75 * layout.unit;
    const inFlight = moments.filter(({ clock }) => copies.some(({ start, end }) => start <= clock && clock < end));
    const readable = inFlight.filter(({ messages }) => messages.some(isReadable));
    return inFlight.length > 0 ? readable.length / inFlight.length : [];
  });
}

/** A press freezes the picture, and a pause spreads its messages out. Then the scene plays on. */
function checkPause(screen, time, where) {
  checkPicture(screen.freeze(time), { ...where, time, how: 'frozen' });
  const paused = { ...where, time, how: 'paused' };
  const messages = checkPicture(screen.freeze(time, { pausedMessages: new PausedMessages() }), paused);
  const canvas = screen.canvasAt(time);
  const flights = screen.animation.flights.filter((flight) => isInFlight(canvas, flight));
  // Beyond that, a small figure has no room for all.
  if (canvas.heads.size <= 5 && flights.length <= 8) {
    for (const { message } of flights) {
      const mark = messages.find(({ id }) => id === message.id);
      const hides = (other) => other !== mark && other.depth >= mark.depth && contains(other.boxes[0], mark.boxes[0]);
      if (!mark || messages.some(hides)) unreachable.push({ ...paused, problem: message.id });
    }
  }
  checkMotion(screen, { ...where, how: 'after a pause' }, { from: time, until: time + 400 });
}

/** A paused reader goes on to the next event. */
function checkStep(frames, from, to, setup, where) {
  const pausedMessages = new PausedMessages();
  const before = new Screen(frames, { part: { from, to: from, shares: {} } }, setup);
  before.freeze(0, { pausedMessages });
  const step = new Screen(frames, { part: { from, to, shares: routeSharesOf(before.canvasAt(0)) } }, setup);
  checkMotion(step, { ...where, how: 'stepping' }, { pausedMessages });
}

/** @returns where its messages rest at the end */
function checkScene(frames, carried, setup, { name, isStory, pick }) {
  measured.clear();
  const screen = new Screen(frames, { carried }, setup);
  const { duration, events, flights, nodes } = screen.animation;
  const where = { scene: `${name}, step ${frames.at(-1).step}, ${setup.size}`, how: 'playing' };
  const shares = routeSharesOf(screen.canvasAt(duration));
  const isSkipped = !IS_LONG && pick([true, true, false]);
  if (flights.length === 0 || isSkipped) return shares;

  const moments = checkMotion(screen, where);
  checkSigns(screen, moments, where);
  const readable = isStory && nodes.size <= 5 ? findReadableShares(screen, moments).map(isMostlyReadable) : [];
  if (readable.length > 0) readableShares.get(setup.size).push(mean(readable));
  checkPicture(screen.draw(duration), { ...where, time: duration, how: 'at rest' });
  checkPicture(screen.draw(duration, { isStill: true }), { ...where, time: duration, how: 'still' });
  checkPause(screen, pick(moments.filter(({ messages }) => messages.length > 0))?.time ?? 0, where);
  const at = pick([...events.keys()]);
  if (at > 0) checkStep(frames, events[at - 1], events[at], setup, where);
  return shares;
}

function checkRun(scenes, run) {
  for (const only of IS_LONG ? SCREENS : [undefined]) {
    let shares;
    for (const frames of scenes) shares = checkScene(frames, shares, only ?? run.pick(SCREENS), run);
  }
}

for (const [i, { name, text }] of shippedScenarios.entries()) {
  checkRun(record(text), { name, isStory: /^say /m.test(text), pick: seededPicker(i + 1) });
}

const randomRuns = new Map();
function randomRun(seed) {
  if (!randomRuns.has(seed)) {
    const cluster = CLUSTERS[seed % CLUSTERS.length];
    const pick = seededPicker(seed);
    const scenes = recordRandomly(`seed = ${seed}\nnum_clients = 3\n${cluster}`, pick);
    randomRuns.set(seed, { scenes, name: `${cluster}, seed ${seed}`, pick });
  }
  return randomRuns.get(seed);
}
for (let seed = 1; seed <= RUNS; seed += 1) checkRun(randomRun(seed).scenes, randomRun(seed));

/** Scenes that a sample would miss. Each plays, or goes on to one `event`, or is paused at a time. */
const RARE_SCENES = {
  'words swerve around a client and toward a yes': { seed: 6, step: 23, size: 'laptop with a question' },
  'a message gets room just before it rests as a chip': { seed: 3, step: 260, size: 'laptop' },
  'a chip at rest outranks the words beside it': { seed: 8, step: 113, size: 'laptop' },
  'a step takes the room of a message briefly': { seed: 1, step: 342, size: 'laptop', event: 16 },
  'a step takes a spot in a full sky': { seed: 15, step: 344, size: 'figure on a laptop', event: 13 },
  'a lost message falls past one without a spot': { seed: 9, step: 260, size: 'phone with a panel', pauseAt: 3264 },
  'a pause ends while a lost message has no room': { seed: 7, step: 87, size: 'figure on a laptop', pauseAt: 1037 },
  'copies leave a leader right beside a wall': {
    story: 'partition',
    step: 36,
    size: 'phone with a panel',
    pauseAt: 1972,
  },
};

/** One scene of a run, with its messages where the scenes before have left them. */
function findScene({ seed, story, step, size }) {
  const scenes = story ? record(shippedScenarios.find(({ name }) => name === story).text) : randomRun(seed).scenes;
  const setup = { ...SCREENS.find((each) => each.size === size), frameMs: FINE_FRAME_MS };
  let carried;
  for (const frames of scenes) {
    const screen = new Screen(frames, { carried }, setup);
    if (frames.at(-1).step === step) return { frames, screen, setup };
    carried = routeSharesOf(screen.canvasAt(screen.animation.duration));
  }
  return assert.fail(`the run ${story ?? seed} has changed: no scene ends at step ${step}`);
}

for (const [scene, { event, pauseAt, ...place }] of Object.entries(RARE_SCENES)) {
  const { frames, screen, setup } = findScene(place);
  const { events } = screen.animation;
  const where = { scene, how: 'playing' };
  measured.clear();
  if (event) checkStep(frames, events[event - 1], events[event], setup, where);
  else if (pauseAt) checkPause(screen, pauseAt, where);
  else checkSigns(screen, checkMotion(screen, where), where);
}

for (const [name, found] of Object.entries(faults)) {
  test(name, () => {
    const onePerScene = [...new Map(found.map((fault) => [fault.scene, fault])).values()];
    const examples = onePerScene
      .slice(0, 10)
      .map((f) => `${f.scene}, ${f.how}, ${Math.round(f.time)} ms: ${f.problem}`);
    const summary = `${found.length} faults in ${onePerScene.length} scenes, of ${pictureCount} pictures`;
    assert.equal(found.length, 0, [summary, ...examples].join('\n'));
  });
}

test('in a scene of a story, most messages can be read for most of their flight', (t) => {
  for (const [size, shares] of readableShares) {
    t.diagnostic(`${size}: ${Math.round(100 * mean(shares))}% in ${shares.length} scenes`);
  }
  const share = mean([...readableShares.values()].flat());
  assert.ok(share > 0.8, `only ${share}`);
});

const SCRIPT =
  'say "Elect."\ntimeout n5\nwhen committed 1\nsay "Rest."\nsettle\nsay "Write."\nput c1 a 4 to n5\nwhen committed 2';
const [ELECTION, , WRITE] = record(`num_nodes = 5\nscript = '''\n${SCRIPT}\n'''`);

for (const setup of SCREENS) {
  test(`each message of an election and a write can be read for most of its flight: ${setup.size}`, () => {
    const shares = [ELECTION, WRITE].flatMap((frames) => {
      const screen = new Screen(frames, {}, setup);
      return findReadableShares(screen, checkMotion(screen, {}));
    });
    // The request for votes, the no-op, the client's request and the entry.
    assert.equal(shares.length, 4);
    assert.ok(shares.every(isMostlyReadable), `${shares}`);
  });
}

test('paused messages that overflow the sky keep clear of the key, the numbers of the rows and a tag', () => {
  // The entry on its way to one follower, 32 times over, above short logs.
  const frame = WRITE.find(({ messages }) => messages.some(({ kind }) => kind === 'entry'));
  const entry = frame.messages.find(({ kind }) => kind === 'entry');
  const crowd = Array.from({ length: 32 }, (_, i) => ({ ...entry, id: `${entry.id}${i}` }));
  const kindsSeen = new Set();
  const covered = [];
  for (const setup of SCREENS) {
    for (const index of [1, 2]) {
      const pointers = [{ kind: 'copies', nodes: ['n5'], first: index, last: index }];
      const screen = new Screen([{ ...frame, messages: crowd, pointers }], {}, setup);
      const { marks } = screen.freeze(screen.animation.duration, { pausedMessages: new PausedMessages() });
      const messages = marks.filter(({ key }) => key.startsWith('message ')).map(measure);
      for (const words of marks.filter(({ key }) => /^(key|row|tag) /.test(key)).map(measure)) {
        kindsSeen.add(words.key.split(' ')[0]);
        if (messages.some((message) => covers(message, words, words.boxes)))
          covered.push(`${setup.size}: ${words.key}`);
      }
    }
  }
  assert.deepEqual([...kindsSeen].sort(), ['key', 'row', 'tag']);
  assert.deepEqual(covered, []);
});

test('the copies of a broadcast get their words as they move apart', () => {
  const screen = new Screen(WRITE, {}, SCREENS[0]);
  const copies = screen.animation.flights.filter(({ message }) => message.kind === 'entry');
  const { start, end } = copies[0];
  const counts = checkMotion(screen, {})
    .filter(({ clock }) => start < clock && clock < end)
    .map(({ messages }) => messages.filter(({ words }) => words.length > 0).length);
  assert.deepEqual([counts[0], counts.at(-1)], [1, 4]);
  assert.deepEqual(counts, counts.toSorted());
});

test('the words of a picture do not depend on the pictures before it', () => {
  const inOrder = new Screen(ELECTION, {}, SCREENS[0]);
  for (let time = 0; time < inOrder.animation.duration; time += FRAME_MS) {
    const alone = new Screen(ELECTION, {}, SCREENS[0]);
    assert.equal(JSON.stringify(inOrder.draw(time)), JSON.stringify(alone.draw(time)));
  }
});
