// Tools that take the figure from the npm package. Each test follows the recipe in docs/embedding/.
//
//   ./build.sh test hosts
import { join } from 'node:path';
import { after, test } from 'node:test';
import {
  Browser,
  checkFigure,
  checkInline,
  checkSimulation,
  checkTheme,
  INLINE,
  installPackages,
  LIMIT,
  readRecipe,
  run,
  SCENARIO,
  writeProject,
} from './host.js';

const browser = new Browser();
const options = { timeout: LIMIT };
after(() => browser.close());

test('the package can be imported on a server', options, async () => {
  const files = { 'package.json': '{ "type": "module" }', 'index.js': "import 'raft-playground';\n" };
  const cwd = await writeProject('server', files);
  await installPackages(cwd);
  await run(cwd, process.execPath, 'index.js');
});

test('TypeScript knows the element, also in React', options, async () => {
  const cwd = await writeProject('types', {
    'package.json': '{ "type": "module" }',
    'tsconfig.json':
      '{ "compilerOptions": { "strict": true, "noEmit": true, "module": "nodenext", "jsx": "react-jsx", "types": [] } }',
    'figure.tsx': `import type {} from 'raft-playground/react';
      import 'raft-playground';
      export const figure = <raft-playground scenario="partition" scene={3} controls="full" />;
      document.querySelector('raft-playground')?.goTo('lost');
      document.addEventListener('scene', ({ detail }) => detail.sentence.length);
      // @ts-expect-error
      export const wrong = <raft-playground controls="some" />;\n`,
  });
  await installPackages(cwd, 'typescript@7', 'react@19', '@types/react@19');
  await run(cwd, 'node_modules/.bin/tsc');
});

test('VitePress', options, async () => {
  const cwd = await writeProject('vitepress', {
    'package.json': '{ "type": "module" }',
    ...(await readRecipe('vitepress')),
    'ours.md': `${INLINE}\n${(await readRecipe('docusaurus'))['docs/ours.mdx']}`,
  });
  await installPackages(cwd, 'vitepress@1');
  await run(cwd, 'node_modules/.bin/vitepress', 'build');
  const page = await browser.open(await browser.serve(join(cwd, '.vitepress/dist')));
  await checkFigure(page);
  await checkTheme(page, () => page.getByRole('switch', { name: 'dark' }).click());
  await checkSimulation(page);
  await checkInline(await browser.open(`${page.url()}ours.html`), 3);
});

test('Docusaurus', options, async () => {
  const recipe = await readRecipe('docusaurus');
  const asJsx = `<raft-playground><pre hidden>{${JSON.stringify(SCENARIO)}}</pre></raft-playground>`;
  const cwd = await writeProject('docusaurus', {
    ...recipe,
    'package.json': '{}',
    'docusaurus.config.js': `module.exports = {
      title: 'Notes',
      url: 'https://example.com',
      baseUrl: '/',
      presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],
      themeConfig: { colorMode: { respectPrefersColorScheme: false } },
      ${recipe['docusaurus.config.js']}
    };\n`,
    'docs/ours.mdx': `${recipe['docs/ours.mdx']}\n${asJsx}\n`,
    'docs/index.mdx': `---\nslug: /\n---\n\n${recipe['docs/index.mdx']}`,
  });
  await installPackages(cwd, '@docusaurus/core@3', '@docusaurus/preset-classic@3', 'react@19', 'react-dom@19');
  await run(cwd, 'node_modules/.bin/docusaurus', 'build');
  const page = await browser.open(await browser.serve(join(cwd, 'build')));
  await checkFigure(page);
  await checkTheme(page, () => page.getByRole('button', { name: 'dark' }).click());
  await checkSimulation(page);
  await checkInline(await browser.open(`${page.url()}ours/`));
});
