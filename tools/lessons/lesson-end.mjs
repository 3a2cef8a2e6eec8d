// What follows the text of a lesson: its exercises, the switches for its rules, and the result of the exam.
import { wordedRules } from '../../www/views/break-it/rules.js';
import { addressOf, exerciseHtml, withoutNeedlessLogs } from '../../www/teaching/course/exercise-html.js';
import { joinSentences } from '../../www/core/model/punctuation.js';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { COUNT, KINDS } from './exercises.mjs';
import { translateExercise } from './translate-exercise.mjs';

/** @param {string} [practice] `who-can-win 1 7, who-can-win 2 3` */
export const parsePractice = (practice = '') =>
  practice
    .split(', ')
    .filter(Boolean)
    .map((text) => text.split(' '))
    .map(([kind, level, seed]) => ({ kind, level: Number(level), seed: Number(seed) }));

/** @param {string} [bugs] `forget_vote restart-voter, no_sessions` */
export const parseBugs = (bugs = '') =>
  bugs
    .split(', ')
    .filter(Boolean)
    .map((text) => text.split(' '))
    .map(([bug, test]) => ({ bug, test }));

/** @param {string} [rules] a list in Markdown */
export const parseRules = (rules = '') => [...rules.matchAll(/^ *- (.*)$/gm)].map(([, rule]) => rule);

/**
 * Each list of rules that the exam ever had, oldest first: `rules_1`, `rules_2` and so on, and then `rules`.
 *
 * @param {import('./lesson-files.mjs').Lesson} lesson
 */
export function ruleListsOf(lesson) {
  const fields = /** @type {Record<string, any>} */ (lesson);
  const lists = [];
  while (fields[`rules_${lists.length + 1}`]) lists.push(fields[`rules_${lists.length + 1}`]);
  return lesson.rules ? [...lists, lesson.rules].map(parseRules) : [];
}

/**
 * @param {string | undefined} practice
 * @param {import('./exercises.mjs').Exercises} all
 * @param {import('./book.mjs').Edition} edition
 */
export function exercisesHtml(practice, all, { tag, texts }) {
  const words = texts.practice;
  const exercises = parsePractice(practice).map(({ kind, level, seed }, at) => {
    const link = `<a href="${escapeXml(addressOf(kind, level, seed))}">${words.address}</a>`;
    const original = all[`${kind}-${level}`]?.[seed - 1];
    if (!original)
      throw new Error(
        `Unknown exercise "${kind} ${level} ${seed}": expected a kind (${Object.keys(KINDS).join(', ')}), a level from 1 to 3, and a seed from 1 to ${COUNT}.`,
      );
    const question = withoutNeedlessLogs(translateExercise(original, tag), kind);
    const html = exerciseHtml(question, `<h3>${words.exercise({ number: at + 1 })}</h3>`, link, words);
    return `<section class="exercise" data-exercise="${kind} ${level} ${seed}">\n${html}\n</section>\n`;
  });
  return exercises.length > 0 ? `<h2>${words.exercises}</h2>\n${exercises.join('')}` : '';
}

/**
 * @param {string | undefined} bugs
 * @param {string} root the way to the page
 * @param {import('./book.mjs').Edition} edition
 */
export function switchesHtml(bugs, root, { tag, texts }) {
  const { breaking } = texts;
  const all = parseBugs(bugs);
  if (all.length === 0) return '';
  const language = tag === 'en' ? '' : `lang=${tag}&amp;`;
  const items = all.map(({ bug, test }) => {
    const label = wordedRules(tag).find(({ name }) => name === bug)?.rule;
    if (!label) throw new Error(`Unknown bug "${bug}": expected a name from docs/bugs.md.`);
    const link = `<a href="${root}?view=break&amp;${language}bug=${bug}">${label}</a>`;
    return `<li>${link}${test ? ` · ${breaking.test({ name: `<code>${test}</code>` })}` : ''}</li>`;
  });
  const command = `<a href="${root}docs/test-your-raft.html"><code>raft-playground test</code></a>`;
  const ownRaft = all.some(({ test }) => test) ? [breaking.ownRaft({ command })] : [];
  const about = joinSentences([breaking.about, ...ownRaft], tag);
  return `<section class="switches"><h2>${breaking.title}</h2>\n<p>${about}</p>\n<ul>${items.join('')}</ul></section>\n`;
}

/**
 * The place for the result, with the rule that each question is about. www/teaching/course/exam.js shows it.
 *
 * @param {import('./lesson-files.mjs').Lesson} lesson
 * @param {import('./book.mjs').Edition['texts']} texts
 */
export function resultHtml(lesson, { exam }) {
  const items = parseRules(lesson.rules).map((rule) => `<li>${escapeXml(rule)}</li>`);
  if (items.length === 0) return '';
  return `<section id="result" data-rules="${escapeXml(JSON.stringify(ruleListsOf(lesson)))}">
<h2>${exam.title}</h2>
<p>${exam.about}</p>
<ul>${items.join('')}</ul>
</section>
`;
}
