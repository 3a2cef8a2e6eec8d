// What the pages Stories and Teach and the front page are made of. www/core/styles/overview.css has the styles.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'smol-toml';
import { defineExtracted } from '#messages';
import { sceneCount } from '../../www/core/model/scene-ids.js';
import { siteTexts } from '../../www/site/pages/texts.js';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { languageName } from '../../www/core/texts/language-name.js';
import { loadLanguage } from '../../www/core/texts/languages.js';
import { pageTexts } from '../../www/core/texts/page.js';
import { LANGUAGES } from '../shared/languages.mjs';
import { readRecording } from '../shared/picture.mjs';
import { findRepository } from '../shared/repository.mjs';
import { placesIn } from '../shared/site-header.mjs';
import { sceneOf, thumbnail } from './thumbnail.mjs';

/**
 * @typedef {object} Sources
 * @property {string} from the page's sources
 * @property {import('../../www/core/model/types.js').ListedScenario[]} scenarios all that are shipped
 * @property {any} wasm the package of the workers
 */
/** @typedef {Awaited<ReturnType<typeof openEdition>>} Edition */
/** @typedef {[label: string, href: string]} Link */

const pictureTexts = defineExtracted('site-pictures');

/**
 * @param {string} key in the catalog `site-pictures`
 * @param {string} english
 * @param {string} tag
 */
export const pictureText = (key, english, tag) => pictureTexts(tag)[key]?.() ?? english;

/**
 * The stories of the site, each with as many scenes as its bar counts. Tasks belong to the course.
 *
 * @param {Sources} sources
 */
function listStories({ from, scenarios, wasm }) {
  const stories = scenarios.filter(({ theme }) => theme !== 'Tasks');
  return Promise.all(
    stories.map(async (story) => {
      const text = await readFile(join(from, `scenarios/${story.name}.toml`), 'utf8');
      /** @type {import('../../www/core/model/types.js').Outline} */
      const { scenes } = wasm.read_outline(text);
      return { ...story, scenes: sceneCount(scenes.map(({ name }) => name)) };
    }),
  );
}

/**
 * All that a page in one language is made from.
 *
 * @param {Sources} sources
 * @param {string} tag
 * @param {string} root the way to the root of the site
 */
export async function openEdition(sources, tag, root) {
  const { from, wasm } = sources;
  const { translate } = await loadLanguage(tag);
  const cargo = /** @type {any} */ (parse(await readFile(join(from, '../Cargo.toml'), 'utf8')));
  return {
    ...{ from, wasm, tag, root, translate },
    /** @type {string} */
    license: cargo.package.license,
    repository: findRepository(),
    stories: await listStories(sources),
    words: siteTexts(tag),
    names: pageTexts(tag).site,
    /** @param {import('../shared/site-header.mjs').Place} name */
    place: (name) => root + placesIn(tag)[name],
    /**
     * An address of the simulation.
     *
     * @param {string} query
     */
    link: (query) => `${root}?${query}${tag === 'en' ? '' : `&amp;lang=${tag}`}`,
  };
}

/**
 * @param {Edition} edition
 * @param {string} story
 * @param {import('./thumbnail.mjs').Moment} moment
 */
export const picture = async ({ from, tag }, story, moment) => thumbnail(await readRecording(from, story), moment, tag);

/**
 * A scene below its sentence, or below its question.
 *
 * @param {Edition} edition
 * @param {string} story
 * @param {import('./thumbnail.mjs').Moment} moment
 */
export async function captionedPicture(edition, story, moment) {
  const { sentence, question } = sceneOf(await readRecording(edition.from, story), moment.scene);
  const caption = edition.translate(moment.isAsked && question ? question.text : sentence);
  return `<b>${escapeXml(caption)}</b>${await picture(edition, story, moment)}`;
}

/**
 * A way into a part of the site. The first link looks like a button, and the figure leads there, too.
 *
 * @param {{ title: string, figure: string, text: string, links: Link[] }} content as HTML
 * @param {'h2' | 'h3'} [heading]
 */
export function entrance({ title, figure, text, links }, heading = 'h2') {
  const actions = links.map(([label, href]) => `<a href="${href}">${label}</a>`);
  return `<div class="entrance"><${heading}>${title}</${heading}>
<a class="frame" href="${links[0][1]}" tabindex="-1" aria-hidden="true">${figure}</a>
<p>${text}</p><div class="links">${actions.join(' ')}</div></div>`;
}

/**
 * @param {Edition} edition
 * @param {'home' | 'stories' | 'teach'} place
 * @param {string} [content] HTML above its links
 */
export function footer({ tag, root, words, license, repository }, place, content = '') {
  const { source, or, changelog, theme } = words.footer;
  const languages = LANGUAGES.filter((other) => other !== tag).map((other) => {
    // The front page has one URL for all languages.
    const href = place === 'home' ? `?lang=${other}` : placesIn(other)[place];
    return `<a href="${root}${href}" lang="${other}" hreflang="${other}">${languageName(other)}</a>`;
  });
  const sourceLink = repository ? `<a href="${escapeXml(repository)}"><b>${source}</b></a>` : '';
  return `<footer>${content}<div class="links">${sourceLink}
<a href="${root}LICENSES.txt">${license.replace(' OR ', ` ${or} `)}</a>
<a href="${root}docs/CHANGELOG.html">${changelog}</a> ${languages.join(' ')}
<button type="button" data-theme-toggle>${theme}</button></div></footer>`;
}
