// The events of the scene on screen: where "One event forward" and "One event back" stop, and what the caption says
// there. navigation.js leads from one scene into the next.

import { isActionScene } from './consequences.js';

export class EventSteps {
  #source;
  #display;
  #language;
  /** The last event that got a caption, with its captions before a number was added. */
  #last = { step: 0, main: '', trigger: '' };

  /**
   * @param {import('./source.js').SceneSource} source
   * @param {import('./display.js').SceneDisplay} display
   * @param {import('../../core/texts/languages.js').Language} language
   */
  constructor(source, display, language) {
    this.#source = source;
    this.#display = display;
    this.#language = language;
  }

  get #frames() {
    return this.#display.scene?.frames ?? [];
  }

  /** The indexes of the frames with an event: those up to the picture, and those after it. */
  get #events() {
    const { frame, events } = this.#display.motion;
    const shown = events.filter((index) => this.#frames[index].step <= (frame?.step ?? 0));
    return { shown, ahead: events.slice(shown.length) };
  }

  /** The frame of the event on screen; undefined before the first event of the scene. */
  get current() {
    return this.#events.shown.at(-1);
  }

  /** The frame of the event before that, if the scene has one. */
  get previous() {
    return this.#events.shown.at(-2);
  }

  /** The frame that shows the next event. The last event includes the invisible steps up to the scene's end. */
  get next() {
    const { ahead } = this.#events;
    return ahead.length === 1 ? this.#frames.length - 1 : ahead.at(0);
  }

  /** Replaces the scene's caption with that of the event on screen. */
  showCaption() {
    const index = this.current;
    const display = this.#display;
    display.showsEventCaption = true;
    display.eventSentences = undefined;
    if (index === undefined || !display.scene) return;
    const { step } = this.#frames[index];
    const captions = this.#source.scenes.stepCaptions(step, this.#language);
    if (!captions) return;

    const { sentence, event } = display.scene;
    const main = this.#isSceneCaptionAbout(index) ? this.#language.translate(sentence, event) : captions.main;
    const { trigger } = captions;
    const last = this.#last;
    this.#last = { step, main, trigger };

    // Two events in a row can read the same, as when a message and its duplicate arrive.
    /** @type {(text: string, lastText: string) => string} */
    const numberIfRepeated = (text, lastText) =>
      text === lastText && step !== last.step
        ? this.#language.texts.numberedEvent({ caption: text, number: step })
        : text;
    display.eventSentences = {
      main: numberIfRepeated(main, last.main),
      trigger: numberIfRepeated(trigger, last.trigger),
    };
  }

  /**
   * Whether the scene's caption is about this very event. An author's caption never is: it covers the whole scene.
   *
   * @param {number} index of the frame of the event on screen
   */
  #isSceneCaptionAbout(index) {
    const { scene, isBeforeCue } = this.#display;
    if (!scene || scene.isIdle) return false;
    if (scene.verdict) {
      const isFirstEventSinceViolation = !isBeforeCue && (this.previous ?? 0) < (scene.cue ?? 0);
      return isFirstEventSinceViolation;
    }
    const isLastEvent = this.next === undefined;
    if (isActionScene(scene)) return isLastEvent;
    // A caption about a state that has held all along has a cue, too, but no event has brought that state about.
    const wasTrueAllAlong = scene.sentence === scene.meanwhile?.sentence;
    return index === scene.cue && !wasTrueAllAlong;
  }
}
