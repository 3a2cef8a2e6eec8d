// The dialog "Embed": this moment as an element, as a frame, and as a picture.

import { html, nothing, render } from 'lit-html';
import { oneLine } from '../model/control-characters.js';
import { errorMessage } from '../model/errors.js';
import { FORMATS } from '../model/formats.js';
import { inlineElement } from '../model/inline-element.js';
import { WITHOUT_MOMENT, editScenario } from '../session/edit-scenario.js';
import { exportSvg, toPng } from '../../views/stage/export.js';
import { pictureFile } from '../../views/stage/picture-file.js';
import css from '../styles/picture-file.css?text';
import { copyText } from '../widgets/clipboard.js';
import { openDialog } from '../widgets/dialog.js';
import { saveFile } from '../widgets/save-file.js';
import { embedTexts } from './texts/embed.js';

/** @import { Language } from '../texts/languages.js' */

/**
 * The scene on screen.
 *
 * @typedef {object} Moment
 * @property {string} [story] the name of a shipped scenario, if the user has changed nothing
 * @property {string} scene its ID
 * @property {string} text the run as a scenario file
 * @property {string} [sceneInText] where the figure must go, if `text` opens at its start
 * @property {boolean} hasQuestions whether its script asks any
 * @property {import('../../views/stage/picture-file.js').Story} recording that ends with this scene
 * @property {import('../../views/stage/verdicts.js').Hidden} hidden
 */

/**
 * The address of a file next to this page.
 *
 * @param {string} name
 */
const fileUrl = (name) => new URL(name, location.href.replace(/[?#].*/, '')).href;

/**
 * The run as an inline scenario. A story that the user hasn't changed names its scene instead of a moment, so that the
 * snippet's author can choose another.
 *
 * @param {import('../session/session.js').Session} session
 * @param {{ id: string, number: number, isScripted: boolean, current?: { sentence: string } }} [scenes] if the stage is
 *   at the end of one
 * @returns {Pick<Moment, 'text' | 'sceneInText'>}
 */
export function ownScenario(session, scenes) {
  const text = session.script();
  const scripted = scenes?.isScripted ? session.outline.scenes[scenes.number - 1] : undefined;
  if (!scripted || scripted.sentence !== scenes?.current?.sentence) return { text };
  return { text: editScenario(session.wasm, text, WITHOUT_MOMENT), sceneInText: scenes.id };
}

/**
 * A snippet names a translation, so that it shows what its author saw. An English one follows the page around it.
 *
 * @param {Partial<Moment> & { text: string }} moment
 * @param {string} tag of a language
 */
export function elementSnippet({ story, scene, text, sceneInText, hasQuestions }, tag) {
  const lang = tag === 'en' ? undefined : tag;
  const script = `<script type="module" src="${fileUrl('raft-playground.js')}"></script>`;
  const element = story
    ? `<raft-playground scenario="${story}" scene="${scene}"${lang ? ` lang="${lang}"` : ''}></raft-playground>`
    : inlineElement(text, { scene: sceneInText, hasQuestions, lang });
  return `${script}\n${element}`;
}

/**
 * @param {Moment} moment
 * @param {string} tag of a language
 */
function frameSnippet({ story, scene }, tag) {
  const language = tag === 'en' ? '' : `&amp;lang=${tag}`;
  const url = `${fileUrl('frame.html')}?format=${FORMATS.link}&amp;scenario=${story}&amp;scene=${scene}${language}`;
  return `<iframe src="${url}" title="Raft Playground" width="800" height="450" style="border: 0"></iframe>`;
}

/**
 * @param {string} sentence
 * @param {string} file
 */
const markdown = (sentence, file) => `![${oneLine(sentence).replace(/[[\]\\<`]/g, '\\$&')}](${file})`;

/**
 * One way to show the moment elsewhere.
 *
 * @typedef {object} Way
 * @property {string} name
 * @property {string} use where it fits
 * @property {string} text what the author writes
 * @property {string} [file]
 * @property {() => string | Promise<Blob>} [draw] the content of the file
 */

/**
 * @param {HTMLElement | undefined} stage
 * @param {Moment} moment
 * @param {Language} language
 * @returns {Way[]}
 */
function listWays(stage, moment, language) {
  const words = embedTexts(language.tag).ways;
  const { story = 'raft', scene, recording, hidden } = moment;
  const { sentence = '', event } = recording.scenes.at(-1) ?? {};
  const picture = (/** @type {string} */ file) => ({ file, text: markdown(language.translate(sentence, event), file) });
  const root = /** @type {HTMLElement} */ (stage);
  /** @type {Way[]} */
  const ways = [{ ...words.element, text: elementSnippet(moment, language.tag) }];
  if (moment.story) {
    ways.push({ ...words.frame, text: frameSnippet(moment, language.tag) });
  }
  if (!stage) return ways;
  return [
    ...ways,
    {
      ...words.animated,
      ...picture(`${story}-${scene}-animated.svg`),
      draw: () => pictureFile(recording, recording.scenes.length, { css, isAnimated: true, hidden, language }),
    },
    {
      ...words.svg,
      ...picture(`${story}-${scene}.svg`),
      draw: () => exportSvg(root).text,
    },
    {
      ...words.png,
      ...picture(`${story}-${scene}.png`),
      draw: () => toPng(exportSvg(root)),
    },
  ];
}

/**
 * @param {HTMLElement} host
 * @param {HTMLElement | undefined} stage the visible stage
 * @param {Moment} moment
 * @param {Language} language
 */
export function openEmbed(host, stage, moment, language) {
  const texts = embedTexts(language.tag);
  const body = openDialog(host, texts.title, 'embed');
  const ways = listWays(stage, moment, language);
  /** What the last button has done. @type {{ way?: Way, result?: string }} */
  let done = {};
  const run = (/** @type {Way} */ way, /** @type {() => Promise<string>} */ action) => async () => {
    done = { way, result: await action().catch(errorMessage) };
    draw();
  };
  const save = async (/** @type {Way} */ { file = '', draw: drawFile }) => {
    saveFile(file, (await drawFile?.()) ?? '');
    return texts.saved({ file });
  };
  const section = (/** @type {Way} */ way) => {
    const { name, use, text, file } = way;
    const copy = () => copyText(text, body.querySelectorAll('textarea')[ways.indexOf(way)], language.texts.clipboard);
    return html`<section>
      <h3>${name}</h3>
      <p>${use}</p>
      <textarea
        rows=${Math.min(text.split('\n').length, 4)}
        readonly
        wrap="off"
        spellcheck="false"
        aria-label=${name}
        .value=${text}
      ></textarea>
      <button type="button" aria-label=${texts.copyWay({ name })} @click=${run(way, copy)}>${texts.copy}</button>
      ${
        file
          ? html`<button
              type="button"
              aria-label=${texts.saveWay({ name })}
              title=${file}
              @click=${run(way, () => save(way))}
            >
              ${texts.save}
            </button>`
          : nothing
      }
      <p role="status">${done.way === way ? done.result : ''}</p>
    </section>`;
  };
  const draw = () => render(html`${ways.map(section)} ${stage ? nothing : html`<p>${texts.noStage}</p>`}`, body);
  draw();
}
