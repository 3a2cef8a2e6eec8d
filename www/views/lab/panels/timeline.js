// The track of the action bar: the run as a timeline, and the time.
//
// The timeline is a slider. `render` draws what has changed; `tick` only moves the playhead, in each frame. During a
// drag, time is paused and the track keeps its length.

import { html, render, svg } from 'lit-html';
import { ANNOUNCE_EVERY } from '../../../core/model/captions.js';
import { isInPast, seenEnd } from '../model/seen-end.js';
import {
  describePosition,
  findMarkNear,
  formatTrackTime,
  layoutTrack,
  markTitle,
  stripUpTo,
  timeAt,
  timeForKey,
  trackLength,
} from '../model/timeline-track.js';
import { watchSize } from '../../../core/widgets/resize.js';
import { vocabularyOf } from '../model/local-words.js';
import { labTexts } from '../texts/lab.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').View} View */
/** @typedef {import('../../../core/model/types.js').Strip} Strip */
/** @typedef {import('../model/timeline-track.js').Track} Track */

// Lengths are in sixteenths of a rem.
const HEIGHT = { marks: 13, bands: 15, scale: 14 };
const DIGIT_WIDTH = 9;
/** Marks of one kind are at least this far apart. */
const MARK_WIDTH = 6;
/** A click this close to a mark or to the end means that moment. */
const REACH = 6;

/** Paths around the point 0 0, which is at the top of the bands. */
const MARK_PATHS = {
  leader: 'M-6-11-3-7.5 0-12.5 3-7.5 6-11 4.75-2.5h-9.5Z',
  commit: 'M-.75-4.5h1.5V0h-1.5Z',
  crash: 'M1.5-12.5-4-5.5H-.5L-1.5-.5 4-7.5H.5Z',
  network: 'M-6-3.5-3-8.5 0-3.5 3-8.5 6-3.5',
  violation: 'M0-12.5 5.5 0 0 12.5-5.5 0Z',
};

export class TimelineSlider {
  #app;
  #host;
  #time;
  #seekTime;
  /** What `tick` moves: the future, its labels, the unknown part and the playhead. @type {HTMLElement[]} */
  #moving = [];
  /** In pixels; `unit` is a sixteenth of a rem. */
  #size = { width: 0, unit: 1, bandTop: HEIGHT.marks, bandHeight: HEIGHT.bands };
  /** @type {Strip} */
  #data = { end: 0, epochs: [], key_events: [] };
  /** The view that `#data` belongs to. @type {View | undefined} */
  #dataView;
  /** @type {Track | undefined} */
  #track;
  #runId = 0;
  /**
   * `time` is where the pointer is.
   *
   * @type {{ left: number, time: number, frame: number, wasPlaying: boolean, isReleased?: boolean } | undefined}
   */
  #drag;
  /** What screen readers read. */
  #announced = { text: '', value: 0, at: -Infinity };
  /** The positions in the last frame. */
  #positions = '';

  /**
   * @param {HTMLElement} host
   * @param {App} app
   * @param {HTMLElement} time which the bar keeps up to date
   * @param {(time: number) => unknown} seekTime
   */
  constructor(host, app, time, seekTime) {
    this.#seekTime = seekTime;
    this.#time = time;
    this.#app = app;
    this.#host = host;
    host.textContent = '';
    this.render();
    const slider = /** @type {HTMLElement} */ (host.querySelector('.track'));
    const selectors = ['.future', '.future svg', '.unknown', '.playhead'];
    this.#moving = /** @type {HTMLElement[]} */ (selectors.map((selector) => slider.querySelector(selector)));
    watchSize(slider, app.signal, ({ width, height }) => {
      const isHidden = height === 0;
      if (isHidden) return;
      const unit = height / (HEIGHT.marks + HEIGHT.bands + HEIGHT.scale);
      // Whole pixels, because several layers must match exactly.
      const [bandTop, bandHeight] = [HEIGHT.marks, HEIGHT.bands].map((part) => Math.round(part * unit));
      this.#size = { width: Math.round(width), unit, bandTop, bandHeight };
      slider.style.setProperty('--band-top', `${bandTop}px`);
      slider.style.setProperty('--band-height', `${bandHeight}px`);
      this.#dataView = undefined;
      this.render();
    });
  }

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return labTexts(this.#tag).timeline;
  }

  /** @param {number} now the virtual time on screen */
  tick(now) {
    const track = this.#track;
    const isRendered = this.#runId === this.#app.session.runId;
    if (!track || !isRendered || this.#moving.length === 0) return;
    // An idle cluster causes no updates, but its time may pass the end of the track.
    if (now > track.length && !this.#drag) return this.render();
    const { width } = this.#size;
    const playheadX = (Math.min(1, now / track.length) * width).toFixed(1);
    const endX = (Math.min(1, Math.max(now, this.#data.end) / track.length) * width).toFixed(1);
    if (this.#positions === `${playheadX} ${endX}`) return;
    this.#positions = `${playheadX} ${endX}`;
    const [future, futureLabels, unknown, playhead] = this.#moving;
    // The future moves right, and its labels back left: so they stay above the same bands.
    future.style.transform = `translateX(${Math.round(Number(playheadX))}px)`;
    futureLabels.style.transform = `translateX(${-Math.round(Number(playheadX))}px)`;
    unknown.style.transform = `translateX(${endX}px)`;
    playhead.style.transform = `translateX(${playheadX}px)`;
  }

  render() {
    const { session, player } = this.#app;
    const isLive = !isInPast(session);
    const track = this.#layout(player.now);
    const announced = this.#announce(player.now, track);
    render(
      html` <div
          class="track ${isLive ? '' : 'in-past'}"
          role="slider"
          tabindex="0"
          aria-label=${this.#texts.label}
          aria-valuemin="0"
          aria-valuemax=${Math.round(track.length / 1000)}
          aria-valuenow=${announced.value}
          aria-valuetext=${announced.text}
          @keydown=${this.#handleKey}
          @pointerdown=${this.#startDrag}
          @pointermove=${this.#movePointer}
          @lostpointercapture=${this.#endDrag}
        >
          <svg class="bands" aria-hidden="true">${this.#bands(track)} ${this.#bandLabels(track)}</svg>
          <div class="future"><svg aria-hidden="true">${this.#bandLabels(track)}</svg></div>
          <div class="unknown"></div>
          <svg class="marks" aria-hidden="true">${this.#scale(track)} ${this.#marks(track)} ${this.#causes(track)}</svg>
          <div class="playhead"></div>
        </div>
        <p title=${isLive ? this.#texts.virtualTime : this.#texts.pastHint}>
          ${this.#time}<span class="past-note" ?hidden=${isLive}>${this.#texts.pastNote}</span>
        </p>`,
      this.#host,
    );
    this.#positions = '';
    this.tick(player.now);
  }

  /** @param {number} now */
  #layout(now) {
    const { session } = this.#app;
    const { width, unit } = this.#size;
    if (this.#runId !== session.runId) {
      this.#runId = session.runId;
      this.#track = undefined;
    }
    const current = this.#track?.length;
    if (this.#dataView !== session.view) {
      this.#dataView = session.view;
      // The simulation spreads the marks over the run, which is a part of the track.
      const end = Math.max(1, session.view.timeline.end);
      const markCount = (width * end) / trackLength(end, current) / (MARK_WIDTH * unit);
      this.#data = stripUpTo(session.timeline(Math.max(1, Math.round(markCount))), seenEnd(session).time);
    }
    const length = this.#drag && current ? current : trackLength(Math.max(this.#data.end, now), current);
    const size = { width, digitWidth: DIGIT_WIDTH * unit };
    return (this.#track = layoutTrack(this.#data, now, length, size, vocabularyOf(this.#app).epoch));
  }

  /** @param {Track} track */
  #bands({ bands }) {
    const { width, bandTop, bandHeight } = this.#size;
    return bands.map(({ from, to, colorClass }, i) => {
      const left = Math.round(from * width);
      const bandWidth = Math.round((i === bands.length - 1 ? 1 : to) * width) - left;
      const gap = bandWidth > 4 ? 1 : 0;
      return svg`<rect class=${colorClass} x=${left} y=${bandTop} width=${bandWidth - gap} height=${bandHeight} />`;
    });
  }

  /**
   * These are there twice: above the future, which is paler, they have another color.
   *
   * @param {Track} track
   */
  #bandLabels({ bands }) {
    const { width, unit, bandTop, bandHeight } = this.#size;
    const baseline = bandTop + bandHeight - 2.5 * unit;
    return bands
      .filter(({ label }) => label !== '')
      .map(
        ({ from, label, colorClass }) =>
          svg`<text class=${colorClass} x=${Math.round(from * width) + 4 * unit} y=${baseline}>${label}</text>`,
      );
  }

  /** @param {Track} track */
  #scale({ ticks }) {
    const { width, unit, bandTop, bandHeight } = this.#size;
    const top = bandTop + bandHeight;
    return ticks.map(({ at, text }) => {
      const x = Math.round(at * width);
      return svg`<path class="tick" d="M${x + 0.5} ${top}v${(HEIGHT.scale - 2) * unit}" />
          <text x=${x + 3.5 * unit} y=${top + (HEIGHT.scale - 3) * unit}>${text}</text>`;
    });
  }

  /** @param {Track} track */
  #marks({ marks }) {
    const { width, unit, bandTop } = this.#size;
    return marks.map(({ at, event: { kind } }) => {
      const transform = `translate(${(at * width).toFixed(1)} ${bandTop}) scale(${unit})`;
      return svg`<g class="mark ${kind}" transform=${transform}>
        <path class="outline" d=${MARK_PATHS[kind]} /><path d=${MARK_PATHS[kind]} />
      </g>`;
    });
  }

  /**
   * Dots for the events that an explanation is about.
   *
   * @param {Track} track
   */
  #causes({ length }) {
    const { width, unit, bandTop, bandHeight } = this.#size;
    const y = bandTop + bandHeight + 2 * unit;
    const times = this.#app.causes?.times ?? [];
    return times.map(
      (time) => svg`<circle class="cause" cx=${((time / length) * width).toFixed(1)} cy=${y} r=${2 * unit} />`,
    );
  }

  /**
   * The position for screen readers. While time runs, it changes seldom.
   *
   * @param {number} now
   * @param {Track} track
   */
  #announce(now, { length, marks, playhead }) {
    const { player, session } = this.#app;
    const wall = performance.now();
    if (player.isPlaying && !this.#drag && wall - this.#announced.at < ANNOUNCE_EVERY) return this.#announced;
    const rareMarks = marks.filter(({ event }) => event.kind !== 'commit');
    const mark = findMarkNear(rareMarks, playhead, MARK_WIDTH / 2 / Math.max(1, this.#size.width));
    const title = mark && markTitle(mark.event, length, this.#tag);
    const { epoch } = vocabularyOf(this.#app);
    const text = describePosition(this.#data, now, length, epoch, !isInPast(session), title, this.#tag);
    return (this.#announced = { text, value: Math.round(now / 1000), at: wall });
  }

  #handleKey = (/** @type {KeyboardEvent} */ event) => {
    const { key } = event;
    if (event.ctrlKey || event.altKey || event.metaKey || !this.#track) return;
    const { player, session } = this.#app;
    if (event.shiftKey && (key === 'ArrowLeft' || key === 'ArrowRight')) {
      event.preventDefault();
      this.#app.run(key === 'ArrowLeft' ? 'previous-key-event' : 'next-key-event');
      return;
    }
    const time = timeForKey(key, player.now, seenEnd(session).time, this.#track.length);
    if (time === undefined) return;
    event.preventDefault();
    if (time !== player.now) this.#seekTime(time);
  };

  #startDrag = (/** @type {PointerEvent} */ event) => {
    const slider = /** @type {HTMLElement} */ (event.currentTarget);
    if (event.button !== 0 || (this.#drag && !this.#drag.isReleased)) return;
    const { left, top } = slider.getBoundingClientRect();
    slider.setPointerCapture(event.pointerId);
    const { clock } = this.#app.player;
    // The drag before may still wait for the simulation. This one takes its place.
    const { frame = 0, wasPlaying = clock.isPlaying } = this.#drag ?? {};
    this.#drag = { left, time: 0, frame, wasPlaying };
    clock.isPlaying = false;
    const isOnMarks = event.clientY - top < this.#size.bandTop;
    this.#dragTo(this.#timeAt(event.clientX - left, { isOnMarks }));
  };

  #movePointer = (/** @type {PointerEvent} */ event) => {
    const slider = /** @type {HTMLElement} */ (event.currentTarget);
    if (this.#drag && !this.#drag.isReleased) this.#dragTo(this.#timeAt(event.clientX - this.#drag.left));
    else slider.title = this.#tooltip(event.clientX - slider.getBoundingClientRect().left);
  };

  /** @param {number} x in pixels */
  #tooltip(x) {
    const { width, unit } = this.#size;
    const { marks, length } = /** @type {Track} */ (this.#track);
    const mark = findMarkNear(marks, x / width, (REACH * unit) / width);
    return mark ? markTitle(mark.event, length, this.#tag) : formatTrackTime(timeAt(x / width, length), length);
  }

  /** @param {number} x in pixels */
  #timeAt(x, { isOnMarks = false } = {}) {
    const { width, unit } = this.#size;
    const { marks, length } = /** @type {Track} */ (this.#track);
    const reach = (REACH * unit) / width;
    const mark = isOnMarks ? findMarkNear(marks, x / width, reach) : undefined;
    if (mark) return mark.event.at;
    // Near the end means the end. A time beyond it would make the run longer.
    const { end } = this.#data;
    return Math.abs(x / width - end / length) < reach ? end : timeAt(x / width, length);
  }

  /**
   * Seeks once in a frame, however often the pointer moves.
   *
   * @param {number} time
   */
  #dragTo(time) {
    const drag = this.#drag;
    if (!drag) return;
    drag.time = time;
    drag.frame ||= requestAnimationFrame(() => this.#seek());
  }

  #seek() {
    const drag = this.#drag;
    if (!drag) return;
    drag.frame = 0;
    // The session would refuse, and the last place of the pointer would be lost.
    if (this.#app.session.isTravelling) return this.#dragTo(drag.time);
    // Otherwise each frame of the drag would add a seek to the waiting input.
    if (this.#app.inputs.isBlocked && !drag.isReleased) return this.#dragTo(drag.time);
    // A key may have started the clock during the drag. It plays after the drag.
    const { clock } = this.#app.player;
    drag.wasPlaying ||= clock.isPlaying;
    clock.isPlaying = false;
    this.#seekTime(drag.time);
    if (drag.isReleased) this.#endDrag();
  }

  #endDrag = () => {
    const drag = this.#drag;
    if (!drag) return;
    if (drag.frame !== 0) {
      drag.isReleased = true;
      cancelAnimationFrame(drag.frame);
      return this.#seek();
    }
    this.#drag = undefined;
    this.#app.player.clock.isPlaying ||= drag.wasPlaying;
    this.#app.update();
  };
}
