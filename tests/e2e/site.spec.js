// The hosted site that `./build.sh site` makes, in a folder of a plain server.

import { unzipSync } from 'fflate';
import { appendFile, cp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join, resolve } from 'node:path';
import { CHUNK } from '../../tools/bundle/chunks.mjs';
import { translationOf } from '../../tools/shared/languages.mjs';
import { listFiles } from '../../tools/shared/output-directory.mjs';
import { staticServer } from '../../tools/shared/serve.mjs';
import { originalOf, planSite } from '../../tools/site/file-plan.mjs';
import { addServiceWorker, registerServiceWorker } from '../../tools/site/service-worker.mjs';
import { makeSite } from '../../tools/site/site.mjs';
import { encodeLink } from '../../www/core/session/share-link.js';
import { expect, expectAccessible, test } from './fixtures.js';
import { findInRing, readView, waitUntilReady } from './page.js';

const ADDRESS = 'https://raft.example/play';

let server;
let [folder, url] = ['', ''];
/** Requests wait for this. A browser checks for updates whenever it likes, and must not read a half-written version. */
let upload = Promise.resolve();
let isOffline = false;

test.beforeAll(async ({ browserName }, { workerIndex }) => {
  const root = `target/e2e-site/${workerIndex}`;
  folder = join(root, 'play');
  await rm(folder, { recursive: true, force: true });
  if (browserName === 'chromium') await makeSite('dist', folder, { url: ADDRESS, stories: ['election'], level: 1 });
  else {
    // In Firefox only the service worker can differ, and the hundreds of pictures and lessons would show nothing more.
    await cp('dist', folder, { recursive: true, filter: (path) => !/(pictures|learn|\.map)$/.test(path) });
    await registerServiceWorker(folder);
    await addServiceWorker(folder);
  }
  const files = staticServer(root);
  server = createServer(async (request, response) => {
    await upload;
    if (isOffline) response.destroy();
    else files.emit('request', request, response);
  });
  await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
  url = `http://127.0.0.1:${server.address().port}/play/`;
});

const stopServer = () => {
  server.closeAllConnections();
  return new Promise((done) => server.close(done));
};
test.afterAll(stopServer);
test.afterEach(() => {
  isOffline = false;
});

test('the check for conflicts knows every file of the site', async () => {
  const { hasFile } = await planSite();
  const unplanned = listFiles(folder).filter((name) => !hasFile(name) && !CHUNK.test(originalOf(name)));
  expect(unplanned).toEqual(['.nojekyll', '.raft-playground-files.json']);
});

test('the site has no source maps, and precompresses only its large files', async () => {
  const names = listFiles(folder);
  expect(names.filter((name) => name.endsWith('.map'))).toEqual([]);
  expect(await readFile(join(folder, 'main.js'), 'utf8')).not.toContain('sourceMappingURL');
  expect(names).toEqual(expect.arrayContaining(['raft_bg.wasm.br', 'raft_bg.wasm.gz']));
  expect(names.filter((name) => name.endsWith('.gz')).length).toBeLessThan(10);
  expect(names.filter((name) => !name.includes('/')).length).toBeLessThan(120);
});

const checkForUpdate = (page) => page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));

/** The translations of which the service worker has stored any file. */
async function storedLanguages(page) {
  const urls = await page.evaluate(async () => {
    const [name] = await caches.keys();
    return (await (await caches.open(name)).keys()).map((request) => request.url);
  });
  return [...new Set(urls.flatMap((address) => translationOf(new URL(address).pathname) ?? []))];
}

/** The server answers nothing until the returned function is called. */
function holdRequests() {
  let release;
  upload = new Promise((done) => (release = done));
  return release;
}

/** `millis` is how long a reload of this version waits for the next one. */
async function writeVersion(title, millis = 600_000) {
  const index = join(folder, 'index.html');
  await writeFile(index, String(await readFile(index)).replace(/(og:title" content=")[^"]*/, `$1${title}`));
  await addServiceWorker(folder, { answer: millis, files: millis });
}

test('a link to a story has a preview, and leads to its scene', async ({ page }) => {
  const read = (name) => readFile(join(folder, name));
  const html = String(await read('s/election.html'));
  expect(html).toContain('<meta property="og:title" content="Leader election" />');
  expect(html).toContain(`<meta property="og:image" content="${ADDRESS}/s/election.png" />`);
  // The width and height in the header of the PNG.
  const picture = await read('s/election.png');
  expect([picture.readUInt32BE(16), picture.readUInt32BE(20)]).toEqual([1200, 630]);
  const [, file] = /json\+oembed" href="https:\/\/raft\.example\/play\/([^"]+)"/.exec(html) ?? [];
  const { type, version, html: frame } = JSON.parse(String(await read(file)));
  expect([type, version]).toEqual(['rich', '1.0']);
  expect(frame).toContain(`src="${ADDRESS}/frame.html?scenario=election"`);
  const scene = String(await read('s/election-3.html'));
  expect(scene).toContain('<meta property="og:type" content="website" />');
  expect(scene).toContain(`<meta property="og:url" content="${ADDRESS}/s/election-3.html" />`);
  expect(scene).toContain(`oembed" href="${ADDRESS}/s/election-3.json"`);
  expect(JSON.parse(String(await read('s/election-3.json'))).html).toContain('scenario=election&amp;scene=3"');
  await page.goto(`${url}s/election-2.html`);
  await expect(page.locator('.stage-controls')).toContainText('2 of 6');

  await page.goto(`${url}s/election.html?scene=3`);
  await expect(page.locator('.stage-controls')).toContainText('3 of 6');
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog').getByRole('link')).toHaveAttribute(
    'href',
    `${url}s/election.html?format=1&scene=3`,
  );
});

test('the pages of the site have a picture for chats and a policy, and a wrong address leads back', async ({
  page,
}) => {
  const read = (name) => readFile(join(folder, name), 'utf8');
  for (const path of ['', 'stories/', 'teach/de/']) {
    const html = await read(`${path}index.html`);
    expect(html).toContain(`<meta property="og:url" content="${ADDRESS}/${path}" />`);
    expect(html.match(/property="og:(title|image)"/g)).toHaveLength(2);
  }
  expect(await read('_headers')).toMatch(/\/stories\/\*\n {2}Content-Security-Policy.*\n\/teach\/\*/);
  expect(await read('service-worker.js')).toMatch(/"front-en.json".*"stories\/index.html".*"teach\/index.html"/s);
  await page.route('**/no/such/page', async (route) =>
    route.fulfill({ contentType: 'text/html', body: await read('404.html') }),
  );
  await page.goto(`${url}no/such/page`);
  await page.getByRole('banner').getByRole('link', { name: 'Teach' }).click();
  await expect(page).toHaveURL(`${url}teach/`);
});

test('the zip works on a local server, and says so when it is opened from a folder', async ({ page, pageErrors }) => {
  const files = unzipSync(await readFile(join(folder, 'raft-playground.zip')));
  const text = (name) => new TextDecoder().decode(files[`raft-playground/${name}`]);
  expect(text('HOW-TO-START.txt')).toContain('python3 start.py');
  expect(text('start.py')).toContain('".js": "text/javascript"');
  expect(text('LICENSES.txt')).toContain('uplot');
  expect(text('index.html')).toContain('main.js');
  expect(text('stories/index.html')).toContain('?story=election');
  expect(text('index.html')).not.toContain('register-worker.js');
  pageErrors.allow(/file:/);
  await page.goto(`file://${resolve('dist/index.html')}`);
  await expect(page.locator('.failure')).toContainText('This page needs a web server');
});

test('the page of a room says that it needs a room server, and is not stored for later', async ({
  page,
  pageErrors,
}) => {
  pageErrors.allow(/WebSocket|api\/ping/);
  await page.goto(`${url}room/`);
  await page.getByLabel('Enter the code').fill(' kq 7m');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toContainText('raft-playground master');
  await expect(page).toHaveURL(`${url}room/?code=KQ7M`);
  expect(await readFile(join(folder, 'service-worker.js'), 'utf8')).not.toMatch(/"(room|cluster)\//);
});

test('the service worker starts only when the app is ready', async ({ page }) => {
  await page.addInitScript(() => {
    navigator.serviceWorker.register = () => (window.name ||= `ready: ${document.documentElement.dataset.ready}`);
  });
  await page.goto(url);
  await page.waitForFunction(() => window.name);
  expect(await page.evaluate(() => window.name)).toBe('ready: true');
});

test('a lesson rejects a picture of a newer version and offers a reload, and a used language works offline', async ({
  page,
  pageErrors,
}) => {
  pageErrors.allow(/ERR_FAILED.*\/play\/pictures\//);
  await writeVersion('Raft Playground');
  await page.goto(`${url}?story=election&scene=100`);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  expect(await storedLanguages(page)).toEqual([]);

  const picture = 'pictures/duel-1.svg';
  const canLoadPicture = () =>
    page.evaluate(async (address) => Boolean(await fetch(address).catch(() => undefined)), url + picture);
  await page.goto(`${url}learn/de/election.html`);
  // Even after a hard reload, which bypasses the worker.
  const devTools = await page.context().newCDPSession(page);
  await Promise.all([page.waitForEvent('load'), devTools.send('Page.reload', { ignoreCache: true })]);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await checkForUpdate(page);
  const changeLesson = async () => {
    await appendFile(join(folder, picture), '\n');
    const lesson = join(folder, 'learn/de/election.html');
    await writeFile(lesson, String(await readFile(lesson)).replace('<html ', '<html data-version="second" '));
    await writeVersion('Raft Playground');
  };
  upload = changeLesson();
  expect(await canLoadPicture()).toBe(false);
  await expect(page.locator('.reload-offer')).toContainText('Die Website hat sich geändert');
  await expectAccessible(page, { include: '.reload-offer' });
  await page.getByRole('button', { name: 'Neu laden' }).click();
  await expect(page.locator('html[data-version="second"] h1')).toBeVisible();
  expect(await canLoadPicture()).toBe(true);
  expect(await storedLanguages(page)).toEqual(['de']);

  isOffline = true;
  expect(await canLoadPicture()).toBe(true);
  for (const lesson of ['learn/partition.html', 'learn/de/partition.html']) {
    await page.goto(url + lesson);
    await page.locator('#figure-1').scrollIntoViewIfNeeded();
    await expect(page.locator('#figure-1 .stage .head').first()).toBeVisible();
  }
  await page.goto(`${url}minimal/`);
  await expect(page.locator('#servers article')).toHaveCount(5);
  await page.goto(`${url}docs/hosting.html`);
  await expect(page.locator('h1')).toContainText('Host your own site');
  await page.goto(`${url}?lecture=ten_minutes&lang=de`);
  await waitUntilReady(page);
  await expect(page.locator('.lecture-card')).toContainText('Raft in zehn Minuten');
  await page.goto(`${url}s/election-2.html`);
  await expect(page.locator('.stage-controls')).toContainText('2 of 6');
  await page.goto(`${url}s/election-2.html?lang=de`);
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
});

test('without a network, a chosen language that was never stored gives way to English', async ({
  page,
  pageErrors,
}) => {
  pageErrors.allow(/ERR_FAILED.*first-screen-de/);
  await page.goto(`${url}?story=election&scene=100`);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  isOffline = true;

  await page.goto(`${url}learn/election.html`);
  await page.getByRole('link', { name: 'Deutsch' }).click();
  await expect(page).toHaveURL(`${url}learn/election.html?lang=en`);
  await page.goto(`${url}teach/`);
  await expect(page).toHaveURL(`${url}teach/?lang=en`);
  await page.goto(`${url}?story=election`);
  await expect(page.getByRole('alert')).toContainText('A translation could not be loaded');
  await expect(page.locator('.sentence')).toContainText('Five servers');
});

test(
  'after the first visit the page works without a network, and a reload or the next visit shows an update',
  { tag: '@firefox' },
  async ({ context, pageErrors }) => {
    // Firefox reports requests that end because their page is closed. On a busy machine, that can be long after the
    // start.
    pageErrors.allow(/Failed to load ‘’. A ServiceWorker intercepted the request/);
    let page = await context.newPage();
    const open = async (query = '?story=election&scene=100') => {
      await page.goto(`${url}${query}`);
      await expect(page.locator('html')).toHaveAttribute('data-ready', 'true');
    };
    await open();
    await expect.poll(() => page.evaluate(() => Boolean(navigator.serviceWorker.controller))).toBe(true);

    const version = () => page.locator('meta[property="og:title"]');
    const publish = async (title, millis) => {
      // A check that has already read the old version must end first, or it would answer for the next one.
      await checkForUpdate(page);
      upload = writeVersion(title, millis);
      await upload;
    };
    await publish('New Raft Playground');
    await checkForUpdate(page);
    const hasUpdate = () => page.evaluate(async () => Boolean((await navigator.serviceWorker.ready).waiting));
    await expect.poll(hasUpdate).toBe(true);
    // A page that is open keeps its version.
    expect(await page.evaluate(async () => (await fetch('./')).text())).toContain('og:title" content="Raft');
    const visitAgain = async () => {
      await page.close();
      page = await context.newPage();
      await open();
      return version().getAttribute('content');
    };
    await expect.poll(visitAgain).toBe('New Raft Playground');

    // The page cannot read this link, and the update will.
    await page.evaluate(() => (location.hash = '#v2.abc'));
    await expect(page.getByRole('dialog')).toContainText('other tabs and reload');
    await publish('Newer', 0);
    await page.evaluate(
      (link) => {
        history.replaceState(history.state, '', link);
        location.reload();
      },
      await encodeLink('num_nodes = 7'),
    );
    await expect(version()).toHaveAttribute('content', 'Newer');
    await expect(page.locator('html')).toHaveAttribute('data-ready', 'true');
    expect(await readView(page, 'nodes')).toHaveLength(7);

    // If the worker stops waiting for the download, a reader who has begun to use the page decides when to switch.
    await publish('Newest');
    const finishDownload = holdRequests();
    await page.reload();
    await page.keyboard.press('Shift');
    finishDownload();
    await page.locator('.reload-offer').getByRole('button', { name: 'Reload' }).click();
    await expect(version()).toHaveAttribute('content', 'Newest');
    await expect(page.locator('html')).toHaveAttribute('data-ready', 'true');

    await stopServer();
    // The Lab needs files that the visits before have not used.
    await open('?protocol=multi_paxos&view=lab');
    await expect(findInRing(page, /^acceptor 1/)).toBeVisible();
  },
);
