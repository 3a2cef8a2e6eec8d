// What a new visitor does first. This is the only test of the whole page in `./build.sh test`, so keep it short: it
// shows that the parts work together, and tests/e2e/ checks each of them in detail.

import { expect, test } from '../e2e/fixtures.js';
import { button, goToPlace, openPage, readLeader, readNode, readView, waitUntilReady } from '../e2e/page.js';

const server = (page, id) => page.locator('.stage').getByRole('button', { name: new RegExp(`^${id},`) });

/** The server's keys and values. */
const readStore = async (page, id) => (await readNode(page, id)).store;

test('the cluster replaces a crashed leader, and then stores a value', async ({ page }) => {
  await openPage(page);
  const firstLeader = await readLeader(page);
  await server(page, firstLeader).click();
  await expect(page.locator('.callout:visible')).toHaveText(`Click ${firstLeader} to restart it`);
  const secondLeader = await readLeader(page);
  expect(secondLeader).not.toBe(firstLeader);
  await expect(server(page, secondLeader)).toHaveAccessibleName(/leader, term 2/);

  const before = await readStore(page, secondLeader);
  await button(page, 'Write a value').click();
  await expect.poll(() => readStore(page, secondLeader)).toHaveLength(before.length + 1);
});

test('a lesson opens with a working figure', async ({ page }) => {
  await openPage(page);
  await goToPlace(page, 'Learn');
  await page.getByRole('link', { name: 'Start with lesson 1' }).click();
  const figure = page.locator('#figure-1');
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.getByRole('table', { name: /^The cluster after/ })).toContainText('n1');
  const caption = figure.locator('.sentence');
  const firstCaption = await caption.textContent();
  await button(figure, 'Next').click();
  await expect(caption).not.toHaveText(firstCaption);
});

test('the Lab opens with a running cluster', async ({ page }) => {
  await openPage(page);
  await goToPlace(page, 'Lab');
  await expect(page).toHaveTitle(/Lab · Raft Playground$/);
  await waitUntilReady(page);
  await expect(page.getByRole('tab', { name: 'Clients', exact: true })).toBeVisible();
  const start = await readView(page, 'now');
  await expect.poll(() => readView(page, 'now')).toBeGreaterThan(start);
});
