// The page Stories: a few to watch first, some more as cards, and the others by theme.
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { CARDS, storyCards, themeTitle } from './story-cards.mjs';

/** @typedef {import('./overview-parts.mjs').Edition} Edition */
/** @typedef {import('../../www/core/model/types.js').ListedScenario} Story */
/** @typedef {import('./story-cards.mjs').CardName} CardName */

/**
 * A newcomer watches these in this order, because each builds on those before it.
 *
 * @type {CardName[]}
 */
const FIRST_STORIES = ['election', 'replication', 'leader_crash', 'partition'];

/** A theme shows so many rows, of which the last may unfold the rest. */
const ROWS = 5;

/**
 * @param {Edition} edition
 * @param {Story} story
 */
const themeOf = ({ words }, { theme }) => themeTitle(words, theme);

/**
 * @param {Edition} edition
 * @param {Story} story
 */
const titleOf = ({ tag, translate }, { title }) =>
  tag !== 'en' && translate(title) === title
    ? `<span lang="en">${escapeXml(title)}</span>`
    : escapeXml(translate(title));

/**
 * @param {Edition} edition
 * @param {Story[]} stories
 */
function byTheme(edition, stories) {
  /** @type {Map<string, string[]>} */
  const themes = new Map();
  for (const story of stories) {
    const row = `<li><a href="${edition.link(`story=${story.name}`)}">${titleOf(edition, story)}</a></li>`;
    themes.set(themeOf(edition, story), [...(themes.get(themeOf(edition, story)) ?? []), row]);
  }
  // Themes of the same height stand side by side.
  const ordered = [...themes].sort(
    ([, one], [, other]) => Math.min(other.length, ROWS + 1) - Math.min(one.length, ROWS + 1),
  );
  const lists = ordered.map(([theme, rows]) => {
    const folded = rows.length > ROWS ? rows.splice(ROWS - 1) : [];
    const more = `<details><summary>${edition.words.stories.more({ count: folded.length })}</summary><ul>${folded.join('')}</ul></details>`;
    return `<div><h3>${escapeXml(theme)}</h3><ul>${rows.join('')}</ul>${folded.length > 0 ? more : ''}</div>`;
  });
  return `<div class="themes">${lists.join('\n')}</div>`;
}

/** @param {Edition} edition */
export async function galleryPage(edition) {
  const { stories, names, link } = edition;
  const words = edition.words.stories;
  const otherCards = /** @type {CardName[]} */ (Object.keys(CARDS)).filter((name) => !FIRST_STORIES.includes(name));
  const narrated = stories.filter(({ name, scenes }) => scenes > 0 && !(name in CARDS));
  const unnarrated = stories.filter(({ scenes }) => scenes === 0);
  const content = `<div class="page-head"><h1>${names.stories}</h1>
<div class="links"><a class="resume" href="${link('show=sessions')}" hidden>${words.resume}</a>
<a href="${link('show=open')}">${words.open}</a> <a href="${link('record')}">${edition.words.record}</a></div></div>
<div class="gallery"><h2>${words.first}</h2><p class="lead">${words.firstText}</p>
${await storyCards(edition, FIRST_STORIES, { isNumbered: true })}
<h2>${words.next}</h2>${await storyCards(edition, otherCards)}
<h2>${words.byTheme({ count: narrated.length })}</h2>${byTheme(edition, narrated)}
<details id="unnarrated"><summary><h2>${words.unnarrated({ count: unnarrated.length })}</h2></summary>
<p class="lead">${words.unnarratedText}</p>${byTheme(edition, unnarrated)}</details></div>`;
  return { description: words.description({ count: stories.length }), scripts: ['gallery.js'], content };
}
