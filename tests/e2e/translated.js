// For browser tests that rely on a translation. www/test/translated.js explains why they can be skipped.

import { test } from '@playwright/test';
import { reasonToSkip } from '../../www/test/translated.js';

export { CAPTIONS, isTranslated } from '../../www/test/translated.js';

/** Skips the rest of the running test if one of these catalogs has a missing or stale message in this language. */
export function skipUnlessTranslated(tag, ...catalogs) {
  const reason = reasonToSkip(tag, ...catalogs);
  test.skip(reason !== undefined, reason);
}
