// Follows docs/experiments.md: presses whatever is in italics, and waits for each quoted caption.
//
// The experiments take turns among mouse, touch and keyboard. ALL_USERS=1 tries each with all three.

import { readFileSync } from 'node:fs';
import { expect, test } from './fixtures.js';
import { openPage } from './page.js';
import { USERS } from './users.js';

const MAX_CLICKS = { usual: 12, 7: 25, 10: 20, 12: 20, 14: 20, 15: 20, 16: 20 };
const STEP =
  /\*(?<target>[^*]+)\*(?: › \*(?<choice>[^*]+)\*)?(?<thrice> three times)?|"(?<caption>[^"]+)"|playback stops/g;

/** An experiment with a list of endings counts once for each. */
function readExperiments() {
  const manual = readFileSync('docs/experiments.md', 'utf8');
  const sections = manual.matchAll(/\*\*(\d+)\. (.*?)\.\*\*(.*?)(?=\n\*\*|\n#|$)/gs);
  return [...sections].flatMap(([, number, title, text]) => {
    const [start, ...endings] = text.split('\n- ').map((part) => part.replace(/\s+/g, ' '));
    if (endings.length === 0) return [{ number, title, steps: readSteps(start) }];
    return endings.map((end) => ({ number, title: `${title}: ${end.split(':')[0]}`, steps: readSteps(start + end) }));
  });
}

const readSteps = (text) => [...text.matchAll(STEP)].flatMap(({ groups }) => Array(groups.thrice ? 3 : 1).fill(groups));
const countClicks = (steps) => steps.flatMap(({ target, choice }) => [target, choice]).filter(Boolean).length;

const escape = (text) => text.replace(/[.()?]/g, '\\$&');
/** Servers and terms depend on the moment of each click. */
const forAnyRun = (caption) => new RegExp(escape(caption).replace(/\b(n|term )\d/g, '$1\\d+'), 'i');

const leadersByTerm = (nodes) =>
  nodes.filter(({ isUp, mark }) => isUp && mark === 'crown').sort((a, b) => a.epoch.number - b.epoch.number);

/** The servers that the manual can only describe. */
const ROLES = {
  'the old leader': (nodes) => leadersByTerm(nodes).at(0),
  'the new leader': (nodes) => leadersByTerm(nodes).at(-1),
  'a follower': (nodes) => nodes.find(({ isUp, role }) => isUp && role === 'follower'),
  'the server with b=5': (nodes) => nodes.find(({ entries }) => entries.some(({ text }) => text === 'b=5')),
};

async function locate(page, name) {
  const figure = page.locator('.stage-figure');
  if (name in ROLES) {
    const { nodes } = await page.evaluate(() => window.raftPlayground.stage.frame);
    return locate(page, ROLES[name](nodes).id);
  }
  if (/^n\d$/.test(name)) return figure.locator(`[data-key="node ${name}"]`);
  if (/^client \d$/.test(name)) return figure.getByRole('button', { name: new RegExp(`^${name}, `) });

  const [, content = '', address] = /^(?:(\w=\d) )?(n\d→.+)$/.exec(name) ?? [];
  if (address) return figure.locator('.message').filter({ hasText: address }).filter({ hasText: content }).last();

  const controls = ['button', 'link', 'tab', 'switch', 'combobox'].map((role) =>
    page.getByRole(role, { name, exact: true }),
  );
  return controls.reduce((all, control) => all.or(control)).first();
}

/**
 * Opens a running front page that goes on to another scene only while the test waits for something. Every press then
 * hits the same moment of the run, however busy the computer is.
 */
async function openInLockstep(page) {
  // With reduced motion, no heartbeats pass until Play.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await page.getByRole('button', { name: 'Hide hints' }).click();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.evaluate(() => {
    const { stage } = window.raftPlayground;
    window.isWaiting = () => false;
    const { autoplay } = stage.playback;
    const decide = autoplay.decide.bind(autoplay);
    autoplay.decide = (source) => {
      const decision = decide(source);
      return decision === 'consequence' && !window.isWaiting() ? 'wait' : decision;
    };
    const idle = stage.scenes.idle.bind(stage.scenes);
    stage.scenes.idle = () => (window.isWaiting() ? idle() : undefined);
    stage.speed = 20;
    stage.playback.play();
  });
}

/** Plays up to a caption, or without one, until playback stops. */
async function playUntil(page, { caption }) {
  if (caption) {
    const pattern = forAnyRun(caption);
    await page.evaluate((wanted) => {
      window.isWaiting = () => !wanted.test(window.raftPlayground.stage.scenes.current?.sentence);
    }, pattern);
    await page.waitForFunction(() => !window.isWaiting());
    await expect(page.locator('.sentence')).toHaveText(pattern);
  } else {
    await page.evaluate(() => void (window.isWaiting = () => true));
    await page.waitForFunction(() => !window.raftPlayground.stage.playback.isRunning);
  }
  await page.evaluate(() => void (window.isWaiting = () => false));
}

/** A pause can leave a scene unfinished. */
const waitForStillness = (page) =>
  page.waitForFunction(() => {
    const { stage } = window.raftPlayground;
    return !stage.isBusy && !stage.scenes.isBehind && (!stage.isMoving || stage.playState.isFrozen);
  });

async function takeStep(page, press, { target: name, choice }) {
  // A phone has the header's links in a menu.
  const headerMenu = page.locator('.site-header:visible summary');
  if (name === 'Lab' && (await headerMenu.isVisible())) await press(page, headerMenu);

  const target = await locate(page, name);
  await expect(target).toBeEnabled();
  if (await target.evaluate((element) => element.matches('select'))) return target.selectOption(choice);
  await press(page, target);
  if (choice) await press(page, page.getByRole('menuitem', { name: new RegExp(`^${escape(choice)}( \\w)?$`) }));
}

test.describe.configure({ mode: 'parallel' });

const experiments = readExperiments();
expect(new Set(experiments.map(({ number }) => number)).size).toBe(16);

for (const [turn, [user, { press, options = {} }]] of Object.entries(USERS).entries()) {
  test.describe(user, () => {
    test.use(options);
    const own = experiments.filter((_, index) => process.env.ALL_USERS || index % 3 === turn);
    for (const { number, title, steps } of own) {
      test(`${number}. ${title} (clicks: ${countClicks(steps)})`, async ({ page }) => {
        expect(countClicks(steps)).toBeLessThanOrEqual(MAX_CLICKS[number] ?? MAX_CLICKS.usual);
        await openInLockstep(page);
        for (const step of steps) {
          await waitForStillness(page);
          await (step.target ? takeStep(page, press, step) : playUntil(page, step));
        }
      });
    }
  });
}
