// The rules of Figure 2 of the paper, and what each of them shows of a report. The sentences are in texts.js.
//
// In a line of values, *3* is a number and {3} a term, which gets its color.

import { joinSentences } from '../../core/model/punctuation.js';
import { BEYOND, nodesOf } from './report.js';
import { rulesTexts } from './texts.js';

/** @typedef {import('./report.js').Report} Report */
/** @typedef {import('./report.js').Values} Values */
/** @typedef {ReturnType<typeof rulesTexts>} Texts */
/** @typedef {keyof Texts['notes']} NoteKey */

/** Figure 2 numbers only what a receiver does. */
export const SECTIONS = {
  all: ['apply', 'newerTerm'],
  requestVote: ['voteTerm', 'vote'],
  appendEntries: ['appendTerm', 'previousEntry', 'conflict', 'append', 'followCommit'],
  follower: ['respond', 'followerTimeout'],
  candidate: ['startElection', 'countVotes', 'leaderFound', 'candidateTimeout'],
  leader: ['heartbeat', 'command', 'sendEntries', 'accepted', 'rejected', 'commit'],
};
export const NUMBERED = ['requestVote', 'appendEntries'];
/** The variables of Figure 2, by where they live. */
export const STATE = /** @type {const} */ ([
  { place: 'disk', variables: ['currentTerm', 'votedFor', 'log'] },
  { place: 'memory', variables: ['commitIndex', 'lastApplied'] },
  { place: 'leader', variables: ['nextIndex', 'matchIndex'] },
]);
export const ARRAYS = ['log', 'nextIndex', 'matchIndex'];
/** These rules have two lines of values, and the others one. */
export const TWO_LINES = ['vote', 'previousEntry', 'followCommit', 'countVotes', 'commit'];

/**
 * What a node has done with a rule.
 *
 * @typedef {object} RuleResult
 * @property {boolean} hasFired false for a check that has passed, or a condition that does not hold
 * @property {string[]} lines of values
 * @property {number} [rank] the rule with the highest one is lit; without one, the stage has nothing to show of it
 * @property {string} [sentence]
 * @property {boolean} [deviates] whether Figure 2 demands something else for these values
 * @property {(NoteKey | false)[]} [notes] on what the core does beyond it
 */

/**
 * @param {number} a
 * @param {number} b
 */
function compare(a, b) {
  if (a < b) return '<';
  return a > b ? '>' : '=';
}
/**
 * @param {number} first
 * @param {number} last
 */
const slice = (first, last) => `log[*${first === last ? first : `${first}…${last}`}*]`;
/**
 * @param {number} before
 * @param {number} after
 */
const change = (before, after) => (before === after ? `*${after}*` : `*${before} → ${after}*`);
/**
 * The values with which a sentence names some entries.
 *
 * @param {number} first
 * @param {number} last
 */
const range = (first, last) => ({ first, last, isOne: first === last });
/** @type {(index: number, own: number, sent: number) => string} */
const compareTerms = (index, own, sent) => `log[*${index}*].term {${own}} ${own === sent ? '=' : '≠'} {${sent}}`;
/** @param {number} bits */
const names = (bits) => nodesOf(bits).join(' ') || '–';

/**
 * How many voters are in a set; in a joint configuration also of the old ones.
 *
 * @param {number} bits
 * @param {Values} values
 * @param {Texts} texts
 */
function count(bits, { voters, oldVoters }, { words }) {
  const counts = [voters, oldVoters].filter(Boolean).map((all) => [bits & all, all].map((set) => nodesOf(set).length));
  const both = (/** @type {string[]} */ [first, second]) => (second ? words.both({ first, second }) : (first ?? ''));
  return {
    isMajority: counts.every(([yes, all]) => yes > all / 2),
    text: both(counts.map(([some, all]) => words.of({ some, all }))),
    needed: both(counts.map(([, all]) => `${Math.floor(all / 2) + 1}`)),
  };
}

/**
 * The first check of both requests.
 *
 * @param {string} result
 * @returns {RuleCheck}
 */
const checkTerm =
  (result) =>
  ({ term, own, passes }, { node }, { said }) => ({
    hasFired: !passes,
    lines: [`term {${term}} ${compare(term, own)} currentTerm {${own}}${passes ? '' : ` ⇒ *${result} = false*`}`],
    // Figure 2 lets a request pass exactly if its term is not stale.
    deviates: passes ? term < own : term >= own,
    ...(!passes && { rank: 9 }),
    sentence: passes ? said.termAccepted({ node, term }) : said.termRefused({ node, term, own }),
  });

/**
 * Gets the last record of its rule.
 *
 * @typedef {(values: Values, report: Report, texts: Texts) => RuleResult} RuleCheck
 */

/** @type {Record<string, RuleCheck>} */
const RULES = {
  apply: ({ commit }, { node, records }, { said }) => {
    const applied = records.apply?.[0].applied ?? 0;
    return {
      hasFired: true,
      lines: [`commitIndex *${commit}* > lastApplied *${applied}* ⇒ ${slice(applied + 1, commit)}`],
      rank: 1,
      sentence: said.apply({ node, index: commit }),
    };
  },
  newerTerm: ({ term, own, follows }, { node }, { said }) => ({
    hasFired: true,
    lines: [`term {${term}} > currentTerm {${own}}`],
    deviates: !follows,
    rank: 5,
    sentence: said.newerTerm({ node, term, follows: Boolean(follows) }),
  }),

  voteTerm: checkTerm('voteGranted'),
  vote: ({ votedFor, index, term, ownIndex, ownTerm, grants }, { node, from }, { said, words }) => {
    const voted = votedFor ? `n${votedFor}` : 'null';
    const isTaken = votedFor > 0 && voted !== from;
    const order = term === ownTerm ? compare(index, ownIndex) : compare(term, ownTerm);
    const isBehind = order === '<';
    const shouldGrant = !isTaken && !isBehind;
    /** @type {keyof typeof said.vote} */
    let why = 'refused';
    if (grants) why = 'granted';
    else if (isTaken) why = 'taken';
    else if (isBehind) why = 'behind';
    return {
      hasFired: true,
      lines: [
        `(lastLogTerm {${term}}, lastLogIndex *${index}*) ${order} ${words.mine} ({${ownTerm}}, *${ownIndex}*)`,
        `votedFor *${voted}* ⇒ *voteGranted = ${Boolean(grants)}*`,
      ],
      deviates: Boolean(grants) !== shouldGrant,
      rank: 8,
      sentence: said.vote[why]({ node, from, voted }),
    };
  },

  appendTerm: checkTerm('success'),
  previousEntry: ({ index, term, ownTerm, last, compacted, passes }, { node, records }, { said, words }) => {
    const isCompacted = index > 0 && index < compacted;
    const isMissing = index > last;
    let own = compareTerms(index, ownTerm, term);
    if (isMissing) own = words.missing({ last });
    else if (isCompacted) own = words.compacted({ index });
    else if (index === 0) own = words.start;
    const shouldPass = isCompacted || (!isMissing && term === ownTerm);
    const whyNot = isMissing ? 'missing' : 'differs';
    const why = passes ? 'passed' : whyNot;
    return {
      hasFired: !passes,
      lines: [`prevLogIndex *${index}*, prevLogTerm {${term}}`, `${own}${passes ? '' : ' ⇒ *success = false*'}`],
      deviates: Boolean(passes) !== shouldPass,
      ...(!passes && { rank: 9 }),
      ...(!records.invalid && { sentence: said.previousEntry[why]({ node, index, own: ownTerm, term }) }),
      notes: [isCompacted && 'compacted'],
    };
  },
  conflict: ({ index, ownTerm, term, last }, { node }, { said, words }) => ({
    hasFired: true,
    lines: [`${compareTerms(index, ownTerm, term)} ⇒ ${words.drop({ entries: slice(index, last) })}`],
    deviates: term === ownTerm,
    rank: 9,
    sentence: said.conflict({ node, index }),
  }),
  append: ({ after, count: sent, added }, { node }, { said, words }) => {
    const first = after + sent - added + 1;
    const last = after + sent;
    if (added === 0)
      return { hasFired: false, lines: [sent ? words.noneNew({ entries: slice(after + 1, last) }) : words.noEntries] };
    return {
      hasFired: true,
      lines: [`+ ${slice(first, last)}`],
      rank: 8,
      sentence: said.append({ node, ...range(first, last) }),
    };
  },
  followCommit: ({ leaderCommit, end, before, after }, { node }, { said }) => ({
    hasFired: after !== before,
    lines: [
      `leaderCommit *${leaderCommit}* ${compare(leaderCommit, before)} commitIndex *${before}*`,
      leaderCommit > before || after !== before
        ? `min(*${leaderCommit}*, *${end}*) ⇒ commitIndex ${change(before, after)}`
        : '',
    ],
    deviates: after !== Math.max(before, Math.min(leaderCommit, end)),
    ...(after !== before && { rank: 6, sentence: said.followCommit({ node, before, after }) }),
    notes: [leaderCommit > before && end < before && 'neverLower'],
  }),

  respond: ({ isPositive }, { from, records }) => ({
    hasFired: true,
    lines: [`${records.voteTerm ? 'voteGranted' : 'success'} = *${Boolean(isPositive)}* → ${from}`],
  }),
  followerTimeout: ({ term }, { node }, { said }) => ({
    hasFired: true,
    lines: [`currentTerm {${term}}`],
    rank: 7,
    sentence: said.followerTimeout({ node }),
  }),

  startElection: ({ term, asked }, { node }, { said }) => ({
    hasFired: true,
    lines: [`currentTerm {${term}}, votedFor *${node}*${asked ? ` → ${names(asked)}` : ''}`],
    rank: 6,
    sentence: said.startElection({ node, term }),
  }),
  countVotes: (values, { node }, texts) => {
    const { votes, wins, oldVoters } = values;
    const { isMajority, text, needed } = count(votes, values, texts);
    return {
      hasFired: wins > 0,
      lines: [texts.words.votes({ nodes: names(votes) }), texts.words.needs({ votes: text, needed })],
      deviates: Boolean(wins) !== isMajority,
      rank: wins ? 8 : 3,
      sentence: texts.said[wins ? 'wins' : 'counts']({ node, votes: text }),
      notes: [oldVoters > 0 && 'joint'],
    };
  },
  leaderFound: ({ term }, { node, from }, { said }) => ({
    hasFired: true,
    lines: [`leaderId *${from}*, term {${term}}`],
    rank: 10,
    sentence: said.leaderFound({ node, from }),
  }),
  candidateTimeout: ({ term }, { node }, { said }) => ({
    hasFired: true,
    lines: [`currentTerm {${term}}`],
    rank: 7,
    sentence: said.candidateTimeout({ node, term }),
  }),

  heartbeat: ({ to, isFirst }, { node }, { said }) => ({
    hasFired: true,
    lines: [`→ ${names(to)}`],
    sentence: said.heartbeat({ node }),
    notes: [!isFirst && 'heartbeat'],
  }),
  command: ({ last, term }, { node, records }, { said }) => {
    const first = records.command?.[0].first ?? last;
    return {
      hasFired: true,
      lines: [`+ ${slice(first, last)}, term {${term}}`],
      rank: 6,
      sentence: said.command({ node, ...range(first, last) }),
    };
  },
  sendEntries: ({ last, next, end }, { node, records: { sendEntries = [] } }, { said, words }) => {
    // The line has room for one message, with all its receivers.
    const same = sendEntries.filter((sent) => sent.next === next && sent.end === end);
    const to = same.map((sent) => `n${sent.to}`).join(' ');
    const more = same.length < sendEntries.length ? ', …' : '';
    return {
      hasFired: true,
      lines: [`${words.lastIndex} *${last}* ≥ nextIndex *${next}* → ${to}${more}`],
      rank: 2,
      sentence: said.sendEntries({ node, ...range(next, end), to: to.replaceAll(' ', ', ') }),
    };
  },
  accepted: ({ index, oldMatch, match, oldNext, next }, { node, from }, { said }) => ({
    hasFired: true,
    lines: [`matchIndex[${from}] ${change(oldMatch, match)}, nextIndex[${from}] ${change(oldNext, next)}`],
    ...(match > oldMatch && { rank: 4 }),
    sentence: match > oldMatch ? said.accepted({ node, from, index }) : said.knownBefore({ node, from }),
    notes: [match > oldMatch && oldNext > match && 'pipeline'],
  }),
  rejected: ({ index, oldNext, next, retries }, { node, from }, { said }) => ({
    hasFired: retries > 0,
    lines: [`prevLogIndex *${index}* ⇒ nextIndex[${from}] ${change(oldNext, next)}`],
    rank: 6,
    sentence: retries ? said.rejected({ node, from, next }) : said.outdated({ node, from }),
    notes: [retries > 0 && next < index && 'jumps'],
  }),
  commit: (values, { node }, texts) => {
    const { n, commit, term, own, stored, commits, oldVoters } = values;
    const { isMajority, text } = count(stored, values, texts);
    const whyNotDespiteMajority = term === own ? 'stuck' : 'oldTerm';
    const whyNot = isMajority ? whyNotDespiteMajority : 'waits';
    const why = commits ? 'done' : whyNot;
    const terms = `log[*${n}*].term {${term}} ${term === own ? '=' : '≠'} currentTerm {${own}}`;
    return {
      hasFired: commits > 0,
      lines: [
        `matchIndex ≥ *${n}*: ${names(stored)} (*${text}*)`,
        why === 'waits' ? `commitIndex *${commit}*` : `${terms}${commits ? ` ⇒ commitIndex *${n}*` : ''}`,
      ],
      deviates: Boolean(commits) !== (isMajority && term === own),
      rank: why === 'waits' ? 3 : 7,
      sentence: texts.said.commit[why]({ node, index: n, stored: text }),
      notes: [oldVoters > 0 && 'joint'],
    };
  },
};

/**
 * What the panel shows of a step.
 *
 * @typedef {object} Lighting
 * @property {Map<string, RuleResult>} outcomes of the rules that the step has reached
 * @property {string} [lit] the rule that matters most
 * @property {string} sentence
 * @property {string[]} notes on what is not in Figure 2
 * @property {boolean} isRoutine whether it only keeps the cluster alive, as a heartbeat and its answer do
 */

/**
 * Decides what the panel shows of one step: which rules light up, the sentence, and the notes below it.
 *
 * @param {Report} report
 * @param {string} tag of a language
 * @returns {Lighting}
 */
export function light(report, tag) {
  const texts = rulesTexts(tag);
  const outcomes = checkRules(report, texts);
  const lit = chooseLitRule(outcomes);
  const main = lit === undefined ? undefined : outcomes.get(lit);
  // What the step did that Figure 2 doesn't describe.
  const beyond = /** @type {NoteKey[]} */ (BEYOND.filter((name) => report.records[name]));

  /** @type {Set<NoteKey>} */
  const noteKeys = new Set(report.hasBug ? ['bug', ...beyond] : beyond);
  for (const { notes = [] } of outcomes.values()) {
    for (const key of notes) if (key) noteKeys.add(key);
  }
  let sentence = main?.sentence;
  if (sentence === undefined) {
    // No rule has anything to say, so the first note about something beyond Figure 2 becomes the sentence.
    sentence = joinSentences([texts.beyond, texts.notes[beyond[0]]], tag);
    noteKeys.delete(beyond[0]);
  }

  return {
    outcomes,
    lit,
    sentence: main?.deviates ? joinSentences([sentence, texts.deviates], tag) : sentence,
    notes: [...noteKeys].map((key) => texts.notes[key]),
    isRoutine: beyond.length === 0 && (!main || importanceOf(main) === 0),
  };
}

/**
 * The result of each rule that a step has reached.
 *
 * @param {Report} report
 * @param {Texts} texts
 * @returns {Map<string, RuleResult>} by the name of the rule
 */
function checkRules(report, texts) {
  const { records } = report;
  /** @type {Map<string, RuleResult>} */
  const outcomes = new Map();
  for (const [rule, check] of Object.entries(RULES)) {
    // A step can reach a rule several times, but the panel has room for one: preferably the last time that it fired.
    const results = (records[rule] ?? []).map((values) => check(values, report, texts));
    const shown = results.filter(({ hasFired }) => hasFired).at(-1) ?? results.at(-1);
    if (shown) outcomes.set(rule, shown);
  }
  // The core reports rule 4 of AppendEntries whenever it has gone through rule 3, but rule 3 only for a conflict.
  if (records.append && !records.conflict) {
    outcomes.set('conflict', { hasFired: false, lines: [texts.words.noneDropped] });
  }
  // The answer to a client is the second half of the rule for commands, so it joins the line of that rule.
  const answers = records.answerClient?.map(({ index, client }) => `log[*${index}*] → c${client}`) ?? [];
  if (answers.length > 0) {
    const command = outcomes.get('command');
    const line = [...(command?.lines ?? []), texts.words.answer({ answers: answers.join(', ') })].join('; ');
    outcomes.set('command', { ...command, hasFired: true, lines: [line] });
  }
  return outcomes;
}

/** Higher than any `rank`, so that a rule that deviates from Figure 2 is always the one that is lit. */
const DEVIATION_BONUS = 20;

/** @param {RuleResult} result */
const importanceOf = ({ deviates, rank = 0 }) => (deviates ? DEVIATION_BONUS : 0) + rank;

/**
 * The most important of the rules that have a sentence.
 *
 * @param {Map<string, RuleResult>} outcomes
 * @returns {string | undefined}
 */
function chooseLitRule(outcomes) {
  let lit;
  let highest = -Infinity;
  for (const [rule, result] of outcomes) {
    if (!result.sentence) continue;
    // The later rule wins a tie, because the last check of a plain heartbeat says the most.
    const importance = importanceOf(result);
    if (importance >= highest) {
      lit = rule;
      highest = importance;
    }
  }
  return lit;
}
