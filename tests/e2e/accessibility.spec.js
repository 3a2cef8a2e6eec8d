// Accessibility rules in each theme and width, reduced motion, tabs, menus, and what fits on a screen.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  findInRing,
  forEachTab,
  openPage,
  openTab,
  pause,
  pauseAt,
  playButton,
  protocolSelect,
  readProtocol,
  readSession,
  readView,
  timeline,
  waitForLeader,
  waitFrames,
  waitUntilReady,
} from './page.js';

test('each panel, the help and a menu are accessible', async ({ page }) => {
  await openPage(page, '?speed=1&theme=light');
  await waitForLeader(page);
  await pause(page);
  await expectAccessible(page);
  await forEachTab(page, () => expectAccessible(page, { include: '.tabs' }));
  await page.keyboard.press('Escape');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.keyboard.press('1');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
  await expectAccessible(page);
});

for (const [name, query, viewport] of /** @type {const} */ ([
  ['dark', '?speed=1&theme=dark', { width: 1280, height: 720 }],
  ['narrow', '?speed=1', { width: 360, height: 740 }],
])) {
  test(`the ${name} page is accessible with a selected and crashed node and an error`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page, query);
    await waitForLeader(page);
    await pause(page);
    await openTab(page, 'Clients');
    await page.keyboard.press('2');
    await page.keyboard.press('x');
    await page.keyboard.press('9');
    await expect(page.locator('.feedback')).toContainText('no node 9');
    await expectAccessible(page);
  });
}

test('no panel is wider than a phone', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openPage(page, '?speed=1');
  await waitForLeader(page);
  await forEachTab(page, async (name) => {
    const width = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(width, name).toBeLessThanOrEqual(360);
  });
});

for (const width of [1280, 1024, 360]) {
  test(`at ${width} pixels each tab can be reached with keys and with the menu`, async ({ page }) => {
    await page.setViewportSize({ width, height: 740 });
    await openPage(page);
    const tabs = page.getByRole('tab');
    const selected = page.getByRole('tab', { selected: true });
    const names = await tabs.allInnerTexts();
    const tops = await tabs.evaluateAll((all) => all.map((tab) => tab.getBoundingClientRect().top));
    expect(new Set(tops).size, 'all tabs are in one row').toBe(1);
    const isVisible = (/** @type {string} */ name) =>
      page.getByRole('tab', { name, exact: true }).evaluate((tab) => {
        const [own, row] = [tab, /** @type {Element} */ (tab.parentElement)].map((each) =>
          each.getBoundingClientRect(),
        );
        return own.left >= row.left - 1 && own.right <= row.right + 1;
      });

    await tabs.first().focus();
    for (const name of [...names.slice(1), names[0]]) {
      await page.keyboard.press('ArrowRight');
      await expect(selected).toHaveText(name);
      await expect(selected).toBeFocused();
      expect(await isVisible(name), name).toBe(true);
    }
    await page.keyboard.press('ArrowLeft');
    await expect(selected).toHaveText(names.at(-1) ?? '');
    await page.keyboard.press('Home');
    await expect(selected).toHaveText(names[0]);

    await page.keyboard.press('Tab');
    await expect(page.getByRole('button', { name: 'All panels' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('menuitem')).toHaveText(names);
    await page.keyboard.press('End');
    await page.keyboard.press('Enter');
    await expect(selected).toHaveText(names.at(-1) ?? '');
    await expect(selected).toBeFocused();
    expect(await isVisible(names.at(-1) ?? '')).toBe(true);
  });
}

test('at 1280 by 720 pixels the page does not scroll', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page);
  await page.keyboard.press('1');
  for (const part of [
    '.header',
    '.ring-host',
    '.caption',
    '.controls',
    '.log',
    '.inspector .actions',
    '.tabs .panel',
  ]) {
    const locator = page.locator(part).first();
    await expect(locator).toBeVisible();
    const box = await locator.boundingBox();
    expect((box?.y ?? 999) + (box?.height ?? 999), part).toBeLessThanOrEqual(720.5);
  }
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(720);
});

test('buttons do not move while the cluster runs', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?speed=1&traffic=on');
  const readPlaces = () =>
    page.locator('.header button, .controls button, [role=tab]').evaluateAll((buttons) =>
      buttons.map((button) => {
        const { x, y, width } = button.getBoundingClientRect();
        return [x, y, width].join(' ');
      }),
    );
  const before = await readPlaces();
  await waitForLeader(page);
  await expect.poll(() => readView(page, 'last_slot')).toBeGreaterThan(12);
  expect(await readPlaces()).toEqual(before);
});

test('Tab reaches each control, and each has a name', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page);
  await pause(page);
  await expect(timeline(page)).toBeVisible();
  await page.evaluate(() => {
    /** @param {Element} element */
    const nameOf = (element) => {
      const labels = /** @type {HTMLInputElement} */ (element).labels;
      return (element.getAttribute('aria-label') || labels?.[0]?.textContent || element.textContent || '').trim();
    };
    Object.assign(window, { nameOf });
  });
  const names = await page
    .locator('button:visible:not([disabled]):not([role=tab]), input:visible:not([disabled]), select:visible')
    .evaluateAll((elements) => elements.map(/** @type {any} */ (window).nameOf));
  expect(names.length).toBeGreaterThan(20);
  expect(names, 'a control without a name').not.toContain('');
  /** @type {Set<string>} */
  const reached = new Set();
  for (let i = 0; i < names.length + 30; i += 1) {
    await page.keyboard.press('Tab');
    reached.add(
      await page.evaluate(() => {
        const element = document.activeElement;
        const isControl = element?.matches('button:not([role=tab]), input, select');
        return isControl ? /** @type {any} */ (window).nameOf(element) : 'no control';
      }),
    );
    // A focused node is selected, and hides the buttons that exist only without a selection.
    await page.keyboard.press('Escape');
  }
  expect(reached, 'a control without a name').not.toContain('');
  expect(names.filter((name) => !reached.has(name))).toEqual([]);
});

test('with reduced motion, messages do not move between events', async ({ page }) => {
  // Some browsers cannot set this preference for a test.
  await page.addInitScript(() => {
    const matchMedia = window.matchMedia.bind(window);
    window.matchMedia = (query) => matchMedia(query.includes('reduced-motion') ? 'all' : query);
  });
  await openPage(page);
  // Nothing plays by itself.
  await playButton(page, 'Play').click();
  await waitForLeader(page);
  const maxPositions = await page.evaluate(async () => {
    /** @type {Map<string, Set<string>>} */
    const positions = new Map();
    for (let frame = 0; frame < 90; frame += 1) {
      for (const message of document.querySelectorAll('.ring .message')) {
        const key = message.getAttribute('data-key') ?? '';
        positions.set(key, (positions.get(key) ?? new Set()).add(message.getAttribute('transform') ?? ''));
      }
      await new Promise(requestAnimationFrame);
    }
    return Math.max(0, ...[...positions.values()].map(({ size }) => size));
  });
  expect(maxPositions).toBeGreaterThan(0);
  expect(maxPositions).toBeLessThanOrEqual(4);
});

test('when no majority is left, the page offers to restart the nodes', async ({ page }) => {
  await openPage(page);
  await waitForLeader(page);
  await pause(page);
  const offer = page.getByRole('button', { name: 'No majority is left: restart all nodes' });
  for (const id of ['1', '2', '3']) {
    await expect(offer).toBeHidden();
    await page.keyboard.press(id);
    await page.keyboard.press('x');
  }
  await offer.click();
  await expect(offer).toBeHidden();
  expect((await readView(page, 'nodes')).filter((/** @type {any} */ card) => !card.up)).toEqual([]);
});

test('the page remembers the theme', async ({ page }) => {
  await openPage(page);
  const readBackground = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const before = await readBackground();
  await page.getByRole('button', { name: 'Dark' }).click();
  expect(await readBackground()).not.toBe(before);
  const after = await readBackground();
  await page.reload();
  await waitUntilReady(page);
  expect(await readBackground()).toBe(after);
});

test('the hints stay hidden after the user has dismissed them', async ({ page }) => {
  await openPage(page);
  const hints = page.getByText('Three things to try');
  await expect(hints).toBeVisible();
  await page.getByRole('button', { name: 'Do not show this again' }).click();
  await expect(hints).toBeHidden();
  await openPage(page);
  await expect(hints).toBeHidden();
});

test('a page without panels has only ring, caption and controls', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?panels=none&nodes=3');
  await expect(findInRing(page, /^n3/)).toBeVisible();
  for (const part of ['.header', '.log', '.inspector', '.tabs']) await expect(page.locator(part)).toBeHidden();
  await expect(playButton(page, 'Pause')).toBeVisible();
});

test('a menu highlights one entry: the last one under the pointer or with the focus', async ({ page }) => {
  await openPage(page);
  await page.keyboard.press('2');
  await page.keyboard.press('Enter');
  await page.getByRole('menuitem', { name: 'Pause' }).hover();
  await expect(page.getByRole('menuitem', { name: 'Pause' })).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('menuitem', { name: 'Isolate' })).toBeFocused();
  const highlighted = await page
    .getByRole('menuitem')
    .evaluateAll(
      (items) => items.filter((item) => getComputedStyle(item).backgroundColor !== 'rgba(0, 0, 0, 0)').length,
    );
  expect(highlighted).toBe(1);
});

test('the keys of a menu work while its node is selected', async ({ page }) => {
  await openPage(page);
  await pause(page);
  const readFirstNode = async () => (await readView(page, 'nodes'))[0];
  await page.keyboard.press('1');
  await page.keyboard.press('z');
  expect((await readFirstNode()).paused).toBe(true);
  await page.keyboard.press('z');
  await page.keyboard.press('p');
  expect((await readFirstNode()).isolated).toBe(true);
  await page.keyboard.press('x');
  await page.keyboard.press('t');
  await expect(page.locator('.feedback')).toContainText('not possible, n1 is crashed.');
});

test('when a message with the focus arrives, its receiver gets the focus', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page);
  await pauseAt(page, 0);
  // The cluster starts with an election: the first messages ask for votes.
  for (let i = 0; (await readView(page, 'messages')).length === 0 && i < 50; i += 1) await page.keyboard.press('s');
  await findInRing(page, /^RequestVote/)
    .first()
    .focus();
  await expect(findInRing(page, /^RequestVote/).first()).toBeFocused();
  await page.evaluate(() => /** @type {any} */ (window).raftPlayground.session.runUntil(10_000_000));
  await expect(page.locator('.ring-host [data-key^="node "]:focus')).toHaveCount(1);
});

test('a link can be cut one way without a mouse', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page);
  await pause(page);
  await page.keyboard.press('1');
  // Links come last in the ring.
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('menuitem', { name: /^Cut from n\d to n\d$/ }).first()).toBeFocused();
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await readView(page, 'links')).length).toBe(1);
  expect((await readView(page, 'links'))[0].cut).toBe(true);
});

test('an open menu pauses time, and play continues when it closes', async ({ page }) => {
  await openPage(page);
  await page.keyboard.press('1');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menu')).toBeVisible();
  await expect(playButton(page, 'Play')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(playButton(page, 'Pause')).toBeVisible();
});

test('a protocol chosen with arrow keys starts with Enter', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page);
  const before = await readSession(page, 'runId');
  await protocolSelect(page).focus();
  await page.keyboard.press('ArrowDown');
  await waitFrames(page, 3);
  expect(await readSession(page, 'runId')).toBe(before);
  await page.keyboard.press('Enter');
  await expect.poll(() => readSession(page, 'runId')).toBe(before + 1);
  expect(await readProtocol(page)).not.toBe('raft');
});
