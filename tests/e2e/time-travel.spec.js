import { expect, expectAccessible, test } from './fixtures.js';
import {
  openPage,
  pause,
  pauseAt,
  playButton,
  readMoment,
  readView,
  timeline,
  travelWith,
  waitForLeader,
  waitForTravel,
  waitFrames,
} from './page.js';

/** @typedef {import('@playwright/test').Page} Page */

/** @param {Page} page @returns {Promise<any>} */
const readTimeline = (page) => readView(page, 'timeline');

/** Without the time: it may be later than the last event. @param {Page} page */
const readEvents = async (page) => (await readMoment(page)).slice(0, 2);

test('one event back and one forward is the same moment', async ({ page }) => {
  await openPage(page, '?traffic=on&speed=1/2');
  await waitForLeader(page);
  await pause(page);
  const [steps, hash] = await readEvents(page);
  await travelWith(page, 'ArrowLeft');
  await page.getByRole('button', { name: 'Previous event' }).click();
  await waitForTravel(page);
  await travelWith(page, ',');
  expect(await readView(page, 'steps')).toBe(steps - 3);
  await page.getByRole('button', { name: 'Next event' }).click();
  await travelWith(page, 'ArrowRight');
  await page.keyboard.press('s');
  expect(await readEvents(page)).toEqual([steps, hash]);
});

test('Shift with an arrow key goes to key events, also to future ones', async ({ page }) => {
  await openPage(page);
  await pauseAt(page, 0);
  await travelWith(page, 'Shift+ArrowRight');
  await waitForLeader(page);
  const elected = await readEvents(page);
  await travelWith(page, 'Shift+ArrowRight');
  expect((await readView(page, 'nodes')).some((/** @type {any} */ { node }) => node.committed === 1)).toBe(true);
  await travelWith(page, 'Shift+ArrowLeft');
  expect(await readEvents(page)).toEqual(elected);
  await travelWith(page, 'Shift+ArrowLeft', 'Shift+ArrowLeft');
  await expect(page.locator('.feedback')).toHaveText('This is the start.');
});

test('time can run backwards to the start', async ({ page }) => {
  await openPage(page, '?speed=2');
  await waitForLeader(page);
  await page.keyboard.press('v');
  await expect.poll(() => readView(page, 'steps')).toBe(0);
  await expect(playButton(page, 'Play')).toBeVisible();
  expect((await readTimeline(page)).end_steps).toBeGreaterThan(5);
});

test('the timeline can be dragged and has keys', { tag: '@firefox' }, async ({ page }) => {
  await openPage(page, '?traffic=on&speed=5');
  await expect.poll(() => readView(page, 'now')).toBeGreaterThan(2_000_000);
  await pause(page);
  const track = timeline(page);
  const box = await track.boundingBox();
  if (!box) throw new Error('there is no timeline');
  const { end } = await readTimeline(page);
  await page.mouse.move(box.x + box.width * 0.6, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.25, box.y + box.height / 2, { steps: 5 });
  await page.mouse.up();
  // The last move may wait for the travel of the one before.
  await waitForTravel(page);
  await waitFrames(page, 2);
  expect(await readView(page, 'now')).toBeLessThan(end * 0.6);
  expect((await readTimeline(page)).end).toBe(end);
  await expect(page.locator('.timeline')).toContainText('In the past');
  await expect(track).toHaveAttribute('aria-valuetext', /term 1/);
  await track.focus();
  await page.keyboard.press('End');
  await expect.poll(async () => (await readTimeline(page)).live).toBe(true);
  await page.keyboard.press('Home');
  expect(await readView(page, 'steps')).toBe(0);
});

test('a change in the past starts a branch, which can be compared, renamed and deleted', async ({ page }) => {
  await openPage(page, '?speed=1');
  const leader = await waitForLeader(page);
  await pause(page);
  await page.keyboard.press('r');
  await travelWith(page, 'Shift+ArrowRight');
  const original = await readEvents(page);
  for (let i = 0; i < 3; i += 1) await travelWith(page, 'Shift+ArrowLeft');
  const other = leader === 'n1' ? 'n2' : 'n1';
  await page.keyboard.press(other.slice(1));
  await page.keyboard.press('x');
  expect((await readTimeline(page)).branches).toBe(2);

  await page.keyboard.press('y');
  const dialog = page.getByRole('dialog', { name: /Branches/ });
  await expect(dialog).toContainText(`crash ${other}`);
  await expect(dialog).toContainText('events are the same');
  await expectAccessible(page, { include: 'dialog[open]' });
  await dialog.getByRole('button', { name: 'Rename' }).first().click();
  await page.keyboard.type('with a crash');
  await page.keyboard.press('Enter');
  await expect(dialog).toContainText('with a crash');
  await dialog.getByRole('button', { name: 'Show' }).first().click();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await waitForTravel(page);
  await timeline(page).focus();
  await page.keyboard.press('End');
  expect(await readEvents(page)).toEqual(original);

  await page.locator('.branches-button').click();
  await dialog.getByRole('button', { name: 'Delete' }).last().click();
  await expect.poll(async () => (await readTimeline(page)).branches).toBe(1);
});

test('undo and redo go through the changes of the user', async ({ page }) => {
  await openPage(page, '?speed=1');
  const leader = await waitForLeader(page);
  await pause(page);
  await page.keyboard.press('r');
  const after = await readEvents(page);
  await page.keyboard.press('u');
  await page.keyboard.press('u');
  expect(await waitForLeader(page)).toBe(leader);
  await page.keyboard.press('u');
  await expect(page.locator('.feedback')).not.toBeEmpty();
  await page.keyboard.press('Shift+U');
  await page.keyboard.press('Shift+U');
  expect(await readEvents(page)).toEqual(after);
});

test('the dialog "Go to" accepts times and event numbers', async ({ page }) => {
  await openPage(page);
  await pause(page);
  await page.keyboard.press('g');
  const dialog = page.getByRole('dialog', { name: 'Go to' });
  const field = dialog.getByRole('textbox');
  await field.fill('half past nine');
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('alert')).toContainText('Enter a time');
  await field.fill('850 ms');
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
  expect(await readView(page, 'now')).toBe(850_000);
  await page.keyboard.press('g');
  await field.fill('#7');
  await page.keyboard.press('Enter');
  await expect.poll(() => readView(page, 'steps')).toBe(7);
  await page.keyboard.press('g');
  await field.fill('#9');
  // The next key can arrive before the browser has taken the focus out of the closed dialog.
  await page.evaluate(() => {
    document.querySelector('dialog')?.close();
    const press = new KeyboardEvent('keydown', { key: 'g', code: 'KeyG', bubbles: true });
    document.activeElement?.dispatchEvent(press);
  });
  await expect(field).toBeEmpty();
});

test('buttons do not move during time travel', async ({ page }) => {
  await openPage(page, '?traffic=on&speed=1');
  await waitForLeader(page);
  await expect(timeline(page)).toBeVisible();
  const readPlaces = () =>
    page.locator('.controls button, .timeline button').evaluateAll((buttons) =>
      buttons.map((button) => {
        const { x, y, width } = button.getBoundingClientRect();
        return [x, y, width];
      }),
    );
  const before = await readPlaces();
  await pause(page);
  await travelWith(page, 'Shift+ArrowLeft');
  await page.keyboard.press('r');
  await page.keyboard.press('v');
  expect(await readPlaces()).toEqual(before);
});
