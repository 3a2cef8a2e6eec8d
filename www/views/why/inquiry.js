// What "Why?" asks, and when: the question that fits the moment on screen, unless the reader has chosen another.
//
// It answers again once the run has paused at another moment, except while the reader looks at an event or a future of
// the answer. It knows no DOM; causes.js draws it.

import { explain } from '../../core/session/explain.js';
import { errorMessage } from '../../core/model/errors.js';
import { tidySpaces } from '../../core/texts/names.js';
import { wordAnswer } from './answer.js';
import { Future } from './future.js';
import { withTranslatedNames } from './page-words.js';
import { entryQuestion, labelOf, labelOfSubject, makesSense, questionsAbout, questionsAt } from './questions.js';
import { whyTexts } from './texts/why.js';

/** @import { App } from '../../core/session/app.js' */
/** @import { Origin } from '../../core/session/explain.js' */
/** @import { Answer, AnswerClaim } from '../../core/model/types.js' */
/** @import { StoryPlayer } from '../story/player.js' */
/** @import { AnswerDelay } from './answer-delay.js' */

/**
 * @typedef {object} Reply
 * @property {string} question
 * @property {{ question: string, label: string }[]} offered the first fits the moment best
 * @property {Answer & { origin: Origin }} [answer]
 * @property {import('./answer.js').WordedAnswer} [worded]
 * @property {string} [error] why there is no answer
 */
/** @typedef {Pick<Reply, 'question' | 'offered'>} Menu */

/** In milliseconds. A held key usually starts to repeat after half a second, and that gap must not count as a pause. */
const STEPPING_PAUSE = 600;

/** @param {App['session']} session */
const momentOf = ({ runId, view }) => `${runId} ${view.timeline.branch} ${view.steps} ${view.hash}`;

/**
 * Stays the same while only details happen, such as heartbeats.
 *
 * @param {App['session']} session
 */
function newsOf({ runId, view, events }) {
  const latest = events.filter(({ weight }) => weight !== 'detail').at(-1);
  return `${runId} ${view.timeline.branch} ${latest?.number} ${latest?.text}`;
}

/**
 * The same question at the same moment has the same futures.
 *
 * @param {Origin} origin
 * @param {AnswerClaim} claim
 */
const futureKey = ({ script }, { schedule, experiment }) => `${script}${experiment?.script ?? schedule}`;

export class Inquiry {
  #app;
  #stage;
  #language;
  #runId;
  /**
   * The reader's question. One that follows from a selection lasts only for its moment.
   *
   * @type {{ question: string, moment: string, lasts: boolean } | undefined}
   */
  #chosen;
  /** The selection and the clicked entry that have been noticed. */
  #seen;
  /** What `momentOf` and `newsOf` were for the reply. */
  #answered = { moment: '', news: '' };
  /** The event of the answer that the reader has gone to. @type {{ moment?: string } | undefined} */
  #visit;
  /** What "Show me" has opened, by `futureKey`. @type {Map<string, Future>} */
  #futures = new Map();
  /** The question that is about to be answered. @type {Menu | undefined} */
  #upcoming;
  /** Whether the last update found that the run had left the reply behind. */
  #isSuperseded = false;
  /** @type {Reply | undefined} */
  reply;
  /** Whether a new question has yet to be answered. */
  isWaiting = true;

  /**
   * @param {App} app
   * @param {import('../../core/texts/languages.js').Language} language
   * @param {StoryPlayer} [stage] if the run can be shown on one
   */
  constructor(app, language, stage) {
    this.#app = app;
    this.#stage = stage;
    this.#language = language;
    this.#runId = app.session.runId;
    this.#seen = { selection: questionsAbout(app.selection)[0], entry: /** @type {unknown} */ (undefined) };
  }

  // ------------------------------------------------------------------------------------------------ the question

  /**
   * Asks the reader's question. Choosing the one that fits best lets the scenes choose again.
   *
   * @param {string} question
   */
  choose(question) {
    const isFitting = question === this.reply?.offered[0].question && !this.isOutdated;
    this.#chosen = isFitting ? undefined : { question, moment: momentOf(this.#app.session), lasts: true };
    this.isWaiting = true;
  }

  /**
   * Continues with an answer that was given elsewhere, at this moment.
   *
   * @param {string} question
   * @param {Reply['answer']} answer
   */
  takeOver(question, answer) {
    this.choose(question);
    this.#answer(this.#buildMenu(question), answer);
  }

  /** Takes a new selection or a clicked entry as a question, and forgets what belongs to another run. */
  notice() {
    const { session, selection } = this.#app;
    if (this.#runId !== session.runId) {
      this.#runId = session.runId;
      this.#chosen = undefined;
      this.#futures.clear();
      this.#upcoming = undefined;
      this.reply = undefined;
      this.isWaiting = true;
    }
    const [selected] = questionsAbout(selection);
    const entry = this.#stage?.entry;
    const moment = momentOf(session);
    if (entry && entry !== this.#seen.entry) {
      this.#chosen = { question: entryQuestion(entry), moment, lasts: true };
      this.isWaiting = true;
    } else if (selected && selected !== this.#seen.selection) {
      // The table of logs selects a server and asks about its entry in one click.
      const isAskedAlready = this.#chosen?.question.split(' ')[1] === selected.split(' ')[1];
      if (!isAskedAlready) this.#chosen = { question: selected, moment, lasts: false };
      this.isWaiting ||= !isAskedAlready;
    }
    this.#seen = { selection: selected, entry };
  }

  /**
   * Whether the latest events may choose the question. In a task that would be a hint, and the events before the end of
   * a story's first scene only set it up.
   */
  get #followsEvents() {
    const { task, scenes } = this.#app.session.outline;
    const isOpening = this.#stage?.isVisible && this.#stage.scenes.number === 1 && scenes.length > 0;
    return task === undefined && !isOpening;
  }

  /** What the caption on screen tells. A script's own sentence has no such data, and a verdict replaces it. */
  get #caption() {
    const scene = this.#stage?.isVisible ? this.#stage.scenes.current : undefined;
    if (!scene || !('event' in scene) || scene.verdict) return undefined;
    const { event, first = 0, cue = 0, isIdle } = scene;
    const isOnScreen = isIdle || this.#app.session.view.steps >= first + cue;
    return isOnScreen ? event : undefined;
  }

  /** Whether the reader's question can be asked now. */
  get #isChoiceValid() {
    const { session } = this.#app;
    if (!this.#chosen) return false;
    const { question, moment, lasts } = this.#chosen;
    // A playing run can move on in the frame between a question and its answer.
    if (question === this.#upcoming?.question) return true;
    return moment === momentOf(session) || (lasts && makesSense(question, session.view));
  }

  // ------------------------------------------------------------------------------------------------ the moment

  /**
   * How the picture stands to the session. While a scene moves, the session can be at its end already, and an answer
   * would tell what has not shown yet. A calm cluster idles: its rounds of heartbeats never end, and hide nothing.
   *
   * @returns {'behind' | 'moving' | 'idling' | 'resting'}
   */
  get #picture() {
    const { session, player } = this.#app;
    const stage = this.#stage;
    if (session.isTravelling) return 'behind';
    if (!stage?.isVisible) return player.isPlaying ? 'moving' : 'resting';
    const { steps } = session.view;
    const isAtEnd = steps === stage.scenes.current?.to;
    const isOnScreen = steps === stage.frame?.step;
    if (this.#isStageIdling) return isAtEnd || isOnScreen ? 'idling' : 'behind';
    if (!isOnScreen) return 'behind';
    return isAtEnd || !stage.playback.isRunning ? 'resting' : 'moving';
  }

  get #isStageIdling() {
    const stage = this.#stage;
    if (!stage?.isVisible || !stage.playback.isRunning) return false;
    /** @type {{ isIdle?: boolean }} */
    const { isIdle = false } = stage.scenes.current ?? {};
    return isIdle;
  }

  /** Each of the reader's steps calls for a new answer, but heartbeats that play by themselves do not. */
  get #needsNewAnswer() {
    const { session, player } = this.#app;
    if (this.#isExploring) return false;
    if (player.isPlaying || this.#isStageIdling) return this.isOutdated;
    return this.#answered.moment !== momentOf(session);
  }

  /** Whether another reply is coming, so that the present one must not be shown as current. */
  get isPending() {
    return this.isWaiting || this.#isSuperseded;
  }

  /** @returns {Menu | undefined} */
  get menu() {
    return this.#upcoming ?? this.reply;
  }

  /**
   * Answers, if an answer is pending and its delay has elapsed.
   *
   * @param {AnswerDelay} delay must cause another update when it elapses
   */
  update(delay) {
    this.#isSuperseded = this.#needsNewAnswer;
    this.#schedule(delay);
    if (this.#picture === 'behind') return;
    if (!this.isWaiting && !delay.hasElapsed) return;

    if (!this.#isChoiceValid) this.#chosen = undefined;
    this.#upcoming = this.#buildMenu(this.#chosen?.question);
    if (!delay.hasElapsed) return;
    delay.cancel();
    this.#answer(this.#upcoming);
  }

  /**
   * A new question waits only for a paint. An idling stage never pauses, so there it is enough that the news does.
   *
   * @param {AnswerDelay} delay
   */
  #schedule(delay) {
    const { session } = this.#app;
    if (!this.isPending) delay.cancel();
    else if (this.isWaiting) delay.start('question', 0);
    else if (this.#isStageIdling) delay.start(newsOf(session), STEPPING_PAUSE);
    else if (this.#picture === 'resting') delay.start(momentOf(session), STEPPING_PAUSE);
    else delay.cancel();
  }

  /**
   * @param {string} [chosen]
   * @returns {Menu}
   */
  #buildMenu(chosen) {
    const { session, selection } = this.#app;
    const { view } = session;
    const suggested = this.#followsEvents
      ? questionsAt(view, session.events, selection, this.#caption)
      : questionsAt(view, [], selection);
    const question = chosen ?? suggested[0];
    const words = whyTexts(this.#language.tag);
    const namedView = withTranslatedNames(view, this.#language);
    // Only in Raft do the logs decide who can lead.
    const standing = session.vocabulary.protocol === 'raft' ? ['elections'] : [];
    const offered = [...new Set([...suggested, ...standing, question])].map((each) => ({
      question: each,
      label: tidySpaces(labelOf(each, namedView, words), this.#language.tag),
    }));
    // An earlier answer may have given the first question a label of its own, by which the reader would look for it.
    const isFitting = question === suggested[0];
    const earlier = this.#answered.news === newsOf(session) ? this.reply?.offered[0] : undefined;
    if (!isFitting && earlier?.question === suggested[0]) offered[0] = earlier;
    return { question, offered };
  }

  /**
   * @param {Menu} menu
   * @param {Reply['answer']} [known] the answer to its question
   */
  #answer({ question, offered }, known) {
    const { session } = this.#app;
    const view = withTranslatedNames(session.view, this.#language);
    const words = whyTexts(this.#language.tag);
    const isFitting = question === offered[0].question;
    this.#answered = { moment: momentOf(session), news: newsOf(session) };
    this.#visit = undefined;
    this.#upcoming = undefined;
    this.#isSuperseded = false;
    this.isWaiting = false;
    try {
      const answer = known ?? explain(session, question, this.#language.tag);
      // A question that the reader has picked keeps its label, unless that names the entry which replaced the subject.
      const isRelabeled = isFitting || answer.subject.kind === 'overwritten';
      const asked = offered.find((each) => each.question === question);
      if (asked && isRelabeled)
        asked.label = tidySpaces(labelOfSubject(answer, view, words) ?? asked.label, this.#language.tag);
      this.reply = { question, offered, answer, worded: wordAnswer(answer, session, this.#language) };
    } catch (error) {
      this.reply = { question, offered, error: errorMessage(error) };
    }
  }

  /** Whether the run has left the moment of the answer. Heartbeats that pass meanwhile do not count. */
  get isOutdated() {
    const { session } = this.#app;
    if (this.#answered.moment === momentOf(session)) return false;
    return this.#isExploring || this.#answered.news !== newsOf(session);
  }

  // ------------------------------------------------------------------------------------------------ events and futures

  /** Whether the reader looks at an event or a future of the answer, or is on the way there. */
  get #isExploring() {
    const { session } = this.#app;
    if ([...this.#futures.values()].some(({ isPlaying }) => isPlaying)) return true;
    const future = this.#ownFuture;
    if (future && session.view.steps <= future.start + future.length) return true;
    if (!this.#visit) return false;
    return this.#visit.moment === undefined || this.#visit.moment === momentOf(session);
  }

  /** The future whose branch is visible. */
  get shownFuture() {
    return [...this.#futures.values()].find(({ branch }) => branch === this.#app.session.view.timeline.branch);
  }

  /** The same, if it belongs to this answer. */
  get #ownFuture() {
    const future = this.shownFuture;
    return future?.origin.script === this.reply?.answer?.origin.script ? future : undefined;
  }

  /** For how many steps the visible branch is the run of the answer. An experiment can leave that run in the past. */
  get sharedSteps() {
    const isSameBranch = this.reply?.answer?.origin.branch === this.#app.session.view.timeline.branch;
    return isSameBranch ? Infinity : (this.#ownFuture?.start ?? -1);
  }

  /**
   * Whether this moment of the answer's run is on screen.
   *
   * @param {number} steps
   */
  isAt(steps) {
    return this.#app.session.view.steps === steps && steps <= this.sharedSteps;
  }

  /**
   * Shows a moment of the answer's run, and keeps the answer.
   *
   * @param {number} steps
   */
  async visit(steps) {
    /** @type {{ moment?: string }} */
    const visit = {};
    this.#visit = visit;
    if (steps > this.sharedSteps) await this.#ownFuture?.leave(steps);
    else if (this.#stage?.isVisible) await this.#stage.navigation.goToStep(steps);
    else await this.#app.seekStep(steps);
    visit.moment = momentOf(this.#app.session);
    this.#app.update();
  }

  /**
   * The future that "Show me" has opened for a claim of the answer.
   *
   * @param {AnswerClaim} claim
   */
  futureOf(claim) {
    const origin = this.reply?.answer?.origin;
    return origin && this.#futures.get(futureKey(origin, claim));
  }

  /**
   * @param {AnswerClaim} claim
   * @param {Origin} origin of its answer
   */
  openFuture(claim, origin) {
    const future = this.futureOf(claim) ?? new Future(this.#app, origin, claim, this.#stage, this.#language);
    this.#futures.set(futureKey(origin, claim), future);
    return future;
  }
}
