// The marks of the figure in a real browser: their names, and the ways to a message's menu.

import { AxeBuilder } from '@axe-core/playwright';
import { expect, test } from './fixtures.js';

test.use({ reducedMotion: 'reduce', viewport: { width: 390, height: 844 } });

test('the name of each mark contains its label, and Tab and a click reach a message', async ({ page }) => {
  await page.goto('?story=election&scene=2');
  const messages = page.locator('.stage-figure .message[role=button]');
  await expect(messages).toHaveCount(4);
  // axe would take a mark's other texts for a part of its label.
  const details = page.locator('.stage-figure text[aria-hidden]');
  await details.evaluateAll((texts) => texts.forEach((text) => (text.style.visibility = 'hidden')));
  const axe = new AxeBuilder({ page }).setLegacyMode().include('.stage-figure');
  const { passes, violations } = await axe.withRules('label-content-name-mismatch').analyze();
  expect([passes.length, violations]).toEqual([1, []]);

  await page.locator('.stage-figure .head').last().focus();
  await page.keyboard.press('Tab');
  await expect(messages.first()).toBeFocused();
  await messages.last().click();
  await expect(page.getByRole('menuitem', { name: /^Drop/ })).toBeVisible();
});

test('nothing around the stage says who leads until that question is answered', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('?story=election&scene=2&questions');
  const press = (name) => page.locator('.stage-controls').getByRole('button', { name }).click();
  await press('Why?');
  const causes = page.locator('.why-causes');
  await expect(causes).toBeVisible();
  await press('Next');
  await expect(causes).toBeHidden();
  await expect(page.locator('.rules-step')).toContainText('once the question is answered');
  await expect(page.locator('.stage-figure .head').first()).toHaveAccessibleName('n1, term 1');
  await expect(page).not.toHaveTitle(/Leader election/);
  for (const name of ['Next', 'No', 'Check']) await press(name);
  await expect(causes).toBeVisible();
  await expect(page.locator('.stage-figure .head').first()).toHaveAccessibleName(/candidate/);
  await expect(page).toHaveTitle(/Leader election/);
});
