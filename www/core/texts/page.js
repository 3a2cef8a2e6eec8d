// The words around the stage of the page, a lecture and a room, by the tag of a language.

import { translated } from './languages.js';
import { texts } from './en/page.js';

export const pageTexts = translated(texts, (tag) => import(`./${tag}/page.js`));
