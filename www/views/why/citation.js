// A section of a paper, as a link if the paper is online.

import { html, nothing } from 'lit-html';
import { citationTexts } from './texts/citation.js';

const PAPERS = [{ prefix: 'Raft §', url: 'https://raft.github.io/raft.pdf' }];

/** @param {string} section for example `Raft §5.2` */
export const paperUrl = (section) => PAPERS.find(({ prefix }) => section.startsWith(prefix))?.url;

/**
 * @param {string} section may be empty
 * @param {import('../../core/texts/languages.js').Language} language
 */
export function citation(section, { tag, translate }) {
  if (section === '') return nothing;
  const label = translate(section, 'citation');
  const url = paperUrl(section);
  const link = html`<a href=${url} target="_blank" rel="noopener" title=${citationTexts(tag).opensPaper}>${label}</a>`;
  return html`<cite>${url ? link : label}</cite>`;
}
