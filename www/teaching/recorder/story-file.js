// A recorded story as a scenario file, and back. Each scene is a sentence, one step, and the time until which it plays:
//
//   say "The leader n1 crashes. n4 wins term 2."
//   crash n1
//   at 254.108ms
//   ask "Which servers could lead now?" now electable ?

import { scenarioFormat } from '../../core/model/scenario-format.js';
import { tomlText } from '../../core/model/toml.js';

/**
 * A scene as the user has made it. Everything else follows from playing it.
 *
 * @typedef {object} DraftScene
 * @property {string} step such as `crash n1`; empty if only time passes, and in the first scene
 * @property {boolean} [isHeld] whether the scene ends before any time passes
 * @property {{ text: string, replaces: string, facts?: string }} [caption] the user's own, with the English prewritten
 *   one of that moment and the facts that it reported. Only earlier releases read `replaces`.
 * @property {Question} [question] comes after the scene
 * @property {PointLines} [points] from an edited file; the recorder only keeps them
 */

/**
 * The `point` lines of a scene, by the kind of line that they follow.
 *
 * @typedef {Partial<Record<'say' | 'step' | 'wait' | 'ask', string[]>>} PointLines
 */

/**
 * @typedef {{ text: string, condition: string, entry?: string }} Question `condition` as in an `ask` line; `entry` is
 *   the one that it names
 */
/** @typedef {import('../../core/session/wasm.js').Wasm} Wasm */
/** @typedef {{ title: string, servers: number, scenes: DraftScene[] }} Story */
/**
 * @typedef {{ caption: string, step: string, until?: number, question?: Question, points?: PointLines }}
 *   WrittenScene `until` is in microseconds
 */

/** In characters. Three lines of the stage hold about as many. */
export const MAX_TEXT = 160;
export const MAX_SCENES = 50;
export const SERVER_COUNTS = [3, 4, 5, 7];

/**
 * The first format that the recorder wrote. An older story continues under the current rules, and `Draft.openFile`
 * rejects it if a scene then ends at another time.
 */
const FIRST_FORMAT = 4;
/** Every story begins with a leader. */
const PRELUDE = ['timeout n1', 'settle'];

/**
 * @param {number} servers
 * @returns {Story}
 */
export const newStory = (servers) => ({ title: '', servers, scenes: [{ step: '', isHeld: true }] });

/**
 * A text as one line of a script has it, where every gap is one space.
 *
 * @param {string} text
 */
export const cleanText = (text) =>
  [...text.replace(/[\s\p{Cc}\p{Cs}\ufffe\uffff]+/gu, ' ').trim()].slice(0, MAX_TEXT).join('').trim();

/** @param {Question} question */
export const askLine = ({ text, condition }) => `ask "${text}" ${condition}`;

/**
 * The last entry of a scenario file. Between ''' nothing needs an escape, but nothing can have one.
 *
 * @param {string} lines
 */
const scriptEntry = (lines) =>
  lines.includes("'''") ? `script = ${tomlText(lines)}\n` : `script = '''\n${lines}\n'''\n`;

/**
 * The format that a file with this line needs.
 *
 * @param {Wasm} wasm
 * @param {string} line
 */
const formatWith = (wasm, line) => entriesOf(wasm, wasm.write_scenario([['script', line, true]])).format;

/**
 * @param {Wasm} wasm
 * @param {string} title
 * @param {number} servers
 * @param {WrittenScene[]} scenes
 */
export function writeStory(wasm, title, servers, scenes) {
  const blocks = scenes.map(({ caption, step, until, question, points = {} }) => [
    `say "${caption}"`,
    ...(points.say ?? []),
    ...(step ? [step] : []),
    ...(points.step ?? []),
    ...(until === undefined ? [] : [`at ${until / 1000}ms`]),
    ...(points.wait ?? []),
    ...(question ? [askLine(question)] : []),
    ...(points.ask ?? []),
  ]);
  const pointLine = scenes.flatMap(({ points = {} }) => Object.values(points).flat()).at(0);
  const settings = [
    `format = ${pointLine ? formatWith(wasm, pointLine) : scenarioFormat(wasm)}`,
    `title = ${tomlText(title)}`,
    `num_nodes = ${servers}`,
    'num_clients = 3',
    'noop = false',
    'overwrite = true',
  ];
  return `${settings.join('\n')}\n${scriptEntry([PRELUDE, ...blocks].map((lines) => lines.join('\n')).join('\n\n'))}`;
}

/**
 * The entries of a file as they are typed.
 *
 * @param {Wasm} wasm
 * @param {string} text
 */
function entriesOf(wasm, text) {
  const { format, script = '', ...others } = Object.fromEntries(wasm.scenario_entries(text));
  const lines = String(script)
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  const content = JSON.stringify(Object.entries({ ...others, title: '', lines }).sort());
  return { format: Number(format), servers: Number(others.num_nodes), lines, content };
}

/**
 * The scenes of a file that has the form of a recorded one.
 *
 * @param {Wasm} wasm
 * @param {string} text
 * @returns {{ title: string, servers: number, scenes: WrittenScene[] } | undefined} undefined if the recorder would
 *   lose a setting or a line of it
 */
export function readStory(wasm, text) {
  try {
    const { title, lines } = wasm.read_outline(text);
    const { format, servers, lines: typed, content } = entriesOf(wasm, text);

    /** @type {WrittenScene[]} */
    const scenes = [];
    let lastKind = /** @type {keyof PointLines} */ ('say');
    for (const [index, line] of [...lines.entries()].slice(PRELUDE.length)) {
      const { kind, sentence = '', condition = '', at, wait } = line;
      const scene = scenes[scenes.length - 1];
      if (kind === 'point') {
        // The recorder decides how much time passes.
        if (wait) return undefined;
        scene.points = { ...scene.points, [lastKind]: [...(scene.points?.[lastKind] ?? []), typed[index]] };
        continue;
      }
      lastKind = kind === 'say' || kind === 'ask' || kind === 'wait' ? kind : 'step';
      if (kind === 'say') scenes.push({ caption: cleanText(sentence), step: '' });
      else if (kind === 'ask') scene.question = { text: cleanText(sentence), condition };
      else if (kind === 'wait') scene.until = at;
      else scene.step = typed[index];
    }

    const isSame = content === entriesOf(wasm, writeStory(wasm, '', servers, scenes)).content;
    const isKnown = format >= FIRST_FORMAT && SERVER_COUNTS.includes(servers);
    return isSame && isKnown && scenes.length <= MAX_SCENES && scenes[0].step === ''
      ? { title: cleanText(title), servers, scenes }
      : undefined;
  } catch {
    return undefined;
  }
}
