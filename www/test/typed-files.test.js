// Scenario files as people type and save them. `tests/native/typed_files.rs` gives the same files to the command line,
// and explains the table.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { readScenarioFile } from '../core/dialogs/files.js';
import { decodeText } from '../core/model/decode-text.js';
import { wasm } from './packages.js';
import { shippedScenarios } from './shipped-scenarios.js';

const table = JSON.parse(readFileSync(new URL('../../tests/native/typed-files.json', import.meta.url), 'utf8'));

function bytesOf({ text = table.clean.join('\n'), replace = [], repeat, encoding = 'utf8' }) {
  for (let at = 0; at < replace.length; at += 2) text = text.replaceAll(replace[at], () => replace[at + 1]);
  if (repeat) text = text.replace('@', repeat[0].repeat(repeat[1]));
  return encoding === 'utf-16be' ? Buffer.from(text, 'utf-16le').swap16() : Buffer.from(text, encoding);
}

/** What a file comes to when it is dropped, or when an element loads it. */
async function play(row) {
  const session = new Session(wasm, {});
  const file = await readScenarioFile(wasm, new File([bytesOf(row)], 'x.toml'));
  const error = file.error ?? (await session.open(file.text));
  if (error !== undefined) return { error };
  const { title, lines } = session.scenario;
  while (session.scriptPosition.next < lines.length && !session.scriptPosition.failed) await session.travel('scene');
  const result = [title, lines.filter((line) => /^(say|ask)/.test(line)), session.view.hash];
  return {
    result: JSON.stringify(result),
    notice: session.notice,
    fails: Boolean(session.scriptPosition.failed),
  };
}

test('a file gives the result of the clean one, or a message with its line', async () => {
  const clean = await play({});
  for (const row of table.files) {
    const { error, result, notice, fails } = await play(row);
    const said = error ?? notice;
    const context = `${JSON.stringify(row)}\n${said}`;
    const message = row.error ?? row.warning ?? row.notice;
    assert.equal(error !== undefined, 'error' in row, context);
    assert.ok(message ? said?.includes(message) : said === undefined, context);
    if (row.line) assert.ok(said.startsWith(error ? `story:${row.line}:` : `Line ${row.line}: `), context);
    if (error) continue;
    assert.equal(fails, row.fails ?? false, context);
    // An `expect` at the end can fail in a run that is the same.
    if (!fails) assert.equal(result === clean.result, !row.differs, context);
  }
});

test('a syntax error mentions TOML to scripts, but not to visitors', async () => {
  const text = 'Dear reader';
  assert.throws(() => wasm.Playground.open_text(text, () => {}), { message: /^scenario:1:\d+: invalid TOML: \w/ });
  assert.match((await play({ text })).error, /^story:1:\d+: This isn't a story or a link: \w/);
});

test('spelling that is almost right is repaired, and a wrong word gets a suggestion', async () => {
  const script = (line) => ({ text: `script = '''\n${line}\n'''` });
  for (const [typed, clean] of [
    [script('Crash S1'), script('crash n1')],
    [script('set pre_vote True'), script('set pre_vote true')],
    [{ text: 'Seed = “7”' }, { text: 'seed = 7' }],
  ]) {
    assert.deepEqual(await play(typed), await play(clean));
  }
  assert.match((await play(script('crahs n1'))).error, /^story:2:1: .*Did you mean `crash`/);
});

test('a file that is not UTF-8 is rejected with its line', () => {
  const decoded = (bytes) => decodeText(Buffer.from(bytes, 'latin1'));
  // The second line is Chinese in GBK, and then UTF-16 without a byte order mark.
  assert.deepEqual(decoded('Caf\xc3\xa9\r\n\xd1\xa1\xbe\xd9'), { invalidLine: 2 });
  assert.deepEqual(decoded('a\rb\0'), { invalidLine: 2 });
  assert.deepEqual(decoded('\xef\xbf\xbd'), { text: '\ufffd' });
});

test('no shipped scenario gets a warning', () => {
  for (const { name, text } of shippedScenarios) {
    wasm.Playground.open_text(text, (warning) => assert.fail(`${name}: ${warning}`)).free();
  }
});
