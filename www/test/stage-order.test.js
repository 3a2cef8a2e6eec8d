// The picture shows one step at a time: throughout every shipped scene, it is that of the frame that the stage reports.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate, changeAt, toAnimationTime } from '../views/stage/animation.js';
import { layoutScene } from '../views/stage/layout.js';
import { drawPicture } from '../views/stage/picture.js';
import { FULL_COUNT_MS, LANDING_MS } from '../views/stage/timing.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { ROOMS } from './stage-boxes.js';
import { record } from './stage-runs.js';

const scenes = shippedScenarios.flatMap(({ name, text }) =>
  record(text).map((frames, i) => ({ name: `${name}, scene ${i + 1}`, frames })),
);

/** The picture keeps the last count of a leader, and a client's note does not say whom it talks to. */
const stateOf = ({ nodes, clients, cuts }) => ({
  nodes: nodes.map((node) => ({ ...node, counts: undefined })),
  clients: clients.filter(({ request }) => request).map(({ id, request, answer }) => [id, request, answer]),
  cuts,
});

function stateAt({ nodes, clients, network }, time) {
  const valuesOf = (tracks) =>
    [...tracks.values()].filter(([first]) => first.at <= time).map((track) => changeAt(track, time).value);
  const { cuts } = changeAt(network, time).value;
  return stateOf({
    nodes: valuesOf(nodes),
    clients: valuesOf(clients),
    cuts,
  });
}

const isInFlight = ({ messages }, id) => messages.some((message) => message.id === id && !message.isLost);

/** What the animation shows at a time on its clock, and its frame does not have. */
function findFaults(animation, time) {
  const { at, value: frame, before } = changeAt(animation.frames, time);
  const faults = [];
  const shown = JSON.stringify(stateAt(animation, time));
  // A step that completes a count shows that first, and its other changes after it.
  const isCounted = animation.flights.some((flight) => flight.isCounted && flight.end + LANDING_MS === at);
  const allowed = isCounted && time < at + FULL_COUNT_MS ? [frame, before] : [frame];
  if (!allowed.some((each) => JSON.stringify(stateOf(each)) === shown)) faults.push('another state');

  for (const { node, entry, appearsAt, overwrittenAt, mergedAt, committedAt } of animation.entries) {
    const isInLog = appearsAt <= time && time < Math.min(overwrittenAt, mergedAt);
    if (!isInLog || committedAt === -Infinity) continue;
    const logs = allowed.map(({ nodes }) => nodes.find(({ id }) => id === node));
    const copies = logs.flatMap(({ entries }) => entries.filter(({ index }) => index === entry.index));
    if (logs.every(({ last }) => last < entry.index)) faults.push(`entry ${entry.index} of ${node} is early`);
    const isSolidEarly = committedAt <= time && copies.length > 0 && !copies.some(({ isCommitted }) => isCommitted);
    if (isSolidEarly) faults.push(`entry ${entry.index} of ${node} is solid`);
    const isSolidLate = committedAt > time && copies.length > 0 && copies.every(({ isCommitted }) => isCommitted);
    if (isSolidLate) faults.push(`entry ${entry.index} of ${node} is still dashed`);
  }
  for (const { message, appearsAt, end, isInFlightAtEnd, isLost } of animation.flights) {
    const goneAt = isLost ? end : end + LANDING_MS;
    const flies = isInFlightAtEnd || time < goneAt;
    if (appearsAt <= time && flies !== isInFlight(frame, message.id)) faults.push(`${message.id} is out of step`);
  }
  return faults.map((fault) => `step ${frame.step}: ${fault}`);
}

/** Tracks are constant between their changes, so these times stand for all. */
function timesOfChanges({ frames, nodes, clients, network, entries, flights }) {
  const tracks = [frames, network, ...nodes.values(), ...clients.values()];
  const times = [
    ...tracks.flat().map(({ at }) => at),
    ...entries.flatMap(({ appearsAt, overwrittenAt, committedAt }) => [appearsAt, overwrittenAt, committedAt]),
    ...flights.flatMap(({ appearsAt, end }) => [appearsAt, end, end + LANDING_MS]),
  ];
  return [...new Set(times.filter(Number.isFinite))];
}

test('logs, roles, cuts, commits, answers and messages are always those of the frame', () => {
  const faults = scenes.flatMap(({ name, frames }) =>
    [{}, { isSteady: true }].flatMap((look) => {
      const animation = animate(frames, look);
      const times = animation.frames.map(({ at }) => at);
      assert.ok(
        times.every((at, i) => i === 0 || at >= times[i - 1]),
        name,
      );
      const found = timesOfChanges(animation).flatMap((time) => findFaults(animation, time));
      return found.slice(0, 1).map((fault) => `${name}, ${fault}`);
    }),
  );
  assert.deepEqual(faults, []);
});

test('every message that can be clicked is in flight in the frame', () => {
  for (const { name, frames } of scenes) {
    const animation = animate(frames);
    const layout = layoutScene(frames, animation, ROOMS.laptop);
    for (const share of [0.15, 0.3, 0.45, 0.6, 0.8]) {
      const time = share * animation.duration;
      const frame = changeAt(animation.frames, toAnimationTime(animation, time)).value;
      const { marks } = drawPicture(animation, time, layout, { epochWord: 'term' });
      const messages = marks.filter(({ thing }) => thing?.kind === 'message');
      for (const { thing } of messages) assert.ok(isInFlight(frame, thing.id), `${name}: ${thing.id}`);
    }
  }
});

test('a part of a scene ends on its last frame, with nothing of a later step', () => {
  for (const { name, frames } of scenes.filter((scene) => scene.frames.length < 40)) {
    const { events } = animate(frames);
    for (const [i, to] of events.entries()) {
      const from = events[i - 1] ?? 0;
      const animation = animate(frames, {}, { part: { from, to, shares: {} } });
      const times = [0, animation.duration].map((time) => toAnimationTime(animation, time));
      const shown = times.map((time) => changeAt(animation.frames, time).value.step);
      assert.deepEqual(shown, [frames[from].step, frames[to].step], name);
      assert.deepEqual(findFaults(animation, times[1]), [], name);
      assert.deepEqual(animation.events, events, name);
    }
  }
});
