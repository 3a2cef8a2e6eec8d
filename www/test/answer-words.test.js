// Answers speak the language of the page: its names for servers, the words of its buttons, and its way to write times.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { explain } from '../core/session/explain.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { violationValues } from '../core/texts/violations.js';
import { reasonFor } from '../views/story/quiz.js';
import { wordAnswer } from '../views/why/answer.js';
import { withTranslatedNames } from '../views/why/page-words.js';
import { labelOf, questionsAt } from '../views/why/questions.js';
import { whyTexts } from '../views/why/texts/why.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { openStage, textOf } from './stories.js';
import { ANSWERS, CLAIMS, isTranslated, needs } from './translated.js';

const GERMAN = await loadLanguage('de');
const LANGUAGES = [ENGLISH, GERMAN];

function linesOf(answer, session, language) {
  const { reasons, causes } = wordAnswer(answer, session, language);
  return [...reasons, ...causes].map(({ text }) => text);
}

/** The label and the lines of each answer that is offered at the end of a built-in story. */
const lines = [];
for (const { name, text } of shippedScenarios) {
  const { session, scenes, move } = await openStage(text);
  await move(() => scenes.goTo(Math.max(1, session.outline.scenes.length)));
  const { view, events } = session;
  const hasNames = view.nodes.some((card) => card.name !== card.id);
  for (const question of questionsAt(view, events, { kind: 'node', id: 'n1' })) {
    const answer = explain(session, question);
    for (const language of LANGUAGES) {
      const label = labelOf(question, withTranslatedNames(view, language), whyTexts(language.tag));
      for (const line of [label, ...linesOf(answer, session, language)]) lines.push({ name, language, hasNames, line });
    }
  }
}

function assertNone(pattern, someLines = lines) {
  assert.ok(someLines.length > 100);
  const found = someLines.filter(({ line }) => pattern.test(line)).map(({ name, line }) => `${name}: ${line}`);
  assert.deepEqual(found.slice(0, 5), []);
}

test('no answer calls a server by an ID that is not on screen', () => {
  const named = lines.filter(({ hasNames }) => hasNames);
  assertNone(/\bn\d/, named);
});

test('no German answer has the English name of a server', needs('de', ...ANSWERS), () => {
  const named = lines.filter(({ hasNames, language }) => hasNames && language === GERMAN);
  assertNone(/\b(?:acceptor|leader|replica) \d/, named);
});

test('no answer quotes a step of a script', () => {
  assertNone(/[`“„](?:heal|restart|resume|set|tell|timeout|crash|isolate|cut|drop|deliver|transfer|compact)\b/);
  assertNone(/\d(?:--|->)[nc]\d|undefined/);
});

test('moments are written as in the bar, and durations as in the charts', () => {
  assertNone(/\d(?:us|ms|s)\b|\.\.\d/);
  assertNone(/\b(?:at|since|until|bei|seit|ab) (?!\d+\.\d{3} s)[\d.]+ [mµ]?s\b/i);
  assertNone(/\b(?:in|only|after|nach|nur) 0\.\d+ s\b|\b0\.\d+ s (?:later|später|lang)/);
});

/** Words one claim in both languages. */
function wordClaim(session, claim) {
  const answer = { claims: [{ section: '', schedule: [], ...claim }], chain: [], details_from: 1 };
  return LANGUAGES.map((language) => linesOf(answer, session, language)[0]);
}

test('each step has the words of its button', async () => {
  const { session } = await openStage('num_nodes = 5');
  const word = (step) => {
    const values = { steps: step, agreed: 5, schedules: 5, why: 'keeps-lead', node: 'n1', after: '1s' };
    const sentences = wordClaim(session, { kind: 'schedules-agree', values, text: `After \`${step}\`, all is well.` });
    return sentences.map((sentence) => /[“„](.*)[”“]/.exec(sentence)?.[1]);
  };
  const hasGerman = isTranslated('de', ...ANSWERS);
  for (const [step, english, german] of [
    ['heal n1--n3', 'Heal link between n1 and n3', 'Verbindung zwischen n1 und n3 reparieren'],
    ['heal c1->n3', 'Heal link from client 1 to n3', 'Verbindung von Client 1 nach n3 reparieren'],
    ['timeout n3', 'Fire election timer on n3', 'Wahl-Timer von n3 ablaufen lassen'],
    ['tell n1 transfer n2', 'Transfer leadership to n2', 'n2 zum Leader machen'],
    ['set election 1.5s..3s', 'Set election to 1.5 s–3 s', 'election auf 1.5 s–3 s setzen'],
  ]) {
    assert.equal(word(step)[0], english);
    if (hasGerman) assert.equal(word(step)[1], german);
  }

  const steps = `until 1s, deliver n1->n2#1, drop n1->c1#2.1, duplicate n1->n2#1, delay n1->n2#1 200ms, flush n1, wake c1,
    timeout n1 heartbeat, crash n1, tear n1, start n6, restart n1, pause n1, resume n1, resume, cut all, cut n1->n2, heal,
    isolate n1, partition n1 n2 | n3, latency all 1ms..5ms, loss n1--n2 0%, duplication all 0%, reordering n1->n2 5%,
    drift n1 0%, drift n1 +5%, disk all 0ms, disk n1 500us, put c1 x 1 to n1, get c1 x by local, delete c1 x, traffic on,
    traffic off, align, spread, wipe n1, backup n1, restore n1, set pre_vote true, set priority 2 n1, set bug none,
    set bug half_quorum, tell n1 campaign, tell n1 forget, tell n1 compact, tell n1 add n4, tell n1 learn n4,
    tell n1 remove n4, tell n1 members n1 n2 learners n3 stay, tell n1 leave, tell n1 cancel, tell n1 force-new-cluster`;
  for (const step of steps.split(/,\s+/)) {
    const [english, german] = word(step);
    if (hasGerman) assert.notEqual(english, german, step);
    assert.doesNotMatch(`${english} ${german}`, /undefined|--|->|#|\bc\d|\d[mu]?s\b| {2}/, step);
  }
});

test('keys and values stay as they are, even if they look like a step, a time or a server', async () => {
  const { session } = await openStage('protocol = "multi_paxos"');
  const values = { key: 'heal', command: 'put n1 5s', slot: 1, own: false };
  const text = '`heal` was last changed by `put n1 5s`.';
  for (const sentence of wordClaim(session, { kind: 'last-change', values, text })) {
    assert.match(sentence, /`heal`.* n1=5s/);
  }
});

test('the reason of a quiz has the names on screen', needs('de', ...CLAIMS), async () => {
  const { session } = await openStage(`protocol = "multi_paxos"\nscript = '''\ntimeout n4\nsettle\n'''`);
  await session.seekTime(100_000);
  const question = session.grade('ask "Does L1 lead?" leader n4');
  assert.match(reasonFor(question, 0, GERMAN.translate), /^Leader 1 /);
});

test('German says what has broken a guarantee, in the answer and on the stage', needs('de', ...ANSWERS), async () => {
  const { session, scenes, move } = await openStage(textOf('forgotten_vote'));
  await move(() => scenes.goTo(6));
  const [headline, guarantee] = linesOf(explain(session, 'violation'), session, GERMAN);
  assert.match(headline, /n2 stimmt für n3 in Amtszeit 1, hat aber schon für n1 gestimmt\.$/);
  assert.match(guarantee, /höchstens einen Kandidaten/);

  const violation = { text: 'English', kind: 'two-leaders', values: { other: 'n1', node: 'n3', term: 1 } };
  const values = { invariant: 'election-safety', ...violationValues(violation) };
  assert.match(GERMAN.translate('', { kind: 'broken', values }), /: n1 und n3 führen beide Amtszeit 1\.$/);
});
