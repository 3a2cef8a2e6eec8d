// Publishes examples/front-end as minimal/. Its files are not minified, because they are there to be read.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { addPolicy } from '../shared/csp.mjs';

export const MINIMAL_FILES = ['index.html', 'style.css', 'main.js', 'draw.js'];

/** The site's policy forbids inline scripts, so the published copy imports the simulator by its path instead. */
const IMPORT_MAP = / *<script type="importmap">.*?<\/script>\n/s;

/**
 * @param {string} from the example's directory
 * @param {string} to a directory next to sim.js
 */
export async function copyMinimal(from, to) {
  await mkdir(to, { recursive: true });
  for (const name of MINIMAL_FILES) {
    const source = await readFile(join(from, name), 'utf8');
    const published = name.endsWith('.html')
      ? addPolicy(source.replace(IMPORT_MAP, ''), name)
      : source.replace("from 'raft-playground/sim'", "from '../sim.js'");
    await writeFile(join(to, name), published);
  }
}
