// The space-time diagram on a page: its buttons and its sentence, and what pointers and keys do in it.
//
// The Lab and the stage each tell it where the playhead is, and move there when the reader chooses another moment.

import { html, render } from 'lit-html';
import { withMarkup } from '../../core/texts/with-markup.js';
import { diagramTexts } from './texts.js';
import { icon } from '../../core/widgets/icons.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { watchSize } from '../../core/widgets/resize.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { SvgRenderer, createSvg, updateAttribute } from '../../core/widgets/svg.js';
import { Camera } from './camera.js';
import { FOOTER, MIN_LANE, TEXT, TOP } from './canvas.js';
import { describeStep, formatTime } from './describe.js';
import { LAYERS, drawDiagram } from './picture.js';

/** @typedef {import('./step-graph.js').Step} Step */

/**
 * @typedef {object} Host
 * @property {import('../../core/session/app.js').App} app
 * @property {import('../../core/texts/languages.js').Language} language
 * @property {AbortSignal} signal
 * @property {() => import('./camera.js').Playhead & { heads: import('../stage/frame.js').FrameNode[] }} playhead
 * @property {(step: number, time?: number) => unknown} seek to the moment after a step, or to a time before the next
 *   one
 */

/** The length of a pixel in positions (see step-graph.js): at first, and the limits. */
const FIRST_ZOOM = 600;
const MIN_ZOOM = 600 / 32;
const MAX_ZOOM = 600 * 4;
/** A narrow diagram starts with less zoom, so that an election fits with its timeout. */
const MIN_FIRST_SPAN = 360_000;
/** A click this near to a mark means it, and a pointer that moves farther drags; in pixels. */
const REACH = 9;

/**
 * @param {import('./canvas.js').Target} line
 * @param {number} x
 * @param {number} y
 */
function distanceTo({ x1, y1, x2, y2 }, x, y) {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const share = Math.min(1, Math.max(0, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(x1 + share * dx - x, y1 + share * dy - y);
}

export class Diagram {
  #root;
  #host;
  #words;
  #camera;
  #svg = createSvg('svg', { class: 'stage-marks space-time', 'aria-hidden': 'true' });
  #renderer;
  #figure;
  #frame = 0;
  /** In the pixels of canvas.js; `unit` is one of them on the screen. */
  #size = { width: 0, height: 0, unit: 1 };
  #zoom = FIRST_ZOOM;
  /** @type {ReturnType<typeof drawDiagram> | undefined} */
  #picture;
  #runId = 0;
  /** A client keeps its lane, or the others would jump. @type {Set<string>} */
  #clients = new Set();
  #showsHeartbeats = false;
  /** Whether the step at the playhead is selected. Motion ends that. */
  #isLit = false;
  #sentence = '';
  /** @type {{ x: number, hasMoved: boolean } | undefined} */
  #drag;

  /**
   * @param {HTMLElement} root
   * @param {Host} host
   */
  constructor(root, host) {
    const { app, language, signal } = host;
    this.#root = root;
    this.#host = host;
    this.#words = diagramTexts(language.tag);
    this.#camera = new Camera(app.session);
    const options = { layers: LAYERS, classPrefix: 'diagram-', onCreate() {}, onChange() {} };
    this.#renderer = new SvgRenderer(this.#svg, options);
    this.#render();
    this.#figure = /** @type {HTMLElement} */ (root.querySelector('.diagram-figure'));
    watchSize(this.#figure, signal, ({ width, height }) => {
      const unit = parseFloat(getComputedStyle(this.#figure).fontSize) / TEXT;
      this.#size = { width: Math.round(width / unit), height: Math.round(height / unit), unit };
      if (!this.#picture && width > 0) this.#zoom = Math.max(FIRST_ZOOM, MIN_FIRST_SPAN / this.#size.width);
      this.update();
    });
    this.#figure.addEventListener('wheel', (event) => this.#turnWheel(event), { passive: false });
    // A click does not leave the focus here; see core/widgets/keyboard.js.
    const unlight = (/** @type {KeyboardEvent} */ { key }) => key === 'Escape' && this.deselect();
    root.ownerDocument.addEventListener('keydown', unlight, { signal });
  }

  /** Draws in the next frame, and goes on while anything moves. */
  update() {
    if (this.#frame === 0) this.#frame = requestAnimationFrame(() => this.#draw());
  }

  focus() {
    this.#figure.focus();
  }

  #draw() {
    this.#frame = 0;
    const { app, language, signal } = this.#host;
    const { width, height } = this.#size;
    if (width === 0 || signal.aborted) return;
    const camera = this.#camera;
    const playhead = this.#host.playhead();
    camera.zoom((width - (this.#picture?.gutter ?? 0)) * this.#zoom);
    if (camera.update(playhead) || playhead.isMoving) this.update();
    const { graph } = camera;
    if (!graph || !camera.isCurrent) return;
    if (this.#runId !== app.session.runId) this.#clients.clear();
    if (this.#runId !== app.session.runId || playhead.isMoving) this.#isLit = false;
    this.#runId = app.session.runId;
    for (const id of graph.clients) this.#clients.add(id);
    const step = graph.step(playhead.step);
    const causes = this.#isLit && step.number === playhead.step ? graph.causesOf(step) : undefined;
    const before = this.#picture;
    this.#picture = drawDiagram(graph, camera, {
      width,
      height,
      causes,
      showsHeartbeats: this.#showsHeartbeats,
      heads: playhead.heads,
      clients: [...this.#clients].sort(),
      tag: language.tag,
      vocabulary: app.session.vocabulary,
    });
    // The span of the camera depends on the gutter, which is known only now.
    if (this.#picture.gutter !== before?.gutter) this.update();
    this.#renderer.render(this.#picture.marks, this.#size);
    const minHeight = `${(TOP + FOOTER + MIN_LANE * (this.#clients.size + graph.lanes.size)) / TEXT}em`;
    if (this.#figure.style.minHeight !== minHeight) this.#figure.style.minHeight = minHeight;
    const sentence = causes ? this.#describe(step) : '';
    // A screen reader would never finish while time runs.
    if (!playhead.isMoving) {
      updateAttribute(this.#figure, 'aria-valuemax', String(playhead.end));
      updateAttribute(this.#figure, 'aria-valuenow', String(playhead.step));
      updateAttribute(this.#figure, 'aria-valuetext', sentence || formatTime(playhead.time));
    }
    if (sentence === this.#sentence) return;
    this.#sentence = sentence;
    this.#render();
    if (causes) this.#spread();
  }

  /** The light spreads from the selected step into the past. */
  #spread() {
    if (prefersStillness()) return;
    const from = (100 * (this.#camera.now - this.#camera.left)) / this.#camera.span;
    const frames = [from, 0].map((share) => ({ width: `${share}%`, opacity: 0.75 }));
    this.#root.querySelector('.diagram-shade')?.animate(frames, { duration: 400, easing: 'ease-out' });
  }

  /** @param {Step} step */
  #describe(step) {
    const { app, language } = this.#host;
    return describeStep(step, app.session, language);
  }

  #render() {
    const words = this.#words;
    const zoomButton = (/** @type {string} */ label, /** @type {number} */ factor) =>
      html`<button
        type="button"
        class="icon-button"
        aria-label=${label}
        title=${label}
        @click=${() => this.#zoomBy(factor)}
      >
        ${icon(factor > 1 ? 'slower' : 'faster')}
      </button>`;
    const toggle = () => {
      this.#showsHeartbeats = !this.#showsHeartbeats;
      this.update();
    };
    const sentence = this.#sentence ? withMarkup(words.selected, { step: html`<b>${this.#sentence}</b>` }) : words.hint;
    render(
      html`<div class="diagram">
        <p class="diagram-sentence">${sentence}</p>
        <div
          class="diagram-figure"
          role="slider"
          tabindex="0"
          aria-label=${words.figure}
          aria-valuemin="0"
          aria-valuenow="0"
          @keydown=${(/** @type {KeyboardEvent} */ event) => this.#handleKey(event)}
          @pointerdown=${(/** @type {PointerEvent} */ event) => this.#press(event)}
          @pointermove=${(/** @type {PointerEvent} */ event) => this.#movePointer(event)}
          @pointerup=${(/** @type {PointerEvent} */ event) => this.#release(event)}
          @pointercancel=${() => (this.#drag = undefined)}
        >
          ${this.#svg}
          <div class="diagram-shade"></div>
        </div>
        <div class="diagram-tools">
          <label><input type="checkbox" @change=${toggle} />${words.heartbeats}</label>
          ${zoomButton(words.zoomOut, 2)} ${zoomButton(words.zoomIn, 0.5)}
          <button type="button" @click=${() => this.#host.app.load(() => this.#save())}>${words.save}</button>
        </div>
      </div>`,
      this.#root,
    );
  }

  deselect() {
    this.#isLit = false;
    this.update();
  }

  /** Selects the step at the playhead. */
  light() {
    this.#isLit = true;
    this.update();
  }

  /** @param {number} step */
  async #select(step) {
    await this.#host.seek(step);
    this.light();
  }

  /**
   * @param {number} factor
   * @param {number} [share] of the width, which stays where it is
   */
  #zoomBy(factor, share) {
    const zoom = Math.min(MAX_ZOOM, Math.max(MIN_ZOOM, this.#zoom * factor));
    this.#camera.zoom((this.#camera.span * zoom) / this.#zoom, share);
    this.#zoom = zoom;
    this.update();
  }

  /** @param {number} pixels on the screen */
  #scrollBy(pixels) {
    this.#camera.left += (pixels / this.#size.unit) * this.#zoom;
    this.update();
  }

  /**
   * What is under a pointer: a position, and perhaps a step.
   *
   * @param {MouseEvent} event
   */
  #find({ clientX, clientY }) {
    const box = this.#figure.getBoundingClientRect();
    // A presenter's window shows the page smaller.
    const unit = box.width / this.#size.width;
    const x = (clientX - box.left) / unit;
    const y = (clientY - box.top) / unit;
    const { targets = [], gutter = 0, scale = 1 } = this.#picture ?? {};
    /** @type {Step | undefined} */
    let step;
    let nearest = REACH;
    // The gutter hides the targets that have scrolled behind it.
    for (const target of x < gutter ? [] : targets) {
      const distance = distanceTo(target, x, y);
      if (distance < nearest) {
        step = target.step;
        nearest = distance;
      }
    }
    return { step, position: this.#camera.left + Math.max(0, x - gutter) / scale };
  }

  /** @param {PointerEvent} event */
  #press(event) {
    if (event.button !== 0) return;
    this.#drag = { x: event.clientX, hasMoved: false };
    this.#figure.setPointerCapture(event.pointerId);
  }

  /** @param {PointerEvent} event */
  #movePointer(event) {
    const drag = this.#drag;
    if (!drag) {
      const { step } = this.#find(event);
      this.#figure.classList.toggle('has-target', step !== undefined);
      this.#figure.title = step ? this.#describe(step) : '';
    } else if (drag.hasMoved || Math.abs(event.clientX - drag.x) > REACH) {
      this.#scrollBy(drag.x - event.clientX);
      this.#drag = { x: event.clientX, hasMoved: true };
    }
  }

  /** @param {PointerEvent} event */
  #release(event) {
    const isClick = this.#drag?.hasMoved === false;
    this.#drag = undefined;
    const { graph, isCurrent } = this.#camera;
    if (!isClick || !graph || !isCurrent) return;
    const { step, position } = this.#find(event);
    if (step) return void this.#select(step.number);
    this.deselect();
    const moment = graph.momentAt(position);
    this.#host.seek(moment.step.number, moment.time > moment.step.at ? moment.time : undefined);
  }

  /**
   * Up and down stay with the page.
   *
   * @param {WheelEvent} event
   */
  #turnWheel(event) {
    const sideways = event.shiftKey ? event.deltaX || event.deltaY : event.deltaX;
    const camera = this.#camera;
    if (event.ctrlKey)
      this.#zoomBy(2 ** (event.deltaY / 200), (this.#find(event).position - camera.left) / camera.span);
    else if (Math.abs(sideways) >= Math.abs(event.deltaY)) this.#scrollBy(sideways);
    else return;
    event.preventDefault();
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const { graph } = this.#camera;
    if (!graph || event.ctrlKey || event.altKey || event.metaKey) return;
    const { step, end } = this.#host.playhead();
    const shown = graph.steps.filter(({ isQuiet }) => !isQuiet || this.#showsHeartbeats).map(({ number }) => number);
    // Among heartbeats, the keys go to the end of what has been read, and on from there.
    /** @type {Record<string, () => unknown>} */
    const actions = {
      ArrowRight: () => this.#select(shown.find((each) => each > step) ?? graph.last.number),
      ArrowLeft: () => this.#select(shown.filter((each) => each < step).at(-1) ?? Math.max(0, graph.first.number - 1)),
      ArrowUp: () => this.#select(graph.step(step).arrow?.start.number ?? step),
      Home: () => this.#select(0),
      End: () => this.#select(end),
      Enter: () => (this.#isLit ? this.deselect() : this.#select(step)),
      '+': () => this.#zoomBy(0.5),
      '-': () => this.#zoomBy(2),
    };
    if (!Object.hasOwn(actions, event.key)) return;
    event.preventDefault();
    actions[event.key]();
  }

  async #save() {
    const [{ diagramFile }, { default: css }] = await Promise.all([
      import('./diagram-file.js'),
      import('./styles/diagram-file.css?text'),
    ]);
    const caption = this.#sentence && this.#words.selected({ step: this.#sentence });
    const options = { title: this.#words.title, caption, css };
    saveFile('space-time.svg', diagramFile(this.#picture?.marks ?? [], this.#size, options));
  }
}
