// The custom element as a figure in a document: it plays recordings, and loads the simulation only when it is wanted.

import { readFile } from 'node:fs/promises';
import { expect, expectAccessible, test } from './fixtures.js';
import { listenTo, openDocument, openPage } from './page.js';
import { isTranslated, skipUnlessTranslated } from './translated.js';

const figure = (page) => page.locator('raft-playground').first();
const sentence = (page) => figure(page).locator('.sentence');

test(
  'a figure plays without the simulation, whatever the styles and keys of its page',
  { tag: '@firefox' },
  async ({ page }) => {
    const urls = [];
    page.on('request', (request) => urls.push(request.url()));
    await openDocument(
      page,
      `<style>* { letter-spacing: 0.3em; text-transform: uppercase } svg { display: none } button { font-size: 99px }</style>
    <raft-playground scenario="partition" scene="2"></raft-playground>`,
    );
    await expect(figure(page).locator('.head')).toHaveCount(5);
    await expect(figure(page).locator('svg').first()).toBeVisible();
    const spacing = await sentence(page).evaluate((element) => getComputedStyle(element).letterSpacing);
    expect(Number.parseFloat(spacing) || 0).toBeLessThan(1);
    await expectAccessible(page);
    expect(await page.locator('head :is(link, style)').count(), 'styles that it adds to the page').toBe(0);

    await page.evaluate(() => document.addEventListener('keydown', ({ key }) => (document.title += `, ${key}`)));
    const next = figure(page).getByRole('button', { name: 'Next' });
    await next.press('Space');
    await expect(sentence(page)).toContainText('The network splits,');
    await next.press('Enter');
    await next.press('PageDown');
    await expect(page).toHaveTitle('Notes, PageDown');
    expect(urls.filter((url) => url.includes('.wasm'))).toEqual([]);
  },
);

// A file of the user runs live, and must behave like the recording of the same story.
for (const source of ['scenario="figure_8_overwritten"', 'src="/scenarios/figure_8_overwritten.toml"']) {
  test(`a figure with ${source} draws no verdict from the start of a scene until its answer`, async ({ page }) => {
    await openDocument(page, `<raft-playground ${source} scene="7" questions></raft-playground>`);
    const committed = figure(page).locator('.entry.committed');
    const table = figure(page).locator('.in-words table');
    const press = (name) => figure(page).locator('.stage-controls').getByRole('button', { name }).click();
    await expect(table).toContainText('x=1, term 2, committed');
    // Observers run before the browser paints, so this notices a verdict even if it shows for only one frame.
    await figure(page).evaluate((element) => {
      const root = element.shadowRoot;
      const note = () => {
        const isAsked = /three of five now hold it|committed now/.test(root.querySelector('.sentence').textContent);
        if (isAsked && root.querySelector('.entry:not(.undecided)')) element.dataset.leak = 'yes';
      };
      new MutationObserver(note).observe(root, { subtree: true, childList: true });
    });
    await figure(page).evaluate((element) => element.step(2));
    await expect(sentence(page)).toContainText('Is y=2 committed now?');
    await expect(table).not.toContainText('committed');
    await expect(figure(page)).not.toHaveAttribute('data-leak');
    // The choices have white text.
    await expect(figure(page).locator('.stage-controls')).toHaveCSS('background-color', 'rgb(26, 31, 39)');
    await press('No');
    await press('Check');
    await expect(committed).toHaveCount(5);
    await expect(table).toContainText('y=2, term 2, uncommitted');

    // The next scene has a question about the future, whose answer plays with its verdicts.
    await figure(page).evaluate((element) => element.step(2));
    await expect(committed).toHaveCount(0);
    for (const name of ['n5', 'Check']) await press(name);
    await expect(committed).toHaveCount(5);
  });

  test(`a figure with ${source} asks its questions, and attributes, methods and links drive it`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openDocument(
      page,
      `<a href="#it" data-scene="3">Earlier</a><raft-playground id="it" ${source} scene="8" questions></raft-playground>`,
    );
    await expect(sentence(page)).toContainText('so three of five now hold it.');
    const [answers, scenes, refusals] = await Promise.all(
      ['answered', 'scene', 'refused'].map((type) => listenTo(page, type)),
    );
    const press = (name) => figure(page).locator('.stage-controls').getByRole('button', { name }).click();
    await press('Next');
    await expect(sentence(page)).toContainText('Is y=2 committed now?');
    await press('Yes');
    await expectAccessible(page, { include: 'raft-playground' });
    await press('Check');
    await expect(sentence(page)).toContainText('Not quite. Three of five hold y=2, but it is from term 2.');
    await press('Next');
    await expect(figure(page).locator('.bar-time')).toContainText('9 of 12');
    await press('Next');
    await expect(sentence(page)).toContainText('Which servers will vote for n5?');
    // A click on a node in the picture chooses it, too.
    await figure(page).locator('.head').nth(1).click();
    for (const name of ['n3', 'n4', 'n5', 'Check']) await press(name);
    await expect(sentence(page)).toContainText('Right. n2 votes for n5:');
    const isClipped = await figure(page)
      .locator('.verdict')
      .evaluate((box) => box.scrollHeight > box.clientHeight);
    expect(isClipped).toBe(false);
    expect((await answers()).map(({ isRight }) => isRight)).toEqual([false, true]);
    await press('n1');
    await expect(sentence(page)).toContainText('n1 is down.');

    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.getByRole('link').click();
    // Also while a scene still moves.
    await figure(page).evaluate((element) => (element.step(2), element.step(-1)));
    // Frameworks change attributes such as `class` at any time.
    await figure(page).evaluate((element) => element.setAttribute('class', 'wide'));
    await figure(page).evaluate((element) => element.goTo(77));
    await expect.poll(refusals).toEqual([expect.stringContaining('“77”')]);
    expect((await scenes()).map(({ number }) => number)).toEqual([9, 10, 3, 4, 5, 4]);
    await figure(page).evaluate((element) => element.open('election'));
    await expect(sentence(page)).toContainText('Five servers have to agree,');
  });
}

test('a figure shows the moment of an event, and speaks the language of its page', async ({ page }) => {
  await openDocument(page, '<raft-playground scenario="election" scene="2" lang="de"></raft-playground>');
  if (isTranslated('de', 'stories', 'glossary')) {
    await expect(sentence(page)).toContainText('n1 wird als Erster Kandidat');
    await figure(page).getByRole('button', { name: 'Stimmen' }).click();
    await expect(figure(page).getByRole('status')).toContainText('In Raft hat jeder Server eine Stimme pro Amtszeit.');
  }
  await figure(page).evaluate((element) => {
    element.setAttribute('lang', 'en');
    element.setAttribute('moment', '#1');
  });
  await expect(sentence(page)).toContainText('n1 is the first to become a candidate');
  expect(await figure(page).evaluate((element) => element.session)).toBeUndefined();
  // A time needs the simulation.
  await figure(page).evaluate((element) => element.setAttribute('moment', '900 ms'));
  await expect.poll(() => figure(page).evaluate((element) => element.session?.view.now)).toBe(900_000);
});

test('an element without attributes plays a story, until a script reads its session', async ({ page }) => {
  await openDocument(page, '<raft-playground></raft-playground>');
  await figure(page).evaluate((element) => element.load());
  await expect(sentence(page)).toContainText('Five servers');
  expect(await figure(page).evaluate((element) => element.session.apply('crash n3'))).toBeUndefined();
  await expect(figure(page).locator('.ring').getByRole('button', { name: /^n3,/ })).toHaveAccessibleName(
    /crashed|down/,
  );
});

test('a scenario with only inserted scenes is live, unless a scene is named', async ({ page }) => {
  await openDocument(page, '<raft-playground scenario="figure_7"></raft-playground>');
  const readNodes = () => figure(page).evaluate((element) => element.session?.view.nodes.length);
  await expect.poll(readNodes).toBe(7);
  await figure(page).evaluate((element) => element.open('gap', '0a'));
  await expect.poll(readNodes).toBeUndefined();
});

test('only a wrong attribute is refused, and a removed element keeps its run', async ({ page }) => {
  await openDocument(page, '<raft-playground nodes="3" panels="log"></raft-playground>');
  const readRun = () =>
    figure(page).evaluate((element) => {
      const { view } = element.session ?? {};
      return view && [view.nodes.length, view.steps, view.hash];
    });
  await expect.poll(readRun).toBeDefined();
  const refusals = await listenTo(page, 'refused');
  await figure(page).evaluate((element) => {
    element.setAttribute('seed', 'x');
    element.setAttribute('nodes', '4');
  });
  await expect.poll(refusals).toEqual([expect.stringContaining('Seed must be')]);
  await expect.poll(async () => (await readRun())?.[0]).toBe(4);
  await figure(page).evaluate((element) => {
    element.pause();
    element.session.apply('crash n2');
  });
  const before = await readRun();
  await figure(page).evaluate((element) => element.setAttribute('panels', 'log,events'));
  await figure(page).getByRole('tab', { name: 'Events' }).click();
  await expect(figure(page).locator('.events li').last()).toContainText('n2');
  expect(await readRun()).toEqual(before);
  await page.evaluate(async () => {
    const element = document.querySelector('raft-playground');
    element.remove();
    await new Promise((done) => setTimeout(done, 50));
    document.querySelector('main')?.append(element);
  });
  await expect.poll(readRun).toEqual(before);
});

test('the reader can change the cluster of a figure, from the same scene on', async ({ page }) => {
  await openDocument(page, '<raft-playground scenario="partition" scene="2" controls="full"></raft-playground>');
  await expect(sentence(page)).toContainText('A client stores x=1,');
  await figure(page).evaluate((element) => element.step());
  await expect(sentence(page)).toContainText('The network splits,');
  await figure(page).getByRole('button', { name: 'Try it yourself' }).click();
  await expect.poll(() => figure(page).evaluate((element) => element.session?.view.nodes.length)).toBe(5);
  await expect(figure(page).getByRole('button', { name: 'Try it yourself' })).toBeHidden();
  await expect(sentence(page)).toContainText('The network splits,');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await figure(page).locator('.stage').getByRole('button', { name: /^n1,/ }).click({ button: 'right' });
  await figure(page).getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect(sentence(page)).toContainText('leads now, while n2 still believes');
  await figure(page).getByRole('button', { name: 'Undo' }).press('Control+z');
  await expect.poll(() => figure(page).evaluate((element) => element.session.view.nodes[0].up)).toBe(true);
});

test('a figure out of view loads and does nothing, but is printed', async ({ page }) => {
  // A busy browser delivers several reports at once, and only the newest one counts.
  await page.addInitScript(() => {
    window.IntersectionObserver = class extends IntersectionObserver {
      constructor(callback, options) {
        super((entries) => callback([{ isIntersecting: !entries[0].isIntersecting }, ...entries]), options);
      }
    };
  });
  const text = '<p style="height: 3000px">Text</p>';
  await openDocument(page, `${text}<raft-playground scenario="partition" scene="1"></raft-playground>${text}`);
  await page.waitForLoadState('networkidle');
  expect(await figure(page).evaluate((element) => element.shadowRoot?.querySelector('.stage'))).toBeNull();
  const picture = page.waitForResponse('**/pictures/partition-1.svg');
  await page.pdf();
  expect((await picture).ok()).toBe(true);
  await figure(page).scrollIntoViewIfNeeded();
  await expect(sentence(page)).toContainText('n2 leads');
  await figure(page).evaluate((element) => element.play());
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
  await expect(figure(page).locator('.bar-time')).toContainText(/\b[1-3] of/);
});

test('a figure whose code does not load says so', async ({ page, pageErrors }) => {
  pageErrors.allow(/Failed to load resource/);
  await page.route('**/view-*.js', (route) => route.abort());
  await openDocument(page, '<raft-playground scenario="partition"></raft-playground>');
  await expect(figure(page).getByRole('alert')).toHaveText('This figure could not be loaded. Reload the page.');
});

test('an indented scenario between the tags runs with all its lines, and a wrong or missing one is refused', async ({
  page,
  pageErrors,
}) => {
  pageErrors.allow(/missing\.(json|toml)/);
  await openDocument(
    page,
    `<raft-playground>
      num_nodes = 3
      script = """
      say "Hello from this document."
      timeout n1

      say "This is wrong."
      expect leader n2
      """
    </raft-playground>
    <raft-playground>script = "crahs n1"</raft-playground>
    <raft-playground scenario="missing"></raft-playground>`,
  );
  await expect(sentence(page)).toContainText('Hello from this document.');
  await figure(page).evaluate((element) => element.step());
  await expect(figure(page).getByRole('status')).toContainText('leader n2');
  const wrong = page.locator('raft-playground').nth(1);
  await wrong.scrollIntoViewIfNeeded();
  expect(await wrong.getByRole('alert').innerText()).toMatch(/^1 \| script = "crahs n1"$/m);
  await page.locator('raft-playground').last().scrollIntoViewIfNeeded();
  await expect(page.locator('raft-playground').last().getByRole('alert')).toContainText('could not be loaded');
});

test('a page can drive a figure in a frame with messages', async ({ page }) => {
  await openDocument(
    page,
    `<iframe src="/frame.html?scenario=partition&scene=2" title="Figure" width="640" height="360"></iframe>
    <script>window.messages = []; addEventListener('message', ({ data }) => messages.push(data));</script>`,
  );
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('.sentence')).toContainText('A client stores x=1,');
  await page.evaluate(() =>
    document.querySelector('iframe')?.contentWindow?.postMessage({ raftPlayground: 'goTo', arguments: [6] }, '*'),
  );
  await expect(frame.locator('.sentence')).toContainText('n3 appends y=8,');
  const readMessages = () => page.evaluate(() => window.messages);
  await expect.poll(readMessages).toContainEqual({ raftPlayground: 'height', detail: 360 });
  await expect
    .poll(readMessages)
    .toContainEqual({ raftPlayground: 'scene', detail: expect.objectContaining({ number: 6 }) });
});

test('a frame asks the questions of a file, and forwards the answer', async ({ page }) => {
  const script = [
    'say "One."',
    'timeout n1',
    'ask "Is n1 a candidate?" now role n1 = candidate',
    'say "Two."',
    'settle',
  ];
  await page.route('**/mine.toml', (route) => route.fulfill({ body: `script = '''\n${script.join('\n')}\n'''` }));
  await openDocument(
    page,
    `<iframe src="/frame.html?src=mine.toml&questions" title="Figure" width="640" height="360"></iframe>
    <script>window.messages = []; addEventListener('message', ({ data }) => messages.push(data));</script>`,
  );
  for (const name of ['Next', 'Yes', 'Check', 'Next'])
    await page.frameLocator('iframe').getByRole('button', { name, exact: true }).click();
  const details = (type) =>
    page.evaluate(
      (name) => window.messages.flatMap(({ raftPlayground, detail }) => (raftPlayground === name ? [detail] : [])),
      type,
    );
  await expect.poll(() => details('scene')).toMatchObject([{ sentence: 'One.' }, { sentence: 'Two.' }]);
  expect(await details('answered')).toEqual([{ question: 'Is n1 a candidate?', isRight: true }]);
});

test('"Embed" gives the snippet for the scene on screen, and pictures', async ({ page }) => {
  await openPage(page, '?view=stage&story=partition&scene=3');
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
      `![The network splits, and n1 and n2 are cut off from the rest.](${file})`,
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

test('"Embed" gives a story of the user with all its scenes', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?view=stage');
  const text = `script = '''\nsay "One."\ntimeout n1\nsay "Two."\nsettle\nsay "Three."\ncrash n1\n'''`;
  await page.evaluate((text) => window.raftPlayground.session.open(text), text);
  await expect(page.locator('.sentence')).toContainText('One.');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(page.locator('.sentence')).toContainText('Two.');
  await page.keyboard.press('e');
  await page.getByRole('button', { name: 'Embed…' }).click();

  await openDocument(page, await page.getByLabel('Element', { exact: true }).inputValue());
  await expect(figure(page).locator('.bar-time')).toContainText('2 of 3');
  await figure(page).getByRole('button', { name: 'Back', exact: true }).click();
  await expect(sentence(page)).toContainText('One.');
});

test('a German figure tells its reader of an error in German, and scripts in English', async ({ page, pageErrors }) => {
  skipUnlessTranslated('de', 'stage', 'files');
  pageErrors.allow(/Failed to load resource/);
  await page.route('**/large.toml', (route) => route.fulfill({ body: '#'.repeat(11 * 2 ** 20) }));
  await page.route('**/lab-element-*.js', (route) => route.abort());
  await openDocument(page, '');
  const refusals = await listenTo(page, 'refused');

  for (const [attribute, english, german] of [
    ['src="large.toml"', /^This text is too large/, 'Dieser Text ist zu groß'],
    ['view="lab"', /^This figure could not be loaded/, 'Diese Abbildung konnte nicht geladen werden'],
  ]) {
    const html = `<raft-playground lang="de" ${attribute}></raft-playground>`;
    await page.locator('main').evaluate((main, content) => (main.innerHTML = content), html);
    await expect(figure(page).getByRole('alert')).toContainText(german);
    expect((await refusals()).at(-1)).toMatch(english);
    expect(await figure(page).evaluate((element) => element.load().catch(({ message }) => message))).toMatch(english);
  }
});
