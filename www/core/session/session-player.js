// Plays a session: each frame the clock moves on, and events that are due happen.
//
// Between two events the simulation is not called. Messages move on screen by arithmetic on the clock's time. Before a
// step of the user, the simulation advances to the time on screen.
//
// The page can compare protocols: then other sessions play along at the same time, and get the same steps by role.

import { Clock, isDue } from './clock.js';
import { sessionTexts } from './texts.js';
import { whenReady } from './time-slice.js';

/** @typedef {import('./session.js').Session} Session */
/** @typedef {import('./result.js').ErrorText} ErrorText */

/** A new run opens this long before its first event, in virtual microseconds. */
const LEAD_IN = 10_000;

/**
 * How long the user sees the effect of a script line that takes no virtual time: in virtual microseconds, but within
 * limits in milliseconds.
 */
const LINE_PAUSE = 60_000;
const MIN_LINE_PAUSE = 250;
const MAX_LINE_PAUSE = 2500;

/** @param {number} speed */
const linePause = (speed) => Math.min(MAX_LINE_PAUSE, Math.max(MIN_LINE_PAUSE, LINE_PAUSE / 1000 / speed));

/**
 * The sessions that play along, and the actions that they share with the first; see views/lab/model/comparison.js.
 *
 * @typedef {object} Comparison
 * @property {Session[]} sessions
 * @property {(step: string, own: Session) => (session: Session) => ErrorText} planStep what a step of the user in one
 *   session means for each session. It is asked before any of them changes.
 * @property {(change: (session: Session) => ErrorText, own: Session) => ErrorText} change
 * @property {(action: () => ErrorText) => ErrorText} record
 * @property {(branch: number) => number} countActionsBeside those in which the first session took no step
 * @property {boolean} canUndo
 * @property {() => ErrorText} undo
 * @property {() => void} follow brings them to the branch and the time of the first session
 * @property {(how?: { isShownOnly?: boolean }) => unknown} save
 * @property {() => void} close
 */

export class SessionPlayer {
  clock = new Clock();
  /** Called if a run cannot continue. @type {((error: string) => void) | undefined} */
  onError;
  /** @type {Comparison | undefined} */
  comparison;
  #session;
  /** The times of the violations that have already paused the clock. @type {number[]} */
  #seenViolations = [];
  /** Milliseconds until the next script line. */
  #pauseLeft = 0;
  /** Whether the clock stands still although the user has not paused it. */
  #isResting = false;

  /**
   * @param {Session} session
   * @param {boolean} [isPlaying] whether a new run plays by itself
   */
  constructor(session, isPlaying = true) {
    this.#session = session;
    this.clock.isPlaying = isPlaying;
    this.showRun();
  }

  /** The virtual time on screen, in microseconds. */
  get now() {
    return this.clock.now;
  }

  get isPlaying() {
    return this.clock.isPlaying;
  }

  get allSessions() {
    return [this.#session, ...(this.comparison?.sessions ?? [])];
  }

  /**
   * Advances the clock, and the simulation if an event is due.
   *
   * @param {number} wall the browser's time, in milliseconds
   * @returns {number} the virtual time on screen
   */
  tick(wall) {
    this.clock.tick(wall);
    if (this.clock.isPlaying && this.clock.isBackwards) this.#playBackwards();
    else if (this.clock.isPlaying) this.#playForwards();
    if (this.#session.failure) this.clock.isPlaying = false;
    this.#pauseAtViolation();
    return this.clock.now;
  }

  #playForwards() {
    const session = this.#session;
    const { clock } = this;
    if (session.scriptPosition.by_hand) {
      clock.now = session.view.now;
      this.#pauseLeft -= clock.elapsed;
      if (this.#pauseLeft > 0) return;
      session.travel('event');
      this.#pauseLeft = linePause(clock.speed);
      return;
    }
    for (const other of this.comparison?.sessions ?? []) {
      if (isDue(other.view.due, clock.now)) other.runUntil(clock.now);
    }
    const due = Math.min(session.view.due ?? Infinity, session.scriptPosition.due ?? Infinity);
    if (!isDue(due, clock.now)) return;
    const error = session.runUntil(clock.now);
    if (error) {
      clock.isPlaying = false;
      this.onError?.(error);
    }
    if (session.scriptPosition.by_hand) this.#pauseLeft = linePause(clock.speed);
    // The simulation stops early at a script line, or if this computer is too slow.
    if (session.view.now < Math.floor(clock.now)) clock.now = session.view.now;
  }

  #playBackwards() {
    for (const session of this.allSessions) {
      if (this.clock.now < session.view.timeline.since) session.seekTime(this.clock.now);
    }
    if (this.clock.now <= 0) this.clock.isPlaying = false;
  }

  /** A new violation pauses the clock once. After that the user can play on. */
  #pauseAtViolation() {
    const times = this.allSessions.flatMap(({ view }) => view.violation?.at ?? []);
    if (times.some((time) => !this.#seenViolations.includes(time))) this.clock.isPlaying = false;
    this.#seenViolations = times;
  }

  /** Plays or pauses. While time runs backwards, it turns forwards. */
  toggle() {
    const isForwards = this.clock.isPlaying && !this.clock.isBackwards;
    this.#setPlaying({ isPlaying: !isForwards });
  }

  /** Plays backwards or pauses. */
  toggleBackwards() {
    this.#setPlaying({ isPlaying: !(this.clock.isPlaying && this.clock.isBackwards), isBackwards: true });
  }

  play() {
    this.#setPlaying({ isPlaying: true });
  }

  pause() {
    this.#setPlaying({ isPlaying: false });
  }

  /** Stops the clock only until the user changes the run, so that the change has a visible effect. */
  rest() {
    this.pause();
    this.#isResting = true;
  }

  /** @param {{ isPlaying: boolean, isBackwards?: boolean }} wanted */
  #setPlaying({ isPlaying, isBackwards = false }) {
    this.clock.isPlaying = isPlaying && !this.#session.failure;
    this.clock.isBackwards = isBackwards && this.clock.isPlaying;
    this.#isResting = false;
    this.#pauseLeft = 0;
  }

  /**
   * Pauses, and goes to the next event of all sessions.
   *
   * @param {string} [tag] the language of the error
   * @returns {ErrorText | Promise<ErrorText>}
   */
  nextEvent(tag = 'en') {
    this.pause();
    const due = (/** @type {Session} */ { view }) => view.due ?? Infinity;
    const first = this.allSessions.reduce((one, other) => (due(other) < due(one) ? other : one));
    return this.#advanceAll(first.travel('event', 0, sessionTexts(tag).travel.noEvent), first);
  }

  /**
   * Pauses, and goes back to the event before.
   *
   * @param {string} [tag] the language of the error
   * @returns {ErrorText | Promise<ErrorText>}
   */
  previousEvent(tag = 'en') {
    this.pause();
    const last = this.allSessions.reduce((one, other) =>
      other.view.timeline.since > one.view.timeline.since ? other : one,
    );
    if (last.view.steps === 0) return sessionTexts(tag).travel.atStart;
    return whenReady(last.seekStep(last.view.steps - 1), (error) => {
      this.clock.now = last.view.now;
      for (const session of this.allSessions) if (session !== last) session.seekTime(this.clock.now);
      return error;
    });
  }

  /**
   * Goes to the next event that is more than a detail.
   *
   * @param {string} [tag] the language of the error
   * @returns {ErrorText | Promise<ErrorText>}
   */
  skipDetails(tag = 'en') {
    const error = this.#session.travel('story', 0, sessionTexts(tag).travel.idle);
    return this.#advanceAll(error, this.#session);
  }

  /** Whether the user has taken an action before this moment, in any session. */
  get canUndo() {
    return this.#session.view.timeline.undo !== undefined || (this.comparison?.canUndo ?? false);
  }

  /** @returns {ErrorText} */
  undo() {
    return this.travel((session) => (this.comparison?.canUndo ? this.comparison.undo() : session.undoAction()));
  }

  /** @returns {ErrorText} */
  redo() {
    return this.travel((session) => session.redo());
  }

  /**
   * Pauses, and brings all sessions to another moment.
   *
   * @template T
   * @param {(session: Session) => T} travel moves the first session; the others follow once it has arrived
   * @returns {T} whatever `travel` returns
   */
  travel(travel) {
    this.pause();
    const outcome = whenReady(travel(this.#session), (result) => {
      this.clock.now = this.#session.view.now;
      this.comparison?.follow();
      return result;
    });
    return /** @type {T} */ (outcome);
  }

  /**
   * After a travel of one session, brings the others there.
   *
   * @param {ErrorText | Promise<ErrorText>} outcome
   * @param {Session} ahead
   */
  #advanceAll(outcome, ahead) {
    return whenReady(outcome, (error) => {
      this.#catchUp(ahead);
      return error;
    });
  }

  /**
   * The clock never goes back here: the simulation may be behind it, waiting for the next event.
   *
   * @param {Session} ahead
   */
  #catchUp(ahead) {
    this.clock.now = Math.max(this.clock.now, ahead.view.now);
    for (const session of this.allSessions) if (session !== ahead) session.runUntil(this.clock.now);
  }

  /**
   * Reads from the session at the time on screen.
   *
   * @template T
   * @param {(session: Session) => T} read
   * @returns {T}
   */
  readNow(read) {
    this.#session.runUntil(this.clock.now);
    return read(this.#session);
  }

  /**
   * Brings all sessions to the time on screen, for changes that Undo takes back together.
   *
   * @param {() => ErrorText} action calls `changeNow` or `applyNow`
   * @returns {ErrorText}
   */
  asOneAction(action) {
    this.clock.isBackwards = false;
    for (const session of this.allSessions) session.runUntil(this.clock.now);
    const error = this.comparison ? this.comparison.record(action) : action();
    this.#catchUp(this.#session);
    return error;
  }

  /**
   * Changes all sessions. If the user's own session refuses, the others do not change.
   *
   * @param {(session: Session) => ErrorText} change
   * @param {Session} own the session in which the user acts
   * @returns {ErrorText}
   */
  changeNow(change, own) {
    const error = this.comparison ? this.comparison.change(change, own) : change(own);
    if (!error && this.#isResting) this.play();
    return error;
  }

  /**
   * Carries out a step of the user in all sessions.
   *
   * @param {string} step
   * @param {Session} own
   * @returns {ErrorText}
   */
  applyNow(step, own) {
    return this.changeNow(this.comparison?.planStep(step, own) ?? ((session) => session.apply(step)), own);
  }

  /**
   * Shows a run that has just opened. A new cluster opens shortly before its first event. A shared moment opens paused.
   *
   * @param {boolean} [isShared]
   */
  showRun(isShared = false) {
    const session = this.#session;
    const { view } = session;
    this.clock.isBackwards = false;
    this.#pauseLeft = 0;
    if (isShared) this.pause();
    const isFresh = !isShared && view.steps === 0 && session.scenario.lines.length === 0;
    if (isFresh && view.due !== undefined) session.runUntil(view.due - LEAD_IN);
    this.clock.now = session.view.now;
  }
}
