// The element in other people's pages: their layout, colors, fonts, formatter and timing must not matter.
//
// To cover another situation, add a row to the table at the end. tests/hosts/ runs the real documentation tools.

import { inlineElement } from '../../www/core/model/inline-element.js';
import { expect, test } from './fixtures.js';
import { openDocument } from './page.js';
import { openCachingSite } from './redeployed-site.js';

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 375, height: 667 };
const SCENARIO = `num_nodes = 3
script = '''
say "Ours begins: 1 < 2 & {{ 3 }}."
timeout n1
settle

say "Ours ends."
crash n1
'''`;
const QUESTION = `num_nodes = 7
script = '''
say "n1 runs for leader."
timeout n1
ask "Who has voted for n1?" vote ? = n1
'''`;

const element = (attributes, children = '') => `<raft-playground ${attributes}>${children}</raft-playground>`;
const story = (attributes = '', children = '') => element(`scenario="partition" scene="2" ${attributes}`, children);
const own = (attributes = '') => element(attributes, `<pre hidden>${SCENARIO}</pre>`);
const styled = (css, content = story()) => `<style>${css}</style><section>${content}</section>`;
const farDown = (content) => `<a href="#">Before</a><p style="height: 4000px"></p>${content}<a href="#">After</a>`;
const IMAGE = '<img src="/pictures/partition-2.svg" alt="A partition">';

// ---------------------------------------------------------------------------------------------------- checks

const button = (figure, name) => figure.getByRole('button', { name, exact: true });
const says =
  (text) =>
  ({ figure }) =>
    expect(figure.locator('.sentence')).toContainText(text);
const showsStory = says('A client stores x=1,');
const showsOwn = says('Ours begins: 1 < 2 & {{ 3 }}.');
const showsServers =
  (count) =>
  ({ figure }) =>
    expect(figure.locator('.head')).toHaveCount(count);
const showsError =
  (text) =>
  ({ figure }) =>
    expect(figure.getByRole('alert')).toContainText(text);
const showsImage = ({ page }) => expect(page.getByAltText('A partition')).toBeVisible();
const hasTheme =
  (name) =>
  ({ figure }) =>
    expect(figure.locator('.playground')).toHaveAttribute('data-theme', name);
const hasSize =
  (size) =>
  async ({ figure }) =>
    expect(await figure.boundingBox()).toMatchObject(size);
const warns =
  (...texts) =>
  ({ warnings }) =>
    expect.poll(() => warnings).toEqual(texts.map((text) => expect.stringContaining(text)));
const script =
  (run, argument) =>
  ({ figure }) =>
    figure.evaluate(run, argument);
const press =
  (name) =>
  ({ figure }) =>
    button(figure, name).click();
const toggleDark = script((figure) => figure.parentElement.classList.toggle('dark'));

/** The first `refused` comes before a test can listen, but `load` tries again. */
async function refusesAgain({ figure }) {
  const events = await figure.evaluate(async (figure) => {
    const events = [];
    for (const name of ['refused', 'ready']) figure.addEventListener(name, () => events.push(name));
    await figure.load().catch(() => events.push('rejected'));
    return events;
  });
  expect(events).toEqual(['refused', 'rejected']);
}

async function fitsWindow({ page, figure }) {
  for (const viewport of [PHONE, LAPTOP]) {
    await page.setViewportSize(viewport);
    await expect(figure.locator('.head')).toHaveCount(5);
    await expect(button(figure, 'Next')).toBeInViewport({ ratio: 1 });
    const { x, width, height } = await figure.boundingBox();
    expect(Math.min(width, height)).toBeGreaterThan(300);
    expect(x + width).toBeLessThanOrEqual(viewport.width);
  }
}

/** Compares the figure with itself after the page's style sheet has gone. */
async function ignoresStyles({ page, figure }) {
  await showsServers(5)({ figure });
  const describe = () =>
    figure.locator('.sentence, .action-bar *, svg text').evaluateAll((parts) =>
      parts.map((part) => {
        const { fontSize, fontFamily, direction, writingMode, color, fill, padding } = getComputedStyle(part);
        return [fontSize, fontFamily, direction, writingMode, color, fill, padding].join();
      }),
    );
  const withStyles = await describe();
  await page.locator('main > style').evaluate((style) => style.remove());
  expect(withStyles).toEqual(await describe());
}

/** A PDF without text has no fonts. */
const printsText = async ({ page }) => expect((await page.pdf()).includes('/FontName')).toBe(true);

async function fillsItsBox({ figure }) {
  const isToScale = (svg) => Math.abs(svg.viewBox.baseVal.width - svg.clientWidth) < 2;
  await expect.poll(() => figure.locator('.stage-figure').evaluate(isToScale)).toBe(true);
}

async function hasChoicesBelowPicture({ figure }) {
  const choice = await figure.locator('.quiz button').first().boundingBox();
  const bottomOf = (store) => store.getBoundingClientRect().bottom;
  await expect.poll(() => figure.locator('.store').first().evaluate(bottomOf)).toBeLessThanOrEqual(choice.y);
}

async function takesTab({ page, figure }) {
  await page.getByRole('link', { name: 'Before' }).press('Tab');
  await expect(figure.locator('button:focus')).toBeVisible();
}

async function takesShiftTab({ page, figure }) {
  await page.getByRole('link', { name: 'After' }).evaluate((link) => link.focus({ preventScroll: true }));
  await page.keyboard.press('Shift+Tab');
  await expect(figure.getByLabel('Speed')).toBeFocused();
}

/** A script may hold on to the session, and a page may copy each `scene` event into the attribute. */
async function returnsToStory({ figure }) {
  const seen = await figure.evaluateHandle(async (figure) => {
    await figure.load();
    const scenes = [];
    figure.addEventListener('scene', ({ detail }) => scenes.push(detail.number));
    figure.session.apply('crash n3');
    figure.goTo(2);
    return { session: figure.session, scenes };
  });
  await says('Ours ends.')({ figure });
  expect(await seen.evaluate(({ session }) => session.view.nodes.map(({ up }) => up))).toEqual([false, true, true]);
  expect(await seen.evaluate(({ scenes }) => scenes)).not.toContain(1);
}

async function cannotBeChanged({ page, figure }) {
  await expect(figure.locator('.bar-actions button')).toHaveCount(0);
  await figure.locator('.head').nth(1).click({ button: 'right' });
  await button(figure, 'Next').focus();
  await page.keyboard.type('2x');
  await figure.evaluate((figure) => figure.step(5));
  await expect(figure.locator('.bar-time')).toContainText('2 of 2');
  await expect(figure.getByRole('menu')).toHaveCount(0);
  expect(await figure.evaluate(({ session }) => session.view.nodes.map(({ up }) => up))).toEqual([false, true, true]);
}

async function moveIntoFrame(host) {
  await host.figure.evaluate(async (figure) => {
    const frame = Object.assign(document.createElement('iframe'), { width: 900, height: 550, srcdoc: '<p>' });
    figure.after(frame);
    await new Promise((done) => (frame.onload = done));
    frame.contentDocument.body.append(figure);
  });
  host.figure = host.page.frameLocator('iframe').locator('raft-playground');
}

async function crashesByMenuAndUndoesByKey({ figure }) {
  const server = figure.locator('.stage').getByRole('button', { name: /^n2,/ });
  await server.press('Enter');
  await figure.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await expect(server).toHaveAccessibleName(/crashed/);
  await button(figure, 'Undo').press('Control+z');
  await expect(server).not.toHaveAccessibleName(/crashed/);
}

/** Like MkDocs Material's router, which discards the page's content even if the click's default is prevented. */
const addRouter = script((figure) =>
  document.body.addEventListener('click', ({ target }) => target.target || figure.remove()),
);
/** The page has menus of its own, and ignores whether the default is prevented, as JupyterLab does. */
const opensOnlyOurMenu =
  (server) =>
  async ({ page, figure }) => {
    const seen = await page.evaluateHandle(() => {
      const phases = [];
      for (const capture of [true, false])
        document.addEventListener('contextmenu', () => phases.push(capture), capture);
      return phases;
    });
    await figure.locator(server).first().click({ button: 'right' });
    await expect(figure.getByRole('menu')).toBeVisible();
    await figure.locator('.menu-title').click({ button: 'right' });
    expect(await seen.jsonValue()).toEqual([]);
    await page.keyboard.press('Escape');
    await figure.locator('.bar-time').click({ button: 'right' });
    expect(await seen.jsonValue()).toEqual([true, false]);
  };
const clickLink = ({ page }) => page.getByRole('link').click();

async function staysInert({ page, figure }) {
  await figure.evaluate((figure) => Promise.all([figure.load(), figure.play(), figure.step(), figure.ask(1)]));
  await clickLink({ page });
  await expect(figure).toHaveAttribute('scene', '3');
  const requested = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  expect(requested.filter((url) => url.endsWith('.js'))).toEqual([expect.stringContaining('raft-playground.js')]);
}

async function redeployAndReturn({ page, site }) {
  site.redeploy();
  await page.reload();
}

// ---------------------------------------------------------------------------------------------------- situations

const DARK_ON_TOGGLE = [hasTheme('light'), toggleDark, hasTheme('dark'), toggleDark, hasTheme('light')];
const LINKED = `<a href="#it" data-scene="3">Then</a>${story('id="it"')}`;
const FIXED_SIZE = story('style="width: 800px; height: 450px"');

/** Each row has a page and the steps that must succeed in it. A page is its HTML, or an object with more options. */
const SITUATIONS = {
  'layout @firefox': {
    'a bare page': [story(), fitsWindow, hasSize({ width: 1350 })],
    'a flex row': [styled('section { display: flex }'), fitsWindow],
    'a centered column': [styled('section { display: flex; flex-flow: column; align-items: center }'), fitsWindow],
    'a centered grid': [styled('section { display: grid; place-items: center }'), fitsWindow],
    'a table': [styled('section { display: table }'), fitsWindow],
    'a wrapper in a flex row': [styled('section { display: flex }', `<div>${story()}</div>`), fitsWindow],
    'a tall row': [styled('section { display: flex; height: 2000px }'), fitsWindow],
    'beside a float': [
      styled('aside { float: right; width: 550px; height: 300px }', `<aside></aside>${story()}`),
      hasSize({ width: 800, height: 450 }),
    ],
    'a narrow column': [styled('section { width: 320px }'), hasSize({ width: 320, height: 400 })],
    'a question in a narrow column': [
      styled('section { width: 280px }', element('questions', `<pre hidden>${QUESTION}</pre>`)),
      script((figure) => figure.ask(1)),
      hasChoicesBelowPicture,
    ],
    'a short flex column': [styled('section { display: flex; flex-flow: column; height: 90px }'), fitsWindow],
    'its own height': [
      styled('section { width: 700px }', story('style="height: 900px"')),
      hasSize({ width: 700, height: 900 }),
    ],
    'its own ratio': [story('style="width: 900px; aspect-ratio: 3"'), hasSize({ width: 900, height: 300 })],
    'the Lab in a flex row': [styled('section { display: flex }', element('view="lab"')), hasSize({ width: 800 })],
    'a move into an iframe': [
      own(),
      showsOwn,
      moveIntoFrame,
      showsOwn,
      press('Next'),
      says('Ours ends.'),
      crashesByMenuAndUndoesByKey,
    ],
  },
  'colors @firefox': {
    'oklch()': [
      styled('body { background: oklch(98% 0 0) } .dark { background: oklch(21% 0.04 265) }'),
      ...DARK_ON_TOGGLE,
    ],
    'lab()': [styled('body { background: lab(98 0 0) } .dark { background: lab(8 2 -15) }'), ...DARK_ON_TOGGLE],
    'color-mix()': [styled('body { background: color-mix(in srgb, white 90%, blue) }'), hasTheme('light')],
    'color-scheme alone': [styled(':root:has(.dark) { color-scheme: dark }'), ...DARK_ON_TOGGLE],
    'its own background': [styled('body { background: #000; --raft-playground-background: ivory }'), hasTheme('light')],
    'a gradient': [styled('.dark { background: linear-gradient(#111, #224) }'), ...DARK_ON_TOGGLE],
    'white text on a dark overlay': [
      styled(`body { background: #fff } .dark { color: #fff }
        .dark::before { content: ''; position: fixed; inset: 0; background: #000 }`),
      ...DARK_ON_TOGGLE,
    ],
    'a white card in a dark page': [
      styled('body { background: #000; color: #fff } section { background: #fff }'),
      hasTheme('light'),
    ],
    'a transition': [
      styled('section { background: #fff; transition: 0.3s } .dark { background: #000 }'),
      ...DARK_ON_TOGGLE,
    ],
    'another style sheet': [
      styled('body { background: #000 }'),
      hasTheme('dark'),
      script(() => (document.styleSheets[0].disabled = true)),
      hasTheme('light'),
    ],
    'a slot of a web component': [
      `<div><template shadowrootmode="open"><p style="background: #000"><slot></slot></template>${story()}</div>`,
      hasTheme('dark'),
    ],
  },
  'inherited styles': {
    'right to left': [styled(':root { direction: rtl }', FIXED_SIZE), ignoresStyles],
    'a small root font': [styled(':root { font: italic 62.5% cursive }', FIXED_SIZE), ignoresStyles],
    'custom properties': [
      styled(':root { --bar-button: 90px }', element('view="lab"')),
      ({ figure }) => expect(figure.locator('.action-bar')).not.toHaveCSS('--button', '90px'),
    ],
    'a hidden slide': [
      styled('section { visibility: hidden }'),
      showsStory,
      ({ figure }) => expect(figure.locator('.sentence')).toBeHidden(),
    ],
  },
  'inline scenarios': {
    'what Embed emits': [inlineElement(SCENARIO), showsOwn, press('Next'), says('Ours ends.')],
    'a script beside fallback text': [
      { html: element('', `Loading… <script type="text/toml">${SCENARIO}</script>`), addsScript: true },
      showsOwn,
    ],
    '<br>': [element('', SCENARIO.replaceAll('\n', '<br>')), showsOwn],
    'in a paragraph': [`<p>${own()}</p>`, showsOwn],
    'only settings': [element('', 'num_nodes = 3'), showsServers(3)],
    'only steps': [element('', 'say "One."\ncrash n1'), showsError('need a line script')],
    'collapsed whitespace': [element('', SCENARIO.replaceAll('\n', ' ')), showsError('line breaks')],
    'a misspelled key in a script': [
      { html: element('', '<script type="text/toml">scirpt = "crash n1"</script>'), addsScript: true },
      showsError('scirpt'),
    ],
    'no scenario in a hidden block': [
      element('', '<pre hidden>Crash the leader.</pre>'),
      showsError('Crash the leader.'),
      refusesAgain,
    ],
    'fallback text in the Lab': [
      element('view="lab" nodes="3"', 'crash n1 to see a new election'),
      script((figure) => figure.load()),
    ],
    'fallback text': [element('', 'x=1 is stored after an election.'), says('Five servers have to agree')],
    'filled in later': [
      element('scene="1"'),
      showsServers(5),
      script((figure, text) => figure.append(text), SCENARIO),
      showsOwn,
    ],
  },
  timing: {
    'step() far down': [farDown(story()), script((figure) => figure.step()), says('The network splits')],
    'step() in an own story': [farDown(own()), script((figure) => figure.step()), says('Ours ends.')],
    'calls in their order': [
      farDown(story()),
      script((figure) => Promise.all([figure.step(3), figure.goTo(4), figure.step(-1)])),
      says('The network splits'),
    ],
    'step() right after open()': [
      story(),
      showsStory,
      script((figure) => Promise.all([figure.open('election'), figure.step()])),
      says('n1 is the first'),
    ],
    'play() far down': [
      farDown(story()),
      script((figure) => figure.play()),
      showsStory,
      script((figure) => figure.scrollIntoView()),
      press('Pause'),
    ],
    'load()': [
      farDown(element('nodes="4"', IMAGE)),
      script((figure) => figure.load().then(() => figure.session.view.now)),
      showsServers(4),
    ],
    'the session after goTo()': [
      element('', `<pre hidden>${SCENARIO.replace('crash n1', 'say "Soon."\nsay "Now."\ncrash n1')}</pre>`),
      showsOwn,
      script(async (figure) => {
        figure.goTo(4);
        await figure.load();
        if (figure.session.view.nodes[0].up) throw new Error('n1 has yet to crash');
      }),
    ],
    'Tab before and after loading': [farDown(story()), takesTab, takesTab],
    'Shift+Tab before and after loading': [farDown(story()), takesShiftTab, takesShiftTab],
    'a removal during load()': [
      farDown(story()),
      script((figure) => {
        const loading = figure.load();
        figure.remove();
        setTimeout(() => document.body.append(figure), 500);
        return loading;
      }),
      showsStory,
    ],
    'a German page around a web component': [
      farDown(`<div lang="de"><template shadowrootmode="open">${story()}</template></div>`),
      showsServers(5),
    ],
    'a German figure, of which there is no image to print': [farDown(story('lang="de"')), showsServers(5)],
    'printing a figure that is hidden on screen': [
      styled('@media screen { section { display: none } }', own()),
      showsOwn,
      printsText,
      showsServers(3),
    ],
    'printing with viewport units': [
      story('rules style="width: 80vw; height: 60vh"'),
      showsStory,
      printsText,
      fillsItsBox,
    ],
    'printing an own figure far down': [farDown(own()), showsOwn, showsServers(3), printsText],
  },
  'the page’s listeners @firefox': {
    'a router': [LINKED, addRouter, clickLink, says('The network splits')],
    'one that stops every click': [
      LINKED,
      script(() => document.addEventListener('click', (event) => event.stopPropagation(), { capture: true })),
      clickLink,
      says('The network splits'),
    ],
    'one that opens another story': [
      LINKED,
      script((figure) => document.body.addEventListener('click', () => figure.open('election'))),
      clickLink,
      ({ figure }) => expect(figure).toHaveAttribute('scenario', 'election'),
      ({ figure }) => expect(figure).toHaveAttribute('scene', '3'),
    ],
    'a context menu around the stage': [own(), opensOnlyOurMenu('.head')],
    'a context menu around the Lab': [element('view="lab"'), opensOnlyOurMenu('.ring [aria-label^="n1"]')],
  },
  loading: {
    'a redeploy before the first figure': [
      { html: farDown(story()), isCached: true },
      redeployAndReturn,
      script((figure) => figure.scrollIntoView()),
      showsStory,
    ],
    'a redeploy before another story': [
      { html: story(), isCached: true },
      showsStory,
      redeployAndReturn,
      script((figure) => figure.open('election')),
      says('Five servers have to agree'),
    ],
    'a redeploy before the simulator': [
      { html: story('controls="full"'), isCached: true },
      showsStory,
      redeployAndReturn,
      press('Try it yourself'),
      crashesByMenuAndUndoesByKey,
    ],
    'a missing recording': [{ html: story('', IMAGE), missing: '**/partition-*.js' }, showsError('Reload'), showsImage],
    'the script without its directory': [
      { html: story('', IMAGE), missing: /view[^/]*\.js$/ },
      showsError('Publish its whole directory'),
      showsImage,
    ],
    'the script inside the page, as pandoc puts it': [
      { html: `<script></script>${story()}`, missing: /view[^/]*\.js$/ },
      ({ page }) => page.addScriptTag({ type: 'module', path: 'dist/raft-playground.js' }),
      showsError('data-external'),
    ],
    'a missing file': [
      { html: element('src="ours.toml"', IMAGE), missing: '**/ours.toml' },
      showsError('ours.toml'),
      showsImage,
      ({ page }) => page.route('**/ours.toml', (route) => route.fulfill({ body: SCENARIO })),
      script((figure) => figure.load()),
      showsOwn,
    ],
    'no IntersectionObserver, as in jsdom': [{ html: LINKED, without: 'IntersectionObserver' }, staysInert],
    'no CSS parts, as in happy-dom': [{ html: LINKED, without: 'Element.prototype.part' }, staysInert],
    'Trusted Types': [
      { html: own(), policy: "require-trusted-types-for 'script'; trusted-types lit-html" },
      crashesByMenuAndUndoesByKey,
    ],
  },
  attributes: {
    'ignored ones': [
      element('id="a" class="b" story="partition" pre_vote="true"'),
      warns('Use “scenario”', 'pre_vote'),
    ],
    'a false binding in Vue': [
      element('scenario="figure_8_overwritten" scene="8" questions="false"'),
      press('Next'),
      ({ figure }) => expect(figure.locator('.bar-time')).toContainText('9 of 12'),
    ],
    'a scene after the reader’s change': [
      own(),
      press('Write a value'),
      ({ figure }) => expect(button(figure, 'Undo')).toBeVisible(),
      returnsToStory,
      press('Back'),
      showsOwn,
    ],
    'a scene after a script’s change far down': [farDown(own()), returnsToStory],
    'a link to the start after the reader’s change': [
      `<a href="#it" data-scene="1">Again</a>${own('id="it"')}`,
      press('Write a value'),
      ({ figure }) => expect(button(figure, 'Undo')).toBeVisible(),
      clickLink,
      showsOwn,
      script((figure) => figure.step()),
      says('Ours ends.'),
    ],
    'a scene together with other controls': [
      own(),
      showsOwn,
      script((figure) => {
        figure.setAttribute('controls', 'playback');
        figure.goTo(2);
      }),
      says('Ours ends.'),
    ],
    'a question after the reader’s change': [
      element('scenario="figure_8_overwritten" controls="full" questions'),
      press('Try it yourself'),
      press('Write a value'),
      ({ figure }) => expect(button(figure, 'Undo')).toBeVisible(),
      script((figure) => figure.ask(8)),
      ({ figure }) => expect(figure.locator('.quiz')).toBeVisible(),
    ],
    'a scene link in a web component': [
      `<div><template shadowrootmode="open"><a href="#it" data-scene="3">Then</a>${story('id="it"')}</template></div>`,
      clickLink,
      says('The network splits'),
    ],
    'playback only': [own('controls="playback"'), showsOwn, cannotBeChanged, press('Back'), showsOwn],
    'playback only, later': [
      own('scene="2"'),
      says('Ours ends.'),
      script((figure) => figure.setAttribute('controls', 'playback')),
      cannotBeChanged,
    ],
  },
};

test.use({ viewport: LAPTOP });

for (const [kind, rows] of Object.entries(SITUATIONS)) {
  for (const [name, [hostPage, ...steps]] of Object.entries(rows)) {
    test(`${kind} › ${name}`, async ({ page, pageErrors }) => {
      const { html = hostPage, addsScript, isCached, missing, policy, without } = hostPage;
      const host = { page, figure: page.locator('raft-playground'), warnings: [] };
      page.on('console', (message) => message.type() === 'warning' && host.warnings.push(message.text()));
      if (isCached || missing) pageErrors.allow(/Failed to load resource/);
      if (missing) await page.route(missing, (route) => route.fulfill({ status: 404 }));
      if (without) await page.addInitScript(`delete window.${without}`);

      if (isCached) host.site = await openCachingSite(page, html);
      else await openDocument(page, html, policy && { 'content-security-policy': policy });
      if (addsScript) await page.addScriptTag({ type: 'module', url: '/raft-playground.js' });
      for (const step of steps) await step(host);
    });
  }
}
