// Keeps results that take seconds to simulate, until something changes that they are made from.
import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';

/**
 * @template T
 * @param {string} file where the result is kept, as JSON
 * @param {(string | Buffer)[]} inputs all that it depends on
 * @param {() => Promise<T>} make
 * @returns {Promise<T>}
 */
export async function cached(file, inputs, make) {
  const checksum = inputs.reduce((hash, input) => hash.update(input), createHash('sha256')).digest('hex');
  const kept = await readFile(file, 'utf8')
    .then(JSON.parse)
    .catch(() => undefined);
  if (kept?.checksum === checksum) return kept.result;
  const result = await make();
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, JSON.stringify({ checksum, result }));
  return result;
}
