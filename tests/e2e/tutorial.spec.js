// Follows docs/tutorial.md, whose labels and quoted answer must be those on the screen.

import { readFileSync } from 'node:fs';
import { expect, expectAccessible, test } from './fixtures.js';
import { button, openPage } from './page.js';
import { holdFiles } from './slow.js';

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

test('the tutorial works as written', async ({ page, context }) => {
  test.slow();
  const [crash, write, read, split, why, question, heal, switchOff, ...unchecked] = labels;
  expect(unchecked).toEqual([]);
  const expectCaption = (text) => expect(page.locator('.sentence')).toHaveText(forAnyServer(text), { timeout: 60_000 });
  const callout = page.locator('.callout:visible');
  const count = page.locator('.write-count');
  const followHint = async (label) => {
    await expect(button(page, label)).toHaveAttribute('data-hinted');
    await button(page, label).click();
  };
  await openPage(page);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '4×' });

  await button(page, crash).click();
  await expectCaption(captionOf('crash'));
  await expect(callout).toHaveText('Click n3 to restart it');
  await page
    .locator('.stage')
    .getByRole('button', { name: /^n3, crashed/ })
    .click();
  await followHint(write);
  await followHint(read);
  await expectCaption('Client 1 hears that a is 4.');

  await followHint(split);
  await expect(callout).toHaveText(/^Click n\d to write to the minority$/);
  const [oldLeader] = /n\d/.exec(await callout.textContent());
  await page.locator(`.stage-figure [data-key="node ${oldLeader}"]`).press('Enter');
  await expectCaption(captionOf('write'));
  await expect(button(page, heal)).toHaveAttribute('data-hinted');

  await button(page, why).click();
  const panel = page.getByRole('region', { name: why });
  await panel.getByRole('combobox', { name: 'Question' }).selectOption({ label: question });
  await expect(panel.getByRole('status').getByRole('listitem')).toContainText(answer.map(forAnyServer));
  await button(panel, 'Close “Why?”').click();

  await followHint(heal);
  await expect(page.getByText('Can you make Raft lose an acknowledged write?')).toBeVisible();
  await expect(count).toHaveText(/: 5 · Lost: 0/);
  await expectAccessible(page);

  // The lost write must not wait for the network.
  await expect(page.getByRole('link', { name: /^Lesson 1 · \d+ min/ })).toBeVisible();
  await page.waitForLoadState('networkidle');
  const release = await holdFiles(page, /^http/);
  await page.getByRole('button', { name: switchOff }).click();
  await expect(page.getByRole('switch', { name: 'Vote only for an up-to-date log' })).not.toBeChecked();
  await expect(count).toHaveText(/: 3 · Lost: 1/, { timeout: 60_000 });
  release();
  await page.getByRole('button', { name: 'Share this run' }).click();
  await expect(page.getByRole('menuitem', { name: /^Copy link/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /z=3, term 2, committed/ })).toHaveCount(3);

  // The address names the story, so whoever gets it can go through all of its scenes.
  const recipient = await context.newPage();
  await openPage(recipient, new URL(page.url()).search);
  await expect(recipient.locator('.bar-position')).toHaveText('7 of 7');
  await recipient.close();

  await page.goBack();
  await expect(count).toHaveText(/: 5 · Lost: 0/);

  // A phone on its side has no row below the bar.
  await page.setViewportSize({ width: 844, height: 390 });
  await expect(page.getByRole('button', { name: switchOff })).toBeInViewport({ ratio: 1 });
});
