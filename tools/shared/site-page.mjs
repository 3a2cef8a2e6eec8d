// The skeleton of every static page of the site: policy, icon, title and header.
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { addPolicy } from './csp.mjs';
import { headerTranslations, siteHeader } from './site-header.mjs';

const ICON =
  "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Cg fill='%231f70ea'%3E%3Ccircle cx='8' cy='3.4' r='2.8'/%3E%3Ccircle cx='3' cy='12' r='2.8'/%3E%3Ccircle cx='13' cy='12' r='2.8'/%3E%3C/g%3E%3C/svg%3E";

/** Their pages are built once for each language, and www/site/pages/page-language.js leads to the right one. */
const TRANSLATED_PLACES = ['learn', 'stories', 'teach'];

/**
 * Files are named from the root of the site. Every page has site.css and theme.js before its own.
 *
 * @param {object} page
 * @param {string} page.root the way from the page to the root of the site, such as `../`
 * @param {string} [page.tag] of its language
 * @param {import('./site-header.mjs').Place} [page.place] that it belongs to
 * @param {string} page.title as text, without the name of the site
 * @param {string} [page.description] as text
 * @param {string[]} [page.styles]
 * @param {string[]} [page.scripts] modules
 * @param {string} [page.head] further HTML, such as classic scripts
 * @param {string} [page.inHeader] HTML that follows the name of the site, such as the search
 * @param {Record<string, string>} [page.attributes] of the body, as text; a class is added to `playground`
 * @param {string} page.body HTML that follows the header, and has a `<main id="content" tabindex="-1">`
 */
export function sitePage(page) {
  const { root, tag = 'en', place, title, description, styles = [], scripts = [], head, attributes, body } = page;
  const inHead = [
    `<title>${escapeXml(title)} · Raft Playground</title>`,
    description && `<meta name="description" content="${escapeXml(description)}" />`,
    `<link rel="icon" href="${ICON}" />`,
    ...['site.css', ...styles].map((file) => `<link rel="stylesheet" href="${root}${file}" />`),
    `<script src="${root}theme.js"></script>`,
    head,
    ...scripts.map((file) => `<script type="module" src="${root}${file}"></script>`),
  ];
  const ofBody = Object.entries({ ...attributes, class: `playground ${attributes?.class ?? ''}`.trim() });
  const isTranslated = TRANSLATED_PLACES.includes(place ?? '');
  const html = `<!doctype html>
<html lang="${tag}" class="page"${isTranslated ? ' data-translated' : ''}>
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    ${inHead.filter(Boolean).join('\n    ')}
  </head>
  <body ${ofBody.map(([name, value]) => `${name}="${escapeXml(value)}"`).join(' ')}>
    ${siteHeader({ root, tag, place, content: page.inHeader })}${isTranslated ? '' : headerTranslations({ root, place })}
${body}
  </body>
</html>
`;
  return addPolicy(html, 'index.html');
}
