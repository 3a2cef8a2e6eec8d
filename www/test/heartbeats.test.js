// Followers learn of a commit from a heartbeat, which the visitor must see.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RUN } from '../shell/front-page/run.js';
import { animate } from '../views/stage/animation.js';
import { compareMessages } from '../views/stage/frame-changes.js';
import { openNarrated } from './narrated.js';

/** The frames of each scene that follows a write on the front page, after these faults. */
async function filmWrite(faults) {
  const { act, playOn } = await openNarrated(RUN);
  for (const fault of faults) {
    await act(fault);
    await playOn();
  }
  await act('put c1 a 1 to leader');
  return (await playOn()).map(({ frames }) => frames);
}

/** The servers whose commit index rises when a visible heartbeat lands. */
function informedServers(frames) {
  const heartbeats = animate(frames).flights.filter(({ message }) => message.kind === 'ping');
  return frames.slice(1).flatMap((after, i) => {
    const [arrival] = compareMessages(frames[i], after).arrivals;
    if (!heartbeats.some(({ message }) => message.id === arrival?.id)) return [];
    return after.nodes.filter((node, at) => node.commitIndex > frames[i].nodes[at].commitIndex).map(({ id }) => id);
  });
}

const withoutCommitIndexes = (frame) => ({
  ...frame,
  nodes: frame.nodes.map((node) => ({ ...node, commitIndex: undefined })),
});

const CASES = {
  'a healthy cluster': { faults: [], followers: ['n1', 'n2', 'n4', 'n5'] },
  'a cluster with a crashed follower': { faults: ['crash n1'], followers: ['n2', 'n4', 'n5'] },
  'a split cluster': { faults: ['partition n1 n2'], followers: ['n4', 'n5'] },
};

for (const [name, { faults, followers }] of Object.entries(CASES)) {
  test(`in ${name}, visible heartbeats announce a commit and take no extra time`, async () => {
    const scenes = await filmWrite(faults);
    assert.deepEqual(scenes.flatMap(informedServers).sort(), followers);
    for (const frames of scenes) {
      assert.ok(animate(frames).duration <= animate(frames.map(withoutCommitIndexes)).duration);
    }
  });
}

test('the front page opens with servers that all know what is committed', async () => {
  const { scenes } = await openNarrated(RUN);
  for (const { commitIndex, last } of scenes.current.frames[0].nodes) assert.equal(commitIndex, last);
});
