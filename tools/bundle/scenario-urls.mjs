// Writes pkg/scenario-urls.js. The bundlers of other people's sites copy a file only if a script spells out its URL.
import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { listSourceFiles } from '../shared/source-files.mjs';

/** @param {string} from the page's sources */
export async function writeScenarioUrls(from) {
  const files = await listSourceFiles(join(from, 'scenarios'), '.toml');
  const entries = files
    .filter((file) => file !== 'list.toml')
    .map((file) => `  ['${basename(file, '.toml')}', new URL('./scenarios/${file}', import.meta.url)],\n`);
  await writeFile(
    join(from, 'pkg/scenario-urls.js'),
    `export const scenarioUrls = new Map([\n${entries.join('')}]);\n`,
  );
}
