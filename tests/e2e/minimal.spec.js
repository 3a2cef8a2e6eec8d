// The front end of examples/front-end, as the site serves it.

import { expect, expectAccessible, test } from './fixtures.js';

test('the minimal front end answers requests through a crash and an isolation', async ({ page }) => {
  const press = (name) => page.getByRole('button', { name, exact: true }).press('Enter');
  const answer = page.locator('#requests li').first();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('minimal/');
  await expect(page.locator('.timer')).toHaveCount(5);
  await expect(page.locator('.message').first()).toHaveText('vote?');
  await press('Step');
  await expect(page.locator('#events')).toContainText('receives RequestVote');

  await page.getByLabel('Speed').selectOption('Real time');
  await press('Play');
  await page.getByLabel('Value').fill('<i>1');
  await press('Put');
  await expect(answer).toContainText('put x <i>1 → OK');
  await expect(page.locator('article:has(.committed:has-text("put x <i>1"))')).toHaveCount(5);

  const leader = await page.locator('article', { hasText: 'leader' }).getAttribute('id');
  const store = page.locator(`#${leader} .store`);
  await press(`Crash ${leader}`);
  await expect(page.getByRole('button', { name: `Restart ${leader}` })).toBeFocused();
  await press('Get');
  await expect(answer).toContainText('get x → "<i>1"');
  await press(`Restart ${leader}`);
  await expect(store).toContainText('x = <i>1');

  await press(`Isolate ${leader}`);
  await press('Delete');
  await expect(answer).toContainText('delete x → OK');
  await expect(store).toContainText('x = <i>1');
  const other = leader === 'n1' ? 'n2' : 'n1';
  await press(`Isolate ${other}`);
  await press(`Reconnect ${leader}`);
  await expect(store).toContainText('empty');
  await expect(page.locator('h2', { hasText: 'isolated' })).toContainText([other]);
  await press('Heal the network');
  await expect(page.getByRole('button', { name: 'Isolate' })).toHaveCount(5);

  await press('Pause');
  await page.getByLabel('Key').fill('two words');
  await press('Get');
  await expect(page.getByRole('alert')).toContainText('key');
  await expectAccessible(page);
});

test('the minimal front end shows a violation', async ({ page }) => {
  await page.route('**/minimal/main.js', async (route) => {
    const source = await (await route.fetch()).text();
    // These two logs have the same entry 2 after different entries 1.
    const settings = "'given.n1.log': '1 3', 'given.n2.log': '2 3'";
    await route.fulfill({ contentType: 'text/javascript', body: source.replace('overwrite: true', settings) });
  });
  await page.goto('minimal/');
  await expect(page.locator('#violation')).toContainText('log-matching was violated');
});
