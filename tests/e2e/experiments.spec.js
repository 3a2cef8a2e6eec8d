// The figures with sliders in the lessons. www/test/experiments.test.js checks what they show.

import { expect, test } from './fixtures.js';

test('a slider loads its results when it is used, redraws, and links to a run @firefox', async ({ page }) => {
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto('/learn/a-write.html');
  const figure = page.locator('[data-experiment="latency"]');
  const slider = figure.getByRole('slider', { name: 'Slow followers', exact: true });
  await expect(slider).toBeEnabled();
  await expect(figure.locator('.outcome')).toContainText('waits for no slow one');
  expect(requests.filter((url) => url.includes('experiment-'))).toEqual([]);
  const link = figure.getByRole('link');
  const before = await link.getAttribute('href');

  await slider.press('ArrowRight');
  await expect(slider).toHaveAttribute('aria-valuetext', '3 of 4');
  await expect(figure.locator('.outcome')).toContainText('waits for a slow round trip');
  await expect(figure.getByRole('img')).toContainText(/committed after 1\d\d\sms/);
  await expect(link).not.toHaveAttribute('href', before);
  await link.click();
  await expect(page.locator('.lab')).toHaveAttribute('data-picture', 'columns');
});

test('without JavaScript, a figure has its first picture, and its sliders are off', async ({ browser }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto('/learn/split-vote.html');
  const figure = page.locator('[data-experiment="timeouts"]');
  await expect(figure.locator('circle')).toHaveCount(100);
  await expect(figure.getByRole('slider')).toBeDisabled();
  await page.close();
});
