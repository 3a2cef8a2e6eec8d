// What the search finds among the stories.
import { figuresOf } from '../lessons/lesson-files.mjs';
import { themeTitle } from '../site/story-cards.mjs';

/** @typedef {import('../../www/site/search/engine.js').Entry} Entry */
/** @typedef {import('../site/overview-parts.mjs').Edition} Edition */

/** A story lists its most important keywords first. */
const MAIN_KEYWORDS = 3;

/**
 * The stories about which the course asks questions. Their descriptions tell the answers.
 *
 * @param {import('../lessons/lesson-files.mjs').Lesson[]} lessons
 */
function askedIn(lessons) {
  const figures = lessons.flatMap(({ text, rules }) =>
    figuresOf(text).filter(({ questions }) => questions !== undefined || rules !== undefined),
  );
  return new Set(figures.map(({ scenario }) => scenario));
}

/**
 * @param {Edition} edition whose links start at the root of the site
 * @param {import('../lessons/lesson-files.mjs').Lesson[]} lessons
 * @returns {Entry[]}
 */
export function storyEntries({ stories, words, wasm, link, translate }, lessons) {
  const asked = askedIn(lessons);
  /** @type {Map<string, string>} */
  const protocols = new Map(wasm.protocols().map((/** @type {any} */ { protocol, title }) => [protocol, title]));

  return stories.map(({ name, title, theme, keywords, story, protocol, scenes }) => {
    const protocolTitle = protocols.get(protocol) ?? protocol;
    const isProtocolClear = protocol === 'raft' || title.includes(protocolTitle);
    const facts = [
      !isProtocolClear && protocolTitle,
      themeTitle(words, theme),
      scenes > 0 ? words.scenes({ count: scenes }) : words.unnarrated,
    ];

    const translatedStory = translate(story);
    const description = translatedStory.replace(/\s+/g, ' ').replaceAll('`', '');
    const isSpoiler = asked.has(name);
    const isTranslated = translate(title) !== title;
    const isStoryTranslated = translatedStory !== story;
    /** @type {Entry['english']} */
    const english = [];
    if (!isTranslated) english.push('title');
    if (!isStoryTranslated) english.push('text');
    const card = words.cards[/** @type {keyof typeof words.cards} */ (name)];

    return {
      kind: 'story',
      href: link(`story=${name}`).replaceAll('&amp;', '&'),
      title: translate(title),
      context: [...new Set(facts)].filter(Boolean).join(' · '),
      text: isSpoiler ? '' : description,
      unshown: [isSpoiler && description, isStoryTranslated && story, card?.line, protocolTitle]
        .filter(Boolean)
        .join('\n'),
      topic: [...keywords.split(',', MAIN_KEYWORDS), card?.title].filter(Boolean).join(', '),
      keywords: [keywords, isTranslated && title].filter(Boolean).join(', '),
      english,
    };
  });
}
