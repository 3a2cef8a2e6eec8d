// The bare address, as a new visitor sees it.

import { expect, expectAccessible, test } from './fixtures.js';
import { chooseInBar, openPage, readView, waitFrames, waitUntilReady } from './page.js';
import { holdFiles } from './slow.js';

const node = (page, id) => page.locator('.stage').getByRole('button', { name: new RegExp(`^${id},`) });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const callout = (page) => page.locator('.callout:visible');
const readCrashed = async (page) => (await readView(page, 'nodes')).filter(({ up }) => !up).map(({ id }) => id);
const readBoxes = (page, figure) =>
  page
    .locator(`${figure} :is(.disc, .entry-box, .callout rect):visible`)
    .evaluateAll((all) => all.flatMap((each) => Object.values(each.getBoundingClientRect().toJSON())));

/** Opens the page while all its modules are on their way. The returned function lets them arrive. */
async function openEarly(page) {
  const release = await holdFiles(page, /main\.js|chunk-|\.wasm/);
  await page.goto('/', { waitUntil: 'commit' });
  await expect(callout(page)).toContainText('the leader to crash it');
  return () => (release(), waitUntilReady(page));
}

test('it moves without its modules, keeps a click, and elects a leader by itself', async ({ page }) => {
  const arrive = await openEarly(page);
  await expect(page.getByRole('heading', { name: /^Raft: how five servers/ })).toBeVisible();
  const heartbeat = page.locator('.hero-recording .wide .message').first();
  const start = await heartbeat.getAttribute('transform');
  await expect(heartbeat).not.toHaveAttribute('transform', start);
  await page.locator('.head.crown:visible').dblclick();
  await expect(page.getByText('One moment…')).toBeVisible();
  // From here on, scenes have no motion, and their sentences no time to be read.
  await page.evaluate(() => {
    const now = performance.now.bind(performance);
    performance.now = () => 10 * now();
  });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await arrive();
  await expect(callout(page)).toHaveText('Click n3 to restart it');
  await expect(page.getByRole('table')).toContainText('leader, term 2');
  expect(await readCrashed(page)).toEqual(['n3']);
  const now = await readView(page, 'now');
  await expect.poll(() => readView(page, 'now'), 'it keeps running').toBeGreaterThan(now);

  await page.reload();
  await waitUntilReady(page);
  await callout(page).click();
  await expect.poll(() => readCrashed(page)).toEqual([]);
  await chooseInBar(page, 'Start over');
  await expect(node(page, 'n3')).toHaveAccessibleName(/leader, term 1/);
});

/** Opens the page while only the simulation is on its way. The returned function lets it arrive. */
async function openRecorded(page, url = '/') {
  const release = await holdFiles(page, '**/*.wasm');
  await page.goto(url, { waitUntil: 'commit' });
  await expect(node(page, 'n3')).toBeVisible();
  return () => (release(), waitUntilReady(page));
}

test('the invited click plays without the simulation, and the run goes on live at the same scene', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const arrive = await openRecorded(page);
  await node(page, 'n3').click();
  await expect(page.locator('.sentence')).toContainText('crashes');
  await expect(page.getByRole('table')).toContainText('candidate');
  await button(page, 'Pause').click();
  const readScene = () => Promise.all([page.locator('.sentence').innerText(), page.getByRole('table').textContent()]);
  const recorded = await readScene();
  await arrive();
  expect(await readScene()).toEqual(recorded);
  expect(await readCrashed(page)).toEqual(['n3']);
  expect(await readView(page, 'timeline')).toMatchObject({ live: true, branches: 1 });
  await button(page, 'Play').click();
  await expect(callout(page)).toHaveText('Click n3 to restart it');
});

/** The first word of each step that the visitor has added to the run. */
async function readActions(page) {
  const script = await page.evaluate(() => window.raftPlayground.session.script());
  return [...script.matchAll(/^at \S+ (put|crash|partition)/gm)].map(([, word]) => word);
}

test('later actions wait for the simulation, say so, and happen once and in their order', async ({ page }) => {
  const arrive = await openRecorded(page);
  await button(page, 'Split the network').click();
  await expect(page.locator('.sentence')).toContainText('The network splits');
  await expect(page.locator('button:focus'), 'the next key is a shortcut').toHaveCount(0);
  await button(page, 'Write a value').dblclick();
  await expect(page.getByRole('status')).toHaveText('One moment…');
  await button(page, 'Crash the leader').click();
  await arrive();
  await expect.poll(() => readActions(page)).toEqual(['partition', 'put', 'crash']);
});

test('a recorded write works by keyboard and in German, and Undo takes it back', async ({ page }) => {
  const arrive = await openRecorded(page, '/?lang=de');
  const write = page.locator('[data-do="write"]');
  await write.press('Enter');
  await expect(page.locator('.sentence')).toContainText(/Client 1 .*a=4/);
  await expect(write).toBeFocused();
  await page.locator('[data-do="undo"]').press('Enter');
  await arrive();
  await expect.poll(() => readView(page, 'timeline')).toMatchObject({ redo: expect.anything() });
  expect(await readActions(page)).toEqual([]);
});

test('after Back, the live run takes over the recording that was chosen last', async ({ page }) => {
  const arrive = await openRecorded(page);
  await button(page, 'Crash the leader').click();
  // On a slow machine, consequences may have followed already.
  await page.evaluate(async () => {
    while (document.documentElement.dataset.frontPage === 'told') {
      document.querySelector('[data-do="back"]').click();
      await new Promise(requestAnimationFrame);
    }
  });
  await button(page, 'Write a value').click();
  await expect(page.locator('.sentence')).toContainText('a=4');
  await arrive();
  expect(await readActions(page)).toEqual(['put']);
});

/** Whether the page asks for an animation frame during the next three. */
const isAnimating = (page) =>
  page.evaluate(async () => {
    const request = window.requestAnimationFrame;
    let count = 0;
    window.requestAnimationFrame = (callback) => {
      count += 1;
      return request(callback);
    };
    for (let i = 0; i < 3; i += 1) await new Promise((done) => request(done));
    window.requestAnimationFrame = request;
    return count > 0;
  });

test('out of view, neither the first picture nor the live stage animates, but keys work', async ({ page }) => {
  const scrollAndExpect = async (top, animates) => {
    await page.evaluate((y) => window.scrollTo(0, y), top);
    await expect.poll(() => isAnimating(page)).toBe(animates);
  };
  const arrive = await openEarly(page);
  // The text below the stage has not loaded yet.
  await page.locator('.front').evaluate((front) => (front.style.minHeight = '300vh'));
  await scrollAndExpect(1200, false);
  await scrollAndExpect(0, true);

  await arrive();
  await scrollAndExpect(1200, false);
  await page.keyboard.press('c');
  await expect(page.locator('.sentence')).toContainText('to store a=4');
  await scrollAndExpect(0, true);
  await expect(page.locator('.sentence')).not.toContainText('to store');
});

test('Next before the simulation has arrived does not block later steps', async ({ page }) => {
  const arrive = await openRecorded(page);
  await page.locator('.action-bar:visible [data-do="next"]').click();
  await arrive();
  await button(page, 'Crash the leader').click();
  await expect.poll(() => readCrashed(page)).toEqual(['n3']);
});

for (const [name, viewport, hasTouch] of [
  ['a wide window', { width: 1500, height: 700 }, false],
  ['a phone', { width: 390, height: 844 }, true],
]) {
  test.describe(`in ${name}`, () => {
    test.use({ viewport, hasTouch, contextOptions: { reducedMotion: 'reduce' } });
    test('it starts paused for reduced motion, and nothing shifts when the live run takes over', async ({ page }) => {
      const arrive = await openEarly(page);
      await expect(button(page, 'Play')).toBeVisible();
      const recorded = await readBoxes(page, '.hero-recording');
      await expect(page.locator('.hero-recording')).not.toHaveAttribute('data-time');
      await arrive();
      await waitFrames(page, 2);
      const live = await readBoxes(page, '.stage-figure');
      expect([recorded.length, live.length]).toEqual([23 * 8, 23 * 8]);
      expect(Math.max(...live.map((value, i) => Math.abs(value - recorded[i])))).toBeLessThan(2);
      const shifts = await page.evaluate(() => {
        const observer = new PerformanceObserver(() => {});
        observer.observe({ type: 'layout-shift', buffered: true });
        const describe = ({ node: moved, previousRect: from, currentRect: to }) => [
          moved?.outerHTML?.slice(0, 80),
          from,
          to,
        ];
        return observer.takeRecords().map(({ sources }) => JSON.stringify(sources.map(describe)));
      });
      expect(shifts).toEqual([]);
      await expect(button(page, 'Play')).toBeVisible();
      await expectAccessible(page);

      await (hasTouch ? node(page, 'n3').tap() : node(page, 'n3').press('Enter'));
      await expect.poll(() => readCrashed(page)).toEqual(['n3']);
    });
  });
}

test('it also opens on a host whose policy refuses what index.html contains', async ({ page, pageErrors }) => {
  pageErrors.allow(/inline/);
  await page.route('/', async (route) => {
    const headers = { 'content-security-policy': "default-src 'self' data: 'wasm-unsafe-eval'" };
    await route.fulfill({ path: 'dist/index.html', headers });
  });
  await openPage(page);
  await node(page, 'n3').click();
  await expect.poll(() => readCrashed(page)).toEqual(['n3']);
});
