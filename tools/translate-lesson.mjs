// Starts the translation of a lesson from a copy of the English, or marks it as current.
//
//   node tools/translate-lesson.mjs start fr election
//   node tools/translate-lesson.mjs done fr election
import { lessonStatuses, markCurrent, startLesson } from './lessons/lesson-translations.mjs';
import { TRANSLATIONS } from './shared/languages.mjs';

/** @type {(problem: string) => never} */
function fail(problem) {
  console.error(problem);
  process.exit(1);
}

const [action, tag, name] = process.argv.slice(2);
if (!['start', 'done'].includes(action) || !name) fail('usage: node tools/translate-lesson.mjs start|done TAG LESSON');
if (!TRANSLATIONS.includes(tag)) fail(`www/locales/ has no language ${tag}: run ./build.sh translate ${tag} first`);

const lessons = await lessonStatuses(tag);
const lesson = lessons.find((each) => each.name === name);
if (!lesson) fail(`unknown lesson ${name}: expected one of ${lessons.map((each) => each.name).join(', ')}`);

if (action === 'start') {
  if (lesson.status !== 'missing') fail(`${lesson.path} exists already`);
  await startLesson(lesson, tag);
  console.log(`Translate ${lesson.path}, and then run: node tools/translate-lesson.mjs done ${tag} ${name}`);
} else {
  if (lesson.status === 'missing') fail(`${lesson.path} is missing: create it with start`);
  await markCurrent(lesson);
  console.log(`${lesson.path} is current.`);
}
