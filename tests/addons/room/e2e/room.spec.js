// A room on a running room server: a projector, three phones, and the presenter's start page.
//
// As in a lecture hall, the pages come over plain http from another host than localhost, so they are no secure context.

import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { browsers } from '../../../../tools/shared/browsers.js';
import { test as base, expect, expectAccessible } from '../../../e2e/fixtures.js';
import { Client, RoomServer, Network, PROGRAM } from './room-server.js';
import { slowDown } from '../../../e2e/slow.js';
import { isTranslated } from '../../../e2e/translated.js';

/** Both browsers find it at 127.0.0.1, and ask neither a name server nor a proxy. */
const HOST = 'class.test';
const [CHROMIUM, FIREFOX] = [browsers.chromium.launchOptions, browsers.firefox.launchOptions];
const FIREFOX_PREFS = { 'network.dns.localDomains': HOST, 'network.proxy.type': 0, 'ui.prefersReducedMotion': 1 };
const PHONE = { viewport: { width: 390, height: 844 }, locale: 'en-US' };

const test = base.extend({
  /** A room server, with the address `site`. Each `connect` gives a device its own way there. */
  hall: async ({ context, pageErrors }, use) => {
    // Browsers report each connection that fails.
    pageErrors.allow(/ws:\/\/class\.test/);
    const networks = [];
    const connect = async () => {
      const network = await new Network().open(() => server.port);
      networks.push(network);
      return Object.assign(network, { site: `http://${HOST}:${network.port}/` });
    };
    const { site } = await connect();
    const server = new RoomServer(['--url', site]);
    const run = (...args) => execFileSync(PROGRAM, args, { env: server.env, encoding: 'utf8' });
    try {
      await use({ server: await server.start(), site, connect, run });
    } finally {
      // A page that still loads a file would report the end of its network.
      await forAll(context.pages(), (page) => page.close());
      for (const network of networks) network.close();
      await server.remove();
    }
  },
  /** Opens a phone, which shares nothing with the others. */
  openPhone: async ({ browser, playwright, hall, pageErrors }, use) => {
    const opened = [];
    await use(async ({ isFirefox = false } = {}) => {
      const firefoxUserPrefs = { ...FIREFOX.firefoxUserPrefs, ...FIREFOX_PREFS };
      const options = { ...FIREFOX, args: [], channel: browsers.firefox.channel, firefoxUserPrefs };
      const own = isFirefox ? await playwright.firefox.launch(options) : undefined;
      const context = await (own?.newContext(PHONE) ?? browser.newContext({ ...PHONE, hasTouch: true }));
      opened.push(own ?? context);
      pageErrors.watch(context);
      await slowDown(context);
      return Object.assign(await context.newPage(), { network: await hall.connect() });
    });
    await Promise.all(opened.map((each) => each.close()));
  },
});
test.use({
  launchOptions: {
    ...CHROMIUM,
    args: [...CHROMIUM.args, `--host-resolver-rules=MAP ${HOST} 127.0.0.1`, '--no-proxy-server'],
  },
});

const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' });
const banner = (page) => page.locator('.room-banner');
const forAll = (pages, action) => Promise.all(pages.map(action));

/** @returns {Promise<{ path: string, text: string }>} the file that an action saves */
async function saved(page, folder, action) {
  const [download] = await Promise.all([page.waitForEvent('download'), action()]);
  const path = join(folder, download.suggestedFilename());
  await download.saveAs(path);
  return { path, text: await readFile(path, 'utf8') };
}

/** Plays all consequences. The room would do that by itself, but with seconds to look at each scene. */
async function playOut(presenter) {
  do await presenter.send({ do: 'next' });
  while (presenter.latest.scene.rest);
}

/** Waits until all pages say this, and draw the same nodes with the same terms. */
async function expectScene(pages, sentence) {
  await forAll(pages, (page) => expect(page.locator('p.sentence')).toHaveText(sentence));
  const nodesOf = (page) => page.locator('[data-key^="node "]').allTextContents();
  await expect(async () => {
    const [first, ...others] = await forAll(pages, nodesOf);
    expect(first).toHaveLength(5);
    expect(others).toEqual(others.map(() => first));
  }).toPass({ timeout: 60_000 });
}

test('a projector and three phones share a lecture, a poll and a cluster, and survive a crash of the room server', async ({
  page: projector,
  hall: { server, site, run },
  openPhone,
}) => {
  const phones = await Promise.all([openPhone(), openPhone({ isFirefox: true }), openPhone()]);
  const [ann, bob, eve] = phones;
  const all = [projector, ...phones];
  const { code } = await (await server.presenter()).send({ do: 'start', definition: 'election' });
  const screen = projector.locator('.room-screen');
  const press = (key) => projector.keyboard.press(key);
  const files = [];
  ann.on('request', (request) => files.push(request.url()));
  await forAll([projector, ann, eve], (page) => page.emulateMedia({ reducedMotion: 'reduce' }));

  await test.step('students join by the short address or the code, and the projector counts them', async () => {
    await projector.goto(`${site}room/screen.html?code=${code}${new URL(run('steer', '--link').trim()).hash}`);
    await expect(projector.locator('.join img')).toHaveAttribute('alt', site + code);
    await ann.goto(ann.network.site + code.toLowerCase());
    await expect(projector.locator('.join-count b')).toHaveText('1');
    await bob.goto(`${bob.network.site}room/`);
    await bob.getByLabel('Enter the code').fill(code);
    await button(bob, 'Join').click();
    await forAll([ann, bob], (phone) => expect(phone.getByText('You are in.')).toBeVisible());
    await expect(projector.locator('.join-count b')).toHaveText('2');
    const closed = projector.getByText('Nobody new can join');
    await press('j');
    await expect(closed).toBeVisible();
    await press('j');
    await expect(closed).toBeHidden();
    expect(await forAll([projector, ann, bob], (page) => page.evaluate(() => isSecureContext))).not.toContain(true);
    await expectAccessible(projector);
  });

  await test.step('phones follow, and catch up after a late start or without a network', async () => {
    await button(projector, 'Start').click();
    await expectScene([projector, ann, bob], /^Five servers have to agree/);
    bob.network.cut();
    await expect(banner(bob)).toContainText('The connection was lost');
    await press('PageDown');
    await expectScene([projector, ann], /^n1 is the first/);
    await press('PageDown');
    await expectScene([projector, ann], /^n1 has its own vote/);
    await expect(bob.locator('p.sentence')).toHaveText(/^Five servers have to agree/);
    bob.network.restore();
    await eve.goto(eve.network.site + code);
    await expectScene(all, /^n1 has its own vote/);
    await expect(banner(bob)).toBeEmpty();
    await expect(projector.locator('.join-count b')).toHaveText('3');
  });

  await test.step('a poll counts one answer of each, and shows bars only when it is closed', async () => {
    const answer = async (phone, choice) => {
      await button(phone, choice).click();
      await expect(button(phone, choice)).toHaveAttribute('aria-pressed', 'true');
      await expect(phone.getByText('Your answer has arrived')).toBeVisible();
    };
    // A double press only asks.
    await projector.evaluate(() => {
      for (const key of ['PageDown', 'PageDown']) {
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      }
    });
    await expect(screen).toContainText('Does n1 lead now?');
    await forAll(phones, (phone) => expect(phone.getByRole('heading', { name: 'Does n1 lead now?' })).toBeVisible());
    await forAll(phones, (phone) => answer(phone, phone === bob ? 'No' : 'Yes'));
    await answer(ann, 'No');
    await expect(projector.locator('.room-status')).toHaveText('3 of 3 answered');
    await expect(screen.locator('.poll-bar, .poll-vote, .poll-answer')).toHaveCount(0);
    await expectAccessible(ann);
    await press('PageDown');
    await expect(projector.locator('.poll-bars li')).toHaveText([/Yes\s+1/, /No\s+2/]);
    await expect(screen.locator('.right, .poll-answer')).toHaveCount(0);
    await press('PageDown');
    await expect(projector.locator('.poll-bars .right')).toContainText('No');
    await expect(projector.locator('.poll-answer')).toHaveText(/Right answer: No\W+\w+ \w+/);
    await expect(ann.locator('.phone-poll [role=status] .ok')).toBeVisible();
    await expect(eve.locator('.phone-poll [role=status] .failed')).toBeVisible();
    await expectAccessible(projector);
    const { text } = await saved(projector, server.folder, () => press('e'));
    expect(text).toMatch(/"Does n1 lead now\?","?yes"?,false,1,3,.*,"?no"?,true,2,3,/s);
  });

  await test.step('so far, a phone has loaded no wasm, and less than 100 KB with all headers and messages', () => {
    expect(files.length).toBeGreaterThan(2);
    expect(files.filter((url) => url.includes('.wasm'))).toEqual([]);
    expect(ann.network.received).toBeLessThan(100_000);
  });

  await test.step('a participant cannot steer, and the projector does not show the key', async () => {
    const token = await eve.evaluate((code) => localStorage[`raft-playground.room / token.${code}`], code);
    const participant = await Client.open(server.port, `participant.${token}`, code);
    await expect(participant.send({ do: 'step', step: 'crash n1' })).rejects.toThrow(/presenter/);
    participant.socket.close();
    const tab = await eve.context().newPage();
    await tab.goto(`${site}room/screen.html?code=${code}`);
    await expect(tab.locator('.poll-answer')).toBeVisible();
    // The notice goes away by itself.
    await expect(async () => {
      await tab.keyboard.press('PageDown');
      expect(await tab.locator('.room-notice').textContent()).toContain('view-only');
    }).toPass({ timeout: 60_000 });
    await tab.close();
    await expect(screen).toHaveAttribute('data-poll', 'revealed');
    expect(projector.url()).toBe(`${site}room/screen.html?code=${code}`);
    expect(await projector.content()).not.toContain(server.key);
  });

  await test.step('after kill -9 everybody sees a banner, and then goes on where they were', async () => {
    await server.kill();
    await forAll(all, (page) => expect(banner(page)).toContainText('The connection was lost'));
    await server.start();
    await forAll(all, (page) => expect(banner(page)).toBeEmpty());
    await expect(projector.locator('.poll-bars li')).toHaveText([/Yes\s+1/, /No\s+✓ 2/]);
    await press('PageDown');
    await expectScene(all, /^n3’s vote makes three/);
  });

  const presenter = await server.presenter(code);
  await test.step('teams decide on a vote, and the lecturer skips one that is silent', async () => {
    await press('c');
    await press('t');
    await forAll(phones, (phone) => expect(phone.locator('.team h2')).toContainText(/You are n[123]\./));
    await presenter.send({ do: 'step', step: 'timeout n4' });
    await forAll(phones, (phone) => expect(phone.locator('.team h2')).toContainText('n4 asks for your vote'));
    await expectAccessible(ann);
    // After the writes of a whole class, the index that decides the vote must still be readable.
    const isCut = await ann.locator('.team-message .team-entry b').evaluate((label) => {
      const copy = label.parentElement.appendChild(document.createElement('b'));
      copy.textContent = 'lastLogIndex 1234';
      const overflows = copy.scrollWidth > copy.clientWidth;
      copy.remove();
      return overflows;
    });
    expect(isCut).toBe(false);
    await button(ann, 'Grant').click();
    await button(bob, 'Refuse').click();
    const [silent] = /n\d/.exec(await eve.locator('.team h2').textContent());
    await expect(button(projector, /^Skip/)).toHaveCount(1);
    await button(projector, `Skip: ${silent}`).click();
    await expect(projector.locator('.round-outcomes b')).toHaveText([/n\d grants/, /n\d grants/, /n\d grants/]);
    await expect(projector.locator('.round-why')).toContainText('§');
    await expect(projector.locator('.round-why')).toContainText('votedFor is null again');
    await expect(ann.locator('.team-outcome')).toContainText('1 × Grant, 0 × Refuse');
    await expect(bob.locator('.team-outcome')).toContainText('0 × Grant, 1 × Refuse');
    await expectAccessible(projector);
    await press('t');
  });

  await test.step('students choose a key and a value from the lists, also by keyboard', async () => {
    await press('w');
    await ann.getByRole('combobox', { name: 'Key' }).focus();
    for (const key of ['Home', 'ArrowDown', 'Tab', 'End', 'Tab', 'Enter']) await ann.keyboard.press(key);
    await expect(ann.locator('#write-status')).toContainText('Bonn=9');
    await playOut(presenter);
    await expect(ann.locator('#write-status')).toContainText('answered Bonn=9 with OK');
    await expect(ann.getByRole('combobox', { name: 'Value' })).toHaveValue('9');
    await expect(ann.getByRole('textbox')).toHaveCount(0);
    await expectAccessible(ann);
  });

  await test.step('with free text they type them, and their text stays text', async () => {
    const writes = [
      ['<b>', '</b>'],
      ['grüße', '"1"'],
      ['x', '<script>'],
    ];
    await presenter.send({ do: 'set', freeText: true });
    await forAll(phones, (phone, at) => phone.getByRole('textbox', { name: 'Key' }).fill(writes[at][0]));
    // What they have typed outlasts a return to the lists.
    await presenter.send({ do: 'set', freeText: false });
    await forAll(phones, (phone) => expect(phone.getByRole('combobox', { name: 'Key' })).toBeVisible());
    await presenter.send({ do: 'set', freeText: true });
    await forAll(phones, async (phone, at) => {
      await phone.getByRole('textbox', { name: 'Value' }).fill(writes[at][1]);
      await button(phone, 'Write').click();
      await expect(phone.locator('#write-status')).toContainText(writes[at].join('='));
    });
    await playOut(presenter);
    await forAll(phones, (phone, at) =>
      expect(phone.locator('#write-status')).toContainText(`answered ${writes[at].join('=')} with OK`),
    );
    await forAll(all, (page) => expect(page.locator('.stage')).toContainText('<b>=</b>'));
    await expectAccessible(eve);
  });

  await test.step('the room ends, and the run that a phone takes home replays', async () => {
    await press('x');
    await projector.locator('.stop-dialog .primary').click();
    await expect(projector.getByText('This room has ended.')).toBeVisible();
    await forAll(phones, (phone) => expect(phone.locator('.take-home li')).toHaveCount(2));
    const { path, text } = await saved(ann, server.folder, () => button(ann, 'Save').last().click());
    expect(text).toContain('timeout n4');
    expect(run('run', path)).toContain('grüße');
    expect(path).toMatch(new RegExp(`raft-${code}-\\d{4}-\\d\\d-\\d\\d-class\\.toml$`));
    await expectAccessible(ann);
    await ann.goto(
      await ann
        .getByRole('link', { name: 'Open' })
        .last()
        .evaluate((link) => link.href),
    );
    await expect(ann.locator('.stage-page .stage')).toContainText('grüße');
  });
});

test('the projector and a phone show a slide, and hide verdicts until the answer', async ({
  page: projector,
  hall: { server, site },
  openPhone,
}) => {
  const slide = '[[part]]\ntitle = "Terms"\nslide = "- <b>One</b> `leader`"\ndiagram = "roles"';
  const text = `${slide}\n[[part]]\nscenario = "election"`;
  const overview = await server.presenter();
  await overview.send({ do: 'apply', files: [{ name: 'talk', text }] });
  const { code } = await overview.send({ do: 'start', definition: 'talk' });
  const presenter = await server.presenter(code);
  const press = async (commands) => {
    for (const command of commands.split(' ')) await presenter.send({ do: command });
  };
  const phone = await openPhone();
  const pages = [projector, phone];
  await forAll(pages, (page) => page.emulateMedia({ reducedMotion: 'reduce' }));
  await press('next');
  await projector.goto(`${site}room/screen.html?code=${code}`);
  await phone.goto(phone.network.site + code);
  for (const page of pages) {
    await expect(page.locator('.slide h2, .slide-lines :is(li, code)')).toHaveText([
      'Terms',
      '<b>One</b> leader',
      'leader',
    ]);
    await expect(page.getByRole('figure', { name: 'The three roles' })).toBeInViewport({ ratio: 1 });
    await expectAccessible(page);
  }

  await press('next next');
  for (const page of pages) await expect(page.locator('.stage')).toContainText('1 of 5 votes');

  await press('next');
  await phone.reload();
  await expectScene(pages, /^n1 has its own vote/);
  for (const page of pages) await expect(page.locator('body')).not.toContainText(/needs 3|Leader election|Terms/);
  await press('ask next next');
  for (const page of pages) {
    await expect(page.locator('.stage')).toContainText('needs 3');
    await expect(page.locator('body')).toContainText('Leader election');
  }
});

test('a phone whose WebSocket is blocked says so, in its language', async ({ page, hall: { server, site } }) => {
  const { code } = await (await server.presenter()).send({ do: 'start' });
  let isBlocked = true;
  await page.routeWebSocket(/api\/socket/, (socket) => (isBlocked ? socket.close() : socket.connectToServer()));
  await page.goto(`${site}room/?code=${code}`);
  await expect(banner(page)).toContainText('something is blocking its live connection');
  if (isTranslated('de', 'room', 'room-phone') && isTranslated('zh-Hans', 'room')) {
    await page.getByRole('combobox', { name: 'Language' }).selectOption({ label: 'Deutsch' });
    await expect(banner(page)).toContainText('etwas blockiert seine Live-Verbindung');
    await page.getByRole('combobox', { name: 'Sprache' }).selectOption('zh-Hans');
    await expect(banner(page)).toContainText('实时连接（WebSocket）被拦截了');
  }
  isBlocked = false;
  await expect(banner(page)).toBeEmpty();
});

test('the start page lets the presenter in, applies files, and starts, steers and stops a room', async ({
  page,
  hall: { server, site },
}) => {
  const story = (nodes) => `title = "<i>Grüße</i>"\nnum_nodes = ${nodes}\ntraffic = false\n`;
  const file = (name, text, encoding) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text, encoding) });
  const [tree, detail] = [page.getByRole('tree'), page.getByRole('region', { name: 'Details' })];
  const [rows, selected] = [tree.getByRole('treeitem'), tree.getByRole('treeitem', { selected: true })];
  const [outcome, box] = [page.locator('.outcome:not(:empty)'), page.getByLabel('Step for')];
  const enter = (field, text) => field.fill(text).then(() => field.press('Enter'));

  await test.step('it needs the key, and keeps it', async () => {
    await page.goto(`${site}room/steer.html`);
    await page.getByRole('link', { name: 'Docs' }).click();
    await expect(page).toHaveTitle('Documentation · Raft Playground');
    await page.goBack();
    await expect(page.getByText('raft-playground steer --link')).toBeVisible();
    await expectAccessible(page);
    await enter(page.getByLabel('key'), 'guess');
    await expect(banner(page)).toContainText(/wrong presenter key/);
    await enter(page.getByLabel('key'), server.key);
    await expect(button(page, 'Start Raft in ten minutes')).toBeVisible();
    await page.reload();
    await expect(button(page, 'Start Raft in ten minutes')).toBeVisible();
  });

  await test.step('files are applied all or not at all, and old revisions stay', async () => {
    const choose = (...files) => page.locator('#files').setInputFiles(files);
    await choose(file('mine.toml', story(3)), file('bad.toml', 'num_nodez = 3'));
    await expect(outcome).toContainText('bad.toml:1');
    await choose(file('mine.toml', story(3)), file('photo.toml', '\0'.padEnd(99)));
    await expect(outcome).toContainText('“photo.toml”, line 1: this is not UTF-8 text');
    await choose(file('mine.toml', `\ufeff${story(3)}`, 'utf16le'));
    await expect(outcome).toHaveText('1 created, 0 updated, 0 unchanged');
    await page.evaluate((text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'mine.toml'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
    }, story(4));
    await expect(outcome).toHaveText('0 created, 1 updated, 0 unchanged');
    await page.getByText('2 revisions').click();
    await expect(page.locator('.programs code')).toHaveText([/^[0-9a-f]{64}$/, /^[0-9a-f]{64}$/]);
    await button(page, 'Show the text').last().click();
    await expect(page.getByRole('dialog')).toContainText(story(3));
    await page.keyboard.press('Escape');
    await button(page, 'Start mine, revision 1').click();
    await expect(detail).toContainText('<i>Grüße</i>');
    await expect(detail).toContainText('Runs mine, revision 1');
    await expect(page.getByRole('link', { name: 'Open the projector' })).toBeFocused();
  });

  await button(page, 'Start The cluster of the class').click();
  await expect(detail).toContainText('cluster of the class');
  await expect(page.getByRole('link', { name: 'Open the projector' })).toBeFocused();
  const [code] = (await selected.textContent()).trim().split(' ');
  const other = await server.presenter(code);
  const write = async (...numbers) => {
    for (const number of numbers) {
      await other.send({ do: 'step', step: `put c2 k${number} v` });
      await playOut(other);
    }
  };

  await test.step('the tree leads to statistics and messages, and pushes take nothing away', async () => {
    await enter(box, 'crash n9');
    await expect(outcome).toContainText('n9');
    await expect(box).toHaveValue('crash n9');
    await enter(box, 'put c2 k1 v');
    await expect(box).toHaveValue('');
    await expect.poll(() => other.latest.room.steps).toEqual([{ number: 1, text: 'put c2 k1 v' }]);
    await write(2, 3, 4, 5);
    await expect(rows.filter({ hasText: 'client 2' })).toContainText('5 requests');
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowRight']) await tree.press(key);
    await expect(detail).toContainText(/mean [\d.]+ ms, standard deviation [\d.]+ [mµ]s/);
    await expect(tree.locator('[aria-level="3"]')).toHaveText([/k5/, /k4/, /k3/, /k2/]);
    await expect(rows.filter({ hasText: 'k5=v' })).toHaveCSS('font-weight', '700');
    await expect(rows.filter({ hasText: 'k4=v' })).toHaveCSS('font-weight', '400');
    await tree.press('ArrowDown');
    await expect(page.getByRole('region', { name: 'Messages' })).toContainText(
      /request: k5=v[^]*AppendEntries[^]*answer/,
    );
    await box.fill('crash n');
    await write(6, 7, 8, 9);
    await expect(tree.locator('[aria-level="3"]')).toHaveText([/k9/, /k8/, /k7/, /k6/, /k5/]);
    await expect(selected).toContainText('k5');
    await expect(box).toBeFocused();
    await expect(box).toHaveValue('crash n');
    await expectAccessible(page);
    await page.getByRole('searchbox').fill('K8');
    await expect(rows).toHaveText([new RegExp(code), /client 2/, /k8=v/]);
    await rows.first().click();
  });

  await test.step('on a phone, the room is stopped, saved and removed', async () => {
    await page.setViewportSize({ width: 320, height: 568 });
    await page.emulateMedia({ colorScheme: 'dark' });
    await expectAccessible(page, { onlyColors: true });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
    page.once('dialog', (dialog) => dialog.dismiss());
    await button(page, 'Stop…').click();
    expect((await saved(page, server.folder, () => button(page, 'Save the counts').click())).text).toContain(
      '\ufeffpoll,part,question',
    );
    expect(other.latest.room.state).toBe('running');
    page.on('dialog', (dialog) => dialog.accept());
    await button(page, 'Stop…').click();
    await expect(selected).toContainText('stopped');
    await button(page, 'Saved runs…').click();
    expect((await saved(page, server.folder, () => button(page, 'Save').click())).text).toContain('put c2 k9 v');
    await page.keyboard.press('Escape');
    await button(page, 'Remove…').click();
    await expect(page.getByText('Nothing matches.')).toBeVisible();
    await page.getByRole('searchbox').fill('');
    await expect(rows).toHaveText([/mine/]);
  });

  await test.step('a part that has ended keeps its requests, and a removed definition leaves its room', async () => {
    const presenter = await server.presenter((await rows.textContent()).trim().split(' ')[0]);
    const put = { do: 'step', step: 'put c1 old 1' };
    for (const command of [{ do: 'next' }, put, { do: 'open', part: 1 }]) await presenter.send(command);
    await button(page, 'Remove mine…').click();
    await expect(outcome).toHaveText('mine is removed.');
    await server.kill();
    await expect(banner(page)).toContainText('The connection was lost');
    await server.start();
    await expect(banner(page)).toBeEmpty();
    await expect(button(page, /mine/)).toHaveCount(0);
    await page.getByRole('searchbox').fill('old=1');
    await expect(rows).toHaveText([/mine/, /part-1/, /client 1/, /old=1/]);
    await rows.last().click();
    await expect(page.getByRole('region', { name: 'Messages' })).toContainText('request: old=1');
    await page.getByRole('searchbox').fill('');
  });

  await test.step('it tells of a lost room server, and then of the state that the room server could not read', async () => {
    await server.kill();
    await expect(banner(page)).toContainText('The connection was lost');
    await writeFile(join(server.folder, 'state/definitions.json'), 'damaged');
    await server.start();
    await expect(page.locator('.warning[role=alert]')).toContainText('definitions.json');
    await expect(banner(page)).toBeEmpty();
    await expect(rows.first()).toContainText('mine');
  });
});
