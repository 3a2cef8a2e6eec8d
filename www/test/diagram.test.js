// The space-time diagram of real runs, without a browser.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readStyles } from '../../tools/shared/styles.mjs';
import { Session } from '../core/session/session.js';
import { Camera } from '../views/diagram/camera.js';
import { describeStep } from '../views/diagram/describe.js';
import { diagramFile } from '../views/diagram/diagram-file.js';
import { drawDiagram } from '../views/diagram/picture.js';
import { MAX_STEPS, StepWindow } from '../views/diagram/step-window.js';
import { ENGLISH } from '../core/texts/languages.js';
import { wasm } from './packages.js';
import { shippedScenarios } from './shipped-scenarios.js';

const SIZE = { width: 900, height: 480 };

const createSession = (settings = {}) => new Session(wasm, settings);

/** Takes steps; a number lets so many milliseconds pass. */
async function play(session, ...steps) {
  for (const step of steps) {
    const error =
      typeof step === 'number' ? await session.seekTime(session.view.now + step * 1000) : session.apply(step);
    assert.equal(error, undefined);
  }
  return session;
}

/** The whole run. It is read from the middle in both directions, as the page does it. */
function readAll(session) {
  const window = new StepWindow(session);
  const end = session.view.timeline.end_steps;
  window.jumpTo(end >> 1);
  while (window.readEarlier(end) || window.readLater(end, 0));
  assert.equal(window.graph.steps.length, end + 1);
  return window.graph;
}

const optionsOf = ({ vocabulary }, { clients }) => ({
  ...{ ...SIZE, tag: 'en', vocabulary, showsHeartbeats: false },
  clients: [...clients],
});

function draw(session, graph, options = {}) {
  const { x } = graph.last;
  const camera = { left: 0, span: x * 1.1, now: x, end: x };
  return drawDiagram(graph, camera, { ...optionsOf(session, graph), ...options }).marks;
}

/** n1 leads, commits x=7 and crashes, and another node is elected. */
const failOver = () => play(createSession({ seed: 3 }), 'timeout n1', 200, 'put c1 x 7 to n1', 200, 'crash n1', 700);

for (const { protocol } of wasm.protocols()) {
  test(`${protocol}: arrows and lanes agree with the views of the run, and causes with vector clocks`, async () => {
    const session = createSession({ protocol, seed: 2, traffic: true });
    await play(
      session,
      350,
      'loss all 10%',
      'duplication all 10%',
      'pause n1',
      60,
      'resume n1',
      60,
      'crash n1',
      60,
      'restart n1',
      60,
    );
    const { hash } = session.view;
    const graph = readAll(session);
    assert.equal(session.view.hash, hash);
    assert.ok(graph.arrows.some(({ loss }) => loss) && graph.arrows.some(({ end, loss }) => end && !loss));
    /** For each process, the last step of each process that it has heard of. */
    const clocks = {};
    const sentWith = new Map();
    for (const step of graph.steps) {
      await session.seekStep(step.number);
      const { messages, nodes, now } = session.view;
      assert.equal(step.at, now);
      const flying = messages.filter(({ lost }) => lost === undefined).map(({ id }) => id);
      const open = graph.arrows.filter(
        ({ start, end }) => start.number <= step.number && !(end?.number <= step.number),
      );
      assert.deepEqual(open.map(({ message }) => message.id).sort(), flying.sort());
      for (const { id, up, paused, node } of nodes) {
        const { card } = graph.lanes.get(id).findLast(({ start }) => start.number <= step.number);
        assert.deepEqual([card.up, card.paused, card.node.role, card.node.epoch], [up, paused, node.role, node.epoch]);
      }
      const heard = step.arrow && !step.arrow.loss ? sentWith.get(step.arrow.message.id) : {};
      for (const id of step.who) {
        const clock = { ...clocks[id], [id]: step.number };
        for (const [other, number] of Object.entries(heard)) clock[other] = Math.max(clock[other] ?? 0, number);
        clocks[id] = clock;
      }
      for (const { id, from } of messages) if (!sentWith.has(id)) sentWith.set(id, clocks[from] ?? { [from]: 0 });
      if (step.who.length !== 1) continue;
      const { upTo } = graph.causesOf(step);
      assert.deepEqual(Object.fromEntries([...upTo].map(([id, { number }]) => [id, number])), clocks[step.who[0]]);
    }
    assert.doesNotMatch(JSON.stringify(draw(session, graph)), /NaN|undefined|Infinity/);
  });
}

test('the crash of a leader is no cause of the next election, but its last heartbeat is', async () => {
  const session = await failOver();
  const graph = readAll(session);
  const find = (kind) => graph.steps.findLast(({ events }) => events.some((event) => event.kind === kind));
  const crash = find('crashed');
  const elected = find('elected');
  const causes = graph.causesOf(elected);
  assert.ok(causes.upTo.get('n1').number < crash.number && crash.number < elected.number);
  const heartbeats = (options) => {
    const keys = draw(session, graph, options).map(({ key }) => key);
    return graph.arrows.filter(({ message, isHeartbeat }) => isHeartbeat && keys.includes(`arrow ${message.id}`));
  };
  assert.deepEqual(heartbeats({}), []);
  const shown = heartbeats({ causes });
  assert.ok(shown.some(({ message }) => message.from === 'n1' && message.to === elected.who[0]));
  assert.ok(shown.every((arrow) => causes.arrows.has(arrow)));
  assert.ok(heartbeats({ showsHeartbeats: true }).length > 5 * shown.length);
  const sentence = describeStep(elected, session, ENGLISH);
  assert.match(
    sentence,
    /^[\d.]+ ms: (n\d) receives RequestVoteReply from n\d\. A majority votes for \1, so it leads term \d/,
  );
  assert.deepEqual(
    graph.commits.map(({ slot }) => slot.kind),
    ['empty', 'command', 'empty'],
  );
});

test('an election gets more room than the silence before it, and the times below both are true', async () => {
  const session = await failOver();
  const graph = readAll(session);
  const find = (kind) => graph.steps.findLast(({ events }) => events.some((event) => event.kind === kind));
  const crash = find('crashed');
  const timeout = graph.steps.findLast((step) => step.timerStart);
  const elected = find('elected');
  assert.ok(timeout.at - crash.at > 4 * (elected.at - timeout.at));
  assert.ok(elected.x - timeout.x > timeout.x - crash.x);
  const camera = { left: crash.x, span: 450_000, now: elected.x, end: graph.last.x };
  const { marks, gutter, scale } = drawDiagram(graph, camera, optionsOf(session, graph));
  const times = marks.filter(({ key }) => key.startsWith('time '));
  assert.ok(times.length >= 4);
  for (const { key, transform } of times.slice(1)) {
    const { time } = graph.momentAt(camera.left + (parseFloat(transform.slice('translate('.length)) - gutter) / scale);
    assert.ok(Math.abs(time - Number(key.slice('time '.length))) < 100, key);
  }
});

test('where all steps share one time, each still lies to the right of its causes', async () => {
  const session = createSession();
  await session.open(shippedScenarios.find(({ name }) => name === 'figure_8_overwritten').text);
  for (let i = 0; i < 11; i += 1) await session.travel('scene');
  const graph = readAll(session);
  assert.ok(graph.last.at === 0 && graph.arrows.length > 50);
  for (const { start, end } of graph.arrows) assert.ok(!end || end.x - start.x >= 10_000);
  for (const step of graph.steps) assert.equal(graph.momentAt(step.x).step, step);
  assert.ok(draw(session, graph).some(({ content }) => content.includes('all at 0 ms')));
});

/** Draws frames until the camera has read what it needs. */
function settle(camera, { view }) {
  while (camera.update({ step: view.steps, time: view.now, end: view.timeline.end_steps, isMoving: false }));
  return camera.graph;
}

test('of a long run, only the steps in sight are read', async () => {
  const session = await play(createSession(), 60_000);
  const camera = new Camera(session);
  for (const time of [60e6, 40e6, 0, 20e6]) {
    await session.seekTime(time);
    const graph = settle(camera, session);
    assert.ok(graph.steps.length < 600, `${graph.steps.length} steps`);
    assert.ok(camera.left <= camera.now && camera.now < camera.left + camera.span);
    assert.ok(Math.abs(graph.momentAt(camera.now).time - time) <= 1 || time === 60e6);
    assert.ok(camera.left >= 0, 'the graph reaches the left edge');
  }
  for (let i = 0; i < 22; i += 1) {
    camera.left += camera.span;
    assert.ok(settle(camera, session).steps.length <= MAX_STEPS + 16);
  }
  assert.equal(camera.now, -Infinity);
  const { first, last } = camera.graph;
  const expected = 20e6 + (21.3 * camera.span * (last.at - first.at)) / last.x;
  const { time } = camera.graph.momentAt(camera.left);
  assert.ok(Math.abs(time - expected) < 400_000, `the left edge is at ${time}, not at ${expected}`);
});

test('the diagram follows a step at the end, a change in the past, and undo', async () => {
  const session = await play(createSession(), 400);
  const camera = new Camera(session);
  const crashed = () =>
    settle(camera, session)
      .steps.filter(({ events }) => events[0]?.kind === 'crashed')
      .flatMap(({ who }) => who);
  assert.deepEqual(crashed(), []);
  await play(session, 'crash n2', 50);
  assert.deepEqual(crashed(), ['n2']);
  await play(session, -100, 'crash n3', 100);
  assert.deepEqual(crashed(), ['n3']);
  session.undo();
  assert.deepEqual(crashed(), []);
});

test('a saved diagram has its colors in attributes, and text stays text', async () => {
  const session = await play(createSession(), 'timeout n1', 100, 'put c1 <b> & to n1', 100);
  const css = await readStyles(new URL('../views/diagram/styles/diagram-file.css', import.meta.url).pathname);
  const file = diagramFile(draw(session, readAll(session)), SIZE, { title: 'A', caption: '<i>', css });
  assert.match(file, /<rect class="bar"[^>]* fill="#1f70ea"/);
  assert.match(file, /&lt;b&gt;=&amp;/);
  assert.doesNotMatch(file, /var\(|<style|<script|<b>|<i>|now-line/);
});
