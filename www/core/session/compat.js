// What releases offered to scripts and the page itself does not use: members of `session`, `player`, `engine` and
// `stage`, and the event `told`. Importing this file adds those of the first two. All are deprecated, and only old
// links and scripts need them. docs/upgrading/renames.md lists what could not be kept.

import { Clock } from './clock.js';
import { SessionPlayer } from './session-player.js';
import { Session } from './session.js';
import { StepLog } from './step-log.js';
import { parseOptions } from './url-options.js';
import { loadWasm, loadWorkerPackage } from './wasm.js';

/** @typedef {import('../model/types.js').EventLine} EventLine */
/** @typedef {import('../model/types.js').ProtocolCard} ProtocolCard */

/**
 * Adds members to a class.
 *
 * @template {object} T
 * @param {{ prototype: T }} Class
 * @param {Record<string, keyof T>} renamed today's name for each old one
 * @param {object & ThisType<T>} [others]
 */
function extend({ prototype }, renamed, others = {}) {
  for (const [old, today] of Object.entries(renamed)) {
    Object.defineProperty(prototype, old, {
      get() {
        return this[today];
      },
      set(value) {
        this[today] = value;
      },
    });
  }
  Object.defineProperties(prototype, Object.getOwnPropertyDescriptors(others));
}

/**
 * `here` was true only for Raft, which needed no `load`, and released scripts rely on that.
 *
 * @param {ProtocolCard[]} protocols
 */
const oldCards = (protocols) => protocols.map((card, at) => ({ ...card, here: at === 0 }));

/** @param {EventLine} event */
const oldLine = (event) => (event.weight === 'key' ? { ...event, weight: 'turn' } : event);

/** `lines` stays the same array until there are new events. @type {WeakMap<EventLine[], object[]>} */
const lines = new WeakMap();

/**
 * Travels without a pause, however long it takes.
 *
 * @param {Session} session
 * @param {import('../model/types.js').SeekTarget} goal
 * @returns {boolean} whether there is such a moment
 */
const arrives = (session, goal, value = 0) =>
  session.travel(goal, value, '', Infinity) === undefined && !session.failure;

/**
 * The old methods of the player return whether they moved, today's why not.
 *
 * @param {unknown} outcome
 */
const hasMoved = (outcome) => typeof outcome !== 'string';

/** @this {Session} */
async function loadBugs() {
  return this.wasm.bugs(this.vocabulary.protocol);
}

const { submit } = Session.prototype;
extend(
  Session,
  {
    words: 'vocabulary',
    runs: 'runId',
    jumps: 'jumpId',
    story: 'scenario',
    place: 'scriptPosition',
    complaint: 'settingsError',
    switchTo: 'switchBranch',
    rename: 'renameBranch',
    compare: 'compareBranches',
    checks: 'invariants',
    choices: 'options',
    showFrom: 'showSlotsFrom',
    message: 'messageDetails',
    stay: 'cancelLoading',
    adopt: 'importBranches',
    strip: 'timeline',
  },
  {
    get cards() {
      return oldCards(this.protocols);
    },
    /** Undefined for a run without bugs. */
    get broken() {
      return this.activeBugs.length > 0 ? this.activeBugs : undefined;
    },
    bugs: loadBugs,
    loadBugs,
    whole: loadWorkerPackage,
    loadFullPackage: loadWorkerPackage,
    needsFullPackageFor: async () => false,
    get lines() {
      if (!lines.has(this.events)) lines.set(this.events, this.events.map(oldLine));
      return lines.get(this.events);
    },
    step() {
      return arrives(this, 'event');
    },
    /** @param {number} most events */
    stepToStory(most) {
      const before = this.view.event_count;
      for (let count = 0; count < most && arrives(this, 'event'); count += 1) {
        if (this.events.some(({ number, weight }) => number > before && weight !== 'detail')) return true;
      }
      return false;
    },
    /** @param {number} now */
    reach(now) {
      this.runUntil(now, Infinity);
    },
    /** @param {import('../model/types.js').NewRequest & { op?: string }} request */
    submit(request) {
      return submit.call(this, { ...request, operation: request.operation ?? request.op });
    },
    back() {
      return this.view.steps > 0 && arrives(this, 'steps', this.view.steps - 1);
    },
    earlier() {
      const isStart = this.view.steps === 0;
      return arrives(this, 'previous_key_event') && !isStart;
    },
    later() {
      return arrives(this, 'next_key_event');
    },
    /** @param {number} steps */
    seek(steps) {
      return this.travel('steps', steps, '', Infinity);
    },
    saved() {
      const { branches, current } = this.exportBranches();
      return { saved: branches, current };
    },
  },
);

const { failure } = StepLog.prototype;
/**
 * @type {typeof failure}
 * @this {StepLog}
 */
StepLog.prototype.failure = function (error, view, settings) {
  const report = failure.call(this, error, view, settings);
  return Object.assign(report, { taken: report.steps.map(({ moment, text }) => ({ when: moment, text })) });
};

extend(
  SessionPlayer,
  {
    playing: 'isPlaying',
    join: 'addSession',
    leave: 'removeOtherSessions',
    frame: 'tick',
    reverse: 'toggleBackwards',
    go: 'travel',
    see: 'readNow',
    act: 'changeNow',
    open: 'showRun',
  },
  {
    step() {
      return hasMoved(this.nextEvent());
    },
    back() {
      return hasMoved(this.previousEvent());
    },
    skip() {
      return hasMoved(this.skipDetails());
    },
  },
);

extend(
  Clock,
  { playing: 'isPlaying', backwards: 'isBackwards', passed: 'elapsed', frame: 'tick' },
  {
    /** @param {number} now */
    set(now) {
      this.now = now;
    },
  },
);

/** For each old member of `raftPlayground.stage`, the path to it today. */
const MOVED_STAGE_MEMBERS = {
  next: 'navigation.next',
  nextScene: 'navigation.nextScene',
  back: 'navigation.back',
  previousScene: 'navigation.previousScene',
  step: 'navigation.step',
  goTo: 'navigation.goTo',
  showScene: 'navigation.showScene',
  goToStep: 'navigation.goToStep',
  stepEvent: 'navigation.stepEvent',
  askAfter: 'navigation.askAfter',
  play: 'playback.play',
  pause: 'playback.stopAfterScene',
  freeze: 'playback.pauseNow',
  resume: 'playback.resume',
  togglePlay: 'playback.toggle',
  skipReading: 'playback.skipReading',
  isRunning: 'playback.isRunning',
  keepsRunning: 'playback.keepsRunning',
  isPlaying: 'playState.isPlaying',
  isPaused: 'playState.isPaused',
  frameForActions: 'playhead.frame',
  sessionFollows: 'playhead.sessionFollows',
  isOver: 'scenes.isOver',
  halt: 'haltReason',
  tellsEvent: 'showsEventCaption',
  tellUpTo: 'buildScenesUpToVerdict',
};

/**
 * Adds the old members to `raftPlayground.stage`. Its class belongs to a higher layer, so this file can't import it.
 *
 * @param {Record<string, any>} stage
 */
export function addOldStageMembers(stage) {
  for (const [old, path] of Object.entries(MOVED_STAGE_MEMBERS)) {
    const [name, part] = path.split('.').reverse();
    const owner = () => (part ? stage[part] : stage);
    Object.defineProperty(stage, old, {
      get() {
        const member = owner()[name];
        return typeof member === 'function' ? member.bind(owner()) : member;
      },
      set(value) {
        owner()[name] = value;
      },
    });
  }
}

/**
 * What scripts find in `raftPlayground.wasm` and `raftPlayground.engine`.
 *
 * @param {Session} session
 */
export const engineOf = ({ wasm, protocols }) => ({
  protocols,
  cards: oldCards(protocols),
  memory: wasm.memory,
  load: async () => {},
  core: () => wasm.Playground,
  coreClass: () => wasm.Playground,
  whole: loadWorkerPackage,
  loadFull: loadWorkerPackage,
  bugs: async (/** @type {string} */ protocol) => wasm.bugs(protocol),
});

/**
 * Sends `told` for each new event of the cluster. Time travel skips events, except on the stage, which has no other way
 * to move.
 *
 * @param {import('./app.js').App} app
 * @param {(type: string, detail: unknown) => void} send
 * @param {boolean} isStage
 */
export function sendTold(app, send, isStage) {
  const { session } = app;
  let { runId, jumpId, view: before } = session;
  let last = 0;
  session.subscribe(() => {
    const { event_count: count, timeline } = session.view;
    // A session that follows the picture only replays events that have been sent.
    const hasJumped = jumpId !== session.jumpId && !app.playhead?.isInsideScene;
    // The events of a new branch reuse the numbers of those that it has discarded.
    const hasForked = isStage && timeline.branch !== before.timeline.branch;
    if (runId !== session.runId) last = 0;
    else if (hasForked) last = Math.min(last, before.event_count, count);
    else if (hasJumped) last = Math.min(isStage ? last : Infinity, count);
    ({ runId, jumpId, view: before } = session);
    const fresh = session.events.filter(({ number }) => number > last);
    // Before any listener runs: it may change the session.
    last = fresh.at(-1)?.number ?? last;
    for (const event of fresh) send('told', oldLine(event));
  });
}

/**
 * Goes to the moment that `scene` names in a link to a scenario without `say` lines: the end of its script. Without a
 * script, each key event ends a scene.
 *
 * @param {Session} session whose script has played
 * @param {number} scene
 */
export function goToUntoldScene(session, scene) {
  const go = (/** @type {'time' | 'steps' | 'next_key_event' | 'story'} */ goal, value = 0) =>
    session.travel(goal, value, 'none', Infinity) === undefined;
  if (session.scenario.lines.length > 0) return void go('time', session.view.timeline.end);
  go('steps', 0);
  for (let at = 0; at < Math.min(scene, 100) && (go('next_key_event') || go('story')); at += 1);
}

/** The cluster that an element without attributes showed. */
export async function startDefaultSession() {
  const wasm = await loadWasm();
  return new Session(wasm, parseOptions(() => undefined, wasm, []).settings);
}
