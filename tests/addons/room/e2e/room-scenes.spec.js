// What a real room server sends is enough for the code of the stage, without wasm and without a browser: the packed
// views give the frames of the page's recordings, each saying has its words, and each motion fits into the time until
// the next scene.

import { expect, test } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'smol-toml';
import { tellScene } from '../../../../www/addons/room/tell-scene.js';
import { unpackScene } from '../../../../www/addons/room/unpack-scene.js';
import { thingLabel } from '../../../../www/core/model/labels.js';
import { withBareClaims } from '../../../../www/core/texts/bare-claim.js';
import { animate } from '../../../../www/views/stage/animation.js';
import { frameOf } from '../../../../www/views/stage/frame.js';
import { unpackRecording } from '../../../../www/views/story/recording.js';
import { pointersIn } from '../../../../www/views/story/words.js';
import { Client, RoomServer } from './room-server.js';

const server = new RoomServer();
test.beforeAll(() => server.start());
test.afterAll(() => server.remove());

/** The presenter of a new room. @param {string} [definition] */
async function start(definition) {
  const { code } = await (await server.presenter()).send({ do: 'start', definition });
  return server.presenter(code);
}

/** The frames of a scene, which must leave time for its motion. @param {import('../../../../www/addons/room/protocol.js').Scene} scene */
function framesOf({ views, rest = Infinity }, pointers = []) {
  const frames = views.map((view) => frameOf(view, pointersIn(pointers, view)));
  expect(animate(frames).duration + 300).toBeLessThan(rest);
  return JSON.parse(JSON.stringify(frames));
}

/** The shipped stories that a lecture names. A room plays each of them whole here, as its recording does. */
function storiesOf(lecture) {
  const file = new URL(`../../../../www/teaching/lecture/lectures/${lecture}.toml`, import.meta.url);
  return parse(readFileSync(file, 'utf8')).part.flatMap(({ scenario }) => scenario ?? []);
}

for (const lecture of ['ten_minutes', 'in_practice']) {
  test(`a room shows the frames, sentences and questions of the page in the stories of ${lecture}`, async () => {
    for (const story of storiesOf(lecture)) {
      const presenter = await start(story);
      const file = new URL(`../../../../www/pkg/recordings/${story}.json`, import.meta.url);
      const { scenes, epoch } = unpackRecording(JSON.parse(readFileSync(file, 'utf8')));
      for (const [at, { sentence, frames, question }] of scenes.entries()) {
        await presenter.send({ do: 'next' });
        const { room, notes } = presenter.latest;
        const scene = unpackScene(presenter.latest.scene);
        expect([room.number, room.total]).toEqual([at + 1, scenes.length]);
        const asked = notes.question && withBareClaims(notes.question, scene.views.at(-1));
        expect([scene.sentence, scene.epoch, asked]).toEqual([sentence, epoch, question]);
        // The room server holds back the pointers of a scene until its question is answered.
        if (room.hidden.verdicts) for (const frame of frames) delete frame.pointers;
        const shown = framesOf(scene, room.pointers);
        // `toEqual` is slow, but shows the difference.
        if (!isDeepStrictEqual(shown, frames)) expect(shown, sentence).toEqual(frames);
      }
      await presenter.send({ do: 'stop' });
    }
  });
}

test('the projector can name a link that is cut, healed or slow', async () => {
  const presenter = await start();
  const labelAfter = async (step) => {
    await presenter.send({ do: 'step', step });
    const view = unpackScene(presenter.latest.scene).views.at(-1);
    return thingLabel({ kind: 'link', from: 'n1', to: 'n2' }, view, undefined);
  };
  expect(await labelAfter('cut n1->n2')).toBe('link between n1 and n2, cut from n1 to n2');
  expect(await labelAfter('heal')).toBe('link between n1 and n2');
  expect(await labelAfter('latency n1->n2 30ms')).toBe('link between n1 and n2');
});

test('the room server says something about each consequence of a step', async () => {
  const presenter = await start();
  /** @param {string} step */
  async function tell(step) {
    const kinds = new Set();
    await presenter.send({ do: 'step', step });
    for (;;) {
      const scene = unpackScene(presenter.latest.scene);
      framesOf(scene);
      const { sentence, event } = tellScene(scene);
      expect(sentence).toMatch(/^[^{}]{8,}\.$/);
      expect(sentence).not.toMatch(/undefined|false/);
      kinds.add(event?.kind);
      if (scene.rest === undefined) return [...kinds];
      await presenter.send({ do: 'next' });
    }
  }
  expect(await tell('put c1 x 7 to leader')).toEqual([
    'client-asks',
    'appended',
    'committed',
    'answered',
    'leads-equal',
  ]);
  expect(await tell('crash leader')).toEqual(
    expect.arrayContaining(['leader-crashed', 'election-started', 'won', 'leads-enough']),
  );
  expect(await tell('resume')).toEqual(expect.arrayContaining(['restarted', 'log-repaired', 'leads-equal']));
  expect((await tell('partition n1 n2 | n3 n4 | n5')).at(-1)).toBe('no-majority');
});

test('the scene of a write begins with the request, and not with its answer', async () => {
  const presenter = await start();
  await presenter.send({ do: 'set', writes: true, freeText: true });
  const student = await Client.open(server.port, 'participant.ann', presenter.latest.room.code);
  await student.send({ do: 'write', key: 'x', value: '1' });
  await expect.poll(() => student.latest.you.write.answer, { timeout: 60_000 }).toBeDefined();
  const { meanwhile, sentence } = tellScene(unpackScene(student.latest.scene));
  expect([meanwhile.sentence, sentence]).toEqual([
    'Client 1 asks n1 to store x=1.',
    'Client 1 hears that x=1 is stored.',
  ]);
});
