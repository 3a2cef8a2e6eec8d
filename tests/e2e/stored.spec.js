// What earlier releases stored opens in the page, and what a newer one stored is refused with a sentence.

import { LECTURES } from '../../www/core/model/lectures.js';
import { currentName } from '../../www/teaching/course/progress.js';
import { releasedFiles } from '../../www/test/released-files.js';
import { expect, test } from './fixtures.js';
import { openPage, readSession, readView, stepScene, waitUntilReady } from './page.js';
import { isTranslated } from './translated.js';

async function store(page, values) {
  await page.goto('/learn/');
  await page.evaluate((all) => void Object.assign(localStorage, all), values);
}

const readStored = (page, name) => page.evaluate((key) => localStorage.getItem(key), `raft-playground.${name}`);

test('the last session survives the home page, and comes back whole after other work', async ({ page }) => {
  const { storage, meant } = JSON.parse(
    releasedFiles('storage.json').filter((file) => file.release === 'e15841b')[0].text,
  );
  await store(page, storage);
  await openPage(page, '?view=stage');
  await stepScene(page);
  // Leaving a page saves at once.
  await openPage(page, '?story=election&scene=100');
  expect(await readStored(page, 'work')).toBe(storage['raft-playground.work']);

  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await expect.poll(() => readStored(page, 'work')).toContain('crash n1');
  await openPage(page, '?show=sessions');
  await expect(page.getByRole('button', { name: 'Resume your last run' })).toContainText('crash n1');
  await page.getByRole('button', { name: 'what if n2 too' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect((await readView(page, 'timeline')).branches).toBe(2);
  expect(await readView(page, 'hash')).toBe(meant.session.hash);
});

for (const { release, text } of releasedFiles('tab.json')) {
  test(`a reload keeps the run in a tab of ${release}, and Undo takes back whole actions`, async ({ page }) => {
    const tab = JSON.parse(text);
    const readCluster = async () => ({
      hash: await readView(page, 'hash'),
      nodes: (await readView(page, 'nodes')).length,
      disconnected: (await readView(page, 'disconnected_clients')) ?? [],
    });
    // This page has no run of its own to save over the stored one.
    await page.goto('/learn/');
    await page.evaluate(({ address, state, storage }) => {
      Object.assign(sessionStorage, storage);
      history.replaceState(state, '', `/${address}`);
    }, tab);
    await page.reload();
    await waitUntilReady(page);
    await expect.poll(readCluster).toEqual(tab.afterReload);

    for (const expected of tab.afterEachUndo) {
      await page.getByRole('button', { name: 'Undo', exact: true }).click();
      await expect.poll(readCluster).toEqual(expected);
    }
  });
}

for (const { release, text } of releasedFiles('storage.json')) {
  const { storage, meant } = JSON.parse(text);
  for (const [lesson, questions] of Object.entries(meant.unfolded ?? {})) {
    test(`the lesson ${lesson} unfolds only what its reader had opened in ${release}`, async ({ page }) => {
      await store(page, storage);
      await page.goto(`/learn/${lesson}.html`);
      const openFolds = page.locator('.fold:not([hidden])');
      const readNames = () => openFolds.evaluateAll((folds) => folds.map(({ dataset }) => dataset.follows));
      await expect.poll(readNames).toEqual(questions.map((name) => currentName(lesson, name)).filter(Boolean));
    });
  }
}

for (const { release, path, text } of releasedFiles('recorded-story.toml', 'stored')) {
  test(`the recorder continues the story of ${release}, from the browser's storage and from its file`, async ({
    page,
  }) => {
    const button = (name) => page.getByRole('button', { name, exact: true }).last();
    // Only our own captions may change.
    const linesOf = (story) => story.split('\n').filter((line) => !/^(format|title|say) /.test(line));
    const { storage } = JSON.parse(releasedFiles('storage.json').find((file) => file.release === release).text);
    const { scenes } = JSON.parse(storage['raft-playground.story']);
    const expectStory = async () => {
      await expect(page.locator('.card')).toHaveCount(scenes.length);
      await button('Done').click();
      const file = await page.getByRole('textbox', { name: 'Story file', exact: true }).inputValue();
      expect(linesOf(file)).toEqual(linesOf(text));
      expect(file).toContain(scenes.find(({ caption }) => caption).caption.text);
    };
    await store(page, storage);
    await openPage(page, '?record');
    await expectStory();

    await page.goto('/learn/');
    await page.evaluate(() => [localStorage, sessionStorage].forEach((each) => each.clear()));
    await openPage(page, '?record');
    await button('New').click();
    await page.getByRole('dialog').locator('input[type=file]').setInputFiles(path);
    await expectStory();
  });
}

for (const { release, text } of releasedFiles('recorded-story-link.txt', 'stored')) {
  test(`a link to a story that was recorded with ${release} opens as it did`, async ({ page }) => {
    const { search, hash } = new URL(text);
    await openPage(page, search + hash);
    const opened = releasedFiles('opened.txt', 'stored').find((file) => file.release === release).text;
    expect(opened).toContain(`recorded-story-link.txt ${await readView(page, 'hash')}`);
  });
}

test('a link to a scene of each release shows this scene, also after a reload', async ({ page }) => {
  for (const { scene } of releasedFiles('links.json').map(({ text }) => JSON.parse(text))) {
    if (!scene) continue;
    await openPage(page, scene.link);
    const id = await page.evaluate(() => window.raftPlayground.stage.scenes.id);
    // www/test/link-targets.test.js checks what this scene shows.
    expect(id).toBe(new URLSearchParams(scene.link).get('scene'));
    const hash = await readView(page, 'hash');
    await page.reload();
    await waitUntilReady(page);
    expect(await readView(page, 'hash')).toBe(hash);
  }
});

const DIALOGS = { sessions: '.sessions-dialog', open: '.share-dialog', 'lecture-editor': '.lecture-dialog' };
const readSceneId = (page) => page.evaluate(() => window.raftPlayground?.stage.scenes?.id);
const readEventNumber = (page) => page.evaluate(() => window.raftPlayground?.stage.frame?.step);

/** What the page must show for each parameter of a URL. */
const EFFECTS = {
  view: (page, name) => expect(page.locator('html')).toHaveAttribute('data-view', name),
  picture: (page, name) => expect(page.locator('.lab')).toHaveAttribute('data-picture', name),
  tab: (page, name) => expect(page.getByRole('tab', { selected: true })).toHaveId(new RegExp(`-tab-${name}$`)),
  story: (page, name) => expect(page).toHaveTitle(new RegExp(name, 'i')),
  lecture: (page, name) => expect(page.locator('.lecture-card')).toContainText(LECTURES[name]),
  scene: (page, id) => expect.poll(() => readSceneId(page)).toBe(id),
  event: (page, number) => expect.poll(() => readEventNumber(page)).toBe(Number(number)),
  // It only says how to read the other parameters.
  format: () => {},
  bug: (page, name) => expect.poll(() => readSession(page, 'settings')).toMatchObject({ bug: name }),
  show: (page, name) => expect(page.locator(DIALOGS[name])).toBeVisible(),
  q: (page, query) => expect(page.getByRole('combobox', { name: 'Search' })).toHaveValue(query),
};

for (const { release, text } of releasedFiles('addresses.txt')) {
  test(`each parameter in the URLs of ${release} has its effect`, async ({ page }) => {
    for (const address of text.trim().split('\n')) {
      await page.goto(address);
      const { searchParams } = new URL(address, 'http://page/');
      for (const [name, value] of searchParams) await EFFECTS[name](page, value);
    }
  });
}

test('links, lectures and stored values of a newer version are refused', async ({ page }) => {
  await openPage(page, '?story=partition&format=2&scene=3&lang=de');
  const refusal = isTranslated('de', 'files') ? 'Dieser Link stammt von einer neueren Version' : /version/i;
  await expect(page.locator('.stage-message')).toContainText(refusal);
  await page.route('**/lectures/your_file.toml', (route) => route.fulfill({ body: 'format = 4\n' }));
  await openPage(page, '?lecture=your_file');
  await expect(page.locator('.stage-message')).toContainText('A newer version of this page wrote this lecture');

  const newer = '{"format":2}';
  await store(page, {
    'raft-playground.theme': newer,
    'raft-playground.lessons': newer,
    'raft-playground.draft.lecture.1': newer,
  });
  await openPage(page, '?view=stage');
  await expect(page.locator('.stage-message')).toContainText('Your settings were saved by a newer version');
  await openPage(page, '?show=lecture-editor');
  await expect(page.getByRole('alert')).toContainText('A newer version of this app has stored drafts');
  await page
    .getByRole('button', { name: /^Remove/ })
    .first()
    .click();
  expect(await readStored(page, 'draft.lecture.1')).toBe(newer);

  await page.goto('/learn/practice.html?format=2&kind=coexist');
  await expect(page.getByRole('alert')).toHaveText([
    /Your progress was saved by a newer/,
    /link was created by a newer/,
  ]);
});

test('a link to a scene of a scenario that was released without sentences opens the end of its script', async ({
  page,
}) => {
  // The first one has the scenes 0a to 0h today, and the second one has none.
  for (const [story, hash] of Object.entries({ duel: '12cddcebc2a1ea03', pre_vote: 'accc50e7331e87de' })) {
    await openPage(page, `?view=stage&story=${story}&format=1&scene=3`);
    expect(await readView(page, 'hash')).toBe(hash);
  }
});
