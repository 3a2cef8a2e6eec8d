// Makes the npm package `raft-playground` from dist/: the site with its element and `raft-playground/sim`, and a server
// for `npx raft-playground`.
//
//   node tools/npm-package.mjs [folder]
//
// The README joins the embedding guide, the simulator guide and the element's reference, whose tables also supply the
// attributes and events in custom-elements.json. The version comes from Cargo.toml.
import { build } from 'esbuild';
import { cp, readFile, readdir, writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { parse } from 'smol-toml';
import { pageOf } from './manual/manual.mjs';
import { OutputDirectory, copyBuiltFiles } from './shared/output-directory.mjs';
import { findRepository } from './shared/repository.mjs';
import { copySourceFiles } from './shared/source-files.mjs';
import { findEarlierBuild } from './site/earlier-builds.mjs';

const GUIDE = 'docs/embedding.md';
const SIM_GUIDE = 'docs/sim.md';
const REFERENCE = 'docs/embedding/reference.md';

const cargo = /** @type {{ package: Record<string, string> }} */ (
  /** @type {unknown} */ (parse(await readFile('Cargo.toml', 'utf8')))
).package;
const { engines } = JSON.parse(await readFile('package.json', 'utf8'));
const repository = findRepository();

/**
 * Where the README links for a page or a picture of the manual: to the repository, or else to the package's own copy.
 *
 * @param {string} file from the root of the repository
 */
function urlOf(file) {
  const isPicture = file.endsWith('.svg');
  if (!repository) return isPicture ? file : pageOf(file);
  // For a picture, `blob` would lead to a web page instead of the file.
  return `${repository}/${isPicture ? 'raw' : 'blob'}/main/${file}`;
}

/**
 * Reads a page of the manual and rewrites its links, so that they work outside the repository.
 *
 * @param {string} path
 */
async function readPage(path) {
  const text = await readFile(path, 'utf8');
  return text.replace(/(?<=\]\()(?!https?:)[^)#]+/g, (href) => urlOf(posix.join(posix.dirname(path), href)));
}

/**
 * The rows of the first table below a heading, without its head.
 *
 * @param {string} text
 * @param {string} heading
 */
function readTable(text, heading) {
  const rows =
    text
      .split(`## ${heading}`)[1]
      ?.split('\n##')[0]
      .match(/^\| `.*$/gm) ?? [];
  if (rows.length === 0) throw new Error(`${REFERENCE} has no table below "${heading}"`);
  return rows.flatMap((row) => {
    const [names, description] = row
      .split('|')
      .slice(1)
      .map((cell) => cell.trim());
    return [...names.matchAll(/`([\w-]+)`/g)].map(([, name]) => ({ name, description }));
  });
}

const guide = await readPage(GUIDE);
const simGuide = await readPage(SIM_GUIDE);
const reference = await readPage(REFERENCE);
const manifest = {
  schemaVersion: '1.0.0',
  modules: [
    {
      kind: 'javascript-module',
      path: 'raft-playground.js',
      declarations: [
        {
          kind: 'class',
          name: 'RaftPlayground',
          customElement: true,
          tagName: 'raft-playground',
          attributes: readTable(reference, 'Attributes'),
          events: readTable(reference, 'Events').map((event) => ({
            ...event,
            type: { text: 'CustomEvent' },
          })),
        },
      ],
      exports: [
        {
          kind: 'custom-element-definition',
          name: 'raft-playground',
          declaration: { name: 'RaftPlayground', module: 'raft-playground.js' },
        },
      ],
    },
  ],
};
const description = {
  name: cargo.name,
  version: cargo.version,
  description: 'A figure of a Raft cluster for any document: elections, replication, partitions, Figure 8',
  license: cargo.license,
  repository: repository && { type: 'git', url: `git+${repository}.git` },
  keywords: ['raft', 'consensus', 'web-component', 'custom-element', 'teaching'],
  type: 'module',
  engines,
  bin: { [cargo.name]: 'bin/npx.mjs' },
  exports: {
    '.': { types: './raft-playground.d.ts', default: './raft-playground.js' },
    './sim': { types: './sim.d.ts', default: './sim.js' },
    './react': { types: './react.d.ts' },
    './*': './*',
  },
  types: './raft-playground.d.ts',
  customElements: 'custom-elements.json',
};

/** @param {string} folder an empty one */
async function writePackage(folder) {
  copyBuiltFiles('dist', folder);

  await cp('tools/shared/npx.mjs', join(folder, 'bin/npx.mjs'));
  const server = { entryPoints: ['tools/shared/serve.mjs'], outfile: join(folder, 'bin/serve.mjs') };
  await build({ ...server, bundle: true, platform: 'node', format: 'esm' });

  const write = (/** @type {string} */ name, /** @type {unknown} */ content) =>
    writeFile(join(folder, name), `${JSON.stringify(content, undefined, 2)}\n`);
  await write('package.json', description);
  await write('custom-elements.json', manifest);

  await copySourceFiles('tools/npm', folder, '.d.ts');
  for (const name of ['raft-playground.d.ts', 'sim.d.ts']) {
    const types = await readFile(join('tools/npm', name), 'utf8');
    await writeFile(join(folder, name), types.replace(/\.\.\/\.\.\/src\/wasm(\/wasm)?/g, './wasm'));
  }
  await cp('src/wasm/wasm.d.ts', join(folder, 'wasm.d.ts'));
  await cp('src/wasm/input.d.ts', join(folder, 'wasm/input.d.ts'));
  for (const name of ['LICENSE-APACHE', 'LICENSE-MIT']) await cp(name, join(folder, name));
  await writeFile(join(folder, 'README.md'), `${guide}\n${simGuide}\n${reference}`);

  // npm would otherwise publish whatever else is in the output directory.
  const published = (await readdir(folder)).map((name) => `!/${name}\n`);
  await writeFile(join(folder, '.npmignore'), `/*\n${published.join('')}`);
}

try {
  await new OutputDirectory(process.argv[2] ?? 'target/npm', findEarlierBuild).update(writePackage);
} catch (error) {
  console.error(`npm package: ${/** @type {Error} */ (error).message}`);
  process.exitCode = 1;
}
