// The events of the scene on screen: where "One event forward" and "One event back" stop, and what the caption says
// there. navigation.js leads from one scene into the next.

export class EventSteps {
  #source;
  #display;
  #language;
  /** The last event that was told, with its caption before a number was added. */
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

  /** The frame that shows the next event. The last one takes the unseen steps after it along, and so ends the scene. */
  get next() {
    const { ahead } = this.#events;
    return ahead.length === 1 ? this.#frames.length - 1 : ahead.at(0);
  }

  /** Puts the caption of the event on screen in place of the scene's sentence. */
  tell() {
    const index = this.current;
    const display = this.#display;
    display.tellsEvent = true;
    display.eventSentences = undefined;
    if (index === undefined || !display.scene) return;
    const { step } = this.#frames[index];
    const own = this.#source.scenes.wordStep(step, this.#language);
    if (!own) return;

    const { sentence, event } = display.scene;
    const main = this.#isToldByScene(index) ? this.#language.translate(sentence, event) : own.main;
    const { trigger } = own;
    const last = this.#last;
    this.#last = { step, main, trigger };

    // Two events in a row can read the same, as when a message and its duplicate arrive.
    /** @type {(text: string, lastText: string) => string} */
    const tellApart = (text, lastText) =>
      text === lastText && step !== last.step ? `${text} (${this.#language.texts.event} ${step})` : text;
    display.eventSentences = { main: tellApart(main, last.main), trigger: tellApart(trigger, last.trigger) };
  }

  /**
   * Whether the scene's sentence is about this very event. An author's sentence never is: it covers the whole scene.
   *
   * @param {number} index of the frame of the event on screen
   */
  #isToldByScene(index) {
    const { scene, isBeforeCue } = this.#display;
    if (!scene || scene.isIdle) return false;
    if (scene.verdict) return !isBeforeCue && (this.previous ?? 0) < (scene.cue ?? 0);
    if (scene.place === 0) return this.next === undefined;
    // A state that has held all along has a cue, too, but no step has brought it about.
    return index === scene.cue && scene.sentence !== scene.meanwhile?.sentence;
  }
}
