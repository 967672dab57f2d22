export { AGREEMENT_MS, PATIENCE_MS } from './cluster.ts';
export { SNAPSHOT_INTERVAL } from './snapshot-service.ts';
export { COMMAND_CHARS, STATE_LIMIT_BYTES } from './snapshots/snapshot-rounds.ts';

export const RPC_BYTES_COMMANDS = 10;
export const COMMAND_BYTES = 5_000;
/** Each command may travel to each server once, and everything else may take as much again (as in Go). */
export const TRAFFIC_BYTES = 3 * RPC_BYTES_COMMANDS * COMMAND_BYTES + 50_000;

export const BACKUP_ENTRIES = 50;
/** A leader needs a few RPCs to find where the log of a lagging server diverges, and a few to send the rest. */
export const CATCH_UP_RPCS = 25;

export const COUNT_COMMANDS = 12;
/** RPCs until there is a first leader. */
export const ELECTION_RPCS = 30;
/** Go's bound for ten commands on three servers: (10 + 1 + 3) × 3. */
export const AGREEMENT_RPCS = 42;
/** RPCs in an idle second: twenty heartbeats to each of three servers. */
export const IDLE_RPCS = 60;
