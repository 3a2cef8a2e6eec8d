// What the head of a page tells to chats; see https://ogp.me.

/** The size that chats expect. */
export const PICTURE = { width: 1200, height: 630 };
export const SITE = 'Raft Playground';

/**
 * @param {string} name
 * @param {string | number} content as HTML
 */
const tag = (name, content) => `<meta property="og:${name}" content="${content}" />`;

/**
 * @param {string} html
 * @param {string[]} tags
 */
export const addToHead = (html, tags) => html.replace('</head>', () => `  ${tags.join('\n    ')}\n  </head>`);

/**
 * Repeats the title and the description of a page for chats.
 *
 * @param {string} html
 */
export function withPreview(html) {
  const [, title] = /<title>(.*?)(?: · Raft Playground)?<\/title>/.exec(html) ?? [];
  const [, description] = /name="description"\s+content="([^"]*)"/.exec(html) ?? [];
  return addToHead(html, [
    tag('type', 'website'),
    tag('site_name', SITE),
    tag('title', title),
    tag('description', description),
  ]);
}

/**
 * Chats accept only whole addresses, which a plain build does not know.
 *
 * @param {string} page its address
 * @param {string} picture its address
 */
export const pictureTags = (page, picture) => [
  tag('url', page),
  tag('image', picture),
  tag('image:width', PICTURE.width),
  tag('image:height', PICTURE.height),
  '<meta name="twitter:card" content="summary_large_image" />',
];
