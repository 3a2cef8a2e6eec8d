// A section of a paper, as a link if the paper is online.

import { html, nothing } from 'lit-html';
import { joinItems } from '../../core/model/punctuation.js';
import { citationTexts } from './texts/citation.js';

const PAPERS = [{ prefix: 'Raft §', url: 'https://raft.github.io/raft.pdf' }];

/** @param {string} section for example `Raft §5.2` */
export const paperUrl = (section) => PAPERS.find(({ prefix }) => section.startsWith(prefix))?.url;

/**
 * @param {string} section for example `Raft §5.4.2, Figure 8`
 * @param {string} tag of a language
 */
export function sectionLabel(section, tag) {
  const texts = citationTexts(tag);
  return joinItems(section.split(', '), tag)
    .replace(/\bFigure (\d+)/g, (_, number) => texts.figure({ number }))
    .replace('dissertation', texts.dissertation)
    .replace('Herlihy and Wing 1990', texts.herlihyAndWing)
    .replace('any protocol', texts.anyProtocol)
    .replace('state machine safety', texts.stateMachineSafety)
    .replace('election safety', texts.electionSafety);
}

/**
 * @param {string} section may be empty
 * @param {string} [tag] of a language
 */
export function citation(section, tag = 'en') {
  if (section === '') return nothing;
  const label = sectionLabel(section, tag);
  const url = paperUrl(section);
  const link = html`<a href=${url} target="_blank" rel="noopener" title=${citationTexts(tag).opensPaper}>${label}</a>`;
  return html`<cite>${url ? link : label}</cite>`;
}
