// Whether a story plays or is paused. Only `Playback` changes this state; all other classes read it.
//
// | State               | Does the scene move? | What follows it?                               |
// | ------------------- | -------------------- | ---------------------------------------------- |
// | idle                | yes                  | nothing                                        |
// | playingAll          | yes                  | scene after scene                              |
// | playingConsequences | yes                  | the consequences of an action, or heartbeats   |
// | frozen              | no                   | nothing until Play, not even after an action   |
// | paused              | yes                  | nothing until Play, not even after an action   |
// | frozenBySeek        | no                   | nothing until Play, or until a script's action |
// | pausedBySeek        | yes                  | nothing until Play, or until a script's action |
//
// | Event            | Typical cause                 | From                            | To                   |
// | ---------------- | ----------------------------- | ------------------------------- | -------------------- |
// | playAll          | Play                          | any state                       | playingAll           |
// | playConsequences | an action, or Play after one  | any state                       | playingConsequences  |
// | stop             | Back, a question, the end     | playingAll, playingConsequences | idle                 |
// | pause            | Pause, a step by one event    | any state                       | frozen               |
// | seek             | Undo or a seek has paused it  | frozen                          | frozenBySeek         |
// | unfreeze         | Next, the scene of an action  | frozen, frozenBySeek            | paused, pausedBySeek |
// | userAction       | the user changes the cluster  | frozenBySeek, pausedBySeek      | frozen, paused       |
// | unpause          | another run, a lecture's Play | the four paused states          | idle                 |
//
// In any other state, an event changes nothing. Undo or a seek sends `pause`, and then `seek` unless the user had
// paused already. An open menu stops the picture without a change of state; see `Playhead.hold`.

/** @typedef {keyof typeof TRANSITIONS} StateName */

/**
 * @typedef {'playAll' | 'playConsequences' | 'stop' | 'pause' | 'seek' | 'unfreeze' | 'userAction'
 *   | 'unpause'} PlayEvent
 */

/**
 * Which scenes follow by themselves: all, or only those until the cluster is idle.
 *
 * @typedef {'all' | 'consequences'} PlayMode
 */

/**
 * The state without the methods that change it.
 *
 * @typedef {Pick<PlayState, 'name' | 'mode' | 'isPlaying' | 'isPaused' | 'isPausedByUser' | 'isFrozen' | 'resumeMode'
 *   | 'survivesSeek' | 'restsBetweenScenes'>} ReadonlyPlayState
 */

const FROM_ANY_STATE = /** @type {const} */ ({
  playAll: 'playingAll',
  playConsequences: 'playingConsequences',
  pause: 'frozen',
});

const TRANSITIONS = /** @type {const} */ ({
  idle: { ...FROM_ANY_STATE },
  playingAll: { ...FROM_ANY_STATE, stop: 'idle' },
  playingConsequences: { ...FROM_ANY_STATE, stop: 'idle' },
  frozen: { ...FROM_ANY_STATE, unpause: 'idle', unfreeze: 'paused', seek: 'frozenBySeek' },
  paused: { ...FROM_ANY_STATE, unpause: 'idle' },
  frozenBySeek: { ...FROM_ANY_STATE, unpause: 'idle', unfreeze: 'pausedBySeek', userAction: 'frozen' },
  pausedBySeek: { ...FROM_ANY_STATE, unpause: 'idle', userAction: 'paused' },
});

export class PlayState {
  /** @type {StateName} */
  #name = 'idle';
  /** @type {PlayMode | undefined} */
  #resumeMode;
  #survivesSeek = false;

  get name() {
    return this.#name;
  }

  /** @returns {PlayMode | undefined} undefined unless the story plays */
  get mode() {
    if (this.#name === 'playingAll') return 'all';
    return this.#name === 'playingConsequences' ? 'consequences' : undefined;
  }

  /** Whether scenes follow each other by themselves. */
  get isPlaying() {
    return this.mode !== undefined;
  }

  /** True in all four paused states, so the current scene may still move. */
  get isPaused() {
    return this.#name !== 'idle' && !this.isPlaying;
  }

  /** False if only a seek has paused. A script may have made that seek, and expects its next action to play out. */
  get isPausedByUser() {
    return this.#name === 'frozen' || this.#name === 'paused';
  }

  /** Whether the pause also stops the picture. */
  get isFrozen() {
    return this.#name === 'frozen' || this.#name === 'frozenBySeek';
  }

  /** Consequences follow each other without a break, so that they look like one motion. */
  get restsBetweenScenes() {
    return this.mode !== 'consequences';
  }

  /** The mode that the last pause has interrupted or postponed. */
  get resumeMode() {
    return this.#resumeMode;
  }

  /** Whether Play came after a seek that the stage has yet to show, as when a script does both at once. */
  get survivesSeek() {
    return this.#survivesSeek;
  }

  /** @param {PlayEvent} event */
  #send(event) {
    /** @type {Partial<Record<PlayEvent, StateName>>} */
    const targets = TRANSITIONS[this.#name];
    this.#name = targets[event] ?? this.#name;
  }

  /**
   * @param {PlayMode} mode
   * @param {{ survivesSeek?: boolean }} [how]
   */
  play(mode, { survivesSeek = false } = {}) {
    this.#resumeMode = undefined;
    this.#survivesSeek = survivesSeek;
    this.#send(mode === 'all' ? 'playAll' : 'playConsequences');
  }

  /**
   * Plays the consequences of an action, or stops if it has none. During a pause they wait for Play.
   *
   * @param {boolean} hasConsequences
   */
  playConsequencesUnlessPaused(hasConsequences) {
    if (this.isPaused) this.#resumeMode = hasConsequences ? 'consequences' : undefined;
    else this.#send(hasConsequences ? 'playConsequences' : 'stop');
  }

  stop() {
    this.#survivesSeek = false;
    this.#send('stop');
  }

  pause() {
    // A second pause, such as a step to the next event, must not forget what the first one has interrupted.
    if (!this.isPaused) this.#resumeMode = this.mode;
    this.#survivesSeek = false;
    this.#send('pause');
  }

  unfreeze() {
    this.#send('unfreeze');
  }

  unpause() {
    this.#send('unpause');
  }

  markPausedBySeek() {
    this.#send('seek');
  }

  noteUserAction() {
    this.#send('userAction');
  }

  /** After the run has gone to another moment, what was playing before has no meaning. */
  forgetResumeMode() {
    this.#resumeMode = undefined;
  }

  /** The stage shows all that has happened, so any further seek is newer than Play. */
  noteCaughtUp() {
    this.#survivesSeek = false;
  }
}
