// Follows docs/experiments.md: presses whatever is in italics, and waits for each quoted caption.
//
// The experiments take turns among mouse, touch and keyboard. ALL_USERS=1 tries each with all three.

import { readFileSync } from 'node:fs';
import { expect, test } from './fixtures.js';
import { openPage, waitForSceneEnd } from './page.js';
import { USERS } from './users.js';

const MAX_CLICKS = { usual: 12, 7: 25, 10: 20, 12: 20, 14: 20, 15: 20, 16: 20 };
const STEP = /\*(?<target>[^*]+)\*(?: › \*(?<choice>[^*]+)\*)?(?<thrice> three times)?|"(?<caption>[^"]+)"/g;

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

/** Keeps every caption that appears, because a busy computer would miss some between two polls. */
const recordCaptions = (page) =>
  page.locator('.sentence').evaluate((sentence) => {
    const { stage } = window.raftPlayground;
    window.captions = [];
    const record = () => window.captions.push({ text: sentence.textContent, end: stage.scenes.current?.to });
    new MutationObserver(record).observe(sentence, { subtree: true, childList: true, characterData: true });
  });

/** Waits for a caption after the last press or expected caption, and for the end of its scene. */
async function expectCaption(page, caption) {
  const pattern = forAnyRun(caption);
  const readCaptions = () => page.evaluate(() => window.captions.map(({ text }) => text).join('\n'));
  await expect.poll(readCaptions, { intervals: [100] }).toMatch(pattern);
  const end = await page.evaluate((seen) => {
    const index = window.captions.findIndex(({ text }) => seen.test(text));
    return window.captions.splice(0, index + 1)[index].end;
  }, pattern);
  await page.waitForFunction((step) => window.raftPlayground.stage.frame.step >= step, end);
}

async function takeStep(page, press, { target: name, choice }) {
  // A phone has the header's links in a menu.
  const headerMenu = page.locator('.site-header:visible summary');
  if (name === 'Lab' && (await headerMenu.isVisible())) await press(page, headerMenu);

  const target = await locate(page, name);
  await expect(target).toBeEnabled();
  await page.evaluate(() => void (window.captions = []));
  if (await target.evaluate((element) => element.matches('select'))) return target.selectOption(choice);
  await press(page, target);
  if (choice) await press(page, page.getByRole('menuitem', { name: new RegExp(`^${escape(choice)}( \\w)?$`) }));
  if (name === 'Next') await waitForSceneEnd(page);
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
        await openPage(page);
        await page.evaluate(() => void (window.raftPlayground.stage.speed = 12));
        await recordCaptions(page);
        for (const step of steps) {
          await (step.caption ? expectCaption(page, step.caption) : takeStep(page, press, step));
        }
      });
    }
  });
}
