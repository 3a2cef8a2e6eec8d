// What the Lab puts into the action bar. With the ring and the diagram it fills the whole bar, whose time goes by
// events; the stage takes only its track, its tools and its menu.

import { render } from 'lit-html';
import { SPEEDS, speedText } from '../../../core/session/clock.js';
import { formatMoment } from '../../../core/model/format.js';
import { stepForGroups } from '../../../core/model/partitions.js';
import { suggestChanges } from '../../story/suggestions.js';
import { actionBar } from '../../../core/widgets/action-bar.js';
import { keyLabel } from '../../../core/widgets/keys.js';
import { closeMenu, openButtonMenu } from '../../../core/widgets/menu.js';
import { travelAndShow } from '../model/hand-over.js';
import { headFrame } from '../ring/scene.js';
import { labTexts } from '../texts/lab.js';
import { TimelineSlider } from './timeline.js';

/** @typedef {import('../../../core/session/commands.js').CommandName} CommandName */
/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/widgets/action-bar.js').BarButton} BarButton */
/** @typedef {import('../../../core/widgets/menu.js').Command} Command */

export class Bar {
  #app;
  #host;
  #pageMenu;
  #time = Object.assign(document.createElement('span'), { className: 'time' });
  #timelineHost = Object.assign(document.createElement('div'), { className: 'timeline' });
  #timeline;
  /**
   * The one timeline moves between these two, because lit-html does not notice when another template takes its node.
   */
  #tracks = { own: document.createElement('div'), stage: document.createElement('div') };
  /** @type {import('../../story/player.js').StoryPlayer | undefined} */
  #stage;
  /** What the stage has been given last. */
  #lentParts = '';

  /**
   * @param {HTMLElement} host
   * @param {App} app
   * @param {boolean} hasTimeline
   * @param {() => Command[]} pageMenu
   */
  constructor(host, app, hasTimeline, pageMenu) {
    this.#host = host;
    this.#app = app;
    this.#pageMenu = pageMenu;
    this.#tracks.own.append(this.#timelineHost);
    const seekTime = (/** @type {number} */ time) => travelAndShow(app, this.#stage, () => app.seekTime(time));
    if (hasTimeline) this.#timeline = new TimelineSlider(this.#timelineHost, app, this.#time, seekTime);
  }

  get #texts() {
    return labTexts(this.#app.language.tag).bar;
  }

  /**
   * Lends track and tools to a stage, or takes them back.
   *
   * @param {import('../../story/player.js').StoryPlayer} [stage]
   */
  lendTo(stage) {
    this.#stage?.setBar({});
    this.#stage = stage;
    this.#lentParts = '';
    this.#tracks[stage ? 'stage' : 'own'].append(this.#timelineHost);
    this.render();
  }

  /**
   * Call this in each frame.
   *
   * @param {number} now the virtual time on screen
   */
  tick(now) {
    this.#time.textContent = formatMoment(now);
    this.#timeline?.tick(now);
  }

  render() {
    this.#timeline?.render();
    if (!this.#stage) return this.#renderOwn();
    // In many stories no time passes, and then the stage's own row of scenes says more.
    const hasTime = this.#timeline !== undefined && this.#app.session.view.timeline.end > 0;
    const parts = JSON.stringify([hasTime, this.#tools()]);
    if (parts === this.#lentParts) return;
    this.#lentParts = parts;
    this.#stage.setBar({
      tools: () => this.#tools(),
      track: hasTime ? () => this.#tracks.stage : undefined,
      openMenu: this.#openMenu,
    });
  }

  #renderOwn() {
    const app = this.#app;
    const { clock } = app.player;
    const { steps } = app.session.view;
    const speeds = [...new Set([...SPEEDS, clock.speed])].sort((one, other) => one - other);
    const bar = actionBar(
      {
        track: this.#timeline && this.#tracks.own,
        actions: this.#actions(),
        time: {
          position: this.#timeline ? this.#texts.position({ number: steps }) : this.#time,
          isPlaying: clock.isPlaying,
          back: steps > 0 ? () => app.run('previous-event') : undefined,
          togglePlay: () => {
            app.run(clock.isBackwards && clock.isPlaying ? 'play-backwards' : 'play');
            // The play button does not close it by itself; see core/widgets/menu.js.
            closeMenu();
          },
          next: () => app.run('next-event'),
          speed: {
            value: clock.speed,
            choices: speeds.map((speed) => [speed, speedText(speed, this.#app.language.tag)]),
            choose: (speed) => {
              clock.speed = speed;
              app.update();
            },
          },
        },
        tools: this.#tools(),
        openMenu: this.#openMenu,
      },
      { ...app.language.texts, back: this.#texts.back, next: this.#texts.next },
    );
    render(bar, this.#host);
  }

  /** @returns {BarButton[]} */
  #actions() {
    const app = this.#app;
    const { view } = app.session;
    /** @type {import('../../story/suggestions.js').Target} */
    const target = {
      app,
      write: (to) => app.submit(app.suggestedWrite({ to })),
      partition: (groups) => app.apply('caption', stepForGroups(groups)),
    };
    return suggestChanges(headFrame(view), app.language).map(({ change, ...words }) => ({
      ...words,
      isDisabled: !change,
      run: () => change?.(target),
    }));
  }

  /** @returns {BarButton[]} */
  #tools() {
    const { canUndo } = this.#app;
    const texts = this.#texts;
    const { undo, branches } = this.#app.session.view.timeline;
    /** @type {(name: CommandName, label: string, hint: string) => BarButton} */
    const tool = (name, label, hint) => ({
      name,
      label,
      hint: labTexts(this.#app.language.tag).withKey({ label: hint, key: keyLabel(name) }),
      run: () => this.#app.run(name),
    });

    const undoHint = undo ? texts.undoStep({ step: undo }) : texts.undo;
    const undoTool = { ...tool('undo', texts.undo, undoHint), isDisabled: !canUndo };
    if (!this.#timeline || branches <= 1) return [undoTool];
    return [undoTool, tool('branches', texts.branches({ count: branches }), texts.branchesHint)];
  }

  /** The ways through time that have no button, and then the entries of the page. */
  #openMenu = (/** @type {HTMLElement} */ button) => {
    const app = this.#app;
    /** @type {(label: string, name: CommandName) => Command} */
    const command = (label, name) => ({ label, key: keyLabel(name), run: () => app.run(name) });
    const ofClock = [
      command(this.#texts.backwards, 'play-backwards'),
      command(this.#texts.previousKeyEvent, 'previous-key-event'),
      command(this.#texts.nextKeyEvent, 'next-key-event'),
    ];
    return openButtonMenu(button, [
      command(this.#texts.redo, 'redo'),
      ...(this.#stage ? [] : ofClock),
      ...(app.canShow('seek') ? [command(this.#texts.seek, 'seek')] : []),
      ...this.#pageMenu().map((entry, at) => (at === 0 ? { ...entry, startsGroup: true } : entry)),
    ]);
  };
}
