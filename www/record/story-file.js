// A recorded story as a scenario file, and back. Each scene is a sentence, one step, and the time until which it plays:
//
//   say "The leader n1 crashes. n4 wins term 2."
//   crash n1
//   at 254.108ms
//   ask "Which servers could lead now?" now electable ?

import { parse } from 'smol-toml';
import { SAY } from '../story/scenes.js';

/**
 * A scene as the user has made it. Everything else follows from playing it.
 *
 * @typedef {object} Scene
 * @property {string} step such as `crash n1`; empty if only time passes, and in the first scene
 * @property {boolean} [isHeld] whether the scene ends before any time passes
 * @property {{ text: string, replaces: string }} [caption] the user's own, with the English prewritten one of that moment
 * @property {Question} [question] comes after the scene
 */

/** @typedef {{ text: string, condition: string, entry?: string }} Question `condition` as in an `ask` line; `entry` is the one that it names */
/** @typedef {{ title: string, servers: number, scenes: Scene[] }} Story */
/** @typedef {{ caption: string, step: string, until?: number, question?: Question }} WrittenScene `until` is in microseconds */

/** In characters. Three lines of the stage hold about as many. */
export const MAX_TEXT = 160;
export const MAX_SCENES = 50;
export const SERVER_COUNTS = [3, 4, 5, 7];

/** Those that the recorder has written, the present one first. Their rules differ only for a node that is added again. */
const FORMATS = [5, 4];
/** Every story begins with a leader. */
const PRELUDE = ['timeout n1', 'settle'];
const ASK = /^ask "(.*)" ([^"]+)$/;
const UNTIL = /^at ([\d.]+)ms$/;

/** @param {number} servers @returns {Story} */
export const newStory = (servers) => ({ title: '', servers, scenes: [{ step: '', isHeld: true }] });

/** A text as one line of a script has it, where every gap is one space. @param {string} text */
export const cleanText = (text) =>
  [...text.replace(/[\s\p{Cc}\p{Cs}\ufffe\uffff]+/gu, ' ').trim()].slice(0, MAX_TEXT).join('').trim();

/** @param {Question} question */
export const askLine = ({ text, condition }) => `ask "${text}" ${condition}`;

/** @param {string} text */
const escape = (text) => text.replace(/["\\]/g, '\\$&');

/** The last entry of a scenario file. Between ''' nothing needs an escape, but nothing can have one. @param {string} lines */
const scriptEntry = (lines) =>
  lines.includes("'''") ? `script = """\n${escape(lines)}\n"""\n` : `script = '''\n${lines}\n'''\n`;

/** @param {string} title @param {number} servers @param {WrittenScene[]} scenes */
export function writeStory(title, servers, scenes) {
  const blocks = scenes.map(({ caption, step, until, question }) => [
    `say "${caption}"`,
    ...(step ? [step] : []),
    ...(until === undefined ? [] : [`at ${until / 1000}ms`]),
    ...(question ? [askLine(question)] : []),
  ]);
  const settings = [
    `format = ${FORMATS[0]}`,
    `title = "${escape(title)}"`,
    `num_nodes = ${servers}`,
    'num_clients = 3',
    'noop = false',
    'overwrite = true',
  ];
  return `${settings.join('\n')}\n${scriptEntry([PRELUDE, ...blocks].map((lines) => lines.join('\n')).join('\n\n'))}`;
}

/**
 * The scenes of a file that has the form of a recorded one.
 *
 * @param {string} text
 * @returns {{ title: string, servers: number, scenes: WrittenScene[] } | undefined} undefined if the recorder would lose a
 *   setting or a line of it
 */
export function readStory(text) {
  try {
    const { title = '', ...file } = parse(text);
    if (!FORMATS.some((format) => format === file.format)) return undefined;
    const linesOf = (/** @type {unknown} */ script) =>
      String(script)
        .split('\n')
        .map((line) => line.trim())
        .filter(Boolean);
    /** @type {WrittenScene[]} */
    const scenes = [];
    for (const line of linesOf(file.script).slice(PRELUDE.length)) {
      const [say, ask, until] = [SAY, ASK, UNTIL].map((pattern) => pattern.exec(line));
      const scene = scenes[scenes.length - 1];
      if (say) scenes.push({ caption: cleanText(say[2]), step: '' });
      else if (ask) scene.question = { text: cleanText(ask[1]), condition: ask[2] };
      else if (until) scene.until = Math.round(Number(until[1]) * 1000);
      else scene.step = line;
    }
    const story = { title: cleanText(String(title)), servers: Number(file.num_nodes), scenes };
    /** @param {Record<string, unknown>} table */
    const contentOf = (table) =>
      JSON.stringify(Object.entries({ ...table, format: 0, title: '', script: linesOf(table.script) }).sort());
    const isSame = contentOf(file) === contentOf(parse(writeStory('', story.servers, scenes)));
    return isSame && SERVER_COUNTS.includes(story.servers) && scenes.length <= MAX_SCENES && scenes[0].step === ''
      ? story
      : undefined;
  } catch {
    return undefined;
  }
}
