// Measures a lesson. The minutes on its page are an estimate by the rule below; nobody has timed readers.
import { figuresOf, readStory } from './lesson-files.mjs';

/** The minutes for one of each. A technical text is read more slowly than a novel. */
const MINUTES = { words: 1 / 150, scenes: 1 / 6, questions: 1, sliders: 2, tasks: 3, exercises: 2 };

/**
 * The text with its questions and their reasons, without headings and markup.
 *
 * @param {string} text Markdown
 */
const proseOf = (text) => text.replace(/^#.*|^(?:>| |- |\[[ x]\]|\d+\. )+|<[^>]*>|\]\([^)]*\)|[*`[|]/gm, '');

const UNSPACED = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/u;
const segmenter = new Intl.Segmenter('zh', { granularity: 'word' });

/**
 * What lies between spaces is one word, unless its script has no spaces.
 *
 * @param {string} prose
 */
function countWords(prose) {
  const wordsOf = (/** @type {string} */ piece) =>
    UNSPACED.test(piece) ? [...segmenter.segment(piece)].map(({ segment }) => segment) : [piece];
  const words = prose.split(/\s+/).flatMap(wordsOf);
  return words.filter((word) => /[\p{L}\d]/u.test(word)).length;
}

/**
 * @param {string} from the page's sources
 * @param {import('./lesson-files.mjs').Lesson} lesson
 */
export async function measureLesson(from, { name, text, questions, practice }) {
  const prose = proseOf(text);
  const counts = {
    words: countWords(prose),
    scenes: 0,
    questions: questions.length,
    sliders: text.match(/ data-experiment=/g)?.length ?? 0,
    tasks: 0,
    exercises: practice?.split(',').length ?? 0,
  };
  for (const figure of figuresOf(text)) {
    const story = await readStory(from, figure.scenario);
    if (story.task) counts.tasks += 1;
    else counts.scenes += story.scenes;
    if ('questions' in figure) counts.questions += story.questions.length;
  }
  const minutes = Object.entries(counts).reduce(
    (sum, [kind, count]) => sum + count * MINUTES[/** @type {keyof typeof MINUTES} */ (kind)],
    0,
  );
  const sentences = prose.match(/[.!?][”“)]?(?=\s)|[。！？]/g)?.length ?? 1;
  return { name, ...counts, wordsPerSentence: Math.round(counts.words / sentences), minutes: Math.round(minutes) };
}
