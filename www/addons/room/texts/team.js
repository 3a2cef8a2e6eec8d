// The words with which teams play the nodes in a room, by the tag of a language.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './en/team.js';

/** @typedef {typeof texts} TeamTexts */

export const teamTexts = translated(texts, (tag) => import(`./${tag}/team.js`));
