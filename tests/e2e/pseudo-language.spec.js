// Finds text that bypasses the catalogs. In the pseudo-language of pseudo-site.js, every message has Greek letters, so
// a Latin word has come another way. Move it to a catalog, or give latin-text.js the reason why it stays.

import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { staticServer } from '../../tools/shared/serve.mjs';
import { copyProject } from '../../www/test/project-copy.js';
import { test as base, expect } from './fixtures.js';
import { findLatinText } from './latin-text.js';
import { openDocument, openPage, press, runFor, waitForSceneEnd, waitFrames, waitUntilReady } from './page.js';
import { TAG, buildPseudoSite, pseudo } from './pseudo-site.js';

const test = base.extend({
  site: [
    // eslint-disable-next-line no-empty-pattern -- Playwright reads what a fixture needs from this pattern.
    async ({}, use) => {
      const root = copyProject();
      const server = staticServer(join(root, 'dist'));
      try {
        await buildPseudoSite(root);
        await once(server.listen(0, '127.0.0.1'), 'listening');
        await use(`http://127.0.0.1:${server.address().port}/`);
      } finally {
        server.close();
        rmSync(root, { recursive: true });
      }
    },
    { scope: 'worker' },
  ],
  baseURL: ({ site }, use) => use(site),
  /** Reads a page. The test fails at its end, so that it lists all that it has found. */
  read: async ({ page }, use) => {
    const found = new Set();
    await use(async (shown = page) => {
      await waitFrames(shown, 2);
      for (const line of await findLatinText(shown)) found.add(line);
    });
    expect([...found].join('\n'), 'Latin words | where | the whole text').toBe('');
  },
});

// In any other mode, each failure would build the site again.
test.describe.configure({ mode: 'serial' });
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const open = (page, query) => openPage(page, `?lang=${TAG}&${query}`);
const control = (parent, role, english) => parent.getByRole(role, { name: pseudo(english), exact: true });
const click = (parent, english) => control(parent, 'button', english).click();
const shown = (page, selector) => page.locator(`${selector}:visible`).first().waitFor();
const barButton = (page, name) => page.locator(`.action-bar:visible [data-do="${name}"]`);

/** Opens the Lab at the same moment on any computer. */
async function openLab(page, query) {
  await open(page, `speed=1/1000&traffic=on&${query}`);
  await page.evaluate(() => window.raftPlayground.player.travel((session) => session.seekTime(800_000)));
}

/** Reads the menu or dialog that is about to open, and closes it. */
async function readPopup(page, read, selector = 'dialog[open]') {
  await shown(page, selector);
  await read();
  await page.keyboard.press('Escape');
  await expect(page.locator(`${selector}:visible`)).toHaveCount(0);
}

/** Reads a menu, and chooses an entry. */
async function choose(page, read, menu, entry) {
  await click(page, menu);
  await shown(page, '[role=menu]');
  await read();
  await control(page, 'menuitem', entry).click();
}

async function readDialogs(page, read, keys) {
  for (const key of keys) {
    // A focused control would take the key.
    await page.evaluate(() => document.activeElement.blur());
    await page.keyboard.press(key);
    await readPopup(page, read);
  }
}

/** Reads each tab of the Lab, with all its sections unfolded. */
async function readTabs(page, read) {
  await shown(page, '[role=tab]');
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click();
    const sections = page.locator('.section:visible');
    await sections.evaluateAll((all) => all.forEach((section) => (section.open = true)));
    await expect(sections.filter({ hasNot: page.locator('.section-body > *') })).toHaveCount(0);
    await expect(page.locator('.explanation.is-pending:visible')).toHaveCount(0);
    await expect(page.getByText(pseudo('Checking the history')).filter({ visible: true })).toHaveCount(0);
    await read();
  }
}

test('the front page, its menus and its dialogs', async ({ page, read }) => {
  await open(page, '');
  await read();
  for (const action of ['write', 'crash', 'split']) {
    await barButton(page, action).click();
    await read();
  }
  for (const [menu, entry] of [
    ['More', 'Language…'],
    ['More', 'Write, read or delete a key…'],
    ['Share', 'Embed or save the picture…'],
  ]) {
    await choose(page, read, menu, entry);
    await readPopup(page, read);
  }
  await readDialogs(page, read, ['?', 'q', 'e']);
});

test('stories, a question and a task', async ({ page, read }) => {
  for (const story of [
    'log_repair&scene=4',
    'install_snapshot&scene=100',
    'joint_election&scene=3',
    'ack_after_flush&scene=5',
  ]) {
    await open(page, `view=stage&story=${story}`);
    await waitForSceneEnd(page);
    await read();
  }
  await page.locator('.stage').getByRole('button', { name: /^n1,/ }).click({ button: 'right' });
  await readPopup(page, read, '[role=menu]');
  await readDialogs(page, read, ['g', '/']);
  await choose(page, read, 'More', 'Type logs…');
  await readPopup(page, read);

  await open(page, 'view=stage&story=ack_after_flush');
  await shown(page, '.answer-line');
  await read();

  await open(page, 'view=stage&story=election&scene=3&questions');
  await barButton(page, 'next').click();
  await shown(page, '.quiz');
  await read();
  await click(page.locator('.quiz'), 'Yes');
  await click(page, 'Check');
  await shown(page, '.verdict');
  await read();

  await open(page, 'view=stage&story=task_figure_8');
  await click(page, 'Hint');
  await read();
});

test('the diagram, Why? and the rules', async ({ page, read }) => {
  await open(page, 'view=stage&story=figure_8_overwritten&scene=4');
  await click(page, 'Why?');
  await shown(page, '.explanation:not(.is-pending) .reasons li');
  await read();
  await click(page, 'Rules');
  await shown(page, '.rules [aria-current="step"]');
  await read();
  await choose(page, read, 'More', 'Show the diagram');
  await shown(page, '.diagram-sentence');
  await read();
});

for (const protocol of ['raft', 'multi_paxos']) {
  test(`every panel of the Lab for ${protocol}`, async ({ page, read }) => {
    await openLab(page, `protocol=${protocol}`);
    await press(page, '2', 'x');
    await runFor(page, 500);
    await press(page, '1', 'Enter');
    await readPopup(page, read, '[role=menu]');
    await readTabs(page, read);
    await click(page, 'Diagram');
    await shown(page, '.diagram-sentence');
    await read();
  });
}

test('the dialogs of the Lab, and a second branch', async ({ page, read }) => {
  await openLab(page, '');
  await press(page, 'Shift+ArrowLeft', 'r');
  await readDialogs(page, read, ['y', 'g', '?']);

  // Leaving a page saves its run. With a second one, the user has to choose.
  await openLab(page, 'seed=2');
  await press(page, 'r');
  await open(page, 'show=sessions');
  await readPopup(page, read);
});

test('the other protocols, compared', async ({ page, read }) => {
  for (const query of ['protocol=viewstamped&beside=two_phase_commit', 'protocol=eventual&beside=single_server']) {
    await openLab(page, query);
    await shown(page, '.column-title');
    await readTabs(page, read);
  }
});

test('Break it, with a found run', async ({ page, read }) => {
  // On a slow computer a recorded run would come first. Its request stays open, so it never does.
  await page.route('**/scenarios/bug/*', () => {});
  await open(page, 'view=break');
  const rule = control(page, 'switch', 'Vote only for an up-to-date log');
  await rule.waitFor();
  await read();
  await rule.uncheck();
  await expect(control(page, 'region', 'Search')).toContainText(pseudo('Shrunk from'));
  await page.locator('.scene-track > *').last().click();
  await shown(page, '.broken-guarantee');
  await read();
});

test('a lecture, with its presenter, its handout and its editor', async ({ page, context, read }) => {
  await open(page, 'view=stage&lecture=ten_minutes');
  await click(page, 'Print a handout…');
  await readPopup(page, read);
  await page.evaluate(() => document.activeElement.blur());
  const [presenter] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('Shift+P')]);
  await waitUntilReady(presenter);
  await shown(presenter, '.lecture-card');
  await read(presenter);
  await presenter.keyboard.press('PageDown');
  await shown(presenter, '.presenter-next');
  await read(presenter);
  await presenter.close();

  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.locator('.handout-legend').waitFor({ state: 'attached' });
  await read();

  await open(page, 'show=lecture-editor');
  await control(page, 'combobox', 'Add a slide').selectOption({ index: 1 });
  await click(page, 'Add the slide');
  await read();
});

test('the recorder', async ({ page, read }) => {
  await open(page, 'view=stage&record');
  const recorder = page.locator('.recorder');
  await click(recorder, 'Write');
  await expect(page.locator('.card')).toHaveCount(2);
  await read();
  await click(recorder, 'Add a question');
  await shown(page, '[type=radio]');
  await read();
  await page.keyboard.press('Escape');
  await click(recorder, 'Done');
  await control(page, 'button', 'Copy the link').waitFor();
  await read();
});

test('a load error', async ({ page, read, pageErrors }) => {
  pageErrors.allow(/Failed to load resource/);
  await page.route('**/late.css', (route) => route.abort());
  await open(page, 'story=election');
  await shown(page, '.load-error');
  await read();
});

test('Stories, Teach, the course and its practice', async ({ page, read }) => {
  for (const place of ['stories', 'teach', 'learn']) {
    await page.goto(`/${place}/${TAG}/`);
    await read();
  }
  await page.goto(`/learn/${TAG}/practice.html?kind=who-can-win&level=2&seed=7`);
  await page.getByRole('checkbox', { name: 'n1' }).check();
  await click(page, 'Check');
  await read();
});

test('embedded figures', async ({ page, read }) => {
  await openDocument(
    page,
    `<raft-playground lang="${TAG}" scenario="election" scene="2"></raft-playground>
    <raft-playground lang="${TAG}" nodes="3" speed="1/1000" panels="log,clients"></raft-playground>`,
  );
  await shown(page, '.sentence');
  await page.locator('raft-playground').last().scrollIntoViewIfNeeded();
  await shown(page, '.lab-bar');
  // The rest of the document is its author's.
  await page.evaluate(() => {
    document.documentElement.lang = document.title = '';
    document.querySelector('h1').remove();
  });
  await read();
});
