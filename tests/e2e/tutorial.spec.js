// Follows docs/tutorial.md, whose labels and quoted answer must be those on the screen.

import { readFileSync } from 'node:fs';
import { expect, test } from './fixtures.js';
import { button, openPage } from './page.js';

const tutorial = readFileSync('docs/tutorial.md', 'utf8');
const labels = [...tutorial.matchAll(/\*([^*]+)\*/g)].map(([, label]) => label.replaceAll('\n', ' '));
const answer = tutorial.match(/(?<=^> ).+/gm);
/** The caption of a picture in the tutorial. */
const captionOf = (name) => /<title>(.*?)<\/title>/.exec(readFileSync(`docs/pictures/tutorial.${name}.svg`, 'utf8'))[1];
/** Which server wins an election, and when, depends on the moment of each click. */
const forAnyServer = (text) =>
  new RegExp(
    text
      .replace(/[.()?]/g, '\\$&')
      .replace(/n\d/g, 'n\\d')
      .replace(/\b\d[\d\\.]* s\b/g, '[\\d.]+\\ss'),
  );

test('the tutorial works as written', async ({ page }) => {
  test.slow();
  const [crash, split, write, why, question, events, heal, ...unchecked] = labels;
  expect(unchecked).toEqual([]);
  const expectCaption = (text) => expect(page.locator('.sentence')).toHaveText(forAnyServer(text), { timeout: 60_000 });
  await openPage(page);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '4×' });

  await button(page, crash).click();
  await expectCaption(captionOf('crash'));
  await expect(page.locator('.callout:visible')).toHaveText('Click n3 to restart it');
  await page
    .locator('.stage')
    .getByRole('button', { name: /^n3, crashed/ })
    .click();
  await expectCaption('all logs are equal');

  await button(page, split).click();
  await expectCaption(captionOf('write'));
  await button(page, write).click();
  await expect(page.getByRole('button', { name: /a=4, term \d+, committed/ })).toHaveCount(3, { timeout: 60_000 });
  await expectCaption(captionOf('write'));

  await button(page, why).click();
  const panel = page.getByRole('region', { name: why });
  await expect(panel.locator('option:checked')).toHaveText('Why are there two leaders?');
  await panel.getByRole('combobox').selectOption({ label: question });
  await expect(panel.getByRole('status').getByRole('listitem')).toContainText(answer.map(forAnyServer));
  await expect(panel.getByRole('heading', { name: events })).toBeVisible();

  await button(panel, 'Close “Why?”').click();
  await button(page, heal).click();
  await expectCaption('all logs are equal');
});
