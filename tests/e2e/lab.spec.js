// The frame of the Lab: its tabs and sections, its pictures, and what the address says about them.

import { expect, expectAccessible, test } from './fixtures.js';
import {
  button,
  chooseInBar,
  findInRing,
  openDocument,
  openPage,
  openPaused,
  openSection,
  openTab,
  press,
  readSession,
  readView,
  sendRequest,
  timeline,
  waitFrames,
} from './page.js';

/** For each name in `panels`, something that only its content has. */
const CONTENTS = {
  header: 'select[name="protocol"]',
  timeline: '.track',
  log: 'table.logs',
  inspector: 'text=Select a server',
  events: 'ol.events',
  diagram: '.diagram-figure',
  script: 'text=This run has no script',
  clients: 'input[name="request"]',
  history: 'text=No client has sent a request',
  network: 'input[name="latency"]',
  'figure-2': '.rules',
  rules: '.option-groups',
  bugs: '.panel-bugs > *',
  checks: '.guarantees',
  find: '.panel-find > *',
  stores: 'table.servers',
  plots: '.plot',
  legend: '.legend-basics',
};

const visiblePlay = (page, name) => button(page.locator('.action-bar:visible'), name);

/** The step on screen, that of the session, and the last one that has been simulated. */
const readPosition = (page) =>
  page.evaluate(() => {
    const { stage, session } = window.raftPlayground;
    const { steps, timeline } = session.view;
    return { shown: stage.isVisible ? stage.frame?.step : steps, steps, end: timeline.end_steps };
  });

test('each name in `panels` shows its content, and no other', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?panels=legend,checks');
  await expect(page.locator('.section[open] > summary')).toHaveText(['Guarantees', 'Legend']);
  // The element has the same Lab, and changes its panels without loading again.
  await openDocument(page, '<raft-playground view="lab"></raft-playground>');
  for (const [name, content] of Object.entries(CONTENTS)) {
    await page.locator('raft-playground').evaluate((element, panels) => element.setAttribute('panels', panels), name);
    await expect(page.locator(content).first(), name).toBeVisible();
    const sections = { timeline: 0, inspector: 2, rules: 2 }[name] ?? 1;
    await expect(page.locator('.section'), name).toHaveCount(sections);
  }
});

test('while a scene moves in Columns, the panels and the timeline are at the step of the picture', async ({ page }) => {
  await openPaused(page, '', 0);
  await button(page, 'Columns').click();
  await expect(page.locator('.stage-page .role', { hasText: 'follower' })).toHaveCount(5);
  await page.evaluate(() => (window.raftPlayground.stage.speed = 0.001));
  await visiblePlay(page, 'Play').click();
  await expect(visiblePlay(page, 'Pause')).toBeVisible();
  await waitFrames(page, 10);
  const { shown, steps, end } = await readPosition(page);
  expect(steps).toBe(shown);
  expect(end, 'the whole election is simulated').toBeGreaterThan(steps);
  await expect(page.locator('table.servers')).not.toContainText('leader');
  await expect(page.locator('.timeline .mark')).toHaveCount(0);
  await expect(page.getByText('In the past')).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(page.locator('table.servers')).toContainText('leader');
  await expect(page.locator('.timeline .mark.leader')).toHaveCount(1);
});

test('all pictures and the stage share one step, one pause and one sentence', async ({ page }) => {
  await openPaused(page, 'seed=1&tab=events');
  const sentence = 'A majority votes for n5, so it leads term 1.';
  const switchTo = (name) => (name === 'other view' ? press(page, 'Escape', 'w') : button(page, name).click());
  const tour = [
    'Columns',
    'Diagram',
    'Ring',
    'other view',
    'other view',
    'Columns',
    'other view',
    'other view',
    'Ring',
  ];
  const expectState = async (label, step, where) => {
    await expect(visiblePlay(page, label), where).toBeVisible();
    await expect.poll(() => readPosition(page), where).toMatchObject({ shown: step, steps: step });
  };

  await switchTo('Columns');
  await expectState('Play', await readView(page, 'steps'), 'at the end');
  await page.locator('.events li', { hasText: sentence }).click();
  await expect(page.locator('.events li', { hasText: 'commits' })).toHaveCount(0);
  const elected = await readView(page, 'steps');
  await expectState('Play', elected, 'after a click on an event');
  await expect(page.locator('.sentence')).toContainText(sentence);
  await switchTo('Ring');
  await expect(page.locator('.lab .caption')).toContainText(sentence);
  for (const name of tour) {
    await switchTo(name);
    await expectState('Play', elected, `paused, in ${name}`);
  }
  await press(page, '<');
  await expectState('Play', elected - 1, 'one event back');

  // So slowly that no step follows.
  await page.evaluate(() => {
    const { stage, player } = window.raftPlayground;
    stage.speed = 1e-6;
    player.clock.tick = () => player.clock.now;
  });
  await visiblePlay(page, 'Play').click();
  for (const name of tour) {
    await switchTo(name);
    await expectState('Pause', elected - 1, `playing, in ${name}`);
  }
});

test('the address keeps tab and picture without a new entry, and keys lead to their sections', async ({ page }) => {
  await openPaused(page);
  await expect(page.getByRole('tab')).toHaveText(['State', 'Events', 'Clients', 'Setup', 'Why?']);
  await expect(page.locator('.panel-find, .panel-legend')).toHaveCount(0);
  const entries = await page.evaluate(() => history.length);
  for (const [key, section] of Object.entries({ c: 'clients', p: 'network', k: 'rules', j: 'members', i: 'header' })) {
    await press(page, 'Escape', key);
    await expect(page.locator(`.panel-${section} :focus`), key).toBeVisible();
  }
  await expect(page.getByLabel('Compare with')).toBeFocused();
  await button(page, 'Diagram').click();
  await expect(page).toHaveURL(/tab=setup.*picture=diagram/);
  expect(await page.evaluate(() => history.length)).toBe(entries);
  await page.reload();
  await expect(page.locator('.diagram-figure')).toBeVisible();
  await expect(page.locator('summary', { hasText: 'Members' })).toContainText('5 voters');
});

test('keys and the way from Break it keep the columns, and a comparison asks for the ring', async ({ page }) => {
  const lab = page.locator('.lab');
  await openPage(page, '?view=break&protocol=multi_paxos');
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await expect(lab).toHaveAttribute('data-picture', 'columns');
  await expect(page).toHaveURL(/picture=columns/);
  await page.reload();
  await expect(lab).toHaveAttribute('data-picture', 'columns');

  await openPage(page, '?view=lab');
  await press(page, '1', 'Escape');
  for (const key of ['c', 'p', 'k', 'j']) {
    await press(page, key);
    // A section loads before it takes the focus, and would then get the next key as text.
    await page.locator('.section :focus').blur();
  }
  await press(page, 'i');
  await expect(button(page, 'Compare protocols in the Ring')).toBeFocused();
  await expect(lab).toHaveAttribute('data-picture', 'columns');
  await page.keyboard.press('Enter');
  await expect(lab).toHaveAttribute('data-picture', 'ring');
  await expect(page.getByLabel('Compare with')).toBeFocused();
});

test('an address with a comparison opens the ring, whichever picture it names', async ({ page }) => {
  await openPage(page, '?beside=single_server&picture=columns');
  await expect(page.locator('.column-title')).toHaveCount(2);
  await expect(page.locator('.lab')).toHaveAttribute('data-picture', 'ring');
});

test('columns, ring and panels show one run, which the bar changes and undoes in both', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page);
  const bar = page.locator('.action-bar:visible');
  const row = page.locator('.servers tbody tr').last();
  await bar.locator('[data-do="crash"]').click();
  await expect(findInRing(page, /^n5, crashed/)).toBeVisible();
  await button(page, 'Columns').click();
  await expect(page.locator('.stage').getByRole('button', { name: /^n5, crashed/ })).toBeVisible();
  await expect(row).toContainText('crashed');
  await expectAccessible(page);
  await button(bar, 'Undo').click();
  await expect(page.locator('.stage').getByRole('button', { name: /^n5, leader/ })).toBeVisible();
  await expect(row).toContainText('leader');
  await chooseInBar(page, 'Redo');
  await expect(row).toContainText('crashed');
  await timeline(page).press('Home');
  await expect(page.locator('.stage').getByRole('button', { name: /^n5, follower/ })).toBeVisible();
  await button(page, 'Ring').click();
  await expect(timeline(page)).toBeVisible();
  await expect(bar).toContainText(`event ${await readView(page, 'steps')}`);
  await findInRing(page, /^n4,/).click();
  await expect(page.getByRole('menu', { name: 'n4 is a follower in term 0' })).toBeVisible();
  await page.keyboard.press('Escape');
  await findInRing(page, /^client 2/).click();
  await expect(page.getByRole('menu', { name: /^client 2/i })).toBeVisible();
});

test('a refused write names the store, and offers the one that overwrites', async ({ page }) => {
  await openPaused(page, 'protocol=single_server');
  await sendRequest(page, 'x=7');
  await expect(await openSection(page, 'Requests')).toContainText('This store refuses a write to a key that it has');
  await sendRequest(page, 'x=8');
  const refusal = page.locator('.refusal');
  await expect(refusal).toContainText('x=8 was refused');
  await refusal.getByRole('button').click();
  await expect.poll(async () => (await readSession(page, 'settings')).overwrite).toBe(true);
  for (const request of ['x=7', 'x=8']) await sendRequest(page, request);
  await expect(refusal).toBeHidden();
  await openTab(page, 'State');
  await expect(page.locator('.servers .store')).toHaveText('x=8');
});

test('the keyboard goes from the list of events to a step', async ({ page }) => {
  await openPaused(page, 'seed=1&tab=events');
  const rows = page.locator('.events li');
  await expect(rows.last()).toContainText('commit');
  const steps = await readView(page, 'steps');
  await page.getByRole('list', { name: 'Events' }).focus();
  await press(page, 'ArrowUp');
  await expect(rows.last().getByRole('button')).toBeFocused();
  const count = await rows.count();
  for (let i = 1; i < count; i++) await press(page, 'ArrowUp');
  await press(page, 'Enter');
  await expect.poll(() => readView(page, 'steps')).toBeLessThan(steps);
  await expect(rows.filter({ hasText: 'commit' })).toHaveCount(0);
  await expect(rows.first().getByRole('button')).toBeFocused();
  await expectAccessible(page, { include: '.panel-events' });
});
