// The three views of a run: the stage for everybody, the Lab with all instruments, and Break it.

import { fileTexts } from '../../core/model/texts/files.js';
import { WITHOUT_MOMENT, editScenario } from '../../core/session/edit-scenario.js';
import { fetchScenario } from '../../core/session/shipped-scenarios.js';
import { hasTypedLogs } from '../../core/session/typed-logs.js';
import { isNewer } from '../../core/model/formats.js';
import { localVocabulary } from '../../core/model/vocabulary.js';
import { withTexts } from '../../core/texts/catalogs.js';
import { LOST_WRITE_STORY } from '../front-page/path/lost-write-story.js';
import { frontPageRun } from '../front-page/run.js';
import { findHeader, showTitle } from './header.js';
import { introduceScenarios } from './introduction.js';
import { moreMenu, shareMenu } from './menus.js';
import { Place, keepInAddress } from './place.js';
import { ShippedStory } from './shipped-story.js';
import { LECTURE_OPTIONS, openScene } from './stage-page.js';
import { goToUntoldScene } from './untold-scene.js';
import { LiveScenes } from '../../views/story/live-scenes.js';
import { FIRST_STORY } from '../../views/story/recording.js';
import { pageTexts } from '../../core/texts/page.js';
import { isNewerPreference } from '../../core/widgets/preferences.js';
import { loadLabStyles, loadLateStyles } from '../../core/widgets/styles.js';
import { toggleBlackScreen, toggleFullScreen } from '../../core/widgets/projector.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {'stage' | 'lab' | 'break'} ViewName */

/** @type {import('../../core/widgets/preferences.js').Preference[]} */
const SETTINGS = ['theme', 'language', 'text', 'keys', 'hint', 'path'];
const VIEWS = ['stage', 'lab', 'break'];

/**
 * @param {string} className
 * @returns {HTMLElement}
 */
const find = (className) => /** @type {HTMLElement} */ (document.querySelector(`.${className}`));

export class Views {
  #app;
  #stage;
  #scenes;
  #shipped;
  /** Those that have been open. @type {Map<ViewName, Promise<{ setVisible(isVisible: boolean): unknown } | void>>} */
  #views = new Map();
  /** Break it, once it has loaded. It translates the titles that it gives. @type {{ runTitle?: string } | undefined} */
  #breakView;
  #query = new URLSearchParams(location.search);
  #linksToMoment = location.hash.startsWith('#v') || this.#query.has('time');
  /** @type {import('../../teaching/lecture/lecture.js').Lecture | undefined} */
  #lecture;
  /** The file of that lecture. @type {string | undefined} */
  #lectureFile;
  /** @type {import('../../teaching/lecture/questions.js').Questions | undefined} */
  #questions;
  #frontPage;
  #page = find('stage-page');
  /** The run for which Break it counts the lost writes. @type {number | undefined} */
  #countedRun;

  /**
   * @param {App} app
   * @param {import('../../views/story/player.js').StoryPlayer} stage with a recording, or still empty
   * @param {import('../front-page/front-page.js').FrontPage | undefined} frontPage
   * @param {() => boolean} hasUnreadLink
   */
  constructor(app, stage, frontPage, hasUnreadLink) {
    this.#frontPage = frontPage;
    this.#app = app;
    this.#stage = stage;
    this.#scenes = new LiveScenes(app);
    this.#shipped = new ShippedStory(this.#scenes, stage);
    if (!stage.scenes) {
      stage.setVisible(false);
      stage.open(this.#scenes);
    }
    this.place = new Place(app, () => this.#describe(hasUnreadLink()));
    stage.subscribe(() => this.place.update());
    for (const source of [app, stage]) source.subscribe(() => showTitle(this.#title));
    app.subscribe(() => this.#countLostWrites());
    introduceScenarios(app.session, stage);
    this.#addViewPanels();
    this.#addMenus();
    this.#addPresentingPanels();
    findHeader().addEventListener('click', (event) => this.#takeLogsToBreakIt(event));
  }

  /**
   * The header's link to Break it loads the page anew with an empty cluster, which would discard typed logs.
   *
   * @param {MouseEvent} event
   */
  #takeLogsToBreakIt(event) {
    const link = /** @type {Element} */ (event.target).closest('[data-place="break"]');
    const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey;
    const isPresenting = this.#lecture !== undefined || document.querySelector('.recorder') !== null;
    if (!link || opensElsewhere || isPresenting || !hasTypedLogs(this.#app.session)) return;
    event.preventDefault();
    link.closest('details')?.removeAttribute('open');
    this.#app.load(() => this.#show('break'));
  }

  /** Lets keys, menus and other views switch the view, and open what belongs to one. */
  #addViewPanels() {
    const app = this.#app;
    app.addPanel('stage', () => app.load(() => this.#show('stage')));
    app.addPanel('lab', () => app.load(() => this.#show('lab')));
    app.addPanel('break', ({ name, text }) => app.load(() => this.#playInBreakIt(name, text)));
    // Unless the Lab has this panel itself, Break it searches from its moment.
    app.addPanel('find', (request) => app.load(() => this.#show('break').then(() => app.show('search', request))));
    // The Lab has this panel itself while it is visible.
    app.addPanel('compare', () =>
      app.load(() => this.#show('lab').then(() => app.show('header', { field: 'beside' }))),
    );
    app.addPanel('compared', () => app.load(() => this.#showComparison()));
    app.addPanel('future', (request) => app.load(() => this.#show('lab').then(() => app.show('causes', request))));
    app.addPanel('switch-view', () => app.show(this.#current === 'lab' ? 'stage' : 'lab'));
    app.addPanel('scenarios', () =>
      /** @type {HTMLElement} */ (findHeader().querySelector('[data-place="stories"]')).click(),
    );
    app.addPanel('start-over', () => app.load(() => this.#startOver()));
    app.addPanel('type-logs', () => app.load(() => this.#typeLogs()));
    app.addPanel('choose-key', () => app.load(() => this.#chooseKey()));
    app.addPanel('stage-rules', () => app.load(() => this.#toggleRules()));
    app.addPanel('stage-diagram', () => app.load(() => this.#toggleDiagram()));
  }

  #addMenus() {
    const app = this.#app;
    app.addPanel('more', ({ button }) => app.load(() => this.#openMenu(button, moreMenu(app))));
    app.addPanel('share-menu', ({ button }) => app.load(() => this.#openShareMenu(button)));
    app.addPanel('stage-menu', (request) => app.load(() => this.#openThingMenu(request)));
  }

  /** Adds what shows a run to other people: lectures, recordings, figures and links. */
  #addPresentingPanels() {
    const app = this.#app;
    app.addPanel('lecture', (source) => app.load(() => this.#openLecture(source)));
    app.addPanel('embed', () => app.load(() => this.#embed()));
    app.addPanel('edit-lecture', (request) => app.load(() => this.#editLecture(request?.text)));
    app.addPanel('record', () => app.load(() => this.#record()));
    app.addPanel('questions', () => app.load(async () => (await this.#loadQuestions()).open(this.#stage.entry)));
    app.addPanel('ask-audience', () => app.load(() => this.#askAudience()));
    app.addPanel('black-screen', () => toggleBlackScreen());
    app.addPanel('full-screen', () =>
      toggleFullScreen().catch(() => app.setFeedback(app.defaultPlace, this.#texts.noFullScreen)),
    );
    app.addPanel('qr-code', () => app.load(() => this.#showQrCode()));
  }

  /**
   * Opens the view that first-paint.js has chosen.
   *
   * @param {{ isFresh: boolean }} page whether no run is open yet
   */
  async start({ isFresh }) {
    const isNewerLink = isNewer('link', this.#query.get('format'));
    if (isNewerLink) this.#query = new URLSearchParams();
    if (this.#query.has('questions')) this.#stage.setControls('step', true);
    const view = this.#query.get('view');
    await this.#openAddress(isFresh);
    if (this.#linksToMoment && !this.#app.session.origin.stage?.scenes) await this.#pauseSharedRun();
    if (isNewerLink) this.#refuse(fileTexts(this.#app.language.tag).newer.link);
    else if (SETTINGS.some(isNewerPreference)) this.#refuse(fileTexts(this.#app.language.tag).newer.preference);
    else if (view && !VIEWS.includes(view)) this.#refuse(this.#texts.unknownView({ view, views: VIEWS.join(', ') }));
  }

  /** Whoever gets a link to a moment can step through it and act, as if they had paused there themselves. */
  async #pauseSharedRun() {
    const stage = this.#stage;
    await stage.whenReady();
    const isMoment = this.#current === 'stage' && this.#app.session.view.steps > 0;
    if (isMoment && !stage.isMoving && !stage.hasTask && !stage.sequence) stage.playback.pauseNow();
  }

  /** @param {string} sentence */
  #refuse(sentence) {
    this.#app.setFeedback(this.#current === 'stage' ? 'caption' : this.#app.defaultPlace, sentence);
  }

  /** @param {boolean} isFresh */
  async #openAddress(isFresh) {
    if (this.#frontPage) return this.#frontPage.goLive(this.#scenes, frontPageRun, { isRestored: !isFresh });
    const story = this.#query.get('story');
    if (this.#stage.scenes !== this.#scenes) return this.#continueRecording(story ?? FIRST_STORY);
    const view = this.#current;
    if (view !== 'stage' && !(isFresh && story)) return this.#show(view);
    const [lecture, presenter, projector] = LECTURE_OPTIONS.map((name) => this.#query.get(name));
    if (lecture ?? presenter ?? projector) return this.#openLecture({ name: lecture, presenter, projector });
    // A link or a reload has brought the run to its own moment.
    const { view: moment, origin } = this.#app.session;
    const scene = isFresh || (moment.steps === 0 && !origin.stage) ? this.#query.get('scene') : null;
    if (isFresh) await this.#app.load(() => this.#openStory(story ?? FIRST_STORY, this.#query));
    // The stage finds the moment of a scene, also for the other views.
    if (view === 'stage' || scene) await this.#goToScene(scene);
    if (view === 'lab' && scene && !this.#stage.playState.isPaused) this.#stage.finishMotion();
    return this.#show(view);
  }

  /** @param {string | null} scene as an address names it */
  async #goToScene(scene) {
    this.#showStage(true);
    if (this.#scenes.total || !(Number(scene) >= 1)) return openScene(this.#stage, scene, this.#query.get('event'));
    await this.#stage.whenReady();
    goToUntoldScene(this.#app.session, Number(scene));
    await this.#stage.whenReady();
    this.#stage.finishMotion();
  }

  /** @param {string} name of the story whose recording plays */
  async #continueRecording(name) {
    await this.#app.load(() => this.#openStory(name));
    // After an error the stage shows it, with the cluster that the page has started.
    await (this.#app.session.origin.story ? this.#stage.continueWith(this.#scenes) : this.#stage.open(this.#scenes));
  }

  get #texts() {
    return pageTexts(this.#stage.language.tag);
  }

  get scenes() {
    return this.#scenes;
  }

  /** @returns {ViewName} */
  get #current() {
    return /** @type {ViewName} */ (document.documentElement.dataset.view);
  }

  /**
   * @param {string} story
   * @param {URLSearchParams} [query] of a link, which can name a moment outside the story's scenes
   */
  async #openStory(story, query) {
    const app = this.#app;
    const { session } = app;
    const whole = await fetchScenario(story, app.language.tag);
    const [time, event] = ['time', 'event'].map((name) => /^\d+$/.exec(query?.get(name) ?? '')?.[0]);
    const text = time ? editScenario(session.wasm, whole, { opens_at: `${time}us` }) : whole;
    const hasOpened = await app.open('open', text, { isPaused: true, story });
    if (!hasOpened && app.feedback('open')) this.#refuse(app.feedback('open'));
    // Several events can happen at one time.
    if (hasOpened && time && Number(event) < session.view.steps) await app.seekStep(Number(event));
  }

  /**
   * Opens a shipped lecture, a lecture file, or the lecture of another window.
   *
   * @param {import('../../teaching/lecture/present.js').LectureSource} source
   */
  async #openLecture({ name, text, presenter, projector } = { name: 'ten_minutes' }) {
    const [{ openLecture, fetchLecture, isNewerLecture }] = await Promise.all([
      import('../../teaching/lecture/present.js').then(withTexts),
      loadLateStyles(),
    ]);
    // Back leads to the run, or to the editor. A change of the view adds that entry by itself.
    const leavesRun = this.#current === 'stage' && document.documentElement.dataset.ready && !this.#lecture;
    if (leavesRun) this.place.addEntry({ show: undefined });
    await this.#show('stage');
    const file = text ?? (name ? await fetchLecture(name, this.#app.language.tag) : undefined);
    if (isNewerLecture(file, this.#app.session.wasm))
      return this.#refuse(fileTexts(this.#app.language.tag).newer.lecture);
    this.#frontPage?.close();
    const source = { name, text: file, presenter, projector };
    this.#lecture = await openLecture(this.#app, this.#stage, this.#page, source);
    this.#lectureFile = file;
    // The title page changes no run, but the header must name the lecture.
    this.#app.update();
    // Lecture halls have bad networks.
    (await this.#loadQuestions()).preload().catch(() => {});
  }

  async #typeLogs() {
    const [{ openLogs }] = await Promise.all([import('./dialogs/logs.js').then(withTexts), loadLateStyles()]);
    const stage = this.#stage;
    openLogs(find('dialogs'), this.#app, async () => {
      await stage.whenReady();
      // The Lab's other pictures don't show the logs.
      if (!stage.isVisible) return void this.#app.show('log');
      // Otherwise Play would only finish the first scene, in which nothing moves.
      stage.finishMotion();
      // On a paused stage the user can crash servers and fire timers before anything else happens.
      stage.playback.pauseNow();
    });
    keepInAddress('logs', document.querySelector('.logs-dialog'));
  }

  async #chooseKey() {
    const [{ openRequest }] = await Promise.all([import('./dialogs/request.js').then(withTexts), loadLateStyles()]);
    openRequest(find('dialogs'), this.#app);
  }

  /**
   * @param {string} name of a shipped story with an injected bug
   * @param {string} text its file
   */
  async #playInBreakIt(name, text) {
    // The view comes first, so that the browser's Back returns to the run that was open before.
    await this.#show('break');
    // With its name, the address and Share can link to the story and its scenes.
    await this.#app.open('bugs', text, { isPaused: true, story: name });
    await this.#stage.whenReady();
    this.#stage.playback.play();
    // Share is offered at the end of the story, and must not wait for the network then.
    Promise.allSettled([
      import('./dialogs/links.js').then(withTexts),
      import('../../core/widgets/menu.js').then(withTexts),
    ]);
  }

  /** The front page's challenge ends in Break it, with its count of writes. */
  #countLostWrites() {
    const { runId, origin } = this.#app.session;
    const isDue = this.#current === 'break' && origin.story === LOST_WRITE_STORY;
    const isCounted = this.#countedRun === runId;
    this.#countedRun = isDue ? runId : undefined;
    if (!isDue || isCounted) return;
    this.#app.load(async () => {
      const [{ Challenge }] = await Promise.all([
        import('../front-page/path/path.js').then(withTexts),
        loadLateStyles(),
      ]);
      new Challenge(this.#stage, this.#app).countLostWrites();
    });
  }

  /** Only the Lab's ring has room for a comparison. It would go on playing whatever moves on the stage. */
  async #showComparison() {
    await this.#stage.whenReady();
    if (this.#stage.isVisible) this.#stage.playback.pauseNow();
    // The session has its entry in the history already.
    this.place.replaceView('lab');
    await this.#show('lab');
    this.#app.show('picture', { name: 'ring' });
  }

  async #record() {
    const [{ openRecorder }] = await Promise.all([
      import('../../teaching/recorder/recorder.js').then(withTexts),
      loadLateStyles(),
    ]);
    await openRecorder(find('dialogs'), this.#app, this.#stage);
    this.place.addDialog('record', document.querySelector('.recorder'));
  }

  /** @param {string} [text] of a story, which becomes a new part */
  async #editLecture(text) {
    const [{ openLectureEditor }] = await Promise.all([
      import('../../teaching/lecture/editor.js').then(withTexts),
      loadLateStyles(),
    ]);
    const openLecture = this.#lecture && { file: this.#lectureFile };
    await openLectureEditor(find('dialogs'), this.#app, { story: text, openLecture });
    keepInAddress('lecture-editor', document.querySelector('.lecture-dialog'));
  }

  async #loadQuestions() {
    const [{ Questions }] = await Promise.all([
      import('../../teaching/lecture/questions.js').then(withTexts),
      loadLateStyles(),
    ]);
    const openStory = async (/** @type {string} */ text, /** @type {number} */ start) => {
      if (this.#lecture) return this.#lecture.openStory(text, start);
      await this.#app.open('open', text, { isPaused: true });
      await this.#stage.whenReady();
      await this.#stage.navigation.goTo(start);
    };
    const showAnswer = (/** @type {import('../../views/story/controls.js').StageAnswer} */ answer) =>
      this.#lecture ? this.#lecture.showAnswer(answer) : this.#stage.showAnswer(answer);
    const { language } = this.#stage;
    return (this.#questions ??= new Questions(this.#app, find('dialogs'), openStory, showAnswer, language));
  }

  async #toggleRules() {
    const [{ toggleRules }] = await Promise.all([
      import('../../views/why/beside-stage.js').then(withTexts),
      loadLateStyles(),
    ]);
    toggleRules(this.#page, this.#stage);
  }

  async #toggleDiagram() {
    const [{ toggleDiagram }] = await Promise.all([
      import('../../views/diagram/beside-stage.js').then(withTexts),
      loadLateStyles(),
    ]);
    toggleDiagram(this.#page, this.#stage, this.#app);
  }

  async #askAudience() {
    const [{ askAudience }] = await Promise.all([
      import('../../teaching/lecture/ask-audience.js').then(withTexts),
      loadLateStyles(),
    ]);
    // A lecture takes this key itself.
    const question = this.#current === 'stage' && (await this.#stage.question());
    if (question) await askAudience(this.#stage, question);
    else this.#app.setFeedback(this.#app.defaultPlace, this.#texts.noQuestion);
  }

  async #embed() {
    const [{ openEmbed, ownScenario }] = await Promise.all([
      import('../../core/dialogs/embed.js').then(withTexts),
      loadLateStyles(),
    ]);
    const { session } = this.#app;
    const { id, current, earlier } = this.#scenes;
    const recording = { epoch: session.vocabulary.epoch, scenes: current ? [...earlier, current] : [] };
    const hasQuestions = session.outline.questions.length > 0;
    // The attribute `scene` names the end of a scene, so a moment inside one needs the text of the run.
    const story = this.#shipped.pausedEvent === undefined ? this.#shipped.nameOnStage : undefined;
    const endsScene = this.#shipped.pausedEvent === undefined && this.#stage.isVisible;
    const scenario = ownScenario(session, endsScene ? this.#scenes : undefined);
    const moment = { story, scene: id, ...scenario, hasQuestions, recording, hidden: this.#stage.hidden };
    openEmbed(find('dialogs'), this.#stage.isVisible ? this.#page : undefined, moment, this.#app.language);
  }

  /**
   * What Share needs for its link and its file.
   *
   * @returns {import('./dialogs/links.js').Shared}
   */
  get shared() {
    const view = this.#current;
    const lecture = view === 'stage' ? this.#lecture : undefined;
    const shipped = this.#shipped.momentOnScreen({ isInLab: view === 'lab', lecture });
    return { scenes: this.#scenes, stage: this.#stage, shipped };
  }

  async #showQrCode() {
    const [{ showQrCode }] = await Promise.all([import('./dialogs/qr-code.js').then(withTexts), loadLateStyles()]);
    await showQrCode(find('dialogs'), this.shared);
  }

  /**
   * @param {HTMLElement} button
   * @param {import('../../core/widgets/menu.js').Command[]} commands
   */
  async #openMenu(button, commands) {
    const [{ openButtonMenu }] = await Promise.all([
      import('../../core/widgets/menu.js').then(withTexts),
      loadLateStyles(),
    ]);
    await openButtonMenu(button, commands);
  }

  /** @param {import('../../core/session/panels.js').ThingMenuRequest} request */
  async #openThingMenu(request) {
    const [{ openThingMenu }] = await Promise.all([
      import('../../core/session/thing-menu.js').then(withTexts),
      loadLateStyles(),
    ]);
    await openThingMenu(this.#app, find('menus'), request);
  }

  /**
   * Safari copies only right after a click, so the link is made before the menu opens.
   *
   * @param {HTMLElement} button
   */
  async #openShareMenu(button) {
    const { linkTo } = await import('./dialogs/links.js').then(withTexts);
    const link = await linkTo(this.shared).catch(() => undefined);
    const status = /** @type {Element} */ (findHeader().querySelector('[aria-live]'));
    await this.#openMenu(button, shareMenu(this.#app, link, status));
  }

  async #startOver() {
    const { session } = this.#app;
    if (this.#frontPage?.isOpen) await this.#frontPage.startOver(this.#scenes, frontPageRun);
    else if (session.origin.story) await this.#openStory(session.origin.story);
    else if (session.scenario.lines.length === 0)
      await (await import('../../core/session/restart.js')).restart(this.#app);
    else await this.#reopenScenario();
  }

  /** Opens the run's original scenario, at its start. */
  #reopenScenario() {
    const { session } = this.#app;
    const { scenarios } = session.saveTree();
    return this.#app.open('open', editScenario(session.wasm, scenarios[0], WITHOUT_MOMENT), { isPaused: true });
  }

  get #title() {
    const { tag, translate } = this.#stage.language;
    const { scenes } = this.#stage;
    if (this.#frontPage?.isOpen) return this.#frontPage.title;
    if (this.#lecture?.lecture) return translate(this.#lecture.lecture.title);
    const { scenario, vocabulary } = this.#app.session;
    const protocolTitle = () => localVocabulary(vocabulary, tag).title;
    // A title can give away the answer to a question.
    if (this.#stage.isVisible && this.#stage.hidesVerdicts) return protocolTitle();
    if (scenes && 'title' in scenes) return translate(scenes.title) || protocolTitle();
    return (this.#breakView?.runTitle ?? translate(scenario.title)) || protocolTitle();
  }

  /**
   * @param {boolean} hasUnreadLink
   * @returns {import('./place.js').Shown}
   */
  #describe(hasUnreadLink) {
    const view = this.#current;
    const isFrontPage = this.#frontPage?.isOpen ?? false;
    const { origin, view: moment } = this.#app.session;
    const name = origin.story;
    const scene = this.#shipped.nameOnStage && this.#scenes.id;
    const event = scene && this.#shipped.pausedEvent?.toString();
    // An address can't tell of other branches, of scenes that lie ahead, or where a pause has left each message.
    const namesScene = scene !== undefined && !this.#scenes.upcoming && !this.#stage.playState.isPaused;
    const isUnchanged = moment.timeline.branches === 1 && (isFrontPage ? !this.#frontPage?.isChanged : namesScene);
    // The address of Break it names a story, but not the front page's run.
    const isInAddress = view === 'stage' || (view === 'break' && !isFrontPage);
    const isFresh = hasUnreadLink || (isInAddress && isUnchanged);
    const speeds = { stage: this.#stage.speed, clock: this.#app.player.clock.speed };
    return { view, isFrontPage, story: name ? { name, scene, event } : undefined, isFresh, speeds };
  }

  /** @param {boolean} isVisible */
  #showStage(isVisible) {
    // The next picture goes on from the step on screen.
    if (!isVisible) this.#app.playhead?.alignSession();
    this.#page.hidden = !isVisible;
    this.#stage.setVisible(isVisible);
  }

  /**
   * @param {ViewName} view
   * @param {ViewName} before
   */
  async #open(view, before) {
    if (view === 'stage')
      return { setVisible: (/** @type {boolean} */ isVisible) => isVisible && this.#showStage(true) };
    const page = { stage: this.#stage, showStage: this.#showStage.bind(this), menu: () => moreMenu(this.#app) };
    if (view === 'break') {
      const [{ openBreak }] = await Promise.all([
        import('../../views/break-it/break.js').then(withTexts),
        loadLateStyles(),
      ]);
      const breakView = await openBreak(this.#app, page);
      this.#breakView = breakView;
      return breakView;
    }
    const [{ openLab }] = await Promise.all([
      import('../../views/lab/lab.js').then(withTexts),
      loadLabStyles(),
      loadLateStyles(),
    ]);
    return openLab(this.#app, page, { isFromOtherView: before !== 'lab' });
  }

  /** @param {ViewName} view */
  async #show(view) {
    const before = this.#current;
    document.documentElement.dataset.view = view;
    this.place.update();
    scrollTo(0, 0);
    if (!this.#views.has(view)) this.#views.set(view, this.#open(view, before));
    if (before !== view) (await this.#views.get(before))?.setVisible(false);
    (await this.#views.get(view))?.setVisible(this.#current === view);
    this.#app.update();
  }
}
