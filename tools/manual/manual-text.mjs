// One Markdown file of the manual as HTML, and as the sections that the search and "On this page" need.
import { Marked } from 'marked';
import { escapeXml } from '../../www/views/stage/to-svg.js';

/** @typedef {{ depth: number, anchor: string, heading: string, lines: string[] }} Section */

/** Code that is a complete URL query of the web app. One with capitals has a placeholder. */
const ADDRESS = /^\?(story|view|check|record|lecture)\b[a-z\d_=&,]*$/;
/** A comment in a shell command or in TOML. It has no quotation mark, so it is not the end of a string. */
const COMMENT = /(?<=^| )# (?:(?!&quot;).)*$/gm;
/** A command in a `console` block, with the lines that a backslash continues. Everything else is output. */
const COMMAND = /^\$ ((?:.*\\\n)*.*)/gm;
/** A cell with more characters gets a least width, or a table that scrolls would leave it one word a line. */
const LONG_CELL = 70;

/**
 * The anchor that GitHub gives to a heading, because the files link to these.
 *
 * @param {string} heading
 */
const anchorOf = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

/**
 * @param {import('marked').Token[]} tokens
 * @returns {string} without markup
 */
export const plainText = (tokens) =>
  tokens
    .filter(({ type }) => type !== 'html')
    .map((token) => ('tokens' in token && token.tokens ? plainText(token.tokens) : 'text' in token ? token.text : ' '))
    .join('')
    .replace(/\s+/g, ' ')
    .trim();

/**
 * A line for each paragraph, item, row or line of code.
 *
 * @param {import('marked').Token} token
 * @returns {string[]}
 */
export function linesOf(token) {
  const block = /** @type {import('marked').MarkedToken} */ (token);
  if (block.type === 'table') return block.rows.map((row) => row.map(({ tokens }) => plainText(tokens)).join(' · '));
  if (block.type === 'list') return block.items.flatMap(({ tokens }) => tokens.flatMap(linesOf));
  if (block.type === 'code') return block.text.split('\n').map((line) => line.replace(/\s+/g, ' ').trim());
  return [plainText([block])];
}

/**
 * @param {string} markdown which begins with its title
 * @returns {Section[]}
 */
export function sectionsOf(markdown) {
  /** @type {Section[]} */
  const sections = [];
  for (const token of new Marked().lexer(markdown)) {
    if (token.type === 'heading')
      sections.push({ depth: token.depth, anchor: anchorOf(token.text), heading: plainText([token]), lines: [] });
    else sections.at(-1)?.lines.push(...linesOf(token).filter(Boolean));
  }
  return sections;
}

/**
 * @param {string} code already escaped
 * @param {string} language
 */
function highlight(code, language) {
  if (language === 'console') return code.replace(COMMAND, '<span class="prompt">$$ </span><b class="command">$1</b>');
  return ['sh', 'toml'].includes(language) ? code.replace(COMMENT, '<span class="quiet">$&</span>') : code;
}

/**
 * @param {string} markdown
 * @param {string} root of the site
 * @param {(href: string) => string | undefined} correct the URL of a link or an image. A link without one becomes text.
 */
export function htmlOf(markdown, root, correct) {
  const marked = new Marked({
    walkTokens(token) {
      if (token.type === 'link' || token.type === 'image') token.href = correct(token.href) ?? '';
    },
    renderer: {
      heading({ tokens, depth, text }) {
        return `<h${depth} id="${anchorOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        return href === '' && this.parser.parseInline(tokens);
      },
      codespan: ({ text }) =>
        ADDRESS.test(text) && `<a href="${root}${escapeXml(text)}"><code>${escapeXml(text)}</code></a>`,
      code({ text, lang = '' }) {
        const code = highlight(text.split('\n').map(escapeXml).join('\n'), lang);
        return `<div class="code"><pre><code>${code}</code></pre></div>\n`;
      },
    },
  });
  const html = String(marked.parse(markdown)).replace(/<td>(.*?)<\/td>/g, (cell, content) =>
    content.replace(/<[^>]*>/g, '').length > LONG_CELL ? `<td class="long">${content}</td>` : cell,
  );
  // What scrolls needs the focus for the keyboard.
  return html.replace(/<(pre|table)>/g, '<$1 tabindex="0">');
}
