// What the stage says about the protocols other than Raft: their own words for roles, and what they wait for.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { englishCaption } from '../views/story/words.js';
import { assertWorded, openNarrated } from './narrated.js';
import { openText } from './packages.js';
import { randomScenes } from './random-runs.js';
import { seededPicker } from './seeded-picker.js';

const settingsOf = (protocol, seed = 1) => `protocol = "${protocol}"\nseed = ${seed}\nnum_clients = 3\ntraffic = false`;

/** Returns the first scene, and a function that takes steps and returns the sentences of the last one's scenes. */
async function open(protocol) {
  const { scenes, act, playOn } = await openNarrated(settingsOf(protocol), 1);
  const opening = scenes.current;
  await playOn();
  async function tell(...steps) {
    let told = [];
    for (const step of steps) told = [await act(step), ...(await playOn()).map(({ sentence }) => sentence)];
    return told;
  }
  return { opening, tell };
}

test('Multi-Paxos says that it lacks a leader, and does not compare its stores', async () => {
  const { opening, tell } = await open('multi_paxos');
  assert.equal(opening.meanwhile.sentence, 'There is no active leader at the moment.');
  const told = await tell('crash n4', 'put c1 a 4');
  assert.equal(told.at(-1), 'There is no active leader at the moment, and client 1 is still waiting.');
});

test('a Multi-Paxos log with a gap is not called equal to the others', async () => {
  const { tell } = await open('multi_paxos');
  const told = await tell('crash n1', 'put c1 a 4', 'restart n1', 'put c1 b 5');
  assert.equal(told.at(-1), 'Leader 1 leads and can reach all other servers.');
});

test('two-phase commit waits for votes, and aborts without them', async () => {
  const { tell } = await open('two_phase_commit');
  assert.equal(
    (await tell('partition n1 n2')).at(-1),
    'The coordinator n1 can’t reach n3, n4 and n5, but a write needs every server’s vote.',
  );
  assert.deepEqual(await tell('put c1 a 4 to n1'), [
    'Client 1 asks n1 to store a=4.',
    'n1 waited in vain for a vote and aborted a=4. With no answer, client 1 tries again.',
    'n2 isn’t the coordinator, so it redirects client 1 to n1.',
    'The coordinator n1 must wait for every server’s vote, but can’t reach n3, n4 and n5.',
  ]);
});

test('without their coordinator, the participants that have voted are blocked', async () => {
  const { act, playOn, inFlight } = await openNarrated(settingsOf('two_phase_commit'), 1);
  await act('put c1 a 4 to n1');
  await act(`deliver ${inFlight().find(({ from }) => from === 'c1').id}`);
  await act('isolate n5');
  assert.equal(await act('crash n1'), 'The coordinator n1 crashes.');
  assert.equal(
    (await playOn()).at(-1).sentence,
    'The coordinator n1 is down. Without its decision, n2, n3 and n4 can neither commit nor abort.',
  );
});

test('Viewstamped Replication has view changes, and needs a majority', async () => {
  const { tell } = await open('viewstamped');
  assert.equal((await tell('partition n1 n2')).at(-1), 'A view change is under way: view 2 has no primary yet.');
  assert.equal(
    (await tell('put c1 a 4 to n1')).at(-1),
    'n3 is the primary with 3 of 5 servers, which is still a majority.',
  );
  assert.equal(
    (await tell('heal', 'crash n1', 'crash n2', 'crash n5')).at(-1),
    'Only 2 of 5 servers are running: no majority, so nothing can be committed.',
  );
});

/** The words of other protocols, which these must not use. */
const FOREIGN_WORDS = {
  multi_paxos: /\b(?:votes?|election|term|values)\b/i,
  viewstamped: /\b(?:lead(?:s|ers?)?|votes?|election|term|values)\b/i,
  two_phase_commit: /\b(?:lead(?:s|ers?)?|majority|election|term|values)\b/i,
  eventual: /\b(?:lead(?:s|ers?)?|majority|election|term)\b/i,
};

const VISITOR = {
  actions: 12,
  patience: [1, 2, 20],
  chooseSteps({ nodes, steps }, pick) {
    const { id } = pick(nodes);
    const write = `put ${pick(['c1', 'c2', 'c3'])} k${steps} 1`;
    const faults = ['crash leader', `crash ${id}`, `pause ${id}`, 'isolate leader', `partition n1 ${id}`];
    return pick([[write], [pick(faults)], [pick(faults), write], ['resume', 'heal']]);
  },
};

for (const [protocol, foreignWords] of Object.entries(FOREIGN_WORDS)) {
  test(`in random runs, ${protocol} is told in its own words`, () => {
    for (let seed = 1; seed <= 3; seed += 1) {
      const core = openText(settingsOf(protocol, seed));
      for (const { narration } of randomScenes(core, seededPicker(seed), VISITOR)) {
        for (const caption of [narration.saying, narration.meanwhile].filter(Boolean)) {
          const words = englishCaption(caption, core.view());
          assertWorded(words);
          assert.doesNotMatch(words.sentence, foreignWords);
        }
      }
      core.free();
    }
  });
}
