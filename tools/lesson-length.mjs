// Prints a table with the length of each lesson.
//
//   node tools/lesson-length.mjs [language]
import { readLessons } from './lessons/lesson-files.mjs';
import { measureLesson } from './lessons/lesson-length.mjs';

const lessons = await readLessons(process.argv[2]);
const lengths = await Promise.all(lessons.map((lesson) => measureLesson('www', lesson)));
console.table(Object.fromEntries(lengths.map(({ name, ...length }) => [name, length])));
