// Logs as people type and paste them, the run that starts from them, and the text with which the dialog opens.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { restart } from '../core/session/restart.js';
import { MAX_ENTRIES, hasTypedLogs, withOpeningScene, writeCurrentLogs } from '../core/session/typed-logs.js';
import { loadLanguage } from '../core/texts/languages.js';
import { restartWithout } from '../views/break-it/bug-runs.js';
import { listRules } from '../views/break-it/rules.js';
import { openText, wasm } from './packages.js';
import { openStage, textOf } from './stories.js';
import { isTranslated } from './translated.js';

const WHO_CAN_WIN = 'n1: 1 1 2 2 5\nn2: 1 1 4\nn3: 1 1 2 2\nn4: 1 1 2\nn5: 1';

/** The log of each server in the run that starts from a text. */
function logsOf(text) {
  const { scenario, problems } = wasm.read_logs(text);
  assert.ok(scenario, `${JSON.stringify(text)}: ${JSON.stringify(problems)}`);
  const core = openText(scenario);
  const logs = core.view().nodes.map(({ node }) => node.slots.map(({ epoch }) => epoch.number).join(' '));
  core.free();
  return logs;
}

/** The problems of one severity, each as `LINE: TEXT`. */
const problemsOf = (text, wanted) =>
  wasm
    .read_logs(text)
    .problems.filter(({ severity }) => severity === wanted)
    .map(({ line, text: why }) => `${line}: ${why}`);

const openTyped = (text) => openStage(withOpeningScene(wasm, wasm.read_logs(text).scenario));

const SPELLINGS = {
  'as in the hint': 'n1: 1 1 2\nn2: 1 1\nn3: 1',
  'with commas': 'S1 1,1,2\nS2 1,1\nS3 1',
  'with commas and spaces': 'S1: 1, 1, 2\nS2: 1, 1\nS3: 1',
  'from a sheet, with tabs, empty cells and CRLF': 'S1\t1\t1\t2\r\nS2\t1\t1\t\r\nS3\t1\t\t\r\n',
  'from a CSV file with a BOM': '\ufeffS1,1,1,2\r\nS2,1,1,\r\nS3,1,,\r\n',
  'from a German CSV file': '"S1";1;1;2\n"S2";1;1;\n"S3";1;;',
  'with names of two words': 'Server 1\t1\t1\t2\nServer 2\t1\t1\nServer 3\t1',
  'with names of two words and colons': 'Node 1: 1 1 2\nNode 2: 1 1\nNode 3: 1',
  'with brackets': 'n1 = [1, 1, 2]\nn2 = [1, 1]\nn3 = [1]',
  'with letters as names': '(a) 1 1 2\n(b) 1 1\n(c) 1',
  'with letters and colons': 'A: 1 1 2\nB: 1 1\nC: 1',
  'with numbers as names': '1: 1 1 2\n2: 1 1\n3: 1',
  'counted from S0': 'S0 1 1 2\nS1 1 1\nS2 1',
  'without names': '1 1 2\n1 1\n1',
  'out of order': 'n3: 1\nn1: 1 1 2\nn2: 1 1',
  'below a row of indexes': 'Index\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\nS3\t1',
  'with dashes for missing entries': 'S1 1 1 2\nS2 1 1 -\nS3 1 – –',
  'with comments and blank lines': '# Exam 2\n\n  n1: 1 1 2  # leader\n\nn2: 1 1\nn3: 1\n\n',
  'with non-breaking spaces': 'S1\u00a01\u00a01\u00a02\nS2\u00a01\u00a01\nS3\u00a01',
  'with full-width punctuation': 'n1：1，1，2\nn2：1，1\nn3：1',
  'with a tab at the end': 'S1 1 1 2\t\nS2 1 1\t\nS3 1\t',
  'with other names of two words': 'Knoten 1\t1\t1\t2\nKnoten 2\t1\t1\nKnoten 3\t1',
  'with names of two words and only spaces': 'Server 1  1 1 2\nServer 2  1 1\nServer 3  1',
  'below the heading of the paper': 'log index 1 2 3\nS1 1 1 2\nS2 1 1\nS3 1',
  'below the heading of a sheet': 'Server\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\nS3\t1',
  'as a Markdown table':
    '| index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | | |',
};

for (const [name, text] of Object.entries(SPELLINGS)) {
  test(`logs are read ${name}`, () => {
    assert.deepEqual(logsOf(text), ['1 1 2', '1 1', '1']);
    assert.deepEqual(problemsOf(text, 'warning'), []);
  });
}

test('a log can be empty', () => {
  for (const line of ['n3:', 'n3', 'n3: -', 'n3: []', 'n3: (empty)', 'n3\t\t']) {
    assert.deepEqual(logsOf(`n1: 1\nn2: 1\n${line}`), ['1', '1', ''], line);
  }
});

test('each server knows its line, and a note says how other names and headings are read', () => {
  assert.deepEqual(wasm.read_logs('# logs\nn2: 1\n\nn1: 1').lines, [4, 2]);
  assert.deepEqual(problemsOf('S0 1\nS1 1', 'note'), ['1: `S0` becomes n1', '2: `S1` becomes n2']);
  assert.match(problemsOf('index 1 2\nS1 1 1', 'note').join(), /^1: .*heading/);
  assert.deepEqual(problemsOf('S1 1\nS2 1', 'note'), []);
});

test('an error names its line, and leaves no scenario', () => {
  const ten = Array.from({ length: 10 }, (_, at) => `n${at + 1}: 1`).join('\n');
  const errors = [
    ['', /^1: type one line per server/],
    [' \n# nothing\n', /^1: type one line per server/],
    ['n1: 1\nn2: 1 2 1', /^2: entry 3 has term 1, after term 2/],
    ['S1\t1\t\t2', /^1: entry 2 is missing/],
    ['S1,,1,2', /^1: entry 1 is missing/],
    ['S1\t\t1\t2', /^1: entry 1 is missing/],
    ['S1 1,,2', /^1: entry 2 is missing/],
    ['S1 1 - 2', /^1: entry 2 is missing/],
    ['1\t1\n2\t1', /^2: .*add a colon/],
    ['n1: 0 1', /^1: `0` is not a term/],
    ['n1: 1 -2', /^1: `-2` is not a term/],
    ['n1: 1 1.5', /^1: `1.5` is not a term/],
    ['n1: 1 <b>x</b>', /^1: `<b>x<\/b>` is not a term/],
    [`n1: ${'9'.repeat(30)}`, /^1: /],
    ['n1: 1\nn2: 9007199254740993', /^2: .* is not a term/],
    ['n1: 1\nn3: 1', /^2: server 2 has no line/],
    ['n1: 1\nN1: 1', /^2: line 1 is also named/],
    ['n1: 1\nn01: 1', /^2: server 1 has two lines/],
    ['\t1\t1\t3\nS1\t1\t1\t2', /^1: entry 1 is missing/],
    ['1\t1\t3\nS1\t1\t1\t2', /^1: this line names no server/],
    [ten, /^10: too many servers/],
    ['n1: 1\n'.repeat(100_000), /^1: this text is too long/],
  ];
  for (const [text, expected] of errors) {
    const label = JSON.stringify(text.slice(0, 40));
    assert.match(problemsOf(text, 'error').join('\n'), expected, label);
    assert.equal(wasm.read_logs(text).scenario, undefined, label);
  }
});

test('every wrong line is reported at once', () => {
  const lines = problemsOf('n1: 2 1\nn2: 1\nn3: x', 'error').map((error) => parseInt(error));
  assert.deepEqual(lines, [1, 3]);
});

test('roles and impossible states get a warning, and can still start', () => {
  const warnings = [
    ['S2 (crashed): 1\nS1: 1', /^1: `S2 crashed` is only a name/],
    ['n1: 1 2 3\nn2: 1 1 3\nn3: 1', /^[12]: .*Log Matching/],
  ];
  for (const [text, expected] of warnings) {
    assert.match(problemsOf(text, 'warning').join('\n'), expected, text);
    assert.ok(wasm.read_logs(text).scenario, text);
  }
});

test('a run starts still, with a caption and a notice of its inferred terms in each language', async () => {
  const { inferred } = wasm.read_logs(WHO_CAN_WIN);
  assert.deepEqual([inferred.term, inferred.nodes], [5, ['n2', 'n3', 'n4', 'n5']]);
  const { session, scenes } = await openTyped(WHO_CAN_WIN);
  assert.equal(session.view.steps, 0);
  assert.match(scenes.current.sentence, /start with these logs/);
  assert.match(session.notice, /^n2, n3, n4 and n5 start in term 5, because/);
  assert.equal((await openTyped('n1: 1\nn2: 1\nn3: 1')).session.notice, undefined);

  if (!isTranslated('de', 'generated')) return;
  const { translate } = await loadLanguage('de');
  assert.match(translate(scenes.current.sentence), /beginnen mit diesen Logs/);
  assert.match(translate(session.notice), /^n2, n3, n4 und n5 beginnen in Amtszeit 5, denn/);
  assert.match(translate(wasm.read_logs('1 2\n1').inferred.sentence), /^n2 beginnt in Amtszeit 2, denn/);
});

test('the dialog opens with the current logs, even if they are longer than a view', async () => {
  const long = `n1: ${'1 '.repeat(MAX_ENTRIES - 1)}2\nn2: ${'1 '.repeat(30)}1\nn3: `;
  for (const text of [WHO_CAN_WIN, long, 'n1: t12\nn2: 1'])
    assert.deepEqual(writeCurrentLogs((await openTyped(text)).session), { text });
});

test('the dialog says why it shows no current entry, and its text is valid', async () => {
  const compacted = await openStage(textOf('install_snapshot'));
  await compacted.move(() => compacted.scenes.goTo(compacted.scenes.total));
  const stages = {
    empty: await openTyped('n1:\nn2:'),
    notRaft: await openStage(textOf('paxos_round')),
    snapshot: compacted,
    tooLong: await openTyped(`n1: ${'1 '.repeat(MAX_ENTRIES + 1)}`),
  };
  for (const [expected, { session }] of Object.entries(stages)) {
    const { text, remark } = writeCurrentLogs(session);
    assert.equal(remark, expected);
    assert.deepEqual(wasm.read_logs(text).problems, [], expected);
  }
});

test('a restart without a rule keeps typed logs, and the given logs of a story do not count as typed', async () => {
  const text = 'n1: 1 1 2\nn2: 1\nn3: ';
  const { app, session } = await openTyped(text);
  const rules = listRules(wasm).filter(({ name }) => name === 'skip_up_to_date');
  assert.ok(await restartWithout(app, rules));
  assert.deepEqual([session.activeBugs, writeCurrentLogs(session)], [['skip_up_to_date'], { text }]);
  assert.ok(hasTypedLogs(session));
  assert.ok(!hasTypedLogs((await openStage(textOf('figure_7'))).session));
});

test('typed logs stay for another seed, also after a server has joined', async () => {
  const text = 'n1: 1 1 2\nn2: 1\nn3: ';
  const { app, session } = await openTyped(text);
  assert.equal(session.apply('start n4'), undefined);
  assert.ok(await restart(app, { num_nodes: session.view.nodes.length, seed: 7 }));
  assert.deepEqual([session.view.seed, writeCurrentLogs(session)], ['7', { text }]);
  assert.ok(await restart(app, { num_nodes: 5 }));
  assert.deepEqual([session.view.nodes.length, hasTypedLogs(session)], [5, false]);
});
