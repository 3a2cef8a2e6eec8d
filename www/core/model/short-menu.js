// The menu of a node on a stage, where a long list would cover the cluster.

import { actionTexts } from './texts/actions.js';

/** @typedef {import('./thing-actions.js').Action} Action */

/**
 * Leaves out what is not possible, and moves the entries for single links into a second menu.
 *
 * @param {Action[]} actions
 * @param {string} [tag] of a language
 * @returns {Action[]}
 */
export function shortenMenu(actions, tag = 'en') {
  const own = actions.filter(({ disabledReason, isAboutLink }) => !disabledReason && !isAboutLink);
  const submenu = actions.filter(({ isAboutLink }) => isAboutLink);
  if (submenu.length === 0) return own;
  return [...own, { label: actionTexts(tag).node.links, submenu }];
}
