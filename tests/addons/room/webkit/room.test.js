// What a student with an iPhone does in a room.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RoomServer } from '../e2e/room-server.js';
import { WebKit } from '../../../webkit/browser.js';

test('a phone follows the lecture, answers a poll, and decides for its node', async (t) => {
  const server = new RoomServer();
  t.after(() => server.remove());
  await server.start();
  const phone = await WebKit.start();
  t.after(() => phone.close());
  const { code } = await (await server.presenter()).send({ do: 'start', definition: 'election' });
  const presenter = await server.presenter(code);

  await phone.open(`http://127.0.0.1:${server.port}/room/?code=${code}&lang=en`);
  await phone.waitFor(() => document.querySelector('.phone-cover .ok'));
  while (!presenter.latest.room.hasQuestion) await presenter.send({ do: 'next' });
  await phone.waitFor(() => document.querySelector('.sentence')?.textContent?.startsWith('n1 has its own vote'));
  assert.equal(await phone.run(() => document.querySelectorAll('.stage-figure .head').length), 5);
  assert.ok(await phone.run(() => Number(document.querySelector('.stage-figure')?.clientHeight) > 200));

  await presenter.send({ do: 'ask' });
  await phone.click('.phone-choices button:last-of-type');
  await phone.waitFor(() => document.querySelector('.phone-poll .ok'));
  await presenter.send({ do: 'next' });
  assert.deepEqual(presenter.latest.room.poll.votes[0].counts, [0, 1]);

  await presenter.send({ do: 'class' });
  await presenter.send({ do: 'set', teams: true });
  await presenter.send({ do: 'step', step: 'timeout n4' });
  await phone.click('.team-choices button');
  await phone.waitFor(() => document.querySelector('.team-outcome')?.textContent?.includes('1 × Grant'));
});
