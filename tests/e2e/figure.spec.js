// The custom element as a figure in a document: it plays recordings, and loads the simulation only when it is wanted.

import { readFile } from 'node:fs/promises';
import { expect, expectAccessible, test } from './fixtures.js';

/** @typedef {import('@playwright/test').Page} Page */

/** Opens a document with this content. Its own styles are meant to disturb. @param {Page} page @param {string} content */
async function openDocument(page, content) {
  await page.route('**/document.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><html lang="en"><meta charset="utf-8" /><title>Notes</title>
        <style>* { letter-spacing: 0.3em; text-transform: uppercase } svg { display: none } button { font-size: 99px }</style>
        <main><h1>Notes</h1>${content}</main>
        <script type="module" src="/raft-playground.js"></script>`,
    }),
  );
  await page.goto('/document.html');
}

const figure = (/** @type {Page} */ page) => page.locator('raft-playground').first();
const sentence = (/** @type {Page} */ page) => figure(page).locator('.sentence');

test(
  'a figure shows a scene without the simulation, and other pages do not change it',
  { tag: '@firefox' },
  async ({ page }) => {
    /** @type {string[]} */
    const urls = [];
    page.on('request', (request) => urls.push(request.url()));
    await openDocument(page, '<raft-playground scenario="figure_8_overwritten" scene="8"></raft-playground>');
    await expect(sentence(page)).toContainText('Three of five hold it now.');
    await expect(figure(page).locator('svg').first()).toBeVisible();
    const spacing = await sentence(page).evaluate((element) => getComputedStyle(element).letterSpacing);
    expect(Number.parseFloat(spacing) || 0).toBeLessThan(1);
    await expectAccessible(page);
    expect(urls.filter((url) => url.includes('.wasm'))).toEqual([]);
    // The page around it is as before.
    expect(await page.evaluate(() => document.head.querySelectorAll('link, style').length)).toBe(1);
  },
);

test('attributes, methods and links of the text drive a figure', async ({ page }) => {
  await openDocument(
    page,
    `<p><a href="#it" data-scene="5">The election</a></p><raft-playground id="it" scenario="partition"></raft-playground>`,
  );
  await expect(sentence(page)).toContainText('n2 leads these five servers.');
  await expect(figure(page).locator('.head')).toHaveCount(5);
  const scenes = await page.evaluateHandle(() => {
    /** @type {unknown[]} */
    const seen = [];
    document.addEventListener('scene', (event) => seen.push(/** @type {CustomEvent} */ (event).detail.number));
    return seen;
  });
  await page.getByRole('link').click();
  await expect(sentence(page)).toContainText('They elect n3.');
  // Also while the scene still moves.
  await figure(page).evaluate((element) => /** @type {any} */ (element).step(2));
  await figure(page).evaluate((element) => /** @type {any} */ (element).step(-1));
  await expect(sentence(page)).toContainText('n3 stores y=8.');
  expect(await scenes.jsonValue()).toEqual([5, 6, 7, 6]);
  // Frameworks change attributes such as this one at any time.
  await figure(page).evaluate((element) => element.setAttribute('class', 'wide'));
  await expect(sentence(page)).toContainText('n3 stores y=8.');
  const refused = figure(page).evaluate(
    (element) =>
      new Promise((done) => {
        element.addEventListener('refused', (event) => done(/** @type {any} */ (event).detail));
        element.setAttribute('scene', '77');
      }),
  );
  expect(await refused).toContain('“77”');
  await expect(sentence(page)).toContainText('n3 stores y=8.');
  await figure(page).evaluate((element) => /** @type {any} */ (element).open('election'));
  await expect(sentence(page)).toContainText('Five servers must agree.');
});

test('a figure shows the moment of an event, and speaks the language of its page', async ({ page }) => {
  await openDocument(page, '<raft-playground scenario="election" scene="2" lang="de"></raft-playground>');
  await expect(sentence(page)).toContainText('n1 bittet die anderen als Erster um ihre Stimmen.');
  await figure(page).getByRole('button', { name: 'Stimmen' }).click();
  await expect(figure(page).getByRole('status')).toContainText('Jeder Server hat eine Stimme pro Amtszeit.');
  await figure(page).evaluate((element) => {
    element.setAttribute('lang', 'en');
    element.setAttribute('moment', '#1');
  });
  await expect(sentence(page)).toContainText('n1 is the first to ask');
  expect(await figure(page).evaluate((element) => /** @type {any} */ (element).session)).toBeUndefined();
  // A time needs the simulation.
  await figure(page).evaluate((element) => element.setAttribute('moment', '900 ms'));
  await expect
    .poll(() => figure(page).evaluate((element) => /** @type {any} */ (element).session?.view.now))
    .toBe(900_000);
});

test('only a wrong attribute is refused, and a removed element keeps its run', async ({ page }) => {
  await openDocument(page, '<raft-playground nodes="3" panels="log"></raft-playground>');
  const readRun = () =>
    figure(page).evaluate((element) => {
      const { view } = /** @type {any} */ (element).session ?? {};
      return view && [view.nodes.length, view.steps, view.hash];
    });
  await expect.poll(readRun).toBeDefined();
  const refused = figure(page).evaluate(
    (element) =>
      new Promise((done) => {
        element.addEventListener('refused', (event) => done(/** @type {any} */ (event).detail));
        element.setAttribute('seed', 'x');
        element.setAttribute('nodes', '4');
      }),
  );
  expect(await refused).toContain('Seed must be');
  await expect.poll(async () => (await readRun())?.[0]).toBe(4);
  await figure(page).evaluate((element) => {
    /** @type {any} */ (element).pause();
    /** @type {any} */ (element).session.apply('crash n2');
  });
  const before = await readRun();
  await figure(page).evaluate((element) => element.setAttribute('panels', 'log,events'));
  await expect(figure(page).locator('.events li').last()).toContainText('n2');
  expect(await readRun()).toEqual(before);
  await page.evaluate(async () => {
    const element = /** @type {Element} */ (document.querySelector('raft-playground'));
    element.remove();
    await new Promise((done) => setTimeout(done, 50));
    document.querySelector('main')?.append(element);
  });
  await expect.poll(readRun).toEqual(before);
});

test('keys that press a button of a figure do nothing else in the page', async ({ page }) => {
  await openDocument(page, '<raft-playground scenario="partition" scene="2"></raft-playground>');
  await page.evaluate(() => document.addEventListener('keydown', ({ key }) => (document.title += `, ${key}`)));
  const next = figure(page).getByRole('button', { name: 'Next' });
  await next.press('Space');
  await expect(sentence(page)).toContainText('The network breaks.');
  await next.press('Enter');
  await next.press('PageDown');
  await expect(page).toHaveTitle('Notes, PageDown');
});

test('the reader can change the cluster of a figure, from the same scene on', { tag: '@firefox' }, async ({ page }) => {
  await openDocument(page, '<raft-playground scenario="partition" scene="2" controls="full"></raft-playground>');
  await expect(sentence(page)).toContainText('A client stores x=1.');
  await figure(page).evaluate((element) => /** @type {any} */ (element).step());
  await expect(sentence(page)).toContainText('The network breaks.');
  await figure(page).getByRole('button', { name: 'Try it yourself' }).click();
  await expect
    .poll(() => figure(page).evaluate((element) => /** @type {any} */ (element).session?.view.nodes.length))
    .toBe(5);
  await expect(figure(page).getByRole('button', { name: 'Try it yourself' })).toBeHidden();
  await expect(sentence(page)).toContainText('The network breaks.');
  await figure(page).locator('.stage').getByRole('button', { name: /^n1,/ }).click({ button: 'right' });
  await figure(page).getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect(sentence(page)).toContainText('n1 crashes');
});

test(
  'a figure asks the questions of its story, and says what is right and why',
  { tag: '@firefox' },
  async ({ page }) => {
    await openDocument(page, '<raft-playground scenario="figure_8_overwritten" scene="8" questions></raft-playground>');
    const answers = await page.evaluateHandle(() => {
      /** @type {unknown[]} */
      const seen = [];
      document.addEventListener('answered', (event) => seen.push(/** @type {CustomEvent} */ (event).detail.isRight));
      return seen;
    });
    const [next, check] = ['Next', 'Check'].map((name) => figure(page).getByRole('button', { name }));
    const choose = (/** @type {string} */ name) => figure(page).locator('.quiz').getByRole('button', { name }).click();
    await next.click();
    await expect(sentence(page)).toContainText('Is y=2 committed now?');
    await choose('Yes');
    await expectAccessible(page);
    await check.click();
    await expect(sentence(page)).toContainText('Not quite. A majority has entry 2, but it is of term 2');
    // A scene that still moves takes one more click.
    await expect
      .poll(() => next.click().then(() => sentence(page).textContent()))
      .toContain('Which servers will vote for n5?');
    // A click on a node in the picture chooses it, too.
    await figure(page).locator('.head').nth(1).click();
    for (const name of ['n3', 'n4', 'n5']) await choose(name);
    await check.click();
    await expect(sentence(page)).toContainText('Right. n2 votes for n5.');
    expect(await answers.jsonValue()).toEqual([false, true]);
    await choose('n1');
    await expect(sentence(page)).toContainText('n1 is down.');
  },
);

test('a figure out of view loads and does nothing', async ({ page }) => {
  await openDocument(
    page,
    `<p style="height: 3000px">Text</p><raft-playground scenario="partition"></raft-playground><p style="height: 3000px">Text</p>`,
  );
  await page.waitForLoadState('networkidle');
  expect(await figure(page).evaluate((element) => element.shadowRoot?.querySelector('.stage'))).toBeNull();
  await figure(page).scrollIntoViewIfNeeded();
  await expect(sentence(page)).toContainText('n2 leads');
  await figure(page).evaluate((element) => /** @type {any} */ (element).play());
  await page.evaluate(() => scrollTo(0, 0));
  const countFrames = () =>
    page.evaluate(async () => {
      let count = 0;
      const { requestAnimationFrame: request } = window;
      window.requestAnimationFrame = (callback) => ((count += 1), request(callback));
      await new Promise((done) => setTimeout(done, 500));
      window.requestAnimationFrame = request;
      return count;
    });
  await expect.poll(countFrames).toBe(0);
  // It has stopped, and not played to its end.
  await expect(figure(page).locator('.stage-steps')).toContainText(/\b[1-3] of/);
});

test('a figure follows the newest report of whether it is in view', async ({ page }) => {
  // A busy browser delivers several reports at once.
  await page.addInitScript(() => {
    window.IntersectionObserver = class extends IntersectionObserver {
      /** @param {IntersectionObserverCallback} callback */
      constructor(callback) {
        super((entries, observer) => callback([{ ...entries[0], isIntersecting: false }, ...entries], observer));
      }
    };
  });
  await openDocument(page, '<raft-playground scenario="partition"></raft-playground>');
  await expect(sentence(page)).toContainText('n2 leads');
});

test('a figure whose code does not load says so', async ({ page, pageErrors }) => {
  pageErrors.allow(/Failed to load resource/);
  await page.route('**/view-*.js', (route) => route.abort());
  await openDocument(page, '<raft-playground scenario="partition"></raft-playground>');
  await expect(figure(page).getByRole('alert')).toHaveText('This figure could not be loaded. Reload the page.');
});

test('a scenario between the tags runs, and a wrong one is refused with a sentence', async ({ page, pageErrors }) => {
  pageErrors.allow(/missing\.(json|toml)/);
  await openDocument(
    page,
    `<raft-playground>num_nodes = 3
script = """
say "Hello from this document."
timeout n1
"""</raft-playground>
    <raft-playground scenario="missing"></raft-playground>`,
  );
  await expect(sentence(page)).toContainText('Hello from this document.');
  await expect(page.locator('raft-playground').last().getByRole('alert')).toContainText('could not be loaded');
});

test('a page can drive a figure in a frame with messages', async ({ page }) => {
  await page.route('**/document.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><html lang="en"><title>Notes</title>
        <iframe src="/frame.html?scenario=partition&scene=2" title="Figure" width="640" height="360"></iframe>
        <script>
          window.messages = [];
          addEventListener('message', ({ data }) => messages.push(data));
        </script>`,
    }),
  );
  await page.goto('/document.html');
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('.sentence')).toContainText('A client stores x=1.');
  await page.evaluate(() =>
    document.querySelector('iframe')?.contentWindow?.postMessage({ raftPlayground: 'goTo', arguments: [6] }, '*'),
  );
  await expect(frame.locator('.sentence')).toContainText('n3 stores y=8.');
  const readMessages = () => page.evaluate(() => /** @type {any} */ (window).messages);
  await expect.poll(readMessages).toContainEqual({ raftPlayground: 'height', detail: 360 });
  await expect
    .poll(readMessages)
    .toContainEqual({ raftPlayground: 'scene', detail: expect.objectContaining({ number: 6 }) });
});

test('"Embed" gives the snippet for the scene on screen, and pictures', async ({ page }) => {
  await page.goto('/?view=stage&story=partition&scene=3');
  await expect(page.locator('html')).toHaveAttribute('data-ready', 'true');
  await page.keyboard.press('e');
  await page.getByRole('button', { name: 'Embed…' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('Element', { exact: true })).toHaveValue(
    /<raft-playground scenario="partition" scene="3">/,
  );
  await expect(dialog.getByLabel('Frame', { exact: true })).toHaveValue(
    /frame\.html\?format=1&amp;scenario=partition&amp;scene=3"/,
  );
  for (const [name, file] of [
    ['Animated SVG', 'partition-3-animated.svg'],
    ['SVG', 'partition-3.svg'],
    ['PNG', 'partition-3.png'],
  ]) {
    await expect(dialog.getByLabel(name, { exact: true })).toHaveValue(
      `![The network breaks. n1 and n2 are cut off.](${file})`,
    );
    const waiting = page.waitForEvent('download');
    await dialog.getByRole('button', { name: `Save ${name}`, exact: true }).click();
    const download = await waiting;
    expect(download.suggestedFilename()).toBe(file);
    // A browser shows it as a picture, which it does not if the XML has an error.
    const bytes = await readFile(await download.path(), 'base64');
    const type = file.endsWith('png') ? 'png' : 'svg+xml';
    await page.evaluate(
      (url) => Object.assign(new Image(), { src: url }).decode(),
      `data:image/${type};base64,${bytes}`,
    );
  }
});

test('the stage prints in light colors and without buttons', async ({ page }) => {
  await page.goto('/?view=stage');
  await page.evaluate(() => document.documentElement.setAttribute('data-theme', 'dark'));
  await expect(page.locator('.stage-controls')).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.stage-page .sentence')).toBeVisible();
  await expect(page.locator('.stage-controls')).toBeHidden();
  await expect(page.locator('.stage')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
});

test('figures that the reader has not reached are printed, too', async ({ page }) => {
  await openDocument(
    page,
    `<p style="height: 3000px">Text</p><raft-playground scenario="partition" scene="6"></raft-playground>`,
  );
  await page.waitForLoadState('networkidle');
  const picture = page.waitForResponse('**/pictures/partition-6.svg');
  await page.pdf();
  expect((await picture).ok()).toBe(true);
});
