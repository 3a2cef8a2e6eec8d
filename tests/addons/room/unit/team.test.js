// What the phones of a team and the projector say, with the reports of real runs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { roundTemplate } from '../../../../www/addons/room/round.js';
import { teamTemplate } from '../../../../www/addons/room/team.js';
import { readReport } from '../../../../www/views/why/report.js';
import { useTranslation } from '../../../../www/core/texts/catalogs.js';
import { Playground } from '../../../../www/test/packages.js';
import { isTranslated } from '../../../../www/test/translated.js';

await useTranslation('de');
await useTranslation('zh-Hans');

function markupOf(part) {
  if (Array.isArray(part)) return part.map(markupOf).join('');
  if (part?.strings) return part.strings.map((text, at) => text + markupOf(part.values[at])).join('');
  return typeof part === 'string' || typeof part === 'number' ? part : '';
}

/** The text of a template, without its markup. */
const textOf = (template) =>
  markupOf(template)
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ');

/** The report of the last step. */
function rulesAfter(settings, steps) {
  const core = new Playground({ num_nodes: 3, ...settings });
  for (const step of steps) {
    const link = /^(n\d)->(n\d)$/.exec(step);
    const message = link && core.view().messages.find(({ from, to, lost }) => `${from}->${to}` === step && !lost);
    core.apply(link ? `deliver ${message.id}` : step);
  }
  const { rules } = core.view();
  assert.ok(readReport(rules));
  return rules;
}

const ELECTED = ['timeout n1', 'n1->n2', 'n2->n1'];
/** n2 has an entry that n3 lacks. */
const BEHIND = [...ELECTED, 'n1->n2', 'n1->n3', 'timeout n3', 'n3->n2'];

function room({ kind = 'vote', outcome, yes, role = 'participant' }) {
  const log = [{ index: 1, term: 1, text: 'put x 1' }];
  const card = { role: 'follower', currentTerm: 1, votedFor: 'n1', commitIndex: 0, log, voters: [], matchIndex: {} };
  const question = { kind, from: 'n3', term: 2, index: 0, logTerm: 0, entries: [], count: 0, leaderCommit: 0 };
  const decisions = [{ node: 'n2', kind, isSkipped: false, outcome }];
  return {
    hello: { role },
    room: { round: { id: 4, phase: outcome ? 'resolved' : 'open', decisions } },
    tally: { teams: { n2: { size: 40, decided: 12 } } },
    you: { team: { node: 'n2', decidesFor: 'n2', round: 4, card, question, yes } },
  };
}

const said = (connection, tag = 'en') => [teamTemplate, roundTemplate].map((show) => textOf(show(connection, { tag })));

test('an open round shows the state, the message and the rule, and only the presenter can skip', () => {
  const [phone, screen] = said(room({}));
  assert.match(phone, /You are n2\. n3 asks for your vote\..*voted for n1 in term 1 1 x=1 term 1.*Grant Refuse/);
  assert.match(phone, /Show me the rule.*at least as up to date.*Figure 2, §5\.2, §5\.4/);
  assert.equal(screen.trim(), 'Grant or refuse? n2 12 of 40 decided');
  assert.match(said(room({ role: 'presenter' }))[1], /12 of 40 decided Skip/);
});

test('a resolved round shows the split, what Raft does, and the rule with its values', () => {
  const connection = room({ yes: true, outcome: { yes: 30, no: 9, raft: false, rules: rulesAfter({}, BEHIND) } });
  const [phone, screen] = said(connection);
  assert.match(phone, /Raft decides otherwise\..*30 × Grant, 9 × Refuse/);
  assert.match(screen, /What Raft does n2 refuses 9 of 39 said so/);
  for (const text of [phone, screen])
    assert.match(text, /n2 refuses n3, whose log is less up to date\..*§5\.4 \(lastLogTerm 0 , lastLogIndex 0 \)/);
  if (isTranslated('de', 'room-team', 'rules', 'room-screen')) {
    for (const text of said(connection, 'de')) assert.match(text, /n2 lehnt n3 ab.*Abbildung 2/);
  }
  if (isTranslated('zh-Hans', 'room-team', 'rules', 'room-screen')) {
    for (const text of said(connection, 'zh-Hans')) assert.match(text, /n2 拒绝.*图 2，§5\.2，§5\.4/);
  }
});

test('an accepted entry and a commit have their rules', () => {
  for (const [kind, steps, words] of [
    ['append', ['n1->n2'], /n2 accepts the leader’s message\..*§5\.3 prevLogIndex 0/],
    ['commit', ['n1->n2', 'n2->n1'], /n1 commits up to entry 1, which 2 of 3 servers store\..*§5\.3, §5\.4 matchIndex/],
  ]) {
    const outcome = { yes: 0, no: 0, raft: true, rules: rulesAfter({}, [...ELECTED, ...steps]) };
    for (const text of said(room({ kind, outcome }))) assert.match(text, words);
  }
});

test('what a bug or an option does is not called Raft', () => {
  for (const [settings, steps, raft] of [
    [{ bug: 'skip_up_to_date' }, BEHIND, true],
    [{ priority: 'n2=5' }, ['timeout n3', 'n3->n2'], false],
  ]) {
    const outcome = { yes: 1, no: 1, raft, rules: rulesAfter(settings, steps) };
    for (const text of said(room({ yes: !raft, outcome }))) {
      assert.match(text, /This breaks the rule/);
      assert.doesNotMatch(text, /Raft/);
    }
  }
});

test('a phone shows one log, whose entries are solid as far as its server knows them to be committed', () => {
  const connection = room({});
  const log = [1, 2, 5].map((index) => ({ index, term: 1, text: `put x ${index}` }));
  Object.assign(connection.you.team.card, { log, commitIndex: 2 });
  const phone = teamTemplate(connection, { tag: 'en' });
  assert.match(textOf(phone), /5 x=5 term 1 ⋯ 2 x=2 term 1 1 x=1 term 1 commitIndex 2 /);
  assert.match(textOf(phone), / committed not known to be committed /);
  const solid = [...markupOf(phone).matchAll(/class="team-entry committed[^>]*>\s*<b>(.*?)</g)];
  assert.deepEqual(
    solid.map(([, text]) => text),
    ['x=2', 'x=1'],
  );
});
