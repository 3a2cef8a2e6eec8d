// Tools that take the figure from a copy of dist/ or a CDN, and pages without scripts. Each test follows the recipe in
// docs/embedding/.
//
//   ./build.sh test hosts
import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { after, before, test } from 'node:test';
import {
  Browser,
  checkFigure,
  checkInline,
  checkSimulation,
  checkTheme,
  copyBuild,
  fillCdn,
  INLINE,
  installPackages,
  LIMIT,
  readRecipe,
  run,
  SCENARIO,
  waitForSentence,
  writeProject,
} from './host.js';

const PYTHON = resolve('target/hosts/python/bin');
const browser = new Browser();
const options = { timeout: LIMIT };
before(() => fillCdn('reveal.js@6'), options);
after(() => browser.close());

test('plain HTML', options, async () => {
  const cwd = await writeProject('html', await readRecipe('html'));
  await copyBuild(cwd, 'raft');
  const page = await browser.open(await browser.serve(cwd));
  await page.setViewportSize({ width: 1366, height: 650 });
  const { y, height } = (await page.locator('raft-playground').boundingBox()) ?? assert.fail('no figure');
  assert.ok(y + height <= 650, 'the figure does not fit the window of a laptop');
  await checkFigure(page);
  await checkSimulation(page);
});

test('Prettier keeps inline scenarios, and bare text that it has refilled shows an error', options, async () => {
  const start = '<!doctype html><script type="module" src="raft/raft-playground.js"></script>';
  const inScript = `<raft-playground><script type="text/toml">\n${SCENARIO}\n</script></raft-playground>`;
  const cwd = await writeProject('prettier', {
    'package.json': '{}',
    'index.html': `${start}${INLINE}${inScript}`,
    'bare.html': `${start}<raft-playground>\n${SCENARIO}\n</raft-playground>`,
  });
  await installPackages(cwd, 'prettier@3');
  await run(cwd, 'node_modules/.bin/prettier', '--no-config', '--write', 'index.html', 'bare.html');
  await copyBuild(cwd, 'raft');
  const url = await browser.serve(cwd);
  await checkInline(await browser.open(url), 3);
  const page = await browser.open(`${url}bare.html`);
  await page.getByRole('alert').getByText('lost its line breaks').waitFor();
});

test('the npm package also works from a CDN', options, async () => {
  const { 'index.html': html } = await readRecipe('html');
  const fromCdn = html.replace('src="raft/', 'src="https://cdn.jsdelivr.net/npm/raft-playground@0/');
  assert.notEqual(fromCdn, html);
  const page = await browser.open(await browser.serve(await writeProject('html-cdn', { 'index.html': fromCdn })));
  await checkFigure(page);
  await checkSimulation(page);
});

test('MkDocs Material', options, async () => {
  const recipe = await readRecipe('mkdocs');
  const url = await browser.serve(resolve('target/hosts/mkdocs/site'));
  const cwd = await writeProject('mkdocs', {
    'mkdocs.yml': `site_name: Notes
site_url: ${url}
theme:
  name: material
  features: [navigation.instant]
  palette:
    - { scheme: default, toggle: { icon: material/weather-night, name: Dark } }
    - { scheme: slate, toggle: { icon: material/weather-sunny, name: Light } }
${recipe['mkdocs.yml']}`,
    'docs/index.md': `# Notes\n\n${recipe['docs/index.md']}\n[Continue](more.md)\n`,
    'docs/more.md': '# More\n\n[Return](index.md), [our file](guide/failover.md), [our text](guide/inline.md)\n',
    'docs/guide/failover.md': `# Failover\n\n${recipe['docs/guide/failover.md']}`,
    // Earlier releases documented the last form.
    'docs/guide/inline.md': `# Inline\n\n${INLINE}\n<pre>\n<raft-playground>\n${SCENARIO}\n</raft-playground>\n</pre>\n`,
    'docs/guide/ours.toml': SCENARIO,
  });
  await copyBuild(cwd, 'docs/raft');
  await run(cwd, join(PYTHON, 'mkdocs'), 'build', '--quiet');
  const page = await browser.open(url);
  await checkFigure(page);
  await checkTheme(page, () => page.getByTitle('Dark').click());
  // With instant navigation, the other page comes without its scripts.
  await page.waitForLoadState('networkidle');
  const document = await page.evaluateHandle(() => globalThis.document);
  await page.getByRole('link', { name: 'Continue' }).click();
  await page.getByRole('link', { name: 'Return' }).click();
  await checkFigure(page);

  await page.goBack();
  await page.getByRole('link', { name: 'our text' }).click();
  await checkInline(page, 3);
  await page.goBack();
  await page.getByRole('link', { name: 'our file' }).click();
  await waitForSentence(page, 'n1 wins the first election.');
  await page.getByRole('link', { name: 'the leader crashes' }).click();
  await waitForSentence(page, 'The leader crashes.');
  assert.ok(await document.evaluate((first) => first === globalThis.document));

  // On a page that was opened directly, the theme's router listens before the element does.
  const direct = await browser.open(`${url}guide/failover/`);
  await waitForSentence(direct, 'n1 wins the first election.');
  await direct.waitForLoadState('networkidle');
  await direct.getByRole('link', { name: 'the leader crashes' }).click();
  await waitForSentence(direct, 'The leader crashes.');
});

test('mdBook', options, async () => {
  const cwd = await writeProject('mdbook', {
    'book.toml': '[book]\ntitle = "Notes"\n',
    'src/SUMMARY.md': '- [Figure](figure.md)\n- [Next](next.md)\n',
    'src/next.md': `# Next\n\n${INLINE}`,
    ...(await readRecipe('mdbook')),
  });
  await copyBuild(cwd, 'src/raft');
  await run(cwd, 'mdbook', 'build');
  const url = await browser.serve(join(cwd, 'book'));
  await checkInline(await browser.open(`${url}next.html`));
  const page = await browser.open(url);
  await checkFigure(page);
  await checkTheme(page, async () => {
    await page.getByRole('button', { name: 'theme' }).click();
    await page.getByRole('menuitem', { name: 'Navy' }).click();
  });
});

test('Sphinx, with pages in reStructuredText and in Markdown', options, async () => {
  const recipe = await readRecipe('sphinx');
  const cwd = await writeProject('sphinx', {
    'conf.py': `project = "Notes"\nextensions = ["myst_parser"]\nhtml_theme = "furo"\n${recipe['conf.py']}`,
    'index.rst': `Notes\n=====\n\n${recipe['index.rst']}\n.. toctree::\n\n   figure\n   inline\n`,
    'inline.md': `# Inline\n\n${INLINE}`,
    'figure.md': `# Figure\n\n${recipe['figure.md']}`,
  });
  await copyBuild(cwd, '_static/raft');
  await run(cwd, join(PYTHON, 'sphinx-build'), '-q', '-W', '.', 'site');
  const url = await browser.serve(join(cwd, 'site'));
  const page = await browser.open(url);
  await checkFigure(page);
  await checkFigure(await browser.open(`${url}figure.html`));
  await checkInline(await browser.open(`${url}inline.html`));
  await checkTheme(page, () => page.getByRole('button', { name: 'theme' }).first().click());
});

test('reveal.js', options, async () => {
  const cwd = await writeProject('revealjs', await readRecipe('revealjs'));
  await copyBuild(cwd, 'raft');
  const url = await browser.serve(cwd);
  const page = await browser.open(url);
  const figure = page.locator('raft-playground');
  await page.waitForLoadState('networkidle');
  assert.equal(await figure.locator('.stage').count(), 0, 'a figure on a later slide has loaded');
  await page.keyboard.press('ArrowRight');
  await checkFigure(page);
  assert.equal(await page.locator('.fragment.visible').count(), 0, 'a key in the figure has turned the slides');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await figure.getByText('so it leads term 3.').waitFor();
  await page.keyboard.press('ArrowLeft');
  await figure.getByText('n1 crashes and restarts as a follower.').waitFor();

  const print = await browser.open(`${url}?print-pdf`);
  await print.emulateMedia({ media: 'print' });
  await print.getByText('n1 appends y=2,').waitFor();
  assert.equal(await print.locator('.pdf-page').count(), 2);
});

test('a README on GitHub', options, async () => {
  const { 'README.md': text } = await readRecipe('github');
  const [, alt, picture, query] = /!\[(.*)\]\((.*)\)\]\(.*(\?.*)\)/.exec(text) ?? [];
  const cwd = await writeProject('github', { 'index.html': `<img alt="${alt}" src="${picture}" />` });
  const page = await browser.open(`${await browser.serve('dist')}${query}`);
  await page.locator('[data-ready="true"]').waitFor();
  await page.keyboard.press('e');
  await page.getByRole('button', { name: 'Embed…' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save Animated SVG' }).click();
  assert.equal((await download).suggestedFilename(), picture);
  await (await download).saveAs(join(cwd, picture));
  const image = (await browser.open(await browser.serve(cwd))).getByRole('img', { name: alt });
  assert.ok((await image.evaluate((/** @type {HTMLImageElement} */ { naturalWidth }) => naturalWidth)) > 0);
});
