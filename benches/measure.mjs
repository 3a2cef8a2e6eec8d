// Runs a program, and measures what it costs. The figures are read from /proc, so this needs Linux.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';

const TIME_LIMIT = 300_000;

/** The processor time of all child processes that have ended. Linux counts it in hundredths of a second. */
function childSeconds() {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1].split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

/**
 * @param {string} program
 * @param {string[]} args
 * @param {number | number[]} expected exit status, or all acceptable ones
 * @param {{ stdout?: 'ignore' | 'pipe', interval?: number }} options `pipe` returns the output. The memory is read at
 *   each `interval` of milliseconds, which takes a little processor time from the program.
 * @returns {Promise<{ seconds: number, processorSeconds: number, megabytes: number, output: string }>} `megabytes` is
 *   the peak resident memory
 */
export function measure(program, args, expected, { stdout = 'ignore', interval = 2 } = {}) {
  const [start, before] = [performance.now(), childSeconds()];
  const child = spawn(program, args, {
    stdio: ['ignore', stdout, 'inherit'],
    timeout: TIME_LIMIT,
    killSignal: 'SIGKILL',
  });
  let [megabytes, output] = [0, ''];
  child.stdout?.setEncoding('utf8').on('data', (text) => (output += text));
  const timer = setInterval(() => {
    const peak = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))?.[1];
    if (peak) megabytes = Number(peak) / 1024;
  }, interval);
  child.on('exit', () => clearInterval(timer));
  return new Promise((done, fail) => {
    child.on('close', (status) => {
      const seconds = (performance.now() - start) / 1000;
      const isExpected = [expected].flat().some((one) => one === status);
      if (isExpected) done({ seconds, processorSeconds: childSeconds() - before, megabytes, output });
      else fail(new Error(`${args.join(' ')} ended with status ${status}, expected ${expected}`));
    });
  });
}

/** @param {number[]} values */
export const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
