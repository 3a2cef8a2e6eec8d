// A caption that names an entry by its number is useless if the reader must first search for that entry. So the scene
// of such a caption in a built-in story has to point at it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse } from 'smol-toml';
import { shippedScenarios } from './shipped-scenarios.js';

const ONLY_IN_MESSAGES = 'The command is still in flight, so no log has that slot.';
const IN_SNAPSHOT = 'The server lacks the entry, and the leader has it only inside its snapshot.';
const IN_REPLY = 'The index is that of a reply, so the scene points at the matchIndex that results from it.';

/** Why a scene does not point at something that its caption names, by story and thing. */
const EXCEPTIONS = {
  'duplicate_reply: index 1': IN_REPLY,
  'duplicate_reply: index 2': IN_REPLY,
  'duplicate_reply: index 3': IN_REPLY,
  'gap: slot 2': 'The slot is a gap in every log.',
  'gap: slots 1, 2 and 3': ONLY_IN_MESSAGES,
  'install_snapshot: entry 2': IN_SNAPSHOT,
  'log_repair: nextIndex': 'The picture shows the nextIndex of a log that is being repaired anyway.',
  'paxos_round: slot 1': ONLY_IN_MESSAGES,
  'task_snapshot: entry 3': IN_SNAPSHOT,
};

/** Such as `entry 10`, `entries 1 to 5` and `slots 1, 2 and 3`. */
const NUMBERED_ENTRIES = /\b(?:entry|entries|index|slots?) \d+(?:(?:,| and| to) \d+)*/gi;
const INDEX_NAMES = /\b(?:next|match|commit)Index\b/g;

/**
 * The scenes of a script, each with its `point` lines.
 *
 * @param {string} script
 */
function scenesOf(script) {
  const [, ...scenes] = script.split(/^say /m);
  return scenes.map((scene) => ({
    caption: scene.split('\n')[0],
    pointLines: scene.split('\n').filter((line) => line.startsWith('point ')),
  }));
}

/**
 * @param {string} pointLine
 * @param {number} index
 */
function coversEntry(pointLine, index) {
  const range = /\bentr(?:y|ies) (\d+)(?:-(\d+))? on /.exec(pointLine);
  if (!range) return false;
  const [, first, last = first] = range;
  return Number(first) <= index && index <= Number(last);
}

/**
 * What the captions of a script name, although their scenes do not point at it.
 *
 * @param {string} script
 * @returns {string[]}
 */
function findUnmarked(script) {
  return scenesOf(script).flatMap(({ caption, pointLines }) => {
    const isFramed = (number) => pointLines.some((line) => coversEntry(line, Number(number)));
    const isDrawn = (name) => pointLines.some((line) => line.startsWith(`point ${name} `));
    const entries = caption.match(NUMBERED_ENTRIES) ?? [];
    const indexNames = caption.match(INDEX_NAMES) ?? [];
    return [
      ...entries.filter((words) => !words.match(/\d+/g).every(isFramed)),
      ...indexNames.filter((name) => !isDrawn(name)),
    ];
  });
}

test('a built-in story points at each numbered entry and each index that a caption names', () => {
  const unmarked = shippedScenarios.flatMap(({ name, text }) => {
    const { script = '' } = parse(text);
    return findUnmarked(script).map((thing) => `${name}: ${thing}`);
  });
  // An exception that is no longer needed fails, too.
  assert.deepEqual(unmarked.sort(), Object.keys(EXCEPTIONS).sort());
});

test('a pointer counts only for its own scene, and only for what it points at', () => {
  const script = [
    'say "Entries 4 to 6 differ, so n1 lowers nextIndex."',
    'point entries 4-6 on n2',
    'point nextIndex n1',
    'say "Entry 5 raises the matchIndex."',
    'point copies of entry 4 on n1',
    'point nextIndex n1',
  ];
  assert.deepEqual(findUnmarked(script.join('\n')), ['Entry 5', 'matchIndex']);
});
