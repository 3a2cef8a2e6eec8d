// From an empty page to a story that others can open: as a link, as a figure, and in a lecture.
import { expect, expectAccessible, test } from './fixtures.js';
import { chooseInBar, openPage, waitUntilReady } from './page.js';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const CAPTION = `<b>n1</b> says "bye" \\o/ ''' 👋`;

test('a story is recorded, changed, kept, and shared', async ({ page, context }) => {
  const button = (name) => page.getByRole('button', { name, exact: true }).last();
  const cards = page.locator('.card');
  const caption = page.getByRole('textbox', { name: /^Caption/ });
  await openPage(page, '?view=stage');
  await chooseInBar(page, 'Record a story');
  await expect(button('Write')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(caption).toHaveValue('A client writes x=1. The entry is committed.');
  await page.locator('.recorder').getByRole('button', { name: /^n1,/ }).click();
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).press('Enter');
  await expect(caption).toHaveValue(/^The leader n1 crashes\. n\d wins term \d\.$/);
  await caption.fill(CAPTION);
  await button('Add a question').click();
  await page.getByRole('radio', { name: /^Is x=1 committed now\? Answer: Yes/ }).check();
  // Esc keeps what was typed.
  await page.getByLabel('In your words').fill('Is x=1 safe now?');
  await page.keyboard.press('Escape');
  await expect(cards.last()).toContainText('Is x=1 safe now?');
  await button('Edit the question').click();
  await page.getByLabel('In your words').fill('');
  await button('Change').click();
  await button('Restart').click();
  await expect(caption).toHaveValue(/^n1 restarts and follows n\d\.$/);
  await expect(cards).toHaveCount(4);

  await button('Remove scene 3').dblclick();
  await expect(cards.last()).toContainText('Cannot be played');
  await expectAccessible(page, { include: '.recorder' });
  await page.keyboard.press('Control+z');
  await cards.nth(1).click();
  await button('Split').click();
  await expect(button('Replace the 2 later scenes')).toBeVisible();
  await page.keyboard.press('Escape');
  await button('Hold time').click();
  await expect(button('Hold time')).toHaveAttribute('aria-pressed', 'true');
  await page.reload();
  await expect(cards).toHaveCount(4);
  await expect(button('Hold time')).toHaveAttribute('aria-pressed', 'true');
  await expect(caption).toHaveAccessibleName(/scene 2/);
  await expect(cards.nth(2)).toContainText(CAPTION);

  await button('Done').click();
  await expect(button('Copy the link')).toBeFocused();
  const valueOf = (name) => page.getByRole('textbox', { name, exact: true }).inputValue();
  const [link, figure] = [await valueOf('Link'), await valueOf('Figure')];
  const other = await context.newPage();
  await other.goto(link);
  await waitUntilReady(other);
  await expect(other.locator('.sentence')).toHaveText('n1 leads these 5 servers.');
  await expect(other.locator('.bar-time')).toContainText('1 of 4');
  const readToQuestion = async () => {
    for (const sentence of ['n1 leads', 'A client writes', CAPTION]) {
      await expect(other.locator('.sentence')).toContainText(sentence);
      await other.getByRole('button', { name: 'Next' }).click();
    }
    await expect(other.locator('.sentence')).toHaveText('Is x=1 committed now?');
  };
  await readToQuestion();
  const body = `<!doctype html><meta charset="utf-8" />${figure}`;
  await other.route('**/mine.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await other.goto('mine.html');
  await readToQuestion();

  await button('Add to a lecture').click();
  const summary = page.locator('.lecture-parts summary').last();
  await expect(summary).toHaveText('Write x=1 · Crash n1 · Restart n1 4 scenes, 1 question');
});
