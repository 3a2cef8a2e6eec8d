// The dialog "Branches": the branches of a run as a tree, and the comparison of two of them. Time is paused meanwhile.

import { html, nothing, render } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { repeat } from 'lit-html/directives/repeat.js';
import {
  branchTitles,
  buildBranchTree,
  describeBranch,
  describeSharedEvents,
  firstDifferentSteps,
} from './branch-tree.js';
import { formatMoment } from '../model/format.js';
import { localName, rewordValue } from '../model/names.js';
import { roleName } from '../model/protocol-words.js';
import { displayName } from '../model/selectors.js';
import { localVocabulary } from '../model/vocabulary.js';
import { withMarkup } from '../texts/with-markup.js';
import { withCode } from '../widgets/code.js';
import { openDialog } from '../widgets/dialog.js';
import { branchTexts } from './texts/branches.js';

/** @typedef {import('../session/app.js').App} App */
/** @typedef {import('../model/types.js').BranchCard} BranchCard */
/** @typedef {import('../model/types.js').Difference} Difference */
/** @typedef {import('./branch-tree.js').BranchNode} BranchNode */

/**
 * @param {HTMLElement} host
 * @param {App} app
 */
export function openBranches(host, app) {
  const { clock } = app.player;
  const wasPlaying = clock.isPlaying;
  clock.isPlaying = false;
  app.clearFeedback('branches');
  const body = openDialog(host, branchTexts(app.language.tag).title, 'branches', () => {
    unsubscribe();
    clock.isPlaying ||= wasPlaying;
    app.setFeedback('branches');
    dialog.finishDeleting();
  });
  const dialog = new BranchesDialog(body, app);
  const unsubscribe = app.subscribe(() => dialog.render());
  dialog.render();
  app.update();
}

class BranchesDialog {
  #body;
  #app;
  #texts;
  /** The branch that is being renamed. @type {number | undefined} */
  #renaming;
  /** The branches that the user has deleted. They stay until the dialog closes, for Undo. @type {Set<number>} */
  #deleted = new Set();
  /** The result of the last action. */
  #note = '';
  /** The ids of the compared branches. @type {[left?: number, right?: number]} */
  #compared = [];
  /** The last comparison, because it is expensive. @type {{ key: string, difference?: Difference }} */
  #comparison = { key: '' };

  /**
   * @param {HTMLElement} body
   * @param {App} app
   */
  constructor(body, app) {
    this.#body = body;
    this.#app = app;
    this.#texts = branchTexts(app.language.tag);
    // Esc leaves the field first, then the dialog.
    body.closest('dialog')?.addEventListener('cancel', (event) => {
      if (this.#renaming === undefined) return;
      event.preventDefault();
      this.#stopRenaming();
    });
  }

  finishDeleting() {
    for (const id of this.#deleted) this.#app.session.deleteBranch(id);
  }

  render() {
    const { session, player } = this.#app;
    // An action may have changed only a compared cluster.
    const branches = session.branches().map((branch) => {
      const beside = player.comparison?.countActionsBeside(branch.id) ?? 0;
      return { ...branch, manual_steps: branch.manual_steps + beside };
    });
    const kept = branches.filter(({ id }) => !this.#deleted.has(id));
    const titles = branchTitles(branches, this.#app.language);
    const longest = Math.max(1, ...branches.map(({ end }) => end));
    render(
      html`<p class="muted">${this.#texts.introduction}</p>
        <div class="branch-tree">${this.#tree(buildBranchTree(branches), titles, longest)}</div>
        <p class="note" role="status" tabindex="-1">${this.#note}</p>
        <p class="error" role="alert">${withCode(this.#app.feedback('branches'))}</p>
        ${kept.length > 1 ? this.#comparisonForm(kept, titles) : nothing}`,
      this.#body,
    );
  }

  /**
   * @param {BranchNode[]} nodes
   * @param {Map<number, string>} titles
   * @param {number} longest
   * @returns {unknown}
   */
  #tree(nodes, titles, longest) {
    return html`<ul>
      ${repeat(
        nodes,
        ({ branch }) => branch.id,
        ({ branch, children }) =>
          html`<li>
            ${this.#row(branch, titles.get(branch.id) ?? branch.name, longest)}
            ${children.length > 0 ? this.#tree(children, titles, longest) : nothing}
          </li>`,
      )}
    </ul>`;
  }

  /**
   * @param {BranchCard} branch
   * @param {string} title
   * @param {number} longest
   */
  #row(branch, title, longest) {
    const { id, current: isShown, fork, end } = branch;
    if (this.#deleted.has(id)) return this.#deletedRow(id, title);
    const width = (/** @type {number} */ time) => `width: ${((time / longest) * 100).toFixed(1)}%`;
    const showError = isShown ? this.#texts.alreadyShown({ title }) : undefined;
    const deleteError = isShown ? this.#texts.cannotDelete({ title }) : undefined;
    return html`<div class="branch ${isShown ? 'current' : ''}" aria-current=${isShown ? 'true' : nothing}>
      <div class="description">
        ${id === this.#renaming ? this.#renameForm(branch) : html`<b>${title}</b>`}
        ${isShown ? html`<span class="badge">${this.#texts.shown}</span>` : nothing}
        <span class="muted">${describeBranch(branch, this.#app.language.tag)}</span>
        <span class="duration" aria-hidden="true"
          ><span .style=${width(fork)}></span><span class="own" .style=${width(end - fork)}></span
        ></span>
      </div>
      <div class="branch-actions" role="group" aria-label=${title}>
        ${this.#button('Show', title, id, showError, () => this.#show(id, title))}
        ${this.#button('Rename', title, id, undefined, () => this.#startRenaming(id))}
        ${this.#button('Delete', title, id, deleteError, () => this.#delete(id))}
      </div>
    </div>`;
  }

  /**
   * @param {number} id
   * @param {string} title
   */
  #deletedRow(id, title) {
    return html`<div class="branch">
      <div class="description"><span class="muted">${this.#texts.deleted({ title })}</span></div>
      <div class="branch-actions">${this.#button('Undo', title, id, undefined, () => this.#undoDelete(id))}</div>
    </div>`;
  }

  /**
   * A button that is not possible now can still have the focus, and then says why.
   *
   * @param {'Show' | 'Rename' | 'Delete' | 'Undo'} kind
   * @param {string} title
   * @param {number} id
   * @param {string | undefined} error
   * @param {() => void} action
   */
  #button(kind, title, id, error, action) {
    const words = this.#texts.actions[kind];
    const name = words.name({ title });
    return html`<button
      type="button"
      data-action="${kind} ${id}"
      aria-label=${error ? this.#texts.disabledAction({ name, reason: error }) : name}
      title=${error ?? nothing}
      aria-disabled=${error ? 'true' : nothing}
      @click=${() => (error ? this.#showNote(error) : action())}
    >
      ${words.label}
    </button>`;
  }

  /** @param {BranchCard} branch */
  #renameForm({ id, name }) {
    const submit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const data = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
      if (!this.#app.renameBranch(id, String(data.get('name') ?? '').trim())) return;
      this.#note = '';
      this.#stopRenaming();
    };
    return html`<form class="rename-form" @submit=${submit}>
      <input name="name" size="34" autocomplete="off" aria-label=${this.#texts.nameField} .value=${name} />
      <button type="submit">${this.#texts.save}</button>
    </form>`;
  }

  /** @param {number} id */
  #startRenaming(id) {
    this.#renaming = id;
    this.#showNote('');
    const field = /** @type {HTMLInputElement | null} */ (this.#body.querySelector('.rename-form input'));
    field?.focus();
    field?.select();
  }

  #stopRenaming() {
    const action = `Rename ${this.#renaming}`;
    this.#renaming = undefined;
    this.render();
    this.#focus(action);
  }

  /** @param {string} action of a button */
  #focus(action) {
    /** @type {HTMLElement | null} */ (this.#body.querySelector(`[data-action="${action}"]`))?.focus();
  }

  /**
   * @param {number} id
   * @param {string} title
   */
  #show(id, title) {
    if (this.#app.switchBranch(id)) this.#showNote(this.#texts.nowShown({ title }));
  }

  /** @param {number} id */
  #delete(id) {
    this.#deleted.add(id);
    this.#showNote('');
    this.#focus(`Undo ${id}`);
  }

  /** @param {number} id */
  #undoDelete(id) {
    this.#deleted.delete(id);
    this.#showNote('');
    this.#focus(`Delete ${id}`);
  }

  /** @param {string} note */
  #showNote(note) {
    this.#note = note;
    this.#app.clearFeedback('branches');
    this.render();
  }

  /**
   * @param {BranchCard[]} branches
   * @param {Map<number, string>} titles
   */
  #comparisonForm(branches, titles) {
    const [left, right] = this.#chooseBranches(branches);
    const select = (/** @type {0 | 1} */ side, /** @type {number} */ chosen, /** @type {string} */ label) => {
      const change = (/** @type {Event} */ event) => {
        this.#compared[side] = Number(/** @type {HTMLSelectElement} */ (event.currentTarget).value);
        this.#showNote('');
      };
      return html`<label
        >${label}
        <select @change=${change}>
          ${branches.map(
            ({ id }) => html`<option value=${id} .selected=${live(id === chosen)}>${titles.get(id)}</option>`,
          )}
        </select></label
      >`;
    };
    const [leftTitle, rightTitle] = [left, right].map((id) => titles.get(id) ?? '');
    const texts = this.#texts.compare;
    return html`<div class="row comparison-form" role="group" aria-label=${texts.title}>
        ${select(0, left, texts.left)} ${select(1, right, texts.right)}
      </div>
      <div class="difference" aria-live="polite">
        ${
          left === right
            ? html`<p>${texts.same}</p>`
            : differenceTemplate(this.#compare(branches, left, right), leftTitle, rightTitle, this.#app)
        }
      </div>`;
  }

  /**
   * The user's choice, else the branch that is shown and its parent.
   *
   * @param {BranchCard[]} branches
   * @returns {[left: number, right: number]}
   */
  #chooseBranches(branches) {
    const find = (/** @type {number | undefined} */ id) => branches.find((branch) => branch.id === id);
    const left = find(this.#compared[0]) ?? branches.find(({ current }) => current) ?? branches[0];
    const others = branches.filter((branch) => branch !== left);
    const child = others.find(({ parent }) => parent === left.id);
    const right = find(this.#compared[1]) ?? find(left.parent) ?? child ?? others[0];
    // The comparison stays when another branch is shown.
    this.#compared = [left.id, right.id];
    return [left.id, right.id];
  }

  /**
   * @param {BranchCard[]} branches
   * @param {number} left
   * @param {number} right
   */
  #compare(branches, left, right) {
    const lengths = branches.filter(({ id }) => id === left || id === right).map(({ end_steps: steps }) => steps);
    const key = [left, right, ...lengths].join(' ');
    if (this.#comparison.key !== key) {
      this.#comparison = { key, difference: this.#app.session.compareBranches(left, right) };
    }
    return this.#comparison.difference;
  }
}

/**
 * @param {Difference | undefined} difference
 * @param {string} leftTitle
 * @param {string} rightTitle
 * @param {App} app
 */
function differenceTemplate(difference, leftTitle, rightTitle, app) {
  const { tag } = app.language;
  const { compare, table } = branchTexts(tag);
  if (!difference) return html`<p>${compare.impossible}</p>`;
  const [first, second] = firstDifferentSteps(difference, leftTitle, rightTitle).map(
    ({ title, at, step, by_hand: isByUser }) =>
      withMarkup(compare.step, { step: html`<code>${step}</code>` }, { title, time: formatMoment(at), isByUser }),
  );
  const event = second ? compare.eventOnBoth : compare.event;
  const nodes = difference.differences;
  return html`<p>
      ${describeSharedEvents(difference, leftTitle, rightTitle, tag)}
      ${first ? withMarkup(event, { first, second }, { number: difference.number }) : nothing}
    </p>
    ${
      nodes.length > 0
        ? html`<div class="scroll" tabindex="0" role="group" aria-label=${table.title}>
            <table class="plain">
              <caption>
                ${table.caption}
              </caption>
              <thead>
                <tr>
                  ${[table.server, table.what, leftTitle, rightTitle].map((head) => html`<th scope="col">${head}</th>`)}
                </tr>
              </thead>
              <tbody>
                ${nodes.map((each) => differenceRow(each, app))}
              </tbody>
            </table>
          </div>`
        : nothing
    }`;
}

/**
 * @param {Difference['differences'][number]} difference
 * @param {App} app
 */
function differenceRow({ node, what, left, right }, { session: { view, vocabulary }, language: { tag } }) {
  /** @type {Record<'names' | 'values', Record<string, string | undefined>>} */
  const { names, values } = branchTexts(tag).table;
  const word = /** @type {const} */ (['epoch', 'committed', 'applied']).find((name) => vocabulary[name] === what);
  const textOf = (/** @type {string} */ value) =>
    what === 'role' ? roleName(value, tag) : (values[value] ?? rewordValue(value));
  return html`<tr>
    <th scope="row">${localName(displayName(view, node), tag)}</th>
    <td>${word ? localVocabulary(vocabulary, tag)[word] : (names[what] ?? what)}</td>
    <td>${textOf(left)}</td>
    <td>${textOf(right)}</td>
  </tr>`;
}
