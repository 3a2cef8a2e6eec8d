// With one thumb on a phone: what a tap opens is within reach, large enough, and covers nothing that it needs.

import { expect, expectAccessible, test } from './fixtures.js';
import { chooseInBar, findInRing, openPage, openPaused, readView, runFor, waitFrames } from './page.js';

test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

/** The buttons, links and fields that a finger can miss. Links within a text may be small. */
const findSmallTargets = (page) =>
  page.locator('button:visible:not(.term, .link), select:visible, [role="menuitem"]:visible').evaluateAll((targets) =>
    targets.flatMap((target) => {
      const { width, height } = target.getBoundingClientRect();
      const name = target.getAttribute('aria-label') ?? target.textContent?.trim();
      return height < 43.5 || width < 24 ? [`${name}: ${Math.round(width)} x ${Math.round(height)}`] : [];
    }),
  );

test('a lesson works with one thumb', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/learn/one-server.html');
  const figure = page.locator('raft-playground').last();
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole('button', { name: 'Start the task' }).tap();
  await expect(figure.getByRole('button', { name: 'Hint' })).toBeVisible();
  await figure.getByRole('button', { name: /^n1,/ }).tap();
  const menu = figure.getByRole('menu', { name: /^n1/ });
  await expect(menu).toContainText('n1 has crashed');
  const { y = 0, height = 0 } = (await menu.boundingBox()) ?? {};
  expect(y).toBeGreaterThan(250);
  expect(y + height).toBeCloseTo(740, 0);
  expect(await findSmallTargets(page)).toEqual([]);
  await menu.getByRole('menuitem', { name: 'Restart', exact: true }).tap();
  await expect(figure.locator('.task')).toHaveText('✓ Solved: Give the client its answer.');
});

test("a tap in the header's menu opens the Lab, even while a script reads the link's style", async ({ page }) => {
  await openPage(page);
  const header = page.locator('.site-header:visible');
  await header.locator('summary').tap();
  const link = header.getByRole('link', { name: 'Lab', exact: true });
  // header.css explains how this can crash Chromium.
  await link.evaluate((element) => {
    const readStyle = () => {
      getComputedStyle(element).getPropertyValue('display');
      requestAnimationFrame(readStyle);
    };
    readStyle();
  });

  await link.tap();
  await page.getByRole('button', { name: 'Add a server' }).waitFor();
  await expect(link).toBeHidden();
});

test('on the stage and in the Lab, a tap shows what a node knows, and what it can do', async ({ page }) => {
  await openPage(page, '?view=stage&story=partition&scene=2');
  expect(await findSmallTargets(page)).toEqual([]);
  await page.locator('.stage').getByRole('button', { name: /^n2,/ }).tap();
  await expect(page.getByRole('menu')).toContainText(/n2 is the leader in term 1.*last index 1, commitIndex 1/);
  await expectAccessible(page, { include: '[role=menu]' });

  await openPaused(page);
  await findInRing(page, /^n3,/).tap();
  await expect(page.getByRole('menu')).toContainText('n3 is a follower');
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).tap();
  expect((await readView(page, 'nodes'))[2].up).toBe(false);
  expect(await findSmallTargets(page)).toEqual([]);
  await chooseInBar(page, 'Keys and legend');
  await expect(page.getByRole('dialog')).toContainText('click a server');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
});

test("a tap on one of the Lab's tabs brings its panel into view", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?view=lab');
  for (const name of ['State', 'Setup', 'Why?']) {
    await page.evaluate(() => scrollTo(0, 0));
    await page.getByRole('tab', { name }).tap();
    expect((await page.getByRole('tabpanel').boundingBox())?.y, name).toBeLessThan(740 / 2);
  }
});

test('a server that has to wait for a write is added from the picture', async ({ page }) => {
  await openPaused(page);
  await page.evaluate(() => window.raftPlayground.session.start({ protocol: 'raft', seed: 1, noop: false }));
  await runFor(page, 500);
  await page.getByRole('button', { name: 'Add a server' }).tap();
  const notice = page.locator('.blocked-change');
  await expect(notice).toContainText('can’t add n6 until');
  await expect(notice).toBeInViewport();
  await notice.getByRole('button', { name: 'Write a value' }).tap();
  await runFor(page, 200);
  await notice.getByRole('button', { name: 'Add n6' }).tap();
  await expect(notice).toBeHidden();
  await runFor(page, 200);
  await expect(findInRing(page, /^n6, follower/)).toBeVisible();
});

/** Name, width, height and size of the text. */
const PHONES = [
  ['a small phone', 320, 568, 16],
  ['a phone on its side', 740, 360, 16],
  ['a phone with text of double size', 360, 740, 32],
];

test('a small phone, one on its side and one with large text show everything', async ({ page, context }) => {
  const browser = await context.newCDPSession(page);
  for (const [address, lastPart] of [
    ['?view=stage&story=partition&scene=2', '[data-ready] .stage-controls button'],
    ['?speed=1/1000', '.lab-bar button'],
    ['learn/one-server.html', '.question button'],
    ['learn/practice.html', '#exercise button'],
  ]) {
    await page.goto(`/${address}`);
    await expect(page.locator(lastPart).first()).toBeAttached();
    if (address.includes('speed')) await runFor(page);
    await page.waitForLoadState('networkidle');
    for (const [name, width, height, standard] of PHONES) {
      await page.setViewportSize({ width, height });
      await browser.send('Page.setFontSizes', { fontSizes: { standard } });
      await waitFrames(page, 3);
      // A phone widens its window for a page that is too wide, so the test compares with the screen.
      expect(
        await page.evaluate(() => document.documentElement.scrollWidth),
        `${name}: ${address}`,
      ).toBeLessThanOrEqual(width);
      const cut = await page.locator('button:visible, a:visible, select:visible').evaluateAll((targets) =>
        targets
          .filter((target) => {
            const { left, right } = target.getBoundingClientRect();
            return (
              !target.closest('.scroll, .panel-log, .skip, [role="tablist"]') && (left < -1 || right > innerWidth + 1)
            );
          })
          .map((target) => target.textContent),
      );
      expect(cut, `${name}: ${address}`).toEqual([]);
    }
  }
});

test('the lecture starts and goes on by touch', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?lecture=ten_minutes');
  await page.getByRole('button', { name: 'Start', exact: true }).tap();
  await expect(page.locator('.lecture-part')).toContainText('Part 1 of');
  await page.getByRole('button', { name: 'Next' }).tap();
  await expect(page.locator('.bar-time')).toContainText('2 of');
});
