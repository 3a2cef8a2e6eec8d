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
import { rewordValue } from '../model/names.js';
import { displayName } from '../model/selectors.js';
import { withCode } from '../widgets/code.js';
import { openDialog } from '../widgets/dialog.js';

/** @typedef {import('../session/app.js').App} App */
/** @typedef {import('../model/types.js').View} View */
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
  const body = openDialog(host, 'Branches of this run', 'branches', () => {
    unsubscribe();
    clock.isPlaying ||= wasPlaying;
    app.setFeedback('branches');
  });
  const dialog = new BranchesDialog(body, app);
  const unsubscribe = app.subscribe(() => dialog.render());
  dialog.render();
  app.update();
}

class BranchesDialog {
  #body;
  #app;
  /** The branch that is being renamed. @type {number | undefined} */
  #renaming;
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
    // Esc leaves the field first, then the dialog.
    body.closest('dialog')?.addEventListener('cancel', (event) => {
      if (this.#renaming === undefined) return;
      event.preventDefault();
      this.#stopRenaming();
    });
  }

  render() {
    const branches = this.#app.session.branches();
    const titles = branchTitles(branches);
    const longest = Math.max(1, ...branches.map(({ end }) => end));
    render(
      html`<p class="muted">A change in the past starts a new branch. The original run is kept.</p>
        <div class="branch-tree">${this.#tree(buildBranchTree(branches), titles, longest)}</div>
        <p class="note" role="status" tabindex="-1">${this.#note}</p>
        <p class="error" role="alert">${withCode(this.#app.feedback('branches'))}</p>
        ${branches.length > 1 ? this.#comparisonForm(branches, titles) : nothing}`,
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
    const width = (/** @type {number} */ time) => `width: ${((time / longest) * 100).toFixed(1)}%`;
    const showError = isShown ? `“${title}” is already shown.` : undefined;
    const deleteError = isShown
      ? `“${title}” is the current branch. Switch to another branch before you delete it.`
      : undefined;
    return html`<div class="branch ${isShown ? 'current' : ''}" aria-current=${isShown ? 'true' : nothing}>
      <div class="description">
        ${id === this.#renaming ? this.#renameForm(branch) : html`<b>${title}</b>`}
        ${isShown ? html`<span class="badge">shown</span>` : nothing}
        <span class="muted">${describeBranch(branch)}</span>
        <span class="duration" aria-hidden="true"
          ><span .style=${width(fork)}></span><span class="own" .style=${width(end - fork)}></span
        ></span>
      </div>
      <div class="branch-actions" role="group" aria-label=${title}>
        ${this.#button('Show', title, id, showError, () => this.#show(id, title))}
        ${this.#button('Rename', title, id, undefined, () => this.#startRenaming(id))}
        ${this.#button('Delete', title, id, deleteError, () => this.#delete(id, title))}
      </div>
    </div>`;
  }

  /**
   * A button that is not possible now can still have the focus, and then says why.
   *
   * @param {'Show' | 'Rename' | 'Delete'} label
   * @param {string} title
   * @param {number} id
   * @param {string | undefined} error
   * @param {() => void} action
   */
  #button(label, title, id, error, action) {
    return html`<button
      type="button"
      data-action="${label} ${id}"
      aria-label="${label} ${title}${error ? `: ${error}` : ''}"
      title=${error ?? nothing}
      aria-disabled=${error ? 'true' : nothing}
      @click=${() => (error ? this.#showNote(error) : action())}
    >
      ${label}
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
      <input name="name" size="34" autocomplete="off" aria-label="Name of the branch" .value=${name} />
      <button type="submit">Save</button>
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
    const button = `[data-action="Rename ${this.#renaming}"]`;
    this.#renaming = undefined;
    this.render();
    /** @type {HTMLElement | null} */ (this.#body.querySelector(button))?.focus();
  }

  /**
   * @param {number} id
   * @param {string} title
   */
  #show(id, title) {
    if (this.#app.switchBranch(id)) this.#showNote(`“${title}” is shown now.`);
  }

  /**
   * @param {number} id
   * @param {string} title
   */
  #delete(id, title) {
    if (!this.#app.deleteBranch(id)) return;
    this.#showNote(`“${title}” is deleted.`);
    // The button that had the focus is gone.
    /** @type {HTMLElement | null} */ (this.#body.querySelector('.note'))?.focus();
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
    const { view } = this.#app.session;
    return html`<div class="row comparison-form" role="group" aria-label="Compare two branches">
        ${select(0, left, 'Compare')} ${select(1, right, 'with')}
      </div>
      <div class="difference" aria-live="polite">
        ${
          left === right
            ? html`<p>Choose two different branches.</p>`
            : differenceTemplate(this.#compare(branches, left, right), leftTitle, rightTitle, view)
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
 * @param {View} view
 */
function differenceTemplate(difference, leftTitle, rightTitle, view) {
  if (!difference) return html`<p>These branches cannot be compared.</p>`;
  const steps = firstDifferentSteps(difference, leftTitle, rightTitle);
  const stepTemplates = steps.map(
    ({ title, at, step, by_hand: isByUser }, i) =>
      html`${i > 0 ? '; ' : ''}on “${title}” at ${formatMoment(at)} <code>${step}</code>${isByUser ? ' (by you)' : ''}`,
  );
  const nodes = difference.differences;
  return html`<p>
      ${describeSharedEvents(difference, leftTitle, rightTitle)}
      ${steps.length > 0 ? html`Event ${difference.number.toLocaleString('en')}: ${stepTemplates}.` : nothing}
    </p>
    ${
      nodes.length > 0
        ? html`<div class="scroll" tabindex="0" role="group" aria-label="What differs">
            <table class="plain">
              <caption>
                Differences just after that event
              </caption>
              <thead>
                <tr>
                  ${['server', 'what', leftTitle, rightTitle].map((head) => html`<th scope="col">${head}</th>`)}
                </tr>
              </thead>
              <tbody>
                ${nodes.map(
                  ({ node, what, left, right }) =>
                    html`<tr>
                      <th scope="row">${displayName(view, node)}</th>
                      <td>${what}</td>
                      <td>${rewordValue(left)}</td>
                      <td>${rewordValue(right)}</td>
                    </tr>`,
                )}
              </tbody>
            </table>
          </div>`
        : nothing
    }`;
}
