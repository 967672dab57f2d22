/** The snapshots of all groups together may grow by this much when shards move. */
export const SLACK_BYTES = 10_000;

/** The time for reading the keys of two running groups while others are down. */
export const GETS_MS = 2_000;

export const PROGRESS_GETS_MS = 4_000;
export const GETS_MIN = 100;
/** Changes are work for the groups too: half as many gets as without them are enough. */
export const LEAST_SHARE = 0.5;

/** A change ends in this time once a group that it needs has restarted. */
export const RESUME_MS = 2_000;

export const CONTROLLERS = 4;
/** Controllers whose changes take long work on until there are as many configurations as controllers. */
export const MOST_WORK_MS = 20_000;
