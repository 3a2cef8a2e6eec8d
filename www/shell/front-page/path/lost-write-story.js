// The story with which the front page's challenge ends.

/** A narrated run without the rule "Vote only for an up-to-date log". */
export const LOST_WRITE_STORY = 'any_log_wins';
