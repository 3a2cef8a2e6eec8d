/** The moment to go to; see `Playground.start_seek`. */
export type SeekTarget =
  'event' | 'story' | 'scene' | 'past_line' | 'previous_key_event' | 'next_key_event' | 'steps' | 'time' | 'until';

/** What a client can do with the store. */
export type Operation = 'put' | 'get' | 'delete';

/** The settings of a new cluster. All are optional. */
export interface Settings {
  /** A name from `protocols()`, such as `raft`. */
  protocol?: string | undefined;
  /** The source of all random numbers. A text if it is larger than 2^53. */
  seed?: number | string | undefined;
  /** Whether clients send random requests. */
  traffic?: boolean | undefined;
  /** Whether a put replaces the value of its key. By default the store refuses a put of a key that it has. */
  overwrite?: boolean | undefined;
  /** The sizes, by the names in `ProtocolCard.counts`, and all other settings of a scenario file. */
  [count: string]: string | number | boolean | undefined;
}

/**
 * An entry of a scenario file, and whether its value is a string. In a table the name starts with the name of the
 * table: `network.loss`.
 */
export type ScenarioEntry = [name: string, value: string, is_text: boolean];

/**
 * The settings of an exploration: each `Limit` by its name, `in_order` (whether each link keeps the order of its
 * messages), `late` (whether messages of an epoch that their receiver has left may still arrive), `may` (steps that may
 * each happen once, separated by `;`), `invariant` (the only one to check; empty for all), `depth` (the most moves in a
 * schedule; empty for no limit), `states` (the most states to remember), `search` (`breadth`, `depth` or `random`) and
 * `seed`.
 */
export type ExploreConfig = Record<string, string | number | boolean>;
