// Presents a lecture on the stage: a title page, several stories and slides, and an end.
//
// The projector and the presenter's window run the same lecture. Whatever happens in one of them becomes a step in
// their common list; see shared-steps.js. Each window has its own simulation and computes the same states.

import { hiddenFor } from '../../views/stage/verdicts.js';
import { randomId } from '../../core/widgets/random-id.js';
import { askAudience, countHands, pollOn, takeBack, voteAgain } from './ask-audience.js';
import { isUnanswered } from './poll.js';
import { SharedPicture } from './shared-picture.js';
import { SharedSteps } from './shared-steps.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../views/story/player.js').StoryPlayer} StoryPlayer */
/** @typedef {import('../../views/story/controls.js').StageAnswer} StageAnswer */
/** @typedef {import('../../core/model/types.js').PollQuestion} Question */

/**
 * A story or a slide, with the lecturer's own questions.
 *
 * @typedef {import('../../core/model/types.js').PreparedLecture['parts'][number]
 *   & { questions?: Question[] }} LoadedPart
 */

/**
 * A lecture with the texts of its scenarios: it needs no network after the start.
 *
 * @typedef {object} LoadedLecture
 * @property {string} title
 * @property {string} subtitle
 * @property {string} end
 * @property {LoadedPart[]} parts
 * @property {string[]} [warnings] what looks like a mistake in its file
 */

/**
 * Opens a place of the lecture, whatever was there before. Part -1 is the title page, and the part after the last one
 * is the end. With `text`, another run opens for a while: an answer to a question, or what the user did in the Lab.
 * `answered` has the texts of the questions of `scene` whose answers the class has seen.
 *
 * @typedef {{ do: 'open', lecture: LoadedLecture, part: number, scene: number, text?: string, start?: number,
 *   byHand?: import('../../core/session/shared-lists.js').Ranges, answered?: string[] }} OpenStep
 */

/**
 * `change` applies a step of the user after `after` steps of the run, or without that number at the end of the scene.
 * `more` has the further steps of the same action, and `undo` and `redo` are the user's Undo and Redo.
 * `freeze` and `resume` are Pause and Play. `hold` stops the picture while a menu is open, until the next step, which
 * may be `release`. `end` shows the end of the current scene at once. `answer` shows an answer in place of the
 * sentence, or none. `ask` asks the audience, and then shows the answer. In between, `count` notes the result of a
 * vote, and `again` starts the second one.
 *
 * @typedef {OpenStep | { do: 'next' } | { do: 'back' } | { do: 'end' } | import('./shared-picture.js').PictureStep
 *   | { do: 'change', step: string, after?: number, more?: string[] } | { do: 'undo' | 'redo' }
 *   | { do: 'answer', answer?: StageAnswer, isBack?: boolean } | { do: 'ask' | 'again' }
 *   | { do: 'count', counts: number[], isShown: boolean }} LectureStep
 */

/** A number above that of any scene. */
const LAST_SCENE = 1000;

export class Lecture {
  #app;
  #stage;
  #scenes;
  #steps;
  /** The place in the lecture. The scene counts while another run is open. @type {OpenStep | undefined} */
  #place;
  #isApplying = false;
  /** The further steps of the action that is being recorded. @type {string[] | undefined} */
  #moreSteps;
  #picture;
  /** Whether this window plays the consequences of a change for all, because the change or Play was made in it. */
  #playsConsequences = false;
  /** The state after the last step. The user can leave it in the Lab. */
  #lastHash = '';
  /** The questions of that state. @type {Question[]} */
  #questions = [];
  /** How many of them have had their answers. */
  #answered = 0;
  /** Their texts, for the scene of the lecture. They stay while another run interrupts it. @type {string[]} */
  #answeredInLecture = [];
  /**
   * The texts of those whose answers the class has seen. Closing an answer lets the lecturer ask again, but must not
   * take the marks of the figure away.
   *
   * @type {Set<string>}
   */
  #revealed = new Set();
  /** Whether the next scene is on its way as the answer to a question. */
  #isRevealing = false;
  /** @type {Set<() => void>} */
  #listeners = new Set();
  /** Gets what `resume` needs to come back to this place. @type {(steps: LectureStep[]) => void} */
  onPlace = () => {};

  /**
   * @param {App} app
   * @param {StoryPlayer} stage
   * @param {import('./shared-steps.js').Channel} channel
   */
  constructor(app, stage, channel) {
    this.#app = app;
    this.#stage = stage;
    this.#scenes = /** @type {import('../../views/story/live-scenes.js').LiveScenes} */ (stage.scenes);
    /** @type {SharedSteps<LectureStep>} */
    this.#steps = new SharedSteps(
      channel,
      {
        apply: (step, how) => this.#apply(step, how),
        startsAnew: (step) => step.do === 'open',
        hash: () => this.#hash,
        onChange: (steps) => this.onPlace(steps),
      },
      randomId(),
    );
    this.#picture = new SharedPicture(stage, (step) => this.#steps.record(step));
    stage.sequence = this;
    stage.commands.undo = () => void this.#travel('undo');
    stage.commands.redo = () => void this.#travel('redo');
    app.session.onStep = (step) => {
      if (this.#isApplying) return;
      this.#playsConsequences = true;
      this.#lastHash = this.#hash;
      this.#questions = [];
      this.#recordChange(step);
    };
  }

  /**
   * The steps of one action arrive without a break. They travel together, so that every window makes one scene of them.
   *
   * @param {string} step
   */
  #recordChange(step) {
    if (this.#moreSteps) {
      this.#moreSteps.push(step);
      return;
    }
    this.#moreSteps = [];
    queueMicrotask(() => (this.#moreSteps = undefined));
    this.#steps.record({ do: 'change', step, after: this.#app.session.view.steps - 1, more: this.#moreSteps });
  }

  /** @param {'undo' | 'redo'} command */
  async #travel(command) {
    if (!this.isPage) await this.#step({ do: command });
  }

  /** @param {() => void} listener called after each step */
  subscribe(listener) {
    this.#listeners.add(listener);
  }

  /** @param {LoadedLecture} lecture */
  start(lecture) {
    return this.#open({ lecture, part: -1, scene: 1 });
  }

  /**
   * Returns to a place.
   *
   * @param {LoadedLecture} lecture
   * @param {LectureStep[]} steps from `onPlace`
   */
  async resume(lecture, steps) {
    for (const step of steps)
      await this.#steps.perform(step.do === 'open' ? { ...step, lecture } : step, { isReplay: true });
  }

  /**
   * Takes over the lecture of another window.
   *
   * @param {number} timeout in milliseconds
   * @returns {Promise<boolean>} whether there is one
   */
  join(timeout) {
    return this.#steps.join(timeout);
  }

  get place() {
    return this.#place;
  }

  get scenes() {
    return this.#scenes;
  }

  get lecture() {
    return this.#place?.lecture;
  }

  /** The part on screen, unless another run has opened in its place. */
  get #part() {
    const { part = -1, text, lecture } = this.#place ?? {};
    return text === undefined ? lecture?.parts[part] : undefined;
  }

  /** Whether the title page, a slide or the end is visible. The stage then still has the run that it had before. */
  get isPage() {
    return this.#place?.text === undefined && (!this.#part || this.#part.slide !== undefined);
  }

  /**
   * The scene on screen, if a link to a shipped story shows the same. A page stands for the start of the next story, or
   * else of the last one.
   */
  get shippedScene() {
    if (!this.#place || this.isInterrupted || this.#hash !== this.#lastHash) return undefined;

    const { lecture, part } = this.#place;
    const isStory = (/** @type {LoadedPart} */ { slide }) => !slide;
    const upcoming = lecture.parts.slice(Math.max(0, part));
    const nearest = upcoming.find(isStory) ?? lecture.parts.filter(isStory).at(-1);
    if (!nearest?.story) return undefined;

    const sceneIndex = this.isPage ? 0 : this.#scenes.number - 1;
    return { story: nearest.story, scene: nearest.scene_ids[sceneIndex] };
  }

  /**
   * What the figure leaves out of a scene. The stage asks this before it draws the scene, so long before
   * `#findQuestions` has graded its question.
   *
   * @param {import('../../views/story/autoplay.js').ShownScene} scene
   * @param {number} number from 1
   * @returns {import('../../views/stage/verdicts.js').Hidden}
   */
  hiddenIn(scene, number) {
    if (this.isPage) return 'nothing';

    const partQuestions = this.#part?.questions ?? [];
    /** @type {Question[]} */
    const questions = scene.isScripted ? partQuestions.filter(({ after }) => after === number) : [];
    if (scene.question) questions.push(scene.question);

    const poll = pollOn(this.#stage);
    const isOpen = (/** @type {Question} */ { text }) => isUnanswered(poll) && poll?.text === text;
    // A story that answers a question from the audience asks nothing, unless the lecturer opens its question.
    const isAhead = (/** @type {Question} */ { text }) => this.#part !== undefined && !this.#revealed.has(text);
    const unanswered = questions.filter((question) => isOpen(question) || isAhead(question));

    const showsAnswer = this.#isRevealing || poll?.graded?.is_now === false;
    const asksLater = scene.isScripted && number < (this.#part?.last_asking_scene ?? 0);
    return hiddenFor(unanswered, { showsAnswer, asksLater });
  }

  /** A title can give away any question of its part, so it is hidden until the last one has had its answer. */
  get #hidesTitle() {
    if (isUnanswered(pollOn(this.#stage))) return true;
    if (this.isPage || !this.#part) return false;
    const last = this.#part.last_asking_scene;
    const number = this.#scenes.scriptedNumber;
    // From a changed run, the lecture returns to the scene that it has left, and to that scene's question.
    if (this.isInterrupted) return last >= number;
    return last > number || this.#stage.hidesVerdicts;
  }

  /** The question that the audience can get after this scene. */
  get question() {
    return this.#hash === this.#lastHash ? this.#questions[this.#answered] : undefined;
  }

  /**
   * Whether the next step asks. The lecturer's own questions are a part of the lecture, while those of a story are an
   * offer.
   */
  get asksNext() {
    return this.question?.after !== undefined && !isUnanswered(pollOn(this.#stage));
  }

  /** @returns {import('./actions.js').Talk | undefined} */
  get talk() {
    if (!this.#place) return undefined;
    const { lecture, part } = this.#place;
    const page = part < 0 ? 'title' : 'end';
    const { slide, diagram } = this.#part ?? {};
    const place = this.isPage && !slide ? page : 'part';
    const isChanged = this.isInterrupted;
    const hasQuestion = this.question !== undefined;
    const hidden = { title: this.#hidesTitle };
    return { ...lecture, place, part, slide, diagram, hidden, isChanged, hasQuestion, poll: pollOn(this.#stage) };
  }

  /** @param {import('./actions.js').TalkCommand} command */
  async command(command) {
    await this.#steps.whenApplied();
    if (!this.#place) return;
    if (command.do === 'open') await this.#open({ lecture: this.#place.lecture, part: command.part, scene: 1 });
    else if (command.do === 'pass') await this.#goOn();
    else if (command.do === 'return') this.close();
    else if (command.do === 'again') await this.#step({ do: 'again' });
    else if (this.question) await this.#step({ do: 'ask' });
  }

  /**
   * @param {number[]} counts how many hands were raised for each choice
   * @param {boolean} isShown at once
   */
  countHands(counts, isShown) {
    return this.#step({ do: 'count', counts, isShown });
  }

  get #hash() {
    return `${this.#place?.part} ${this.isPage ? '' : this.#scenes.hash}`;
  }

  /** @param {Omit<OpenStep, 'do'>} place */
  #open(place) {
    return this.#steps.perform({ do: 'open', ...place });
  }

  /** The scene of the lecture that is visible, or that a question has interrupted. */
  get #scene() {
    return this.#place?.text === undefined ? Math.max(1, this.#scenes.scriptedNumber) : this.#place.scene;
  }

  /**
   * Opens the lecture's present place again, or another run that interrupts it there.
   *
   * @param {Pick<OpenStep, 'text' | 'byHand' | 'start'>} [otherRun]
   */
  async #openHere(otherRun) {
    if (!this.#place) return;
    const { lecture, part } = this.#place;
    await this.#open({ lecture, part, scene: this.#scene, answered: this.#answeredInLecture, ...otherRun });
  }

  /** The forward key finishes what is open, and then goes on. */
  async next() {
    if (this.#isApplying) return;
    const { answer, isMoving } = this.#stage;
    if (answer && !answer.question) await this.showAnswer();
    else if (!this.isPage && isMoving) await this.#steps.perform({ do: 'end' });
    else if (this.question && (answer?.question === 'open' || this.asksNext)) await this.#step({ do: 'ask' });
    else await this.#goOn();
  }

  /** Plays the next scene. Opens the next part at the end of a story, and returns from an answer. */
  async #goOn() {
    if (!this.#place) return;
    const { lecture, part, text } = this.#place;
    const isOver = this.isPage || (this.#stage.scenes.isOver && this.#scenes.isScripted);
    if (!isOver) await this.#step({ do: 'next' });
    else if (text !== undefined) await this.returnToLecture();
    else if (part < lecture.parts.length) await this.#open({ lecture, part: part + 1, scene: 1 });
  }

  /** Goes on to the next consequence of a change. If every window did so by its own clock, they would step twice. */
  async playOn() {
    if (this.#playsConsequences && !this.#isApplying) await this.#step({ do: 'next' });
  }

  shareFreeze() {
    // A scene that is on its way must come first in this window too, so it applies the step like all others.
    return this.#steps.perform({ do: 'freeze', position: this.#stage.position });
  }

  shareResume() {
    this.#playsConsequences = true;
    return this.#steps.record({ do: 'resume' });
  }

  async back() {
    const place = this.#place;
    if (!place || this.#isApplying) return;
    const { lecture, part } = place;
    if (this.#stage.answer) return this.#steps.perform({ do: 'answer', isBack: true });
    if (!this.isPage && this.#scenes.number > 1) await this.#step({ do: 'back' });
    else if (place.text !== undefined) await this.returnToLecture();
    else if (part >= 0) await this.#open({ lecture, part: part - 1, scene: LAST_SCENE });
  }

  /**
   * Shows an answer in all windows, or the sentence again.
   *
   * @param {StageAnswer} [answer]
   */
  showAnswer(answer) {
    return this.#steps.perform({ do: 'answer', answer });
  }

  /**
   * Opens a shipped story for a question. The lecture waits at its place.
   *
   * @param {string} text
   * @param {number} start the first scene that is shown
   */
  openStory(text, start) {
    return this.#openHere({ text, start });
  }

  /**
   * Closes an answer, or returns to the lecture.
   *
   * @returns {boolean} whether anything else was visible
   */
  close() {
    if (this.#stage.answer) this.showAnswer();
    else if (this.isInterrupted) this.returnToLecture();
    else return false;
    return true;
  }

  /** Whether something else than the lecture is visible. */
  get isInterrupted() {
    return this.#place?.text !== undefined || (!this.isPage && !this.#scenes.isScripted);
  }

  /** Goes back to where the lecture was before a question. */
  returnToLecture() {
    return this.#openHere();
  }

  /** @param {LectureStep} step */
  async #step(step) {
    // The user has changed the run in the Lab, perhaps by letting time pass.
    if (this.#hash !== this.#lastHash && this.#place) await this.#openHere(this.#app.session.saveBranch());
    await this.#steps.perform(step);
  }

  /**
   * @param {LectureStep} step
   * @param {{ isReplay: boolean }} how
   */
  async #apply(step, { isReplay }) {
    this.#isApplying = true;
    if (step.do === 'change' || step.do === 'resume') this.#playsConsequences = false;
    const question = this.#questions[this.#answered];
    const scene = this.#scenes.current;
    const wasInterrupted = this.isInterrupted;
    if (step.do === 'open' || step.do === 'next' || step.do === 'back') this.#revealed.clear();
    try {
      if (step.do === 'open') await this.#show(step);
      else if (step.do === 'change') this.#change(step);
      else if (step.do === 'undo' || step.do === 'redo') this.#undoOrRedo(step.do);
      await this.#stage.whenReady();
      this.#picture.follow(step, { isReplay });
      if (step.do === 'next') await this.#stage.navigation.nextScene();
      else if (step.do === 'back') await this.#stage.navigation.previousScene();
      else if (step.do === 'answer') this.#replaceAnswer(step);
      else if (step.do === 'ask' && question) await this.#ask(question);
      else if (step.do === 'again') voteAgain(this.#stage);
      else if (step.do === 'count') countHands(this.#stage, step.counts, step.isShown);
      // A frozen picture stays so through later steps that don't move it, such as an answer.
      const skipsMotion = isReplay && !this.#stage.playState.isFrozen;
      if (skipsMotion || step.do === 'end') this.#stage.finishMotion();
      if (step.do === 'open') this.#enterScene({ mayReturn: true });
      else if (this.#scenes.current !== scene) this.#enterScene({ mayReturn: wasInterrupted });
      this.#stage.updateHidden();
      this.#questions = await this.#findQuestions();
      if (!this.isInterrupted)
        this.#answeredInLecture = this.#questions.slice(0, this.#answered).map(({ text }) => text);
    } finally {
      this.#isApplying = false;
      this.#lastHash = this.#hash;
      for (const listener of this.#listeners) listener();
    }
  }

  /**
   * A scene starts with its first question, unless the lecture is returning to it after an interruption.
   *
   * @param {{ mayReturn: boolean }} how
   */
  #enterScene({ mayReturn }) {
    const answered = mayReturn && !this.isInterrupted ? this.#answeredInLecture : [];
    this.#answered = answered.length;
    for (const text of answered) this.#revealed.add(text);
  }

  /** @param {'undo' | 'redo'} command */
  #undoOrRedo(command) {
    this.#stage.playhead.alignSession();
    this.#app.setFeedback('caption', this.#app.player[command]());
  }

  /** @param {{ step: string, after?: number, more?: string[] }} change */
  #change({ step, after = Infinity, more = [] }) {
    const { playhead } = this.#stage;
    if (after !== playhead.frame?.step) playhead.showStep(after);
    this.#app.apply('caption', step, ...more);
  }

  /** @param {Question} question */
  async #ask(question) {
    // “This scene has no question” may be left over from the scene before.
    this.#app.setFeedback('caption');
    this.#isRevealing = isUnanswered(pollOn(this.#stage)) && question.is_now === false;
    if (this.#isRevealing) this.#revealed.clear();
    await askAudience(this.#stage, question).finally(() => (this.#isRevealing = false));
    if (!pollOn(this.#stage)?.graded) return;
    this.#answered += 1;
    if (question.is_now !== false) this.#revealed.add(question.text);
  }

  /**
   * A question whose answer is taken back can be asked again.
   *
   * @param {{ answer?: StageAnswer, isBack?: boolean }} step with `isBack`, a poll goes back only by one phase
   */
  #replaceAnswer({ answer, isBack }) {
    const graded = pollOn(this.#stage)?.graded;
    if (graded) this.#answered = Math.max(0, this.#answered - 1);
    if (graded && isBack) this.#revealed.delete(graded.text);
    if (!isBack || !takeBack(this.#stage)) this.#stage.showAnswer(answer);
  }

  /** Those of the lecturer come first, because the answer to the story's question may be the next scene. */
  async #findQuestions() {
    if (this.isPage) return this.#part?.questions ?? [];
    const ofStory = await this.#stage.question();
    const part = this.isInterrupted ? undefined : this.#part;
    // A question names the scene that it follows, or 0 for the end of its part.
    const isDue = (/** @type {Question} */ { after }) =>
      after ? after === this.#scenes.scriptedNumber : this.#stage.scenes.isOver;
    const own = (part?.questions ?? []).filter(isDue);
    return ofStory ? [...own, ofStory] : own;
  }

  /** @param {OpenStep} place */
  async #show(place) {
    this.#place = place;
    this.#answeredInLecture = place.answered ?? [];
    const { scene, text, byHand, start = 1 } = place;
    if (this.isPage) {
      // Otherwise Space would pause a motion that nobody sees.
      this.#stage.finishMotion();
      return this.#stage.showAnswer();
    }
    await this.#app.open('open', text ?? this.#part?.text ?? '', { isPaused: true, byHand });
    await this.#stage.whenReady();
    const first = text === undefined ? scene : start;
    if (first > 1) await this.#stage.navigation.goTo(first);
  }
}
