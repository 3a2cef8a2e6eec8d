// The format of scenario files, for code that writes them by hand. Only src/scenario/format.rs defines the number.

/** @type {number | undefined} */
let format;

/**
 * The format that the simulator writes, which is the first entry of every saved run.
 *
 * @param {{ Playground: new (settings: {}) => { script(): string, free(): void },
 *   scenario_entries(text: string): unknown[][] }} wasm
 */
export function scenarioFormat(wasm) {
  if (format === undefined) {
    const run = new wasm.Playground({});
    const [[, value]] = wasm.scenario_entries(run.script());
    run.free();
    format = Number(value);
  }
  return format;
}
