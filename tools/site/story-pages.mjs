// Pages of the hosted site that chats and blogs read: a link to s/partition.html shows the title and a picture of this
// story, and leads to it. Blogs can show the figure itself; see https://oembed.com. A host of static files ignores the
// query, so each scene has such a page, too: s/partition-3.html.
/* global addEventListener, window -- the browser runs the functions that note a refusal */
import { existsSync } from 'node:fs';
import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { FIRST_STORY } from '../../www/views/story/recording.js';
import { openPage } from '../shared/browsers.js';
import { addPolicy } from '../shared/csp.mjs';
import { OVERVIEW_PAGES } from './overview-pages.mjs';
import { PICTURE, SITE, addToHead, pictureTags, withPreview } from '../shared/preview-tags.mjs';
import { staticServer } from '../shared/serve.mjs';
import { openWasm } from '../shared/simulation.mjs';
import { visit } from '../shared/visit.mjs';

/**
 * @typedef {{ name: string, title: string, story: string, scenes: number, scene?: string }} Story `scene` is the one to
 *   open
 */

const FOLDER = 's';

/**
 * The name of its files, without their ending.
 *
 * @param {Story} story
 */
const fileOf = ({ name, scene }) => `${FOLDER}/${name}${scene ? `-${scene}` : ''}`;
/**
 * The end of a query in HTML.
 *
 * @param {Story} story
 */
const sceneOption = ({ scene }) => (scene ? `&amp;scene=${scene}` : '');

/**
 * Takes a picture of the last scene of each story.
 *
 * @param {string} folder of the site
 * @param {Story[]} stories
 */
const takePictures = (folder, stories) =>
  visit(staticServer(folder), async (browser, url) => {
    const page = await openPage(browser, { viewport: PICTURE, colorScheme: 'light', reducedMotion: 'reduce' });
    await page.addInitScript(() => addEventListener('refused', () => (window.name = 'refused')));
    // The offer of the next story is no part of a preview.
    await page.route('**/offers-*.json', (route) => route.abort());
    const wasm = await openWasm(fileURLToPath(new URL('../../www', import.meta.url)));
    for (const { name } of stories) {
      const { scenes } = wasm.read_outline(await readFile(join(folder, `scenarios/${name}.toml`), 'utf8'));
      // A figure leaves out the solution of a task, and so do the pictures of the build.
      const isShown = (/** @type {string} */ id) => existsSync(join(folder, `pictures/${name}-${id}.svg`));
      const last = scenes
        .map(({ id }) => id)
        .filter(isShown)
        .at(-1);
      if (last) await page.goto(`${url}frame.html?scenario=${name}&scene=${last}&controls=none`);
      else {
        // Without scenes, only the page can go to the end of the script, and any number leads there.
        await page.goto(`${url}?story=${name}&scene=1000&lang=en`);
        await page.locator('html[data-ready]').waitFor({ state: 'attached' });
      }
      await page.locator('.stage svg').waitFor();
      if ((await page.evaluate(() => window.name)) === 'refused') throw new Error(`${page.url()} shows an error.`);
      await page.screenshot({ path: join(folder, FOLDER, `${name}.png`) });
    }
  });

/**
 * The address of the story's figure, for frames.
 *
 * @param {string} url of the site
 * @param {Story} story
 */
function oEmbed(url, story) {
  const { name, title } = story;
  const width = 800;
  const height = 450;
  const src = `${url}frame.html?scenario=${name}${sceneOption(story)}`;
  return {
    version: '1.0',
    type: 'rich',
    title,
    provider_name: SITE,
    provider_url: url,
    html: `<iframe src="${src}" title="${escapeXml(title)}" width="${width}" height="${height}" style="border: 0"></iframe>`,
    ...{ width, height },
    thumbnail_url: `${url}${FOLDER}/${name}.png`,
    thumbnail_width: PICTURE.width,
    thumbnail_height: PICTURE.height,
  };
}

/**
 * The picture and the figure that stand for a page.
 *
 * @param {string} url of the site
 * @param {string} page its path
 * @param {Story} story
 */
const storyTags = (url, page, story) => [
  ...pictureTags(url + page, `${url}${FOLDER}/${story.name}.png`),
  `<link rel="alternate" type="application/json+oembed" href="${url}${fileOf(story)}.json" title="${escapeXml(story.title)}" />`,
];

/**
 * @param {string | undefined} url
 * @param {Story} story
 */
function storyPage(url, story) {
  const { name, title } = story;
  const description = story.story.replace(/\s+/g, ' ');
  const html = withPreview(`<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${escapeXml(title)} · ${SITE}</title>
    <meta name="description" content="${escapeXml(description)}" />
    <link rel="icon" href="data:," />
  </head>
  <body>
    <a href="../?view=stage&amp;story=${name}${sceneOption(story)}">${escapeXml(title)}</a>
    <script src="../open-story.js"></script>
  </body>
</html>
`);
  return addPolicy(url ? addToHead(html, storyTags(url, `${fileOf(story)}.html`, story)) : html, `${name}.html`);
}

/**
 * Adds a page, a picture and a figure for blogs for each story, and a picture to the previews of the site's own pages.
 *
 * @param {string} folder of the site
 * @param {string} [url] its address, with a slash at the end
 * @param {string[]} [names] of stories; all by default
 */
export async function addStoryPages(folder, url, names) {
  /** @type {Story[]} */
  const all = JSON.parse(await readFile(join(folder, 'scenarios/index.json'), 'utf8'));
  const stories = all.filter(({ name }) => names?.includes(name) ?? true);
  await mkdir(join(folder, FOLDER), { recursive: true });
  await takePictures(folder, stories);
  // The build has drawn each scene that links can name.
  const pictures = (await readdir(join(folder, 'pictures'))).map((file) => file.split(/[-.]/));
  const scenes = stories.flatMap((story) =>
    pictures.filter(([name]) => name === story.name).map(([, scene]) => ({ ...story, scene })),
  );
  for (const story of [...stories, ...scenes]) {
    const path = join(folder, fileOf(story));
    await writeFile(`${path}.html`, storyPage(url, story));
    if (url) await writeFile(`${path}.json`, JSON.stringify(oEmbed(url, story)));
  }
  /**
   * @param {string} page a folder of the site
   * @param {(html: string) => string} change
   */
  const edit = async (page, change) => {
    const path = join(folder, page, 'index.html');
    await writeFile(path, change(await readFile(path, 'utf8')));
  };
  // The page then links to the pages of stories.
  await edit('', (html) => html.replace('<html ', `<html data-stories="${FOLDER}/" `));
  if (!url) return;
  const first = /** @type {Story} */ (all.find(({ name }) => name === FIRST_STORY));
  await edit('', (html) => addToHead(html, storyTags(url, '', first)));
  for (const { folder: page } of OVERVIEW_PAGES)
    await edit(page, (html) => addToHead(html, pictureTags(url + page, `${url}${FOLDER}/${first.name}.png`)));
}
