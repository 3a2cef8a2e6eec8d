// What the user can do. Every click, key and form ends in a method here.
//
// Each action names the place that asked, and its error appears there. After an action the page updates once. The app
// knows no DOM, so tests need no browser.

import { findFreeClient, keepClientsDisconnected } from '../model/clients.js';
import { errorMessage } from '../model/errors.js';
import { joinSentences } from '../model/punctuation.js';
import { findLastKey, suggestWrite } from '../model/selectors.js';
import { ENGLISH } from '../texts/languages.js';
import { COMMANDS } from './commands.js';
import { InputQueue } from './input-queue.js';
import { textSizeError, wordNotices } from './open-scenario.js';
import { DONE, fromErrorText, isAccepted, messageOf } from './result.js';
import { BUSY, Session } from './session.js';
import { NO_BUGS } from './session-queries.js';
import { sessionTexts } from './texts.js';
import { whenReady } from './time-slice.js';

/** @typedef {import('../model/types.js').NewRequest} NewRequest */
/** @typedef {import('./result.js').ErrorText} ErrorText */
/** @typedef {import('./result.js').Result} Result */
/** @typedef {import('./commands.js').CommandName} CommandName */
/** @typedef {import('./commands.js').CommandTable} CommandTable */
/** @typedef {import('./panels.js').PanelName} PanelName */
/** @typedef {import('./panels.js').PanelRequests} PanelRequests */
/** @typedef {import('./panels.js').PlainPanelName} PlainPanelName */
/** @typedef {import('./session-player.js').SessionPlayer} SessionPlayer */
/** @typedef {import('../model/types.js').Settings} Settings */
/** @typedef {import('../model/labels.js').Thing} Thing */
/** @typedef {import('../model/thing-actions.js').Action} Action */

/**
 * Where an error appears. `caption` is a line on the picture, for keys and whatever has no other place. `header` is a
 * line above the Lab, which stays.
 *
 * @typedef {'header' | 'caption' | 'inspector' | 'clients' | 'network' | 'partition' | 'open' | 'branches' | 'options'
 *   | 'members' | 'bugs' | 'find'} FeedbackPlace
 */

/**
 * The events that an explanation is about, to highlight them.
 *
 * @typedef {{ numbers: Set<number>, times: number[] }} Causes
 */

/**
 * The step that sets an option, or a property of the disks.
 *
 * @param {[name: string, value: string]} setting
 */
const settingStep = ([name, value]) =>
  name.includes('.') ? `${name.replace('.', ' ')} ${value}` : `set ${name} ${value}`;

/**
 * @typedef {object} OpenOptions
 * @property {boolean} [isPaused] a run from a link or a file opens paused
 * @property {string} [warning] about that file
 * @property {string} [story] its name, if it is a built-in one
 * @property {import('./shared-lists.js').Ranges} [byHand] the lines of its script that are steps of the user
 */

/**
 * A stage simulates each scene before it shows it, so the session can be ahead of what the user sees.
 * views/story/playhead.js closes that gap.
 *
 * @typedef {object} Playhead
 * @property {() => void} alignSession brings the session to the step on screen
 * @property {<T>(change: () => T) => T} act changes the run at that step
 * @property {(work: unknown) => void} holdFor keeps the picture still until the work is done and no menu or dialog is
 *   open
 */

/**
 * @typedef {object} RefusedStep
 * @property {string} step
 * @property {import('../model/types.js').StepParts} [parts] of that step
 * @property {string | undefined} kind of the refusal; see docs/kinds.md
 * @property {import('../model/types.js').View} view at that moment
 */

let appCount = 0;

export class App {
  /** Starts the ids of elements, because a document can contain several apps. */
  id = `app${(appCount += 1)}`;
  session;
  player;
  /** The language of all that this app shows. Whoever creates the app sets it. */
  language = ENGLISH;
  inputs = new InputQueue(() => this.session.isTravelling);
  /** What the visible view does with a command, in place of the usual. @type {CommandTable | undefined} */
  viewCommands;
  /** Closes something of the visible view. @type {(() => boolean) | undefined} returns whether anything was open */
  onClose;
  /** Set while a stage shows the run. @type {Playhead | undefined} */
  playhead;
  /** @type {Thing | undefined} */
  selection;
  /** @type {Causes | undefined} */
  causes;
  /** The user's last step, if it was refused. A client's request is no step. @type {RefusedStep | undefined} */
  refusedStep;
  /** Brings back the run that this one has replaced, while that is what Undo means. @type {(() => void) | undefined} */
  undoReplacement;
  /** Where errors appear that belong to no other place. @type {FeedbackPlace} */
  defaultPlace = 'caption';
  /** @type {Map<FeedbackPlace, string>} */
  #feedback = new Map();
  /**
   * A map can't tie the type of a value to its key, so `addPanel` and `show` do that.
   *
   * @type {Map<PanelName, (request: any) => unknown>}
   */
  #panels = new Map();
  /** @type {Set<() => void>} */
  #listeners = new Set();
  #controller = new AbortController();
  #isUpdateDue = false;

  /**
   * @param {Session} session
   * @param {SessionPlayer} player
   */
  constructor(session, player) {
    this.session = session;
    this.player = player;
    session.subscribe(() => this.update());
    player.onError ??= (error) => this.setFeedback(this.defaultPlace, error);
  }

  // ------------------------------------------------------------------------------------------------ updates

  /**
   * @param {() => void} listener called after changes
   * @returns {() => void} removes the listener
   */
  subscribe(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Updates the page soon. All changes until then share one update. */
  update() {
    if (this.#isUpdateDue) return;
    this.#isUpdateDue = true;
    setTimeout(() => {
      this.#isUpdateDue = false;
      for (const listener of [...this.#listeners]) listener();
    });
  }

  /** Aborts when the app is removed. Observers, workers and global listeners must end with it. */
  get signal() {
    return this.#controller.signal;
  }

  destroy() {
    this.#listeners.clear();
    this.#controller.abort();
  }

  // ------------------------------------------------------------------------------------------------ feedback

  /**
   * The error at a place, or an empty text.
   *
   * @param {FeedbackPlace} place
   */
  feedback(place) {
    return this.#feedback.get(place) ?? '';
  }

  /**
   * Clears an error without an update, for code that renders anyway.
   *
   * @param {FeedbackPlace} place
   */
  clearFeedback(place) {
    this.#feedback.delete(place);
  }

  /**
   * Shows an error, or clears the last one. Errors stay until their cause is corrected. Only the caption is cleared by
   * every action, because its error is about the last key.
   *
   * @param {FeedbackPlace} place
   * @param {string} [error]
   */
  setFeedback(place, error) {
    this.#feedback.delete('caption');
    if (error) this.#feedback.set(place, this.localError(error));
    else this.#feedback.delete(place);
    this.update();
  }

  /**
   * What the session has just returned, in the reader's language. Any other error stays as it is. The session knows the
   * kind of its last refusal only, so don't put this off.
   *
   * @param {string} error
   */
  localError(error) {
    const { tag, translate } = this.language;
    if (error === BUSY) return sessionTexts(tag).busy;
    const refusal = this.session.refusalOf(error);
    return refusal ? translate(error, refusal) : error;
  }

  /**
   * Shows why an action was refused. Any other result clears the error at this place.
   *
   * @param {FeedbackPlace} place
   * @param {Result} result
   * @returns {boolean} whether the action was accepted
   */
  finish(place, result) {
    this.setFeedback(place, messageOf(result));
    return isAccepted(result);
  }

  // ------------------------------------------------------------------------------------------------ panels

  /**
   * Adds a panel, a dialog or a menu. panels.js lists their names and requests.
   *
   * @template {PanelName} Name
   * @param {Name} name
   * @param {(request: PanelRequests[Name]) => unknown} open shows it, and puts the focus where the user continues
   * @returns {() => void} removes it, and brings back the one that it has replaced
   */
  addPanel(name, open) {
    const replaced = this.#panels.get(name);
    this.#panels.set(name, open);
    return () => {
      if (this.#panels.get(name) !== open) return;
      if (replaced) this.#panels.set(name, replaced);
      else this.#panels.delete(name);
    };
  }

  /**
   * Whether this page has a panel.
   *
   * @param {PanelName} name
   */
  canShow(name) {
    return this.#panels.has(name);
  }

  /**
   * Shows a panel that needs no request.
   *
   * @overload
   * @param {PlainPanelName} name
   * @returns {boolean} whether this page has the panel
   */
  /**
   * Shows a panel, and tells it what to be ready for.
   *
   * @template {PanelName} Name
   * @overload
   * @param {Name} name
   * @param {PanelRequests[Name]} request
   * @returns {boolean} whether this page has the panel
   */
  /**
   * @param {PanelName} name
   * @param {PanelRequests[PanelName]} [request]
   */
  show(name, request) {
    const open = this.#panels.get(name);
    if (!open) return false;
    // A menu or a dialog is about the moment on screen, which must not pass while it loads or is open.
    this.playhead?.alignSession();
    const opening = open(request);
    if (opening instanceof Promise) this.playhead?.holdFor(opening);
    return true;
  }

  /**
   * Runs something that loads a part of the page, and says so if that fails.
   *
   * @param {() => Promise<unknown>} load
   */
  load(load) {
    return load().catch((error) => {
      const { tag } = this.language;
      const texts = sessionTexts(tag);
      const reason = errorMessage(error).replace(/\.$/, '');
      const sentences = [texts.loadingFailed({ reason, isQuestion: reason.endsWith('?') })];
      // That is how an import or a fetch fails.
      if (error instanceof TypeError) sentences.push(texts.reload);
      this.setFeedback(this.defaultPlace, joinSentences(sentences, tag));
    });
  }

  // ------------------------------------------------------------------------------------------------ steps

  /**
   * Changes the run at the moment on screen.
   *
   * @param {() => ErrorText} change
   */
  #act(change) {
    const act = () => this.player.asOneAction(change);
    return this.playhead ? this.playhead.act(act) : act();
  }

  /**
   * Carries out each step in those clusters of a comparison that need it, until one fails.
   *
   * @param {{ step: string, isNeeded: (view: import('../model/types.js').View) => boolean }[]} steps
   * @returns {string | undefined} why a step was refused
   */
  tryApplyWhereNeeded(steps) {
    this.refusedStep = undefined;
    return this.#act(() => {
      for (const { step, isNeeded } of steps) {
        const apply = (/** @type {Session} */ session) => (isNeeded(session.view) ? session.apply(step) : undefined);
        const error = this.player.changeNow(apply, this.session);
        if (error !== undefined) return error;
      }
      return undefined;
    });
  }

  /**
   * Carries out steps until one fails.
   *
   * @param {...string} steps
   * @returns {string | undefined} why a step was refused
   */
  tryApply(...steps) {
    this.refusedStep = undefined;
    return this.#act(() => {
      for (const step of keepClientsDisconnected(this.session.view, steps)) {
        const error = this.player.applyNow(step, this.session);
        if (error === undefined) continue;

        const { view, wasm, vocabulary } = this.session;
        const kind = this.session.refusalOf(error)?.kind;
        const parts = kind ? wasm.read_step(step, vocabulary.protocol) : undefined;
        this.refusedStep = { step, parts, kind, view };
        return error;
      }
      return undefined;
    });
  }

  /**
   * @param {FeedbackPlace} place
   * @param {...string} steps
   * @returns {boolean} whether all steps worked
   */
  apply(place, ...steps) {
    return this.finish(place, fromErrorText(this.tryApply(...steps)));
  }

  /**
   * @param {NewRequest} request
   * @returns {string | undefined} why the request was refused
   */
  #trySubmit(request) {
    // The server that it names may have another role in a compared cluster, whose client finds its own leader.
    const requestIn = (/** @type {Session} */ session) =>
      session === this.session ? request : { ...request, to: undefined };
    return this.#act(() => this.player.changeNow((session) => session.submit(requestIn(session)), this.session));
  }

  /**
   * @param {NewRequest} request
   * @returns {boolean} whether it was sent
   */
  submit(request) {
    return this.finish('clients', fromErrorText(this.#trySubmit(request)));
  }

  /**
   * Opens the form for a request. A page without that form sends a write at once.
   *
   * @param {import('./panels.js').ClientFormRequest} [request]
   * @returns {string | undefined} why the request was refused
   */
  writeRequest(request = {}) {
    if (this.show('clients', request)) return undefined;
    return this.#trySubmit(this.suggestedWrite(request));
  }

  /**
   * A write of a new value, by default from a client that can send it right away.
   *
   * @param {{ client?: string, to?: string }} [route]
   * @returns {NewRequest}
   */
  suggestedWrite({ client, to } = {}) {
    const { view, settings } = this.session;
    return { client: client ?? findFreeClient(view), to, operation: 'put', ...suggestWrite(view, settings) };
  }

  /**
   * A read of the key that was used last.
   *
   * @param {{ to?: string }} [route]
   * @returns {NewRequest}
   */
  suggestedRead({ to } = {}) {
    const { view, settings } = this.session;
    // Before the first request, the key of the first write shows that the store is empty.
    const key = findLastKey(view) ?? suggestWrite(view, settings).key;
    return { client: findFreeClient(view), to, operation: 'get', key };
  }

  /** Whether the user has an action to undo. */
  get canUndo() {
    return this.player.canUndo || this.undoReplacement !== undefined;
  }

  /** The protocols that run beside this one. */
  get compared() {
    return this.player.comparison?.sessions.map(({ vocabulary }) => vocabulary.protocol) ?? [];
  }

  /**
   * Runs a command of the keyboard or of a button; see commands.js.
   *
   * @param {CommandName} command
   * @param {string} [key] if several keys have this command
   * @returns {boolean} whether this page has the command
   */
  run(command, key = '') {
    /** @type {CommandTable} */
    const usualCommands = COMMANDS;
    const ofView = this.viewCommands?.[command];
    const run = ofView ?? usualCommands[command];
    // Every other command is the name of a panel.
    if (!run) return this.show(/** @type {PlainPanelName} */ (command));
    // Commands such as "crash the leader" choose their step from the session's view.
    if (!ofView) this.playhead?.alignSession();
    const error = /** @type {ErrorText | Promise<ErrorText>} */ (run(this, key));
    whenReady(error, (text) => this.finish('caption', fromErrorText(text)));
    return true;
  }

  // ------------------------------------------------------------------------------------------------ selection

  /** @param {Thing} [thing] nothing deselects */
  select(thing) {
    this.selection = thing;
    this.setFeedback('inspector');
  }

  /**
   * Deselects, and clears errors.
   *
   * @returns {boolean} whether there was anything to clear
   */
  clearSelection() {
    const hasAny = this.selection || this.feedback('header') || this.feedback('caption');
    this.refusedStep = undefined;
    this.select();
    this.setFeedback('header');
    return Boolean(hasAny);
  }

  /**
   * @param {Thing} thing
   * @param {Action} action
   * @param {FeedbackPlace} [place]
   */
  runAction(thing, action, place = 'caption') {
    const { label, form, operation, request, step, steps, disabledReason } = action;
    if (disabledReason) {
      this.setFeedback(place, sessionTexts(this.language.tag).impossible({ label, reason: disabledReason }));
    } else if (form === 'request' && thing.kind !== 'link') {
      const target = thing.kind === 'client' ? { client: thing.id } : { to: thing.id };
      this.setFeedback(place, this.writeRequest({ ...target, operation }));
    } else if (form === 'members') {
      this.show('members');
    } else if (form === 'recovery' && thing.kind === 'node') {
      this.show('recovery-menu', { thing, place });
    } else if (form) {
      this.show('inspector', { thing, action });
    } else if (request) {
      this.setFeedback(place, this.#trySubmit(request));
    } else if (steps) {
      this.apply(place, ...steps);
    } else if (step) {
      this.apply(place, step);
    }
  }

  // ------------------------------------------------------------------------------------------------ runs

  /**
   * Starts another cluster.
   *
   * @param {Settings} settings
   * @returns {Promise<boolean>} whether it runs
   */
  async start(settings) {
    const hadFailed = this.session.failure !== undefined;
    const result = await Session.withResults(this.session).start(settings);
    // A cancelled request leaves the feedback alone, which may belong to the request that has replaced it.
    if (result.status === 'cancelled') return false;
    if (isAccepted(result)) this.#showRun({ hadFailed });
    return this.finish('header', result);
  }

  /**
   * Like `openWithResult`, for callers that treat a refusal and a cancellation alike.
   *
   * @param {FeedbackPlace} place
   * @param {string} text
   * @param {OpenOptions} [options]
   * @returns {Promise<boolean>} whether it is open
   */
  async open(place, text, options) {
    return isAccepted(await this.openWithResult(place, text, options));
  }

  /**
   * Opens a scenario, or a lecture. A refusal is shown at `place`.
   *
   * @param {FeedbackPlace} place
   * @param {string} text
   * @param {OpenOptions} [options]
   * @returns {Promise<Result>}
   */
  openWithResult(place, text, { story, byHand, ...options } = {}) {
    return this.openSaved(place, { run: { text, byHand }, story }, options);
  }

  /**
   * Like `openWithResult`, for the run of a saved session.
   *
   * @param {FeedbackPlace} place
   * @param {import('./saved-session.js').SavedSession} saved
   * @param {Pick<OpenOptions, 'isPaused' | 'warning'>} [options]
   * @returns {Promise<Result>}
   */
  async openSaved(place, saved, { isPaused = false, warning } = {}) {
    const { session, language } = this;
    const { text = '' } = saved.run;
    if (session.wasm.is_lecture(text) && this.show('lecture', { text })) return DONE;

    const hadFailed = session.failure !== undefined;
    const result = await Session.withResults(session).open(saved);
    if (result.status === 'refused') {
      // A text that is too large is not parsed, and only the parser's errors have no translation.
      this.setFeedback(place, textSizeError(session.wasm, text, language.tag) ?? result.message);
    }
    if (!isAccepted(result)) return result;

    this.#showRun({ hadFailed, isPaused });
    const notices = result.notices ? wordNotices(result.notices, language) : [];
    this.setFeedback(this.defaultPlace, joinSentences(warning ? [warning, ...notices] : notices, language.tag));
    return result;
  }

  /** @param {{ hadFailed: boolean, isPaused?: boolean }} state `hadFailed`: whether a failure had stopped the clock */
  #showRun({ hadFailed, isPaused }) {
    this.selection = undefined;
    this.refusedStep = undefined;
    this.#feedback.clear();
    if (hadFailed) this.player.toggle();
    this.player.showRun(isPaused);
  }

  /**
   * Injects bugs from now on, in place of all others.
   *
   * @param {string[]} names
   * @param {[name: string, value: string][]} [settings] what the bugs need
   * @returns {boolean} whether it worked
   */
  injectBugs(names, settings = []) {
    return this.apply('bugs', ...settings.map(settingStep), `set bug ${names.join(' ') || NO_BUGS}`);
  }

  // ------------------------------------------------------------------------------------------------ time travel

  /**
   * @param {(session: Session) => Result | Promise<Result>} seek
   * @returns {boolean | Promise<boolean>} whether it arrived; a promise if the travel takes long
   */
  #travel(seek) {
    return whenReady(this.player.travel(seek), (result) => this.finish('caption', result));
  }

  /**
   * @param {(session: Session) => ErrorText} change
   * @returns {boolean} whether it worked
   */
  #changeBranches(change) {
    return this.finish('branches', fromErrorText(this.player.travel(change)));
  }

  /**
   * Goes to a time. If the run is shorter, it continues until then.
   *
   * @param {number} now
   */
  seekTime(now) {
    return this.#travel((session) => Session.withResults(session).seekTime(now));
  }

  /**
   * Goes to the moment after so many steps.
   *
   * @param {number} steps
   */
  seekStep(steps) {
    return this.#travel((session) => Session.withResults(session).seekStep(steps));
  }

  /** @param {number} id */
  switchBranch(id) {
    return this.#changeBranches((session) => session.switchBranch(id));
  }

  /**
   * @param {number} id
   * @param {string} name
   */
  renameBranch(id, name) {
    return this.#changeBranches((session) => session.renameBranch(id, name));
  }
}
