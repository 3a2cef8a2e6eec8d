// The claims about experiments, injected bugs and the rules that events follow. www/views/why/claim-words.js and
// fault-words.js put them together, and derive the facts named here.
import { claimMessages, requireKinds } from '../claim-messages.mjs';
import { scanSentences } from '../rust-sentences.mjs';
import { findBlocks, pairsIn, readBlock } from '../rust-wording.mjs';

/** @import { Guide } from '../claim-messages.mjs' */
/** @import { Message } from '../po-files.mjs' */

const BUGS = 'src/playground/explain/experiments/bug_text.rs';
const CAUSES = 'src/playground/explain/experiments/cause_text.rs';
const FAULTS = 'src/playground/explain/experiments/fault_text.rs';
const RULES = ['src/raft/show/note_text.rs', 'src/raft/show/reason_text.rs', 'src/protocols/multi_paxos/note.rs'];

const WHY = { why: 'how the experiment ended, as a translated clause such as "n1 would become a stable leader"' };
const STEPS = { steps: 'a list of steps, each in backticks' };
const SHARE = {
  is_unanimous: 'unless it is true, add "that makes the difference in {agreed} of {schedules} schedules"',
  agreed: 'a number',
  schedules: 'a number',
};

/** The claims that have a message under their own kind. @type {Record<string, Guide>} */
const KINDS = {
  'cause-undone': {
    wording: [CAUSES, 'fn causes_sentence', 'let how'],
    note: 'The sentence after the causes. It ends with {why}, and `suffices` selects the second form.',
    facts: { ...WHY, ...STEPS, is_long: 'whether there are too many steps to list' },
  },
  'option-helps': { note: 'The short form is for the `place` further.', facts: WHY },
  'add-helps': { facts: WHY },
  repair: { facts: WHY },
  passes: { facts: { ...WHY, is_unanimous: 'unless it is true, add "(in {agreed} of {schedules} schedules)"' } },
  'write-lost': {},
  'no-cause': { facts: { has_since: 'whether replays reach back only to `since`' } },
  'budget-spent': {},
  'bug-described': { facts: { sentence: 'what the bug does, as a whole sentence' } },
  'bug-acted': { facts: { act: 'one of the messages act.*', is_instant: 'whether `since` equals `at`' } },
  'bug-lost-entry': {},
  'bug-won-without-entry': {},
};

/**
 * @param {string} step the arm of the match in Rust
 * @param {string} names of the placeholders
 * @param {string} [note]
 * @returns {Guide}
 */
function fault(step, names, note) {
  const facts = names.split(' ').flatMap((name) => (name ? [[name, FAULT_VALUES[name]]] : []));
  const helper = step.startsWith('Rule::') ? 'fn rule_phrase' : 'fn phrase_without_time';
  return { wording: [FAULTS, helper, step], note, facts: Object.fromEntries(facts) };
}

/** @type {Record<string, string>} */
const FAULT_VALUES = {
  victims: 'a list of servers or clients',
  count: 'how many faults the phrase names',
  node: 'a server',
  nodes: 'a server',
  has_node: 'whether only that server is concerned',
  is_all: 'whether all links or all servers are concerned',
  links: 'the message fault-links',
  value: 'a time, a share such as 30%, or the value of an option',
  drift: 'such as +5%',
  bound: 'such as 1%',
  bug: 'its name',
  option: 'its name',
  client: 'its name',
  read: 'how it reads',
  message: 'a name such as AppendEntries, or else request, answer or message',
  from: 'the sender',
  to: 'the receiver',
  step: 'as a script writes it',
};

const FAULT = { fault: 'one of the messages fault.*' };
const AT = { ...FAULT, at: 'a time' };

/** The parts that several claims share. @type {Record<string, Guide>} */
const PARTS = {
  experiment: {
    wording: [CAUSES, 'fn change_phrase'],
    note: 'Ends with {why}.',
    facts: { ...WHY, ...STEPS, ...SHARE },
    variants: {
      added: 'For "If you used".',
      omitted: {
        note: 'For "Without".',
        facts: {
          undone: 'the time from which the steps are left out',
          has_undone: 'whether there is such a time',
          frozen: 'whether the end of the script is left out, too',
          cutoff_step: 'the first step of that end',
          cutoff: 'its time',
        },
      },
    },
  },
  causes: {
    facts: {
      faults: 'the noun phrases of all these faults',
      capitalized: 'the same, for the start of a sentence',
      count: 'how many faults they name',
      doubtful: 'whether the experiments leave doubt',
    },
    variants: {
      origins: { wording: [CAUSES, 'fn origins_text', 'match self.origin_count'] },
      beginning: { wording: [CAUSES, 'fn origins_text', 'if self.starts_with_sustaining'] },
      lasts: { wording: [CAUSES, 'fn sustaining_text'], note: 'For "It continues".' },
      recurred: { wording: [CAUSES, 'fn sustaining_text'], note: 'For "It happened again".' },
      prolonged: { wording: [CAUSES, 'fn sustaining_text'], note: 'For "It went on" and "It may have gone on".' },
      'delay-commit': { wording: [CAUSES, 'fn delayed_commit_text'] },
    },
  },
  fault: {
    note: 'A noun phrase for the messages causes.*.',
    variants: {
      crashes: fault('Step::Crash', 'victims count'),
      paused: fault('Step::Pause', 'victims count'),
      'timeout-forced': fault('Step::Timeout', 'victims count'),
      isolated: fault('Step::Isolate', 'node'),
      partitioned: fault('Step::Partition', ''),
      'links-cut': fault('Step::Cut(links)', 'links is_all', 'For all links: "the outage of all links".'),
      latency: fault('Rule::Latency', 'value links'),
      loss: fault('Rule::Loss', 'value links'),
      duplication: fault('Rule::Duplication', 'value links'),
      reordering: fault('Rule::Reordering', 'value links'),
      'disk-latency-set': fault('Step::Disk(Some', 'nodes value is_all'),
      'drift-set': fault('Step::Drift', 'node drift', 'Without the bound.'),
      'drift-beyond-bound': fault('Step::Drift', 'node drift bound', 'With the bound.'),
      'bug-injected': fault('Step::Set(option, bug)', 'bug'),
      setting: fault('Step::SetOn', 'option value node has_node'),
      'read-chosen': fault('Step::Request', 'client read'),
      wipe: fault('DiskOp::Wipe', 'node'),
      restore: fault('Step::ChangeDisk(node, ..)', 'node'),
      drop: fault('Step::Drop', 'message from victims count'),
      duplicate: fault('Step::Duplicate', 'message from to'),
      delay: fault('Step::Delay', 'message from to'),
      'step-taken': fault('step =>', 'step'),
    },
  },
  'fault-links': {
    wording: ['src/sim/event_text.rs', 'fn links_name'],
    facts: { is_all: 'all links', is_one_way: 'only one direction', from: 'a server', to: 'another' },
  },
  'fault-partial': {
    wording: [FAULTS, 'fn group_phrase', 'let remains'],
    note: 'It is partly repaired.',
    facts: FAULT,
  },
  'fault-time': {
    wording: [FAULTS, 'fn time_phrase'],
    variants: {
      at: { note: 'For "at".', facts: AT },
      from: { note: 'For "from … on".', facts: AT },
      between: { note: 'For "between".', facts: { ...AT, until: 'a later time' } },
    },
  },
  'fault-list': {
    wording: [FAULTS, 'fn noun_phrase', '[first, last]'],
    facts: {
      first: 'all noun phrases but the last',
      last: 'the last',
      is_nested: 'whether one of them has an "and" of its own',
    },
  },
};

/** @returns {Message[]} */
function actMessages() {
  const note = 'What the servers `nodes` have done, for the message bug-acted. `other` is another server.';
  const acts = pairsIn(readBlock(BUGS, 'const ACTS')).map(([name, english]) => ({
    key: `act.${name}`,
    english,
    values: ['nodes', 'other', 'slot'],
    note,
    sources: [BUGS],
  }));
  const itself = 'Replaces `other` in an act, if that is the acting server.';
  return [...acts, { key: 'act-on-itself', english: 'itself', values: [], note: itself, sources: [BUGS] }];
}

/** @returns {Message[]} */
const ruleMessages = () =>
  RULES.flatMap((file) =>
    findBlocks(/fn (named_)?rule\(/, file)
      .flatMap(pairsIn)
      .map(([name, english]) => ({ key: `rule.${name}`, english, values: [], sources: [file] })),
  );

/** @returns {Message[]} */
export function extract() {
  const kinds = scanSentences().claim;
  requireKinds(kinds, KINDS);
  return [
    ...Object.entries(KINDS).flatMap(([name, guide]) => claimMessages(name, kinds.get(name) ?? {}, guide)),
    ...Object.entries(PARTS).flatMap(([name, guide]) => claimMessages(name, {}, guide)),
    ...actMessages(),
    ...ruleMessages(),
  ];
}
