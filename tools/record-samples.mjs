// Freezes the samples of a release's manual in tests/released/COMMIT/manual/, in place of the previous release's.
//
//   node tools/record-samples.mjs COMMIT
//
// Each page keeps its path and its syntax, so the tests read it just as they read today's page.

import { execFileSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { Marked } from 'marked';

/** Only the user docs are a promise. */
const FOR_CONTRIBUTORS = /^docs\/(ARCHITECTURE|CONTRIBUTING)/;
/** Blocks in these languages show output or notation. */
const NOT_SAMPLES = ['csv', 'diff', 'grammar', 'po', 'text'];
const INSTRUCTION = /^<!-- (sample|setup): /;
/** The end of a paragraph such as "Save this as `a.toml`:", which tells the tests where the next block goes. */
const FILE_NAME = /`[^`\n]+`[^`]*:$/;
/** A file that a `setup` comment uses in place of the reader's own. */
const INPUT_FILE = /(?<=\$REPOSITORY\/)[\w/-]+\.\w+/g;
/** The one output that has to differ in the next release. */
const VERSION = /(?<=\$ raft-playground --version\nraft-playground )\S+/;

/** @param {string[]} args */
const git = (...args) => execFileSync('git', args, { encoding: 'utf8' });

/**
 * The code blocks among these tokens, with the file names and instructions that belong to them.
 *
 * @param {import('marked').Token[]} tokens
 * @returns {string[]} blocks of Markdown
 */
function extractSamples(tokens) {
  const blocks = tokens.filter(({ type }) => type !== 'space');
  return blocks.flatMap((token, index) => {
    if (token.type === 'list') return extractSamples(token.items);
    if (token.type === 'list_item') return extractSamples(token.tokens ?? []);
    if (INSTRUCTION.test(token.raw)) return token.raw.trim();
    if (token.type !== 'code' || NOT_SAMPLES.includes(token.lang)) return [];
    const introduction = blocks[index - 1]?.raw.trim() ?? '';
    return [...(FILE_NAME.exec(introduction) ?? []), token.raw.trim()];
  });
}

/**
 * @param {string} commit
 * @returns {Map<string, string>} the text of each file to store, by its path in the repository
 */
function readSamples(commit) {
  const paths = git('ls-tree', '-r', '--name-only', commit, 'README.md', 'docs').split('\n');
  const files = new Map();
  for (const page of paths.filter((path) => path.endsWith('.md') && !FOR_CONTRIBUTORS.test(path))) {
    const samples = extractSamples(new Marked().lexer(git('show', `${commit}:${page}`))).join('\n\n');
    if (!samples) continue;
    files.set(page, `# Samples from ${page}\n\n${samples.replace(VERSION, '…')}\n`);
    for (const input of samples.match(INPUT_FILE) ?? []) files.set(input, git('show', `${commit}:${input}`));
  }
  return files;
}

const [commit] = process.argv.slice(2);
if (!/^[\da-f]{8}$/.test(commit)) {
  console.error("usage: node tools/record-samples.mjs COMMIT, with the first eight digits of the release's commit");
  process.exit(2);
}
const files = readSamples(commit);
const folder = `tests/released/${commit}/manual`;
for (const previous of globSync('tests/released/*/manual')) rmSync(previous, { recursive: true });
for (const [path, text] of files) {
  mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
  writeFileSync(`${folder}/${path}`, text);
}
// The doctests name the directory, because `include_str!` can't search for it, and so does the list of the crate's
// files.
for (const file of ['src/lib.rs', 'tests/native/package.rs']) {
  writeFileSync(file, readFileSync(file, 'utf8').replace(/tests\/released\/\w+\/manual/g, folder));
}
console.log(`Wrote ${files.size} files to ${folder}/`);
