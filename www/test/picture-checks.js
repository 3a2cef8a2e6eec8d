// Compares a picture with the state of the simulator: nothing in it may be false, and nothing may be missing.
//
// Each check gets a moment, with the `picture`, the `view` and its `history`, and the view at the `start` of the scene.
// A picture may drop words for lack of room, unless it `isRoomy`. `same` and `holds` record one comparison each.

import { epochClass } from '../core/model/epoch-colors.js';
import { localName } from '../core/model/names.js';
import { cardOf, inFlight, leads, peerOf } from './picture-history.js';
import { colorOf, epochIn, has, isAt, shapesOf, spells, textOf, textsOf } from './picture-reader.js';
import { overlaps } from './stage-boxes.js';

const COMMIT_WORDS = {
  raft: { solid: 'committed', row: 'commitIndex' },
  multi_paxos: { solid: 'chosen', row: 'last chosen' },
  viewstamped: { solid: 'committed', row: 'commit-number' },
  two_phase_commit: { solid: 'committed', row: 'last commit' },
  single_server: { solid: 'on disk', row: 'last on disk' },
};
/** A roomy picture omits no key of a store with fewer letters. */
const SHORT_STORE = 20;

const colorFor = (epoch) => (epoch?.number ? epochClass(epoch) : undefined);
const isFollower = ({ up, paused, node }) => up && !paused && node.mark === 'plain';
/** A small figure gives the row of the commitIndex to long logs and to configurations, if it must. */
const mayLackRow = ({ nodes }, isRoomy) =>
  !isRoomy && nodes.some((card) => card.node.last_slot > 3 || card.has_other_members);
const statusOf = (picture, id) => picture.inColumn('status', id)[0];

/** Every way to write a command of the simulator, such as `put x 1`. */
function wordingsOf(command) {
  const [verb, key, value] = command.split(' ');
  if (verb === 'put') return [`${key}=${value}`];
  if (verb === 'get') return [`${key}=?`];
  if (verb === 'delete') return [command, `del ${key}`, `−${key}`];
  if (verb === 'noop') return ['no-op'];
  if (verb !== 'members') return [command];
  const names = command.replace('members ', '').replace('->', '→');
  const [voters, learners] = names.split(/,? \(?learners? /);
  const whole = learners ? `${voters}, ${learners.includes(' ') ? 'learners' : 'learner'} ${learners}` : voters;
  return names.includes('→') ? [whole, whole.replace(' → ', '→'), 'joint'] : [whole, 'config', 'cfg'];
}

/** Splits the texts in the box of an entry into its epoch and its command, without the remarks on either. */
function readEntry(texts) {
  const epochText = texts.find((text) => !text.includes('=') && epochIn(text));
  const rest = texts.filter((text) => text !== epochText && !/^(retry|refused|↻ |✗$)/.test(text));
  return { epoch: epochIn(epochText), command: rest.join(' ').replace(/^(↻|✗ ?)| refused$/, '') };
}

function checkHead({ picture, isRoomy, same }, card) {
  const { id, up, node } = card;
  const head = picture.find('node', id);
  const epoch = epochIn(textOf(head, 'epoch'));
  same('term', `${id}'s color`, colorOf(head), colorFor(node.epoch));
  if (epoch || isRoomy) same('term', id, epoch, node.epoch?.text);

  const [crown] = shapesOf(head, 'crown');
  const seeks = crown !== undefined && has(crown, 'seeking');
  const drawn = { up: !has(head, 'crashed'), seeks, leads: crown !== undefined && !seeks };
  same('role', id, drawn, { up, seeks: up && node.mark === 'seeking', leads: leads(card) });
}

function checkLog(moment, card) {
  const { picture, same, holds } = moment;
  const { id, node } = card;
  const marks = picture.inColumn('entry', id).filter((mark) => !has(mark, 'overwritten'));
  const stones = marks.filter((mark) => shapesOf(mark, 'stone').length > 0);
  const entries = marks.filter((mark) => !stones.includes(mark));
  const rows = entries.map((mark) => picture.rowOf(shapesOf(mark, 'entry-box')[0]));

  const slots = node.slots.filter(({ index }) => index >= picture.lowestRow);
  const indexes = slots.map(({ index }) => index);
  same('entry', `${id}'s rows`, rows.toSorted(), indexes.toSorted());
  for (const slot of slots.filter(({ index }) => rows.includes(index))) {
    checkEntry(moment, card, slot, entries[rows.indexOf(slot.index)]);
  }

  const hasStone = node.snapshot !== undefined && node.first_slot > picture.lowestRow;
  if (hasStone || stones.length > 0) {
    same('snapshot', id, stones.map(colorOf), hasStone ? [colorFor(node.snapshot.epoch)] : []);
    const range = stones.flatMap(textsOf).find((text) => text.startsWith('1–'));
    if (range) same('snapshot', id, range, `1–${node.snapshot?.slot}`);
  }

  const [end] = picture.inColumn('end', id);
  if (end) same('entry', `the end of ${id}'s log`, Number(/\d+$/.exec(textsOf(end)[0])), node.last_slot);
  const looksEmpty = !end && [...picture.inColumn('entry', id), ...picture.inColumn('incoming', id)].length === 0;
  if (looksEmpty) holds('entry', `${id}'s log looks empty, but ends at ${node.last_slot}`, node.last_slot === 0);
}

function checkEntry({ picture, protocol, isRoomy, same, holds }, { id, up }, slot, mark) {
  const name = `${id}'s entry ${slot.index}`;
  const texts = textsOf(mark);
  const { epoch, command } = readEntry(texts);
  same('entry', `the color of ${name}`, colorOf(mark), colorFor(slot.epoch));
  // A remark, a long command or a struck entry takes the place of the epoch.
  const isReplacement = !isAt(mark.x, picture.find('node', id).x);
  const needsEpoch = isRoomy && !isReplacement && texts.length === 1 && /^\w=\w$/.test(texts[0]);
  if (epoch || needsEpoch) same('entry', `the term of ${name}`, epoch ?? '', slot.epoch.text);
  const isBare = slot.kind === 'empty' && command === '';
  const isSpelled = wordingsOf(slot.text).some((whole) => spells(command, whole));
  holds('entry', `${name} reads “${texts}” for “${slot.text}”`, isBare || isSpelled);

  same(`commit in ${protocol}`, name, has(mark, 'committed'), slot.committed);
  if (!up) same('entry', `whether crashed ${name} is faded`, has(mark, 'faded'), true);
}

/** The entries that a node has lost since the scene began must be struck out, each in its own row, and no others. */
function checkOverwritten({ picture, views, isRoomy, same, holds }, { id, node }) {
  const lost = new Map();
  for (const [at, view] of views.slice(1).entries()) {
    const before = cardOf(views[at], id)?.node.slots ?? [];
    const { slots, first_slot: first, last_slot: last } = cardOf(view, id)?.node ?? { slots: [] };
    for (const old of before.filter(({ index }) => index >= first)) {
      const now = slots.find(({ index }) => index === old.index);
      if (old.index > last || (now && now.digest !== old.digest)) lost.set(old.index, old);
    }
  }
  const inSight = [...lost.keys()].filter((index) => index >= Math.max(picture.lowestRow, node.first_slot));
  const marks = picture.inColumn('entry', id).filter((mark) => has(mark, 'overwritten'));
  if (marks.length + inSight.length === 0) return;

  const boxOf = (mark) => shapesOf(mark, 'entry-box')[0];
  const rows = marks.map((mark) => picture.rowOf(boxOf(mark)));
  // In the narrowest columns, a struck entry leaves before its replacement arrives.
  const isDue = (index) => isRoomy || rows.includes(index) || index > node.last_slot;
  same('overwritten entry', `${id}'s struck rows`, rows.toSorted(), inSight.filter(isDue).toSorted());
  for (const [at, mark] of marks.entries()) {
    const name = `${id}'s struck entry ${rows[at]}`;
    same('overwritten entry', `the color of ${name}`, colorOf(mark), colorFor(lost.get(rows[at])?.epoch));
    holds('overwritten entry', `${name} has no line`, shapesOf(mark, 'strike').length === 1);
    const others = picture.inColumn('entry', id).filter((other) => other !== mark && boxOf(other));
    holds('overwritten entry', `${name} is covered`, !others.some((other) => overlaps(boxOf(other), boxOf(mark))));
  }
}

function checkCommitIndex({ picture, view, protocol, isRoomy, same }, { id, node }) {
  const [cell] = picture.inColumn('commitIndex', id);
  const kind = `commitIndex in ${protocol}`;
  if (picture.all('commitIndex').length === 0 && mayLackRow(view, isRoomy)) return;
  const hasCell = protocol in COMMIT_WORDS && node.role !== 'acceptor';
  same(kind, `whether ${id} has a commitIndex`, cell !== undefined, hasCell);
  if (!cell || !hasCell) return;

  const [known, rest] = textsOf(cell);
  same(kind, id, Number(known), node.committed);
  let held = Math.max(node.committed, node.first_slot - 1);
  while (node.slots.some(({ index, committed }) => index === held + 1 && committed)) held += 1;
  const lag = held > node.committed ? `of ${held}` : undefined;
  if (rest || (lag && isRoomy)) same('commitIndex that lags', id, rest, lag);
}

/** The key, the labels of the rows, and the sentence about stores that are behind. */
function checkWords({ picture, view, protocol, isRoomy, isGerman, same, holds }) {
  const words = COMMIT_WORDS[protocol];
  const textIn = (kind, id) => picture.find(kind, id) && textsOf(picture.find(kind, id)).join(' ');
  const hasEntries = picture.all('entry').length > 0;
  const [solid, label] = [textIn('key', 'solid'), textIn('label', 'commitIndex')?.replace('↑ ', '')];
  if (!words) same('key', 'the words for commits', [solid, label], [undefined, undefined]);
  if (words && !isGerman) {
    if (solid || (isRoomy && hasEntries)) same('key', 'the word for a solid entry', solid, words.solid);
    if (label || !mayLackRow(view, isRoomy)) same('key', 'the label of the row', label, words.row);
  }

  if (!picture.find('why', 'behind')) return;
  const isBehind = ({ up, node }) =>
    up && node.slots.some(({ index, committed }) => committed && index > node.committed);
  holds('sentence about a store', 'no server is behind', view.nodes.some(isBehind));
}

function checkStore({ picture, isRoomy, same, holds }, { id, up, node }) {
  const strips = picture.inColumn('store', id);
  same('store', `${id}'s strips`, strips.length, node.store ? 1 : 0);
  if (!node.store || strips.length === 0) return;

  const pairs = node.store.map(([key, value]) => `${key}=${value}`);
  const texts = textsOf(strips[0]);
  const shown = texts.filter((text) => text.includes('='));
  const note = texts.filter((text) => !shown.includes(text) && !text.startsWith('@')).join();
  const counted = /^\d+( more)?( keys?)?$/.test(note) ? parseInt(note) : 0;
  // The narrowest columns have no room for a number in words.
  const omitted = note === '…' ? Math.max(1, pairs.length - shown.length) : counted;
  const problem = `${id}'s store reads “${texts}” for “${pairs}”`;
  const areTrue = shown.every((text) => pairs.some((pair) => spells(text, pair)));
  holds(omitted ? 'shortened store' : 'store', problem, areTrue && new Set(shown).size + omitted === pairs.length);
  if (note && !omitted) holds('store', problem, note === 'empty' && pairs.length === 0);
  if (isRoomy) holds('store', problem, pairs.length > 0 ? shown.length > 0 : note === 'empty');
  if (isRoomy && pairs.join(' ').length < SHORT_STORE) holds('store', problem, omitted === 0);
  if (!up) holds('store', `crashed ${id}'s store isn't faded`, has(strips[0], 'faded'));
}

function checkVote({ picture, view, isRoomy, same }, card) {
  const { id, node } = card;
  const status = textOf(statusOf(picture, id), 'role');
  const vote = /^(?:voted |for |✓)(n\d+)$/.exec(status)?.[1];
  const isCandidate = (other) =>
    other.up && other.node.role === 'candidate' && other.node.epoch.text === node.epoch.text;
  const isDue = node.vote && isFollower(card) && view.nodes.some(isCandidate);
  // There is only one line below a head, and a repair is the later news.
  const hasLine = status === undefined ? isRoomy : nextIndexIn(status) === undefined;
  if (vote || (isDue && hasLine)) same('vote', id, vote, node.vote);
}

function nextIndexIn(status) {
  const found = /^(?:nextIndex |next |▸)(\d+)$/.exec(status);
  return found ? Number(found[1]) : undefined;
}

function checkNextIndex({ picture, view, history, same, holds }, { id }) {
  const rejections = history.rejections.filter(({ follower }) => follower === id);
  const nextOf = (leader) => peerOf(cardOf(view, leader), id)?.next;
  const arrows = picture.inColumn('next', id);
  for (const arrow of arrows) {
    const isRepair = rejections.some(({ leader }) => leader === arrow.id);
    holds('nextIndex', `${id} has an arrow, but ${arrow.id} has nothing to repair`, isRepair);
    same('nextIndex', `the row of ${id}'s arrow`, picture.rowOf(arrow), nextOf(arrow.id));
    same('nextIndex', `the color of ${id}'s arrow`, colorOf(arrow), colorFor(cardOf(view, arrow.id).node.epoch));
  }

  const written = nextIndexIn(textOf(statusOf(picture, id), 'role'));
  const indexes = rejections.map(({ leader }) => nextOf(leader));
  if (written) holds('nextIndex', `${id} reads ${written} for ${indexes}`, indexes.includes(written));
  const isDue = rejections.some(({ leader, isHandled }) => isHandled && nextOf(leader) >= picture.lowestRow);
  if (isDue) holds('nextIndex', `${id} has no arrow at ${indexes}`, arrows.length > 0);
}

/** How many of each group of voters have said yes and no, with the old voters first. */
const tallyIn = (quorums, unit, granted, refused = []) =>
  quorums.toReversed().map(({ voters, needed }) => ({
    unit,
    yes: voters.filter((id) => granted.includes(id)),
    no: voters.filter((id) => refused.includes(id)),
    voters,
    needed,
  }));

/** The copies of an entry that a leader knows of. */
function copiesOf({ id, node }, quorums, index) {
  const holders = node.peers.filter(({ matched }) => matched >= index).map((peer) => peer.node);
  if ((node.durable ?? node.last_slot) >= index) holders.push(id);
  return tallyIn(quorums, 'copies', holders);
}

/**
 * What may stand below a node: the count that it is waiting for, or one that it has completed in this scene.
 *
 * @returns {object[][]} alternatives, each with one row for each group of voters
 */
function trueCounts({ history, start }, card) {
  const { id, up, node, quorums } = card;
  const electorate = (tally) => (quorums.length > 1 ? quorums : [tally]);
  if (up && node.mark === 'seeking' && node.tally) {
    return [tallyIn(electorate(node.tally), 'votes', node.tally.granted, node.tally.refused)];
  }
  if (!leads(card)) return [[]];

  // Copies don't commit an entry of an earlier term (§5.4.2).
  const own = node.slots.filter(({ epoch }) => epoch.number === node.epoch?.number).map(({ index }) => index);
  const pending = own.find((index) => index > node.committed);
  const counts = [pending ? copiesOf(card, quorums, pending) : []];

  const before = cardOf(start, id) ?? card;
  const election = history.elections.get(id);
  const hasJustWon = !leads(before) || before.node.epoch?.text !== node.epoch?.text;
  if (election && hasJustWon)
    counts.push(tallyIn(electorate(election), 'votes', [...election.granted], election.refused));
  for (let index = Math.max(1, before.node.committed); index <= node.committed; index += 1) {
    const completed = [before.quorums, quorums].map((groups) => copiesOf(card, groups, index));
    // Only the two majorities that end a membership change may stand in for a count that is still open.
    counts.push(...completed.filter((rows) => !pending || rows.length > 1));
  }
  return counts;
}

/** The rows of discs or squares in a mark, each with its label. */
function readCounts(mark) {
  const answers = mark.shapes.filter((shape) => ['yes', 'no', 'open'].some((name) => has(shape, name)));
  const starts = answers.filter((shape, at) => at === 0 || !isAt(shape.y, answers[at - 1].y));
  const isBand = shapesOf(mark, 'band').length > 0;
  return starts.map(({ tag, y }) => {
    const row = { shapes: answers.filter((shape) => isAt(shape.y, y)) };
    const label = starts.length === 1 ? textOf(mark, isBand ? 'tally' : 'needs') : undefined;
    const unit = tag === 'circle' ? 'votes' : 'copies';
    return { unit, yes: shapesOf(row, 'yes'), no: shapesOf(row, 'no'), voters: row.shapes, label, isBand };
  });
}

/** A number says what a node has, unless it follows "needs" or "of". So `≥3` claims that it has three. */
function isTrueLabel(label, { unit, yes, voters, needed }) {
  const text = label.replace(unit === 'votes' ? / votes?/ : / cop(y|ies)/, '');
  const count = yes.length;
  const verdicts = count >= needed ? [`${count} ✓`, '✓'] : [`needs ${needed}`, `${count}, needs ${needed}`];
  return [...verdicts, `${count} of ${voters.length}`, `${count}/${voters.length}`].includes(text);
}

const describeCount = (rows) =>
  rows.map(({ unit, yes, no, voters }) => `${yes.length} of ${voters.length} ${unit}, ${no.length} no`).join(' and ');

function checkCounts(moment) {
  const { picture, view, holds } = moment;
  let bands = picture.all('band').flatMap(readCounts);
  for (const card of view.nodes) {
    const alternatives = trueCounts(moment, card);
    const findMatch = (rows) => alternatives.find((each) => describeCount(each) === describeCount(rows));
    let drawn = readCounts(statusOf(picture, card.id));
    // Bands don't say whose they are.
    if (drawn.length === 0 && findMatch(bands)) [drawn, bands] = [bands, []];

    const match = findMatch(drawn);
    if (match?.length === 0) continue;
    const expected = [...new Set(alternatives.map(describeCount))].join('” or “');
    holds('count', `${card.id} shows “${describeCount(drawn)}” for “${expected}”`, match !== undefined);
    match?.forEach((count, row) => checkCountRow(moment, card, drawn[row], count));
  }
  if (bands.length > 0) holds('band', `nobody counts “${describeCount(bands)}”`, false);
}

function checkCountRow({ picture, isRoomy, isGerman, same, holds }, { id, quorums }, drawn, count) {
  const { label, isBand } = drawn;
  if (isBand) {
    const columnsOf = (shapes) => shapes.map((shape) => picture.columnOf(shape)).sort();
    same('band', `${id}'s voters`, columnsOf(drawn.voters), count.voters.toSorted());
    same('band', `${id}'s yeses`, columnsOf(drawn.yes), count.yes.toSorted());
  }
  if (isRoomy && quorums.length === 1) holds('count label', `${id}'s count has no label`, label !== undefined);
  if (label === undefined) return;
  const isWhole = /^(needs )?\d.* (vote|cop)/.test(label);
  const kind = `${isWhole ? '' : 'shortened '}${isGerman ? 'German ' : ''}count label`;
  const problem = `${id} reads “${label}”, but has ${count.yes.length} ${count.unit} and needs ${count.needed}`;
  holds(kind, problem, isTrueLabel(label, count));
}

function checkRead({ picture, view, history, holds }, { id }) {
  const { isGet = false, nodes = new Set() } = history.readers.get(id) ?? {};
  const frame = picture.find('read', id);
  if (nodes.size > 0 && picture.find('note', id)) holds('read', `${id}'s read has no frame`, frame !== undefined);
  if (!frame) return;
  const store = picture.all('store').find(({ x, y }) => isAt(x, frame.x) && isAt(y, frame.y));
  // An answer that waits for the disk is no message yet.
  const hasAnswered = store !== undefined && (nodes.has(store.id) || cardOf(view, store.id).unflushed > 0);
  holds('read', `${id}'s read frames ${store?.id}, but came from ${[...nodes]}`, isGet && hasAnswered);
}

/** Whatever a leader has committed is solid, even in place of a committed entry that a bug has lost. */
function withLeadersCommits(view) {
  const copy = structuredClone(view);
  for (const { node: leader } of view.nodes.filter(leads)) {
    for (const slot of copy.nodes.flatMap(({ node }) => node.slots)) {
      const own = leader.slots.find(({ index }) => index === slot.index);
      slot.committed ||= slot.index <= leader.committed && own?.digest === slot.digest;
    }
  }
  return copy;
}

export function checkServers(plainMoment) {
  const moment = { ...plainMoment, view: withLeadersCommits(plainMoment.view) };
  const { picture, view, same } = moment;
  const idsOf = (things) => things.map(({ id }) => id).sort();
  same('role', 'the heads', idsOf(picture.all('node')), idsOf(view.nodes));
  for (const check of [
    checkHead,
    checkLog,
    checkOverwritten,
    checkCommitIndex,
    checkStore,
    checkVote,
    checkNextIndex,
  ]) {
    for (const card of view.nodes) check(moment, card);
  }
  checkCounts(moment);
  checkWords(moment);
  for (const client of view.clients) checkRead(moment, client);
}

/** The entries of a message, from the fields that the Lab lists for it. */
function entriesIn({ label }, { entries, ballot, command, content = '' }) {
  if (entries) return [...entries.matchAll(/(?<text>.+?) \(term (?<epoch>\d+)\)(?:, |$)/g)].map(({ groups }) => groups);
  if (ballot) return [{ text: command, epoch: ballot }];
  const epochs = [
    ...content.matchAll(/Entry \{ epoch: (\d+).*?command: (\w+)(?: \{ key: "(.*?)"(?:, value: "(.*?)")?)?/g),
  ];
  if (epochs.length === 0) return [{ text: label }];
  return epochs.map(([, epoch, verb, ...words]) => ({ epoch, text: [verb.toLowerCase(), ...words].join(' ').trim() }));
}

function checkFlyingEntries({ history, same, holds }, message, mark) {
  const runs = [];
  for (const { text, epoch } of entriesIn(message, history.details.get(message.id))) {
    if (runs.length > 0 && runs.at(-1).epoch === epoch) runs.at(-1).count += 1;
    else runs.push({ text, epoch, count: 1 });
  }
  const boxes = shapesOf(mark, 'entry-box');
  same(runs.length > 1 ? 'batch of several terms' : 'flying entry', `${message.id}'s boxes`, boxes.length, runs.length);
  if (boxes.length !== runs.length) return;

  const words = mark.shapes.filter((shape) => shape.text && !has(shape, 'address'));
  for (const [at, box] of boxes.entries()) {
    const { text, epoch, count } = runs[at];
    const kind = epoch === message.epoch?.text ? 'flying entry' : 'flying entry of an earlier term';
    const name = `“${text}” in ${message.id}`;
    const color = epoch && colorFor({ number: parseInt(epoch), text: epoch });
    same(kind, `the color of ${name}`, colorOf(box) ?? colorOf(mark), color);
    if (words.length === 0) continue;

    const drawn = readEntry(textsOf({ shapes: words.filter(({ x }) => box.left < x && x < box.right) }));
    const wordings = [`+${count}`, `×${count}`, ...(count > 1 ? [`${count} entries`] : wordingsOf(text))];
    const isSpelled = wordings.some((whole) => spells(drawn.command, whole));
    same(kind, `the term of ${name}`, drawn.epoch, epoch);
    holds(kind, `${name}, the first of ${count}, reads “${drawn.command}”`, isSpelled);
  }
}

function checkMessage(moment, message, mark) {
  const { view, same, holds } = moment;
  const { id, from, to, shape, reply, sign, epoch, label } = message;
  const address = shapesOf(mark, 'address').find(({ text }) => text)?.text;
  const englishName = (process) => cardOf(view, process)?.name ?? `client ${process.slice(1)}`;
  const nameOf = (process) =>
    moment.isGerman ? localName(englishName(process), 'de').toLowerCase() : englishName(process);
  if (address) same('address', id, address.toLowerCase(), `${nameOf(from)}→${nameOf(to)}`);
  if (shape === 'square' && !reply) return checkFlyingEntries(moment, message, mark);

  same('message', `the color of ${id}`, colorOf(mark), colorFor(epoch));
  if (shape !== 'tag') return same('message', `whether ${id} says no`, has(mark.shapes[0], 'no'), sign === 'minus');
  const text = textOf(mark, 'client-text');
  // Other answers are phrases, which are translated.
  const hasData = !reply || label.startsWith('"');
  const wordings = reply ? [label.slice(1, -1)] : wordingsOf(label);
  if (text && hasData)
    holds(
      'message',
      `${id} reads “${text}” for “${label}”`,
      wordings.some((whole) => spells(text, whole)),
    );
}

/** The nodes that a node is linked with, in any direction, and through any others. */
function partitionOf({ nodes, links }, id) {
  const isCut = (a, b) => links.some(({ from, to, cut }) => cut && from === a && to === b);
  const members = new Set([id]);
  for (const member of members) {
    for (const { id: other } of nodes) {
      if (!isCut(member, other) || !isCut(other, member)) members.add(other);
    }
  }
  return members;
}

/** @returns {number[]} the x of each border between two partitions, whether or not it has its wall */
function checkWalls({ picture, view, same }) {
  const heads = picture.all('node').toSorted((a, b) => a.x - b.x);
  return heads.slice(1).flatMap((right, at) => {
    const left = heads[at];
    const walls = picture.all('wall').filter(({ x }) => left.x < x && x < right.x);
    const isBorder = !partitionOf(view, left.id).has(right.id);
    if (isBorder || walls.length > 0)
      same('wall', `between ${left.id} and ${right.id}`, walls.length, Number(isBorder));
    return isBorder ? [walls[0]?.x ?? (left.x + right.x) / 2] : [];
  });
}

// With more messages or waiting clients than this, the stage hides messages that overlap, and all paths.
const MAX_MESSAGES = 16;
const MAX_WAITING = 4;

export function checkNetwork(moment) {
  const { picture, start, view, history, isPaused, isRoomy, same, holds } = moment;
  const borders = checkWalls(moment);
  const sideOf = ({ x }) => borders.filter((border) => border < x).length;
  const messages = inFlight(view);

  for (const mark of picture.all('message')) {
    const message = messages.find(({ id }) => id === mark.id);
    holds('message', `${mark.id} is drawn, but not in flight`, message !== undefined);
    if (!message) continue;
    checkMessage(moment, message, mark);

    const [sender, receiver] = [message.from, message.to].map((id) => picture.find('node', id));
    if (borders.length === 0 || !sender || !receiver) continue;
    // A message that waits for a paused node has arrived already.
    const side = sideOf(message.held ? receiver : sender);
    same(isPaused ? 'paused message at a wall' : 'message at a wall', `the side of ${mark.id}`, sideOf(mark), side);
  }

  if (messages.length > MAX_MESSAGES || view.clients.filter(({ running }) => running).length > MAX_WAITING) return;
  for (const { id, to, kind, shape, reply, sign } of messages) {
    // A vote that has come too late for the election is left out of later scenes.
    const wasLate = kind === 'RequestVoteReply' && leads(cardOf(start, to) ?? cardOf(view, to));
    if (wasLate && start.messages.some((message) => message.id === id)) continue;
    // The stage leaves out most heartbeats, and the replies to them.
    const isYes = reply && shape !== 'tag' && sign !== 'minus';
    const isRoutine = isYes ? !history.acknowledgments.has(id) : shape === 'dot';
    if (isRoutine) continue;
    // Of a message that another one covers, only the path is left. A pause spreads them out.
    const kinds = isPaused && isRoomy ? ['message'] : ['message', 'path'];
    const isDrawn = kinds.some((each) => picture.find(each, id));
    holds('message', `${kind} ${id} is missing`, isDrawn);
  }
}
