import { readFileSync } from 'node:fs';
import { expect, expectAccessible, test } from './fixtures.js';
import {
  button,
  chooseInMenu,
  findInRing,
  openPaused,
  openScenario,
  openScenarioText,
  openSection,
  openShareDialog,
  playButton,
  playScript,
  press,
  protocolSelect,
  readSession,
  readView,
} from './page.js';

const scenarios = JSON.parse(readFileSync('dist/scenarios/index.json', 'utf8'));

const titleOf = (wanted) => scenarios.find(({ name }) => name === wanted)?.title ?? '';

// `cargo test scenarios::` plays every scenario, and a unit test opens each. Here one of each protocol is enough.
test('stories open in the Lab, and their scripts succeed', async ({ page }) => {
  const samples = new Map(scenarios.map((scenario) => [scenario.protocol, scenario]));
  expect(samples.size).toBeGreaterThan(2);
  for (const { title, protocol, name } of samples.values()) {
    await openScenario(page, name);
    await expect(await protocolSelect(page)).toHaveValue(protocol);
    await expect(page.getByRole('heading', { name: title, exact: true }), name).toBeVisible();
    const { next, lineCount, failed } = await playScript(page);
    expect(failed, name).toBeUndefined();
    expect(next, name).toBe(lineCount);
  }
});

test(
  'Stories keeps its query in the address, and Back returns to the results',
  { tag: '@firefox' },
  async ({ page }) => {
    await page.goto('/stories/');
    const search = page.getByRole('combobox', { name: 'Search' });
    const cards = page.locator('.cards');
    const story = page.getByRole('option', { name: titleOf('partition') });
    const resume = page.getByRole('link', { name: 'Resume your last run' });
    await expect(resume).toBeHidden();
    await page.getByRole('button', { name: 'Light or dark' }).click();
    await expect(cards.locator('.shaft').first()).toHaveCSS('fill', 'rgb(26, 31, 39)');
    await page.locator('.themes summary').first().click();
    await expectAccessible(page);

    await page.keyboard.press('/');
    await page.keyboard.type('split brain');
    await expect(page).toHaveURL(/stories\/\?q=split\+brain$/);
    await story.click();
    await expect(page).toHaveURL(/\?story=partition/);

    await page.goBack();
    await expect(search).toHaveValue('split brain');
    await expect(story).toBeVisible();
    await search.press('Escape');
    await expect(page).toHaveURL(/stories\/$/);
    await expect(page.locator('.themes details[open]')).toHaveCount(1);

    await openPaused(page);
    await chooseInMenu(page, 'n1', 'Crash');
    await page.goto('/stories/');
    await expect(resume).toBeVisible();
  },
);

test(
  'stories without narration are folded until a click or a link unfolds them',
  { tag: '@firefox' },
  async ({ page }) => {
    const heading = page.getByRole('heading', { name: /without narration/ });
    const story = page.locator('#unnarrated a').first();
    await page.goto('/stories/');
    await expect(story).toBeHidden();
    await page.getByRole('combobox', { name: 'Search' }).fill(await story.textContent());
    await expect(page.getByRole('option', { name: await story.textContent() }).first()).toBeVisible();

    await page.goto('/stories/');
    await heading.click();
    await story.click();
    await expect(page).toHaveURL(/\?story=/);
    await page.goBack();
    await expect(story).toBeVisible();

    await heading.click();
    await page.goto('/stories/#unnarrated');
    await expect(story).toBeInViewport();
    await page.goto('/stories/de/#unnarrated');
    await expect(story).toBeInViewport();
  },
);

test('the front page goes on below the cluster, and does not wait for the simulation once the reader scrolls', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const requested = [];
  page.on('request', (request) => requested.push(request.url()));
  // The simulation never arrives.
  await page.route('**/raft_bg.wasm', () => {});
  await page.goto('/', { waitUntil: 'domcontentloaded' });
  await expect(page.getByRole('heading', { name: 'Stories' })).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.hero-recording')).toHaveCount(0);
  expect(requested.filter((url) => /front-|overview/.test(url))).toEqual([]);
  await page.mouse.wheel(0, 300);
  await expect(page.locator('.front .cards a')).toHaveCount(4);
  await button(page, 'Copy').click();
  await expect(page.locator('.commands [role="status"]')).toHaveText('Copied.');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /^cargo install .*\nraft-playground serve$/,
  );
  await button(page, 'Light or dark').click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expectAccessible(page, { include: '.front' });
});

test('S plays a script line by line, and Play to its end', async ({ page }) => {
  await openScenario(page, 'election');
  await openSection(page, 'Script');
  expect(await readView(page, 'steps')).toBe(0);
  const { length } = (await readSession(page, 'scenario')).lines;
  for (let i = 0; i < length; i += 1) await press(page, 's');
  await expect(page.getByText('The script has ended')).toBeVisible();
  await expect(page.locator('.script [aria-current]')).toHaveCount(0);
  await expectAccessible(page, { include: '.panel-script' });

  await openScenarioText(page, "script = '''\ntimeout n1\nat 200ms crash n2\n'''\n");
  await expect(page.getByText('The script has ended')).toBeHidden();
  await playButton(page, 'Play').click();
  await expect(page.getByText('The script has ended')).toBeVisible();
  await expect(findInRing(page, /^n1, leader/)).toBeVisible();
});

test('a script with a wrong expectation stops, and the cluster continues', async ({ page }) => {
  await openPaused(page);
  await openScenarioText(page, "num_nodes = 3\nscript = '''\ntimeout n1\nexpect leader n3\ncrash n1\n'''\n");
  await page.keyboard.press('s');
  await openSection(page, 'Script');
  await expect(page.locator('.panel-script .error')).toContainText('expect leader n3');
  await playButton(page, 'Play').click();
  const steps = await readView(page, 'steps');
  await expect.poll(() => readView(page, 'steps')).toBeGreaterThan(steps);
});

test('an error shows the line of the scenario, and the cluster continues', async ({ page }) => {
  await openPaused(page);
  const runId = await readSession(page, 'runId');
  const dialog = await openShareDialog(page);
  for (const [text, line] of [
    ['num_nodes = 3\nscript = """\nat 1s crush n1\n"""', '3 | at 1s crush n1'],
    ['num_nodes 3', '1 | num_nodes 3'],
  ]) {
    await dialog.locator('[name="open"]').fill(text);
    await button(dialog, 'Open').click();
    await expect(dialog.getByRole('alert')).toContainText(line);
  }
  expect(await readSession(page, 'runId')).toBe(runId);
});
