// The page uses nothing that the oldest browsers lack, according to MDN, but for what is listed here with its way out.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { build } from 'esbuild';
import { readStyles } from '../../tools/shared/styles.mjs';
import { OLDEST } from '../core/model/oldest-browsers.js';

const { api, css, javascript, webassembly } = createRequire(import.meta.url)('@mdn/browser-compat-data');

const NEWER_IN_SCRIPTS = {
  '.exitFullscreen': 'core/widgets/projector.js also knows the names of Safari',
  '.fullscreenElement': 'the same',
  '.fullscreenEnabled': 'the same',
  '.requestFullscreen': 'the same',
  '.showPopover': 'without it, a menu or an overlay is a fixed element',
  '.hidePopover': 'the same',
  '.adoptedStyleSheets': 'shell/embed/shadow-styles.js uses <style> instead',
  '.replaceSync': 'the same',
  '.captureStackTrace': 'fflate calls it only if it exists',
  '.Segmenter': 'without it, the search and the picture take each Chinese character for a word',
  '.wakeLock': 'without it, a lecture does not keep the screen awake',
  CompressionStream: 'core/session/share-link.js says that it is missing',
  DecompressionStream: 'the same',
};

/** Names of newer features that mean something else in our scripts, as single words such as `.side` mostly do. */
const OTHER_MEANINGS = /^\.([a-z]+|isVisible|fullScreen|HTMLElement)$/;

const NEWER_IN_STYLES = {
  'color-mix()': 'tools/shared/styles.mjs adds a plain color',
  ':has': 'only shares out the room between panels, and hides the header’s title during a question',
  '@container': 'only adapts small figures and timelines',
  container: 'the same',
  'container-type': 'the same',
  'content-visibility': 'only lets find in page search folded text, behind @supports',
  '@page': 'only polish',
  'break-after: avoid': 'the same',
  'overflow-anchor': 'the same',
  'scrollbar-width': 'the same',
  'text-wrap': 'the same',
  '-webkit-touch-callout': 'only for iPhones, which have it',
};

/** Whether MDN knows that one of the oldest browsers lacks a feature. */
function isNewer(feature) {
  const support = feature?.__compat?.support;
  const has = ([browser, oldest]) =>
    [support[browser]]
      .flat()
      .some(
        ({ version_added: added, flags, prefix, alternative_name: alias }) =>
          !flags && !prefix && !alias && parseFloat(`${added}`.replace('≤', '')) <= oldest,
      );
  return Boolean(support) && !Object.entries(OLDEST).every(has);
}

test('built scripts, with their libraries, use no newer interface', () => {
  const scripts = readdirSync('dist', { recursive: true }).filter((name) =>
    /^(room.|cluster.|docs.)?(chunks.)?[\w-]+\.js$/.test(name),
  );
  const text = scripts.map((name) => readFileSync(`dist/${name}`, 'utf8')).join('\n');
  // Each feature as a script writes it. A word counts as old if any interface has had it for long.
  const older = new Set();
  const newer = new Set();
  const add = (word, feature) => (isNewer(feature) ? newer : older).add(word);
  for (const [owner, members] of [api, javascript.builtins].flatMap(Object.entries)) {
    add(owner, members);
    for (const [name, member] of isNewer(members) ? [] : Object.entries(members)) {
      if (name === owner) add(`new ${name}`, member);
      else if (owner === 'Window') add(name, member);
      add(name.endsWith('_static') ? `${owner}.${name.replace('_static', '')}` : `.${name}`, member);
    }
  }
  const patterns = [/\.\w+/g, /\b[A-Z]\w+\.\w+/g, /new \w+/g, /(?<![\w."' -])\w+(?=[(.])|(?<=new )\w+/g];
  const words = new Set(patterns.flatMap((pattern) => text.match(pattern)));
  const found = [...newer].filter((word) => words.has(word) && !older.has(word) && !OTHER_MEANINGS.test(word));
  assert.deepEqual(found.sort(), Object.keys(NEWER_IN_SCRIPTS).sort());
  // The build cannot rewrite this syntax.
  assert.deepEqual(text.match(/\(\?<[=!].{20}|import\.meta\.resolve/g), null);
});

// A site that embeds the element builds it again for its own browsers. The stage `hosts` tries the real tools.
test('a bundler can rewrite the element for ES2020, as VitePress does', async () => {
  const options = { bundle: true, splitting: true, format: 'esm', outdir: 'unused', write: false, logLevel: 'silent' };
  await assert.doesNotReject(build({ ...options, entryPoints: ['dist/raft-playground.js'], target: 'es2020' }));
});

test('built styles use no newer feature', async () => {
  const sheets = [
    'shell/startup/styles/style',
    'core/styles/site',
    'teaching/course/styles/learn',
    'teaching/lecture/styles/handout',
    'site/manual/styles/manual',
    'shell/embed/styles/element',
    'shell/embed/styles/element-lab',
    'core/styles/picture-file',
    'addons/room/styles/room-phone',
    'addons/room/styles/room-screen',
    'addons/room/styles/room-steer',
    'addons/server/styles/cluster',
  ];
  const text = (await Promise.all(sheets.map((name) => readStyles(`www/${name}.css`)))).join('');
  const types = [css.types, ...Object.values(css.types)];
  // A property with a prefix is there for the browsers that need it.
  const property = (name) => (text.includes(`-webkit-${name}:`) ? undefined : css.properties[name]);
  const kinds = [
    [/@([\w-]+)/g, (name) => [`@${name}`, css['at-rules'][name]]],
    [/:([\w-]+)(?=[^;{}]*\{)/g, (name) => [`:${name}`, css.selectors[name]]],
    [/&/g, () => ['&', css.selectors.nesting]],
    [/([\w-]+)\(/g, (name) => [`${name}()`, types.find((group) => group[name])?.[name]]],
    [/\d([a-z]+)\b/g, (name) => [name, css.types.length[name]]],
    [/[{;]([\w-]+):/g, (name) => [name, property(name)]],
    [
      /[{;]([\w-]+):([\w-]+)/g,
      (name, value) => [`${name}: ${value}`, isNewer(css.properties[name]) ? undefined : property(name)?.[value]],
    ],
  ];
  const used = kinds.flatMap(([pattern, find]) => [...text.matchAll(pattern)].map(([, ...parts]) => find(...parts)));
  const found = new Set(used.filter(([, feature]) => isNewer(feature)).map(([name]) => name));
  assert.deepEqual([...found].sort(), Object.keys(NEWER_IN_STYLES).sort());
  assert.equal(text.match(/color-mix\(in srgb,var/g).length, text.match(/@supports \(color: ?color-mix/g).length);
});

test('the wasm uses no newer feature', () => {
  const names = {
    'bulk-memory': 'bulk-memory-operations',
    'bulk-memory-opt': 'bulk-memory-operations',
    'call-indirect-overlong': 'reference-types',
    'reference-types': 'reference-types',
    multivalue: 'multi-value',
    'mutable-globals': 'api',
    'nontrapping-fptoint': 'non-trapping-float-to-int-conversions',
    'sign-ext': 'sign-extension-operations',
  };
  for (const file of ['raft_bg.wasm', 'fast_bg.wasm']) {
    const [section] = WebAssembly.Module.customSections(
      new WebAssembly.Module(readFileSync(`dist/${file}`)),
      'target_features',
    );
    for (const name of new TextDecoder().decode(section).match(/[a-z][\w-]+/g)) {
      assert.ok(names[name] && !isNewer(webassembly[names[name]]), `${file} uses ${name}`);
    }
  }
});

test('the guide names these browsers', () => {
  const { safari, chrome, firefox } = OLDEST;
  const reference = readFileSync('docs/page/reference.md', 'utf8');
  assert.ok(reference.includes(`Safari ${safari}, Chrome ${chrome} and Firefox ${firefox}`));
});
