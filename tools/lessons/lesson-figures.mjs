// Joins the text of a lesson to its figures. www/teaching/course/figures.js brings the result to life.
//
// A passage is a figure with the text that belongs to it: its section, up to the next figure. There the servers and
// entries of the story get their color, and `[words](#scene=5a)` becomes a link that moves the figure.
import { epochClass } from '../../www/core/model/epoch-colors.js';
import { findScene, isNumbered, sceneIds } from '../../www/core/model/scene-ids.js';
import { pairText } from '../../www/views/stage/store-shapes.js';
import { addCards, cardLinesOf, findCardMistakes } from './lesson-cards.mjs';
import { figuresOf } from './lesson-files.mjs';
import { readRecording } from '../shared/picture.mjs';

/** @typedef {import('../../www/views/story/recording.js').Recording} Recording */
/** @typedef {import('./lesson-cards.mjs').Wording} Wording */

const FIGURE = /<p><raft-playground ([^>]*)><\/raft-playground><\/p>/;
const SCENE_LINK = /<a href="#scene=([^"]*)">/g;
/**
 * An entry, then what is left alone, and then a server (A1, L1 or R1 in Paxos). Marks in a question would give its
 * answer away.
 */
const NAMES = /<code>(\w+=\w+|no-op)<\/code>|<(h\d|code|fieldset|figure)\b.*?<\/\2>|<[^>]*>|\b([nALR]\d+)\b/gs;
/** Code such as `overwrite=true` is not meant as an entry. */
const MEANT = /^(n\d+|[a-z]=\w+)$/;

/**
 * The color of each server and entry: in the scene that the figure opens with, or else when it first appears.
 *
 * @param {Recording} recording
 * @param {number} start the position of that scene, from 1
 */
function colorsOf({ scenes }, start) {
  const frames = [...(scenes[start - 1]?.frames.slice(-1) ?? []), ...scenes.flatMap(({ frames }) => frames)];
  const colored = frames.flatMap(({ nodes }) =>
    nodes.flatMap(({ name, isUp, epoch, entries }) => [
      [name.replace(/^(\w)\w* /, (_, letter) => letter.toUpperCase()), epochClass(isUp ? epoch : undefined)],
      ...entries.map((entry) => [entry.text, epochClass(entry.epoch)]),
    ]),
  );
  // A value can also be in a request, an answer or a store.
  const plain = JSON.stringify(
    frames.map(({ nodes, clients }) => [nodes.map(({ store }) => store?.map(pairText)), clients]),
  );
  const values = (plain.match(/\w+=\w+/g) ?? []).map((value) => [value, epochClass(undefined)]);
  return new Map(/** @type {[string, string][]} */ ([...colored, ...values].reverse()));
}

/**
 * @param {string} from the page's sources
 * @param {string} html with one figure
 * @param {string} id for it
 * @param {Wording} wording
 * @param {string[]} problems
 * @param {(html: string) => string} fold
 */
async function linkPassage(from, html, id, wording, problems, fold) {
  const [{ scenario, scene = '1', questions }] = figuresOf(html);
  const recording = await readRecording(from, scenario).catch(() => undefined);
  if (!recording) problems.push(`${scenario} is not a built-in story with scenes.`);
  const { scenes = [], task } = recording ?? {};
  const names = scenes.map(({ name }) => name);
  const ids = sceneIds(names);
  const start = findScene(names, scene);
  const colors = recording ? colorsOf(recording, start) : new Map();
  const marked = html.replace(NAMES, (all, entry, _, node) => {
    const name = entry ?? node;
    if (colors.has(name)) {
      const tag = entry ? 'code' : 'span';
      return `<${tag} class="name ${colors.get(name)}">${name}</${tag}>`;
    }
    // In a task, the reader adds servers and entries.
    if (MEANT.test(name ?? '') && !task)
      problems.push(`the text mentions ${name}, which never appears in ${scenario}.`);
    return all;
  });
  const linked = marked.replace(SCENE_LINK, (_, target) => {
    const end = findScene(names, target);
    if (end === 0) problems.push(`a link leads to scene ${target}, which ${scenario} does not have.`);
    return `<a href="#${id}" data-scene="${ids[end - 1] ?? target}">`;
  });
  const figure = { id, scenario, scenes, start, hasQuestions: questions !== undefined };
  problems.push(...findCardMistakes(html, figure));
  const withCards = addCards(linked, figure, wording);
  // Without the name of a scene, the element would load the simulation for such a story.
  const opening = scene === '1' && start > 0 && !isNumbered(names) ? ` scene="${ids[0]}"` : '';
  const frame = (/** @type {string} */ _, /** @type {string} */ attributes) =>
    `<div class="frame"><raft-playground id="${id}" ${opening ? attributes.replace('scene="1"', '') : attributes}${opening}></raft-playground></div>`;
  return `<div ${task ? 'class="passage" id="task"' : 'class="passage beside"'}>\n${fold(withCards.replace(FIGURE, frame))}</div>\n`;
}

/**
 * The figure beside a lesson's title. www/teaching/course/opener.js plays it up to its first question. It asks that
 * question if the lesson's own figure does, because only then does it hide the verdicts that would give the answer
 * away.
 *
 * @param {string} from the page's sources
 * @param {import('./lesson-files.mjs').Lesson} lesson
 */
export async function openerHtml(from, { opener, text }) {
  const figure = figuresOf(text).find(({ scenario }) => scenario === opener);
  if (!figure)
    throw new Error(
      'Add the line "opener: NAME" at the top, where NAME is the scenario of one of the lesson’s figures.',
    );
  const { scenes } = await readRecording(from, opener);
  const names = scenes.map(({ name }) => name);
  const ids = sceneIds(names);
  const last = ids[scenes.findIndex(({ question }) => question)] ?? ids.at(-1);
  const opening = isNumbered(names) ? '' : ` scene="${ids[0]}"`;
  const questions = figure.questions === undefined ? '' : ' questions';
  return `<div class="frame"><raft-playground scenario="${opener}"${opening}${questions} data-last="${last}"></raft-playground></div>`;
}

/**
 * @param {string} from the page's sources
 * @param {string} html of a lesson
 * @param {Wording} wording
 * @param {(html: string) => string} [fold] gets the content of each passage, and each section without a figure
 * @returns {Promise<{ html: string, problems: string[] }>} a sentence for each mistake of the author
 */
export async function linkFigures(from, html, wording, fold = (piece) => piece) {
  /** @type {string[]} */
  const problems = [];
  const pieces = html.split(/(?=<h2)/).flatMap((section) => {
    const [before, first = '', ...others] = section.split(/(?=<p><raft-playground )/);
    return [before + first, ...others];
  });
  let linked = '';
  let count = 0;
  for (const piece of pieces) {
    if (FIGURE.test(piece)) linked += await linkPassage(from, piece, `figure-${(count += 1)}`, wording, problems, fold);
    else linked += fold(piece);
  }
  for (const [, target] of linked.matchAll(SCENE_LINK))
    problems.push(`a link leads to scene ${target}, but its section has no figure.`);
  for (const target of cardLinesOf(linked))
    problems.push(`a card refers to scene ${target}, but its section has no figure.`);
  return { html: linked, problems: [...new Set(problems)] };
}
