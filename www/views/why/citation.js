// A section of a paper, as a link if the paper is online.

import { html, nothing } from 'lit-html';

const PAPERS = [{ prefix: 'Raft §', url: 'https://raft.github.io/raft.pdf' }];

/** @param {string} section for example `Raft §5.2` */
export const paperUrl = (section) => PAPERS.find(({ prefix }) => section.startsWith(prefix))?.url;

/** @param {string} section may be empty */
export function citation(section) {
  if (section === '') return nothing;
  const url = paperUrl(section);
  const link = html`<a href=${url} target="_blank" rel="noopener" title="Opens the paper in a new tab">${section}</a>`;
  return html`<cite>${url ? link : section}</cite>`;
}
