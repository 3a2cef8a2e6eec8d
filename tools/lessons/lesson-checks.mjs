// Mistakes in the text of a lesson that would leave a page which looks right. tools/lessons/lesson-figures.mjs finds
// those about figures.
import { basename } from 'node:path';
import { oneLine } from './lesson-files.mjs';

/** @typedef {import('./lesson-files.mjs').Lesson} Lesson */

const QUESTION = /((?:^> .*\n)+)>\n(> - \[[ x]\].*\n(?:>.*\n)*)/gm;
const LINK = /\[([^[\]]*)\]\(([^)]*)\)/g;

/** @param {Lesson} lesson */
const numberInName = ({ file }) => parseInt(basename(file));

/**
 * @param {Lesson} lesson
 * @param {Lesson[]} lessons all of its edition
 * @param {import('./book.mjs').Edition['texts']} texts
 * @returns {string[]} a sentence for each
 */
export function findMistakes(lesson, lessons, texts) {
  // A translation is found by its name, so only the numbers of English files matter.
  const mistakes = lessons
    .filter((other) => other.tag === 'en' && lesson.tag === 'en')
    .filter((other) => other.number < lesson.number && numberInName(other) === numberInName(lesson))
    .map(({ file }) => `${basename(file)} has the same number: renumber one of them.`);
  for (const [, question, choices] of lesson.text.matchAll(QUESTION)) {
    if (!/^> - \[x\]/m.test(choices)) mistakes.push(`mark the right choice of “${oneLine(question)}” with [x].`);
  }
  for (const [, lines, target] of lesson.text.matchAll(LINK)) {
    const words = oneLine(lines);
    if (/^#?scene/i.test(target) && !target.startsWith('#scene='))
      mistakes.push(`the link to ${target} is broken: link to a scene as #scene=3.`);
    const linked = lessons.find(({ name }) => target.split('#')[0] === `${name}.html`);
    const number = Number(/\d+/.exec(words));
    const namesLesson =
      words === String(number) || words.toLowerCase().includes(texts.lesson({ number }).toLowerCase());
    if (linked && namesLesson && number !== linked.number)
      mistakes.push(`the link “${words}” leads to ${target}, which is lesson ${linked.number}.`);
  }
  return mistakes;
}
