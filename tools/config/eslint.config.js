import js from '@eslint/js';
import globals from 'globals';

const browserOnly = ['www/**/*.js', 'examples/**/*.js'];
const nodeOnly = ['tests/*.js', 'tests/shell/*.js', 'fuzz/*.js', 'tools/**/*.{js,mjs}', 'www/test/**/*.js'];
// These run in Node, and contain functions that run in the browser.
const nodeAndBrowser = ['tests/{addons,e2e,tour,webkit,hosts,crates,smoke}/**/*.js', 'benches/**/*.mjs'];

export default [
  { ignores: ['dist/', 'target/', 'tools/*/target/', 'www/pkg/', 'tests/released/'] },
  js.configs.recommended,
  {
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      eqeqeq: 'error',
      'no-console': 'off',
      'no-implicit-coercion': 'error',
      'no-var': 'error',
      'object-shorthand': 'error',
      'prefer-const': 'error',
    },
  },
  {
    files: browserOnly,
    ignores: ['www/test/**'],
    languageOptions: { globals: globals.browser },
    // The page shows its messages to the user.
    rules: { 'no-console': ['error', { allow: ['warn', 'error'] }] },
  },
  {
    // Playwright's test runner gives its pages the timeouts from tests/playwright.config.js.
    ignores: ['**/*.spec.js'],
    rules: {
      'no-restricted-properties': [
        'error',
        { object: 'browser', property: 'newPage', message: 'Use openPage, which waits longer on a busy computer.' },
      ],
    },
  },
  { files: nodeOnly, languageOptions: { globals: globals.node } },
  { files: nodeAndBrowser, languageOptions: { globals: { ...globals.browser, ...globals.node } } },
];
