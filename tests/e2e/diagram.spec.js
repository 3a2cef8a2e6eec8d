import { readFile } from 'node:fs/promises';
import { expect, expectAccessible, test } from './fixtures.js';
import { button, chooseInBar, openPage, openPaused, readView, runFor, timeline } from './page.js';

const findDiagram = (page) => page.getByRole('slider', { name: /^Space-time diagram/ });

test('the diagram lights the causes of what is clicked, shares its playhead, and saves', async ({ page }) => {
  const leader = await openPaused(page, 'seed=3&traffic=off');
  await page.evaluate((id) => window.raftPlayground.session.apply(`crash ${id}`), leader);
  await runFor(page, 250);
  await button(page, 'Diagram').click();
  const diagram = findDiagram(page);
  const end = await readView(page, 'steps');
  await expect(diagram).toHaveAttribute('aria-valuenow', String(end));
  await expect(diagram.locator('.was-lost').first()).toBeAttached();

  await diagram.getByText('vote?').first().click({ force: true });
  const sentence = page.locator('.diagram-sentence');
  await expect(sentence).toContainText(/RequestVote.*causal past/);
  await expect(diagram.locator('.chosen .shaft-line')).toHaveCount(1);
  await expect(diagram.locator('.pale').first()).toBeAttached();
  expect(await readView(page, 'steps')).toBeLessThan(end);
  await expectAccessible(page, { include: '.diagram-host' });

  await diagram.press('ArrowUp');
  await expect(sentence).toContainText('asks for votes');
  const download = page.waitForEvent('download');
  await button(page, 'Save SVG').click();
  expect(await readFile(await (await download).path(), 'utf8')).toMatch(/^<svg .*election timeout/s);
  await page.keyboard.press('Escape');
  await expect(diagram.locator('.chosen')).toHaveCount(0);

  await timeline(page).press('Home');
  await expect(diagram).toHaveAttribute('aria-valuenow', '0');
});

test('beside the stage, the diagram follows the scenes and leads back to an earlier one', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?story=election&scene=4');
  const sentence = await page.locator('.sentence').textContent();
  await chooseInBar(page, 'Show the diagram');
  const diagram = findDiagram(page);
  await expect(diagram).toHaveAttribute('aria-valuenow', String(await readView(page, 'steps')));
  await diagram.press('Home');
  await expect(diagram).toHaveAttribute('aria-valuenow', '0');
  await expect(page.locator('.sentence')).not.toHaveText(sentence);
  await diagram.press('End');
  await expect(page.locator('.sentence')).toHaveText(sentence);
});

test('where the diagram leaves little room, the buttons stay in one row inside the bar', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?story=election&scene=6');
  await chooseInBar(page, 'Show the diagram');
  await expect(findDiagram(page)).toBeVisible();
  await expect(page.locator('.bar-actions button:visible')).toHaveCount(5);
  const bar = await page.locator('.action-bar').boundingBox();
  const boxes = await Promise.all((await page.locator('.action-bar button').all()).map((each) => each.boundingBox()));
  for (const { x, y, width } of boxes) {
    expect(y).toBeCloseTo(boxes[0].y, 0);
    expect(x + width).toBeLessThanOrEqual(bar.x + bar.width);
  }
});
