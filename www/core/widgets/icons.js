// The icons on buttons. Screen readers ignore them, so each button also needs a name.

import { html, svg } from 'lit-html';

const shapes = {
  slower: svg`<path d="M3 7h10v2H3z" />`,
  faster: svg`<path d="M7 3h2v4h4v2H9v4H7V9H3V7h4z" />`,
  first: svg`<path d="M13 3 6.5 8l6.5 5zM5 3H2.5v10H5z" />`,
  lower: svg`<path d="M11 3 4.5 8 11 13z" />`,
  higher: svg`<path d="m5 3 6.5 5L5 13z" />`,
  last: svg`<path d="m3 3 6.5 5L3 13zM11 3h2.5v10H11z" />`,
  leader: svg`<path d="M2 12.5h12V14H2zM2 11 1 4l4 3 3-5 3 5 4-3-1 7z" />`,
  undo: svg`<path d="M6.5 2 1.5 6.5l5 4.5V8H10a2.75 2.75 0 0 1 0 5.5H5V15h5a5 5 0 0 0 0-9H6.5z" />`,
  redo: svg`<path d="M9.5 2l5 4.5-5 4.5V8H6a2.75 2.75 0 0 0 0 5.5h5V15H6a5 5 0 0 1 0-9h3.5z" />`,
  close: svg`<path d="m3.5 2.5 4.5 4.5 4.5-4.5 1 1L9 8l4.5 4.5-1 1L8 9l-4.5 4.5-1-1L7 8 2.5 3.5z" />`,
};

/** @param {keyof typeof shapes} name */
export const icon = (name) =>
  html`<svg class="icon" viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" focusable="false">
    ${shapes[name]}
  </svg>`;
