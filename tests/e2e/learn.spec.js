// The lessons: accessible, usable with keys alone, and with a progress that the browser keeps.

import { readFileSync, readdirSync } from 'node:fs';
import { expect, expectAccessible, test } from './fixtures.js';
import { skipQuestions } from './folds.js';
import { holdFiles } from './slow.js';

/** The entry of a lesson in the list. */
const listed = (page, lesson) => page.locator(`[data-lesson="${lesson}"]`);

/** Each tag of a page with its class. */
const kindsOfElements = (name) =>
  [...readFileSync(`dist/learn/${name}`, 'utf8').matchAll(/<([a-z][\w-]*)(?:[^>]*?( class="[\w-]+))?/g)].map(
    ([, tag, className = '']) => tag + className,
  );

// What depends on the text of a page is checked for all of them in www/test/lessons.test.js.
test('each page fits on a phone, and each kind of element is accessible, in light and dark', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const all = readdirSync('dist/learn', { recursive: true }).map(String);
  // A translation has the same elements. Of its lessons, one is enough.
  const names = all.filter((name) => name.endsWith('.html') && !/\/(?!index|practice|exam)/.test(name));
  expect(names.length).toBeGreaterThan(16);
  const checked = new Set();
  // The richest pages come first, so that few are needed.
  const pages = names.map((name) => ({ name, kinds: new Set(kindsOfElements(name)) }));
  for (const { name, kinds } of pages.sort((a, b) => b.kinds.size - a.kinds.size)) {
    await page.goto(`/learn/${name}`);
    await skipQuestions(page);
    if ([...kinds].some((kind) => !checked.has(kind))) {
      for (const kind of kinds) checked.add(kind);
      for (const figure of await page.locator('raft-playground').all()) {
        await figure.scrollIntoViewIfNeeded();
        await expect(figure.locator('.sentence')).not.toBeEmpty();
        // What a reader sees there, also without the picture.
        await expect(figure.getByRole('table', { name: /^(The cluster after|Der Cluster nach)/ })).toContainText('n1');
      }
      await expectAccessible(page);
      await page.emulateMedia({ colorScheme: 'dark' });
      await expectAccessible(page, { onlyColors: true });
      await page.emulateMedia({ colorScheme: 'light' });
    }
    expect(await page.evaluate(() => document.documentElement.scrollWidth), name).toBeLessThanOrEqual(360);
  }
});

test('a lesson works with keys alone, and the list shows what is done', { tag: '@firefox' }, async ({ page }) => {
  const press = async (target, key) => {
    const handle = await target.elementHandle();
    for (let presses = 0; presses < 100; presses += 1) {
      if (await handle.evaluate((element) => element.matches(':focus'))) return page.keyboard.press(key);
      await page.keyboard.press('Tab');
    }
    throw new Error(`Tab does not reach ${target}`);
  };
  await page.goto('/learn/');
  await press(page.getByRole('link', { name: 'Skip to the content' }), 'Enter');
  // The text works before the figures have loaded.
  const release = await holdFiles(page, '**/raft-playground.js');
  await press(listed(page, 'majority').getByRole('link').first(), 'Enter');

  const term = page.locator('a.term[role=button]').first();
  await press(term, 'Space');
  await expect(page.locator('.meaning')).toHaveText(await term.getAttribute('data-meaning'));
  await page.keyboard.press('Escape');
  await expect(page.locator('.meaning')).toHaveCount(0);
  await press(page.getByRole('button', { name: 'Skip the question' }).nth(1), 'Enter');
  await expect(page.locator('.fold').nth(1)).toBeFocused();
  const question = page.locator('fieldset[data-question]').first();
  const right = question.locator('[data-is-right=true]');
  await press(right, 'Enter');
  await expect(question.getByRole('status')).toHaveText(`Right. ${await right.getAttribute('data-reason')}`);
  release();
  await page.waitForLoadState();

  const task = page.locator('raft-playground').last();
  // A figure loads when it comes near the window.
  await task.scrollIntoViewIfNeeded();
  await press(task.getByRole('button', { name: 'Start the task' }), 'Enter');
  await expect(task.getByRole('button', { name: 'Hint' })).toBeVisible();
  await press(task.getByRole('button', { name: /^n3,/ }), 'Enter');
  await page.getByRole('menuitem', { name: 'Crash', exact: true }).press('Enter');
  await expect(task.locator('.sentence')).toContainText('leads with 4 of 5 servers');

  await press(page.getByRole('link', { name: 'Next lesson' }), 'Enter');
  await expect(page).toHaveURL(/election\.html$/);
  await page.getByRole('link', { name: 'All lessons' }).click();
  await expect(listed(page, 'majority')).toContainText(/done · 1 of \d+ questions right/);
  await expect(page.getByRole('link', { name: 'Start with lesson 1' })).toBeVisible();
});

test('a task helps, says when it is solved, and shows a solution', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/learn/');
  await page.getByRole('link', { name: 'Task: Make n5 the leader.', exact: true }).click();
  const task = page.locator('#task raft-playground');
  await expect(task).toBeInViewport();
  const press = (name) => task.getByRole('button', { name, exact: true }).click();
  const title = task.locator('.task');
  await expect(title).toHaveText('Task: Make n5 the leader.');
  await press('Start the task');
  await press('Hint');
  await expect(task.getByRole('status')).toContainText('election timer');
  await task.getByRole('button', { name: /^n5,/ }).click();
  await page.getByRole('menuitem', { name: 'Fire election timer' }).click();
  await expect(title).toHaveText('✓ Solved: Make n5 the leader.');

  await press('Solution');
  await expect(title).toHaveText('Solution: Make n5 the leader.');
  await expect(task.locator('.sentence')).toContainText(/vote.* n5/);
  await press('Start again');
  await expect(title).toHaveText('Task: Make n5 the leader.');
  await expect(task.getByRole('button', { name: 'Undo' })).toBeDisabled();

  await page.reload();
  await expect(page.locator('#task')).toContainText('You have solved this task.');
  await page.goto('/learn/');
  await expect(listed(page, 'election')).toContainText(/minutes( · done)? · task solved/);
});

test('an exercise says why each choice is right or wrong, and its link leads to it', async ({ page }) => {
  await page.goto('/learn/practice.html?kind=who-can-win&level=2&seed=7');
  const check = page.getByRole('button', { name: 'Check' });
  const result = page.locator('form').getByRole('status');
  await check.click();
  await expect(result).toHaveText('Choose all that are right');
  await expect(page.locator('.reason:visible')).toHaveCount(0);
  await page.getByRole('checkbox', { name: 'n1' }).check();
  await check.click();
  await expect(result).toHaveText('Not quite. Read the reasons.');
  await expect(page.getByText('No. n1 and n3 vote for n1, and it needs 3.')).toBeVisible();
  await expectAccessible(page);

  await page.getByRole('checkbox', { name: 'n1' }).uncheck();
  for (const name of ['n2', 'n4']) await page.getByRole('checkbox', { name }).check();
  await check.click();
  await expect(result).toHaveText('Right.');
  await page.getByRole('button', { name: 'Next exercise' }).click();
  await expect(page.getByRole('heading', { name: 'Exercise 8' })).toBeFocused();
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(0);
  await expect(page.getByLabel('Link to this exercise')).toHaveValue(/kind=who-can-win&level=2&seed=8$/);
});

test('exercises of a lesson count in its progress, and each has a link to itself', async ({ page }) => {
  await page.goto('/learn/who-may-win.html');
  const exercise = page.locator('.exercise').first();
  const choices = exercise.locator('[name=choice]');
  for (const right of await exercise.locator('[data-is-right=true]').all()) await right.check();
  await exercise.getByRole('button', { name: 'Check' }).click();
  await expect(exercise.getByRole('status')).toHaveText('Right.');
  await expect(exercise.locator('.reason')).toHaveCount(await choices.count());
  await expect(exercise.locator('.reason').first()).toBeVisible();
  await expect(page.locator('.exercise').nth(1).locator('.reason').first()).toBeHidden();
  await expectAccessible(page, { include: '.exercise' });

  const situation = await exercise.getByRole('table').textContent();
  await exercise.getByRole('link', { name: 'Link to this exercise' }).click();
  await expect(page).toHaveURL(/practice\.html\?format=1&kind=[\w-]+&level=\d&seed=\d+$/);
  expect(await page.locator('#exercise').getByRole('table').textContent()).toBe(situation);

  await page.goto('/learn/');
  await expect(listed(page, 'who-may-win')).toContainText(/1 of \d+ questions right/);
});

test('clicking through the exam earns only the first answers, until the reader starts again', async ({ page }) => {
  const result = page.locator('#result');
  const clickEverything = () =>
    page.locator('main').evaluate((main) => {
      for (const choice of main.querySelectorAll('fieldset[data-question] button, .exercise input')) {
        choice.click();
        choice.form?.requestSubmit();
      }
    });
  await page.goto('/learn/exam.html');
  const firstChoices = await page.locator('fieldset[data-question], .exercise').evaluateAll((questions) =>
    questions.map((question) => {
      // If several choices are right, the first one alone is a wrong answer.
      const [first, ...others] = question.querySelectorAll('[data-is-right]');
      return first.dataset.isRight === 'true' && others.every((choice) => choice.dataset.isRight !== 'true');
    }),
  );
  const lucky = firstChoices.filter(Boolean).length;
  expect(lucky).toBeLessThan(firstChoices.length / 3);
  const score = result.getByText(`${lucky} of ${firstChoices.length} right`, { exact: true });
  await clickEverything();
  await expect(score).toBeVisible();
  await page.reload();
  await clickEverything();
  await expect(score).toBeVisible();
  await expect(page.getByText('Counted as wrong')).toHaveCount(firstChoices.length - lucky);

  await result.getByRole('button', { name: 'Start again' }).press('Enter');
  await page.keyboard.press('Tab');
  await expect(page.locator('#started-again').getByRole('button', { name: 'Undo' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(score).toBeInViewport();
  await result.getByRole('button', { name: 'Start again' }).press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
  await expect(result).toContainText(`${firstChoices.length} unanswered`);
  await expect(page.locator('.grade, .reason:visible, input:checked, .question [aria-pressed]')).toHaveCount(0);
  await page.locator('fieldset[data-question] [data-is-right=true]').first().click();
  await expect(result.getByRole('status').first()).toContainText(`1 of ${firstChoices.length} right`);

  await page.reload();
  await expectAccessible(page, { include: '#result' });
  await result.getByRole('button', { name: 'Restore' }).click();
  await expect(page.getByText('Counted as wrong')).toHaveCount(firstChoices.length - lucky);
  await expect(result.locator('.attempts li')).toContainText([`${firstChoices.length - 1} unanswered`]);
});

test('a lesson marks the answers of both tabs and of an earlier release, also after a reload', async ({ page }) => {
  const other = await page.context().newPage();
  await page.goto('/learn/');
  await page.evaluate(() => {
    localStorage['raft-playground.lessons'] = '{"who-may-win":{"isDone":false,"right":["question-1"]}}';
  });
  for (const tab of [page, other]) await tab.goto('/learn/who-may-win.html');
  await expect(page.locator('.fold:not([hidden])')).toHaveAttribute('data-follows', /Will n2 vote for n1/);
  await skipQuestions(page);
  await other.locator('fieldset[data-question]').last().locator('[data-is-right=false]').first().click();
  const exercise = page.locator('.exercise').first();
  for (const right of await exercise.locator('[data-is-right=true]').all()) await right.check();
  await exercise.getByRole('button', { name: 'Check' }).click();

  const marks = ['You got it right.', 'Answered, but not quite right.', 'You got it right.'];
  await expect(other.locator('.answered')).toHaveText(marks);
  await page.reload();
  await expect(page.locator('.answered:visible')).toHaveText(marks);
  await expectAccessible(page, { include: '[data-question], .exercise' });
});

test('a lesson and the exam say once that a full storage keeps no answers', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  for (const lesson of ['who-may-win', 'exam']) {
    await page.goto(`/learn/${lesson}.html`);
    await skipQuestions(page);
    const choices = page.locator('fieldset[data-question] [data-is-right=true]');
    await choices.first().click();
    await choices.last().click();
    await expect(page.getByRole('alert')).toHaveText([/storage is full or blocked/]);
    await expect(page.locator('.answered, .grade')).toHaveCount(2);
  }
});

// Firefox does not report downloads to the test.
test('saved progress joins that of another browser, and Undo takes it back', async ({ page }) => {
  const answerIn = async (lesson) => {
    await page.goto(`/learn/${lesson}.html`);
    await skipQuestions(page);
    await page.locator('fieldset[data-question] [data-is-right=true]').first().click();
    await page.goto('/learn/');
  };
  const open = async (name, buffer) => {
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Open progress…' }).click();
    await (await chooser).setFiles({ name, mimeType: 'application/json', buffer });
  };
  await answerIn('one-server');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save progress' }).click();
  const saved = readFileSync(await (await download).path());
  await page.evaluate(() => localStorage.clear());
  await answerIn('majority');

  await open('<b>half.json', saved.subarray(0, saved.length / 2));
  await expect(page.getByRole('alert')).toContainText('“<b>half.json” is cut off or damaged.');
  await open('mine.json', saved);
  await expect(page.locator('#progress')).toContainText('The progress in “mine.json” was added to yours.');
  await expect(page.locator('.result:not(:empty)')).toHaveText([/1 of \d+/, /1 of \d+/]);
  await expectAccessible(page, { include: '#progress' });
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(listed(page, 'one-server')).not.toContainText('questions right');
  await expect(listed(page, 'majority')).toContainText('questions right');

  // Undo must not erase what another tab has stored in the meantime.
  await open('mine.json', saved);
  await expect(listed(page, 'one-server')).toContainText('questions right');
  const other = await page.context().newPage();
  await other.goto('/learn/exam.html');
  await other.locator('fieldset[data-question] [data-is-right=true]').first().click();
  await expect(listed(page, 'exam')).toContainText('questions right');
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByRole('alert')).toContainText('would erase newer answers');
  await expect(page.locator('.result:not(:empty)')).toHaveCount(3);
});

test('the result of the exam is a link, which shows it to others', async ({ page, context }) => {
  await page.goto('/learn/exam.html');
  const own = page.locator('#result');
  await expect(own).toContainText(/0 of \d+ right/);
  await expect(own.getByRole('listitem')).toHaveCount(0);
  await page.locator('fieldset[data-question] [data-is-right=true]').first().click();
  await page.locator('fieldset[data-question] [data-is-right=false]').last().click();
  await expect(own).toContainText(/1 of \d+ right/);
  await expect(own.getByRole('listitem')).toHaveCount(2);
  const link = await page.getByLabel('Link to this result').inputValue();

  // Another reader has another progress.
  await context.clearCookies();
  await page.evaluate(() => localStorage.clear());
  await page.goto('/learn/');
  await page.goto(link);
  const shared = page.locator('#shared-result');
  await expect(shared).toContainText(/1 of \d+ right/);
  await expect(shared).toContainText('It is not verified.');
  await expect(own).toContainText(/0 of \d+ right/);
  await expectAccessible(page, { include: '#shared-result' });
  await shared.getByRole('link', { name: 'Take the exam' }).click();
  await expect(shared).toHaveCount(0);

  await page.goto('/learn/exam.html#result=12');
  await expect(page.getByRole('alert')).toHaveText('This link does not contain a valid exam result.');
});
