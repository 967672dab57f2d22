import type { Message } from './message.ts';

/** The saved state of a server. */
export interface Saved {
  /** NaN if unknown. */
  size: number;
  text(): string;
}

/** An event of a server and its effects, from a run that is going on or from a record. */
export interface Step {
  event: number;
  atMs: number;
  node: number;
  isBoot: boolean;
  /** True for a boot without the disk of an earlier incarnation. */
  isFirstBoot?: boolean;
  /** True if the server stopped within the step. Its later effects are missing then, and so is its role. */
  isCut: boolean;
  /** The request that has arrived. */
  arrived: Message | undefined;
  /** The server's own request whose reply has arrived. */
  returned: Message | undefined;
  /** True if the step's effects may be those of an earlier message, whose goroutine was held. */
  mayBeLate?: boolean;
  sends: Message[];
  replies: Message[];
  /** The indices that were handed to the service, and those of the snapshots. */
  applies: number[];
  installs: number[];
  /** The commands of the applied indices, as JSON. */
  commands: string[];
  /** The answer of `getState` after the step, if it is a new one. */
  role: { term: number; isLeader: boolean } | undefined;
  saved: Saved | undefined;
  /** A new snapshot that was saved. */
  snapshot: string | undefined;
  /** JSON with the index of a snapshot that a student's service has handed to Raft. */
  taken: string | undefined;
  /** True if no snapshot was saved after that one had been handed over, so that `snapshot` is an earlier one. */
  isTakenUnsaved?: boolean;
  /** True if the server's variables show that its log has become shorter. */
  shortensLog: boolean;
}

/** The servers of a node's Raft group, which are numbered in their names: `server-101-0`, `server-101-1`. */
export function groupByNames(node: number, nameOf: (node: number) => string | undefined): number[] {
  const [, prefix, position] = /^(.*?)(\d+)$/.exec(nameOf(node) ?? '') ?? [];
  const first = node - Number(position);
  const group: number[] = [];
  while (nameOf(first + group.length) === `${prefix}${group.length}`) group.push(first + group.length);
  return group.includes(node) ? group : [node];
}
