// What the element <raft-playground> shows in its shadow root: the recording of a story, a live cluster, or the Lab.

import { errorMessage, isRefusal } from '../../core/model/errors.js';
import { isNumbered } from '../../core/model/scene-ids.js';
import { StoryPlayer } from '../../views/story/player.js';
import { isRecorded, loadRecording } from '../../views/story/recorded-scenes.js';
import elementStyles from './styles/element.css?text';
import { texts } from './element-errors.js';
import { onMissingTranslation, withTexts } from '../../core/texts/catalogs.js';
import { loadLanguage } from '../../core/texts/languages.js';
import { stageTexts } from '../../core/texts/stage.js';
import { Content } from './content.js';
import { languageTag } from './host-language.js';
import { loadRecordedLanguage } from './recorded-language.js';
import { HostTheme } from './host-theme.js';
import { findIgnoredAttributes } from './ignored-attributes.js';
import { findInlineScenario } from './inline-scenario.js';
import {
  builtInName,
  describeContent,
  findWrongChoices,
  isOn,
  isPlaybackOnly,
  showsLab,
  wantsStory,
} from './requested-content.js';
import { showContent, showPlaceholder } from './shadow-root.js';
import { addIsolatedStyles } from './isolated-styles.js';

/** @typedef {import('../../core/session/session.js').Session} Session */

/**
 * How to open the run of the attributes. By default, its recording plays from the scene in the attributes.
 *
 * @typedef {object} Opening
 * @property {string} [text] the same run as it was before, as a scenario that opens at its moment
 * @property {import('../../core/session/shared-lists.js').Ranges} [byHand] its lines that are steps of the reader
 * @property {string} [scene] another scene
 * @property {boolean} [hasNewScene] whether the attribute `scene` has changed meanwhile, which then decides
 * @property {{ position: StoryPlayer['position'], isPaused: boolean }} [picture] where in `scene` to go on
 * @property {boolean} [isLive] whether the reader wants to change the cluster
 * @property {Session} [session] a cluster that a script has got, to show in place of the story
 */

/** @typedef {Opening & { source: string }} KeptRun `source` are the attributes that led to it */

/** The stage of the page follows the shape of the window, and that of the element its own shape. */
const stageStyles = globalThis.CSS?.supports('container-type: size')
  ? elementStyles.replace(/@media ?(?:screen and )?(\((?:max|min)-aspect-ratio:[^)]*\)) ?\{/g, '@container $1{')
  : elementStyles;

/**
 * After a redeploy, a cached raft-playground.js of an earlier release drives this class; see load-view.js. So keep what
 * that file uses compatible.
 */
export class ElementView {
  #element;
  #root;
  /** @type {Content | undefined} */
  #content;
  /** What loads at the moment. @type {Content | undefined} */
  #next;
  /** The attributes that choose the run, and those that choose between stage and Lab. */
  #shown = { source: '', form: '' };
  /** The last call of `#open`. @type {Opening | undefined} */
  #opening;
  /** Resolves when what the attributes name is on screen, or has failed. @type {Promise<void> | undefined} */
  #loading;
  /** @type {import('./attributes.js').ClusterAttributes | undefined} */
  #attributes;
  /** An error from before there was anything to show it in. */
  #firstError = '';
  /** The cluster of an element without attributes, until it is on screen. @type {Session | undefined} */
  #spareSession;
  /** Each call of `step` waits for the one before. @type {Promise<unknown>} */
  #steps = Promise.resolve();
  /** Resolves when the last scene that the page has chosen is on screen. @type {Promise<void> | undefined} */
  sceneChange;
  /** Why there is nothing to show. */
  error = '';
  #isVisible = true;
  #theme;
  #restartIfOutdated;
  /** Each warning is logged once. @type {Set<string>} */
  #warnings = new Set();
  #stopWatchingTranslations = onMissingTranslation(() => this.#refuse(texts.noTranslation));
  #observer = new MutationObserver((changes) => this.#followChanges(changes));

  /**
   * @param {HTMLElement} element with a shadow root
   * @param {KeptRun | undefined} kept what it showed before it left the document
   * @param {(run: KeptRun) => Promise<void>} restartIfOutdated destroys this view if the server has a newer one
   */
  constructor(element, kept, restartIfOutdated) {
    this.#element = element;
    this.#root = /** @type {ShadowRoot} */ (element.shadowRoot);
    addIsolatedStyles(this.#root, stageStyles);
    this.#restartIfOutdated = restartIfOutdated;
    this.#theme = new HostTheme(element, (theme) => {
      if (this.#content) this.#content.page.dataset.theme = theme;
    });
    // A framework may fill in an inline scenario at any time.
    this.#observer.observe(element, { attributes: true, childList: true, characterData: true, subtree: true });
    this.#update(element.getAttributeNames(), kept);
  }

  /** What a call has to wait for, if anything. That includes a story that the script has only just chosen. */
  pendingLoad() {
    this.#followChanges(this.#observer.takeRecords());
    return this.#loading;
  }

  /** Loads the content again if that has failed. */
  retry() {
    if (this.error && !this.pendingLoad()) this.#load({});
  }

  /** The live run, if there is one. */
  get run() {
    return this.#content?.run;
  }

  /** Undefined in the Lab. */
  get #player() {
    return this.#content?.player;
  }

  /**
   * An element without attributes plays a recording, and switches to a live cluster as soon as a script asks for one.
   * docs/embedding/reference.md promises this.
   */
  get session() {
    if (this.#spareSession && !this.#opening?.session) this.#open({ session: this.#spareSession });
    return this.#spareSession ?? this.run?.app.session;
  }

  /**
   * Starts the cluster for `session`, which must be there at `ready`.
   *
   * @param {Opening} opening
   */
  async #prepareSession(opening) {
    if (wantsStory(this.#element)) return;
    // The story plays without the simulation, too.
    const session = await import('./default-session.js')
      .then(({ startDefaultSession }) => startDefaultSession())
      .catch(() => undefined);
    if (opening === this.#opening) this.#spareSession = session;
  }

  /** @param {string} name */
  #get(name) {
    return this.#element.getAttribute(name);
  }

  /** @param {boolean} isVisible */
  setVisible(isVisible) {
    this.#isVisible = isVisible;
    this.#theme.setVisible(isVisible);
    this.#content?.story?.setVisible(isVisible);
  }

  /** @param {MutationRecord[]} changes */
  #followChanges(changes) {
    if (changes.length > 0) this.#update(changes.map(({ attributeName }) => attributeName ?? ''));
  }

  /**
   * @param {string[]} changed names of attributes
   * @param {KeptRun} [kept]
   */
  #update(changed, kept) {
    this.#checkAttributes(changed);
    const { source, form } = describeContent(this.#element);
    const before = this.#shown;
    this.#shown = { source, form };
    if (source !== before.source) return this.#load(kept?.source === source ? kept : {});

    // Without a new scene, the reader stays at the one that they have reached. Other panels show the same run.
    const hasNewScene = changed.includes('scene');
    if (form !== before.form) return this.#load({ ...this.#keep(), hasNewScene });

    this.run?.applyAttributes();
    this.#applyControls();
    if (changed.includes('rules')) this.#showRules(this.#content, isOn(this.#element, 'rules'));
    if (!hasNewScene) return;

    // Content that is still loading would otherwise open at the old scene.
    if (this.#opening) this.#opening.hasNewScene = true;
    this.sceneChange = this.#followScene();
  }

  /** @param {string[]} changed names of attributes */
  async #checkAttributes(changed) {
    for (const error of findWrongChoices(this.#element, changed)) this.#refuse(error);
    const hasInline = findInlineScenario(this.#element) !== undefined;
    const warnings = await findIgnoredAttributes(this.#element.getAttributeNames(), hasInline).catch(() => []);
    for (const warning of warnings) this.#warn(warning);
  }

  /** @param {string} warning */
  #warn(warning) {
    if (!this.#warnings.has(warning)) console.warn(`<raft-playground>: ${warning}`, this.#element);
    this.#warnings.add(warning);
  }

  /** The scenario between the tags, unless an attribute names another one. */
  async #readInline() {
    const scenario = findInlineScenario(this.#element);
    if (!scenario || this.#get('scenario') || this.#get('src')) return undefined;
    const { readInlineScenario } = await import('./live.js');
    return readInlineScenario(scenario, this.#element);
  }

  /**
   * Opens what the attributes name, and makes the element's calls wait for it.
   *
   * @param {Opening} opening
   */
  #load(opening) {
    const loading = this.#open(opening).then(() => {
      if (this.#loading === loading) this.#loading = undefined;
    });
    this.#loading = loading;
  }

  /**
   * How to open the current run again.
   *
   * @returns {Opening}
   */
  #keep() {
    const scene = this.#player?.scenes.id;
    if (!this.run) return { scene };
    // A story that nobody has changed opens from its source, which may be a recording.
    const isUnchanged = this.#content?.liveScenes?.isUnchanged && !this.#content.isAtMoment;
    return isUnchanged ? { scene, isLive: this.#opening?.isLive } : this.run.app.session.saveBranch();
  }

  #applyControls() {
    this.#player?.setControls(this.#get('controls') ?? 'step', isOn(this.#element, 'questions'));
  }

  /**
   * @param {Content | undefined} content
   * @param {boolean} isWanted
   */
  async #showRules(content, isWanted) {
    const player = content?.player;
    if (!content || !player || (!isWanted && !content.page.dataset.panel)) return;
    try {
      const { toggleRules, styles } = await import('./rules.js').then(withTexts);
      addIsolatedStyles(this.#root, styles);
      if (isWanted !== Boolean(content.page.dataset.panel)) toggleRules(content.page, player);
    } catch (error) {
      const { message, translation } = await this.#recoverFrom(error, this.#keep());
      if (!content.signal.aborted) this.#refuse(message, translation);
    }
  }

  /**
   * Lets the reader open the rules again.
   *
   * @param {Content} content
   * @param {string} label
   */
  #rulesButton(content, label) {
    if (!isOn(this.#element, 'rules')) return [];
    const toggle = () => this.#showRules(content, !content.page.dataset.panel);
    return [{ name: 'rules', label, isExpanded: Boolean(content.page.dataset.panel), run: toggle }];
  }

  /** @type {import('./figure-scenes.js').FigureScenes['forgetChangesBefore']} */
  forgetChangesBefore(scene, how) {
    this.#content?.liveScenes?.forgetChangesBefore(scene, how);
  }

  async #followScene() {
    const scene = this.#get('scene') ?? undefined;
    if ((await this.#content?.story?.showScene(scene)) === false) this.#refuse(texts.noScene(scene ?? '1'));
  }

  /**
   * Shows something else when it is ready. After an error, the old content stays.
   *
   * @param {Opening} opening
   */
  async #open(opening) {
    this.#cancel();
    this.#opening = opening;
    this.#spareSession = opening.session;
    try {
      const inline = opening.text === undefined ? await this.#readInline() : undefined;
      if (opening !== this.#opening) return;
      const isLab = showsLab(this.#element) || opening.session;
      const content = await (isLab ? this.#openLab(opening, inline) : this.#openStory(opening, inline));
      const { story, player, page } = content;
      const attribute = this.#get('scene');
      const { hasNewScene } = opening;
      const scene = hasNewScene ? attribute : (opening.scene ?? attribute);
      const staysAtMoment = content.isAtMoment && !hasNewScene;
      const isThere = scene === null || staysAtMoment || (await story?.showScene(scene));
      // A story waits for the reader, while a cluster without one shows how it starts.
      if (player?.scenes.total) player.finishMotion();
      if (player && opening.picture && !hasNewScene) {
        if (opening.picture.isPaused) player.playback.pauseNow();
        player.playhead.showPosition(opening.picture.position);
      }
      const hasRules = isOn(this.#element, 'rules');
      await this.#showRules(content, hasRules);
      if (opening !== this.#opening || content.signal.aborted) return content.destroy();
      this.#content?.destroy();
      this.#content = content;
      this.error = '';
      this.#next = undefined;
      this.#spareSession = undefined;
      page.dataset.theme = this.#theme.name;
      this.#applyControls();
      showContent(this.#root, page);
      this.setVisible(this.#isVisible);
      if (this.#player && !opening.isLive) this.#send('scene', this.#player.scene);
      if (!isThere) this.#refuse(texts.noScene(String(scene)));
      if (this.#get('scene') !== attribute) await this.#followScene();
      if (isOn(this.#element, 'rules') !== hasRules) await this.#showRules(content, !hasRules);
      if (this.#firstError !== '') content.story?.setError(this.#firstError);
      this.#firstError = '';
      if (!content.run) await this.#prepareSession(opening);
      if (opening !== this.#opening) return;
      // Calls from a listener of `ready` take effect at once.
      this.#loading = undefined;
      // A script that has got the session has had its `ready`.
      if (!opening.session) this.#send('ready');
    } catch (error) {
      if (opening !== this.#opening) return;
      this.#cancel();
      const { message, translation } = await this.#recoverFrom(error, opening);
      if (opening !== this.#opening) return;
      if (this.#content) return this.#refuse(message, translation);
      this.error = message;
      showPlaceholder(this.#root, translation);
      this.#send('refused', message);
    }
  }

  /**
   * Hands over to a newer view if the cause of an error is that the site has been redeployed.
   *
   * @param {unknown} error
   * @param {Opening} opening what the newer view should show
   * @returns {Promise<{ message: string, translation: string }>} the error otherwise, for scripts and for the reader
   */
  async #recoverFrom(error, { text, scene, isLive }) {
    const message = errorMessage(error);
    // A missing module is a `TypeError`, and a mismatched wasm a `LinkError`.
    if (isRefusal(error)) {
      const { translation = message } = /** @type {{ translation?: string }} */ (error);
      return { message, translation };
    }
    await this.#restartIfOutdated({ text, scene, isLive, source: this.#shown.source });
    const wordIn = (/** @type {string} */ tag) => stageTexts(tag).notLoaded({ reason: message });
    return { message: wordIn('en'), translation: wordIn(languageTag(this.#element)) };
  }

  /** Ends what still loads. */
  #cancel() {
    this.#next?.destroy();
    this.#next = undefined;
  }

  /** @param {'stage' | 'lab'} mode */
  #createContent(mode) {
    return (this.#next = new Content(mode));
  }

  /**
   * What a live run needs.
   *
   * @param {Content} content
   * @returns {Promise<import('./live-run.js').ElementContext>}
   */
  async #createContext({ page, signal }) {
    const { ClusterAttributes, styles } = await import('./live-parts.js');
    addIsolatedStyles(this.#root, styles);
    this.#attributes ??= new ClusterAttributes(this.#element);
    const send = (/** @type {string} */ type, /** @type {unknown} */ detail) => this.#send(type, detail);
    return { element: this.#element, attributes: this.#attributes, root: page, send, signal };
  }

  /** The moment in the attributes. */
  async #readMoment() {
    const text = this.#get('moment');
    if (!text) return undefined;
    const { parseMoment } = await import('./parse-moment.js');
    const moment = await parseMoment(text);
    if (!moment) this.#refuse(texts.wrongMoment(text));
    return moment;
  }

  /**
   * @param {Opening} opening
   * @param {string | undefined} inline the scenario between the tags
   * @returns {Promise<Content>}
   */
  async #openLab(opening, inline) {
    const { text, byHand, session } = opening;
    const content = this.#createContent('lab');
    const [{ LabElement }, context, language] = await Promise.all([
      import('./lab-element.js').then(withTexts),
      this.#createContext(content),
      loadLanguage(languageTag(this.#element)),
    ]);
    content.page.lang = language.tag;
    const moment = text === undefined ? await this.#readMoment() : undefined;
    const source = { text: text ?? inline, byHand, name: this.#get('scenario'), moment, session };
    const lab = await LabElement.open(context, source, language);
    content.story = lab;
    content.run = lab.run;
    content.isAtMoment = text !== undefined || moment !== undefined;
    return content;
  }

  /**
   * @param {Opening} opening
   * @param {string | undefined} inline the scenario between the tags
   * @returns {Promise<Content>}
   */
  async #openStory(opening, inline) {
    const { text, byHand, isLive } = opening;
    const name = builtInName(this.#element, inline !== undefined);
    const moment = text === undefined ? await this.#readMoment() : undefined;
    // Other shipped scenarios have no scenes of their own, and run live.
    const recording = name && isRecorded(name) && text === undefined && !isLive ? await loadRecording(name) : undefined;
    // So do those with only inserted scenes, unless one is named: the manual promises scripts their `session`.
    const names = recording?.names ?? [];
    const isStory = isNumbered(names) || names.includes(opening.scene ?? this.#get('scene') ?? '');
    /** @type {StoryPlayer['scenes'] | undefined} */
    let scenes = isStory && (!moment || recording?.goToMoment(moment)) ? recording : undefined;
    const tag = languageTag(this.#element);
    const language = await (name && scenes && tag !== 'en' ? loadRecordedLanguage(tag, name) : loadLanguage(tag));
    const content = this.#createContent('stage');
    content.page.lang = language.tag;
    content.isAtMoment = text !== undefined || moment !== undefined;
    let isInteractive = false;
    if (!scenes) {
      const [{ openLive }, context] = await Promise.all([
        import('./live.js').then(withTexts),
        this.#createContext(content),
      ]);
      const live = await openLive(context, { text: text ?? inline, byHand, name, moment }, language);
      content.liveScenes = live.scenes;
      content.run = live.run;
      scenes = live.scenes;
      // A task can be solved only by changing the cluster.
      isInteractive = !isPlaybackOnly(this.#element) || live.run.app.session.outline.task !== undefined;
      if (isInteractive) live.run.listenToInput();
    }
    const player = new StoryPlayer(content.page, {
      language,
      signal: content.signal,
      isInteractive,
      goLive: () => this.#goLive(),
      tools: () => this.#rulesButton(content, language.texts.rules),
      send: (type, detail) => content === this.#content && this.#send(type, detail),
    });
    content.setPlayer(player);
    await player.open(scenes);
    return content;
  }

  /** From here on the reader changes a live cluster, from the moment on screen. */
  async #goLive() {
    const recorded = this.#player;
    const picture = recorded && { position: recorded.position, isPaused: recorded.playState.isPaused };
    if (!this.run) await this.#open({ ...this.#keep(), picture, isLive: true });
    const scenes = this.#content?.liveScenes;
    if (!scenes) return undefined;
    // The button with the focus has gone.
    /** @type {SVGElement | null | undefined} */ (this.#content?.page.querySelector('.stage-figure'))?.focus();
    return scenes;
  }

  /**
   * Shows why something was refused, and tells the page around the element.
   *
   * @param {string} error in English, because scripts may compare it
   * @param {string} [translation] for the reader
   */
  #refuse(error, translation = error) {
    if (this.#content?.story) this.#content.story.setError(translation);
    else this.#firstError = translation;
    this.#send('refused', error);
  }

  /**
   * @param {string} type
   * @param {unknown} [detail]
   */
  #send(type, detail) {
    this.#element.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
  }

  /** @returns {KeptRun} so that a later view can go on with the same run */
  destroy() {
    const kept = { ...this.#keep(), source: this.#shown.source };
    this.#observer.disconnect();
    this.#opening = undefined;
    this.#cancel();
    this.#content?.destroy();
    showPlaceholder(this.#root);
    this.#theme.destroy();
    this.#stopWatchingTranslations();
    return kept;
  }

  play() {
    this.#content?.story?.play();
  }

  pause() {
    this.#content?.story?.pause();
  }

  /** @param {number} count of scenes */
  step(count) {
    return (this.#steps = this.#steps.then(() => this.#content?.story?.step(count)));
  }

  /** @param {string} scene its ID or its name */
  async ask(scene) {
    if (!isOn(this.#element, 'questions')) return this.#refuse(texts.asksNothing);
    // The answer may be in the story's next scene.
    this.forgetChangesBefore(scene, { alsoAfter: true });
    if (!(await this.#player?.navigation.askAfter(scene))) return this.#refuse(texts.noQuestion(scene));
    this.#focusFirstChoice();
  }

  /** @param {string} scene its ID */
  async playAndAsk(scene) {
    const focused = document.activeElement;
    // Only lessons need this, and without it the question opens at once.
    const loaded = await import('./play-to-question.js').catch(() => undefined);
    await this.#loading;
    // A changed cluster never comes to the question.
    const isChanged = this.#content?.liveScenes?.isUnchanged === false;
    if (!loaded || isChanged) return this.ask(scene);
    if (!this.#player || !(await loaded.playToQuestion(this.#player, scene, this.#root))) return;
    // The scenes take a while, and the reader may be typing somewhere else by now.
    const hasMovedOn = ![focused, this.#element, document.body].includes(document.activeElement);
    if (!hasMovedOn) this.#focusFirstChoice();
  }

  #focusFirstChoice() {
    /** @type {HTMLElement | null} */ (this.#root.querySelector('.quiz button'))?.focus({ preventScroll: true });
  }
}
