import { expect, expectAccessible, test } from './fixtures.js';
import {
  button,
  openPaused,
  playButton,
  press,
  readLeader,
  readMoment,
  readView,
  timeline,
  waitForTravel,
  waitFrames,
} from './page.js';

const readTimeline = (page) => readView(page, 'timeline');

/** Without the time: it may be later than the last event. */
const readEvents = async (page) => (await readMoment(page)).slice(0, 2);

test('buttons and keys go to the next and previous event or key event, and time can run backwards', async ({
  page,
}) => {
  await openPaused(page, '', 0);
  await press(page, 'Shift+ArrowRight');
  expect(await readLeader(page)).toBeDefined();
  const elected = await readEvents(page);
  await press(page, 'Shift+ArrowRight');
  expect((await readView(page, 'nodes')).some(({ node }) => node.committed === 1)).toBe(true);
  await press(page, 'Shift+ArrowLeft');
  expect(await readEvents(page)).toEqual(elected);

  await button(page, 'Previous event').click();
  expect(await readView(page, 'steps')).toBe(elected[0] - 1);
  await button(page, 'Next event').click();
  expect(await readEvents(page)).toEqual(elected);

  await press(page, 'v');
  await expect.poll(() => readView(page, 'steps')).toBe(0);
  await expect(playButton(page, 'Play')).toBeVisible();
  expect((await readTimeline(page)).end_steps).toBeGreaterThan(5);
  await press(page, 'Shift+ArrowLeft');
  await expect(page.locator('.feedback')).toHaveText('This is the start.');
});

test('the timeline can be dragged and has keys', { tag: '@firefox' }, async ({ page }) => {
  await openPaused(page, 'traffic=on', 2000);
  const track = timeline(page);
  const box = await track.boundingBox();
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
  const leader = await openPaused(page);
  await press(page, 'r', 'Shift+ArrowRight');
  const original = await readEvents(page);
  for (let i = 0; i < 3; i += 1) await press(page, 'Shift+ArrowLeft');
  const other = leader === 'n1' ? 'n2' : 'n1';
  await press(page, other.slice(1), 'x');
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

  await button(page, '2 branches').click();
  await dialog.getByRole('button', { name: 'Delete' }).last().click();
  await expect(dialog.getByRole('button', { name: /^Undo deleting/ })).toBeFocused();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
  await button(page, '2 branches').click();
  await dialog.getByRole('button', { name: 'Delete' }).last().click();
  await page.keyboard.press('Escape');
  await expect.poll(async () => (await readTimeline(page)).branches).toBe(1);
});

test('the dialog "Go to" accepts times and event numbers', async ({ page }) => {
  await openPaused(page);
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
