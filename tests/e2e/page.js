// What the end-to-end tests do with the page: helpers in the words of a user, and some that read the cluster's state.

import { expect } from './fixtures.js';
import { slowMo } from './slow.js';

/**
 * Waits until the cluster is visible. Playwright would look only twice a second, while the page paints in every frame.
 * A new window has no root element until its HTML begins to arrive.
 */
export const waitUntilReady = (page) =>
  page.waitForFunction(() => document.documentElement?.dataset.ready === 'true', undefined, { polling: 20 });

export async function openPage(page, query = '') {
  await page.goto(`/${query}`);
  await waitUntilReady(page);
  // A slow user looks first, and the cluster plays on.
  if (slowMo > 0) await page.waitForTimeout(6 * slowMo);
}

/** Opens a document of somebody else, which loads the element unless it brings its own script or frame. */
export async function openDocument(page, content, headers = {}) {
  const script = /<script|<iframe/.test(content) ? '' : '<script type="module" src="/raft-playground.js"></script>';
  const body = `<!doctype html><html lang="en"><meta charset="utf-8" /><title>Notes</title>
    <main><h1>Notes</h1>${content}</main>${script}`;
  await page.route('**/document.html', (route) => route.fulfill({ contentType: 'text/html', headers, body }));
  await page.goto('/document.html');
}

/** Collects the details of an event of the element. The returned function reads them. */
export async function listenTo(page, type) {
  const details = await page.evaluateHandle((name) => {
    const seen = [];
    document.addEventListener(name, ({ detail }) => seen.push(detail));
    return seen;
  }, type);
  return () => details.jsonValue();
}

/** Waits for some frames, because a change is visible in the next one. */
export const waitFrames = (page, count) =>
  page.evaluate(async (frames) => {
    for (let i = 0; i < frames; i += 1) await new Promise(requestAnimationFrame);
  }, count);

// ---------------------------------------------------------------------------------------------------- state

/** A field of the view, after the current travel has ended. */
export const readView = (page, field) =>
  page.evaluate(async (name) => {
    const { session } = window.raftPlayground;
    while (session.isTravelling) await new Promise((done) => setTimeout(done, 10));
    return session.view[name];
  }, field);

/** On a busy computer even a short travel takes time, and the page refuses steps meanwhile. */
export const waitForTravel = (page) => readView(page, 'steps');

/**
 * Waits until the scene on the stage has played to its end, and the session is there, too. Once a menu or a dialog has
 * held a scene, the session follows the picture, so what it says until then depends on the computer's speed.
 *
 * Asking for reduced motion is no substitute, because Playwright can't emulate that in Firefox.
 */
export const waitForSceneEnd = (page) =>
  page.waitForFunction(
    () => {
      const { stage } = window.raftPlayground;
      return !stage.isBusy && !stage.isMoving && !stage.playhead.isInsideScene;
    },
    undefined,
    { polling: 20 },
  );

/** Presses keys, and waits after each in case it travels in time. */
export async function press(page, ...keys) {
  for (const key of keys) {
    await page.keyboard.press(key);
    await waitForTravel(page);
  }
}

/** Goes to another scene. If the current one still moves, that takes two presses. */
export async function stepScene(page, key = 'PageDown') {
  const readScene = () => page.locator('.sentence').textContent();
  const before = await readScene();
  const settle = () => page.waitForFunction(() => !window.raftPlayground?.stage.isBusy, null, { polling: 20 });
  await expect.poll(() => page.keyboard.press(key).then(settle).then(readScene)).not.toBe(before);
}

/** Plays the script to its end, event by event. */
export const playScript = (page) =>
  page.evaluate(async () => {
    const { session, player } = window.raftPlayground;
    const { lines } = session.scenario;
    player.pause();
    while (session.isTravelling) await new Promise((done) => setTimeout(done, 10));
    for (let i = 0; i < 20_000 && session.scriptPosition.next < lines.length; i += 1) {
      if (session.scriptPosition.failed || (await player.nextEvent()) !== undefined) break;
    }
    return { ...session.scriptPosition, lineCount: lines.length };
  });

/** A field of the session. */
export const readSession = (page, field) => page.evaluate((name) => window.raftPlayground?.session[name], field);

/** The name of the current protocol. */
export const readProtocol = async (page) => (await readSession(page, 'vocabulary'))?.protocol;

/** What a node knows. */
export const readNode = async (page, id) => (await readView(page, 'nodes')).find((card) => card.id === id).node;

/** Two moments are equal if the same events have happened. */
export const readMoment = async (page) => [
  await readView(page, 'steps'),
  await readView(page, 'hash'),
  await readView(page, 'now'),
];

/** The running node that leads, if there is exactly one. */
export async function readLeader(page) {
  const leaders = (await readView(page, 'nodes')).filter((card) => card.up && card.node.mark === 'crown');
  return leaders.length === 1 ? leaders[0].id : undefined;
}

/** Lets virtual time pass at once. The cluster is paused afterwards. */
export const runFor = (page, millis = 500) =>
  page.evaluate((micros) => {
    const { player } = window.raftPlayground;
    return player.travel((session) => session.seekTime(player.now + micros));
  }, millis * 1000);

/**
 * Opens the Lab, paused at the same moment on any computer, and returns the leader. Most tests begin like this, because
 * painting a cluster that plays takes more than half a core. "Play" continues in real time.
 */
export async function openPaused(page, query = '', millis = 500) {
  await openPage(page, `?speed=1/1000${query && `&${query}`}`);
  await page.evaluate((now) => {
    const { player } = window.raftPlayground;
    player.clock.speed = 1;
    return player.travel((session) => session.seekTime(now));
  }, millis * 1000);
  await expect(playButton(page, 'Play')).toBeVisible();
  return readLeader(page);
}

/** Presses a key until a guarantee is broken. */
export const playUntilViolation = (page, property, key = 'ArrowRight') =>
  expect
    .poll(
      async () => {
        await page.keyboard.press(key);
        return readView(page, 'broken');
      },
      { intervals: [50] },
    )
    .toContain(property);

// --------------------------------------------------------------------------------------------------- parts of the page

/** A figure in the ring, by the start of its accessible name. */
export const findInRing = (page, name) => page.locator('.ring-host').getByRole('button', { name });

/** Opens the tab Setup, and returns its list of protocols. */
export const protocolSelect = async (page) =>
  (await openSection(page, 'Cluster')).getByRole('combobox', { name: 'Protocol' });

/** A button with exactly this name, in a page or in a part of it. */
export const button = (parent, name) => parent.getByRole('button', { name, exact: true });

export const barButton = (page, name) => page.locator(`.action-bar:visible [data-do="${name}"]`);

export const timeline = (page) => page.getByRole('slider', { name: 'Time in the run' });

/** The row of a client. */
export const clientRow = (page, client) =>
  page.getByRole('row').filter({ has: page.getByRole('rowheader', { name: client, exact: true }) });

/** The menu of a node also has a button "Pause". */
export const playButton = (page, name) => page.locator('.lab-bar').getByRole('button', { name, exact: true });

export const openTab = (page, name) => page.getByRole('tab', { name, exact: true }).click();

/** Opens the tab of a section of the Lab, and unfolds it. Returns its content, after that has loaded. */
export async function openSection(page, title) {
  const heading = page.locator('summary > h2', { hasText: new RegExp(`^${title}`) });
  const tabId = await page.locator('[role="tabpanel"]', { has: heading }).getAttribute('aria-labelledby');
  await page.locator(`#${tabId}`).click();
  const section = page.locator('.section', { has: heading });
  if ((await section.getAttribute('open')) === null) await heading.click();
  const content = section.locator('.section-body');
  await expect(content.locator('> *').first()).toBeAttached();
  return content;
}

/** Opens one tab after another, with all its sections unfolded. */
export async function forEachTab(page, check) {
  const names = await page.getByRole('tab').allInnerTexts();
  expect(names).toHaveLength(5);
  for (const name of names) {
    await openTab(page, name);
    const sections = page.locator('.section:visible');
    await sections.evaluateAll((all) => all.forEach((section) => (section.open = true)));
    await expect(sections.filter({ hasNot: page.locator('.section-body > *') })).toHaveCount(0);
    await check(name);
  }
}

/** Sends a request such as `x=1` with the form, and lets time pass for the answer. */
export async function sendRequest(page, request) {
  await openTab(page, 'Clients');
  await page.getByLabel('Request', { exact: true }).fill(request);
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await runFor(page, 200);
}

/** Opens the dialog "Share and open". */
export async function openShareDialog(page) {
  await page.keyboard.press('e');
  const dialog = page.getByRole('dialog', { name: 'Share and open' });
  await expect(dialog).toBeVisible();
  return dialog;
}

/** Types a scenario into the dialog, and opens it. */
export async function openScenarioText(page, text) {
  const dialog = await openShareDialog(page);
  await dialog.locator('[name="open"]').fill(text);
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  await expect(dialog).toBeHidden();
}

/** A link to the current moment. */
export async function copyLink(page) {
  const field = (await openShareDialog(page)).locator('[name="link"]');
  await expect(field).toHaveValue(/#v1\.|story=/);
  const link = await field.inputValue();
  await page.keyboard.press('Escape');
  return link;
}

/** Opens a shipped scenario in the ring of the Lab. */
export const openScenario = (page, name) => openPage(page, `?view=lab&picture=ring&story=${name}`);

/** Follows a link of the header, which a phone has in a menu. */
export async function goToPlace(page, name) {
  const header = page.locator('.site-header:visible');
  if (page.viewportSize().width < 800) await header.locator('summary').click();
  await header.getByRole('link', { name, exact: true }).click();
}

/** Chooses an entry of "More" in the action bar. */
export async function chooseInBar(page, name) {
  await page.locator('.action-bar:visible [data-do="more"]').click();
  await page.getByRole('menuitem', { name, exact: true }).click();
}

export async function openNodeMenu(page, id) {
  await findInRing(page, new RegExp(`^${id},`)).click({ button: 'right' });
  await expect(page.getByRole('menu')).toBeVisible();
}

export async function chooseInMenu(page, id, name) {
  await openNodeMenu(page, id);
  await page.getByRole('menuitem', { name, exact: true }).click();
  await expect(page.getByRole('menu')).toBeHidden();
}

/** The switch of a rule, in Break it or in the Lab. */
export const ruleSwitch = (page, name) => page.getByRole('switch', { name, exact: true });
