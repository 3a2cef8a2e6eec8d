// Finds text on a room's pages that bypasses the catalogs, including what a real room server says. Chinese has as few
// Latin words as the language of tests/e2e/pseudo-language.spec.js, and needs no build of its own.

import { globSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test as base, expect } from '../../../e2e/fixtures.js';
import { findLatinText } from '../../../e2e/latin-text.js';
import { skipUnlessTranslated } from '../../../e2e/translated.js';
import { RoomServer } from './room-server.js';

const TAG = 'zh-Hans';
const CATALOGS = globSync(`www/locales/${TAG}/*.po`).map((path) => basename(path, '.po'));

const ALLOWED = [
  // The list of languages, and what shows before a translation can load.
  /^\s*(English|Deutsch)\s*$|This page needs JavaScript\./g,
  // An example of a step.
  /\bput c1 x 1\b/g,
  // Names in the titles of stories, which the Chinese literature keeps in English.
  /\b(ReadIndex|CheckQuorum|ForgetLeader|Viewstamped Replication|fsync)\b/g,
  // The fields of messages in the Raft paper.
  /\b(prevLog(Index|Term)|lastLog(Index|Term)|leaderCommit|success|voteGranted|true|false)\b/g,
  /(?<=：)term\b|(?<=，)entries\b/g,
];

const test = base.extend({
  // eslint-disable-next-line no-empty-pattern -- Playwright reads what a fixture needs from this pattern.
  server: async ({}, use) => {
    skipUnlessTranslated(TAG, ...CATALOGS);
    const server = new RoomServer();
    try {
      await use(await server.start());
    } finally {
      await server.remove();
    }
  },
  /** A room with a short lecture, at its title page. */
  room: async ({ server, page }, use) => {
    const overview = await server.presenter();
    const { code } = await overview.send({ do: 'start', definition: 'ten_minutes' });
    const presenter = await server.presenter(code);
    const { keys, values } = presenter.latest.program;
    const names = [code, 'class', ...overview.latest.overview.shipped.map(({ name }) => name), ...keys, ...values];
    const found = new Set();
    await use({
      presenter,
      overview,
      open: (file, rest = '') =>
        page.goto(`http://127.0.0.1:${server.port}/room/${file}?lang=${TAG}&code=${code}${rest}`),
      /** Reads the page once it shows this. The test fails at its end, so that it lists all that it has found. */
      read: async (selector) => {
        await page.locator(selector).first().waitFor();
        const allowed = [...ALLOWED, new RegExp(`\\b(${names.join('|')})\\b`, 'g')];
        for (const line of await findLatinText(page, allowed)) found.add(line);
      },
    });
    await page.close();
    expect([...found].join('\n'), 'Latin words | where | the whole text').toBe('');
  },
});
test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function openPoll(presenter) {
  while (!presenter.latest.room.hasQuestion) await presenter.send({ do: 'next' });
  await presenter.send({ do: 'ask' });
}

test('a phone, with a poll, a team and a rejected write', async ({ page, server, room: { presenter, open, read } }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open('');
  await read('.phone-cover .ok');
  await openPoll(presenter);
  await page.locator('.phone-choices button').first().click();
  await read('.phone-poll .ok');

  await presenter.send({ do: 'class' });
  await presenter.send({ do: 'set', teams: true });
  await read('.team');

  await presenter.send({ do: 'set', teams: false, writes: true });
  // A file in place of their directory keeps the room server from saving its rooms.
  const rooms = join(server.folder, 'state/rooms');
  rmSync(rooms, { recursive: true });
  writeFileSync(rooms, '');
  await page.locator('.phone-write button').click();
  await read('.phone-write .failed');
});

test("the presenter's window, with a rejected step", async ({ page, room: { overview, presenter, open, read } }) => {
  await open('screen.html', `&view=notes${new URL(await overview.send({ do: 'link' })).hash}`);
  await page.locator('.presenter-step input').fill('restart n1');
  await page.keyboard.press('Enter');
  await read('.room-notice:not(:empty)');
  await openPoll(presenter);
  await read('.poll');
});

test('the start page, with a rejected step and the messages of a request', async ({ page, server, room }) => {
  const { presenter, open, read } = room;
  const enter = async (selector, text) => {
    await page.locator(selector).fill(text);
    await page.keyboard.press('Enter');
  };
  await open('steer.html');
  await page.locator(`.site-header > nav[lang="${TAG}"]`).waitFor();
  await read('.entrance');
  await enter('#key', server.key);
  await read('.detail');

  await presenter.send({ do: 'class' });
  await enter('#step', 'restart n1');
  await read('.outcome.error:not(:empty)');

  await presenter.send({ do: 'step', step: 'put c1 x 1' });
  do await presenter.send({ do: 'next' });
  while (presenter.latest.scene.rest);
  // The cluster of the class then is a run that the room has left.
  await presenter.send({ do: 'open', part: 1 });
  await page.getByRole('searchbox').fill('x=1');
  // Until the overview has caught up, the request is one level higher, under the run on screen.
  await page.locator('[role=treeitem][aria-level="4"]').click();
  await read('.messages td');
});
