// The Content-Security-Policy of the page: it runs only its own scripts, with its own styles.
//
// The server of the tests sends it, the pages contain it for hosts that send no headers, and the hosted site has it in
// the file _headers. Everyone may show the page in a frame, so there is no `frame-ancestors`.
import { createHash } from 'node:crypto';
import { STYLE_TEXT } from '../../www/shell/embed/shadow-styles.js';

/** @param {string} text */
const hashOf = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/**
 * @param {string} connect from where scripts may load data
 * @param {string} workers from where background workers may start
 */
const policy = (connect, workers) =>
  [
    "default-src 'none'",
    "script-src 'self' 'wasm-unsafe-eval'",
    `style-src 'self' ${hashOf(STYLE_TEXT)}`,
    // The icon, and pictures that the reader saves, are data.
    "img-src 'self' data:",
    `connect-src ${connect}`,
    `worker-src ${workers}`,
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');

/** A figure in a frame can show a scenario file of the site around it. In a sandbox, its workers start from a text. */
const FRAME = 'frame.html';

/** @param {string} file the name of a page */
export const policyFor = (file) => (file === FRAME ? policy('*', "'self' blob:") : policy("'self'", "'self'"));

/**
 * Puts the policy into a page.
 *
 * @param {string} html
 * @param {string} file its name
 */
export const addPolicy = (html, file) =>
  html.replace(
    '<meta charset="utf-8" />',
    (charset) => `${charset}\n    <meta http-equiv="Content-Security-Policy" content="${policyFor(file)}" />`,
  );

/**
 * Lets a page with the policy contain one script and one style sheet.
 *
 * @param {string} html
 * @param {string} script
 * @param {string} style
 */
export const allowInline = (html, script, style) =>
  html.replace("script-src 'self'", `$& ${hashOf(script)}`).replace("style-src 'self'", `$& ${hashOf(style)}`);

/**
 * The policy that a page contains, for its header.
 *
 * @param {string} html
 */
export const policyIn = (html) => /http-equiv="Content-Security-Policy" content="(.*?)"/.exec(html)?.[1];
