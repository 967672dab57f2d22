// What Raft's servers apply, save and send.

export const LOGS = {};
