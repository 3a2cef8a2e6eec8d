// Everything that a link, a lecture or the stored progress can name, with its meaning. Words are no part of a meaning
// wherever something else can stand for it, so they may change.

import { createHash } from 'node:crypto';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { listQuestions } from '../../tools/lessons/book.mjs';
import { readLessons } from '../../tools/lessons/lesson-files.mjs';
import { ruleListsOf } from '../../tools/lessons/lesson-end.mjs';
import { translateExercise } from '../../tools/lessons/translate-exercise.mjs';
import { unpackRecording } from '../views/story/recording.js';
import { currentName } from '../teaching/course/progress.js';
import { RENAMED_QUESTIONS } from '../teaching/course/renamed-questions.js';
import { sceneIds } from '../core/model/scene-ids.js';

/** `name` begins with its kind: `scene election 3`. `note` is for readers. */

/** What an author does if a target has lost its meaning. */
const ADVICE = {
  story:
    'Keep the file, and every scene that has a number. Insert or append a scene with a name: say 2a "…". ' +
    'A scenario that had no scenes gets 0a, 0b and so on.',
  scene:
    'Links lead to the state at the end of this scene. Insert a scene with a name: say 2a "…". ' +
    'If the story must take another course, write it under a new name, and keep this one.',
  lecture: 'Keep the file under this name.',
  exercises: 'Keep the generator of this kind and level, and its count. Make other exercises as a new kind.',
  lesson: 'Keep the name of the file after its number. The number may change.',
  question: "Add its name to www/teaching/course/renamed-questions.js, with its new words, or with '' if it is gone.",
  exam: 'Keep this list in the first lines of the exam in each language, as rules_N with this number, next to the new rules.',
};

/** Released targets whose result was wrong, each with its corrected meaning. CHANGELOG.md lists them. */
const CORRECTED = new Map([
  // The followers were in terms that no majority could be in after the election of term 7.
  ['scene figure_7 0a', '9d4c2b34'],
]);

const hashOf = (value) => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 8);

const namesIn = async (folder, extension) =>
  (await readdir(folder)).filter((file) => file.endsWith(extension)).map((file) => file.slice(0, -extension.length));

/** What the picture shows of the cluster, without messages. */
function stateOf({ nodes, cuts }) {
  const hasLogs = nodes.some(({ last }) => last > 0);
  const states = nodes.map(({ id, mark, epoch, isUp, isPaused, vote, last, entries, store = [] }) => {
    const values = store.map(({ key, value }) => `${key}=${value}`).join(' ');
    // In the recorded hashes, the pairs of a cluster without logs count as its entries.
    const length = hasLogs ? last : store.length;
    const epochs = hasLogs
      ? entries.map((entry) => entry.epoch?.number)
      : store.map(({ value }) => value.charCodeAt(value.length - 1));
    return [[id, mark, epoch?.number, isUp, isPaused, vote, length, values], epochs];
  });
  return [cuts, states];
}

export async function storyTargets(from) {
  const recorded = await namesIn(join(from, 'pkg/recordings'), '.json');
  const targets = [];
  for (const name of await namesIn(join(from, 'scenarios'), '.toml')) {
    if (name === 'list') continue;
    targets.push([`story ${name}`]);
    if (!recorded.includes(name)) {
      // Every number leads to its end, so no scene that it gets later may have one.
      targets.push([`story ${name} numbers`, '0']);
      continue;
    }
    const { scenes } = unpackRecording(JSON.parse(await readFile(join(from, `pkg/recordings/${name}.json`), 'utf8')));
    const ids = sceneIds(scenes.map((scene) => scene.name));
    // Neighbours can end in the same state. Then only their count shows that they have moved.
    targets.push([`story ${name} numbers`, String(ids.filter(Number).length)]);
    for (const [at, { frames, sentence }] of scenes.entries()) {
      targets.push([`scene ${name} ${ids[at]}`, hashOf(stateOf(frames[frames.length - 1])), sentence]);
    }
  }
  return targets;
}

export const lectureTargets = async (from) =>
  (await namesIn(join(from, 'teaching/lecture/lectures'), '.toml')).map((name) => [`lecture ${name}`]);

/** A sheet has the same link as its first exercise. */
export function exerciseTargets(exercises) {
  const numbersIn = (texts) => JSON.stringify(texts).match(/\d+/g);
  // If an exercise shows only n1, every event is about n1, and it is a matter of wording whether the event says so.
  const withoutSubject = (events, nodes) =>
    nodes.length === 1 ? events.map((event) => event.replaceAll('n1', '')) : events;
  const inEnglish = (question) => translateExercise(question, 'en');
  const situation = ({ nodes, events, requests, choices }) => [
    nodes.map((node) => [node.name, node.log, node.term, node.is_leader, node.is_down, node.match_index]),
    numbersIn([withoutSubject(events, nodes), requests]),
    choices.map(({ id, is_right }) => [numbersIn(id), is_right]),
  ];
  return Object.entries(exercises).map(([name, all]) => [
    `exercises ${name.replace(/-(?=\d+$)/, ' ')}`,
    hashOf(all.map(inEnglish).map(situation)),
  ]);
}

export async function lessonTargets(from, folder) {
  const targets = [];
  for (const lesson of await readLessons('en', folder)) {
    targets.push([`lesson ${lesson.name}`]);
    for (const question of await listQuestions(from, lesson)) targets.push([`question ${lesson.name} ${question}`]);
    for (const [at, rules] of ruleListsOf(lesson).entries()) targets.push([`exam ${at + 1}`, rules.join('; ')]);
  }
  return targets;
}

/** A sentence for each recorded target that has lost its meaning. */
export function findChanges(recorded, current, renamed = RENAMED_QUESTIONS) {
  const meanings = new Map(current.map(([name, meaning = '']) => [name, meaning]));
  return recorded.flatMap(([name, meaning = '', note]) => {
    const [kind, lesson, ...words] = name.split(' ');
    const question = kind === 'question' ? currentName(lesson, words.join(' '), renamed) : undefined;
    const now = meanings.get(question ? `question ${lesson} ${question}` : name);
    if (now === (CORRECTED.get(name) ?? meaning) || question === '') return [];
    return `“${name}”${note ? ` (${note})` : ''} ${now === undefined ? 'is gone' : 'has changed'}. ${ADVICE[kind]}`;
  });
}

/** A line for each target, with tabs between its parts. */
export const writeTargets = (targets) => targets.map((target) => `${target.join('\t')}\n`).join('');

export const parseTargets = (text) =>
  text
    .split('\n')
    .filter(Boolean)
    .map((line) => line.split('\t'));
