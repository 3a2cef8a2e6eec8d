import { readFileSync } from 'node:fs';
import { expect, expectAccessible, test } from './fixtures.js';
import {
  findInRing,
  openPage,
  openScenarioText,
  openShareDialog,
  pauseAt,
  playScript,
  readSession,
  readView,
  travelWith,
} from './page.js';

/** @typedef {import('@playwright/test').Page} Page */

/** @type {{ name: string, theme: string, title: string, protocol: string }[]} */
const scenarios = JSON.parse(readFileSync('dist/scenarios/index.json', 'utf8'));

/** @param {string} wanted */
const titleOf = (wanted) => scenarios.find(({ name }) => name === wanted)?.title ?? '';

/** @param {Page} page */
async function openList(page) {
  await page.keyboard.press('o');
  return page.getByRole('dialog', { name: 'Scenarios' });
}

/** @param {Page} page @param {string} title */
async function openScenario(page, title) {
  const dialog = await openList(page);
  await dialog.getByRole('searchbox').fill(title);
  await dialog
    .locator('.scenario')
    .filter({ has: page.getByText(title, { exact: true }) })
    .click();
  await expect(dialog).toBeHidden();
}

// `cargo test scenarios::` plays every scenario. Here one of each theme and protocol is enough.
test('scenarios open from the list, and their scripts succeed', async ({ page }) => {
  await openPage(page);
  const samples = new Map(scenarios.map((scenario) => [`${scenario.theme} ${scenario.protocol}`, scenario]));
  expect(samples.size).toBeGreaterThan(5);
  for (const { title, protocol, name } of samples.values()) {
    await openScenario(page, title);
    await expect(page.getByRole('combobox', { name: 'Protocol' })).toHaveValue(protocol);
    await expect(page.getByRole('heading', { name: title, exact: true }), name).toBeVisible();
    const { next, lineCount, failed } = await playScript(page);
    expect(failed, name).toBeUndefined();
    expect(next, name).toBe(lineCount);
  }
});

test('the list is grouped by theme, a search result is not', async ({ page }) => {
  await openPage(page);
  const dialog = await openList(page);
  const headings = dialog.getByRole('heading', { level: 3 });
  await expect(headings).toHaveText([...new Set(scenarios.map(({ theme }) => theme))]);
  await dialog.getByRole('searchbox').fill(titleOf('duel'));
  await expect(headings).toHaveCount(0);
  await expect(dialog.locator('.scenarios .scenario')).toHaveCount(1);
});

test('the search has the focus, and Enter opens the first scenario', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page);
  const search = (await openList(page)).getByRole('searchbox');
  await expect(search).toBeFocused();
  await page.keyboard.type('split brain');
  await expect(search).toHaveValue('split brain');
  await expect(search).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: titleOf('partition') })).toBeVisible();
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('S plays a script line by line', async ({ page }) => {
  await openPage(page);
  await openScenario(page, titleOf('election'));
  await pauseAt(page, 0);
  expect(await readView(page, 'steps')).toBe(0);
  const { length } = (await readSession(page, 'scenario')).lines;
  for (let i = 0; i < length; i += 1) await travelWith(page, 's');
  await expect(page.getByText('The script has ended')).toBeVisible();
  await expect(page.locator('.script [aria-current]')).toHaveCount(0);
  await expectAccessible(page);
});

test('play runs a script to its end', async ({ page }) => {
  await openPage(page, '?speed=1/5');
  await openScenario(page, titleOf('election'));
  await expect(page.getByText('The script has ended')).toBeVisible();
  await expect(findInRing(page, /^n1, leader/)).toBeVisible();
});

test('a script with a wrong expectation stops, and the cluster continues', async ({ page }) => {
  await openPage(page);
  await openScenarioText(page, "num_nodes = 3\nscript = '''\ntimeout n1\nexpect leader n3\ncrash n1\n'''\n");
  await page.keyboard.press('s');
  await expect(page.locator('.panel-script .error')).toContainText('expect leader n3');
  await page.keyboard.press(' ');
  const steps = await readView(page, 'steps');
  await expect.poll(() => readView(page, 'steps')).toBeGreaterThan(steps);
});

test('an error shows the line of the scenario, and the cluster continues', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page);
  const runId = await readSession(page, 'runId');
  const dialog = await openShareDialog(page);
  for (const [text, line] of [
    ['num_nodes = 3\nscript = """\nat 1s crush n1\n"""', '3 | at 1s crush n1'],
    ['num_nodes = 99', '1 | num_nodes = 99'],
    ['[network]\nloss = "x"', '2 | loss = "x"'],
    ['num_nodes 3', '1 | num_nodes 3'],
    ['nodes = 3', '1 | nodes = 3'],
  ]) {
    await dialog.locator('[name="open"]').fill(text);
    await dialog.getByRole('button', { name: 'Open', exact: true }).click();
    await expect(dialog.getByRole('alert')).toContainText(line);
  }
  expect(await readSession(page, 'runId')).toBe(runId);
});
