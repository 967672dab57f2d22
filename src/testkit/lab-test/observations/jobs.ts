// What the workers and the coordinator of a MapReduce job do.

export const JOBS = {};
