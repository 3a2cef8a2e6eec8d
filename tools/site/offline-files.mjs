// Decides which files of the hosted site work without a network, and in which requests a visit downloads them.
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { translationOf } from '../shared/languages.mjs';
import { listFiles } from '../shared/output-directory.mjs';
import { TYPES } from '../shared/serve.mjs';

/** @typedef {{ name: string, bytes: Buffer }} SiteFile */

/**
 * @typedef {object} Download
 * @property {string[]} names of the files that one request delivers
 * @property {string} [language] the translation whose readers need them. Without one, every visitor does.
 * @property {SiteFile} [pack] the file that contains them, if there are several
 */

const ONLINE_ONLY = [
  // For developers, hosts and chats.
  /\.(map|png|zip|br|gz)$|^s\/.*\.json$|^(_headers|404\.html)$|^\./,
  // These pages need their server.
  /^(room|cluster)\//,
  // These are made from the other files.
  /^(service-worker\.js|pack-\w+\.json)$/,
];

/** Preview pages and still pictures are half of all files, and a visitor sees few of them. */
const STORED_ON_USE = /^(s|pictures)\//;

/** The host sends each of these pages with a policy of its own, whereas a packed file gets the headers of its pack. */
const OWN_HEADERS = ['index.html', 'frame.html'];
/** A larger file is worth a request: the browser may have it already, and an update can leave it out. */
const MAX_PACKED_FILE_BYTES = 100_000;
/** Small enough that an interrupted download or an update repeats little. */
const MAX_PACK_BYTES = 400_000;

/**
 * The files that are of use without a network.
 *
 * @param {string} folder
 * @returns {Promise<SiteFile[]>}
 */
export function readOfflineFiles(folder) {
  const names = listFiles(folder).filter((name) => !ONLINE_ONLY.some((pattern) => pattern.test(name)));
  return Promise.all(names.map(async (name) => ({ name, bytes: await readFile(join(folder, name)) })));
}

/** @param {SiteFile} file */
const canBePacked = ({ name, bytes }) =>
  bytes.length <= MAX_PACKED_FILE_BYTES && isUtf8(bytes) && !OWN_HEADERS.includes(name);

/**
 * Keeps the order of the files, because neighbors are similar and so compress well together.
 *
 * @param {SiteFile[]} files
 */
function groupBySize(files) {
  /** @type {SiteFile[][]} */
  const groups = [];
  let room = -1;
  for (const file of files) {
    if (file.bytes.length > room) {
      groups.push([]);
      room = MAX_PACK_BYTES;
    }
    groups[groups.length - 1].push(file);
    room -= file.bytes.length;
  }
  return groups;
}

/**
 * A pack is JSON, because hosts compress only the types that they know.
 *
 * @param {SiteFile[]} files
 * @returns {SiteFile}
 */
function makePack(files) {
  const entries = files.map(({ name, bytes }) => {
    const type = TYPES[extname(name)] ?? 'application/octet-stream';
    return [name, { type, text: String(bytes) }];
  });
  const bytes = Buffer.from(JSON.stringify({ format: 1, files: Object.fromEntries(entries) }));
  const hash = createHash('sha256').update(bytes).digest('hex').slice(0, 16);
  return { name: `pack-${hash}.json`, bytes };
}

/**
 * What the service worker downloads in advance. That is about a thousand files, so the small ones travel in packs.
 *
 * @param {SiteFile[]} files
 * @returns {Download[]}
 */
export function planDownloads(files) {
  const needed = files.filter(({ name }) => !STORED_ON_USE.test(name));
  const byLanguage = Map.groupBy(needed, ({ name }) => translationOf(name));

  return [...byLanguage].flatMap(([language, own]) => {
    const singles = own.filter((file) => !canBePacked(file)).map((file) => [file]);
    const groups = [...singles, ...groupBySize(own.filter(canBePacked))];
    return groups.map((group) => ({
      names: group.map(({ name }) => name),
      language,
      pack: group.length > 1 ? makePack(group) : undefined,
    }));
  });
}
