// Writes the first inputs for links.js: each shipped scenario as a text and as a link.
//
//   node fuzz/link-seeds.js FOLDER
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { encodeLink } from '../www/core/session/share-link.js';
import { shippedScenarios } from '../www/test/shipped-scenarios.js';

for (const { name, text } of shippedScenarios) {
  await writeFile(join(process.argv[2], name), text);
  await writeFile(
    join(process.argv[2], `${name}-link`),
    `https://example.org/?seed=1&nodes=3${await encodeLink(text)}`,
  );
}
