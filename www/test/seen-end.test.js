// What the Lab may show of a run that the stage has simulated ahead, and where a click on an event leads.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { stepOfEvent } from '../views/lab/model/event-step.js';
import { isInPast, seenEnd, watchSeenEnd } from '../views/lab/model/seen-end.js';
import { stripUpTo } from '../views/lab/model/timeline-track.js';
import { Scenes } from '../views/story/scenes.js';
import { wasm } from './packages.js';

/** A stage that has simulated the first election, and shows whichever frame of it the test chooses. */
async function openElection() {
  const session = new Session(wasm, { seed: 1 });
  const scenes = new Scenes(session);
  await scenes.next();
  let watcher;
  const stage = { isVisible: true, scenes, watch: (listener) => (watcher = listener) };
  watchSeenEnd(session, stage);
  const show = (index) => {
    const frame = scenes.current.frames.at(index);
    scenes.moveTo(frame.step);
    watcher({ frame });
    return frame;
  };
  const marks = () => stripUpTo(session.timeline(100), seenEnd(session).time).key_events.map(({ kind }) => kind);
  return { session, stage, show, marks };
}

test('the timeline ends at the last step that has been on screen', async () => {
  const { session, show, marks } = await openElection();
  const { step, time } = show(2);
  assert.deepEqual([seenEnd(session), isInPast(session), marks()], [{ steps: step, time }, false, []]);
  const last = show(-1);
  show(2);
  assert.deepEqual([seenEnd(session).steps, isInPast(session), marks()], [last.step, true, ['leader']]);
});

test('the ring reveals the rest of a scene only as it gets there', async () => {
  const { session, stage, show } = await openElection();
  const { step } = show(2);
  stage.isVisible = false;
  session.travel('event');
  assert.ok(session.view.timeline.end_steps > step + 1);
  assert.deepEqual([seenEnd(session).steps, isInPast(session)], [step + 1, false]);
});

test('an event leads to its own step, even if others share its time', () => {
  const session = new Session(wasm, { seed: 1 });
  for (const id of ['n1', 'n2', 'n3']) session.apply(`crash ${id}`);
  const crashes = session.events.filter(({ kind }) => kind === 'crashed');
  assert.deepEqual(
    crashes.map(({ number }) => stepOfEvent(session, number)),
    [1, 2, 3],
  );
});
