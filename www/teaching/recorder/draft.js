// The story that is being recorded: its scenes as the user has made them, and what happens in each. It knows no DOM.
//
// A change makes a new story, which is played again from the first scene that differs. A scene whose step is refused
// then stays in the story, and the others play without it.

import { isAccepted, messageOf } from '../../core/session/result.js';
import { Session } from '../../core/session/session.js';
import { frameOf } from '../../views/stage/frame.js';
import { recorderTexts } from './texts.js';
import { describeStep, factsOf, writeCaption } from './captions.js';
import { findOffer, offerQuestions } from './offers.js';
import { playOut } from './play-out.js';
import { MAX_SCENES, askLine, cleanText, newStory, readStory, writeStory } from './story-file.js';

/** @typedef {import('../../core/model/types.js').View} View */
/** @typedef {import('./story-file.js').Story} Story */
/** @typedef {import('./story-file.js').DraftScene} DraftScene */
/** @typedef {import('./story-file.js').Question} Question */

/**
 * What happens in a scene.
 *
 * @typedef {object} Played
 * @property {import('./captions.js').Step} step
 * @property {string} label of its action
 * @property {string} caption the prewritten one
 * @property {string} english the prewritten caption in English, whatever the language of the page is
 * @property {string} [facts] what that caption reports; the first scene and a refused one have none
 * @property {import('../../views/stage/frame.js').Frame[]} frames
 * @property {View} view at its end
 * @property {number} [until] its end in microseconds, if time passes in it
 * @property {string} [refusal] why it cannot be played
 */

/** Of a scene in a file, the stage shows only the last 160 steps. A longer one would lose its action. */
const MAX_STEPS = 150;
/** A scene that reaches this bound ends at the quietest of its last so many steps. */
const PAUSE_WITHIN = 30;

export class Draft {
  #session;
  #language;
  #words;
  #drafts;
  /** The session is at the end of this scene. @type {Played | undefined} */
  #reached;
  story = newStory(5);
  /** One for each scene. @type {Played[]} */
  played = [];
  /** The index of the scene on the stage. */
  current = 0;

  /**
   * Calls that return a promise must not overlap.
   *
   * @param {Session} session its own
   * @param {Pick<import('../../core/texts/languages.js').Language, 'tag' | 'translate'>} language
   * @param {import('../../core/drafts/drafts.js').Drafts<Story>} drafts saves every change, and has the undo history
   */
  constructor(session, language, drafts) {
    this.#drafts = drafts;
    this.#session = session;
    this.#language = language;
    this.#words = recorderTexts(language.tag);
  }

  // ------------------------------------------------------------------------------------------------ the result

  /** @param {number} at */
  captionOf(at) {
    return this.story.scenes[at].caption?.text ?? this.played[at].caption;
  }

  /**
   * Whether the scene has another outcome than when the user wrote its caption.
   *
   * @param {number} at
   */
  isOutdated(at) {
    const writtenFor = this.story.scenes[at].caption?.facts;
    return writtenFor !== undefined && !this.played[at].refusal && writtenFor !== this.played[at].facts;
  }

  /**
   * The scenes, ready for a change that plays them again. A caption from an earlier release has no facts, so it gets
   * those of its scene as it plays now. `open` must not add them: the storage recognizes a story by its content.
   *
   * @returns {DraftScene[]}
   */
  get #scenesWithFacts() {
    return this.story.scenes.map((scene, at) => {
      const { caption } = scene;
      return caption ? { ...scene, caption: { ...caption, facts: caption.facts ?? this.played[at].facts } } : scene;
    });
  }

  /**
   * Whether the question of a scene lacks the next scene, which has its answer.
   *
   * @param {number} at
   */
  lacksAnswer(at) {
    const { question } = this.story.scenes[at];
    return this.#nextOf(at) < 0 && findOffer(this.#offersAt(at), question)?.isPrediction === true;
  }

  /**
   * Whether the question of a scene is about something that the scene no longer has.
   *
   * @param {number} at
   */
  hasUnfitQuestion(at) {
    const { question } = this.story.scenes[at];
    return question !== undefined && !this.played[at].refusal && !findOffer(this.#offersAt(at), question);
  }

  /** @param {number} at */
  #offersAt(at) {
    return offerQuestions(this.played[at].view, this.#words);
  }

  /**
   * The next scene that can be played, or -1.
   *
   * @param {number} at
   */
  #nextOf(at) {
    return this.played.findIndex(({ refusal }, index) => index > at && !refusal);
  }

  get title() {
    const labels = this.played.slice(1).flatMap(({ label, refusal }) => (refusal ? [] : label));
    return this.story.title || labels.slice(0, 3).join(' · ') || this.#words.untitled;
  }

  /** The scenes that can be played, with the questions that fit and have an answer. */
  get #writtenScenes() {
    return this.story.scenes.flatMap(({ step, question, points }, at) => {
      const { until, refusal } = this.played[at];
      const offer = this.lacksAnswer(at) ? undefined : findOffer(this.#offersAt(at), question);
      const asked = offer && question && { ...offer, text: question.text };
      return refusal ? [] : { caption: this.captionOf(at), step, until, question: asked, points };
    });
  }

  /** The scenario file. */
  get text() {
    return writeStory(this.#session.wasm, this.title, this.story.servers, this.#writtenScenes);
  }

  /** Whether the file asks anything. */
  get hasQuestions() {
    return this.#writtenScenes.some(({ question }) => question);
  }

  // ------------------------------------------------------------------------------------------------ changes

  /**
   * Takes another story, at its last scene.
   *
   * @param {Story} story
   */
  async open(story) {
    this.#switchTo(story, await this.#play(story));
  }

  /**
   * Takes the story of a file.
   *
   * @param {string} text
   * @returns {Promise<boolean>} false if the recorder has not written it so
   */
  async openFile(text) {
    const file = readStory(this.#session.wasm, text);
    if (!file) return false;
    const scenes = file.scenes.map(({ step, until, question, points }) => ({
      step,
      isHeld: until === undefined,
      question,
      ...(points && { points }),
    }));
    const story = { title: file.title, servers: file.servers, scenes };
    const played = await this.#play(story);
    if (played.some(({ refusal, until }, at) => refusal || until !== file.scenes[at].until)) return false;
    const withWords = scenes.map(({ question, ...scene }, at) => {
      const offer = offerQuestions(played[at].view, this.#words).find(
        ({ condition }) => condition === question?.condition,
      );
      const caption = ownCaption(file.scenes[at].caption, played[at]);
      return { ...scene, caption, question: offer && question && { ...question, entry: offer.entry } };
    });
    if (withWords.some(({ question }, at) => !question && scenes[at].question)) return false;
    this.#switchTo({ ...story, scenes: withWords }, played);
    return true;
  }

  /** How one of the steps is read, if it looks like a typing mistake. Only an edited file can have such a step. */
  get stepWarning() {
    return this.story.scenes.map(({ step }) => this.#session.stepWarning(step)).find(Boolean);
  }

  /**
   * Makes an action the scene after the current one.
   *
   * @param {DraftScene} scene
   * @param {boolean} [keepsLater] whether the later scenes play after it, or are removed
   * @returns {Promise<string | undefined>} why that is not possible
   */
  async add(scene, keepsLater = false) {
    const at = this.current + 1;
    const scenes = this.#scenesWithFacts;
    const story = { ...this.story, scenes: [...scenes.slice(0, at), scene, ...(keepsLater ? scenes.slice(at) : [])] };
    if (story.scenes.length > MAX_SCENES) return this.#words.tooMany({ count: MAX_SCENES });
    const played = await this.#play(story);
    if (!played[at].refusal) this.#keep(story, played, at);
    return played[at].refusal;
  }

  /** @param {number} at not the first scene */
  async remove(at) {
    const scenes = this.#scenesWithFacts.filter((_, index) => index !== at);
    const story = { ...this.story, scenes };
    this.#keep(story, await this.#play(story), Math.min(at, scenes.length - 1));
  }

  /** @param {string} text if it is empty, the prewritten caption returns */
  setCaption(text) {
    this.#edit({ caption: ownCaption(cleanText(text), this.played[this.current]) }, `caption ${this.current}`);
  }

  /**
   * @param {Question | undefined} question
   * @param {{ isTyped?: boolean }} [how] Undo takes back typing as a whole
   */
  setQuestion(question, { isTyped = false } = {}) {
    // In an `ask` line, a quotation mark before a space could end the question.
    const text = cleanText(question?.text ?? '')
      .replace(/"([^"]*)"/g, '“$1”')
      .replaceAll('"', '”');
    const cleaned = question && text ? { text, condition: question.condition, entry: question.entry } : undefined;
    this.#edit({ question: cleaned }, isTyped ? `question ${this.current}` : undefined);
  }

  /** @param {string} text */
  setTitle(text) {
    this.#keep({ ...this.story, title: cleanText(text) }, this.played, this.current, 'title');
  }

  /**
   * Undoes or redoes a change, and goes to the scene that it concerns.
   *
   * @param {'undo' | 'redo'} direction
   */
  async travel(direction) {
    this.#drafts[direction]();
    const story = this.#drafts.current ?? this.story;
    const current = findChangedScene(this.story.scenes, story.scenes) ?? this.current;
    Object.assign(this, { played: await this.#play(story), story, current });
  }

  /**
   * @param {Partial<DraftScene>} change of the current scene, which does not change what happens
   * @param {string} [field]
   */
  #edit(change, field) {
    const scenes = this.story.scenes.map((scene, at) => (at === this.current ? { ...scene, ...change } : scene));
    this.#keep({ ...this.story, scenes }, this.played, this.current, field);
  }

  /**
   * @param {Story} story
   * @param {Played[]} played
   */
  #switchTo(story, played) {
    this.#drafts.open(story);
    Object.assign(this, { story, played, current: played.length - 1 });
  }

  /**
   * @param {Story} story
   * @param {Played[]} played
   * @param {number} current
   * @param {string} [field] that the user has typed into
   */
  #keep(story, played, current, field) {
    this.#drafts.change(story, field);
    Object.assign(this, { story, played, current });
  }

  // ------------------------------------------------------------------------------------------------ questions

  /**
   * The questions that fit the current scene, each with its answer unless that lies in a scene that is still to come.
   */
  async questions() {
    const now = this.current;
    const next = this.#nextOf(this.current);
    const offers = this.#offersAt(now);
    /** @type {Map<Question, import('../../core/model/types.js').GradedQuestion | undefined>} */
    const answers = new Map();
    for (const at of next < 0 ? [now] : [now, next]) {
      await this.#reach(this.story, this.played.slice(0, at + 1));
      for (const offer of offers) {
        if (offer.isPrediction === (at === next)) answers.set(offer, this.#session.grade(askLine(offer)));
      }
    }
    return offers.map((offer) => ({ ...offer, answer: answers.get(offer) }));
  }

  // ------------------------------------------------------------------------------------------------ playing

  /**
   * @param {Story} story
   * @returns {Promise<Played[]>}
   */
  async #play(story) {
    const differs = (/** @type {DraftScene} */ { step, isHeld = false }, /** @type {number} */ at) =>
      at >= this.played.length ||
      step !== this.story.scenes[at].step ||
      isHeld !== Boolean(this.story.scenes[at].isHeld);
    const first = story.servers === this.story.servers ? story.scenes.findIndex(differs) : 0;
    if (first < 0) return this.played.slice(0, story.scenes.length);
    const played = this.played.slice(0, first);
    await this.#reach(story, played);
    this.#reached = undefined;
    for (const scene of story.scenes.slice(first)) played.push(await this.#playScene(scene, played.length === 0));
    this.#reached = played.at(-1);
    return played;
  }

  /**
   * Takes the session to the end of these scenes, by playing their file.
   *
   * @param {Story} story
   * @param {Played[]} played
   */
  async #reach({ servers, scenes }, played) {
    if (this.#reached && this.#reached === played.at(-1)) return;
    this.#reached = undefined;
    const written = played.flatMap(({ refusal, until }, at) =>
      refusal ? [] : { caption: '-', step: scenes[at].step, until },
    );
    const actions = Session.withResults(this.#session);
    const text = writeStory(this.#session.wasm, '', servers, written);
    let result = await actions.open({ run: { text } });
    // The lines before the first scene take one travel, too.
    for (let count = 0; count <= written.length && isAccepted(result); count += 1)
      result = await actions.travel('scene');
    if (!isAccepted(result)) throw new Error(messageOf(result));
    this.#reached = played.at(-1);
  }

  /**
   * @param {DraftScene} scene
   * @param {boolean} isFirst
   * @returns {Promise<Played>}
   */
  async #playScene(scene, isFirst) {
    const session = this.#session;
    const { tag, translate } = this.#language;
    const before = session.view;
    const step = { text: scene.step, ...session.wasm.read_step(scene.step, session.vocabulary.protocol) };
    const still = { step, frames: [frameOf(before)], view: before };
    /** @param {(tag: string) => string} write */
    const told = (write) => ({ caption: write(tag), english: write('en') });
    if (isFirst) {
      const count = before.nodes.length;
      return { label: this.#words.start, ...told((each) => recorderTexts(each).startCaption({ count })), ...still };
    }
    const { label } = describeStep(step, before, tag);
    const error = scene.step ? session.apply(scene.step) : undefined;
    if (error !== undefined)
      return {
        label,
        ...told((each) => describeStep(step, before, each).sentence),
        refusal: translate(error.replace(/: expected .*/, ''), session.refusalOf(error)),
        ...still,
      };
    if (!scene.isHeld) await this.#letTimePass(before.steps);
    const until = scene.isHeld ? undefined : session.view.now;
    const frames = await session.recordViews(before.steps, session.view.steps, frameOf);
    const { view } = session;
    return {
      step,
      label,
      ...told((each) => writeCaption({ ...scene, step }, before, view, each)),
      facts: factsOf({ ...scene, step }, before, view),
      frames,
      view,
      until,
    };
  }

  /**
   * Plays the consequences of an action, as far as one scene can show them.
   *
   * @param {number} from the steps before it
   */
  async #letTimePass(from) {
    const session = this.#session;
    playOut(session);
    if (session.view.steps > from + MAX_STEPS) {
      const first = from + MAX_STEPS - PAUSE_WITHIN;
      await session.seekStep(from + MAX_STEPS);
      const counts = await session.recordViews(
        first,
        from + MAX_STEPS,
        ({ messages }) => messages.filter(({ lost }) => lost === undefined).length,
      );
      await session.seekStep(first + counts.lastIndexOf(Math.min(...counts)));
    }
    // In the file, `at` also plays whatever else is due at this instant.
    await session.seekTime(session.view.now);
  }
}

/**
 * The index in `after` of the first scene that differs. If scenes are gone, it is that of the scene before them.
 *
 * @param {DraftScene[]} before
 * @param {DraftScene[]} after
 */
function findChangedScene(before, after) {
  const first = after.findIndex((scene, at) => JSON.stringify(scene) !== JSON.stringify(before[at]));
  if (after.length >= before.length) return first < 0 ? undefined : first;
  return first < 0 ? after.length - 1 : Math.max(0, first - 1);
}

/**
 * @param {string} text
 * @param {Played} played
 * @returns {DraftScene['caption']}
 */
const ownCaption = (text, { caption, english, facts }) =>
  text && text !== caption ? { text, replaces: english, facts } : undefined;
