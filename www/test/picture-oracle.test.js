// What the stage draws at rest agrees with the simulator, in every built-in story and in random runs with faults.
//
// PICTURE_RUNS=200 tries more random runs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { animate, toAnimationTime } from '../views/stage/animation.js';
import { Canvas } from '../views/stage/canvas.js';
import { pinMessages, routeSharesOf } from '../views/stage/flight-progress.js';
import { frameOf } from '../views/stage/frame.js';
import { layoutScene } from '../views/stage/layout.js';
import { PausedMessages } from '../views/stage/paused-messages.js';
import { drawPicture } from '../views/stage/picture.js';
import { openText } from './packages.js';
import { checkNetwork, checkServers } from './picture-checks.js';
import { History, inFlight } from './picture-history.js';
import { POINTER_KINDS, checkPointer, randomPointer } from './picture-pointers.js';
import { PictureReader } from './picture-reader.js';
import { playRandomly } from './random-runs.js';
import { seededPicker } from './seeded-picker.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { ROOMS } from './stage-boxes.js';
import { isTranslated } from './translated.js';

const RUNS = Number(process.env.PICTURE_RUNS ?? 9);
/** As in views/story/scene-facts.js. */
const MAX_STEPS = 160;
/** Each kind of comparison must have run this often. */
const MIN_COMPARISONS = 10;

const PROTOCOLS = ['eventual', 'multi_paxos', 'raft', 'single_server', 'two_phase_commit', 'viewstamped'];
const KINDS = [
  ...['term', 'role', 'entry', 'overwritten entry', 'snapshot', 'vote', 'nextIndex'],
  ...PROTOCOLS.filter((name) => name !== 'eventual').map((name) => `commit in ${name}`),
  ...PROTOCOLS.map((name) => `commitIndex in ${name}`),
  ...['commitIndex that lags', 'key', 'sentence about a store'],
  ...POINTER_KINDS.map((kind) => `pointer at ${kind}`),
  'tag',
  ...['store', 'shortened store', 'read'],
  ...['count', 'band', 'count label', 'shortened count label', 'German count label', 'shortened German count label'],
  ...['message', 'address', 'flying entry', 'flying entry of an earlier term', 'batch of several terms'],
  ...['wall', 'message at a wall', 'paused message at a wall'],
];
const EPOCH_WORDS = { multi_paxos: 'ballot', viewstamped: 'view' };
const RANDOM_CLUSTERS = [
  'num_nodes = 3',
  'num_nodes = 5',
  'num_nodes = 5\nnoop = false\noverwrite = true',
  'num_nodes = 9',
  ...PROTOCOLS.filter((name) => name !== 'raft').map((name) => `protocol = "${name}"`),
];

const german = await loadLanguage('de');
const SCREENS = [
  { room: 'laptop', language: ENGLISH },
  { room: 'phone', language: german },
  { room: 'figure on a phone', language: ENGLISH },
  { room: 'figure on a laptop', language: german },
];

const protocolOf = (text) => /^protocol = "(\w+)"/m.exec(text)?.[1] ?? 'raft';

function seek(core, target, value = 0) {
  core.start_seek(target, value);
  while (core.continue_seek(1e6) === undefined);
}

/** Yields the last step of each scene of a script. Without a script, the cluster runs by itself. */
function* playStory(core) {
  const { length } = core.story().lines;
  while (core.script_position().next < length && !core.script_position().failed) {
    seek(core, 'scene');
    yield core.view().steps;
  }
  if (core.view().steps === 0) yield core.cut_future('opening').to;
}

/** Draws the end of an animation as `Stage.draw` does. */
function drawAtRest({ frames, epochWord }, animation, { room, language: { tag }, isPaused }) {
  const layout = layoutScene(frames, animation, ROOMS[room]);
  const time = toAnimationTime(animation, animation.duration);
  const options = { epochWord, tag };
  const measure = () => new Canvas(animation, time, layout, options);
  if (isPaused) {
    Object.assign(options, { pausedMessages: new PausedMessages(), isFreezeFrame: true, frozenAt: time });
    options.pins = pinMessages(measure());
  }
  return { picture: drawPicture(animation, animation.duration, layout, options), shares: routeSharesOf(measure()) };
}

const results = new Map(KINDS.map((kind) => [kind, { comparisons: 0, mismatches: [] }]));

/** @returns where the messages rest in this picture */
function checkPicture(scene, animation, history, screen) {
  const { view } = history;
  const { room, language, isPaused = false } = screen;
  const isGerman = language === german;
  const where = `${scene.name}, step ${view.steps} (${room}${isGerman ? ', German' : ''}${isPaused ? ', paused' : ''})`;
  const holds = (kind, problem, isTrue) => {
    results.get(kind).comparisons += 1;
    if (!isTrue) results.get(kind).mismatches.push(`${where}: ${problem}`);
  };
  const same = (kind, subject, drawn, real) => {
    const isSame = drawn === real || isDeepStrictEqual(drawn, real);
    holds(kind, isSame ? '' : `${subject}: drawn ${JSON.stringify(drawn)}, really ${JSON.stringify(real)}`, isSame);
  };

  const { picture, shares } = drawAtRest(scene, animation, screen);
  const isRoomy = room === 'laptop' && view.nodes.length <= 5;
  const circumstances = { start: scene.views[0], protocol: scene.protocol, isPaused, isGerman, isRoomy };
  const views = scene.views.filter(({ steps }) => steps <= view.steps);
  const moment = { picture: new PictureReader(picture), view, views, history, ...circumstances, holds, same };
  if (scene.pointer) {
    checkPointer(moment, scene.pointer);
  } else {
    checkServers(moment);
    checkNetwork(moment);
  }
  return shares;
}

/** Whether entries are on their way to a follower that has rejected earlier ones. */
const isRepairing = ({ view, rejections }) =>
  inFlight(view).some(({ to, shape }) => shape === 'square' && rejections.some(({ follower }) => follower === to));

/**
 * Checks the end of a scene, and pauses at some of its events.
 *
 * @param {History[]} histories after each of its steps
 * @returns where its messages rest at the end
 */
function checkScene(run, histories, carried, pick) {
  const frames = histories.map(({ view }) => frameOf(view));
  const scene = { ...run, frames, views: histories.map(({ view }) => view) };
  const whole = animate(frames, {}, { carried });
  // Repairs are rare, and mostly over when their scene ends.
  const repairs = whole.events.filter((at) => isRepairing(histories[at]));
  const pauses = new Set([pick(whole.events) ?? frames.length - 1, ...repairs.slice(0, 1), ...repairs.slice(-1)]);
  for (const at of pauses) {
    const paused = animate(frames, {}, { carried, part: { from: at, to: at, shares: {} } });
    checkPicture(scene, paused, histories[at], { ...pick(SCREENS), isPaused: true });
  }

  const { view } = histories.at(-1);
  const pointer = randomPointer(view, pick);
  if (pointer) {
    const still = [frameOf(view, [pointer])];
    checkPicture({ ...scene, frames: still, pointer }, animate(still), histories.at(-1), pick(SCREENS));
  }
  return checkPicture(scene, whole, histories.at(-1), pick(SCREENS));
}

/** Plays a run to find its scenes, and then replays it step by step. */
function checkRun(name, text, play, pick) {
  const core = openText(text);
  const ends = [...play(core, pick)];
  const protocol = protocolOf(text);
  const run = { name, protocol, epochWord: EPOCH_WORDS[protocol] ?? 'term' };
  seek(core, 'steps', 0);
  let history = new History(core);
  let shares;
  for (const end of ends) {
    const histories = [history];
    for (let step = history.view.steps + 1; step <= end; step += 1) {
      seek(core, 'steps', step);
      history = new History(core, history);
      histories.push(history);
    }
    const shown = histories.slice(-MAX_STEPS - 1);
    shares = checkScene(run, shown, shown.length === histories.length ? shares : undefined, pick);
  }
  core.free();
}

for (const { name, text } of shippedScenarios) checkRun(name, text, playStory, seededPicker(name.length));
for (let seed = 1; seed <= RUNS; seed += 1) {
  const text = `seed = ${seed}\nnum_clients = 3\n${RANDOM_CLUSTERS[seed % RANDOM_CLUSTERS.length]}`;
  checkRun(`${protocolOf(text)} with seed ${seed}`, text, playRandomly, seededPicker(seed));
}

test('the stories cover all protocols', () => {
  assert.deepEqual(new Set(shippedScenarios.map(({ text }) => protocolOf(text))), new Set(PROTOCOLS));
});

for (const [kind, { comparisons, mismatches }] of results) {
  test(`each ${kind} is drawn as the simulator has it`, (t) => {
    t.diagnostic(`${comparisons} comparisons`);
    assert.equal(mismatches.length, 0, [`${mismatches.length} mismatches:`, ...mismatches.slice(0, 10)].join('\n'));
    // How often a label must be shortened depends on its words.
    if (kind.includes('German') && !isTranslated('de', 'picture')) return;
    assert.ok(comparisons >= MIN_COMPARISONS, `only ${comparisons} comparisons`);
  });
}
