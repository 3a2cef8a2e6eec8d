// Writes the pages Stories and Teach in each language.
import { mkdir, writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { galleryPage } from './gallery-page.mjs';
import { LANGUAGES } from '../shared/languages.mjs';
import { footer, openEdition } from './overview-parts.mjs';
import { withPreview } from '../shared/preview-tags.mjs';
import { withSearch } from '../shared/search-field.mjs';
import { placesIn } from '../shared/site-header.mjs';
import { sitePage } from '../shared/site-page.mjs';
import { teachPage } from './teach-page.mjs';

const MAKERS = { stories: galleryPage, teach: teachPage };

/** `folder` is such as `stories/`. */
export const OVERVIEW_PAGES = LANGUAGES.flatMap((tag) =>
  /** @type {(keyof typeof MAKERS)[]} */ (Object.keys(MAKERS)).map((place) => ({
    tag,
    place,
    folder: placesIn(tag)[place],
  })),
);

/**
 * @param {import('./overview-parts.mjs').Sources} sources
 * @param {string} to the built folder
 */
export async function writeOverviewPages(sources, to) {
  for (const { tag, place, folder } of OVERVIEW_PAGES) {
    const root = `${posix.relative(folder, '.')}/`;
    const edition = await openEdition(sources, tag, root);
    const { description, scripts, content } = await MAKERS[place](edition);
    const html = sitePage(
      withSearch({
        ...{ root, tag, place, description },
        title: edition.names[place],
        styles: ['picture.css', 'overview.css'],
        scripts: ['footer.js', ...scripts],
        body: `<div class="overview"><main id="content" tabindex="-1">${content}</main>\n${footer(edition, place)}</div>`,
      }),
    );
    await mkdir(join(to, folder), { recursive: true });
    await writeFile(join(to, folder, 'index.html'), withPreview(html));
  }
}
