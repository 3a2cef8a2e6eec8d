// A lecture in two windows: the projector and the presenter's window, with the keys of a remote control.
import { readFile } from 'node:fs/promises';
import { expect, expectAccessible, test } from './fixtures.js';
import { chooseInBar, openPage, readView, stepScene, waitForSceneEnd, waitUntilReady } from './page.js';
import { isTranslated } from './translated.js';

const sentence = (page) => page.locator('.sentence');
const card = (page) => page.locator('.lecture-card');
/** Asks the question with this number. */
const ask = async (page, number) => {
  await page.keyboard.press('/');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press(number);
};

/** Reads both windows anew each time, because either one may still be on its way. */
const expectSameRun = (page, presenter) =>
  expect(async () => expect(await readView(presenter, 'hash')).toBe(await readView(page, 'hash'))).toPass({
    timeout: 60_000,
  });

/** Opens the presenter's window. */
async function openPresenter(page) {
  const opened = page.context().waitForEvent('page');
  await page.keyboard.press('Shift+P');
  const presenter = await opened;
  await waitUntilReady(presenter);
  return presenter;
}

// Drawing a motion takes most of the time of these tests, so only one has it.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

test.describe('while scenes move', () => {
  test.use({ contextOptions: {} });
  test('projector and presenter show the same, whichever window steps', { tag: '@firefox' }, async ({ page }) => {
    await openPage(page, '?view=stage&lecture=ten_minutes');
    await expect(card(page)).toContainText('Raft in ten minutes');
    const presenter = await openPresenter(page);
    await expect(card(presenter)).toContainText('Raft in ten minutes');

    await presenter.keyboard.press('PageDown');
    await expect(sentence(page)).toContainText('One server, n1');
    await expect(presenter.locator('.presenter-next')).toContainText('A client stores x=1');
    await stepScene(page);
    await expect(sentence(presenter)).toContainText('A client stores x=1');
    await expectSameRun(page, presenter);
    await stepScene(presenter);
    await expect(sentence(page)).toContainText('The server crashes');
    await stepScene(presenter, 'PageUp');
    await expect(sentence(page)).toContainText('A client stores x=1');

    // What the lecturer changes happens in both windows.
    await page.locator('.stage').getByRole('button', { name: /^n1,/ }).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Crash', exact: true }).click();
    await expect.poll(async () => (await readView(presenter, 'nodes'))[0].up).toBe(false);

    // Each window continues without the other one, and a new one joins.
    for (const each of [page, presenter]) await expect(sentence(each)).toContainText('No server is running');
    // After `presenter.close()`, a busy projector can still find the window by its name, and would open no new one.
    await Promise.all([presenter.waitForEvent('close'), presenter.evaluate(() => void setTimeout(() => close()))]);
    await page.keyboard.press('Escape');
    await expect.poll(async () => (await readView(page, 'nodes'))[0].up).toBe(true);
    const second = await openPresenter(page);
    await expect(sentence(second)).toContainText('A client stores x=1');
    await page.close();
    await stepScene(second);
    await expect(sentence(second)).toContainText('The server crashes');
  });
});

test('an action at Figure 8 plays out in both windows, and a reload returns to it', async ({ page }) => {
  await page.route('**/lectures/mine.toml', (route) =>
    route.fulfill({ body: '[[part]]\nscenario = "figure_8_overwritten"\ntitle = "Old terms"' }),
  );
  await openPage(page, '?view=stage&lecture=mine');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.lecture-part')).toHaveText('Part 1 of 1');
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog').getByRole('link')).toHaveText(/story=figure_8_overwritten&format=1&scene=1$/);
  await page.keyboard.press('Escape');

  const presenter = await openPresenter(page);
  await presenter.locator('.stage').getByRole('button', { name: /^n1,/ }).click({ button: 'right' });
  await presenter.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect(page.locator('.stage').getByRole('button', { name: /^n[2-5], leader/ })).toBeVisible();
  const isSettled = (each) => each.evaluate(() => window.raftPlayground.stage.scenes.isSettled);
  for (const each of [page, presenter]) await expect.poll(() => isSettled(each)).toBe(true);
  for (const each of [page, presenter]) await waitForSceneEnd(each);
  await expectSameRun(page, presenter);
  const hash = await readView(page, 'hash');

  await presenter.close();
  await page.reload();
  await waitUntilReady(page);
  await expect.poll(() => readView(page, 'hash')).toBe(hash);
  await page.keyboard.press('Escape');
  await expect(sentence(page)).toContainText('n1 leads these five servers');
});

test('an action of several steps is one scene in both windows, and Undo takes it back in both', async ({ page }) => {
  await page.route('**/lectures/mine.toml', (route) =>
    route.fulfill({ body: '[[part]]\nscenario = "figure_8_overwritten"' }),
  );
  await openPage(page, '?view=stage&lecture=mine');
  await page.keyboard.press('PageDown');
  const presenter = await openPresenter(page);
  await expect(sentence(presenter)).toContainText('n1 leads these five servers');
  await presenter.evaluate(() => {
    const { stage } = window.raftPlayground;
    stage.finishMotion();
    stage.scenes.app.apply('caption', ...[1, 2, 3, 4, 5].map((node) => `loss c1--n${node} 100%`));
  });
  await expect.poll(() => readView(page, 'disconnected_clients')).toEqual(['c1']);
  expect(await page.evaluate(() => window.raftPlayground.stage.scenes.actionCount)).toBe(1);
  await presenter.getByRole('button', { name: 'Undo' }).click();
  for (const each of [page, presenter]) await expect(sentence(each)).toContainText('n1 leads these five servers');
  await expectSameRun(page, presenter);
});

test('questions are answered at any moment, and one key returns to the lecture', async ({ page }) => {
  await openPage(page, '?view=stage&lecture=ten_minutes');
  await page.keyboard.press('PageDown');
  await expect(sentence(page)).toContainText('One server, n1');
  await stepScene(page);
  await waitForSceneEnd(page);
  const before = await sentence(page).textContent();
  const hash = await readView(page, 'hash');
  await ask(page, '5');
  await expect(sentence(page)).toContainText('n1: yes. n1 leads term 1.');
  await expectAccessible(page, { include: '.stage-page' });
  await page.keyboard.press('PageDown');
  await expect(sentence(page)).toHaveText(before ?? '');

  await ask(page, '3');
  await expect(sentence(page)).toContainText('four servers');
  await stepScene(page);
  await page.keyboard.press('Escape');
  await expect(sentence(page)).toHaveText(before ?? '');
  await expect.poll(() => readView(page, 'hash')).toBe(hash);
});

test('a detour does not bring back a question whose answer was shown', async ({ page }) => {
  const question = (text) => `[[part.question]]\nscene = 1\ntext = "${text}"\nchoices = ["Yes", "No"]\nright = "A"\n`;
  const body = `[[part]]\nscenario = "election"\n${question('First?')}${question('Second?')}`;
  await page.route('**/lectures/mine.toml', (route) => route.fulfill({ body }));
  await openPage(page, '?view=stage&lecture=mine');
  const press = async (key, expected) => {
    await page.keyboard.press(key);
    await expect(sentence(page)).toContainText(expected);
  };
  await press('PageDown', 'Five servers');
  await waitForSceneEnd(page);
  await press('PageDown', 'First?');
  await press('PageDown', 'Right answer');
  await page.evaluate(() => window.raftPlayground.stage.scenes.app.apply('caption', 'crash n5'));
  await expect(sentence(page)).not.toContainText('Right answer');
  await press('Escape', 'Five servers');
  await waitForSceneEnd(page);
  await press('PageDown', 'Second?');
});

test('the scene before a question does not say how many votes are needed', async ({ page }) => {
  await openPage(page, '?view=stage&lecture=ten_minutes');
  await expect(card(page)).toContainText('Raft in ten minutes');
  await page.keyboard.press('g');
  await page.getByText('3. Leader election').click();
  await expect(sentence(page)).toContainText('Five servers have to agree');
  await stepScene(page);
  await expect(page.locator('.stage [data-key="status n1"]')).toContainText('1 of 5 votes');
});

test('an experiment opens on the front page in a second tab, in the language of the lecture', async ({ page }) => {
  await openPage(page, '?view=stage&lecture=how_raft_works&lang=de');
  await expect(page.locator('.lecture-card h1')).toHaveText(
    isTranslated('de', 'stories') ? 'Wie Raft funktioniert' : /Raft/,
  );
  const [tab] = await Promise.all([page.context().waitForEvent('page'), page.keyboard.press('Shift+E')]);
  await expect(tab.locator('html')).toHaveAttribute('data-front-page');
  await expect(tab.locator('html')).toHaveAttribute('lang', 'de');
});

test("a user's own story asks the audience, and the next step shows the answer", async ({ page }) => {
  // No shipped story has this question.
  const story = (await readFile('www/scenarios/one_server.toml', 'utf8')).replace('read x now?', 'get x now?');
  await page.route('**/scenarios/mine.toml', (route) => route.fulfill({ body: story }));
  await page.route('**/lectures/mine.toml', (route) => route.fulfill({ body: '[[part]]\nscenario = "mine"' }));
  await openPage(page, '?view=stage&lecture=mine');
  const presenter = await openPresenter(page);
  await page.keyboard.press('PageDown');
  await expect(sentence(page)).toContainText('One server, n1');
  await stepScene(page);
  await stepScene(page);
  // The presenter knows the answer before the audience.
  await expect(presenter.locator('.presenter-question')).toHaveText(
    /Can a client get x now\?\s*Right answer: No\s+The only copy of x/,
  );

  await page.keyboard.press('Shift+A');
  for (const each of [page, presenter]) {
    await expect(sentence(each)).toHaveText(/Can a client get x now\?\s*Yes\s*No\s*$/);
    await expect(sentence(each).locator('.right')).toHaveCount(0);
  }
  const letters = await sentence(page).evaluate((element) => parseFloat(getComputedStyle(element).fontSize));
  expect(letters / 800).toBeGreaterThan(0.04);
  await expectAccessible(page, { include: '.stage-page' });
  await presenter.keyboard.press('PageDown');
  for (const each of [page, presenter]) {
    await expect(sentence(each).locator('.right')).toHaveText('No');
    await expect(sentence(each)).toContainText('The only copy of x');
  }
  await page.keyboard.press('PageDown');
  for (const each of [page, presenter]) await expect(sentence(each)).toContainText('A client that wants to read x');
});

const OWN_QUESTIONS = `[[part]]
scenario = "election"
[[part.question]]
scene = 1
text = "How many <b>votes</b>?"
choices = ["Two", "Three"]
right = "B"
why = "A majority."
[[part.question]]
scene = 1
text = "Who may vote?"
choices = ["n1", "n2", "c1"]
right = ["A", "B"]`;

test('the audience votes twice on a question of the lecturer, and a reload keeps counts and clock', async ({
  page,
}) => {
  await page.route('**/lectures/mine.toml', (route) => route.fulfill({ body: OWN_QUESTIONS }));
  await page.addInitScript(() => (navigator.wakeLock.request = async (type) => (window.lock = type)));
  await openPage(page, '?view=stage&lecture=mine');
  expect(await page.evaluate(() => window.lock)).toBe('screen');
  const presenter = await openPresenter(page);
  const count = async (hands) => {
    for (const [letter, number] of Object.entries(hands))
      await presenter.getByLabel(letter, { exact: true }).fill(number);
  };
  await page.keyboard.press('PageDown');
  await expect(page.locator('.lecture-part')).toHaveText('Part 1 of 1');
  await stepScene(page);
  await expect(sentence(page)).toHaveText(/How many <b>votes<\/b>\?\s*A Two\s*B Three\s*$/);
  await expect(page.locator('.lecture-part')).toHaveText('');
  await count({ A: '120', B: '80' });
  await expect(presenter.locator('.presenter .poll-vote b')).toHaveText(['120', '✓ 80']);
  await expect(sentence(page).locator('.poll-vote')).toHaveCount(0);
  await presenter.getByRole('button', { name: 'Discuss, and vote again' }).click();
  await expect(sentence(page)).toHaveText(/A Two\s*B Three\s*Discuss it with your neighbors/);
  await count({ A: '30', B: '170' });
  await presenter.keyboard.press('Enter');
  await expect(sentence(page).locator('.poll-vote b')).toHaveText(['120', '30', '80', '170']);
  await expectAccessible(presenter, { include: '.presenter' });

  await presenter.clock.setFixedTime(Date.now() + 600_000);
  await page.close();
  await presenter.keyboard.press('PageDown');
  await expect(sentence(presenter).locator('.poll-answer')).toHaveText(/Right answer: B\s+A majority\./);
  const opened = presenter.context().waitForEvent('page');
  await presenter.keyboard.press('Shift+P');
  const projector = await opened;
  await expect(sentence(projector).locator('.poll-vote b')).toHaveText(['120', '30', '80', '✓ 170']);
  await presenter.reload();
  await expect(presenter.locator('.presenter-clock button')).toHaveText(/^1[01]:/);
  await stepScene(projector, 'PageUp');
  await expect(sentence(projector).locator('.poll-vote b')).toHaveText(['120', '30', '80', '170']);
  await stepScene(projector);
  await stepScene(projector);
  await expect(sentence(projector)).toContainText('Who may vote?');
  await stepScene(projector);
  await expect(sentence(projector)).toContainText('Right answer: A, B');
  await projector.keyboard.press('Escape');
  await expect(sentence(projector)).toContainText('Five servers');
  await projector.keyboard.press('Shift+A');
  await expect(sentence(projector)).toContainText('Who may vote?');
  await projector.keyboard.press('n');
  await expect(sentence(projector)).toContainText('n1 is the first');
  await projector.keyboard.press('?');
  await projector.getByRole('menuitem', { name: /^Go to a part/ }).click();
  await projector.getByRole('menuitem', { name: 'Title page' }).click();
  await expect(card(projector)).toBeVisible();
});

test('verdicts and the title wait for the answer in both windows, also after Back and a reload', async ({ page }) => {
  const body = '[[part]]\nscenario = "election"\ntitle = "A title that is long enough for two lines of the bar"';
  await page.route('**/lectures/mine.toml', (route) => route.fulfill({ body }));
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, '?view=stage&lecture=mine');
  const presenter = await openPresenter(page);
  const title = page.locator('.lecture-part');
  const expectRole = async (name) => {
    for (const each of [page, presenter])
      await expect(each.locator('.stage').getByRole('button', { name })).toBeVisible();
  };
  const withoutRole = /^n1, term 1/;
  const withRole = /^n1, candidate/;
  await page.keyboard.press('PageDown');
  await expect(sentence(page)).toContainText('Five servers');
  await stepScene(page);
  await expectRole(withRole);
  await expect(title).toHaveText('Part 1 of 1');
  await stepScene(page);
  await expectRole(withoutRole);
  await page.reload();
  await expectRole(withoutRole);

  await page.keyboard.press('Shift+A');
  await expect(sentence(page)).toContainText('Does n1 lead now?');
  await page.keyboard.press('PageDown');
  await expectRole(withRole);
  await page.keyboard.press('PageUp');
  await expectRole(withoutRole);
  await page.keyboard.press('PageDown');
  await expectRole(withRole);
  await page.keyboard.press('Escape');
  await expect(title).toContainText('A title');
  await expectRole(withRole);

  // Beside a panel, the title keeps clear of the controls that stay.
  await page.getByRole('button', { name: 'Why?' }).click();
  await expect(title).toBeVisible();
  const { x, width } = await title.boundingBox();
  expect(x + width).toBeLessThan((await page.locator('.bar-time').boundingBox()).x);
});

test('a slide is written in the editor, fits the projector, and asks its question', async ({ page }) => {
  await openPage(page, '?show=lecture-editor');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Add a slide').selectOption({ index: 1 });
  await dialog.getByRole('button', { name: 'Add the slide' }).click();
  await page.keyboard.type('Terms');
  const part = dialog.locator('details[open]');
  await part.getByLabel('Text of this slide').fill(`<b>One</b> \`leader\`\n${'- A bullet\n'.repeat(11)}`);
  await page.keyboard.press('Tab');
  await part.getByLabel('Diagram').selectOption('majorities');
  await part.getByLabel('Note for you').fill('Slowly.');
  await part.getByRole('button', { name: 'Add the question' }).click();
  await part.getByRole('checkbox', { name: 'A is right' }).check();
  await expectAccessible(page, { include: 'dialog[open]' });
  await dialog.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(card(page)).toBeVisible();

  const presenter = await openPresenter(page);
  await page.keyboard.press('PageDown');
  const slide = page.locator('.slide');
  await expect(slide.locator('h2, p, code')).toHaveText(['Terms', '<b>One</b> leader', 'leader']);
  await expect(slide.locator('.slide-lines li').last()).toBeInViewport({ ratio: 1 });
  await expect(slide.getByRole('figure', { name: 'The overlapping majorities' })).toBeInViewport({ ratio: 1 });
  await expect(presenter.locator('.presenter-notes')).toHaveText('Slowly.');
  await expectAccessible(page, { include: '.stage-page' });
  await presenter.keyboard.press('PageDown');
  await expect(sentence(page)).toContainText('Can two servers lead in the same term?');
  await expect(slide).toBeHidden();
  await page.keyboard.press('PageUp');
  await expect(slide).toBeVisible();
  await page.keyboard.press('n');
  await expect(sentence(page)).toContainText('One server, n1');
  await expect(presenter.locator('.slide')).toHaveCount(0);
});

test('a story shows the answer on its nodes while the next scene plays', async ({ page }) => {
  await openPage(page, '?view=stage&story=election_restriction&scene=4');
  await page.getByRole('button', { name: 'Why?' }).click();
  const giveaways = [page.locator('.stage-side'), page.locator('.site-header[lang=en] h1')];
  for (const each of giveaways) await expect(each).toBeVisible();
  await page.keyboard.press('Shift+A');
  await expect(sentence(page)).toHaveText(/Which servers will vote for n3\?/);
  for (const each of giveaways) await expect(each).toBeHidden();
  await expect(page.locator('.tick')).toHaveCount(3);
  const readHidden = () => page.evaluate(() => window.raftPlayground.stage.hidden);
  expect(await readHidden()).toBe('verdicts');
  await page.keyboard.press('PageDown');
  await expect(sentence(page)).toContainText('n2 refuses');
  await expect.poll(readHidden).toBe('nothing');
  await expect(page.locator('.tick.right')).toHaveCount(1);
  for (const each of giveaways) await expect(each).toBeVisible();
  await stepScene(page);
  await expect(sentence(page)).toContainText('n2 tries next');
});

test('a lecture can be prepared, and opens from its link', async ({ page, context }) => {
  await openPage(page, '?show=lecture-editor');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Title', { exact: true }).fill('My lecture');
  const remove = dialog.getByRole('button', { name: /^Remove/ });
  while ((await remove.count()) > 1) await remove.last().click();
  await dialog.locator('summary').click();
  await dialog.getByLabel('Sentence 2').fill('My own sentence.');
  await dialog.getByRole('checkbox').first().uncheck();
  await dialog.getByLabel('Which question').selectOption({ index: 1 });
  await dialog.getByRole('button', { name: 'Add the question' }).click();
  await expect(dialog.getByRole('textbox', { name: 'Question 1' })).toBeFocused();
  const question = await dialog.getByRole('textbox', { name: 'Question 1' }).inputValue();
  await dialog.getByLabel('Choice A', { exact: true }).fill('My own choice');
  await page.keyboard.press('Tab');
  await dialog.getByLabel('When to ask').selectOption('2');
  await expectAccessible(page, { include: 'dialog[open]' });
  await dialog.getByLabel('New lecture').selectOption('in_practice');
  await dialog.getByRole('button', { name: 'Create' }).click();
  await dialog.getByText('Other drafts (1)').click();
  await dialog.getByRole('button', { name: 'My lecture, 1 part', exact: true }).click();
  await expect(remove).toHaveCount(1);
  await context.grantPermissions(['clipboard-read', 'clipboard-write']).catch(() => {});
  await dialog.getByRole('button', { name: 'Copy a link' }).click();
  await expect(dialog.getByRole('status')).toHaveText('Copied.');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const other = await context.newPage();
  await other.goto(link);
  await waitUntilReady(other);
  await expect(card(other)).toContainText('My lecture');
  await other.keyboard.press('PageDown');
  await expect(sentence(other)).toHaveText(/My own sentence\./);
  await stepScene(other);
  for (const text of [question, 'A My own choice']) await expect(sentence(other)).toContainText(text);
  // Another lecture takes the place of this one.
  await chooseInBar(other, 'Prepare a lecture');
  await other.getByLabel('Title', { exact: true }).fill('Another one');
  await other.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click();
  await expect(card(other)).toHaveCount(1);
  await expect(card(other)).toContainText('Another one');
});

test('a blank lecture is saved only once it has a part and its question has a correct choice', async ({ page }) => {
  await openPage(page, '?show=lecture-editor');
  const dialog = page.getByRole('dialog');
  const button = (name) => dialog.getByRole('button', { name, exact: true });
  await button('Create').click();
  await button('Start').click();
  await expect(dialog.getByRole('status')).toContainText('Add a story or a slide first.');
  await button('Add the slide').click();
  await button('Add the question').click();

  await openPage(page, '?show=lecture-editor');
  for (const name of ['Start', 'Save as a file', 'Copy a link']) {
    await button(name).click();
    await expect(dialog.getByRole('checkbox', { name: 'A is right' })).toBeFocused();
    await expect(dialog.getByRole('status')).toContainText('Question 1 in part 1 has no correct choice.');
  }
  await dialog.getByRole('checkbox', { name: 'B is right' }).check();
  await expect(dialog.getByText('Save a file to keep this draft.')).toBeInViewport();
  const [download] = await Promise.all([page.waitForEvent('download'), button('Save as a file').click()]);
  expect(await readFile(await download.path(), 'utf8')).toContain('right = ["B"]');
});

test(
  'the editor shows its actions and whole notes, however long the lecture is',
  { tag: '@firefox' },
  async ({ page }) => {
    const body = `[[part]]\nslide = "Text"\nnote = "${'Ask the class first. '.repeat(34)}"\n`.repeat(45);
    await page.addInitScript((text) => localStorage.setItem('raft-playground.lecture', text), body);
    await openPage(page, '?show=lecture-editor');
    const dialog = page.getByRole('dialog');
    await dialog.locator('summary').first().click();
    const note = dialog.getByLabel('Note for you').first();
    for (const size of [
      { width: 1280, height: 720 },
      { width: 360, height: 640 },
    ]) {
      await page.setViewportSize(size);
      for (const name of ['Start', 'Save as a file']) {
        await expect(dialog.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
      }
      await note.press('Enter');
      expect(await note.evaluate((field) => field.scrollHeight - field.clientHeight)).toBeLessThanOrEqual(1);
    }
  },
);

test('a lecture from before the inserted scenes shows what it showed, also after the editor has saved it', async ({
  page,
}) => {
  const old = `[[part]]
scenario = "figure_8_overwritten"
skip = [1, 2, 3, 4]
say = { 5 = "Five.", 6 = "Six.", 7 = "Seven." }
note = { 6 = "My note." }`;
  await page.route('**/lectures/mine.toml', (route) => route.fulfill({ body: old }));
  await openPage(page, '?view=stage&lecture=mine');
  const presenter = await openPresenter(page);
  const expectOldScenes = async () => {
    await page.keyboard.press('PageDown');
    await expect(sentence(page)).toContainText('Five.');
    await expect(presenter.locator('.presenter-next')).toHaveText('Six.');
    await stepScene(page);
    for (const each of [page, presenter]) await expect(sentence(each)).toContainText('Six.');
    await expect(presenter.locator('.presenter-notes')).toHaveText('My note.');
    await expect(presenter.locator('.presenter-next')).toHaveText('Seven.');
  };
  await expectOldScenes();

  const dialog = page.getByRole('dialog');
  await chooseInBar(page, 'Prepare a lecture');
  await expect(dialog.getByRole('button', { name: /^Remove/ })).toHaveCount(1);
  await dialog.getByLabel('Title', { exact: true }).fill('Saved again');
  await dialog.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(card(page)).toContainText('Saved again');
  await expectOldScenes();
});
