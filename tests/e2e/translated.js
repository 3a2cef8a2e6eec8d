// For browser tests that rely on a translation. www/test/translated.js explains why they can be skipped.

import { test } from '@playwright/test';
import { isLessonCurrent } from '../../tools/lessons/lesson-translations.mjs';
import { reasonToSkip } from '../../www/test/translated.js';

export { CAPTIONS, isTranslated } from '../../www/test/translated.js';

/** Skips the rest of the running test if one of these catalogs has a missing or stale message in this language. */
export function skipUnlessTranslated(tag, ...catalogs) {
  const reason = reasonToSkip(tag, ...catalogs);
  test.skip(reason !== undefined, reason);
}

/** Skips the rest of the running test if readers of this language get this lesson in English. */
export async function skipUnlessLessonTranslated(tag, lesson) {
  test.skip(!(await isLessonCurrent(tag, lesson)), `the lesson "${lesson}" is missing or stale in ${tag}`);
}
