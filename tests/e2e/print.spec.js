// Lessons, exercises and lectures on paper: questions without answers, unless the lecturer wants them.
import { expect, expectAccessible, test } from './fixtures.js';
import { openPage } from './page.js';

// The tests need no dialog of the browser. After a click on "Print", the page stays as it would be printed.
test.beforeEach(({ page }) => page.addInitScript(() => (window.print = () => {})));

test('a printed lesson has its questions and pictures, and answers only on request', async ({ page }) => {
  await page.goto('/learn/a-write.html');
  const picture = page.waitForResponse('**/pictures/*.svg');
  await page.pdf();
  expect((await picture).ok()).toBe(true);

  await page.emulateMedia({ media: 'print' });
  for (const question of ['fieldset[data-question]', '.paper .question'])
    await expect(page.locator(`${question} legend`).first()).toBeVisible();
  await expect(page.locator('raft-playground').first()).toBeHidden();
  await expect(page.locator('.question-card').first()).toBeHidden();
  await expect(page.locator('.fold-notice:visible')).toHaveCount(0);
  await expect(page.locator('.fold .fold > p').first()).toBeVisible();
  const besideQuestion = page.locator('.paper:has(.question)').first().locator('img:visible');
  await expect(besideQuestion).toHaveAttribute('src', /-asked\.svg$/);
  const readReasons = () =>
    page
      .locator('.question button')
      .evaluateAll((buttons) => buttons.map((button) => getComputedStyle(button, '::after').content).join());
  expect(await readReasons()).toMatch(/^(none,?)+$/);

  await page.emulateMedia({ media: 'screen' });
  await page.getByRole('button', { name: 'Print with answers' }).click();
  await page.emulateMedia({ media: 'print' });
  await expect(besideQuestion).not.toHaveAttribute('src', /-asked/);
  const reason = await page.locator('fieldset[data-question] button').first().getAttribute('data-reason');
  expect(await readReasons()).toContain(reason);
  expect(await page.evaluate(() => localStorage['raft-playground.lessons']), 'the progress').toBeUndefined();
});

test('the styles of a lesson leave its diagram alone, on screen and on paper', async ({ page }) => {
  await page.goto('/learn/who-may-win.html');
  const findRestyled = (texts) =>
    texts.flatMap((text) => {
      const { display, fontSize } = getComputedStyle(text);
      const isAsDrawn = display !== 'none' && Math.abs(parseFloat(fontSize) - text.getAttribute('font-size')) < 0.01;
      return isAsDrawn ? [] : text.textContent;
    });
  const texts = page.locator('.slide-diagram text');
  await expect(texts.first()).toBeAttached();
  for (const media of ['screen', 'print']) {
    await page.emulateMedia({ media });
    expect(await texts.evaluateAll(findRestyled)).toEqual([]);
  }
});

test('a sheet has the same exercises for everybody, and its answers on a page of their own', async ({ page }) => {
  await page.goto('/learn/practice.html?kind=who-can-win&level=2&seed=7');
  await page.getByLabel('Number of exercises').fill('2');
  const print = page.getByRole('button', { name: 'Print', exact: true });
  await print.click();
  await page.emulateMedia({ media: 'print' });
  const sheet = page.locator('.sheet');
  await expect(sheet.getByRole('heading')).toHaveText(['Which servers can win?', 'Exercise 7', 'Exercise 8']);
  await expect(sheet.getByText('vote for n2').filter({ visible: true })).toHaveCount(0);
  await expect(page.getByRole('button')).toHaveCount(0);

  await page.emulateMedia({ media: 'screen' });
  await page.getByLabel('With an answer sheet').check();
  await print.click();
  await page.emulateMedia({ media: 'print' });
  await expect(sheet.getByText('vote for n2').filter({ visible: true })).toHaveCount(1);
});

const LECTURE = `format = 3
title = "My <b>lecture</b>"
[[part]]
title = "Terms"
slide = "- At most one leader"
diagram = "rpcs"
note = "Draw a timeline."
answer = "Or none."
[[part]]
title = "A telling title"
text = '''
script = """
say "First scene."
say "Second scene."
"""
'''
[[part.question]]
scene = 1
text = "How many votes?"
choices = ["Two", "Three"]
right = "B"
why = "That is a majority."`;

test('a lecture prints as a light handout, with answers and notes only on request', async ({ page }) => {
  await page.route('**/lectures/mine.toml', (route) => route.fulfill({ body: LECTURE }));
  await openPage(page, '?view=stage&lecture=mine&theme=dark');
  const handout = page.locator('.handout');
  // On this paper everything fits on one page, so only a deliberate break starts another.
  const printPdf = async () => (await page.pdf({ format: 'Legal' })).toString('latin1');
  const countPages = async () => (await printPdf()).match(/\/Type \/Page\b/g).length;

  // This is the browser's own command. The scene after the question starts the second page.
  await expect.poll(countPages).toBe(2);
  await expect(handout).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.stage-page')).toBeHidden();
  await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  await expect(handout.getByRole('heading')).toHaveText([
    'My <b>lecture</b>',
    'Terms',
    'How many votes?',
    'A telling title',
  ]);
  await expect(handout.locator('.handout-picture svg:visible')).toHaveCount(2);
  await expect(handout.getByRole('figure', { name: 'The fields of RequestVote' })).toBeVisible();
  await expect(handout.locator('.handout-legend svg:visible')).toHaveCount(10);
  await expect(handout).not.toContainText(/Right answer|majority|timeline|Or none/);

  await page.emulateMedia({ media: null });
  await page.getByRole('button', { name: 'Print a handout' }).press('Enter');
  await expectAccessible(page, { include: 'dialog' });
  for (const key of ['Space', 'Tab', 'Space', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(handout).toContainText(/Or none.*Draw a timeline.*Right answer: B\s+That is a majority/s);
  expect(await countPages()).toBe(1);
});
