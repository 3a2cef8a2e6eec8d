// What all pages of a room say, by the tag of a language.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './en/room.js';

const textsIn = translated(texts, (tag) => import(`./${tag}/room.js`));

/** @param {string} [tag] by default that of the page */
export const roomTexts = (tag = document.documentElement.lang) => textsIn(tag);
