// What the page offers when a story has ended, and in the challenge of the front page; see
// www/core/widgets/offer-links.js.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { encodeLink } from '../../www/core/session/share-link.js';
import { figuresOf, readLessons } from '../lessons/lesson-files.mjs';
import { measureLesson } from '../lessons/lesson-length.mjs';

/** @typedef {import('./overview-parts.mjs').Edition} Edition */
/** @typedef {Edition['stories'][number]} Story */
/** @typedef {import('../lessons/lesson-files.mjs').Lesson} Lesson */
/** @typedef {import('../../www/core/widgets/offer-links.js').Offer} Offer */

/** The story whose given logs raise the question of how they came about. */
const STORY_WITH_HISTORY = 'figure_7';

/**
 * The first lesson that shows a story in a figure, or else the first that links to it.
 *
 * @param {Lesson[]} lessons
 * @param {Story} story
 */
function lessonOf(lessons, { name }) {
  const link = new RegExp(`[?&]story=${name}\\b`);
  const showing = lessons.find(({ text }) => figuresOf(text).some(({ scenario }) => scenario === name));
  return showing ?? lessons.find(({ text }) => link.test(text));
}

/**
 * @param {Edition} edition
 * @param {Story} story
 * @returns {Offer}
 */
function storyOffer({ tag, words, translate }, { name, title }) {
  return {
    label: words.offers.nextStory,
    title: translate(title),
    lang: translate(title) === title ? 'en' : tag,
    href: `?story=${name}`,
  };
}

/**
 * @param {Edition} edition
 * @param {Lesson} lesson
 * @returns {Promise<Offer>}
 */
async function lessonOffer({ from, words, place }, lesson) {
  const { number, title, name, tag: lang } = lesson;
  const { minutes } = await measureLesson(from, lesson);
  return { label: words.offers.lesson({ number, minutes }), title, lang, href: `${place('learn')}${name}.html` };
}

/**
 * A link that contains the history of a story's given logs.
 *
 * @param {Edition} edition
 * @returns {Promise<Offer>}
 */
async function historyOffer({ from, wasm, tag, words }) {
  const story = await readFile(join(from, `scenarios/${STORY_WITH_HISTORY}.toml`), 'utf8');
  const href = `?view=stage${await encodeLink(wasm.history_of_logs(story))}`;
  return { label: words.offers.firstLogs, title: words.offers.history, lang: tag, href };
}

/**
 * Writes `offers-en.json` or its like. Stories follow each other as in scenarios/list.toml, and a narrated one never
 * leads to one without narration.
 *
 * @param {Edition} edition of a page at the root of the site
 * @param {string} to the built folder
 */
export async function writeOffers(edition, to) {
  const { tag, stories, names, place } = edition;
  const words = edition.words.offers;
  // The exam asks about its stories, and does not explain them.
  const lessons = (await readLessons(tag)).filter(({ rules }) => !rules);
  const lessonOffers = await Promise.all(lessons.map((lesson) => lessonOffer(edition, lesson)));
  /** @type {Offer[]} */
  const afterLast = [
    { label: names.break, title: words.breakIt, lang: tag, href: '?view=break' },
    { label: names.stories, title: words.allStories, lang: tag, href: place('stories') },
  ];

  const history = await historyOffer(edition);

  const offersAfter = (/** @type {Story} */ story) => {
    const peers = stories.filter(({ scenes }) => Boolean(scenes) === Boolean(story.scenes));
    const next = peers[peers.indexOf(story) + 1];
    const lesson = lessonOf(lessons, story);
    const onward = next ? [storyOffer(edition, next)] : afterLast;
    // A phone has room for two.
    if (story.name === STORY_WITH_HISTORY) return [onward[0], history];
    return lesson ? [onward[0], lessonOffers[lessons.indexOf(lesson)]] : onward;
  };
  /** @type {import('../../www/core/widgets/offer-links.js').Catalog} */
  const catalog = {
    label: words.label,
    firstLesson: lessonOffers[0],
    stories: stories.map((story) => ({ name: story.name, title: story.title, offers: offersAfter(story) })),
  };
  await writeFile(join(to, `offers-${tag}.json`), JSON.stringify(catalog));
}
