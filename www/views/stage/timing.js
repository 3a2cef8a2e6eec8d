// How long each motion on the stage takes, in milliseconds. scheduler.js reserves these times, and the files that paint
// fill them with motion, so both need the same numbers.

/** The caption changes this long before anything moves. */
export const LEAD_IN_MS = 300;
/** Separates two changes that have nothing to do with each other. */
export const PAUSE_MS = 250;

/** A message flies this long, whatever its latency in the simulation. */
export const FLIGHT_MS = 700;
/** A message that has arrived sinks into its receiver, which reacts after that. */
export const LANDING_MS = 250;
/** Messages arrive at one node at least this far apart. Otherwise its count would seem to jump. */
export const LANDING_GAP_MS = 260;
/** A message that is lost falls and fades. */
export const LOSS_MS = 600;
/** Messages that are lost at one wall would look like a single one if they fell together. */
export const LOSS_GAP_MS = 110;
/** From one round of heartbeats to the next, in a story. */
export const HEARTBEAT_MS = 1400;
/** The same in a cluster that just runs; see `Look.isSteady`. */
export const STEADY_HEARTBEAT_MS = 2000;

/** The ring of an election timer drains to nothing. */
export const TIMEOUT_MS = 1000;
/** A head swells and shrinks back when its node takes a new role. */
export const ROLE_CHANGE_MS = 350;
/** A count that has reached its majority stays on screen before the next count begins. */
export const FULL_COUNT_MS = 600;

/** A new entry falls from the head into its row. */
export const FALL_MS = 300;
/** From the start of that fall until anything may follow from it. */
export const APPEND_MS = 430;
/** The copies of an entry flash when it is committed. */
export const COMMIT_MS = 700;
/** From striking out an overwritten entry until its replacement appears. */
export const OVERWRITE_MS = 750;
/** The outline of a pointer fades in. A scene rests at least this long after its last step. */
export const POINTER_MS = PAUSE_MS;
/** Entries merge into a snapshot. */
export const MERGE_MS = 700;

/** Columns slide to their new places, when the partitions change or a node is added. */
export const SLIDE_MS = 900;
/** A wall appears in the gap between partitions, after the columns have slid apart. */
export const WALL_FADE_IN_MS = 800;
/** A wall fades, before the columns slide together. */
export const WALL_FADE_OUT_MS = 700;
