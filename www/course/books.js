// The languages of the lessons. Of their scripts, only that of the page for practice loads them all.

import { texts as de } from './texts/de/book.js';
import { texts as en } from './texts/en/book.js';

/** @type {Record<string, typeof en>} */
export const books = { en, de };
