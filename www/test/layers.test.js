// Which folder may import which: a file imports only from its own layer and from later ones, and no imports go in a
// circle.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readSources, sources } from './sources.js';

/** Files, and folders with a slash at the end. */
const LAYERS = [
  ['shell/startup/'],
  ['addons/'],
  ['sim.js', 'sim-arguments.js', 'site/', 'teaching/course/'],
  ['shell/embed/'],
  ['teaching/recorder/', 'teaching/lecture/'],
  ['teaching/diagrams/'],
  ['shell/front-page/'],
  ['views/lab/'],
  ['views/break-it/'],
  ['views/why/', 'views/diagram/'],
  ['core/dialogs/', 'core/drafts/', 'views/story/'],
  ['core/session/', 'views/stage/', 'core/widgets/', 'core/texts/'],
  ['core/model/'],
];

const layerOf = (path) =>
  LAYERS.findIndex((names) => names.some((name) => path === name || (name.endsWith('/') && path.startsWith(name))));

/** The files that a source imports, also in types, in `import()` and in CSS. */
const importsOf = ({ path, text }) =>
  [...text.matchAll(/(?:from |import |import\(\s*|url\()['"`](\.[^'"`]+)['"`]/g)].map(([, target]) =>
    new URL(target, `http://page/${path}`).pathname.slice(1),
  );

test('each file belongs to a layer', () => {
  const paths = sources.map(({ path }) => path);
  assert.deepEqual(
    paths.filter((path) => layerOf(path) < 0),
    [],
  );
});

test('no file imports from an earlier layer', () => {
  const wrong = sources.flatMap((source) =>
    importsOf(source)
      .filter((target) => layerOf(target) >= 0 && layerOf(target) < layerOf(source.path))
      .map((target) => `${source.path} imports ${target}`),
  );
  assert.deepEqual(wrong, []);
});

test('only the startup imports an add-on, in scripts and in style sheets', () => {
  const addonOf = (path) => /^addons\/(.+?)\//.exec(path)?.[1];
  const files = [...sources, ...readSources('../', /\.css$/)].filter(({ path }) => !path.startsWith('shell/startup/'));

  const wrong = files.flatMap((file) =>
    importsOf(file)
      .filter((target) => addonOf(target) && addonOf(target) !== addonOf(file.path))
      .map((target) => `${file.path} imports ${target}`),
  );
  assert.deepEqual(wrong, []);
});

/** The imports that are part of a circle, if each file counts as what `unitOf` makes of its path. */
function findCircles(imports, unitOf) {
  const arrows = imports.map((paths) => ({ paths, from: unitOf(paths[0]), to: unitOf(paths[1]) }));
  const next = new Map(arrows.map(({ from }) => [from, []]));
  for (const { from, to } of arrows) next.get(from).push(to);
  const leadsBack = ({ from, to }) => {
    const reached = new Set([to]);
    for (const unit of reached) for (const other of next.get(unit) ?? []) reached.add(other);
    return from !== to && reached.has(from);
  };
  return arrows.filter(leadsBack).map(({ paths }) => paths.join(' imports '));
}

test('no imports go in a circle, between files or between folders', () => {
  const page = sources.map(({ path, text }) => ({ path: `www/${path}`, text }));
  const tools = readSources('../../tools/').map(({ path, text }) => ({ path: `tools/${path}`, text }));
  // Types may name each other.
  const imports = [...page, ...tools].flatMap(({ path, text }) =>
    importsOf({ path, text: text.replace(/^\s*\/\*\*.*?\*\//gms, '') }).map((target) => [path, target]),
  );
  // Files, then folders such as www/views/lab/ring, then those such as www/views/lab and tools/site.
  for (const unit of [/^.*/, /^www\/.+\/|^.*/, /^(www\/.+?|tools)\/.+?\/|^.*/]) {
    assert.deepEqual(
      findCircles(imports, (path) => unit.exec(path)[0]),
      [],
    );
  }
});

test('only the loaders import the simulation, and one names its types', () => {
  const importing = (pattern) =>
    sources.filter((source) => importsOf(source).some((target) => pattern.test(target))).map(({ path }) => path);
  assert.deepEqual(
    importing(/^pkg\/(raft|fast|all)/)
      .filter((path) => path !== 'sim.js')
      .sort(),
    ['core/session/wasm.js', 'shell/startup/worker.js'],
  );
  assert.deepEqual(importing(/^src\//), ['core/model/types.js']);
});
