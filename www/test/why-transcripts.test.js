// Compares whole German answers of "Why?" with the transcripts in tests/golden/why/.
// tests/native/why/transcripts.rs describes their format, and owns their English answers.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { explain } from '../core/session/explain.js';
import { Session } from '../core/session/session.js';
import { loadLanguage } from '../core/texts/languages.js';
import { momentLabels, wordAnswer } from '../views/why/answer.js';
import { whyTexts } from '../views/why/texts/why.js';
import { wasm } from './packages.js';
import { ANSWERS, needs } from './translated.js';

const FOLDER = 'tests/golden/why';
const ACCEPT = 'ACCEPT_GOLDEN=1 node --test www/test/why-transcripts.test.js';

const QUESTION = '\n=== why ';
const GERMAN = '\n--- German\n';

const german = await loadLanguage('de');

/** @param {string} head all of a transcript before its first question */
function scenarioOf(head) {
  const [, file, inline] = /\n=== scenario *(.*)\n?([^]*)/.exec(head);
  return file ? readFileSync(file, 'utf8') : inline;
}

/** The answer as the page words it, laid out like the English one. */
function layOut(answer, session) {
  const { reasons, causes } = wordAnswer(answer, session, german);
  const cited = ({ text, section }) => (section ? `${text}  (${section})` : text);
  const labels = momentLabels(answer.chain, whyTexts('de'));
  const width = Math.max(...labels.map((label) => label.length));
  const main = reasons.filter(({ isDetail }) => !isDetail).map(cited);
  const details = reasons.filter(({ isDetail }) => isDetail).map(cited);
  const events = causes.map((cause, index) => `${labels[index].padEnd(width)}  ${cited(cause)}`);

  const indented = (lines) => lines.map((line) => `  ${line}\n`).join('');
  const part = (heading, lines) => (lines.length > 0 ? `\n${heading}:\n\n${indented(lines)}` : '');
  return `\n${indented(main)}${part('Details', details)}${part('What led to this', events)}`;
}

/**
 * Takes the question and its exact moment from the English answer, so that both languages tell the same situation.
 *
 * @param {Session} session
 * @param {string} scenario
 * @param {string} english a question's section up to its German answer
 */
async function germanAnswer(session, scenario, english) {
  const heading = /^Subject: .*\n(.*), at (.*):$/m.exec(english);
  assert.ok(heading, 'record the English answer first: ACCEPT_GOLDEN=1 cargo test --test native why::transcripts');
  const [, question, moment] = heading;
  assert.equal(await session.open(`opens_at = "${moment}"\n${scenario}`), undefined);
  const answer = explain(session, question);
  assert.equal(answer.moment, moment);
  return layOut(answer, session);
}

/** The lines from the first difference to the last, marked as in a diff. */
function difference(recorded, current) {
  const removed = recorded.split('\n');
  const added = current.split('\n');
  while (removed.length > 0 && removed[0] === added[0]) {
    removed.shift();
    added.shift();
  }
  while (removed.length > 0 && removed.at(-1) === added.at(-1)) {
    removed.pop();
    added.pop();
  }
  return [...removed.map((line) => `-${line}\n`), ...added.map((line) => `+${line}\n`)].join('');
}

/** @returns {Promise<{ text: string, differences: string[] }>} the transcript with the current German answers */
async function regenerate(session, path) {
  const [head, ...sections] = readFileSync(path, 'utf8').split(QUESTION);
  const differences = [];
  let text = head;
  for (const section of sections) {
    const [english, recorded = ''] = section.split(GERMAN);
    const place = `${path}: why ${english.split('\n')[0]}`;
    const current = await germanAnswer(session, scenarioOf(head), english).catch((cause) => {
      throw new Error(`${place}: ${cause.message}`, { cause });
    });
    if (current !== recorded) differences.push(`${place}\n${difference(recorded, current)}`);
    text += QUESTION + english + GERMAN + current;
  }
  return { text, differences };
}

test('every German answer equals its transcript', needs('de', ...ANSWERS), async () => {
  const names = readdirSync(FOLDER, { recursive: true }).filter((name) => name.endsWith('.txt'));
  assert.ok(names.length > 0, `${FOLDER} has no transcripts`);
  const session = new Session(wasm, {});
  const failures = [];
  for (const name of names.sort()) {
    const path = `${FOLDER}/${name}`;
    const { text, differences } = await regenerate(session, path);
    if (!process.env.ACCEPT_GOLDEN) failures.push(...differences);
    else if (differences.length > 0) writeFileSync(path, text);
  }
  const advice = `Answers that differ: ${failures.length}. If you intended this, accept them: ${ACCEPT}`;
  assert.ok(failures.length === 0, `${failures.join('\n')}\n${advice}`);
});
