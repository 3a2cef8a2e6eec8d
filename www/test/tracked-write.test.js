// What the stage says about a write whose leader is gone before it is committed, checked against the logs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RUN } from '../shell/front-page/run.js';
import { openNarrated } from './narrated.js';

const WITH_NOOP = RUN.replace('noop = false', '');
const FOLLOWERS = ['n1', 'n2', 'n4', 'n5'];

/** n3 has appended a=4, and only its copies for `kept` are still in flight. */
async function openWrite(text, kept, rounds = 0) {
  const run = await openNarrated(text);
  for (let round = 0; round < rounds; round += 1) await run.scenes.idle();
  await run.act('put c1 a 4 to n3');
  await run.playOn('appended');
  for (const { id, to, label } of run.inFlight()) {
    if (label === 'put a 4' && !kept.includes(to))
      assert.equal(await run.act(`drop ${id}`), `The copy of a=4 for ${to} is lost.`);
  }
  return run;
}

const sentencesOf = (scenes) => scenes.map(({ sentence }) => sentence);

/** The verdict that the log of the newest leader calls for. */
function expectedVerdict({ nodes }) {
  const leaders = nodes.filter(({ up, node }) => up && node.mark === 'crown');
  const [{ id, node }] = leaders.sort((a, b) => b.node.epoch.number - a.node.epoch.number);
  const writes = node.slots.filter(({ text, committed }) => text === 'put a 4' && committed);
  const isLost = writes[0].epoch.number > 1;
  if (isLost && leaders.length > 1)
    return `Without a majority, n3 never committed or acknowledged a=4. The client’s retry at ${id} succeeded.`;
  if (isLost) return `The committed a=4 is the client’s retry. The entry from term 1 was lost: ${id} won without it.`;
  // With a no-op, the new leader can answer before the client tries again.
  const verdict = `The entry a=4 survived: ${id} had it and won.`;
  if (writes.length === 1) return `${verdict} A later entry got it committed.`;
  const hasNoop = node.slots.some(({ kind }) => kind === 'empty');
  return `${verdict} The retry ${hasNoop ? '' : 'got it committed, but '}wasn’t applied again.`;
}

/** No scene may call the entry lost or committed before the logs have decided that. */
function assertNothingEarly(scenes, index) {
  for (const { sentence, frames, cue } of scenes) {
    const isDecided = frames[cue].committed >= index;
    if (/lost|can never|survived|and with it/.test(sentence)) assert.ok(isDecided, sentence);
    if (/still uncommitted/.test(sentence)) assert.ok(!isDecided, sentence);
  }
}

test('the entry survives if the one server that has it wins', async () => {
  const { act, playOn, scenes, session } = await openWrite(RUN, ['n1']);
  assert.equal(await act('deliver n3->n1 AppendEntries'), 'The copy of a=4 reaches n1.');
  assert.equal(await act('crash n3'), 'The leader n3 crashes before a=4 is committed.');
  await act('timeout n1');
  const told = sentencesOf(await playOn()).filter((sentence) => sentence.includes('a=4'));
  assert.deepEqual(told, [
    'n1 wins term 2 and has a=4, so the entry lives on, still uncommitted.',
    'A majority stores a=4, but it isn’t committed: it is from the old term 1.',
    'The client sends a=4 again, and n1 appends it as a retry.',
    'n1 commits an entry of its own term 2, and with it the a=4 from term 1.',
    'Client 1 hears that a=4 is stored.',
    'The entry a=4 survived: n1 had it and won. The retry got it committed, but wasn’t applied again.',
  ]);
  const shared = await openNarrated(session.script());
  assert.equal(shared.scenes.current.sentence, told.at(-1));
  // The front page goes on with heartbeats.
  for (let round = 0; round < 3; round += 1) await scenes.idle();
  assert.equal(scenes.current.sentence, told.at(-1));
});

test('it is lost if a server without it wins, and only the retry brings the value back', async () => {
  const { act, playOn } = await openWrite(RUN, ['n1']);
  await act('deliver n3->n1 AppendEntries');
  await act('crash n3');
  await act('timeout n2');
  assert.deepEqual(
    sentencesOf(await playOn()).filter((sentence) => sentence.includes('a=4')),
    [
      'n2 wins term 2 without a=4, because its voters lack that entry, too.',
      'The client sends a=4 again, and n2 appends it as a new entry.',
      'n1 discards the uncommitted a=4 from term 1, where n2’s log differs.',
      'n2 commits the retry of a=4. The first attempt can never be committed.',
      'Client 1 hears that a=4 is stored.',
      'The committed a=4 is the client’s retry. The entry from term 1 was lost: n2 won without it.',
    ],
  );
  // The crashed leader still has the entry, but later actions have other stories.
  await act('put c1 b 5 to n2');
  assert.equal((await playOn()).at(-1).sentence, 'n2 leads with 4 of 5 servers, which is still a majority.');
});

test('the last sentence agrees with the logs, however many copies arrive and however the leader is lost', async () => {
  const outcomes = new Set();
  const copies = [[], ...FOLLOWERS.map((id) => [id]), ['n1', 'n2'], FOLLOWERS];
  for (const text of [RUN, WITH_NOOP]) {
    for (const fault of ['crash n3', 'isolate n3', 'partition n3 | n1 n2 n4 n5']) {
      for (const kept of copies) {
        const { session, act, playOn } = await openWrite(text, kept, 2);
        const index = session.view.last_slot;
        // A cut link would lose the copies that are still on it.
        if (fault !== 'crash n3') for (const id of kept) await act(`deliver n3->${id} AppendEntries`);
        await act(fault);
        const scenes = await playOn();
        const { sentence, event } = scenes.at(-1);
        assert.equal(sentence, expectedVerdict(session.view), `${fault}, copies for ${kept}`);
        assertNothingEarly(scenes, index);
        outcomes.add(`${kept.length} ${event.kind}`);
        session.close();
      }
    }
  }
  // With the leader, two copies are a majority, so every possible winner has the entry.
  const possible = ['0 write-lost', '1 write-lost', '1 write-survived', '2 write-survived', '4 write-survived'];
  assert.deepEqual([...outcomes].sort(), possible);
});

test('the election gets no blame for a write that a cut-off leader has taken after it', async () => {
  const { act, playOn } = await openNarrated(RUN);
  await act('partition n2 n3');
  await playOn();
  await act('put c1 a 4 to n3');
  assert.match(
    (await playOn()).at(-1).sentence,
    /^Without a majority, n3 never committed or acknowledged a=4\. The client’s retry at n[145] succeeded\.$/,
  );
});

test('a retry is still tied to its lost entry after the network has healed', async () => {
  const { act, playOn } = await openNarrated(RUN);
  await act('partition n2 n3');
  await playOn();
  await act('put c1 a 4 to n3');
  await act('put c2 b 5 to leader');
  await playOn('write-ruled-out');
  await act('heal');
  assert.match((await playOn()).at(-1).sentence, /^The committed a=4 is the client’s retry\. .* term 1 was lost/);
});

test('a disconnected client gets no captions, and the stage does not wait for it', async () => {
  const { act, playOn, scenes, session } = await openWrite(RUN, []);
  for (const id of ['n3', ...FOLLOWERS]) session.apply(`loss c1--${id} 100%`);
  await scenes.catchUp();
  assert.equal(scenes.current.sentence, 'Client 1 is disconnected, so no retry will reach a server.');
  await act('crash n3');
  assert.doesNotMatch(sentencesOf(await playOn()).join(' '), /client/i);
  const { number } = scenes;
  for (let round = 0; round < 20; round += 1) await scenes.idle();
  assert.ok(session.view.clients[0].running.attempts > 2);
  assert.deepEqual([scenes.number, scenes.current.ending], [number, 'calm']);
});

test('a leader that returns before an election commits its entry as usual', async () => {
  const { act, playOn } = await openWrite(RUN, []);
  assert.equal(await act('isolate n3'), 'The leader n3 is cut off before a=4 is committed.');
  await act('heal');
  const told = sentencesOf(await playOn());
  assert.ok(told.includes('A majority stores a=4, so n3 commits it.'), told.join('\n'));
  assert.equal(told.at(-1), 'n3 leads, and all logs are equal.');
});

test('without a majority the entry is neither lost nor safe, and its own leader can still save it', async () => {
  const { act, playOn } = await openWrite(RUN, []);
  for (const id of ['n3', 'n4', 'n5']) await act(`crash ${id}`);
  assert.match((await playOn()).at(-1).sentence, /no majority, so client 1 must wait/);
  await act('restart n3');
  for (let attempt = 0; attempt < 5; attempt += 1) await act('timeout n3');
  assert.match((await playOn()).at(-1).sentence, /^The entry a=4 survived: n3 had it and won\./);
});

test('an action on a message says what it carries, and to whom', async () => {
  const { act, session, scenes, withMessageId } = await openWrite(RUN, FOLLOWERS);
  assert.equal(await act('duplicate n3->n1 AppendEntries'), 'The copy of a=4 for n1 is duplicated.');
  assert.equal(await act('delay n3->n2 AppendEntries 20ms'), 'The copy of a=4 for n2 is delayed by 20ms.');
  assert.equal(await act('deliver n3->n1 AppendEntries'), 'The copy of a=4 reaches n1.');
  assert.equal(await act('drop n1->n3 AppendEntriesReply'), 'n1’s acknowledgment to n3 is lost.');
  for (const id of ['n5', 'n4']) session.apply(withMessageId(`drop n3->${id} AppendEntries`));
  await scenes.catchUp();
  assert.equal(scenes.current.sentence, 'The copies of a=4 for n4 and n5 are lost.');
  await act('timeout n3 heartbeat');
  assert.equal(await act('drop n3->n4 AppendEntries'), 'n3’s heartbeat to n4 is lost.');
  await act('timeout n1');
  assert.equal(await act('deliver n1->n4 RequestVote'), 'n1’s vote request reaches n4.');
  assert.equal(await act('drop n4->n1 RequestVoteReply'), 'n4’s vote for n1 is lost.');
});

test('the copy of a no-op is named as its menu names it', async () => {
  const { act } = await openNarrated(WITH_NOOP);
  await act('timeout n1');
  for (const id of ['n2', 'n4']) {
    await act(`deliver n1->${id} RequestVote`);
    await act(`deliver ${id}->n1 RequestVoteReply`);
  }
  assert.equal(await act('drop n1->n2 AppendEntries'), 'The copy of the no-op for n2 is lost.');
});
