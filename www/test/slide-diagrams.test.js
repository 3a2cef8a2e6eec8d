// The built-in diagrams of slides and lessons: what they claim, and that their text fits in every language.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addDiagrams } from '../../tools/lessons/lesson-diagrams.mjs';
import { LANGUAGES } from '../../tools/shared/languages.mjs';
import { readRecording } from '../../tools/shared/picture.mjs';
import { DIAGRAMS, diagramHtml } from '../teaching/diagrams/diagrams.js';
import { SERVERS } from '../teaching/diagrams/majorities.js';
import { TRANSITIONS } from '../teaching/diagrams/roles.js';
import { diagramTexts } from '../teaching/diagrams/texts.js';
import { ROLE_MARK } from '../views/stage/role-marks.js';
import { wasm } from './packages.js';
import { isTranslated, needs } from './translated.js';

const readScenes = async (story) => (await readRecording('www', story)).scenes;
const roleOf = ({ mark }) => Object.keys(ROLE_MARK).find((role) => ROLE_MARK[role] === mark);
const textsIn = (html, tag) => [...html.matchAll(new RegExp(`<${tag}\\b[^>]*>(.*?)<`, 'g'))].map(([, text]) => text);

test('a lecture file can name exactly the diagrams that are drawn', () => {
  const { warnings } = wasm.prepare_lecture('[[part]]\ndiagram = "other"', ['']);
  assert.ok(warnings[0].endsWith(`expected ${Object.keys(DIAGRAMS).join(', ')}.`), warnings[0]);
});

test('a lesson that names an unknown diagram fails to build', () => {
  assert.throws(() => addDiagrams('<figure data-diagram="role"></figure>', 'en'), /“role”. Use one of roles, /);
});

for (const tag of LANGUAGES) {
  test(`in ${tag}, every label is whole and legible, and a screen reader gets its words`, () => {
    const { rpcs, majorities } = diagramTexts(tag);
    const reworded = [rpcs.receivers, majorities.crashed];
    for (const name of Object.keys(DIAGRAMS)) {
      const html = diagramHtml(name, tag);
      assert.doesNotMatch(html, /…|undefined|NaN/);

      const labels = [...html.matchAll(/<text class="(?:start|middle|end)"[^>]* font-size="(.*?)">(.*?)</g)];
      assert.ok(labels.length > 5);
      const spoken = textsIn(html, 'li').join(' ');
      for (const [, size, text] of labels) {
        assert.ok(size >= 4, `${name}: “${text}” has shrunk to ${size}`);
        if (isTranslated(tag, 'slide-diagrams') && !reworded.includes(text))
          assert.ok(spoken.includes(text), `${name}: ${text}`);
      }
    }
  });
}

for (const [tag, candidate] of [
  ['de', />Kandidat</],
  ['zh-Hans', />候选者</],
]) {
  test(`in ${tag}, a diagram has the words of its language`, needs(tag, 'slide-diagrams'), () => {
    assert.match(diagramHtml('roles', tag), candidate);
  });
}

test('the roles change in the built-in stories just as the arrows say', async () => {
  const seen = new Set();
  for (const story of ['election', 'split_vote', 'higher_term', 'equal_timeouts', 'figure_8_overwritten']) {
    const frames = (await readScenes(story)).flatMap((scene) => scene.frames);
    for (const [at, { nodes }] of frames.slice(1).entries()) {
      for (const [index, after] of nodes.entries()) {
        const before = frames[at].nodes[index];
        const runsAgain = roleOf(after) === 'candidate' && after.epoch?.number !== before.epoch?.number;
        if (!after.isUp) continue;
        if (!before.isUp) seen.add(`start → ${roleOf(after)}`);
        else if (before.mark !== after.mark || runsAgain) seen.add(`${roleOf(before)} → ${roleOf(after)}`);
      }
    }
  }
  assert.deepEqual(seen, new Set(TRANSITIONS.map(({ from = 'start', to }) => `${from} → ${to}`)));
});

test('the majorities show the cluster of Figure 9 after n3 has refused n5', async () => {
  const { nodes } = (await readScenes('figure_9'))[4].frames.at(-1);
  const describe = (node) => ({
    name: node.name,
    term: node.epoch.number,
    isUp: node.isUp,
    log: node.entries.map(({ text }) => text),
    role: roleOf(node),
  });
  assert.deepEqual(nodes.map(describe), SERVERS);
  assert.ok(nodes[4].counts[0].refused.includes('n3'));
});
