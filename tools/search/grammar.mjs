// What the search knows about a language. Every reader also searches the English docs, so a translation only adds to
// the English.
import { searchTexts } from '../../www/site/search/texts.js';

/** @import { Grammar } from '../../www/site/search/words.js' */

/** @type {Grammar} */
const ENGLISH = {
  fillers: `a an and are be between can define definition did difference do does explain for happen happens how i if in is it
      mean meaning means my need needs of on or s the there to versus vs was we what when which who why with work works you`,
  categories: 'algorithm field mechanism message property RPC theorem variable',
  endings: [
    ['ies$', 'y'],
    ['(ch|sh|ss|x)es$', '$1'],
    ['([^s])s$', '$1'],
  ],
  questionWords: 'are can could did do does how is may must should what when where which who why will would',
  stopWords: `able about actually allowed already also always am any anything as at been being but by cannot d doesn
      don even ever exactly from get gets getting go goes got had handle handled handles has have having instead into
      isn its just ll make makes me might much necessary needed not okay our possible purpose raft rather re really
      required sense so some something still such supposed t than that their them then these they this those use used
      uses using ve way were whether while whose your`,
  suffixes: [
    ['ied$', 'y'],
    ['bility$', 'ble'],
    ['ency$', 'ent'],
    ['(.{4})(ly|ment|ence|ent|ure|ion)$', '$1'],
    ['(..[^e])(ed|ing)$', '$1'],
    ['(...)e$', '$1'],
    ['(..)(.)\\2$', '$1$2'],
  ],
  alike: [
    'server, node, peer, replica, instance',
    'restart, reboot, recover, recovery',
    'rejoin, return, reconnect, come back, came back, heal',
    'crash, fail, die, dead, go offline, goes offline, is offline, was offline, go down, goes down, is down, are down',
    'partition, network split, isolated, cut off, disconnected, unreachable',
    'majority, quorum',
    'disk, persist, durable, storage, save',
    'fsync, flush',
    'delete, discard, remove, removal, truncate, erase, drop, throw away, evict, purge',
    'overwrite, overwritten, rewrite, replace, roll back, rollback, undo',
    'reject, refuse, deny, turn down',
    'answer, reply, response, respond, acknowledge, ack',
    'apply, execute, run, replay, reapply',
    'retry, resend, repeat, again',
    'duplicate, twice, deduplicate',
    'higher, bigger, larger, greater, newer, later',
    'lower, smaller, older',
    'earlier, previous, old, older, prior, former',
    'stale, outdated, behind, lag, out of date',
    'highest, maximum, max, largest, limit',
    'minimum, min, smallest',
    'grow, increase, increment, raise, bump',
    'decrease, decrement, backward',
    'reset, clear',
    'step down, resign, demote, depose, become follower',
    'state machine, FSM',
    'missing, lack',
    'gap, hole',
    'conflict, mismatch, diverge, inconsistent',
    'membership, member, configuration, config, reconfiguration',
    'message, RPC, request, packet',
    'AppendEntries, heartbeat',
    'RequestVote, vote request',
    'timeout, timer, time out',
    'snapshot, compaction, InstallSnapshot',
    'no-op, empty entry, blank entry, dummy entry',
    'learner, non-voting, non-voter, observer',
    'replicate, copy',
    'command, operation, proposal, write, written',
    'read, query',
    'receive, arrive',
    'know, notice, learn, find out, detect, discover',
    'start, startup, boot, begin, initial, initialize',
    'concurrent, simultaneous, parallel, same time, at once, together',
    'several, multiple',
    'whole, full, entire',
    'same, equal, identical',
    'own term, current term',
    'forever, indefinitely, endless',
    'late, delayed, slow',
    'throughput, performance, faster, speed',
    'Byzantine, malicious, lying, lie, cheat, forge, fake',
    'random, randomized, randomness',
    'choose, chosen, pick, select',
    'win, won, winner, elected, become leader',
    'lose, lost, loss',
    'send, sent',
    'corrupt, damage',
    'specific, particular, preferred, designated',
    'remaining, survivor, left',
    'talk, communicate, contact, reach',
    'different, differ',
    'take, taken, took',
    'new, newly, fresh',
    'add, join',
    'proof, prove, proven, verify',
    'confirm, check, verify, sure',
    'calculate, compute, determine, decide',
    'unavailable, downtime, outage',
    'stop, stuck, block, stall, hang',
    'pause, freeze, suspend, GC',
    'abort, cancel, give up',
    'transfer, hand over, handover',
    'cause, trigger',
    'tolerate, tolerance, survive',
    'think, believe, consider',
    'alive, live, healthy',
    'latest, last, newest, most recent',
    'pending, unfinished, in flight, in progress',
    'safe, safety, unsafe, dangerous',
    'data center, datacenter, region, zone',
    'keep, kept, store, hold',
    'prevent, avoid',
    'immediately, right away, at once, directly, straight',
    'contain, include, carry',
    'leader, leadership, master',
    'guarantee, ensure',
    'tell, notify, inform, announce',
    'update, advance, set',
    'one, single, 1',
    'four, 4',
    'two, 2',
    'three, 3',
    'five, 5',
  ],
  productWords: `browser classroom CLI dark docker embed exercise export fuzzer keyboard lecture playground print room
      simulate simulator slide story student test translate video website`,
};

/** A translator may use the commas of their language. @param {string} list */
export const splitAtCommas = (list) => list.split(/\s*[,，、]\s*/).filter(Boolean);

/**
 * A rule that removes one of these endings.
 *
 * @param {string} list
 * @param {number} kept how many letters must remain
 */
function endingRules(list, kept) {
  const endings = splitAtCommas(list).filter((ending) => /^\p{L}+$/u.test(ending));
  return endings.length > 0 ? [[`(.{${kept}})(${endings.join('|')})$`, '$1']] : [];
}

/**
 * @param {string} tag of a language
 * @returns {Grammar}
 */
export function grammarOf(tag) {
  // The English of these messages only shows a translator what to write, so an untranslated one adds nothing.
  const samples = searchTexts('en').grammar;
  const translated = searchTexts(tag).grammar;
  const own = (/** @type {keyof typeof samples} */ name) =>
    translated[name] === samples[name] ? '' : translated[name];
  const words = (/** @type {keyof typeof samples & keyof Grammar} */ name) =>
    [ENGLISH[name], ...splitAtCommas(own(name))].join(' ');
  const groups = own('alike').split(/[;；]/).filter(Boolean);

  return {
    fillers: words('fillers'),
    categories: words('categories'),
    endings: [...ENGLISH.endings, ...endingRules(own('endings'), 3)],
    questionWords: words('questionWords'),
    stopWords: words('stopWords'),
    suffixes: [...endingRules(own('suffixes'), 4), ...ENGLISH.suffixes],
    alike: [...ENGLISH.alike, ...groups.map((group) => splitAtCommas(group.trim()).join(', '))],
    productWords: words('productWords'),
  };
}
