// The editors lose nothing to a reload, a second tab or a slip. www/test/drafts.test.js has the rules of the storage.
import { expect, expectAccessible, test } from './fixtures.js';
import { button, chooseInBar, openPage } from './page.js';

const EDITOR = '?show=lecture-editor';
const titleOf = (page) => page.getByLabel('Title', { exact: true });

test('a lecture is saved with every key, and two tabs keep both versions', async ({ page, context }) => {
  await openPage(page, EDITOR);
  await button(page, 'Create').click();
  await button(page, 'Add the slide').click();
  const other = await context.newPage();
  await openPage(other, EDITOR);
  await titleOf(other).fill('From the other tab');

  // The lecture has no outer spaces or empty lines, but the field must keep them while the user types.
  const slide = page.getByLabel('Text of this slide');
  await slide.clear();
  await slide.pressSequentially('One \n\nTwo words');
  await expect(slide).toHaveValue('One \n\nTwo words');
  await expect(page.getByRole('alert')).toContainText('Another tab has changed this draft.');

  await openPage(page, EDITOR);
  await expect(slide).toHaveValue('One\nTwo words');
  await page.getByText('Other drafts (1)').click();
  await expectAccessible(page, { include: 'dialog[open]' });
  await button(page, 'From the other tab, 1 part').click();
  await expect(titleOf(page)).toHaveValue('From the other tab');
});

test('a double click removes one part or choice, and Undo brings it back', async ({ page }) => {
  await openPage(page, EDITOR);
  const parts = page.locator('.lecture-parts summary');
  await parts.first().waitFor();
  const all = await parts.allTextContents();
  const remove = page.getByRole('button', { name: /^Remove/ });
  await remove.nth(1).dblclick();
  await expect(parts).toHaveCount(all.length - 1);
  await expect(button(page.locator('.lecture-parts'), 'Undo')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(parts).toHaveText(all);
  await expect(parts.nth(1)).toBeFocused();

  await page.keyboard.press('Enter');
  const part = page.locator('details[open]');
  await button(part, 'Add the question').click();
  for (let count = 0; count < 2; count += 1) await button(part, 'Add a choice').click();
  const choice = part.getByLabel('Choice A', { exact: true });
  // A choice can't be empty, so it gets its whole text back.
  await choice.press('End');
  for (const key of ['Backspace', 'Backspace', 'Tab']) await page.keyboard.press(key);
  await button(part, 'Delete choice A').dblclick();
  await expect(part.locator('.choice')).toHaveCount(3);
  await button(page, 'Undo').click();
  await expect(choice).toHaveValue('No');
});

test('a title page leads to its own lecture in the editor, and later to the changes to it', async ({ page }) => {
  await openPage(page, EDITOR);
  await titleOf(page).fill('Mine');
  await openPage(page, '?lecture=in_practice');
  await button(page, 'Prepare a lecture').click();
  await expect(titleOf(page)).toHaveValue('Raft in practice');
  await expect(page.getByText('“Mine” is kept under “Other drafts”.')).toBeVisible();

  await titleOf(page).fill('Changed');
  await page.reload();
  await expect(titleOf(page)).toHaveValue('Changed');
  await button(page, 'Edit the lecture that is open').click();
  await expect(titleOf(page)).toHaveValue('Raft in practice');
});

test('typed logs survive Esc, a reload and a switch to the current logs', async ({ page }) => {
  const field = page.getByRole('dialog').getByRole('textbox');
  await openPage(page, '?story=election');
  await chooseInBar(page, 'Type logs…');
  await field.fill('1 1 / 1 2');
  await page.keyboard.press('Escape');
  await expect(page).not.toHaveURL(/show=/);
  await chooseInBar(page, 'Type logs…');
  await expect(field).toHaveValue('1 1 / 1 2');
  await page.reload();
  await expect(field).toHaveValue('1 1 / 1 2');
  await button(page, 'Use the current logs').click();
  await expect(field).toHaveValue(/^n1:/);
  await button(page.getByRole('dialog'), 'Undo').click();
  await expect(field).toHaveValue('1 1 / 1 2');
});
