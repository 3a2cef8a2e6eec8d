// Reads the terminal sessions that a page of the manual shows. They are written in this syntax:
//
// - `$ COMMAND` runs a command. The lines below it are its complete output.
// - `…` matches any text within a line or, on its own line, any number of lines.
// - `<!-- sample: numbers vary -->` lets the numbers in the next block differ.
// - `<!-- sample: numbers vary; keeps running -->` starts a server on free ports, which replace `127.0.0.1:PORT` in
//   later commands.
// - `<!-- setup: COMMAND -->` runs a hidden command in place of the reader's own work. `$REPOSITORY` is the clone.
// - A paragraph that ends like "Save this as `a.toml`:" writes the next code block to that file.

import { Marked } from 'marked';

/** Stands for any text within a line, or for any number of lines if it is on a line of its own. */
const GAP = '…';
/** A paragraph such as "Save this as `failover.toml`:" names the file in the code block below it. */
const FILE_NAME = /`([\w./-]+\.\w+)`[^`]*:$/;
const NOT_FILES = ['console', 'sh', 'text'];
const PORT = /(?<=127\.0\.0\.1:)\d+/g;
/** The parts of a line that can differ from the real output. The first group is a port. */
const VARIABLE_PART = new RegExp(`(${PORT.source})|${GAP}|\\d+(?:[.,]\\d+)*| +|.`, 'gu');

/** The commands of a `console` block, each with the lines that it prints. */
function readCommands(text) {
  const [before, ...sessions] = text.split(/^\$ /m);
  if (before) throw new Error(`A console block must begin with "$ ": ${text}`);
  return sessions.map((session) => {
    const [command] = /^(?:.*\\\n)*.*/.exec(session);
    return { command, output: session.slice(command.length).replace(/^\n/, '').trimEnd() };
  });
}

/** The instructions in a comment such as `<!-- sample: numbers vary; keeps running -->`. */
function readInstructions(token) {
  const [, list = ''] = /^<!-- sample: (.*) -->/.exec(token?.raw) ?? [];
  const instructions = list.split('; ').filter(Boolean);
  const unknown = instructions.find((name) => !['numbers vary', 'keeps running'].includes(name));
  if (unknown) throw new Error(`A sample cannot have the instruction "${unknown}".`);
  return { numbersVary: instructions.includes('numbers vary'), keepsRunning: instructions.includes('keeps running') };
}

/**
 * What a reader of this page does, in order. A step is a file to write (`path`, `content`), a hidden command that
 * stands in for the reader's own work (`setup`), or a `command` with its `output`.
 */
export function readSteps(markdown) {
  const tokens = new Marked().lexer(markdown).filter(({ type }) => type !== 'space');
  return tokens.flatMap((token, index) => {
    const previous = tokens[index - 1];
    const setup = /^<!-- setup: (.*?) -->/s.exec(token.raw)?.[1];
    if (setup) return { setup };
    if (token.type !== 'code') return [];
    if (token.lang === 'console') {
      return readCommands(token.text).map((step) => ({ ...step, ...readInstructions(previous) }));
    }
    const path = FILE_NAME.exec(previous.raw.trim())?.[1];
    return path && !NOT_FILES.includes(token.lang) ? { path, content: `${token.text}\n` } : [];
  });
}

function patternOfLine(line, numbersVary) {
  if (line.trim() === GAP) return '(?:.*\n)*?';
  const pattern = line.trimEnd().replace(VARIABLE_PART, (part, port) => {
    if (port) return '(\\d+)';
    if (part === GAP) return '.*';
    if (numbersVary && /^\d/.test(part)) return '\\d+(?:[.,]\\d+)*';
    // Columns are as wide as their numbers.
    if (numbersVary && part.startsWith(' ')) return ' +';
    return part.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  });
  return `${pattern} *\n`;
}

/**
 * Compares what a command has printed with its sample. A server may print more than that.
 *
 * @returns {Map<string, string> | undefined} the real port for each one in the sample, or nothing if the two differ
 */
export function matchOutput({ output, numbersVary, keepsRunning }, printed) {
  const lines = output === '' ? [] : output.split('\n');
  const pattern = lines.map((line) => patternOfLine(line, numbersVary)).join('');
  const match = new RegExp(`^${pattern}${keepsRunning ? '' : '\n*$'}`).exec(`${printed}\n`);
  if (!match) return undefined;
  return new Map((output.match(PORT) ?? []).map((port, index) => [port, match[index + 1]]));
}

/** A command of a sample, with the ports that its servers have really taken. */
export const withPorts = (command, ports) => command.replace(PORT, (port) => ports.get(port) ?? port);
