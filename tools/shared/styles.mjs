// Rewrites style sheets for the oldest browsers, which know neither nesting nor light-dark() nor color-mix().
import { build } from 'esbuild';
import { transform } from 'lightningcss';
import { readFile } from 'node:fs/promises';
import { OLDEST } from '../../www/core/model/oldest-browsers.js';

/** The oldest browsers, for esbuild. */
export const TARGET = Object.entries(OLDEST).map(([name, version]) => `${name}${version}`);
/** The same for Lightning CSS, which has one byte for each part of a version. */
const targets = Object.fromEntries(Object.entries(OLDEST).map(([name, version]) => [name, version << 16]));

/**
 * No build can mix colors that come from variables. So old browsers get the second color, which is the background.
 *
 * @param {string} css
 */
const withUnmixedColors = (css) =>
  css.replace(
    /([\w-]+:[^:;{}]*)color-mix\([^%]+%, ([^;]+)\);/g,
    (declaration, start, background) =>
      `${start}${background}; @supports (color: color-mix(in srgb, red, red)) { ${declaration} }`,
  );

/** @type {import('esbuild').Plugin} */
export const lowerStyles = {
  name: 'lower-styles',
  setup(context) {
    context.onLoad({ filter: /\.css$/, namespace: 'file' }, async ({ path }) => {
      const code = Buffer.from(withUnmixedColors(await readFile(path, 'utf8')));
      return { contents: transform({ filename: path, code, targets }).code, loader: 'css' };
    });
  },
};

/**
 * The text of a style sheet, with its imports.
 *
 * @param {string} path
 */
export async function readStyles(path) {
  const options = { bundle: true, minify: true, target: TARGET, plugins: [lowerStyles] };
  const { outputFiles } = await build({ ...options, entryPoints: [path], write: false });
  return outputFiles[0].text;
}
