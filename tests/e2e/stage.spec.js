// The page as a new visitor sees it: one figure, one sentence, and the steps of a story.

import { expect, expectAccessible, test } from './fixtures.js';
import { openPage, readSession, readView, stepScene } from './page.js';

/** @typedef {import('@playwright/test').Page} Page */

const sentence = (/** @type {Page} */ page) => page.locator('.sentence');
const steps = (/** @type {Page} */ page) => page.locator('.stage-steps');
const openStory = (/** @type {Page} */ page, query = '') => openPage(page, `?view=stage${query}`);

test('a visitor sees a story, and no instruments', async ({ page }) => {
  await openStory(page);
  await expect(sentence(page)).not.toBeEmpty();
  await expect(steps(page)).toContainText(/1 of \d+/);
  await expect(page.locator('main.layout')).toHaveCSS('visibility', 'hidden');
  await expectAccessible(page);
});

test(
  'a remote control goes forwards and back by one scene, and can black out the screen',
  { tag: '@firefox' },
  async ({ page }) => {
    await openStory(page);
    const first = await sentence(page).innerText();
    await stepScene(page);
    await expect(steps(page)).toContainText('2 of');
    await expect(sentence(page)).not.toHaveText(first, { useInnerText: true });
    await page.keyboard.press('PageUp');
    await expect(steps(page)).toContainText('1 of');
    await expect(sentence(page)).toHaveText(first, { useInnerText: true });
    await page.keyboard.press('.');
    await expect(page.locator('.black-screen')).toBeVisible();
    await page.keyboard.press('.');
    await expect(page.locator('.black-screen')).toBeHidden();
  },
);

test('a link opens a scene of a story, and its QR code has the same link', async ({ page }) => {
  await openStory(page, '&story=partition&scene=3');
  await expect(steps(page)).toContainText('3 of');
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog').getByRole('link')).toHaveAttribute(
    'href',
    /\?view=stage&story=partition&format=1&scene=3$/,
  );
});

test('a link can open a story in the Lab', async ({ page }) => {
  await openPage(page, '?story=partition&view=lab');
  expect((await readSession(page, 'scenario')).title).toContain('partition');
  await expect(page.locator('html')).toHaveAttribute('data-view', 'lab');
});

test('a mark after a link is no part of it', async ({ page }) => {
  await openStory(page, '&story=partition&scene=3).');
  await expect(steps(page)).toContainText('3 of');
  await expect(page).toHaveURL(/scene=3$/);
});

test('a scene is also a table, and screen readers find nodes before entries', async ({ page }) => {
  await openStory(page, '&story=partition&scene=3');
  const row = (/** @type {string} */ name) =>
    page.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) });
  await expect(row('n2')).toContainText('leader, term 1');
  await expect(row('n2')).toContainText('1: x=1, term 1, committed');
  await expect(page.getByText('The network is split: n1, n2 | n3, n4, n5.')).toBeAttached();
  const browser = await page.context().newCDPSession(page);
  const { nodes } = await browser.send('Accessibility.getFullAXTree');
  const group = nodes.find(({ role, childIds = [] }) => role?.value === 'group' && childIds.length > 0);
  /** @type {(id: string) => string[]} */
  const names = (id) => {
    const { ignored, name, childIds = [] } = nodes.find(({ nodeId }) => nodeId === id) ?? {};
    return ignored ? childIds.flatMap(names) : [String(name?.value)];
  };
  expect((group?.childIds ?? []).flatMap(names).map((name) => name.slice(0, 3))).toEqual([
    'n1,',
    'n2,',
    'n3,',
    'n4,',
    'n5,',
    'n1:',
    'n2:',
    'n3:',
    'n4:',
    'n5:',
  ]);
});

test('a term of the sentence explains itself', async ({ page }) => {
  await openStory(page, '&story=election');
  const term = sentence(page).getByRole('button').first();
  await term.click();
  await expect(page.getByRole('status')).toContainText('.');
  await term.click();
  await expect(page.locator('.stage-message')).toHaveCount(0);
});

test('what the user does becomes a scene', async ({ page }) => {
  await openStory(page, '&story=election&scene=100');
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await expect(sentence(page)).toContainText('crashes');
  expect((await readView(page, 'nodes')).filter((/** @type {any} */ card) => !card.up)).toHaveLength(1);
  await stepScene(page);
  await expect(sentence(page)).toContainText('leader');
});

test('the Lab shows the same moment, and the page remembers the choice', async ({ page }) => {
  await openStory(page, '&story=partition&scene=3');
  const hash = await readView(page, 'hash');
  await page.getByRole('button', { name: 'Lab' }).click();
  await expect(page.locator('.log')).toBeVisible();
  expect(await readView(page, 'hash')).toBe(hash);
  await page.getByRole('button', { name: 'Stage' }).click();
  await expect(page.locator('.stage-page')).toBeVisible();
  await page.keyboard.press('w');
  await expect(page.locator('.log')).toBeVisible();
});

test('the menu of a node works on the stage', async ({ page }) => {
  await openStory(page, '&story=partition&scene=2');
  await page.locator('.stage').getByRole('button', { name: /^n1,/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect(sentence(page)).toContainText('n1');
  expect((await readView(page, 'nodes'))[0].up).toBe(false);
});

test('a click on a node shows what it knows', async ({ page }) => {
  await openStory(page, '&story=partition&scene=2');
  await page.locator('.stage').getByRole('button', { name: /^n2,/ }).click();
  await expect(page.getByRole('status')).toContainText(/n2, leader, term 1, .*nextIndex: n1 2, .*matchIndex: n1 1/);
  await stepScene(page);
  await expect(page.locator('.stage-message')).toHaveCount(0);
});

test('a story that opens while another run is still recorded has all its scenes', async ({ page }) => {
  await openPage(page, '?view=stage');
  const scene = await page.evaluate(async () => {
    const { session, stage } = /** @type {any} */ (window).raftPlayground;
    const story = await (await fetch('/scenarios/one_server.toml')).text();
    // As on a slow computer, the page records one event after the other.
    let now = 0;
    performance.now = () => (now += 30);
    await session.open('num_nodes = 5');
    await new Promise((done) => setTimeout(done, 10));
    await session.open(story.replace(/^(expect|ask) .*\n/gm, ''));
    await stage.whenReady();
    await stage.goTo(2);
    return [stage.scenes.number, stage.scenes.current.sentence];
  });
  expect(scene).toEqual([2, 'A client stores x=1. The server says yes.']);
});
