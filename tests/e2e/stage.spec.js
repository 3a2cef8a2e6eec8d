// The page as a new visitor sees it: one figure, one sentence, and the steps of a story.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  chooseInBar,
  goToPlace,
  openDocument,
  openPage,
  readSession,
  readView,
  stepScene,
  waitForSceneEnd,
  waitUntilReady,
} from './page.js';
import { holdFiles } from './slow.js';

const sentence = (page) => page.locator('.sentence');
const steps = (page) => page.locator('.bar-time:visible');
const node = (page, id) => page.locator('.stage').getByRole('button', { name: new RegExp(`^${id},`) });
const readCrashed = async (page) => (await readView(page, 'nodes')).filter(({ up }) => !up).map(({ id }) => id);

/** Opens a story while its simulation is on its way. The returned function lets that arrive. */
async function openEarly(page, query) {
  const release = await holdFiles(page, '**/*.wasm');
  await page.goto(`/?view=stage${query}`, { waitUntil: 'commit' });
  await expect(steps(page)).toBeVisible();
  return () => (release(), waitUntilReady(page));
}

test(
  'a story plays before the simulation is there, and goes on live',
  { tag: '@firefox' },
  async ({ page, baseURL }) => {
    const urls = [];
    page.on('request', (request) => urls.push(request.url()));
    const wasm = page.waitForResponse('**/*.wasm');
    const arrive = await openEarly(page, '');
    await sentence(page).getByRole('button', { name: 'leader' }).click();
    await expect(page.getByRole('status')).toContainText('.');
    await sentence(page).getByRole('button', { name: 'leader' }).click();
    await expect(page.locator('.stage-message')).toHaveCount(0);
    await stepScene(page);
    await stepScene(page);
    await page.getByRole('button', { name: 'Back' }).click();
    await expect(steps(page)).toContainText('2 of 6');
    const readPicture = async () => (await page.locator('.stage-page').innerHTML()).replace(/ aria-label=".*?"/g, '');
    await expect(page.getByRole('table')).toContainText('candidate');
    const recorded = await readPicture();
    await arrive();
    expect(await readPicture()).toBe(recorded);
    await expect(node(page, 'n1')).toHaveAccessibleName(/^n1, candidate, term 1/);
    expect((await readView(page, 'nodes'))[0].node.role).toBe('candidate');
    await expectAccessible(page);

    await page.keyboard.press('PageUp');
    await expect(sentence(page)).toContainText('Five servers have to agree,');
    await page.keyboard.press('.');
    await expect(page.locator('.black-screen')).toBeVisible();
    await page.keyboard.press('.');
    await expect(page.locator('.black-screen')).toBeHidden();
    expect((await wasm).headers()['content-type']).toBe('application/wasm');
    expect(urls.filter((url) => !url.startsWith(baseURL) && !url.startsWith('data:'))).toEqual([]);
  },
);

test('a key is not lost if the story is live but the app has not taken the keys yet', async ({ page }) => {
  // The app takes the keys only once it has its menus.
  const sendMenus = await holdFiles(page, '**/menus-*.js');
  await page.goto('/?story=election&scene=3', { waitUntil: 'domcontentloaded' });
  await page.waitForFunction(() => window.raftPlayground?.stage.scenes.app?.session.isTravelling === false);

  await page.keyboard.press('q');
  sendMenus();
  await expect(page.getByRole('dialog').getByRole('link')).toHaveAttribute('href', /story=election.*scene=3/);
});

test('what the user does plays its consequences, also before the simulation is there', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const arrive = await openEarly(page, '&story=election&scene=100');
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await expect(page.getByRole('status')).toHaveText('One moment…');
  await page.evaluate(() => document.activeElement.blur());
  for (const key of ['5', 'x']) await page.keyboard.press(key);
  await arrive();
  // The election follows by itself.
  await expect(sentence(page)).toContainText('leads with 3 of 5 servers');
  expect(await readCrashed(page)).toEqual(['n1', 'n5']);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
});

test('a story still plays if the simulation cannot be loaded', async ({ page, pageErrors }) => {
  pageErrors.allow(/Failed to load resource/);
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto('/?view=stage');
  await expect(page.getByRole('status')).toContainText('The cluster could not be loaded');
  await stepScene(page);
  await goToPlace(page, 'Lab');
  await expect(page.getByRole('status')).toContainText('The cluster could not be loaded');
  await expect(steps(page)).toContainText('2 of');
});

test('a link opens a scene, which is also a table, a QR code and a moment in the Lab', async ({ page }) => {
  // A mark after a link is no part of it.
  await openPage(page, '?view=stage&story=partition&scene=3).');
  await expect(steps(page)).toContainText('3 of');
  await expect(page).toHaveURL(/scene=3$/);
  const row = (name) => page.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) });
  await expect(row('n2')).toContainText('leader, term 1');
  await expect(row('n2')).toContainText('1: x=1, term 1, committed');
  await expect(page.getByText('The network is split: n1, n2 | n3, n4, n5.')).toBeAttached();
  const browser = await page.context().newCDPSession(page);
  const { nodes } = await browser.send('Accessibility.getFullAXTree');
  const group = nodes.find(({ role, childIds = [] }) => role?.value === 'group' && childIds.length > 0);
  const names = (id) => {
    const { ignored, name, childIds = [] } = nodes.find(({ nodeId }) => nodeId === id) ?? {};
    return ignored ? childIds.flatMap(names) : [String(name?.value)];
  };
  const order = (group?.childIds ?? []).flatMap(names).map((name) => name.slice(0, 3));
  expect(order.join(' '), 'nodes come before entries').toBe('n1, n2, n3, n4, n5, cli n1: n2: n3: n4: n5:');

  await page.keyboard.press('q');
  const link = page.getByRole('dialog').getByRole('link');
  await expect(link).toHaveAttribute('href', /\?story=partition&format=1&scene=3$/);
  await expect(page.getByRole('dialog')).toContainText('Phones cannot open this URL');
  await page.keyboard.press('Escape');

  await waitForSceneEnd(page);
  const hash = await readView(page, 'hash');
  await goToPlace(page, 'Lab');
  await expect(page.getByRole('tab', { name: 'State' })).toBeVisible();
  expect(await readView(page, 'hash')).toBe(hash);
  await chooseInBar(page, 'Leave the Lab');
  await expect(page.getByRole('tab', { name: 'State' })).toBeHidden();
  await page.keyboard.press('w');
  await expect(page.getByRole('tab', { name: 'State' })).toBeVisible();
});

test('keys and bar choose the speed, and Escape closes a message without a pause', async ({ page }) => {
  await openPage(page, '?story=election');
  for (const key of [']', ']', ']']) await page.keyboard.press(key);
  await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('4');
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('0.5');
  expect(await page.evaluate(() => window.raftPlayground.stage.speed)).toBe(0.5);
  const isPlaying = await page.evaluate(() => {
    const { stage } = window.raftPlayground;
    stage.playback.play();
    stage.setError('A message.');
    document.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }));
    return [stage.playState.isPlaying, document.querySelector('.stage-message')];
  });
  expect(isPlaying).toEqual([true, null]);
});

test('a link can open a story in the Lab, and one to a missing story says so', async ({ page, pageErrors }) => {
  pageErrors.allow(/missing\.toml/);
  await openPage(page, '?story=missing');
  await expect(page.getByRole('status')).toContainText('no story named “missing”');
  await openPage(page, '?story=partition&view=lab');
  expect((await readSession(page, 'scenario')).title).toContain('partition');
  await expect(page.locator('html')).toHaveAttribute('data-view', 'lab');
});

test('a node has a menu and shows what it knows, and the stage prints light and without buttons', async ({ page }) => {
  const arrive = await openEarly(page, '&story=partition&scene=2&theme=dark');
  await node(page, 'n2').click();
  await arrive();
  await expect(page.locator('.menu')).toContainText(/n2 is the leader in term 1.*last index 1, commitIndex 1/);
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect.poll(() => readCrashed(page)).toEqual(['n2']);
  await expect(page.locator('.stage-message')).toHaveCount(0);

  await page.emulateMedia({ media: 'print' });
  await expect(sentence(page)).toBeVisible();
  await expect(page.locator('.stage-controls')).toBeHidden();
  await expect(page.locator('.stage')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
});

test('a node that is dragged away is cut off, and one that was only clicked stays', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const arrive = await openEarly(page, '');
  await arrive();
  const head = node(page, 'n2');
  await head.click();
  await page.keyboard.press('Escape');
  const { x, y, width, height } = await head.boundingBox();
  const moveDown = (pixels) => page.mouse.move(x + width / 2, y + height / 2 + pixels, { steps: 5 });
  await moveDown(250);
  await expect(head).toHaveCSS('translate', 'none');

  await moveDown(0);
  await page.mouse.down();
  await moveDown(250);
  await expect(head).not.toHaveCSS('translate', 'none');
  await page.mouse.up();
  await expect(page.locator('.in-words')).toContainText(/The network is split: n1, n3.* \| n2\./);
});

test('a task holds time still until the reader lets it run', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?view=stage&story=task_figure_8');
  for (const [id, name, told] of [
    ['n1', 'Crash', 'The leader n1 crashes.'],
    ['n5', 'Fire election timer', 'n5’s election timer runs out, so it asks for votes in term 5.'],
  ]) {
    await node(page, id).click({ button: 'right' });
    await page.getByRole('menuitem', { name, exact: true }).click();
    await expect(sentence(page)).toContainText(`${told} Time stands still.`);
  }
  expect(await readView(page, 'now')).toBe(0);
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Let time run' }).click();
  await expect(sentence(page)).toContainText('✓ Solved');
});

test('the focus stays among the buttons around a question, and a long sentence keeps to its room', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const long = 'This sentence of a user goes on and on. '.repeat(6) + 'W'.repeat(129);
  await openDocument(
    page,
    `<raft-playground scenario="election" scene="3" questions></raft-playground>
    <raft-playground>script = 'say "${long}"'</raft-playground>`,
  );
  const [figure, other] = [0, 1].map((at) => page.locator('raft-playground').nth(at));
  const button = (name) => figure.getByRole('button', { name });
  await button('Next').press('Enter');
  await expect(button('Yes')).toBeFocused();
  await page.keyboard.press('Enter');
  await button('Check').press('Enter');
  await expect(button('Next')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(steps(figure)).toContainText('4 of 6');
  await expect(button('Next')).toBeFocused();

  await other.scrollIntoViewIfNeeded();
  await expect(sentence(other)).toContainText(long);
  const overflow = (box) => box.offsetHeight - parseFloat(getComputedStyle(box).minHeight);
  await expect.poll(() => sentence(other).evaluate(overflow)).toBeLessThanOrEqual(1);
  expect(await sentence(other).evaluate((box) => box.scrollWidth - box.clientWidth)).toBeLessThanOrEqual(1);
});
